import { expect } from 'vitest';
import { Batcher } from '../../core/engine/proposals/batcher';
import { exposeParts } from '../../core/engine/testing/parts';
import type { Value } from '../../core/formats/values';
import { formatSaleId } from '../../core/tickets';
import { batch, bootstrapSite, buy, event, offlineSale } from '../../core/tickets/fixtures';
import type { Site } from '../site';
import { awaitConvergence, awaitResult, execute, openSite, sell } from './harness';

/** A fork must be noticed within this time after the links are up. */
const NOTICE_MS = 3_000;

/** How many slots the forked kiosks and the others have after their last common one. A snapshot is taken every 20 slots. */
export const LENGTHS = {
  'as long': { forked: 3, others: 3 },
  longer: { forked: 9, others: 3 },
  shorter: { forked: 3, others: 9 },
  'behind a snapshot': { forked: 3, others: 50 },
} as const;

export interface Fork {
  readonly voters: number;
  /** The kiosks that have committed sales which the others lack. */
  readonly forked: readonly number[];
  /** The other kiosks that are off when the forked ones return. */
  readonly off: readonly number[];
  readonly length: keyof typeof LENGTHS;
  /** Whether the others have given a kiosk a vote meanwhile, so that the forked ones are behind or diverged. */
  readonly hasEpoch?: boolean;
  /** Whether the others have taken the vote of the first forked kiosk meanwhile. */
  readonly isRemoved?: boolean;
  /** The kiosk whose votes for these sales the forked ones remember. */
  readonly liar?: number;
}

/** Gives a stopped kiosk committed sales that only it has, as if the other disks of their majority had lost them. */
function forkLog(site: Site, id: number, count: number, liar?: number): void {
  const kiosk = site.kiosk(id);
  const { applied } = kiosk.shop;
  const ballot = { round: 1, priority: 0, ...site.kiosk(1).identity };
  kiosk.isExposed = true;
  for (let slot = applied + 1; slot <= applied + count; slot += 1)
    kiosk.disk.records.push({ t: 'learn', slot, ballot, value: batch(buy(`lost-${slot}`, 'demo:adult:1', { issued: applied })) });
  if (liar === undefined) return;
  kiosk.disk.records.push({ t: 'observed-vote', ...site.kiosk(liar).identity, ballot: { ...ballot, round: 99 }, slot: applied + count });
}

/** Lets forked kiosks meet the others, which have restarted, and are asked to sell. Returns the state hashes that the forked ones had. */
export function meetFork(seed: number, { voters, forked, off, length, hasEpoch = false, isRemoved = false, liar }: Fork) {
  const site = openSite(seed, { initialMembers: voters, kiosks: voters + 1, snapshotEvery: 20, keptSlots: 2 });
  const others = [...site.kiosks.keys()].filter((id) => !forked.includes(id));
  sell(site, 1);
  awaitConvergence(site);
  site.run(500);
  for (const id of forked) site.crash(id);
  for (const id of forked) forkLog(site, id, LENGTHS[length].forked, liar);
  for (let sale = 0; sale < LENGTHS[length].others; sale += 1) sell(site, others[0]!);
  if (hasEpoch) execute(site, others[0]!, { op: 'change', change: { kind: 'add', kiosk: voters + 1 } });
  if (isRemoved) execute(site, others[0]!, { op: 'change', change: { kind: 'remove', kiosk: forked[0]! } });
  site.run(1_000);
  for (const id of others) site.crash(id);
  for (const id of [...others.filter((other) => !off.includes(other)), ...forked]) site.start(id);
  const running = others.filter((id) => !off.includes(id));
  const alarms = new Set<string>();
  site.onAlarm = (at, blamed) => alarms.add(`${at} ${blamed}`);
  for (const id of forked) site.kiosk(id).input({ type: 'tick' });
  const hashes = forked.map((id) => site.kiosk(id).shop.hash);
  const sales = running.map((id) => site.buy(id));
  site.run(NOTICE_MS);
  expect(
    forked.map((id) => site.kiosk(id).shop.hash),
    'the forked logs, which must neither grow nor be replaced',
  ).toEqual(hashes);
  for (const alarm of alarms) {
    const [at, blamed] = alarm.split(' ').map(Number) as [number, number];
    expect(forked.includes(at), `kiosk ${at} blames kiosk ${blamed}, and one of them is forked`).not.toBe(forked.includes(blamed));
  }
  for (const id of forked)
    expect(
      running.some((other) => alarms.has(`${id} ${other}`) || alarms.has(`${other} ${id}`)) || site.kiosk(id).stopped !== null,
      `the fork of kiosk ${id} is noticed`,
    ).toBe(true);
  return { site, running, sales };
}

