import type { KioskId } from '../../ballot';
import type { LocalizedMessage } from '../../i18n/messages';

/** The prefix of every ticket code. Like the rest of the code, it consists only of capital letters and digits. */
export const CODE_PREFIX = 'QK3';
/**
 * The length of a code's head, from which a gate recognises a ticket that was claimed for printing. After the prefix and the site, it holds
 * 109 bits of the signature. Whoever has the digests of a million heads needs 2^89 tries to find one of them.
 */
export const CODE_HEAD_LENGTH = 28;

const TICKET_CODE_PATTERN = new RegExp(`^${CODE_PREFIX}[A-Z\\d]{${CODE_HEAD_LENGTH},}$`, 'i');

/** Reports whether a text has the form of one of our tickets' codes. */
export function hasTicketForm(text: string): boolean {
  return TICKET_CODE_PATTERN.test(text);
}

export interface TicketCode {
  readonly event: string;
  readonly number: number;
  readonly sale: string;
  /** Must match the sale's secret for the code to be valid. If the ticket was replaced, it must match the latest replacement's secret. */
  readonly secret: number;
}

/** All that a code says. */
export interface SignedTicket {
  readonly ticket: TicketCode;
  /** The kiosk that signed the code. */
  readonly signer: KioskId;
}

/** The result of checking a ticket code's format and signature. A ticket that was looked up by its numbers has no `signer`. */
export type CodeCheckResult =
  ({ readonly ok: true; readonly signer?: KioskId } & TicketCode) | { readonly ok: false; readonly why: LocalizedMessage };

/**
 * Formats a code for people to read or type, such as a pairing code. It keeps only letters and digits, converts them to upper case, and
 * puts dashes between groups. For example, `ab12 cd` in groups of four becomes `AB12-CD`. The result never ends with a dash.
 */
export function formatGroupedCode(code: string, groupLength: number): string {
  const characters = code.toUpperCase().replace(/[^0-9A-Z]/g, '');
  return characters.replace(new RegExp(`.{${groupLength}}(?=.)`, 'g'), '$&-');
}
