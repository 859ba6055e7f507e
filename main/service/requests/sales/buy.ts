import { randomInt } from 'node:crypto';
import { DELAY_THRESHOLD_MS } from '../../../../shared/api/actions';
import { type Refusal, refusalFactory } from '../../../../shared/api/responses';
import type { CommandBase } from '../../../../shared/commands';
import { DEFAULT_REQUEST_TIMEOUT_MS } from '../../../../shared/commands/fields.format';
import type { BuyCommand, BuyRequest } from '../../../../shared/commands/sales/buy.format';
import { isReferencedKind } from '../../../../shared/domain/money/bankChecks';
import { isPartlyCash } from '../../../../shared/domain/money/paymentKinds';
import { usesCard } from '../../../../shared/domain/money/takings';
import { toBuyItems } from '../../../../shared/domain/reserves/reserves';
import { messageFields } from '../../../../shared/i18n/messages';
import { type Attempt, final, refusedHere, tryAgain } from '../../outbox/attempt';
import { buildNamesakesField } from '../events/packages';
import type { Handler, HandlerDeps, SendOptions } from '../handler';
import { openDrawerIfNeeded } from '../money/cashDrawer';
import { resultToResponse } from '../submitter';

/** The exclusive upper bound of a sale's secret, a random 32-bit number that goes into the code of each of its tickets. */
const SECRET_LIMIT = 2 ** 32;

export function createSaleSecret(): number {
  return randomInt(1, SECRET_LIMIT);
}

export const buy: Handler<'buy'> = {
  build,
  send,
  resume,
  explain,
  amend(response, _, { window }) {
    if (!response.ok && response.reason === 'no_majority') window?.onSaleWithoutMajority();
    return response;
  },
  onOutcome: openDrawerIfNeeded,
  delaysView: true,
};

async function build(request: BuyRequest, base: CommandBase, deps: HandlerDeps): Promise<BuyCommand | Refusal> {
  const { engine } = deps;
  const { requestId } = base;
  const refusal = await deps.submitter.checkReady('buy', requestId);
  if (refusal !== null) return refusal;
  // If this is a retry of a pending request or of a completed sale, look up the items of the earlier attempt.
  const { pending, offline, decision } = engine.lookUp(requestId);
  const earlier = pending?.journaled?.op === 'buy' ? pending.journaled : null;
  const previousItems = offline?.sale ? toBuyItems(offline.sale) : (earlier?.items ?? (decision && engine.shop.findItems(requestId)));
  // When selling from a hold, an item that names no event defaults to the hold's event.
  const event = request.hold === undefined ? undefined : engine.shop.inventory.findHold(request.hold)?.pool.spec.id;
  const items = event === undefined ? request.items : request.items.map((item) => ({ event, ...item }));
  const resolution = engine.shop.resolveItems(items, base.at, previousItems);
  if (!resolution.ok) return refusalFactory('buy', requestId)('bad_request', resolution.refusal);
  // A retry reuses the pending attempt's payment unless the client specifies a new one.
  const { payment = earlier?.payment, hold = earlier?.hold, guest = earlier?.guest, pickUp = earlier?.pickUp } = request;
  const { expects = earlier?.expects, expectsTickets = earlier?.expectsTickets } = request;
  return {
    op: 'buy',
    ...base,
    items: [...resolution.items],
    ...(request.packages === undefined ? {} : { packages: request.packages, ...buildNamesakesField(request, engine.shop) }),
    ...(payment === undefined ? {} : { payment }),
    ...(expects === undefined ? {} : { expects }),
    ...(expectsTickets === undefined ? {} : { expectsTickets }),
    ...(hold === undefined ? {} : { hold }),
    ...(guest === undefined ? {} : { guest }),
    ...(pickUp === undefined ? {} : { pickUp }),
    secret: createSaleSecret(),
    ...deps.submitter.buildShiftField(base.clerk),
  };
}

