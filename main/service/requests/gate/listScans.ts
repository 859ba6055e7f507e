import type { AdmitCommand } from '../../../../shared/commands/gate/admit.format';
import { gateAcceptsEvent, sortByDate } from '../../../../shared/domain/events/eventTimes';
import { listCases, listSpellings, normalizeCode } from '../../../../shared/domain/gate/listCodes';
import type { GuestList } from '../../../../shared/domain/gate/lists';
import { supports } from '../../../../shared/domain/site/features';
import { listEventIds, type Scan } from '../../../core/tickets';
import type { HandlerDeps } from '../handler';

/** A code of a guest list, at one of the list's events. */
export type ListTicket = Pick<AdmitCommand, 'event' | 'number' | 'onOtherList'> & { readonly list: string };
export type Gate = Pick<AdmitCommand, 'gate' | 'at'>;

/**
 * Returns what a scan may stand for: a ticket for each list that has or had its code, and each of that list's events that the gate
 * accepts, the earliest first. If the gate accepts none of them, it returns the nearest one, so that the refusal can name it, unless the
 * code may be on a list that this kiosk can't check.
 * @param readings the scan in each keyboard layout
 */
export function findListTickets(readings: readonly string[], isTyped: boolean, gate: Gate, deps: HandlerDeps): ListTicket[] {
  const { lists, inventory } = deps.engine.shop;
  const { ledger } = deps.engine;
  const bySpelling = findNumbers(readings, isTyped, deps).map((found) =>
    found.flatMap(({ list, number }) =>
      list.events.flatMap(({ event, removed }) => {
        const ticket = { list: list.id, event, number };
        // A code stays used after its event was taken off the list.
        return !removed || (isAccepted(event, gate, deps) && ledger.isListCodeUsed(ticket)) ? ticket : [];
      }),
    ),
  );
  // Only the closest valid spelling counts, even if it is used up: another one may be another guest's, or the same guest's again.
  const isValid = (ticket: ListTicket) =>
    isAccepted(ticket.event, gate, deps) && (lists.isListed(ticket.number) || ledger.isListCodeUsed(ticket));
  const matches = bySpelling.find((found) => found.some(isValid)) ?? bySpelling.flat();
  const dated = matches.map((ticket) => ({ ...inventory.get(ticket.event)!.spec, ticket }));
  const tickets = sortByDate(dated, gate.at).map(({ ticket }) => ticket);
  const accepted = tickets.filter(({ event }) => isAccepted(event, gate, deps));
  if (accepted.length === 0) return findUncheckableList(gate, deps) === undefined ? tickets.slice(0, 1) : [];
  return accepted.map((ticket) => (needsOtherList(ticket, accepted, deps) ? { ...ticket, onOtherList: true } : ticket));
}

/** Reports whether a used code has left its list, but is on another one. A gate that is cut off can't know, and so assumes that it has. */
function needsOtherList(ticket: ListTicket, tickets: readonly ListTicket[], { engine }: HandlerDeps): boolean {
  const { lists } = engine.shop;
  if (!supports(engine.shop, 'oldestList') || tickets.length === 1) return false;
  const isOnList = ({ list, event, number }: ListTicket) => lists.isListed(number) && listEventIds(lists.get(list)!).includes(event);
  if (engine.isOnline && isOnList(ticket)) return false;
  const isOnOther = tickets.some((other) => other.event === ticket.event && other.list !== ticket.list && isOnList(other));
  return isOnOther && engine.ledger.isListCodeUsed(ticket);
}

/** Returns for each of a scan's `listSpellings` the lists that have or had it, each with the code's number. */
function findNumbers(readings: readonly string[], isTyped: boolean, { engine, links }: HandlerDeps) {
  const { lists } = engine.shop;
  const checkable = lists.current.flatMap((list) => {
    const digest = links.listKeys.findDigester(list.id);
    if (digest === null) return [];
    return {
      list,
      spellings: listSpellings(readings, list.cards, isTyped),
      find: (code: string) => lists.findNumber(list.id, digest(code)),
    };
  });
  return (checkable[0]?.spellings ?? []).map((_, index) => {
    // A number that one list has read from a card counts for all. Otherwise the card and its typed number would each admit somebody.
    const known = checkable.flatMap(({ spellings, find }) => spellings[index]!.filter((code) => find(code) !== null));
    return checkable.flatMap(({ list, spellings, find }) => {
      const codes = known.length === 0 ? [] : new Set([...spellings[index]!, ...known.flatMap(listCases).map(normalizeCode)]);
      const numbers = [...codes].flatMap((code) => find(code) ?? []);
      const number = numbers.find((other) => lists.isListed(other)) ?? numbers[0];
      return number === undefined ? [] : { list, number };
    });
  });
}

