import type { GateGroup, GroupQuery } from '../../../../shared/api/gateGroups';
import { type Refusal, type RefusalReason, refusalFactory } from '../../../../shared/api/responses';
import type { GateTicket } from '../../../../shared/api/service';
import type { CommandBase } from '../../../../shared/commands';
import type { AdmitCommand, AdmitRequest, GateQuery, ScannedTicketRef } from '../../../../shared/commands/gate/admit.format';
import type { VerifyRequest, VerifyResponse } from '../../../../shared/commands/gate/verify';
import { OPERATOR } from '../../../../shared/domain/clerks/clerks';
import { getDayRange } from '../../../../shared/domain/day';
import type { GateScope } from '../../../../shared/domain/events/eventTimes';
import type { CodeCheckResult } from '../../../../shared/domain/gate/codes';
import { isSeasonList } from '../../../../shared/domain/gate/listEvents';
import { formatClockTime, formatNumericDate } from '../../../../shared/i18n/formatters';
import { type LocalizedMessage, type MessageFields, messageFields, toMessageFields } from '../../../../shared/i18n/messages';
import { formatId } from '../../../../shared/i18n/ticketText';
import { formatGuest } from '../../../../shared/terminal/gate/admit';
import { commandFingerprint, deriveReserveId, findFrozenReserve, hasUnknownSecret, parseSaleSlot } from '../../../core/tickets';
import { verifyCode } from '../../../io/site/ticketCode';
import { final, refusedHere } from '../../outbox/attempt';
import { getVenueSettings, listGuestLists } from '../../status/status';
import type { Handler, HandlerDeps } from '../handler';
import type { Earlier } from '../repeats';
import { toAttempt } from '../submitter';
import { readCode } from './codes';
import { addGateDoubts, checkGateReady, excuseWhileLoading } from './doubts';
import { buildGroupScan, listGateGroups } from './groups';
import { chooseListScan, findListTickets, findUncheckableList, type Gate, nameGamesLacking } from './listScans';
import { nameGuest } from './names';
import { findByNumber, listSaleIds, resolveTicketNumber } from './ticketNumbers';

type ScanRequest = AdmitRequest | VerifyRequest;

export const admit: Handler<'admit'> = {
  async build(request, { requestId, approver }, deps, earlier) {
    const wait = await checkGateReady(request, deps);
    if (wait !== null) return wait;
    // The site's time and the log may have moved on while the gate was waiting.
    const built = await buildAdmit(request, deps.submitter.buildBaseFields({ ...request, id: requestId }, approver), deps, earlier);
    return 'ok' in built ? (excuseWhileLoading(built, deps) ?? built) : built;
  },
  async send(command, deps, { timeoutMs }) {
    const attempt = toAttempt(command, await deps.submitter.send(command, timeoutMs));
    const { response } = attempt;
    if (response.ok) return final({ ...response, ...nameGuest(command, deps.engine) });
    const wait = excuseWhileLoading(response, deps);
    return wait === null ? attempt : refusedHere(wait);
  },
  explain: (refusal, command, deps) => addRefusalDetails(excuseWhileLoading(refusal, deps) ?? refusal, command, deps),
  amend: addGateDoubts,
};

export const verify: Handler<'verify'> = {
  answer: async (request, deps) => (await checkGateReady(request, deps)) ?? handleVerify(request, deps),
  amend: addGateDoubts,
};

