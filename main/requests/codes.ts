import type { KioskId } from '../../shared/ballot';
import type { CodeCheckResult, TicketCode } from '../../shared/domain/codes';
import { type LocalizedMessage, localized } from '../../shared/i18n/messages';
import { invariant } from '../../shared/invariant';
import type { Engine } from '../engine';
import { type CodeVerification, signTicketCode, verifyCode } from '../signing/code';
import type { SiteFiles } from '../site/siteFiles';
import { deriveReserveId, hasUnknownSecret, type Tickets } from '../tickets';

type VerificationKeys = Pick<SiteFiles, 'keyring'> & { readonly site: Pick<SiteFiles['site'], 'oldTicketKeys' | 'oldTicketsBefore'> };

/**
 * Like `verifyCode`, but also accepts a code from version 0.1.0 if the key needed to verify it has been lost. The gate admits such a code
 * only if its secret matches the sale's secret in the log.
 */
function verifyAllowingLostKey(text: string, { keyring, site }: VerificationKeys): CodeVerification {
  const result = verifyCode(text, keyring, site.oldTicketKeys);
  return !result.ok && result.unverified !== undefined ? { ok: true, ...result.unverified } : result;
}

/** Checks only the signature of a code. That is enough to look up a sale, but not to let anybody in. */
export function readCode(text: string, keys: VerificationKeys): CodeCheckResult {
  const result = verifyAllowingLostKey(text, keys);
  return result.ok ? { ok: true, ...result.ticket } : { ok: false, why: result.said };
}

/**
 * Checks a code that was scanned at a gate. If the code's secret is in the log, it does not matter which kiosk signed it. Otherwise only
 * the signature authenticates the code, so the signer must be a kiosk that could have made the sale or replaced the ticket.
 */
export function readCodeAtGate(text: string, { keyring, site }: VerificationKeys, tickets: Tickets): CodeCheckResult {
  const result = verifyAllowingLostKey(text, { keyring, site });
  if (!result.ok) return { ok: false, why: result.said };
  const { ticket, signer } = result;
  const refuse = (why: LocalizedMessage) => ({ ok: false, why }) as const;
  // Codes from version 0.1.0 have no signer, and their signature might not have been verified. Accept them only for sales made before the
  // site was restored from that version (a sale id starts with its slot). Otherwise the holder of a newer ticket could use its secret to
  // forge old-format codes for the sale's other tickets.
  if (signer === null && Number.parseInt(ticket.sale, 10) >= (site.oldTicketsBefore ?? Infinity))
    return refuse(localized('old_ticket_unknown', ticket.sale));
  if (tickets.sales.find(ticket.sale) === null) {
    if (signer === null) return refuse(localized('old_ticket_unknown', ticket.sale));
    if (keyring.trustLevel(signer) === 'stolen') return refuse(localized('ticket_of_thief', signer));
    const holder = tickets.reserves.get(deriveReserveId(ticket.sale))?.kiosk ?? signer;
    if (holder !== signer) return refuse(localized('not_reported_by', holder, signer));
  } else if ((signer === null || keyring.trustLevel(signer) === 'stolen') && hasUnknownSecret(tickets, ticket))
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
