import type { Command } from '../../../shared/commands';
import { findLoggedDefinition } from '../../../shared/commands';
import type { AppliedRefusalReason, CommandResult } from '../../../shared/commands/results.format';
import { type MessageCode, type MessageFields, type MessageValues, messageFields } from '../../../shared/i18n/messages';
import type { PoolReader } from './events/pool';
import { formatSaleId, type Sale } from './sales/sales';

export type Refused = Extract<CommandResult, { ok: false }>;

/** The maximum number of names that a message lists. Any further names are only counted. */
const LISTED_NAMES_MAX = 12;

/** Returns the names to list in a message, and how many were left out. */
function truncateNames(names: readonly string[]): [names: readonly string[], more: number] {
  return [names.slice(0, LISTED_NAMES_MAX), Math.max(0, names.length - LISTED_NAMES_MAX)];
}

export function unknownEventMessage(event: string, eventIds: readonly string[]): MessageFields {
  return eventIds.length === 0 ? messageFields('no_events') : messageFields('unknown_event', event, ...truncateNames(eventIds));
}

export function unknownCategoryMessage({ spec, categories }: PoolReader, category: string): MessageFields {
  return messageFields('unknown_category', spec.id, category, ...truncateNames(categories.map(({ id }) => id)));
}

/** Creates a refusal. Clients act on `reason`, whereas `code` and `values` make up the message for the clerk. */
export function refuse<C extends MessageCode>(
  op: Command['op'],
  reason: AppliedRefusalReason,
  code: C,
  ...values: MessageValues<C>
): Refused {
  return { ok: false, op, reason, ...messageFields(code, ...values) };
}

export function refuseUnknownEvent(op: Command['op'], event: string, eventIds: readonly string[]): Refused {
  return { ok: false, op, reason: 'unknown_event', ...unknownEventMessage(event, eventIds) };
}

export function refuseUnknownCategory(op: Command['op'], pool: PoolReader, category: string): Refused {
  return { ok: false, op, reason: 'unknown_category', ...unknownCategoryMessage(pool, category) };
}

/** Returns a refusal if an event is not on sale, and null otherwise. */
export function checkOnSale(op: Command['op'], { spec, isOnSale, haveSalesEnded, isCancelled, isPostponed }: PoolReader): Refused | null {
  if (isCancelled) return refuse(op, 'closed', 'event_cancelled', spec.name);
  if (isPostponed) return refuse(op, 'closed', 'event_postponed', spec.name);
  return isOnSale ? null : refuse(op, 'closed', haveSalesEnded ? 'sales_ended' : 'closed', spec.name);
}

export function refuseUnknownHold(op: Command['op'], hold: string): Refused {
  return refuse(op, 'unknown_hold', 'unknown_hold', hold);
}

export function refuseExpired({ op }: Command): CommandResult {
  return refuse(op, 'expired', 'expired', findLoggedDefinition(op).refusalPhrase);
}

export function refuseReusedId({ op, requestId }: Command): CommandResult {
  return refuse(op, 'id_reused', 'id_reused', requestId);
}

/** Refuses a request that was cancelled, whether before or after it took effect. */
export function refuseCancelled({ op, requestId }: Command): CommandResult {
  return refuse(op, 'cancelled', 'cancelled', requestId);
}

export function refuseWithdrawnChange(): CommandResult {
  return refuse('change', 'withdrawn', 'withdrawn');
}

export function refuseUnknownSale(op: Command['op'], sale: string): Refused {
  return refuse(op, 'unknown_sale', 'unknown_sale', sale);
}

/** Refuses a command because its ticket was refunded. Use it when the sale still has other valid tickets. */
export function refuseRefunded(op: Command['op'], sale: Sale): Refused {
  return refuse(op, 'already_void', 'ticket_refunded', formatSaleId(sale));
}

/** Refuses a command on a sale that was cancelled or completely refunded. */
export function refuseReversedSale(op: Command['op'], sale: Sale): Refused {
  if (sale.status === 'void') return refuse(op, 'already_void', 'already_void', formatSaleId(sale));
  return refuse(op, 'cancelled', 'sale_cancelled', formatSaleId(sale));
}