/** Reads the ticket of a guest. The log then decides whether it was already used. An offline kiosk checks its own ledger instead. */
export async function buildAdmit(
  request: AdmitRequest,
  base: CommandBase,
  deps: HandlerDeps,
  earlier?: Earlier<'admit'>,
): Promise<AdmitCommand | Refusal> {
  const { action = 'in', manager } = request;
  const flags = { ...(manager && { manager }), ...((request.ticket ?? request.name ?? request.manual) && { manual: true as const }) };
  const scan = { op: 'admit', ...base, gate: resolveGate(request, deps), action, ...flags } as const;
  const group = buildGroupScan(request, scan, deps.engine, (command) => isRetry(command, deps), earlier?.owner);
  if (group !== null) return group;
  const commands = findListTickets(listReadings(request), request.manual === true, scan, deps).map((ticket) => ({ ...scan, ...ticket }));
  const isDecided = earlier !== undefined && deps.engine.lookUp(base.requestId).state === 'decided';
  const first = isDecided ? findFirstTicket(request, earlier, commands, deps) : null;
  if (first !== null && isRetry({ ...scan, ...first }, deps)) return { ...scan, ...first };
  const listScan = commands.find((command) => isRetry(command, deps)) ?? chooseListScan(commands, deps);
  if (listScan !== undefined) return listScan;
  const code = await readTicket(request, deps);
  if (!code.ok) return refusalFactory('admit', base.requestId)(...explainNotFound(request, code.why, deps));
  const { ok: _, ...ticket } = code;
  return { ...scan, ...ticket };
}

/**
 * Returns the ticket that a decided request means. Since then its list may have got other events, its number may have been sold again, and
 * its signer may have been stolen. The result is not checked, so it must only be used to look up the first response.
 */
function findFirstTicket(
  { code, ticket }: AdmitRequest,
  { owner, event, number }: Earlier<'admit'>,
  listScans: readonly AdmitCommand[],
  { engine, files }: HandlerDeps,
): Pick<AdmitCommand, 'sale' | 'list' | 'event' | 'number' | 'secret'> | null {
  if (listScans.some((scan) => scan.list === owner && scan.number === number)) return { list: owner, event, number };
  if (ticket === undefined) {
    const read = verifyCode(code!, files.keyring);
    return read.ok ? read.ticket : null;
  }
  const named = { sale: ticket.sale ?? owner, event: ticket.event ?? event, number: ticket.number ?? number };
  const secret = engine.shop.ticketSecrets(named)[ticket.replacement ?? 0];
  return secret === undefined ? null : { ...named, secret };
}

/** Reports whether an earlier attempt with this request id was for the same ticket. */
function isRetry(command: AdmitCommand, { engine }: HandlerDeps): boolean {
  const journaled = engine.lookUp(command.requestId).pending?.journaled;
  if (journaled) return commandFingerprint(journaled) === commandFingerprint(command);
  const result = engine.findResult(command);
  return result !== null && (result.ok || result.reason !== 'id_reused');
}

/** Verifies a code's signature, and checks the ticket against this kiosk's copy of the log. */
export async function handleVerify(request: VerifyRequest, deps: HandlerDeps): Promise<VerifyResponse | Refusal> {
  const refuse = refusalFactory('verify');
  const scan = { action: 'in', clerk: OPERATOR, at: deps.engine.siteTime, gate: resolveGate(request, deps) } as const;
  const listScans = findListTickets(listReadings(request), request.manual === true, scan, deps).map((ticket) => ({ ...scan, ...ticket }));
  const chosen = chooseListScan(listScans, deps);
  if (chosen !== undefined) {
    const verdict = deps.engine.ledger.checkScan(chosen);
    if (!verdict.ok) return { ...addRefusalDetails(verdict, chosen, deps), op: 'verify' };
    const { list, listName, event, number } = verdict;
    return { ok: true, op: 'verify', list, listName, event, number, check: null, checked: 'log' };
  }
  const code = await readTicket(request, deps);
  if (!code.ok) return refuse(...explainNotFound(request, code.why, deps));
  const { ok: _, ...ticket } = code;
  const { sale, event, number } = ticket;
  const shop = deps.engine.shop;
  const isKnown = shop.sale(sale) !== null || (shop.reserves.get(deriveReserveId(sale)) ?? findFrozenReserve(shop, ticket)) !== undefined;
  // A stolen kiosk can sign tickets that were never sold. A sale id starts with its log slot, so if this kiosk has applied that slot and
  // doesn't know the sale, the sale was never made.
  if (!isKnown && parseSaleSlot(sale) <= shop.applied) return refuse('unknown_sale', messageFields('never_made', sale));
  // An unknown secret could belong to a replacement ticket that this kiosk has not heard of yet. But a kiosk that is online and up to date
  // knows all replacements, so in that case the code is refused.
  const isUnconfirmed = shop.sale(sale) !== null && hasUnknownSecret(shop, ticket);
  if (isUnconfirmed && deps.feed.view.connection === 'selling') return refuse('bad_code', messageFields('code_not_of_sale', sale));
  const verdict = deps.engine.ledger.checkScan({ ...scan, ...ticket });
  if (!verdict.ok && (isKnown || verdict.reason !== 'unknown_sale'))
    return { ...addRefusalDetails(verdict, { ...scan, ...ticket }, deps), op: 'verify' };
  const details =
    verdict.ok && isKnown ? { check: verdict.check, ...(verdict.unreported && { unreported: true as const }) } : { check: null };
  return { ok: true, op: 'verify', sale, event, number, ...details, checked: isKnown && !isUnconfirmed ? 'log' : 'signature' };
}

