/** Cancelling, printing and replacing the tickets of an earlier sale, and the checks that all requests about one share. */

import { randomBytes } from 'node:crypto';
import { type Refusal, refusalFactory } from '../../../../shared/api/responses';
import type { CommandBase } from '../../../../shared/commands';
import type { ReplaceCommand } from '../../../../shared/commands/sales/replace.format';
import { messageFields, toMessageFields } from '../../../../shared/i18n/messages';
import { refusedHere, tryAgain } from '../../outbox/attempt';
import type { SaleUse } from '../../outbox/cardSales';
import { addCodeDigests } from '../gate/codes';
import { copyFields, type Handler, type HandlerDeps, type RequestOf } from '../handler';
import { toAttempt } from '../submitter';
import { buildRestoringField, refundUnpaid } from './unpaid';

/** The size of the random seed from which the new secrets of replaced tickets are derived. */
const SEED_BYTES = 16;

type TicketsField = Pick<ReplaceCommand, 'tickets'>;

export const cancel: Handler<'cancel'> = {
  build({ op, target }, base, deps) {
    if (target === base.requestId) return refusalFactory(op, target)('bad_request', messageFields('cancels_itself'));
    return { op, ...base, target, ...buildRestoringField(deps) };
  },
  async resume(command, deps) {
    const { submitter, engine } = deps;
    const refusal = await submitter.check(command);
    if (refusal !== null) return refusedHere(refusal);
    const outcome = await submitter.send(command);
    // The ledger allows no cancellation of a sale from the reserve before that is reported: it would hit the abandoned first attempt. So
    // wait for the report, unless that has given the sale another request id.
    const isRefusedOffline =
      outcome.kind === 'applied' && outcome.fromLedger && !outcome.result.ok && outcome.result.reason === 'not_allowed';
    const sale = isRefusedOffline ? engine.lookUp(command.target).offline?.sale : null;
    const mustWait = sale && (engine.shop.sales.findReported(sale) ?? sale).requestId === sale.requestId;
    const isPrinted = outcome.kind === 'applied' && !outcome.result.ok && outcome.result.reason === 'printed';
    const refund = isPrinted ? await refundUnpaid(command, deps) : null;
    return mustWait ? tryAgain(command) : (refund ?? toAttempt(command, outcome));
  },
  // A cancellation is journaled at once, and takes effect when it is committed.
  explain: (refusal, { target }) => (refusal.reason === 'timeout' ? { ...refusal, ...messageFields('cancelling', target) } : refusal),
};

/** Claims tickets for printing. Nothing is printed without a claim, so no ticket is printed twice by accident. */
export const print: Handler<'print'> = {
  check(request, base, deps) {
    const refusal = checkSale(request, request.receipt ? 'receipt' : 'tickets', base, deps);
    if (refusal !== null) return refusal;
    const { shop, ledger } = deps.engine;
    const sale = shop.sale(request.sale);
    // If the same request was also served offline from the reserve, the log will cancel this sale when the offline sale is reported.
    const isReplaced = ledger.unreportedSales().some(({ requestId }) => requestId === sale?.requestId);
    const isBeingCancelled = sale !== null && (isReplaced || deps.engine.isBeingCancelled(sale.requestId));
    return isBeingCancelled ? refusalFactory('print', base.requestId)('cancelled', messageFields('being_cancelled', request.sale)) : null;
  },
  build: (request, base, deps) => addCodeDigests(copyFields(request, base), deps.files, deps.engine),
};

/** A reprint is no command, so the log can't answer its id, and its check must never be skipped. */
export const reprint: Handler<'reprint'> = {
  build: (request, base, deps) => checkSale(request, 'tickets', base, deps) ?? deps.reprinter.reprint(request, base.requestId),
};

export const replace: Handler<'replace'> = {
  check: (request, base, deps) => checkSale(request, 'tickets', base, deps),
  build(request, base, deps) {
    const tickets = resolveTickets(request, base, deps);
    return 'ok' in tickets
      ? tickets
      : { op: 'replace', sale: request.sale, ...base, ...tickets, seed: randomBytes(SEED_BYTES).toString('hex') };
  },
  async send(command, { submitter, reprinter }, { timeoutMs }) {
    const { kind, response } = toAttempt(command, await submitter.send(command, timeoutMs));
    return { kind, response: response.ok && response.op === 'replace' ? await reprinter.printReplacements(response) : response };
  },
};

/** Returns a refusal if the open question of a card sale forbids this use of it. */
export function checkSale(
  { op, sale }: { op: string; sale: string },
  use: SaleUse,
  base: CommandBase,
  { cards }: HandlerDeps,
): Refusal | null {
  const obstacle = cards.findObstacle(sale, use);
  return obstacle && refusalFactory(op, base.requestId)('not_allowed', toMessageFields(obstacle));
}

/** Returns a command's `tickets` field, or a refusal. If only a ticket's number is given, the event is looked up in the sale. */
export function resolveTickets(
  { op, sale, tickets }: RequestOf['void' | 'replace'],
  base: CommandBase,
  deps: HandlerDeps,
): TicketsField | Refusal {
  if (tickets === undefined) return {};
  const refuse = refusalFactory(op, base.requestId);
  const items = deps.engine.findSale(sale)?.items ?? [];
  const resolvedTickets: { event: string; number: number }[] = [];
  for (const { event, number } of tickets) {
    const events = event === undefined ? items.filter((item) => item.tickets.includes(number)).map((item) => item.event) : [event];
    if (events.length === 0) return refuse('unknown_sale', messageFields('not_all_of_sale', sale));
    if (events.length > 1) return refuse('bad_request', messageFields('which_ticket', number, sale));
    resolvedTickets.push({ event: events[0]!, number });
  }
  return { tickets: resolvedTickets };
}
