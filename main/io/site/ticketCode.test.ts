import { createPrivateKey, sign } from 'node:crypto';
import { mkdtemp, rm } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import * as fc from 'fast-check';
import { encode } from 'uqr';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { CODE_HEAD_LENGTH, type TicketCode } from '../../../shared/domain/gate/codes';
import { unwrap } from '../../app/cli/command';
import { cli } from '../../app/cli/testing/run';
import { fromBase32, toBase32 } from './base32';
import { readKeys, writeKeyring } from './keyFiles';
import { Keyring } from './keyring';
import { derivePublicKeys, enrolRoot, generateKeys, signEnrolment } from './keys';
import { loadSite, siteFilePath } from './load';
import { measureCode, signTicketCode, type TicketSigner, verifyCode } from './ticketCode';

function newKey(uid: string, kiosk = 1): TicketSigner {
  return { uid, kiosk, key: generateKeys().signing };
}

/** The key of RFC 8032, section 7.1, test 1. Ed25519 signatures are deterministic. */
const SEED = '9d61b19deffd5a60ba844af492ec2cc44449c5697b326919703bac031cae7f60';
const KEY: TicketSigner = {
  uid: 'aaaaaaaaaaaaaaaaaaaaaaaa',
  kiosk: 1,
  key: createPrivateKey({ key: Buffer.from(`302e020100300506032b657004220420${SEED}`, 'hex'), format: 'der', type: 'pkcs8' }),
};
const KEYRING = new Keyring(KEY.uid, [enrolRoot(KEY.uid, 1, { ...generateKeys(), signing: KEY.key })]);
const TICKET: TicketCode = { event: '2026-11-28-ucla', number: 417, sale: '1234.3', secret: 0xdead_beef };
const eventIdArbitrary = fc.stringMatching(/^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$/);
const positiveInt = fc.integer({ min: 1, max: Number.MAX_SAFE_INTEGER });
const secretArbitrary = fc.integer({ min: 1, max: 0xffff_ffff });

describe('base 32', () => {
  it('restores any bytes, also from lower case and mistyped letters', async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 80 }), (bytes) => {
        expect([...fromBase32(toBase32(bytes))!]).toEqual([...bytes]);
      }),
    );
    expect(fromBase32('oil')).toEqual(fromBase32('011'));
    expect(fromBase32('0U')).toBeNull();
    expect(fromBase32('0!')).toBeNull();
  });

  it('has one spelling for each value: no extra characters, no unused bits', () => {
    expect(fromBase32('000')).toBeNull();
    expect(fromBase32('01')).toBeNull();
  });
});

describe('the code of a ticket', () => {
  it('contains any site, event, number and sale', async () => {
    await fc.assert(
      fc.property(
        eventIdArbitrary,
        positiveInt,
        positiveInt,
        fc.integer({ min: 1, max: 65_535 }),
        secretArbitrary,
        fc.constantFrom('', '.k3f'),
        (event, number, slot, index, secret, tag) => {
          const ticket = { event, number, sale: `${slot}.${index}${tag}`, secret };
          const code = signTicketCode(ticket, KEY);
          expect(verifyCode(code, KEYRING)).toEqual({ ok: true, ticket, signer: 1, key: KEYRING.keys[0] });
          expect(measureCode({ ticket, signer: 1 })).toBe(code.length);
          expect(verifyCode(` ${code.toLowerCase()}\n`, KEYRING)).toEqual({ ok: true, ticket, signer: 1, key: KEYRING.keys[0] });
        },
      ),
      { numRuns: 60 },
    );
  });

  it('never changes, because printed tickets outlive the program', () => {
    const code =
      'QK317V50Q9V92241X5GDYH3SJJN89YPFJSMB5Y34V663SY1BA62PQH4KQEMK86DNA0P69YNCCE3GRNNB71BQZBWZ8W40VXQA2Y9JGPKG6E41KFAVFQF06GG7MG90CS30CHP5MRK2B9J70PQARVCC4';
    expect(signTicketCode(TICKET, KEY)).toBe(code);
    expect(verifyCode(code, KEYRING)).toEqual({ ok: true, ticket: TICKET, signer: 1, key: KEYRING.keys[0] });
  });

  it('has a head in which every character after the site depends on the private key and on all that the code says', () => {
    const vary = (sign: (n: number) => string) => {
      const heads = Array.from({ length: 20 }, (_, n) => sign(n + 1).slice(0, CODE_HEAD_LENGTH));
      return [...heads[0]!].filter((_, index) => new Set(heads.map((head) => head[index])).size > 4).length;
    };
    const changes = [
      () => signTicketCode(TICKET, newKey(KEY.uid)),
      (number: number) => signTicketCode({ ...TICKET, number }, KEY),
      (secret: number) => signTicketCode({ ...TICKET, secret }, KEY),
    ];
    expect(changes.map(vary)).toEqual([22, 22, 22]);
  });

  it('is small enough for 40 mm at 203 dpi: at least six dots a module, five for the longest event', () => {
    const dotsPerModule = (event: string) => {
      const { size } = encode(signTicketCode({ ...TICKET, event }, KEY), { ecc: 'M', border: 2 });
      return ((40 / 25.4) * 203) / size;
    };
    expect(dotsPerModule(TICKET.event)).toBeGreaterThanOrEqual(6);
    expect(dotsPerModule('x'.repeat(64))).toBeGreaterThanOrEqual(5);
  });

  it('is refused if any character was changed', () => {
    const code = signTicketCode(TICKET, KEY);
    for (let index = 0; index < code.length; index += 1) {
      const replacement = code[index] === '7' ? '8' : '7';
      const result = verifyCode(code.slice(0, index) + replacement + code.slice(index + 1), KEYRING);
      expect(result.ok, `letter ${index}`).toBe(false);
    }
    for (const badCode of ['', 'QK3', code.slice(0, -1), `${code}0`, code.slice(1), 'x'.repeat(5_000)])
      expect(verifyCode(badCode, KEYRING)).toMatchObject({ ok: false, reason: expect.stringMatching(/unreadable|forged/) });
  });

  it('is refused if it has more content, even if that is signed', () => {
    const bytes = Buffer.from(fromBase32(signTicketCode(TICKET, KEY).slice(3))!);
    const signPayload = (payload: Buffer) => {
      const message = Buffer.concat([Buffer.from(`quorum-kiosk ticket 3\0${KEY.uid}\0`), payload]);
      return `QK3${toBase32(Buffer.concat([payload.subarray(0, 2), sign(null, message, KEY.key), payload.subarray(2)]))}`;
    };
    const payload = Buffer.concat([bytes.subarray(0, 2), bytes.subarray(2 + 64)]);
    expect(verifyCode(signPayload(payload), KEYRING)).toEqual({ ok: true, ticket: TICKET, signer: 1, key: KEYRING.keys[0] });
    for (const extraBytes of [[0], [1], [0x80], [1, 2, 3]])
      expect(verifyCode(signPayload(Buffer.concat([payload, Buffer.from(extraBytes)])), KEYRING)).toMatchObject({
        ok: false,
        reason: 'unreadable',
      });
    expect(verifyCode(signPayload(payload.subarray(0, -TICKET.event.length)), KEYRING)).toMatchObject({ ok: false, reason: 'unreadable' });
  });

  it('differs from one of another site, and from one that somebody else signed for this site', () => {
    const otherKey = newKey('bbbbbbbbbbbbbbbbbbbbbbbb');
    expect(verifyCode(signTicketCode(TICKET, otherKey), KEYRING)).toMatchObject({ ok: false, reason: 'other_site' });
    expect(verifyCode(signTicketCode(TICKET, newKey(KEY.uid)), KEYRING)).toMatchObject({ ok: false, reason: 'forged' });
  });

  it('is not called forged if its signer is unknown', () => {
    expect(verifyCode(signTicketCode(TICKET, newKey(KEY.uid, 2)), KEYRING)).toMatchObject({ ok: false, reason: 'unknown_signer' });
  });
});

