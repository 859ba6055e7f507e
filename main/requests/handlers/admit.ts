import type { Refusal } from '../../../shared/api/responses';
import type { GateTicket } from '../../../shared/api/service';
import type { AdmitCommand, AdmitRequest, GateQuery } from '../../../shared/commands/admit';
import { formatStart } from '../../../shared/commands/event';
import type { VerifyRequest, VerifyResponse } from '../../../shared/commands/verify';
import { OPERATOR } from '../../../shared/domain/clerks';
import type { CodeCheckResult, TicketCode } from '../../../shared/domain/codes';
import { getDayRange } from '../../../shared/domain/day';
import type { GateScope } from '../../../shared/domain/eventTimes';
import { joinId, splitId } from '../../../shared/domain/ids';
import { messageFields, toMessageFields } from '../../../shared/i18n/messages';
import { getVenueSettings } from '../../status/status';
import { deriveReserveId, findHeldBackReserve, hasUnknownSecret, parseSaleSlot } from '../../tickets';
import { readCode } from '../codes';
import { findByNumber, resolveTicketNumber, type TicketLookupDeps } from '../ticketNumbers';
import { type CommandBase, type HandlerDeps, refusalFactory } from './handler';

/** Reads the ticket of a guest. The log then decides whether it was already used. An offline kiosk checks its own ledger instead. */
export async function buildAdmit(request: AdmitRequest, base: CommandBase, deps: HandlerDeps): Promise<AdmitCommand | Refusal> {
  const code = await readTicket(request, deps);
  if (!code.ok) return refusalFactory('admit', base.requestId)(reasonIfNotFound(request), toMessageFields(code.why));
  const { ok: _, ...ticket } = code;
  const { action = 'in', manager } = request;
  const gate = resolveGate(request, deps);
  const flags = { ...(manager && { manager }), ...(request.ticket && { manual: true as const }) };
  return { op: 'admit', ...base, ...ticket, gate, action, ...flags };
}

/** Verifies a code's signature, and checks the ticket against this kiosk's copy of the log. */
export async function handleVerify(request: VerifyRequest, deps: HandlerDeps): Promise<VerifyResponse | Refusal> {
  const refuse = refusalFactory('verify');
  const code = await readTicket(request, deps);
  if (!code.ok) return refuse(reasonIfNotFound(request), toMessageFields(code.why));
  const { ok: _, ...ticket } = code;
  const { sale, event, number } = ticket;
  const tickets = deps.engine.tickets;
  const isKnown =
    tickets.sale(sale) !== null || (tickets.reserves.get(deriveReserveId(sale)) ?? findHeldBackReserve(tickets, ticket)) !== undefined;
  // A stolen kiosk can sign tickets that were never sold. A sale id starts with its log slot, so if this kiosk has applied that slot and
  // doesn't know the sale, the sale was never made.
  if (!isKnown && parseSaleSlot(sale) <= tickets.applied) return refuse('unknown_sale', messageFields('never_made', sale));
  // An unknown secret could belong to a replacement ticket that this kiosk has not heard of yet. But a kiosk that is online and up to date
  // knows all replacements, so in that case the code is refused.
  const isUnconfirmed = tickets.sale(sale) !== null && hasUnknownSecret(tickets, ticket);
  if (isUnconfirmed && deps.feed.view.connection === 'selling') return refuse('bad_code', messageFields('code_not_of_sale', sale));
  const at = deps.engine.siteTime;
  const verdict = deps.engine.escrow.ledger.checkScan({ ...ticket, action: 'in', clerk: OPERATOR, at, gate: resolveGate(request, deps) });
  if (!verdict.ok && (isKnown || verdict.reason !== 'unknown_sale')) return { ...addRefusalDetails(verdict, ticket, deps), op: 'verify' };
  const details =
    verdict.ok && isKnown ? { check: verdict.check, ...(verdict.unreported && { unreported: true as const }) } : { check: null };
  return { ok: true, op: 'verify', sale, event, number, ...details, checked: isKnown && !isUnconfirmed ? 'log' : 'signature' };
}