export function findGateGroups(query: GroupQuery, deps: HandlerDeps): GateGroup[] {
  return listGateGroups(query, { gate: resolveGate(query, deps), at: deps.engine.siteTime }, deps.engine);
}

/** Lists the tickets that match typed numbers. */
export async function listGateTickets(query: GateQuery, deps: HandlerDeps): Promise<GateTicket[]> {
  const { engine } = deps;
  const [gate, at] = [resolveGate(query, deps), engine.siteTime];
  const sales = query.ticket.sale === undefined ? [undefined] : listSaleIds(query.ticket.sale, engine);
  const tickets = (await Promise.all(sales.map((sale) => findByNumber({ ...query.ticket, sale }, gate, engine)))).flat();
  return tickets.map((ticket) => {
    const verdict = engine.ledger.checkScan({ ...ticket, action: query.action, clerk: OPERATOR, at, gate });
    const { secret: _, ...printed } = ticket;
    return {
      ...printed,
      ...(verdict.ok && verdict.check !== null && { needsId: true as const }),
      refusal: verdict.ok ? null : verdict.reason,
    };
  });
}

/** Identifies the request's ticket, either by decoding its code or by looking up its printed number. */
async function readTicket(request: ScanRequest, deps: HandlerDeps): Promise<CodeCheckResult> {
  if (request.ticket !== undefined) return resolveTicketNumber(request.ticket, resolveGate(request, deps), deps.engine);
  const { files, engine } = deps;
  const results = listReadings(request).map((reading) => readCode(reading, files.keyring, engine.shop, engine.ledger));
  // The wrong layout swaps letters, and so breaks the signature.
  const isGarbled = (result: CodeCheckResult) => !result.ok && ['code_unreadable', 'code_forged'].includes(result.why.code);
  return results.find(({ ok }) => ok) ?? results.find((result) => !isGarbled(result)) ?? results[0]!;
}

function listReadings({ code, otherLayout }: ScanRequest): string[] {
  return code === undefined ? [] : [...new Set([code, otherLayout ?? code])];
}

/** Explains why neither a ticket nor a code of a list was found. It never repeats what was scanned, which may be a bank card. */
function explainNotFound(request: ScanRequest, why: LocalizedMessage, deps: HandlerDeps): [RefusalReason, MessageFields] {
  if (request.ticket !== undefined) return ['unknown_sale', toMessageFields(why)];
  const { shop, siteTime } = deps.engine;
  if (why.code !== 'code_unreadable' || shop.lists.current.length === 0) return ['bad_code', toMessageFields(why)];
  const list = findUncheckableList({ gate: resolveGate(request, deps), at: siteTime }, deps);
  return list === undefined ? ['bad_code', messageFields('code_not_listed')] : ['cannot_check', messageFields('list_not_here', list.name)];
}