/**
 * Returns the scan that does what the clerk wants, if one does, for a code may admit to several events that are on. It returns undefined
 * if this kiosk can't decide any of them.
 * @param scans one for each of the `findListTickets`
 */
export function chooseListScan<S extends Scan & ListTicket>(scans: readonly S[], deps: HandlerDeps): S | undefined {
  const byEvent = [...new Set(scans.map(({ event }) => event))].map((event) => scans.filter((scan) => scan.event === event));
  const candidates = byEvent
    .flatMap((ofEvent) => listDeciding(ofEvent, deps))
    .map((scan, index) => {
      const verdict = deps.engine.ledger.checkScan(scan);
      const rank = verdict.ok ? (verdict.unmatched ? 1 : 0) : verdict.reason === 'already_used' || verdict.reason === 'too_late' ? 2 : 3;
      // Entries use the tickets up from the first. So an exit or an undo concerns the last known entry, or else the first ticket.
      return { scan, rank, order: scan.action === 'in' || rank === 1 ? index : -index };
    });
  return candidates.sort((a, b) => a.rank - b.rank || a.order - b.order)[0]?.scan;
}

/**
 * A code admits once to an event, whichever lists have it. Of its tickets for one event, this returns those that are used. If none is,
 * every gate must take the same one, because the log can't tell that two lists have one code: that of the oldest list, which a gate that
 * is cut off is likeliest to know. A gate that lacks the key of a list that would come first takes none, unless all gates lack it.
 */
function listDeciding<T extends ListTicket>(tickets: readonly T[], deps: HandlerDeps): readonly T[] {
  const { shop, ledger } = deps.engine;
  const used = tickets.filter((ticket) => ledger.isListCodeUsed(ticket));
  if (used.length > 0) return used;
  const listed = tickets.filter(({ number }) => shop.lists.isListed(number));
  if (listed.length === 0) return tickets;
  const { current } = shop.lists;
  // Until the update is finished, some gates may run a release that prefers a list that takes places.
  const isByAge = supports(shop, 'oldestList');
  const mayHaveCode = (list: GuestList) =>
    lacksKey(list, deps) && listEventIds(list).includes(listed[0]!.event) && !(isByAge && deps.links.listKeys.isLost(list.id));
  const first = (isByAge ? current : current.toSorted((a, b) => Number(b.takesPlaces) - Number(a.takesPlaces))).find(
    (list) => listed.some((ticket) => ticket.list === list.id) || mayHaveCode(list),
  );
  return listed.filter(({ list }) => list === first!.id);
}

/** Returns a list for one of the gate's events whose key this kiosk lacks, if there is one. */
export function findUncheckableList(gate: Gate, deps: HandlerDeps): GuestList | undefined {
  const isUncheckable = (list: GuestList) => lacksKey(list, deps) && listEventIds(list).some((event) => isAccepted(event, gate, deps));
  return deps.engine.shop.lists.current.find(isUncheckable);
}

/** Returns the names of the games that a gate lets in in place of a list's `event`. There are none if the list admits to one of them. */
export function nameGamesLacking(list: Pick<GuestList, 'events'>, scan: Gate & { readonly event: string }, deps: HandlerDeps): string[] {
  const { inventory } = deps.engine.shop;
  // An event without a date, such as a parking permit, is always on, but replaces no game.
  const isDated = inventory.get(scan.event)!.spec.starts !== undefined;
  const games = inventory.pools
    .flatMap(({ spec, isCancelled, isPostponed }) => (isCancelled || isPostponed || !isAccepted(spec.id, scan, deps) ? [] : spec))
    .filter(({ id, starts }) => id === scan.gate || starts !== undefined || !isDated);
  return games.some(({ id }) => listEventIds(list).includes(id)) ? [] : games.map(({ name }) => name);
}

function lacksKey({ id, count }: GuestList, { links }: HandlerDeps): boolean {
  return count > 0 && !links.listKeys.ids.includes(id);
}

function isAccepted(event: string, { gate, at }: Gate, { engine }: HandlerDeps): boolean {
  const { inventory } = engine.shop;
  return gateAcceptsEvent(gate, inventory.get(event)!.spec, inventory.schedule, at);
}
