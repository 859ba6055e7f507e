import type { SaleView } from '../../../shared/api/service';
import type { KioskId, Slot } from '../../../shared/ballot';
import { MAX_RESERVE_TOTAL } from '../../../shared/constants';
import { isOver } from '../../../shared/domain/events/eventTimes';
import type { FrozenView, ReconciliationNote, Reserve, ReserveView } from '../../../shared/domain/reserves/reserves';
import { type LocalizedMessage, localized } from '../../../shared/i18n/messages';
import { describeReconciliationNote } from '../../../shared/i18n/reserveText';
import { countInRanges, groupWithheld } from '../../../shared/i18n/withheldText';
import { findSellable, listReserveNumbers, parseSaleSlot, type ShopReader } from '../../core/tickets';
import type { Driver } from '../../io/driver/driver';
import { getFirstGovernedSlot } from '../../paxos';

type Alarm = ShopReader['reserves']['alarms'][number];

/** Only so many alarms are listed, the newest. The others move up as these are resolved. A longer list would hold up the sales. */
const LISTED_ALARMS_MAX = 1_000;

/**
 * Returns the request id of the enrolment that follows a kiosk's complete hand-in. So every kiosk can tell from the log's results that it has
 * handed in, for RESULTS_KEPT_SLOTS. Only advice depends on that.
 */
export function formatSuccessionId(kiosk: KioskId): string {
  return `enrol:after-hand-in-${kiosk}`;
}

function hasHandedIn(shop: ShopReader, kiosk: KioskId): boolean {
  const result = shop.findStoredResult(formatSuccessionId(kiosk))?.result;
  return result?.ok === true && result.op === 'enrol';
}

/** Returns what recoveries have frozen, oldest first. The entries that a later recovery has lost may have written that off, and sold it. */
export function listFrozen(shop: ShopReader): readonly FrozenView[] {
  const areHandedIn = (voters: KioskId[]) => voters.length > 0 && voters.every((kiosk) => hasHandedIn(shop, kiosk));
  return shop.reserves.frozen.view().map((view) => {
    const recoveries = shop.memberships.filter(({ kind, slot }) => kind === 'recovery' && slot >= parseSaleSlot(view.id));
    return recoveries.every(({ slot }) => areHandedIn(listFormerVoters(shop, slot))) ? { ...view, isHandedIn: true } : view;
  });
}

/**
 * Returns the kiosks that may have voted in the entries that the recovery in `slot` has lost, and so may alone know of a sale. Stolen and
 * retired ones count too, although the recovery's `kiosks` lack them.
 */
function listFormerVoters(shop: ShopReader, slot: Slot): KioskId[] {
  const { memberships, roster } = shop;
  const recovery = memberships.findIndex((entry) => entry.slot === slot);
  const inForce = memberships.findLastIndex((entry) => getFirstGovernedSlot(entry) <= slot);
  const voters = memberships.slice(inForce, recovery).flatMap(({ members }) => members.map(({ node }) => node));
  // Nobody here knows who got a vote in those entries: any kiosk that the recovery has revoked, or that only a hand-in has told of.
  const isStranger = (kiosk: KioskId) => roster.get(kiosk) === undefined && !shop.wasEverMember(kiosk);
  const others = roster.keys
    .map(({ enrolment }) => enrolment.kiosk)
    .filter((kiosk) => {
      const revokedSlot = roster.findRevocationSlot(kiosk) ?? 0;
      return revokedSlot === slot || (revokedSlot > slot && isStranger(kiosk));
    });
  return [...voters, ...others].filter((kiosk) => kiosk !== memberships[recovery]!.members[0]!.node);
}

/** Returns the incarnation with which a kiosk has last had a vote, if any. */
export function findVotingIncarnation({ memberships }: ShopReader, kiosk: KioskId): string | undefined {
  return memberships.flatMap(({ members }) => members).findLast(({ node }) => node === kiosk)?.incarnation;
}

