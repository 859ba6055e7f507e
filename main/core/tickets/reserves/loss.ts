/**
 * Turns a manager's answer, "none" or "some" for each event, into the write-offs of all that a loss has left. It takes no count, because a
 * count says how many seats are taken, but not which numbers: the lost log may have refunded some, or lent some and sold beyond them.
 */
import type { EventLoss, LossPlan, LossQuery } from '../../../../shared/api/loss';
import type { WriteOffCommand } from '../../../../shared/commands/reserves/writeOff.format';
import type { FrozenReserve, FrozenView, Reserve, ReserveView } from '../../../../shared/domain/reserves/reserves';
import { countNumbers } from '../collections/ranges';
import { Inventory, Pool } from '../events/pool';
import { deriveUnreportedKey, listAdmittedUnreported } from '../gate/commands/admit';
import type { TicketId } from '../gate/scans';
import type { State, StateReader } from '../handler';
import { writeOff } from './commands/reserve';
import { listEventNumbers, listReserveNumbers, Reserves } from './reserves';

/** What the kiosk knows beyond the log: which reserves are lost, and who has handed in. */
export interface LossFacts {
  readonly reserves: readonly ReserveView[];
  readonly frozen: readonly FrozenView[];
}

interface Loss {
  readonly lent: readonly Reserve[];
  readonly frozen: readonly FrozenReserve[];
}

/** It changes nothing. The write-offs are tried on a copy, so the counts are those that the log will arrive at. */
export function planLoss(shop: StateReader, facts: LossFacts, query: LossQuery): LossPlan {
  const state = copyForTrial(shop);
  const loss = query.isCorrection ? findAnsweredLoss(state, query.reserve) : findOpenLoss(state, facts, query.reserve);
  const events = state.inventory.ids.map((event) => describeEvent(state, facts, loss, event)).filter(({ inDoubt }) => inDoubt > 0);
  const unsold = new Set(events.flatMap(({ event, admitted }) => (admitted === 0 && query.noneSold.includes(event) ? event : [])));

  const requests: LossPlan['requests'][number][] = [];
  const tryOut = (reserve: string, soldUpTo: { event: string; upTo: number }[]) => {
    if (soldUpTo.length === 0) return false;
    const request = { op: 'write-off', reserve, soldUpTo } as const;
    requests.push(request);
    writeOff.apply(state, request as WriteOffCommand, shop.applied, 1);
    return true;
  };
  // The lent reserves come first, because their numbers may pass to a recovery's.
  for (const reserve of loss.lent) {
    const items = listReserveNumbers(reserve);
    tryOut(
      reserve.id,
      items.map(({ event, tickets }) => ({ event, upTo: unsold.has(event) ? 0 : tickets.at(-1)! })),
    );
  }
  const recoveries = loss.frozen.filter(({ id, items }) =>
    tryOut(
      id,
      items.flatMap((item) =>
        item.ranges.length === 0 ? [] : { event: item.event, upTo: unsold.has(item.event) ? 0 : findLastInDoubt(item) },
      ),
    ),
  );

  const countOffSale = ({ inventory }: StateReader, event: string) => inventory.get(event)!.lent + inventory.get(event)!.offSale;
  return {
    events: events.map((row) => ({ ...row, freed: countOffSale(shop, row.event) - countOffSale(state, row.event) })),
    kiosks: [...new Set(loss.lent.map(({ kiosk }) => kiosk))].sort((a, b) => a - b),
    hasRecovery: recoveries.length > 0,
    requests,
  };
}

/** Copies what a write-off changes. It also copies the few admissions that it reads, because each search goes through the whole table. */
function copyForTrial(shop: StateReader): State {
  const pools = shop.inventory.pools.map((pool) => Pool.restore(structuredClone(pool.state())));
  const inventory = new Inventory(pools, shop.now);
  const reserves = new Reserves(inventory, structuredClone(shop.reserves.state() ?? undefined));
  const admissions = shop.admissions.copyFrom(deriveUnreportedKey(shop, inventory.ids[0] ?? '', 0).sale);
  return Object.assign(Object.create(shop), { inventory, reserves, admissions });
}