/** The forked kiosks return with evidence against a voter that the majority needs. It must keep its vote, and the majority must sell. */
export function settleForkWithLiar(seed: number, fork: Fork & { readonly liar: number }): void {
  const { site, running, sales } = meetFork(seed, fork);
  for (const id of fork.off) site.start(id);
  site.run(NOTICE_MS);
  expect(site.kiosk(fork.liar).stopped, 'the liar, which must keep its vote').toBeNull();
  // Epochs that contradict each other tell the fork at once, and no evidence is believed across it.
  if (!fork.isRemoved) expect(site.kiosk(fork.liar).isDiskNamed, 'whether its disk is named').toBe(true);
  for (const id of fork.forked) expect(site.kiosk(id).stopped ?? 'runs', 'the outvoted kiosk').toMatch(/sold twice|deceived/);
  if (fork.off.length === 0) for (const sale of sales) expect(awaitResult(site, sale)).toMatchObject({ ok: true });
  for (const id of running) sell(site, id);
}

/** A kiosk that has missed an epoch shows false hashes to the only other running voter, as one might that a thief has deceived. */
export function meetForkFromBehind(seed: number): void {
  const { site } = meetFork(seed, { voters: 3, forked: [1], off: [3, 4], length: 'shorter', hasEpoch: true });
  const { problem, trust } = site.kiosk(2).engine!;
  const { fences } = exposeParts(site.kiosk(2).engine!);
  expect({ problem, isFenced: fences.isFenced, dissenters: trust.dissenters }, 'it only warns').toEqual({
    problem: null,
    isFenced: false,
    dissenters: [1],
  });
  for (const id of [3, 4]) site.start(id);
  sell(site, 2);
}

/** Two logs have stopped each other. The third voter, which decides between them, returns without the last sale. */
export function settleForkFromBehind(seed: number): void {
  const site = openSite(seed, { initialMembers: 3 });
  sell(site, 1);
  awaitConvergence(site);
  site.run(500);
  site.crash(1);
  forkLog(site, 1, LENGTHS.longer.forked);
  for (let sale = 0; sale < LENGTHS.longer.others; sale += 1) sell(site, 2);
  site.crash(3);
  site.run(1_000);
  site.crash(2);
  for (const id of [1, 2]) site.start(id);
  site.run(NOTICE_MS);
  site.start(3);
  expect(site.kiosk(3).shop.applied).toBeLessThan(site.kiosk(2).shop.applied);
  site.run(NOTICE_MS);
  expect(site.kiosk(1).stopped ?? 'runs', 'the outvoted kiosk').toContain('sold twice');
  sell(site, 2);
}

/**
 * A leader imports sales of a longer fork, whose ids are from slots that are still to come. Customers buy in every slot.
 * @param inFlight how many slots it proposes before it applies them
 */
export function importLongerFork(inFlight: number): void {
  const shop = bootstrapSite(event('match', 100));
  const proposed: Value[] = [];
  const leadership = {
    isAnyProposed: (predicate: (value: Value) => boolean) => proposed.some(predicate),
    get nextSlot() {
      return shop.applied + proposed.length + 1;
    },
  };
  const deps = { replica: { leadership }, shop: () => shop, statuses: { clusterTime: { now: 0 } } };
  const batcher = new Batcher(deps as never, () => {});
  const { items: _, ...fields } = buy('import', '1 match');
  // The first is the id that a buy would get behind these four imports, in their own slot.
  const imported = ['2.5', '4.1', '9.1', '10.1'];
  for (const [index, id] of imported.entries())
    batcher.enqueue({ ...fields, op: 'import', requestId: `import-${index}`, sale: offlineSale(id, [50 + index]) }, 0);
  for (let round = 0; round < 12; round += 1) {
    batcher.enqueue(buy(`buy-${round}`, '1 match'), 0);
    proposed.push(batcher.nextProposal()!.value);
    if (proposed.length === inFlight) for (const value of proposed.splice(0)) shop.apply(shop.applied + 1, value);
  }
  const ids = Array.from({ length: shop.sales.count }, (_, row) => formatSaleId(shop.sales.read(row)));
  expect(new Set(ids).size, 'the sales with an id of their own').toBe(12 + imported.length);
}
