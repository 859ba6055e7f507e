/** Finds the group that a sale number or a name means, and chooses its tickets. The log or the ledger then decides about each of them. */

import type { GateGroup, GroupQuery } from '../../../../shared/api/gateGroups';
import { type Refusal, refusalFactory } from '../../../../shared/api/responses';
import { type AdmitCommand, type AdmitRequest, isForGroup } from '../../../../shared/commands/gate/admit.format';
import { OPERATOR } from '../../../../shared/domain/clerks/clerks';
import { gateAcceptsEvent, isOver } from '../../../../shared/domain/events/eventTimes';
import { countIdChecks, GATE_NAMES_MAX } from '../../../../shared/domain/gate/groups';
import type { Admission } from '../../../../shared/domain/sales/sales';
import { supports } from '../../../../shared/domain/site/features';
import { messageFields } from '../../../../shared/i18n/messages';
import type { EngineReader } from '../../../core/engine';
import { findTicketIndex, formatSaleId, listSecrets, type Sale } from '../../../core/tickets';
import type { Gate } from './listScans';
import { findGuest, resolveName, searchNames } from './names';
import { listSaleIds } from './ticketNumbers';

type BareScan = Omit<AdmitCommand, 'event' | 'number'>;

interface Member {
  readonly number: number;
  /** The secret of the ticket's newest code. */
  readonly secret: number;
  /** How often the ticket was replaced. */
  readonly replacement: number;
  readonly isRefunded: boolean;
  readonly entry: Admission | null;
}

/** Returns the events of a sale that a gate admits to. If there is none, it returns the next one, whose refusal says when it is. */
function listGroupEvents({ items }: Sale, { gate, at }: Gate, { shop }: EngineReader): string[] {
  const specs = [...new Set(items.map(({ pool }) => pool.spec))];
  const accepted = specs.filter((spec) => gateAcceptsEvent(gate, spec, shop.inventory.schedule, at));
  return (accepted.length > 0 ? accepted : [specs.find((spec) => !isOver(spec, at)) ?? specs.at(-1)!]).map(({ id }) => id);
}

/**
 * Builds the command for a request that is about a whole sale. Returns null if it is to be read as the numbers of one ticket, as when the
 * sale is unknown or the site has not finished its update.
 * @param isRetry reports whether an earlier attempt of the request was this command
 * @param earlierSale the sale of that attempt
 */
export function buildGroupScan(
  request: AdmitRequest,
  scan: BareScan,
  engine: EngineReader,
  isRetry: (command: AdmitCommand) => boolean,
  earlierSale: string | undefined,
): AdmitCommand | Refusal | null {
  if (!isForGroup(request)) return null;
  const { ticket, name, count } = request;
  const id = name === undefined ? ticket!.sale! : resolveName(name, scan, engine, earlierSale);
  if (typeof id !== 'string') return id;
  const sale = engine.ledger.findSale(id);
  if (sale === null) return null;
  const sold = [...new Set(sale.items.map(({ pool }) => pool.spec.id))].filter((event) => event === (ticket?.event ?? event));
  if (sold.length === 0) return null;
  const paper = name === undefined ? (ticket!.replacement ?? 0) : null;
  const build = (event: string): AdmitCommand | null => {
    const members = listMembers(sale, event, engine);
    if (members.length > 1 || count !== undefined) return toCommand({ ...scan, sale: id, event }, withoutRefunded(members), count, engine);
    const { number } = members[0]!;
    const secret = listSecrets(sale, findTicketIndex(sale, event, number)).at(paper ?? -1);
    return secret === undefined ? null : { ...scan, sale: id, event, number, secret };
  };
  // A repeat may come when another game is on.
  const { pending, offline, decision } = engine.lookUp(scan.requestId);
  const repeat = (pending?.journaled ?? offline ?? decision?.stored) ? sold.map(build).find((other) => other && isRetry(other)) : null;
  if (repeat) return repeat;

  const refuse = refusalFactory('admit', scan.requestId);
  const events = sold.length === 1 ? sold : listGroupEvents(sale, scan, engine);
  if (events.length > 1) return refuse('bad_request', messageFields('group_which_event', id, events.join(', ')));
  const command = build(events[0]!);
  if (scan.action !== 'in' || command?.group === undefined || paper === null || sale.replacements.length === 0) return command;
  // Whoever finds a lost ticket can read its sale number. So the paper at hand must be that of a ticket which still admits.
  const papers = describeGroup(sale, command.event, scan, engine).replacements;
  return papers.length === 0 || papers.includes(paper) ? command : refuse('replaced', messageFields('group_replaced', id, papers[0]!));
}

