import path from 'node:path';
import { ROOT } from './app';
import type { Options } from './options';
import { type Conditions, type OrderTimes, PaperCounter } from './paperCounter';
import { compareSamples, measureInterleaved, type Row, toBaselineRow } from './report';
import { logProgress } from './system';

/** The emulated cutter takes no time, which makes the kiosk's pauses weigh more. */
const USUAL: Conditions = { syncMs: 15, roundTripMs: 30, paperMmPerSecond: 200 };
const WARM_UP: Conditions = { syncMs: 0, roundTripMs: 0, paperMmPerSecond: Number.POSITIVE_INFINITY };
const [FAMILY, SEASON] = [4, 20];
/** Steps in series are counted by adding this much to each, and dividing the extra wait by it. */
const STEP_MS = 100;

/** The steps that are counted, and how many may be in series. */
const SYNCS = { unit: 'syncs', delay: 'syncMs', first: { atMost: 8 }, between: { atMost: 2 } } as const;
/** Cut off, the sale and its claim take three syncs each: one for the ledger, and two for the counter that proves it whole. */
const CUT_OFF_SYNCS = { ...SYNCS, first: {} } as const;
const ROUND_TRIPS = { unit: 'round trips', delay: 'roundTripMs', first: {}, between: { atMost: 0 } } as const;

/** Measures what a customer waits for, from the tap on Sell to the paper. The baseline's kiosk, if there is one, sells in turns with ours. */
export async function measurePaper(folder: string, { passes, baseline }: Options): Promise<Row[]> {
  const counters = [await PaperCounter.open(folder, ROOT)];
  if (baseline !== undefined) counters.push(await PaperCounter.open(path.join(folder, 'baseline'), baseline));
  const online = await measureOrders('online', counters, passes, [SYNCS, ROUND_TRIPS]);
  for (const counter of counters) await counter.cutOff();
  const cutOff = await measureOrders('cut off', counters, passes, [CUT_OFF_SYNCS]);
  for (const counter of counters) await counter.close();
  return [...online, ...cutOff];
}

/** Compares the shortest times, because a busy machine only ever adds time. A count below 0 is noise, and gives NaN, which meets no bound. */
function countSteps(slowed: readonly OrderTimes[], usual: readonly OrderTimes[], time: keyof OrderTimes): number {
  const findShortest = (orders: readonly OrderTimes[]) => Math.min(...orders.map((order) => order[time]));
  const count = Math.round((findShortest(slowed) - findShortest(usual)) / STEP_MS);
  return count < 0 ? Number.NaN : count;
}

async function measureOrders(
  state: string,
  counters: readonly PaperCounter[],
  passes: number,
  steps: readonly (typeof SYNCS | typeof CUT_OFF_SYNCS | typeof ROUND_TRIPS)[],
): Promise<Row[]> {
  const serve = (tickets: number, times: number, conditions = USUAL) => {
    logProgress(`  ${state}, orders of ${tickets}: ${conditions.syncMs} ms a sync, ${conditions.roundTripMs} ms a round trip`);
    return measureInterleaved(counters, times, (counter) => counter.serve(tickets, conditions));
  };
  await serve(FAMILY, 3, WARM_UP);
  const longPasses = Math.ceil(passes / 3);
  const [single, family, season] = [await serve(1, passes), await serve(FAMILY, passes), await serve(SEASON, longPasses)];
  const rows: Row[] = [];
  for (const [tickets, results] of [
    [1, single],
    [FAMILY, family],
    [SEASON, season],
  ] as const) {
    const pickSamples = compareSamples('baseline', results);
    rows.push({ what: `${state}, order of ${tickets}: the first ticket begins`, unit: 'ms', ...pickSamples(({ firstMs }) => firstMs) });
    rows.push({ what: '  the last is cut', unit: 'ms', ...pickSamples(({ lastMs }) => lastMs) });
    if (tickets > 1) rows.push({ what: '  the printer stands still between two', unit: 'ms', ...pickSamples(({ gapMs }) => gapMs) });
  }
  // These bounds are not relative to the baseline, so it gets rows of its own.
  const addRows = ([ours, ...theirs]: readonly Row[]) => rows.push(ours!, ...theirs.map(toBaselineRow));
  addRows(
    season.map((orders) => ({
      what: `${state}, ${SEASON} tickets`,
      unit: 'ms',
      samples: orders.map(({ lastMs }) => lastMs),
      reference: { name: 'printer alone', samples: orders.map(({ printerMs }) => printerMs) },
      atMost: 1.25,
    })),
  );
  for (const { unit, delay, first, between } of steps) {
    // Slow the printer down too, so that what the kiosk does while a ticket prints still fits into that time.
    const conditions = { ...USUAL, [delay]: USUAL[delay] + STEP_MS, paperMmPerSecond: USUAL.paperMmPerSecond / 3 };
    const slowed = await serve(FAMILY, longPasses, conditions);
    const count = (time: keyof OrderTimes) => slowed.map((orders, counter) => [countSteps(orders, family[counter]!, time)]);
    addRows(count('firstMs').map((samples) => ({ what: `${state}, in series before the first ticket`, unit, samples, ...first })));
    addRows(count('gapMs').map((samples) => ({ what: `${state}, in series between two tickets`, unit, samples, ...between })));
  }
  return rows;
}
