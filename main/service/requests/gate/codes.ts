import type { KioskId } from '../../../../shared/ballot';
import type { PrintCommand } from '../../../../shared/commands/sales/print.format';
import { CODE_HEAD_LENGTH, type CodeCheckResult, type SignedTicket, type TicketCode } from '../../../../shared/domain/gate/codes';
import type { KeyRecord } from '../../../../shared/domain/site/keys';
import { localized } from '../../../../shared/i18n/messages';
import { invariant } from '../../../../shared/invariant';
import type { EngineReader, LedgerReader } from '../../../core/engine';
import { checkSigner, digestCode, type ShopReader, toSignerStanding } from '../../../core/tickets';
import type { Keyring } from '../../../io/site/keyring';
import type { SiteFiles } from '../../../io/site/siteFiles';
import { signTicketCode, verifyCode } from '../../../io/site/ticketCode';

/**
 * Checks a scanned code's signature, and that its signer may have issued it. Whether the ticket is valid is left to the log, or to the
 * ledger of an offline gate.
 * @param ledger if it is given, the head of a code that was claimed for printing counts as that whole code
 */
export function readCode(text: string, keyring: Keyring, shop: ShopReader, ledger?: LedgerReader): CodeCheckResult {
  const result = verifyCode(text, keyring, (head) => ledger?.findCode(head) ?? null);
  if (!result.ok) {
    // Another log may have given the signer's number to a key that is not known here. Without a log, any log may be another.
    const isOfOtherLog = result.sale !== undefined && (shop.applied === 0 || shop.logTags.isOfOtherLog(result.sale));
    return { ok: false, why: isOfOtherLog ? localized('code_of_other_log') : result.said };
  }
  const { ticket, signer, key } = result;
  if (key.enrolment !== keyring.get(signer)) return checkOtherLogsSigner(result, key, shop);
  // The keyring has all that the log has revoked, and may know more.
  const refusal = checkSigner(shop, ticket, signer, toSignerStanding(key.state));
  return refusal === null ? { ok: true, ...ticket, signer } : { ok: false, why: refusal.said };
}

/** A key whose number belongs to another kiosk here is believed only for the sales that were handed in. The result names no signer. */
function checkOtherLogsSigner({ ticket, signer }: SignedTicket, key: KeyRecord, shop: ShopReader): CodeCheckResult {
  if (key.state === 'stolen') return { ok: false, why: localized('ticket_of_thief', signer) };
  return shop.sales.findReported(ticket)?.isHandedIn ? { ok: true, ...ticket } : { ok: false, why: localized('ticket_of_retired', signer) };
}

/** Returns the code of a sold ticket, signed by this kiosk. @throws if the sale is unknown, which is a bug in the caller */
export function signCode(
  ticket: Omit<TicketCode, 'secret'>,
  kiosk: KioskId,
  files: SiteFiles,
  engine: Pick<EngineReader, 'ticketSecret'>,
): string {
  const secret = engine.ticketSecret(ticket);
  invariant(secret !== null, `there is no sale ${ticket.sale} to print a ticket of`);
  return signTicketCode({ ...ticket, secret }, { uid: files.site.uid, kiosk, key: files.keys.signing });
}

/** Adds to a claim the digests of the codes that its kiosk will print. It adds none for a receipt, or if the sale is unknown here. */
export function addCodeDigests(claim: PrintCommand, files: SiteFiles, engine: Pick<EngineReader, 'ticketSecret'>): PrintCommand {
  const { sale, kiosk: signer } = claim;
  const digests = claim.tickets.flatMap(({ event, number }) => {
    const ticket = { sale, event, number };
    const secret = engine.ticketSecret(ticket);
    if (secret === null) return [];
    return digestCode(signCode(ticket, signer, files, engine).slice(0, CODE_HEAD_LENGTH), { ticket: { ...ticket, secret }, signer });
  });
  return digests.length === 0 ? claim : { ...claim, digests };
}
