import type { Command } from '../../shared/commands';
import { findLoggedDefinition } from '../../shared/commands';
import type { AppliedReason, CommandResult } from '../../shared/commands/results';
import { type MessageFields, messageFields } from '../../shared/i18n/messages';
import type { Pool } from './pool';
import { formatSaleId, type Sale } from './sales';

export type Refused = Extract<CommandResult, { ok: false }>;

/** The maximum number of names listed in a message before it says how many more there are. */
const NAMES_MAX = 12;

/** Returns the names to list in a message, and how many were left out. */
function truncateNames(names: readonly string[]): [names: readonly string[], more: number] {
  return [names.slice(0, NAMES_MAX), Math.max(0, names.length - NAMES_MAX)];
}

export function unknownEventMessage(event: string, eventIds: readonly string[]): MessageFields {
  return eventIds.length === 0 ? messageFields('no_events') : messageFields('unknown_event', event, ...truncateNames(eventIds));
}

export function unknownCategoryMessage({ spec, categories }: Pool, category: string): MessageFields {
  return messageFields('unknown_category', spec.id, category, ...truncateNames(categories.map(({ id }) => id)));
}

export function createRefusal(op: Command['op'], reason: AppliedReason, message: MessageFields): Refused {
  return { ok: false, op, reason, ...message };
}

/** Returns a refusal if an event is not on sale, and null otherwise. */
export function checkOnSale(op: Command['op'], { spec, open, ended, cancelled }: Pool): Refused | null {
  if (cancelled) return createRefusal(op, 'closed', messageFields('event_cancelled', spec.name));
  return open ? null : createRefusal(op, 'closed', messageFields(ended ? 'sales_ended' : 'closed', spec.name));
}

export function refuseUnknownHold(op: Command['op'], hold: string): Refused {
  return createRefusal(op, 'unknown_hold', messageFields('unknown_hold', hold));
}

export function refuseExpired({ op }: Command): CommandResult {
  return createRefusal(op, 'expired', messageFields('expired', findLoggedDefinition(op).notDone));
}

export function refuseReusedId({ op, requestId }: Command): CommandResult {
  return createRefusal(op, 'id_reused', messageFields('id_reused', requestId));
}

/** Refuses a request that was cancelled, whether before or after it took effect. */
export function refuseCancelled({ op, requestId }: Command): CommandResult {
  return createRefusal(op, 'cancelled', messageFields('cancelled', requestId));
}

export function refuseWithdrawn(): CommandResult {
  return createRefusal('change', 'withdrawn', messageFields('withdrawn'));
}

export function refuseUnknownSale(op: Command['op'], sale: string): Refused {
  return createRefusal(op, 'unknown_sale', messageFields('unknown_sale', sale));
}

/** Refuses a command on a ticket that was refunded, although the rest of its sale is valid. */
export function refuseRefunded(op: Command['op'], sale: Sale): Refused {
  return createRefusal(op, 'already_void', messageFields('ticket_refunded', formatSaleId(sale)));
}

/** Refuses a command on a sale that was cancelled or completely refunded. */
export function refuseNotLive(op: Command['op'], sale: Sale): Refused {
  if (sale.status === 'void') return createRefusal(op, 'already_void', messageFields('already_void', formatSaleId(sale)));
  return createRefusal(op, 'cancelled', messageFields('sale_cancelled', formatSaleId(sale)));
}
