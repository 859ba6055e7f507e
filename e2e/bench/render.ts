import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { SettingsFile } from '../../main/app/routes/settings';
import { FOLLOW_UP_VIEW_MS, VIEW_INTERVAL_MS } from '../../main/service/status/viewFeed';
import { DEFAULT_SETTINGS } from '../../shared/api/defaults';
import type { Options } from './options';
import { Page, PRICE_SELECTOR } from './page';
import { countRenders, startCountingRenders } from './renderCounts';
import { compareSamples, measureInterleaved, type Row, toBaselineRow } from './report';
import { Site } from './site';
import { waitFor } from './system';
import { mapCheckouts } from './window';

const [KIOSK, OTHER_KIOSK] = [1, 2];
const WARM_UP_CUSTOMERS = 3;
const CUSTOMERS_PER_PASS = 2;
/** How long a measurement goes on after its step, to include the frames that follow. */
const SETTLE_MS = 250;

/** The components are bounded, because their number does not depend on the machine. `click` bounds the time that a clerk waits. */
const STEPS = [
  { step: 'tap', name: 'a tap on a price', components: 80 },
  { step: 'sale', name: 'a sale', components: 500 },
  { step: 'otherSale', name: "another counter's sale", components: 60 },
] as const;

interface Counter {
  readonly site: Site;
  readonly page: Page;
}

/** Measures how much the Sell screen renders, and the processor time of the page's process. */
export async function measureRendering(folder: string, options: Options): Promise<Row[]> {
  const counters = await mapCheckouts(folder, options, openCounter);
  await Promise.all(counters.map((counter) => repeat(WARM_UP_CUSTOMERS, () => serve(counter, measureTime))));
  const times = await measureInterleaved(counters, CUSTOMERS_PER_PASS * options.passes, (counter) => serve(counter, measureTime));
  const counts = await Promise.all(
    counters.map(async (counter) => {
      await startCountingRenders(counter.page);
      // The first customer after the reload only warms up.
      await serve(counter, countRenders);
      return repeat(options.passes, () => serve(counter, countRenders));
    }),
  );
  for (const { site } of counters) await Promise.all([site.kill(), site.files.killAll()]);
  const [pickTimes, pickCounts] = [compareSamples('baseline', times), compareSamples('baseline', counts)];
  return STEPS.flatMap(({ step, name, components }) => {
    const [ours, ...theirs] = counts.map((results) => ({
      what: `${name}, rendered`,
      unit: 'components',
      samples: results.map((result) => result[step].components),
      atMost: components,
    }));
    return [
      { what: `${name}, commits`, unit: 'commits', ...pickCounts((result) => result[step].commits) },
      ours!,
      ...theirs.map(toBaselineRow),
      { what: `${name}, the page's processor time`, unit: 'ms', ...pickTimes((result) => result[step]) },
    ];
  });
}

/** Starts three kiosks. The first has a window, and prints at once. */
async function openCounter(folder: string, checkout: string): Promise<Counter> {
  const site = await Site.createWithGames(folder, 3, checkout);
  const { files, nodes } = site;
  await (await SettingsFile.open(files.dataFolder(KIOSK), console.error)).set({ ...DEFAULT_SETTINGS, printsAtOnce: true });
  files.programs = path.join(checkout, 'out/main');
  process.prependListener('exit', () => void files.killAll());
  await files.startAll(nodes.filter((kiosk) => kiosk !== KIOSK));
  return { site, page: await Page.open(site, KIOSK) };
}

/** Measures the tap that begins a cart, the sale from the tap on Sell to its PDF, and a sale of the same game at another kiosk. */
async function serve<T>({ site, page }: Counter, measure: (page: Page, action: () => Promise<void>) => Promise<T>) {
  const measureStep = (action: () => Promise<void>) => measure(page, () => action().then(() => sleep(SETTLE_MS)));
  const price = await page.locate(PRICE_SELECTOR);
  const tap = await measureStep(() => page.tapAt(price));
  const [sellButton, printedBefore] = [await page.locate('.sell-button'), site.countPrinted(KIOSK)];
  const sale = await measureStep(async () => {
    await page.tapAt(sellButton);
    await waitFor('the ticket', () => site.countPrinted(KIOSK) > printedBefore);
    // The views that show the sale and its confirmation are part of its cost.
    await sleep(FOLLOW_UP_VIEW_MS + VIEW_INTERVAL_MS);
  });
  const otherSale = await measureStep(async () => {
    await site.files.askUntilOk(OTHER_KIOSK, { op: 'buy', items: [{ n: 1, event: 'cup' }] });
    await sleep(VIEW_INTERVAL_MS);
  });
  site.assertPrinted(KIOSK, printedBefore + 1);
  return { tap, sale, otherSale };
}

async function measureTime(page: Page, action: () => Promise<void>): Promise<number> {
  const readMs = page.app.measurePageTime();
  await action();
  return readMs();
}

async function repeat<T>(count: number, task: () => Promise<T>): Promise<T[]> {
  const results: T[] = [];
  while (results.length < count) results.push(await task());
  return results;
}