/** Reports whether a reserve's kiosk has lost its data since it borrowed it. A hand-in then proves nothing about that reserve. */
export function isFromLostData(shop: ShopReader, { kiosk, incarnation }: Reserve): boolean {
  return findVotingIncarnation(shop, kiosk) !== incarnation;
}

/** Returns the non-empty reserves, ordered by kiosk. A reserve is `lost` if its holder has left the site or has lost its data. */
export function listReserves(driver: Driver): readonly ReserveView[] {
  const { shop, config } = driver.engine;
  const runningKiosks = [config.self, ...driver.view().peers];
  const views = shop.reserves.all.map((reserve): ReserveView => {
    const { id, kiosk, incarnation, since, state } = reserve;
    const isLost = !shop.isMember(incarnation) || runningKiosks.some((other) => other.node === kiosk && other.incarnation !== incarnation);
    const view: ReserveView = { id, kiosk, since, state: state === 'open' && isLost ? 'lost' : state, items: listReserveNumbers(reserve) };
    return isLost && hasHandedIn(shop, kiosk) && !isFromLostData(shop, reserve) ? { ...view, isHandedIn: true } : view;
  });
  return views.filter(({ items }) => items.length > 0).sort((a, b) => a.kiosk - b.kiosk);
}

/**
 * Returns the time of the incident behind an alarm. For a gate alarm, this is the time of the latest scan involved, rather than the time
 * when the scan was reported.
 */
function getIncidentTime({ note, at }: Alarm): number {
  if (!('scan' in note)) return at;
  return 'otherScan' in note ? Math.max(note.scan.at, note.otherScan.at) : note.scan.at;
}

/** Returns the unresolved problems with offline sales and scans, oldest first, followed by overbooked events, lost reserves and doubts. */
export function listReserveAlarms(shop: ShopReader, reserves: readonly ReserveView[]): readonly LocalizedMessage[] {
  // All alarms may be about one large sale.
  const sales = new Map<string, SaleView | null>();
  const findSale = (id: string) => sales.get(id) ?? sales.set(id, shop.sale(id)).get(id)!;
  const alarms = shop.reserves.alarms.filter((alarm) => isUnresolved(shop, findSale, alarm.note, shop.reserves.isRecent(alarm, shop.now)));
  return [
    ...pairValidSales(alarms, findSale)
      .sort((a, b) => getIncidentTime(a) - getIncidentTime(b))
      .slice(-LISTED_ALARMS_MAX)
      .map(({ note }) => ('scan' in note ? withNames(note, shop) : note))
      .map((note) => describeReconciliationNote(note, shop.venueSettings ?? undefined)),
    ...shop.inventory.describeOverbooking(),
    ...reserves.filter(({ state }) => state === 'lost').map((reserve) => describeLostReserve(reserve, shop)),
    ...describeUnconfirmed(shop),
  ];
}

/** Warns of the numbers that an outvoted kiosk has named beyond its bound, as long as they can be sold. */
function describeUnconfirmed(shop: ShopReader): LocalizedMessage[] {
  const { inventory } = shop;
  const events = inventory.pools.flatMap(({ spec, withheld, isCancelled }) => (isCancelled ? [] : { id: spec.id, ...withheld.view() }));
  return groupWithheld(events).flatMap(({ id, doubt, proposed }) => {
    const onSale = proposed.map(({ event, ranges }) => ({ event, ranges: findSellable(shop, inventory.get(event)!, ranges, Infinity) }));
    return countInRanges(onSale) === 0 ? [] : localized('withheld_unconfirmed', id, doubt.kiosk, countInRanges(onSale));
  });
}

function describeLostReserve({ id, kiosk, isHandedIn }: ReserveView, { roster, memberships }: ShopReader): LocalizedMessage {
  if (isHandedIn) return localized('reserve_handed_in', id, kiosk);
  if (roster.stateOf(kiosk) !== 'known') return localized('reserve_left', id, kiosk);
  const isMember = memberships.at(-1)!.members.some(({ node }) => node === kiosk);
  return localized(isMember ? 'reserve_lost' : 'reserve_without_vote', id, kiosk);
}

