import type { KioskId } from '../../shared/ballot';
import type { CodeCheckResult, TicketCode } from '../../shared/domain/codes';
import { type LocalizedMessage, localized } from '../../shared/i18n/messages';
import { invariant } from '../../shared/invariant';
import type { Engine } from '../engine';
import { signTicketCode, verifyCode } from '../signing/code';
import type { Keyring } from '../site/keyring';
import type { SiteFiles } from '../site/siteFiles';
import { deriveReserveId, hasUnknownSecret, type Tickets } from '../tickets';

/** Checks only the signature of a code. That is enough to look up a sale, but not to let anybody in. */
export function readCode(text: string, keyring: Keyring): CodeCheckResult {
  const result = verifyCode(text, keyring);
  return result.ok ? { ok: true, ...result.ticket } : { ok: false, why: result.said };
}

/**
 * Checks a code that was scanned at a gate. If the code's secret is in the log, it does not matter which kiosk signed it. Otherwise only
 * the signature authenticates the code, so the signer must be a kiosk that could have made the sale or replaced the ticket.
 */
export function readCodeAtGate(text: string, keyring: Keyring, tickets: Tickets): CodeCheckResult {
  const result = verifyCode(text, keyring);
  if (!result.ok) return { ok: false, why: result.said };
  const { ticket, signer } = result;
  const refuse = (why: LocalizedMessage) => ({ ok: false, why }) as const;
  if (tickets.sales.find(ticket.sale) === null) {
    if (keyring.trustLevel(signer) === 'stolen') return refuse(localized('ticket_of_thief', signer));
    const holder = tickets.reserves.get(deriveReserveId(ticket.sale))?.kiosk ?? signer;
    if (holder !== signer) return refuse(localized('not_reported_by', holder, signer));
  } else if (keyring.trustLevel(signer) === 'stolen' && hasUnknownSecret(tickets, ticket))
    return refuse(localized('ticket_forged', ticket.sale));
  return { ok: true, ...ticket };
}

/** Returns the code of a sold ticket, signed by this kiosk. @throws if the sale is unknown, which is a bug in the caller */
export function signCode(
  ticket: Omit<TicketCode, 'secret'>,
  kiosk: KioskId,
  files: SiteFiles,
  engine: Pick<Engine, 'ticketSecret'>,
): string {
  const secret = engine.ticketSecret(ticket);
  invariant(secret !== null, `there is no sale ${ticket.sale} to print a ticket of`);
  return signTicketCode({ ...ticket, secret }, { uid: files.site.uid, kiosk, key: files.keys.signing });
}
