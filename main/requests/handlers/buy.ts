import { randomInt } from 'node:crypto';
import type { Response } from '../../../shared/api/responses';
import type { BuyCommand, BuyRequest } from '../../../shared/commands/buy';
import { BUY_TIMEOUT_MS } from '../../../shared/commands/fields';
import { askedItems } from '../../../shared/domain/reserves';
import { messageFields } from '../../../shared/i18n/messages';
import { type HandlerDeps, refusing, resultResponse, type Submitter } from './submitter';

const SECRETS_END = 2 ** 32;

/** Without an event, tickets from a hold are for the event of the hold. */
function ofHold({ items, hold }: BuyRequest, deps: HandlerDeps): BuyRequest['items'] {
  const event = hold === undefined ? undefined : deps.engine.tickets.inventory.hold(hold)?.pool.spec.id;
  return event === undefined ? items : items.map((item) => ({ event, ...item }));
}

export async function buy(request: BuyRequest, approver: string | undefined, submitter: Submitter, deps: HandlerDeps): Promise<Response> {
  const base = submitter.base(request, approver);
  const { requestId } = base;
  const refuse = refusing('buy', requestId);
  const refusal = await submitter.checkReady('buy', requestId);
  if (refusal !== null) return refusal;
  // The same request, if it was made before and has no result yet.
  const pending = deps.engine.pending(requestId);
  const earlier = pending?.op === 'buy' ? pending : null;
  const soldHere = deps.engine.escrow.ledger.findByRequest(requestId);
  const before = soldHere === undefined ? (earlier?.items ?? deps.engine.tickets.findItems(requestId)) : askedItems(soldHere);
  const resolved = deps.engine.tickets.resolve(ofHold(request, deps), base.at, before);
  if (!resolved.ok) return refuse('bad_request', resolved.refusal);
  // A repeat keeps the first payment unless the client gives another.
  const payment = request.payment ?? earlier?.payment;
  const expects = request.expects ?? earlier?.expects;
  const held = request.hold ?? earlier?.hold;
  const command: BuyCommand = {
    op: 'buy',
    ...base,
    items: [...resolved.items],
    ...(payment === undefined ? {} : { payment }),
    ...(expects === undefined ? {} : { expects }),
    ...(held === undefined ? {} : { hold: held }),
    secret: randomInt(1, SECRETS_END),
    ...submitter.drawer(base.clerk),
  };
  return submitBuy(command, submitter, deps, request.timeoutMs);
}

/** Submits a saved buy again. @param restored an earlier process saved it */
export async function resubmitBuy(command: BuyCommand, restored: boolean, submitter: Submitter, deps: HandlerDeps): Promise<Response> {
  const { requestId } = command;
  const refusal = await submitter.checkReady('buy', requestId);
  if (refusal !== null) return refusal;
  // The earlier process may have sold it through the log, so it must not be sold from the reserve before this kiosk has caught up.
  if (restored && deps.engine.escrow.ledger.findByRequest(requestId) === undefined && !(await deps.driver.confirm()))
    return refusing('buy', requestId)('timeout', messageFields('unknown_yet', requestId));
  return submitBuy(command, submitter, deps);
}

async function submitBuy(command: BuyCommand, submitter: Submitter, deps: HandlerDeps, timeoutMs = BUY_TIMEOUT_MS): Promise<Response> {
  const { requestId } = command;
  const began = performance.now();
  const outcome = await submitter.outcome(command, timeoutMs);
  if ('ok' in outcome) {
    // Say why the reserve did not help. The reason stays: only the log's refusals are final.
    return outcome.reason === 'no_majority' ? { ...outcome, ...deps.engine.escrow.findRefusal(command), reason: outcome.reason } : outcome;
  }
  if (outcome.own || !outcome.result.ok) return resultResponse('buy', requestId, outcome.result);
  // The sale was made by an earlier attempt. It may have been cancelled or voided since, in a part of the log that this kiosk does not
  // have yet, so ask a majority first.
  const left = Math.max(0, timeoutMs - (performance.now() - began));
  if (!(await deps.driver.confirm(left))) return refusing('buy', requestId)('timeout', messageFields('sold_and_unsure', requestId));
  return resultResponse(
    'buy',
    requestId,
    deps.engine.escrow.ledger.knownResult(command) ?? deps.engine.tickets.knownResult(command) ?? outcome.result,
  );
}