function withNames<Note extends Extract<ReconciliationNote, { scan: unknown }>>(note: Note, { inventory, lists }: ShopReader): Note {
  return { ...note, event: inventory.get(note.event)?.spec.name ?? note.event, list: lists.get(note.list ?? '')?.name ?? note.list };
}

/** Returns warnings about events that get a smaller offline reserve than configured, or none, because of quotas or the size limit. */
export function listMissingReserveWarnings({ inventory, reserves, memberships, now }: ShopReader): readonly LocalizedMessage[] {
  const reservePools = inventory.pools.filter(({ isOnSale, spec }) => isOnSale && spec.keep);
  if (reservePools.length === 0) return [];
  const { members } = memberships.at(-1)!;
  const shares = reserves.computeFairShares(null, members.length, now);
  const joinNames = (pools: typeof reservePools) => pools.map(({ spec }) => spec.name).join(', ');
  const withQuotas = reservePools.filter(({ canSellOffline }) => !canSellOffline);
  const withoutRoom = reservePools.filter(
    (pool) => pool.canSellOffline && (shares.get(pool.spec.id) ?? 0) < pool.computeFairShare(members.length),
  );
  return [
    ...(withQuotas.length === 0 ? [] : [localized('reserve_quotas', joinNames(withQuotas))]),
    ...(withoutRoom.length === 0 ? [] : [localized('reserve_full', MAX_RESERVE_TOTAL, joinNames(withoutRoom))]),
  ];
}

/** Returns a warning if holds were lost to a wrong clock, and otherwise null. */
export function findLostHoldsWarning({ inventory, now }: ShopReader): LocalizedMessage | null {
  const pools = inventory.pools.filter(({ holds }) => holds.listLost(now).length > 0);
  return pools.length === 0 ? null : localized('holds_lost', pools.map(({ spec }) => spec.name).join(', '));
}

/**
 * Leaves out the alarms about a number that was sold twice whose own ticket, or every earlier one, is refunded. A number may have been sold
 * three times, so the others are made to name an earlier ticket that is still valid.
 */
function pairValidSales(alarms: readonly Alarm[], findSale: ShopReader['sale']): Alarm[] {
  const validSales = new Map<string, string>();
  return alarms.flatMap((alarm) => {
    const { note } = alarm;
    if (note.kind !== 'sold_twice') return alarm;
    const isRefunded = ({ event, tickets, states }: SaleView['items'][number]) =>
      event === note.event && states[tickets.indexOf(note.number)] === 'void';
    const key = `${note.event} ${note.number}`;
    const isValid = (id: string) => !findSale(id)?.items.some(isRefunded);
    const other = isValid(note.other) ? note.other : validSales.get(key);
    const valid = other ?? (isValid(note.sale) ? note.sale : undefined);
    if (valid !== undefined) validSales.set(key, valid);
    return other !== undefined && isValid(note.sale) ? { ...alarm, note: { ...note, other } } : [];
  });
}

function isUnresolved({ now, inventory }: ShopReader, findSale: ShopReader['sale'], note: ReconciliationNote, isRecent: boolean): boolean {
  // A refund leaves the capacity raised. That alarm is removed when the capacity is changed.
  if ('scan' in note || note.kind === 'capacity_raised') return isRecent;
  const sales = () => [note.sale, ...('other' in note ? [note.other] : [])].map(findSale);
  if (note.kind === 'event_lost') return isRecent && sales().includes(null);
  if (note.kind !== 'sold_twice') return isRecent && sales().every((sale) => sale?.status === 'live');
  const { spec, isPostponed } = inventory.get(note.event)!;
  return isRecent || isPostponed || !isOver(spec, now);
}
