import type { Refusal, Response } from '../../../shared/api/responses';
import type { AdmitCommand, AdmitRequest } from '../../../shared/commands/admit';
import type { VerifyRequest, VerifyResponse } from '../../../shared/commands/verify';
import { OPERATOR } from '../../../shared/domain/clerks';
import type { CodeCheck, TicketCode } from '../../../shared/domain/codes';
import { dayRange } from '../../../shared/domain/day';
import type { Gate } from '../../../shared/domain/eventTimes';
import { localized, messageFields, toMessageFields } from '../../../shared/i18n/messages';
import { currentLocality } from '../../status/status';
import { reserveOfSale } from '../../tickets';
import { hasOtherKey, readCode } from '../codes';
import { type HandlerDeps, refusing, type Submitter } from './submitter';

/** Lets somebody in with a ticket. The log decides whether it is the first time, or the ledger if the kiosk is offline. */
export async function admit(
  request: AdmitRequest,
  approver: string | undefined,
  submitter: Submitter,
  deps: HandlerDeps,
): Promise<Response> {
  const base = submitter.base(request, approver);
  const code = readTicket(request.code, deps);
  if (!code.ok) return refusing('admit', base.requestId)('bad_code', toMessageFields(code.why));
  const { ok: _, ...ticket } = code;
  const { action = 'in', manager, timeoutMs } = request;
  const gate = resolveGate(request, deps);
  return submitAdmit({ op: 'admit', ...base, ...ticket, gate, action, ...(manager ? { manager } : {}) }, submitter, deps, timeoutMs);
}

export async function submitAdmit(command: AdmitCommand, submitter: Submitter, deps: HandlerDeps, timeoutMs?: number): Promise<Response> {
  const response = await submitter.submit(command, timeoutMs);
  return response.ok ? response : detailed(response, command, deps);
}

/** Checks a code by its signature, and by the log as far as it is known here. */
export function verify(request: VerifyRequest, deps: HandlerDeps): VerifyResponse | Refusal {
  const code = readTicket(request.code, deps);
  if (!code.ok) return { ok: false, op: 'verify', reason: 'bad_code', ...toMessageFields(code.why) };
  const { ok: _, ...ticket } = code;
  const { sale, event, number } = ticket;
  const tickets = deps.engine.tickets;
  const isKnown = tickets.sale(sale) !== null || tickets.reserves.get(reserveOfSale(sale)) !== undefined;
  // A stolen kiosk can sign tickets that were never sold. If this kiosk has the slot and the slot has no such sale, it is no
  // ticket.
  if (!isKnown && Number(sale.split('.')[0]) <= tickets.applied)
    return { ok: false, op: 'verify', reason: 'unknown_sale', ...messageFields('never_made', sale) };
  const at = deps.engine.siteTime;
  const known = deps.engine.escrow.ledger.check({ ...ticket, action: 'in', clerk: OPERATOR, at, gate: resolveGate(request, deps) });
  if (!known.ok && (isKnown || known.reason !== 'unknown_sale')) return { ...detailed(known, ticket, deps), op: 'verify' };
  const details = known.ok && isKnown ? { check: known.check, ...(known.unreported && { unreported: true as const }) } : { check: null };
  return { ok: true, op: 'verify', sale, event, number, ...details, checked: isKnown ? 'log' : 'signature' };
}

/** Checks the signature, and refuses a stolen kiosk's unreported tickets even before the log knows of the theft. */
function readTicket(text: string, { files, engine: { tickets, escrow } }: HandlerDeps): CodeCheck {
  const code = readCode(text, files.ticketKey);
  const reserve = code.ok && tickets.sale(code.sale) === null ? tickets.reserves.get(reserveOfSale(code.sale)) : undefined;
  if (reserve === undefined) return code;
  if (files.isRevoked(reserve.certificate)) return { ok: false, why: localized('ticket_of_thief', reserve.kiosk) };
  // The thief also knows the reserves of the other kiosks. One that is connected reports its real sales within seconds.
  const mayBeForged = Boolean(files.site.revoked?.length) && hasOtherKey(text, files.ticketKey);
  return mayBeForged && escrow.reaches(reserve) ? { ok: false, why: localized('not_reported_by', reserve.kiosk) } : code;
}

/** By default the gate lets in the events of today. */
function resolveGate({ gate }: { readonly gate?: string | undefined }, deps: HandlerDeps): Gate {
  return gate ?? dayRange(deps.engine.siteTime, currentLocality(deps).timeZone, 0);
}

/** Adds when and where a ticket was used, when its sale was undone, or the date of its event. */
function detailed(refusal: Refusal, { sale, event, number }: Omit<TicketCode, 'secret'>, deps: HandlerDeps): Refusal {
  const { tickets } = deps.engine;
  const { timeZone } = currentLocality(deps);
  const clock = (at: number) => new Intl.DateTimeFormat('en-GB', { timeZone, dateStyle: 'medium', timeStyle: 'short' }).format(at);
  switch (refusal.reason) {
    case 'already_used': {
      const { kiosk, at } = refusal.first!;
      const message = `ticket ${number} of ${event} was used before, at kiosk ${kiosk} on ${clock(at)}; let nobody else in with it`;
      return { ...refusal, message };
    }
    case 'wrong_event': {
      const starts = tickets.events().find(({ id }) => id === event)?.starts;
      return starts === undefined ? refusal : { ...refusal, message: `${refusal.message} (it begins on ${clock(Date.parse(starts))})` };
    }
    case 'already_void':
    case 'cancelled': {
      const all = tickets.sale(sale)?.reversals ?? [];
      const undone = all.find(({ items }) => items.some((item) => item.event === event && item.tickets.includes(number)));
      // Its event was cancelled.
      if (undone === undefined) return refusal;
      const { at, slot, kiosk, clerk } = undone;
      const message = `this ticket of sale ${sale} was refunded, at kiosk ${kiosk} on ${clock(at)}; let nobody in with it`;
      return { ...refusal, ...messageFields('ticket_undone', sale), message, undone: { at, slot, kiosk, clerk } };
    }
    default:
      return refusal;
  }
}