async function send(command: BuyCommand, deps: HandlerDeps, options: SendOptions): Promise<Attempt> {
  const { timeoutMs = DEFAULT_REQUEST_TIMEOUT_MS, isRepeat } = options;
  const { submitter, driver, cards } = deps;
  const { requestId } = command;
  const deadline = performance.now() + timeoutMs;
  const outcome = await submitter.send(command, timeoutMs, isRepeat);
  // "Nothing was sold" would be true only of this attempt, and the user asks about the first.
  if (isRepeat && outcome.kind === 'not-sent') return { ...tryAgain(command), kind: 'not-sent' };
  if (outcome.kind !== 'applied') return outcome;
  let { result } = outcome;
  if (result.ok && !outcome.own) {
    // The sale was made by an earlier attempt. It may have been cancelled or voided since, in a part of the log that this kiosk does not
    // have yet, so first confirm with a majority that this kiosk is up to date.
    if (!(await driver.confirm(Math.max(0, deadline - performance.now()))))
      return tryAgain(command, messageFields('sold_and_unsure', requestId));
    result = deps.engine.findResult(command) ?? result;
  }
  // The card is asked for only once this kiosk would still know of the sale after a power cut, without a network.
  if (result.ok && cards.find(requestId) !== undefined && !(await driver.saveCommitIndex(DELAY_THRESHOLD_MS))) return tryAgain(command);
  return final(resultToResponse('buy', requestId, result));
}

async function resume(command: BuyCommand, deps: HandlerDeps, { isRestored }: SendOptions): Promise<Attempt> {
  const { submitter, driver } = deps;
  const refusal = await submitter.check(command);
  // The customer may have paid before the restart, so what this kiosk's disk knows must return without a network.
  const result = isRestored ? deps.engine.findResult(command) : null;
  if (refusal !== null && !result?.ok) return refusedHere(refusal);
  if (result?.ok && usesCard(command.payment)) await driver.saveCommitIndex(DELAY_THRESHOLD_MS);
  if (result !== null) return final(resultToResponse('buy', command.requestId, result));
  // A sale may have been committed before the restart. Catch up first, or it could be made a second time from the offline reserve.
  if (isRestored && !(await driver.confirm())) return tryAgain(command);
  return send(command, deps, {});
}

function explain(refusal: Refusal, command: BuyCommand, deps: HandlerDeps): Refusal {
  const { reason } = refusal;
  // Say why the offline reserve couldn't make the sale. Keep the reason, because a client would take the reserve's as final.
  if (reason === 'no_majority') return { ...refusal, ...deps.engine.findOfflineRefusal(command), reason };
  const next = reason === 'sold_out' && refusal.remaining === 0 && suggestNextEvent(command, deps);
  return next ? { ...refusal, next } : refusal;
}

/** Returns the same order for the soonest other event that can fill it, if there is one and the order is a plain one. */
function suggestNextEvent({ items, packages, payment, guest, hold, pickUp, at }: BuyCommand, deps: HandlerDeps): Refusal['next'] {
  if (items.length > 1 || (packages ?? guest ?? hold ?? pickUp) !== undefined || isPartlyCash(payment)) return undefined;
  // A check is written for one total, and the suggestion must not turn it into cash.
  if (isReferencedKind(payment?.kind)) return undefined;
  const { inventory } = deps.engine.shop;
  const { event, category, n } = items[0]!;
  const isFirstPrice = inventory.get(event)?.categories[0]?.id === category;
  const next = inventory
    .listByDate(at)
    .find((pool) => pool.spec.id !== event && pool.isOnSale && pool.remaining >= n && (isFirstPrice || pool.indexOf(category) !== -1));
  const options = `${isFirstPrice ? '' : `/${category}`}${usesCard(payment) ? ' --pay card' : ''}`;
  return next && { name: next.spec.name, command: `buy ${n} ${next.spec.id}${options}` };
}