/**
 * Returns all that awaits an answer. A kiosk that has only lost its vote returns its reserve when it is switched on, so that reserve counts
 * only if the manager has chosen it.
 */
function findOpenLoss({ reserves, roster, members }: StateReader, facts: LossFacts, chosen: string): Loss {
  const mayReturn = ({ kiosk }: Reserve) => roster.stateOf(kiosk) === 'known' && !members.some(({ node }) => node === kiosk);
  const isLost = ({ id }: Reserve) => facts.reserves.some((view) => view.id === id && view.state === 'lost');
  const isChosen = ({ id, kiosk }: Reserve) => id === chosen || kiosk === reserves.get(chosen)?.kiosk;
  return {
    lent: reserves.open.filter((reserve) => reserve.id === chosen || (isLost(reserve) && (!mayReturn(reserve) || isChosen(reserve)))),
    frozen: reserves.frozen.all.filter(({ state }) => state === 'open'),
  };
}

/** Returns a written-off reserve, and the others of the same recovery. The answers about other losses must stay as they are. */
function findAnsweredLoss({ reserves }: StateReader, chosen: string): Loss {
  const holder = reserves.get(chosen)?.kiosk;
  const recovery = reserves.frozen.all.find(({ id, kiosks }) => id === chosen || (holder !== undefined && kiosks.includes(holder)));
  return {
    lent: reserves.all.filter(({ id, kiosk, state }) => state === 'written_off' && (id === chosen || recovery?.kiosks.includes(kiosk))),
    frozen: recovery?.state === 'written_off' ? [recovery] : [],
  };
}

function describeEvent(state: StateReader, facts: LossFacts, { lent, frozen }: Loss, event: string): Omit<EventLoss, 'freed'> {
  const { reserves } = state;
  const lentNumbers = lent.flatMap((reserve) => listEventNumbers(reserve, event));
  const countFrozen = ({ items }: FrozenReserve) => countNumbers(items.find((item) => item.event === event)?.ranges ?? []);
  const sources = [
    ...lent.filter((reserve) => listEventNumbers(reserve, event).length > 0),
    ...frozen.filter((reserve) => countFrozen(reserve) > 0 || lentNumbers.some((n) => reserves.findFrozen(event, n) === reserve)),
  ];
  const isInDoubt = (number: number) => lentNumbers.includes(number) || frozen.includes(reserves.frozen.find(event, number)!);
  return {
    event,
    inDoubt: frozen.reduce((sum, reserve) => sum + countFrozen(reserve), lentNumbers.length),
    admitted: countUnexplained(state, event, new Set(listAdmittedUnreported(state, event).filter(isInDoubt))),
    isHandedIn: sources.every(({ id }) => [...facts.reserves, ...facts.frozen].some((view) => view.id === id && view.isHandedIn)),
  };
}

/** Counts the admitted numbers that prove a missing sale. One whose sale was handed in as refunded stays in doubt, but proves none. */
function countUnexplained({ scans, sales }: StateReader, event: string, admitted: ReadonlySet<number>): number {
  if (admitted.size === 0) return 0;
  const tickets = Array.from(scans.rowIndex.listRows({ event }), (row) => scans.read(row).ticket);
  const byNumber = Map.groupBy(
    tickets.filter(({ sale, number }) => sale !== undefined && admitted.has(number)),
    ({ number }) => number,
  );
  const isKnown = ({ sale, number }: TicketId) => sales.findTicket(sale!, event, number) !== null;
  return [...admitted].filter((number) => !byNumber.get(number)?.every(isKnown)).length;
}

/** Returns the last number that the old log can have reached, in the order in which it sold. */
function findLastInDoubt({ downward, first, reach: [from, count] }: FrozenReserve['items'][number]): number {
  return downward ? Math.max(first, from) : from + count - 1;
}