function resolveGate({ gate }: { readonly gate?: string | undefined }, deps: HandlerDeps): GateScope {
  return gate ?? getDayRange(deps.engine.siteTime, getVenueSettings(deps).timeZone, 0);
}

/**
 * Adds the ticket and an explanation to a refusal. For a used, refunded or replaced ticket, the message says when and where that happened.
 * For a ticket to another event, it says when that event starts.
 */
export function addRefusalDetails(
  plainRefusal: Refusal,
  scan: ScannedTicketRef & Gate & Pick<AdmitCommand, 'group' | 'manual'>,
  deps: HandlerDeps,
): Refusal {
  const { sale, list, event, number } = scan;
  const { shop } = deps.engine;
  const listName = list && shop.lists.get(list)?.name;
  const refusal = {
    ...plainRefusal,
    ticket: { ...(list === undefined ? { sale } : { list, listName }), event, number, ...nameGuest(scan, deps.engine) },
  };
  // A card is scanned for whatever the gate lets in. That another game of its list is called off, or on another day, explains nothing.
  const isOfOtherEvent = list !== undefined && ['wrong_event', 'cancelled', 'postponed'].includes(refusal.reason);
  const seasonList = isOfOtherEvent ? listGuestLists(deps).find((other) => other.id === list && isSeasonList(other)) : undefined;
  const lacking = seasonList === undefined ? [] : nameGamesLacking(seasonList, scan, deps);
  if (lacking.length > 0) {
    const fields = messageFields('list_lacks_event', seasonList!.name, lacking.join(', '));
    return { ...refusal, ...fields, reason: 'wrong_event', message: `${fields.message}, with: list admit <name> --events EVENT` };
  }
  const site = getVenueSettings(deps);
  const formatTime = (at: number) => formatClockTime(at, site);
  switch (refusal.reason) {
    case 'already_used': {
      const { kiosk, at, manual } = refusal.first!;
      const named = refusal.ticket.guest === undefined ? '' : ` (${formatGuest(refusal.ticket.guest)})`;
      if (scan.group !== undefined)
        return {
          ...refusal,
          message: `no ticket of sale ${formatId(sale)}${named} is left for ${event}; ticket ${number} was used at kiosk ${kiosk} on ${formatTime(at)}`,
        };
      const subject = list === undefined ? `ticket ${number} of ${event}${named}` : `this code of ${listName} for ${event}`;
      const message = `${subject} was used before${manual ? ' (manual)' : ''}, at kiosk ${kiosk} on ${formatTime(at)}; let nobody else in with it`;
      return { ...refusal, message };
    }
    case 'replaced': {
      const { kiosk, at } = refusal.replaced!;
      const message = `ticket ${number} of ${event} was replaced, at kiosk ${kiosk} on ${formatTime(at)}; let nobody in with this old code`;
      return { ...refusal, message };
    }
    case 'wrong_event': {
      const { starts, allDay } = shop.events().find(({ id }) => id === event) ?? {};
      if (starts === undefined) return refusal;
      const start = allDay ? `${formatNumericDate(starts, site)} (time TBA)` : formatTime(Date.parse(starts));
      return { ...refusal, message: `${refusal.message} (it begins on ${start})` };
    }
    case 'already_void':
    case 'cancelled': {
      if (sale === undefined) return refusal;
      const reversals = shop.sale(sale)?.reversals ?? [];
      const reversal = reversals.find(({ items }) => items.some((item) => item.event === event && item.tickets.includes(number)));
      // If the ticket has no reversal, it was refused because its event was cancelled.
      if (reversal === undefined) return refusal;
      const { at, slot, kiosk, clerk } = reversal;
      const message = `this ticket of sale ${sale} was refunded, at kiosk ${kiosk} on ${formatTime(at)}; let nobody in with it`;
      return { ...refusal, ...messageFields('ticket_undone', sale), message, undone: { at, slot, kiosk, clerk } };
    }
    default:
      return refusal;
  }
}
