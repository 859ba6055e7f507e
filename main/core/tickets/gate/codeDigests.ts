/**
 * A ticket's code begins with its *head*, which holds 109 bits of the signature. Only the signer can compute it, so it is a secret of that
 * one code. A kiosk puts a digest of the head into its claim to print the ticket, and a gate that finds the digest need not wait for the
 * rest of the code. The log never has a head, so whoever reads it learns nothing that opens a gate.
 */

import type { KioskId } from '../../../../shared/ballot';
import { CODE_DIGEST_LENGTH } from '../../../../shared/commands/sales/print.format';
import type { SignedTicket } from '../../../../shared/domain/gate/codes';
import { sha256 } from '../../../lib/hash';
import { RequestIndex } from '../collections/requestIndex';
import { RowReader, type Rows, RowWriter } from '../collections/rows';
import type { TicketKey } from './admissions';

/** How many characters at the start of a digest depend on the head alone, so that a gate can look it up. */
const KEY_LENGTH = 6;

/**
 * Returns a code's digest: 132 bits in base64url. It covers all that the code says, because the log can't check which code a digest is of.
 * A claim that crosses a replacement therefore can't make the old code pass for the new one.
 */
export function digestCode(head: string, { ticket: { sale, event, number, secret }, signer }: SignedTicket): string {
  const proof = sha256(`${head} ${sale} ${event} ${number} ${secret} ${signer}`, 'base64url');
  return (deriveDigestKey(head) + proof).slice(0, CODE_DIGEST_LENGTH);
}

/** Returns the start of the digest of a code with this head. */
export function deriveDigestKey(head: string): string {
  return toDigestKey(sha256(head, 'base64url'));
}

export function toDigestKey(digest: string): string {
  return digest.slice(0, KEY_LENGTH);
}

export interface ClaimedCode extends TicketKey {
  readonly digest: string;
  readonly signer: KioskId;
}

/** The table of the codes that were claimed for printing. A ticket has a row for each of its secrets and each kiosk that has printed it. */
export class CodeDigests {
  private readonly index = new RequestIndex();

  constructor(private readonly rows: Rows) {
    for (let row = rows.first; row < rows.count; row += 1) {
      const { view, start } = rows.read(row);
      // The digest follows the byte with its length.
      this.index.addBytes(view, start + 1, KEY_LENGTH, row);
    }
  }

  /** Records a code, unless an earlier claim has. */
  add({ digest, sale, ticketIndex, signer }: ClaimedCode): void {
    const key = toDigestKey(digest);
    if (this.list(key).some((other) => other.digest === digest)) return;
    this.index.add(key, new RowWriter().ascii(digest).u32(sale).u8(ticketIndex).u8(signer).addTo(this.rows));
  }

  /** Returns the codes whose digests may begin with `key`. There is rarely more than one. */
  list(key: string): ClaimedCode[] {
    const codes: ClaimedCode[] = [];
    this.index.find(key, (row) => {
      const reader = new RowReader(this.rows.read(row));
      codes.push({ digest: reader.ascii(), sale: reader.u32(), ticketIndex: reader.u8(), signer: reader.u8() });
      return false;
    });
    return codes;
  }
}
