import { describe, expect, it } from 'vitest';
import type { TicketCode } from '../../shared/domain/codes';
import { signTicketCode } from '../signing/code';
import { Keyring } from '../site/keyring';
import { derivePublicKeys, enrolRoot, generateKeys, signEnrolment } from '../site/keys';
import { buy } from '../tickets/fixtures';
import { TestBoxOffice } from '../tickets/testing/office';
import { readCodeAtGate } from './codes';

const uid = 'uid00000';
const KEYS = new Map([1, 2, 3, 4].map((kiosk) => [kiosk, generateKeys()]));
const PINS = [
  enrolRoot(uid, 1, KEYS.get(1)!),
  ...[2, 3].map((kiosk) => signEnrolment(uid, { kiosk, ...derivePublicKeys(KEYS.get(kiosk)!), by: 1 }, KEYS.get(1)!.signing)),
];

/** Sale 4.1 is in the log. Kiosk 1 holds the reserve 3.1, with tickets 1 to 10. The gate's log ends before slot 900. */
const LOGGED = { event: 'match', number: 11, sale: '4.1', secret: 7 };
const UNREPORTED = { event: 'match', number: 1, sale: '3.1001', secret: 7 };
const LATER = { event: 'match', number: 50, sale: '900.1', secret: 7 };

function sign(ticket: TicketCode, kiosk: number): string {
  return signTicketCode(ticket, { uid, kiosk, key: KEYS.get(kiosk)!.signing });
}

describe.each(['online', 'offline'] as const)('an %s gate', (mode) => {
  /** Returns a site, and a function that scans a code and returns "admitted" or the code of the refusal. */
  function openGate(stolen: number[] = [], lost: number[] = []) {
    const office = new TestBoxOffice();
    office.execute({ ...buy('sale', '1 match'), secret: LOGGED.secret });
    const keyring = new Keyring(uid, PINS, { enrolments: [], stolen, lost });
    const scan = (text: string) => {
      const code = readCodeAtGate(text, keyring, office.tickets);
      if (!code.ok) return code.why.code;
      const result =
        mode === 'online'
          ? office.admit(code.sale, code.number, code.secret)!
          : office.ledger.checkScan({ ...code, action: 'in', gate: 'match', clerk: 'ann', at: 0 });
      return result.ok ? 'admitted' : result.said.code;
    };
    return { office, scan };
  }

  it("admits a stolen kiosk's ticket only for a sale in the log, and with that sale's secret", () => {
    const { scan } = openGate([3]);
    expect(scan(sign({ ...LOGGED, secret: 8 }, 3))).toBe('ticket_forged');
    expect(scan(sign(LOGGED, 3))).toBe('admitted');
  });

  it('refuses an unknown secret, unless it can be a replacement that the gate has not heard of', () => {
    const code = { ...LOGGED, secret: 8 };
    expect(openGate().scan(sign(code, 3))).toBe(mode === 'offline' ? 'admitted' : 'ticket_forged');
  });

  it('refuses the old code of a ticket that it knows to be replaced, whoever has signed it', () => {
    const { office, scan } = openGate([3]);
    office.execute({ op: 'replace', sale: LOGGED.sale, seed: '0'.repeat(32) });
    expect([sign(LOGGED, 1), sign(LOGGED, 3)].map(scan)).toEqual(Array(2).fill('ticket_replaced'));
  });

  it('refuses a sale that a thief has invented, although it lies beyond the log', () => {
    expect(openGate().scan(sign(LATER, 3))).toBe(mode === 'offline' ? 'admitted' : 'unknown_sale');
    expect(openGate([3]).scan(sign(LATER, 3))).toBe('ticket_of_thief');
  });

  it("refuses a ticket from another kiosk's reserve, even before the theft is known", () => {
    expect(openGate().scan(sign(UNREPORTED, 3))).toBe('not_reported_by');
    expect(openGate([3]).scan(sign(UNREPORTED, 3))).toBe('ticket_of_thief');
  });

  it("refuses an unreported ticket from a stolen kiosk's own reserve, even before the log has the theft", () => {
    expect(openGate([1]).scan(sign(UNREPORTED, 1))).toBe('ticket_of_thief');
  });

  it('admits the unreported sale of a kiosk that is retired, or was lost before a restore', () => {
    for (const lost of [[], [1]]) {
      const { office, scan } = openGate([], lost);
      office.setMembers(2, 3);
      expect(scan(sign(UNREPORTED, 1))).toBe('admitted');
    }
  });

  it("says that it can't check the ticket of a kiosk whose key it lacks", () => {
    expect(openGate().scan(sign(LOGGED, 4))).toBe('signer_unknown');
  });
});