/** Lists the tickets that match typed numbers. The gate's keypad has no letters, so a sale id may lack the tag of its log. */
export async function listGateTickets(query: GateQuery, deps: HandlerDeps): Promise<GateTicket[]> {
  const state = readTicketLookupDeps(query, deps);
  const { ledger, gate, at } = state;
  const tickets = await findByNumber(query.ticket, state);
  const id = query.ticket.sale === undefined ? undefined : splitId(query.ticket.sale);
  const tag = id !== undefined && id.tag === undefined ? state.tickets.logTags.find(id.slot) : undefined;
  if (id !== undefined && tag !== undefined)
    tickets.unshift(...(await findByNumber({ ...query.ticket, sale: joinId({ ...id, tag }) }, state)));
  return tickets.map((ticket) => {
    const verdict = ledger.checkScan({ ...ticket, action: query.action, clerk: OPERATOR, at, gate });
    const { secret: _, ...printed } = ticket;
    return {
      ...printed,
      ...(verdict.ok && verdict.check !== null && { needsId: true as const }),
      refusal: verdict.ok ? null : verdict.reason,
    };
  });
}

/** Identifies the request's ticket, either by decoding its code or by looking up its printed number. */
async function readTicket(request: AdmitRequest | VerifyRequest, deps: HandlerDeps): Promise<CodeCheckResult> {
  const { code = '', ticket } = request;
  return ticket === undefined
    ? readCode(code, deps.files.keyring, deps.engine.tickets, deps.engine.escrow.ledger)
    : resolveTicketNumber(ticket, readTicketLookupDeps(request, deps));
}

/** Returns the refusal reason to use when `readTicket` fails. */
function reasonIfNotFound({ ticket }: AdmitRequest | VerifyRequest): Refusal['reason'] {
  return ticket === undefined ? 'bad_code' : 'unknown_sale';
}

function readTicketLookupDeps(request: Pick<GateQuery, 'gate'>, deps: HandlerDeps): TicketLookupDeps {
  const { tickets, escrow, siteTime } = deps.engine;
  return { tickets, ledger: escrow.ledger, gate: resolveGate(request, deps), at: siteTime };
}

function resolveGate({ gate }: { readonly gate?: string | undefined }, deps: HandlerDeps): GateScope {
  return gate ?? getDayRange(deps.engine.siteTime, getVenueSettings(deps).timeZone, 0);
}

/**
 * Adds the ticket and an explanation to a refusal. For a used, refunded or replaced ticket, the message says when and where that happened.
 * For a ticket to another event, it says when that event starts.
 */
export function addRefusalDetails(plainRefusal: Refusal, { sale, event, number }: Omit<TicketCode, 'secret'>, deps: HandlerDeps): Refusal {
  const refusal = { ...plainRefusal, ticket: { sale, event, number } };
  const { tickets } = deps.engine;
  const { timeZone } = getVenueSettings(deps);
  const formatTime = (at: number) => new Intl.DateTimeFormat('en-GB', { timeZone, dateStyle: 'medium', timeStyle: 'short' }).format(at);
  switch (refusal.reason) {
    case 'already_used': {
      const { kiosk, at, manual } = refusal.first!;
      const message = `ticket ${number} of ${event} was used before${manual ? ' (manual)' : ''}, at kiosk ${kiosk} on ${formatTime(at)}; let nobody else in with it`;
      return { ...refusal, message };
    }
    case 'replaced': {
      const { kiosk, at } = refusal.replaced!;
      const message = `ticket ${number} of ${event} was replaced, at kiosk ${kiosk} on ${formatTime(at)}; let nobody in with this old code`;
      return { ...refusal, message };
    }
    case 'wrong_event': {
      const { starts, allDay } = tickets.events().find(({ id }) => id === event) ?? {};
      if (starts === undefined) return refusal;
      const start = allDay ? formatStart({ starts, allDay }) : formatTime(Date.parse(starts));
      return { ...refusal, message: `${refusal.message} (it begins on ${start})` };
    }
    case 'already_void':
    case 'cancelled': {
      const reversals = tickets.sale(sale)?.reversals ?? [];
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