describe('npm run verify', () => {
  let folder: string;
  beforeAll(async () => {
    folder = path.join(await mkdtemp(path.join(os.tmpdir(), 'qk-verify-')), 'site');
    await cli('site', 'create', folder, '--site', 'arena', '--event', '2026-11-28-ucla=500:1200');
  });
  afterAll(() => rm(path.dirname(folder), { recursive: true }));

  async function run(...args: string[]): Promise<{ status: number; text: string }> {
    const { status, stdout, stderr } = await cli('verify', ...args);
    return { status, text: stdout + stderr };
  }

  async function encodeTicket(kiosk: number): Promise<string> {
    const { uid } = unwrap(await loadSite(siteFilePath(folder)));
    return signTicketCode(TICKET, { uid, kiosk, key: unwrap(readKeys(folder, kiosk)).signing });
  }

  it('reads a code of any kiosk of the site with only site.json', async () => {
    for (const kiosk of [1, 5]) {
      const { status, text } = await run(await encodeTicket(kiosk), '--site', siteFilePath(folder));
      expect(text).toBe(
        'signed by this site: ticket 417 of 2026-11-28-ucla (2026-11-28-ucla), sale 1234.3; only a kiosk knows whether it was refunded or used\n',
      );
      expect(status).toBe(0);
    }
    expect(await run(await encodeTicket(2), '--site', siteFilePath(folder), '--json')).toEqual({
      status: 0,
      text: '{"ok":true,"event":"2026-11-28-ucla","number":417,"sale":"1234.3","secret":3735928559,"signer":2}\n',
    });
  });

  it('learns of enrolled and stolen kiosks from the saved keyrings', async () => {
    const { uid } = unwrap(await loadSite(siteFilePath(folder)));
    const keys = generateKeys();
    const code = signTicketCode(TICKET, { uid, kiosk: 9, key: keys.signing });
    const check = () => run(code, '--site', siteFilePath(folder));
    expect(await check()).toMatchObject({ status: 1, text: expect.stringMatching(/^NOT CHECKED: .*key of kiosk 9/) });
    const enrolment = signEnrolment(uid, { kiosk: 9, ...derivePublicKeys(keys), by: 1 }, unwrap(readKeys(folder, 1)).signing);
    await writeKeyring(folder, 2, { keys: [{ enrolment, state: 'known' }], log: null });
    expect(await check()).toMatchObject({ status: 0 });
    await writeKeyring(folder, 3, { keys: [{ enrolment, state: 'stolen' }], log: null });
    expect(await check()).toMatchObject({ status: 1, text: expect.stringMatching(/^NOT CHECKED: kiosk 9.* was stolen/) });
  });

  it('explains what is missing: a code or a site', async () => {
    expect(await run()).toMatchObject({ status: 2, text: expect.stringContaining("missing required argument 'code'") });
    expect(await run('a', 'b')).toMatchObject({ status: 2 });
    expect(await run('a', '--sight', 'x')).toMatchObject({ status: 2 });
    expect(await run('QK3', '--site', path.join(folder, 'none.json'))).toMatchObject({
      status: 2,
      text: expect.stringContaining('no site file'),
    });
  });
});
