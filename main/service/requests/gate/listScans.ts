import type { AdmitCommand } from '../../../../shared/commands/admit';
import { gateAcceptsEvent, sortByDate } from '../../../../shared/domain/eventTimes';
import { listSpellings } from '../../../../shared/domain/listCodes';
import type { GuestList } from '../../../../shared/domain/lists';
import { listEventIds, listUsedNumbers } from '../../../core/tickets';
import type { HandlerDeps } from '../handler';

/** A code of a guest list, at one of the list's events. */
export type ListTicket = Pick<AdmitCommand, 'event' | 'number'> & { readonly list: string };
type Gate = Pick<AdmitCommand, 'gate' | 'at'>;

/**
 * Returns what a scan may stand for: a ticket for each list that has or had its code, and each of that list's events that the gate
 * accepts, the earliest first. If the gate accepts none of them, it returns the nearest one, so that the refusal can name it, unless the code may be on a list that this kiosk can't check.
 * @param readings the scan in each keyboard layout
 */
export function findListTickets(readings: readonly string[], isTyped: boolean, gate: Gate, deps: HandlerDeps): ListTicket[] {
  const { lists, inventory } = deps.engine.shop;
  const bySpelling: ListTicket[][] = [];
  for (const list of lists.current) {
    const digest = deps.links.listKeys.findDigester(list.id);
    if (digest === null) continue;
    for (const [index, codes] of listSpellings(readings, list.cards, isTyped).entries()) {
      const numbers = codes.flatMap((code) => lists.findNumber(list.id, digest(code)) ?? []);
      const number = numbers.find((other) => lists.isListed(other)) ?? numbers[0];
      bySpelling[index] ??= [];
      if (number !== undefined) bySpelling[index].push(...listEventIds(list).map((event) => ({ list: list.id, event, number })));
    }
  }
  // Only the closest valid spelling counts, even if it is used up: another one may be another guest's, or the same guest's again.
  const isValid = ({ list, event, number }: ListTicket) =>
    (lists.isListed(number) || listUsedNumbers(deps.engine.shop, list, event, [number]).length > 0) && isAccepted(event, gate, deps);
  const matches = bySpelling.find((found) => found.some(isValid)) ?? bySpelling.flat();
  const dated = matches.map((ticket) => ({ ...inventory.get(ticket.event)!.spec, ticket }));
  const tickets = sortByDate(dated, gate.at).map(({ ticket }) => ticket);
  const accepted = tickets.filter(({ event }) => isAccepted(event, gate, deps));
  return accepted.length > 0 || findUncheckableList(gate, deps) !== undefined ? accepted : tickets.slice(0, 1);
}

/** Returns a list for one of the gate's events whose key this kiosk lacks, if there is one. */
export function findUncheckableList(gate: Gate, deps: HandlerDeps): GuestList | undefined {
  const isUncheckable = (list: GuestList) =>
    list.count > 0 && !deps.links.listKeys.ids.includes(list.id) && listEventIds(list).some((event) => isAccepted(event, gate, deps));
  return deps.engine.shop.lists.current.find(isUncheckable);
}

function isAccepted(event: string, { gate, at }: Gate, { engine }: HandlerDeps): boolean {
  const { inventory } = engine.shop;
  return gateAcceptsEvent(gate, inventory.get(event)!.spec, inventory.schedule, at);
}