/** Lists the groups that the gate offers for a typed sale number or name. A sale's only ticket is already listed by its number. */
export function listGateGroups(query: GroupQuery, scan: Gate, engine: EngineReader): GateGroup[] {
  const ids =
    'name' in query ? searchNames(query.name, scan, engine, GATE_NAMES_MAX).map(({ sale }) => sale) : listSaleIds(query.sale, engine);
  return ids
    .flatMap((id) => engine.ledger.findSale(id) ?? [])
    .flatMap((found) => listGroupEvents(found, scan, engine).map((event) => describeGroup(found, event, scan, engine)))
    .filter(({ size }) => 'name' in query || size > 1);
}

/** Returns what a gate would do with a sale's tickets for an event, as far as this kiosk knows. */
function describeGroup(sale: Sale, event: string, { gate, at }: Gate, engine: EngineReader): GateGroup {
  const id = formatSaleId(sale);
  const members = withoutRefunded(listMembers(sale, event, engine));
  const verdicts = members.map(({ number, secret }) =>
    engine.ledger.checkTicket({ gate, at, clerk: OPERATOR, action: 'in', sale: id, event, number, secret }),
  );
  const valid = verdicts.filter((verdict) => verdict.ok);
  const replacements = new Set(members.flatMap(({ replacement }, index) => (verdicts[index]!.ok ? replacement : [])));
  return {
    sale: id,
    event,
    ...findGuest(sale),
    size: members.length,
    valid: valid.length,
    idChecks: countIdChecks(valid),
    replacements: [...replacements].sort((a, b) => a - b),
    refusal: valid.length > 0 ? null : verdicts.find((verdict) => !verdict.ok)!.reason,
  };
}

function listMembers(sale: Sale, event: string, { ledger }: EngineReader): Member[] {
  const tickets = sale.items.flatMap(({ pool, tickets }) => tickets.map((number) => ({ pool, number })));
  return tickets.flatMap(({ pool, number }, ticketIndex) => {
    if (pool.spec.id !== event) return [];
    const secrets = listSecrets(sale, ticketIndex);
    const [isRefunded, entry] = [sale.returned[ticketIndex]!, ledger.findEntry(sale, ticketIndex)];
    return { number, secret: secrets.at(-1)!, replacement: secrets.length - 1, isRefunded, entry };
  });
}

/** If all are refunded, they stay, so that the refusal says so. */
function withoutRefunded(members: readonly Member[]): readonly Member[] {
  return members.every(({ isRefunded }) => isRefunded) ? members : members.filter(({ isRefunded }) => !isRefunded);
}

function toCommand(
  scan: Omit<AdmitCommand, 'number'>,
  members: readonly Member[],
  count: number | undefined,
  { shop }: EngineReader,
): AdmitCommand {
  const ordered = scan.action === 'in' ? orderForEntry(members) : members;
  const chosen = (scan.action === 'in' ? ordered : listLastAdmitted(members, scan.kiosk)).slice(0, count);
  const toTickets = (some: readonly Member[]) => some.map(({ number, secret }) => ({ number, secret }));
  const spares = ordered.filter((member) => !chosen.includes(member));
  const byCount = scan.action === 'in' && supports(shop, 'countedEntries');
  const group = {
    tickets: toTickets(chosen),
    spares: toTickets(spares),
    ...(count !== undefined && { count }),
    ...(byCount && { byCount }),
  };
  return { ...scan, ...group.tickets[0]!, group };
}

/** A part should not use up a ticket that its holder will scan: one who has stepped out, or has been given a replacement. */
function orderForEntry(members: readonly Member[]): Member[] {
  return members.toSorted((a, b) => Number(a.entry !== null) - Number(b.entry !== null) || a.replacement - b.replacement);
}

/** Returns the tickets of this kiosk's last check-in, or else of any kiosk's, last first. Without any, one ticket gets the refusal. */
function listLastAdmitted(members: readonly Member[], kiosk: number): Member[] {
  const entries = members.flatMap(({ entry }) => entry ?? []).sort((a, b) => a.at - b.at || a.slot - b.slot);
  const last = entries.findLast((entry) => entry.kiosk === kiosk) ?? entries.at(-1);
  if (last === undefined) return members.slice(0, 1);
  return members.filter(({ entry }) => entry?.kiosk === last.kiosk && entry.slot === last.slot && entry.at === last.at).reverse();
}
