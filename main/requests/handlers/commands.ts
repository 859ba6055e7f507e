import type { Response } from '../../../shared/api/responses';
import type { CancelRequest } from '../../../shared/commands/cancel';
import type { ClerkRequest } from '../../../shared/commands/clerk';
import type { HoldRequest } from '../../../shared/commands/hold';
import type { PrintRequest } from '../../../shared/commands/print';
import type { ShiftRequest } from '../../../shared/commands/shift';
import type { VoidRequest } from '../../../shared/commands/void';
import { nextClock } from '../../../shared/domain/day';
import { messageFields } from '../../../shared/i18n/messages';
import { currentLocality } from '../../status/status';
import { hashPin } from '../pins';
import { type HandlerDeps, refusing, type Submitter } from './submitter';

// The short handlers. Each completes a request into a command and submits it.

/** Saves a cancellation at once; it takes effect when the log has it. */
export async function cancel({ target, ...request }: CancelRequest, approver: string | undefined, submitter: Submitter): Promise<Response> {
  const base = submitter.base(request, approver);
  const refuse = refusing('cancel', base.requestId);
  if (target === base.requestId) return refuse('bad_request', messageFields('cancels_itself'));
  const refusal = await submitter.checkReady('cancel', base.requestId, 'known_cancelled');
  const response = refusal ?? (await submitter.submit({ op: 'cancel', ...base, target }, request.timeoutMs));
  return !response.ok && response.reason === 'timeout' ? refuse('timeout', messageFields('cancelling', target)) : response;
}

/** Claims tickets for printing. Without a claim nothing is printed, so no ticket is printed twice by accident. */
export async function print(
  request: PrintRequest,
  approver: string | undefined,
  submitter: Submitter,
  deps: HandlerDeps,
): Promise<Response> {
  const { id: _, timeoutMs, ...asked } = request;
  const command = { ...asked, ...submitter.base(request, approver) };
  const sale = deps.engine.tickets.sale(command.sale);
  const { requests, escrow } = deps.engine;
  // The report of a sale from the reserve cancels the attempt that it replaced.
  const isReplaced = escrow.ledger.unreported().some(({ requestId }) => requestId === sale?.requestId);
  const cancelled = sale !== null && (isReplaced || requests.isBeingCancelled(sale.requestId));
  // A claim that is already in the log keeps its result.
  if (cancelled && deps.engine.tickets.knownResult(command) === null)
    return refusing('print', command.requestId)('cancelled', messageFields('being_cancelled', command.sale));
  return submitter.submit(command, timeoutMs);
}

/** Only the PIN's hash enters the log. */
export async function changeClerk(
  { action, timeoutMs, ...request }: ClerkRequest,
  approver: string | undefined,
  submitter: Submitter,
): Promise<Response> {
  const base = submitter.base(request, approver);
  if (action.kind === 'add')
    return submitter.submit({ op: 'clerk', ...base, action: { ...action, pin: await hashPin(action.pin) } }, timeoutMs);
  const { pin, ...rest } = action;
  const hashed = pin === undefined ? {} : { pin: await hashPin(pin) };
  return submitter.submit({ op: 'clerk', ...base, action: { ...rest, ...hashed } }, timeoutMs);
}

export async function changeShift(request: ShiftRequest, approver: string | undefined, submitter: Submitter): Promise<Response> {
  const { action } = request;
  const base = submitter.base(request, approver);
  if (action.kind === 'open') return submitter.submit({ op: 'shift', ...base, action }, request.timeoutMs);
  const shift = action.shift ?? submitter.drawer(base.clerk).shift;
  if (shift === undefined) return refusing('shift', base.requestId)('no_shift', messageFields('no_own_shift', base.clerk));
  return submitter.submit({ op: 'shift', ...base, action: { ...action, shift } }, request.timeoutMs);
}

/** Finds the events of tickets that were only named by their numbers. The refund comes from the clerk's drawer. */
export async function voidSale(
  { id, timeoutMs, tickets, ...asked }: VoidRequest,
  approver: string | undefined,
  submitter: Submitter,
  deps: HandlerDeps,
): Promise<Response> {
  const base = submitter.base({ id, clerk: asked.clerk }, approver);
  const refuse = refusing('void', base.requestId);
  const items = deps.engine.sale(asked.sale)?.items ?? [];
  const named: { event: string; number: number }[] = [];
  for (const { event, number } of tickets ?? []) {
    const events = event === undefined ? items.filter((item) => item.tickets.includes(number)).map((item) => item.event) : [event];
    if (events.length === 0) return refuse('unknown_sale', messageFields('not_all_of_sale', asked.sale));
    if (events.length > 1) return refuse('bad_request', messageFields('which_ticket', number, asked.sale));
    named.push({ event: events[0]!, number });
  }
  return submitter.submit(
    { ...asked, ...base, ...submitter.drawer(base.clerk), ...(tickets === undefined ? {} : { tickets: named }) },
    timeoutMs,
  );
}

/** The event of the same request, if it was made before. */
function eventBefore(id: string, deps: HandlerDeps): string | undefined {
  const pending = deps.engine.pending(id);
  if (pending?.op === 'hold' && pending.action.kind === 'make') return pending.action.event;
  const { requests, applied } = deps.engine.tickets;
  const result = requests.findResult(id, applied)?.result;
  return result?.ok && result.op === 'hold' ? result.event : undefined;
}

/** Fills in the event, and the day of a time such as 18:30. */
export async function hold(
  { id, timeoutMs, action, ...asked }: HoldRequest,
  approver: string | undefined,
  submitter: Submitter,
  deps: HandlerDeps,
): Promise<Response> {
  const base = submitter.base({ id, clerk: asked.clerk }, approver);
  if (action.kind === 'release') return submitter.submit({ op: 'hold', ...base, action }, timeoutMs);
  const { n, event = eventBefore(base.requestId, deps), until } = action;
  const resolved = deps.engine.tickets.resolve([{ n, event }], base.at);
  if (!resolved.ok) return refusing('hold', base.requestId)('bad_request', resolved.refusal);
  const time = until.includes('T') ? until : nextClock(until, base.at, currentLocality(deps).timeZone);
  return submitter.submit({ op: 'hold', ...base, action: { ...action, event: resolved.items[0]!.event, until: time } }, timeoutMs);
}
