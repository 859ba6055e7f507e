import type { KioskId } from '../../shared/ballot';
import type { CodeCheckResult, TicketCode } from '../../shared/domain/codes';
import { invariant } from '../../shared/invariant';
import type { Engine } from '../engine';
import type { Keyring } from '../site/keyring';
import type { SiteFiles } from '../site/siteFiles';
import { signTicketCode, verifyCode } from '../site/ticketCode';
import { checkSigner, findSignerStanding, type Tickets } from '../tickets';

/**
 * Checks a scanned code's signature, and that its signer may have issued it. Whether the ticket is valid is left to the log, or to the
 * ledger of an offline gate.
 */
export function readCode(text: string, keyring: Keyring, tickets: Tickets): CodeCheckResult {
  const result = verifyCode(text, keyring);
  if (!result.ok) return { ok: false, why: result.said };
  const { ticket, signer } = result;
  // The keyring may know of a theft, a restore or a retirement that is not in the log.
  const trust = keyring.trustLevel(signer);
  const logged = trust === 'stolen' ? trust : findSignerStanding(tickets, signer);
  const standing = logged === 'trusted' && (trust === 'lost' || keyring.isRetired(signer)) ? 'retired' : logged;
  const refusal = checkSigner(tickets, ticket, signer, standing);
  return refusal === null ? { ok: true, ...ticket, signer } : { ok: false, why: refusal.said };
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
