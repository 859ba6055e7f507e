import { createPrivateKey, createPublicKey, generateKeyPairSync, sign } from 'node:crypto';
import { mkdtemp, rm } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import fc from 'fast-check';
import { encode } from 'uqr';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { TicketCode } from '../../shared/domain/codes';
import { cli } from '../cli/testing/run';
import { loadSite, siteFileIn } from '../site/load';
import { loadTicketKey } from '../site/ticketKeys';
import { fromBase32, toBase32 } from './base32';
import { signTicketCode, type TicketKey, verifyCode } from './code';

function newKey(uid: string): TicketKey {
  const { privateKey, publicKey } = generateKeyPairSync('ed25519');
  return { uid, privateKey, publicKeys: [publicKey] };
}

const KEY = newKey('aaaaaaaaaaaaaaaaaaaaaaaa');
const TICKET: TicketCode = { event: '2026-11-28-ucla', number: 417, sale: '1234.3', secret: 0xdead_beef };
const eventIdArbitrary = fc.stringMatching(/^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$/);
const positiveInt = fc.integer({ min: 1, max: Number.MAX_SAFE_INTEGER });
const secretArbitrary = fc.integer({ min: 1, max: 0xffff_ffff });

describe('base 32', () => {
  it('restores any bytes, also from lower case and mistyped letters', () => {
    fc.assert(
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
  it('contains any site, event, number and sale', () => {
    fc.assert(
      fc.property(
        eventIdArbitrary,
        positiveInt,
        positiveInt,
        fc.integer({ min: 1, max: 65_535 }),
        secretArbitrary,
        (event, number, slot, index, secret) => {
          const ticket = { event, number, sale: `${slot}.${index}`, secret };
          const code = signTicketCode(ticket, KEY);
          expect(verifyCode(code, KEY)).toEqual({ ok: true, ticket });
          expect(verifyCode(` ${code.toLowerCase()}\n`, KEY)).toEqual({ ok: true, ticket });
        },
      ),
      { numRuns: 60 },
    );
  });

  it('never changes, because printed tickets outlive the program', () => {
    // The key of RFC 8032, section 7.1, test 1. Ed25519 signatures are deterministic.
    const seed = '9d61b19deffd5a60ba844af492ec2cc44449c5697b326919703bac031cae7f60';
    const der = Buffer.from(`302e020100300506032b657004220420${seed}`, 'hex');
    const privateKey = createPrivateKey({ key: der, format: 'der', type: 'pkcs8' });
    const key: TicketKey = { uid: KEY.uid, privateKey, publicKeys: [createPublicKey(privateKey)] };
    const code =
      'QK217VDXBDYXW7K4C1J6RPK2C9D68W2TXB3DHGT20YJ141GYA78X3T0X69TRBD4QXFVD87ZFGMM13PQKX6QDJYDZ2EH8GZD9ZE0S69BJZH8Q67KW59D3QJD4DKZCCWHXJRPW5MSC1BEYDH143NW00';
    expect(signTicketCode(TICKET, key)).toBe(code);
    expect(verifyCode(code, key)).toEqual({ ok: true, ticket: TICKET });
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
      const result = verifyCode(code.slice(0, index) + replacement + code.slice(index + 1), KEY);
      expect(result.ok, `letter ${index}`).toBe(false);
    }
    for (const badCode of ['', 'QK2', code.slice(0, -1), `${code}0`, code.slice(1), 'x'.repeat(5_000)])
      expect(verifyCode(badCode, KEY)).toMatchObject({ ok: false, reason: expect.stringMatching(/unreadable|forged/) });
  });

  it('is refused if it has more content, even if that is signed', () => {
    const bytes = Buffer.from(fromBase32(signTicketCode(TICKET, KEY).slice(3))!);
    const signPayload = (payload: Buffer) => {
      const message = Buffer.concat([Buffer.from(`quorum-kiosk ticket 2\0${KEY.uid}\0`), payload]);
      return `QK2${toBase32(Buffer.concat([payload, sign(null, message, KEY.privateKey)]))}`;
    };
    const payload = bytes.subarray(0, -64);
    expect(verifyCode(signPayload(payload), KEY)).toEqual({ ok: true, ticket: TICKET });
    for (const extraBytes of [[0], [1], [0x80], [1, 2, 3]])
      expect(verifyCode(signPayload(Buffer.concat([payload, Buffer.from(extraBytes)])), KEY)).toMatchObject({
        ok: false,
        reason: 'unreadable',
      });
    expect(verifyCode(signPayload(payload.subarray(0, -1)), KEY)).toMatchObject({ ok: false, reason: 'unreadable' });
  });

  it('differs from one of another site, and from one that somebody else signed for this site', () => {
    const otherKey = newKey('bbbbbbbbbbbbbbbbbbbbbbbb');
    expect(verifyCode(signTicketCode(TICKET, otherKey), KEY)).toMatchObject({ ok: false, reason: 'other_site' });
    expect(verifyCode(signTicketCode(TICKET, newKey(KEY.uid)), KEY)).toMatchObject({ ok: false, reason: 'forged' });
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
    const site = await loadSite(siteFileIn(folder));
    if (!site.ok) throw new Error(site.message);
    const key = await loadTicketKey(folder, kiosk, site.value.uid);
    if (!key.ok) throw new Error(key.message);
    return signTicketCode(TICKET, key.value);
  }

  it('reads a code of any kiosk of the site with only site.json and tickets.pub', async () => {
    for (const kiosk of [1, 5]) {
      const { status, text } = await run(await encodeTicket(kiosk), '--site', siteFileIn(folder));
      expect(text).toBe(
        'signed by this site: ticket 417 of 2026-11-28-ucla (2026-11-28-ucla), sale 1234.3; only a kiosk knows whether it was refunded or used\n',
      );
      expect(status).toBe(0);
    }
    expect(await run(await encodeTicket(2), '--site', siteFileIn(folder), '--json')).toEqual({
      status: 0,
      text: '{"ok":true,"event":"2026-11-28-ucla","number":417,"sale":"1234.3","secret":3735928559}\n',
    });
  });

  it('accepts codes of the previous key until that is dropped', async () => {
    const oldCode = await encodeTicket(1);
    expect(await cli('site', 'rotate', folder)).toMatchObject({ status: 0 });
    const newCode = await encodeTicket(1);
    expect(newCode).not.toBe(oldCode);
    for (const code of [oldCode, newCode]) expect(await run(code, '--site', siteFileIn(folder))).toMatchObject({ status: 0 });
    expect(await cli('site', 'drop-old-keys', folder)).toMatchObject({ status: 0 });
    expect(await run(oldCode, '--site', siteFileIn(folder))).toMatchObject({
      status: 1,
      text: expect.stringMatching(/^NOT VALID: .*forged/),
    });
    expect(await run(newCode, '--site', siteFileIn(folder))).toMatchObject({ status: 0 });
  });

  it('explains what is missing: a code, a site or its key', async () => {
    expect(await run()).toMatchObject({ status: 2, text: expect.stringContaining("missing required argument 'code'") });
    expect(await run('a', 'b')).toMatchObject({ status: 2 });
    expect(await run('a', '--sight', 'x')).toMatchObject({ status: 2 });
    expect(await run('QK2', '--site', path.join(folder, 'none.json'))).toMatchObject({
      status: 2,
      text: expect.stringContaining('no site file'),
    });
    await rm(path.join(folder, 'tickets.pub'));
    expect(await run('QK2', '--site', siteFileIn(folder))).toMatchObject({ status: 2, text: expect.stringContaining('tickets.pub') });
  });
});
