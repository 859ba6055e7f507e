import type { CodeCheck, TicketCode } from '../../shared/domain/codes';
import { AppError, localized } from '../../shared/i18n/messages';
import { invariant } from '../../shared/invariant';
import { signTicketCode, type TicketKey, verifyCode } from '../signing/code';
import type { Result } from '../site/load';
import type { Tickets } from '../tickets';

export function readCode(text: string, key: Result<TicketKey>): CodeCheck {
  if (!key.ok) return { ok: false, why: localized('codes_uncheckable', key.said) };
  const result = verifyCode(text, key.value);
  return result.ok ? { ok: true, ...result.ticket } : { ok: false, why: result.said };
}

/** Reports whether a ticket code was not signed with the current key. The current key is the first in `publicKeys`. */
export function failsCurrentKey(text: string, key: Result<TicketKey>): boolean {
  return key.ok && !verifyCode(text, { ...key.value, publicKeys: key.value.publicKeys.slice(0, 1) }).ok;
}

/** Returns the signed code of a sold ticket. Throws an AppError if this kiosk has no key. */
export function writeCode(ticket: Omit<TicketCode, 'secret'>, key: Result<TicketKey>, sales: Pick<Tickets, 'saleSecret'>): string {
  if (!key.ok) throw new AppError(key.said);
  const secret = sales.saleSecret(ticket.sale);
  invariant(secret !== null, `there is no sale ${ticket.sale} to print a ticket of`);
  return signTicketCode({ ...ticket, secret }, key.value);
}
