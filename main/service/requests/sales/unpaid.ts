/** What a cancellation does beyond the log's `cancel`: it restores a hold, and takes back a card sale that another kiosk has printed. */

import type { CancelCommand } from '../../../../shared/commands/sales/cancel.format';
import type { VoidCommand } from '../../../../shared/commands/sales/void.format';
import { hasTakenPlace } from '../../../../shared/domain/events/eventTimes';
import { computeTakings } from '../../../../shared/domain/money/takings';
import { supports } from '../../../../shared/domain/site/features';
import { sha256 } from '../../../lib/hash';
import { type Attempt, final, tryAgain } from '../../outbox/attempt';
import { getVenueSettings } from '../../status/status';
import type { HandlerDeps } from '../handler';
import { toAttempt } from '../submitter';

/** Returns the `restoresHold` field of an undo or a cancellation, or nothing while the log is too old for it. */
export function buildRestoringField({ engine }: HandlerDeps): { restoresHold?: true } {
  return !supports(engine.shop, 'reversals') ? {} : { restoresHold: true };
}

/**
 * Refunds a card sale as unpaid, because the log has refused to cancel it as printed. The refund's id follows from the cancellation's, so
 * the outbox repeats both until the outcome is known.
 * @returns the outcome of the cancellation, or null if its refusal stands and the refund is left to a person
 */
export async function refundUnpaid(cancellation: CancelCommand, deps: HandlerDeps): Promise<Attempt | null> {
  const { engine, submitter, cards, driver } = deps;
  const { requestId, target, clerk } = cancellation;
  const id = `unpaid:${sha256(requestId, 'base64url')}`;
  if (!supports(engine.shop, 'reversals') || cards.find(target) === undefined) return null;
  if (engine.isTimeInDoubt && !(await driver.confirm())) return tryAgain(cancellation);
  const sale = engine.shop.findSaleByRequest(target);
  if (sale === null) return null;
  const isUnchanged = sale.reversals.length === 0 && sale.corrections === undefined && cards.findObstacle(sale.sale, 'money') === null;
  // These need a manager, as any refund does. So does a used ticket, which the log refuses by itself.
  const now = Math.max(engine.siteTime, engine.shop.now);
  const isPast = engine.shop.events().some((event) => sale.items.some((item) => item.event === event.id) && hasTakenPlace(event, now));
  if (engine.lookUp(id).state !== 'decided' && (!isUnchanged || isPast || engine.isTimeInDoubt)) return null;

  const { cash, card } = computeTakings(sale.payment, sale.total, getVenueSettings(deps).currency);
  const base = submitter.buildBaseFields({ id, clerk });
  const refund: VoidCommand = { op: 'void', ...base, sale: sale.sale, unpaid: true, restoresHold: true, expects: { cash, card } };
  const { kind, response } = toAttempt(refund, await submitter.send(refund));
  if (kind !== 'final') return tryAgain(cancellation);
  if (!response.ok || response.op !== 'void') return null;
  const { items, tickets, slot, restored } = response;
  return final({ ok: true, op: 'cancel', requestId, target, sale: sale.sale, items, tickets, ...(restored && { restored }), slot });
}
