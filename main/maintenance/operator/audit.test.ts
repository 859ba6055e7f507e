// @slow: it runs for seconds.

import { type KeyObject, randomUUID, sign } from 'node:crypto';
import { readdir, readFile, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { Readable } from 'node:stream';
import { gunzipSync, gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import type { Enrolment } from '../../../shared/domain/site/enrolment';
import { toKnownKey } from '../../../shared/domain/site/keys';
import { DEPTH } from '../../../shared/testing/depth';
import { tempPath } from '../../../shared/testing/folder';
import { unwrap } from '../../app/cli/command';
import { cli } from '../../app/cli/testing/run';
import type { AppliedEntry } from '../../core/formats/appliedEntry';
import { chainHash, INITIAL_HASH, type ShopState } from '../../core/tickets';
import { derivePublicKeys, enrolRoot, formatFingerprint, generateKeys, signEnrolment } from '../../io/site/keys';
import { canonicalJson, sha256 } from '../../lib/hash';
import { audit, formatReport } from './audit';
import { writeBackupFile } from './backupFile';
import { COMPILED_FROM_SLOT, HistoryVerifier } from './historyVerifier';
import { openSource } from './source';
import { makeHistory, UID, writeDataFolder } from './testing/sold';
import { NO_TRUST_ANCHOR, type TrustAnchor } from './trustAnchor';

const KEYS = generateKeys();
const ROOT = enrolRoot(UID, 1, KEYS);
const pinning = (...enrolments: Enrolment[]) => enrolments.map(toKnownKey);
const SITE: TrustAnchor = { ...NO_TRUST_ANCHOR, uid: UID, keys: pinning(ROOT) };
const LAST_SLOT = 60;
const HEADER: Parameters<typeof writeBackupFile>[1] = { site: 'one', uid: UID, kiosk: 1, version: '0.2.0', at: 1, keys: pinning(ROOT) };

const { entries, shop } = makeHistory(LAST_SLOT);

async function auditAll(sourcePaths: readonly string[], anchor = NO_TRUST_ANCHOR) {
  const sources = await Promise.all(sourcePaths.map(async (sourcePath) => unwrap(await openSource(sourcePath))));
  return audit(sources, anchor);
}

async function auditOne(sourcePath: string, anchor = NO_TRUST_ANCHOR) {
  return (await auditAll([sourcePath], anchor))[0]!;
}

/** Returns the history with one changed entry. With `rehash`, all later hashes are recomputed, as a forger could do. */
function forge(change: (entry: AppliedEntry) => AppliedEntry, slot: number, rehash: boolean): AppliedEntry[] {
  let hash = INITIAL_HASH;
  return entries.map((original) => {
    const entry = original.slot === slot ? change(original) : original;
    if (rehash) hash = chainHash(hash, entry.slot, entry.value, entry.results);
    return rehash ? { ...entry, hash } : entry;
  });
}

function lowerTotal(entry: AppliedEntry): AppliedEntry {
  return JSON.parse(JSON.stringify(entry).replace(/"total":\d+/, '"total":1')) as AppliedEntry;
}

/** Attributes an entry to another clerk, which changes none of its results. */
function changeClerk(entry: AppliedEntry): AppliedEntry {
  return JSON.parse(JSON.stringify(entry).replace('"operator"', '"somebody"')) as AppliedEntry;
}

/** Writes a data folder with this name, and returns its path. */
async function writeFolder(name: string, history = entries, snapshot: ShopState | null = null): Promise<string> {
  await writeDataFolder(tempPath(name), history, snapshot);
  return tempPath(name);
}

async function auditFolder(history: readonly AppliedEntry[], snapshot: ShopState | null = null) {
  return auditOne(await writeFolder(randomUUID(), history, snapshot));
}

async function writeBackup(file: string, key: KeyObject | null = KEYS.signing, header = HEADER): Promise<string> {
  const target = tempPath(file);
  await writeBackupFile(target, header, Readable.from(entries), key);
  return target;
}

async function readExportLines(): Promise<string[]> {
  const text = String(gunzipSync(await readFile(await writeBackup('good.export'))));
  return text.trim().split('\n');
}

describe('the audit of a data folder', () => {
  it('verifies the history and adds up the sales', async () => {
    const result = await auditFolder(entries, shop);
    expect(result).toMatchObject({ finding: null, problems: [], signature: 'none' });
    // Computed by hand: two tickets per sale, adults in even slots, and every seventh slot undoes the sale two slots before.
    let revenueCents = 0;
    let refundedCents = 0;
    let saleCount = 0;
    const saleTotal = (slot: number) => 2 * (slot % 2 === 0 ? 1200 : 500);
    const isSale = (slot: number) => slot > 1 && slot % 10 !== 0 && slot % 7 !== 0;
    for (let slot = 1; slot <= LAST_SLOT; slot += 1) {
      if (isSale(slot)) {
        saleCount += 1;
        revenueCents += saleTotal(slot);
      } else if (slot % 7 === 0 && slot % 10 !== 0 && isSale(slot - 2)) refundedCents += saleTotal(slot - 2);
    }
    expect(result.totals).toMatchObject({
      slots: LAST_SLOT,
      hash: shop.hash,
      sales: saleCount,
      taken: revenueCents,
      givenBack: refundedCents,
    });
    const [event] = result.totals.events;
    expect(event!.sold).toBe(2 * saleCount - result.totals.returned);
    expect(event!.sold + event!.remaining).toBe(500);
    expect(formatReport(result)).toMatch(/verified: slots 1 to 60, generation 1, hash [0-9a-f]{64}\n.*THE HISTORY IS VERIFIED/s);
  });

  it.each([2, 3, 33, LAST_SLOT])('finds a changed result in slot %i', async (slot) => {
    const targetSlot =
      entries.find((entry) => entry.slot >= slot && JSON.stringify(entry).includes('"total"'))?.slot ??
      entries.findLast((entry) => JSON.stringify(entry).includes('"total"'))!.slot;
    const result = await auditFolder(forge(lowerTotal, targetSlot, false));
    expect(result.finding).toMatchObject({ slot: targetSlot, what: expect.stringMatching(/^the chain of hashes breaks here/) });
    expect(result.totals.slots).toBe(targetSlot - 1);
    const text = formatReport(result);
    expect(text).toMatch(new RegExp(`FIRST CHANGED ENTRY: slot ${targetSlot}: `));
    expect(text).toContain('THE HISTORY IS NOT VERIFIED');
  });

  it('finds a wrong result even if all hashes were computed again', async () => {
    const result = await auditFolder(forge(lowerTotal, 33, true));
    expect(result.totals.taken).toBe((await auditFolder(entries.slice(0, 32))).totals.taken);
    expect(result.finding).toMatchObject({
      slot: 33,
      what: expect.stringMatching(/the results are wrong: command 1 has .*"total":1.*should have .*"total":1000/),
    });
  });

  it('finds a rewritten history with valid results by the snapshot, another kiosk, or a signed backup', async () => {
    const forgedEntries = forge(changeClerk, 33, true);
    expect(canonicalJson(forgedEntries[32])).not.toBe(canonicalJson(entries[32]));
    expect(await auditFolder(forgedEntries)).toMatchObject({ finding: null, problems: [] });
    expect((await auditFolder(forgedEntries, shop)).problems).toEqual([
      expect.stringMatching(/the snapshot there has .*rewritten, with new hashes/),
    ]);
    const [first, second] = await auditAll([await writeFolder('a', forgedEntries), await writeFolder('b')]);
    // The audit can't tell which of the two histories was rewritten, so neither is verified.
    for (const [result, other] of [
      [first!, 'b'],
      [second!, 'a'],
    ] as const) {
      const what = expect.stringMatching(new RegExp(`^it differs here from .*${other}, which has: 33 .*One of the two was rewritten`));
      expect(result).toMatchObject({ finding: { slot: 33, what }, totals: { slots: LAST_SLOT } });
      expect(formatReport(result)).toMatch(/totals of the whole history.*THE HISTORY IS NOT VERIFIED/s);
    }
    const file = await writeBackup('season.export');
    const [folderResult, backupResult] = await auditAll([tempPath('a'), file], SITE);
    expect(backupResult).toMatchObject({ finding: { slot: 33 }, signature: 'checked' });
    expect(folderResult).toMatchObject({ finding: { slot: 33 }, signature: 'none', totals: { slots: LAST_SLOT } });
  });

  it('finds a change in the first entry, and missing or extra results', async () => {
    const renameEvent = (entry: AppliedEntry) => JSON.parse(JSON.stringify(entry).replace('"Match"', '"Mitch"')) as AppliedEntry;
    expect(await auditFolder(forge(renameEvent, 1, false))).toMatchObject({ finding: { slot: 1 }, totals: { slots: 0 } });
    const dropResults = (entry: AppliedEntry) => ({ ...entry, results: [] });
    const duplicateResults = (entry: AppliedEntry) => ({ ...entry, results: [...entry.results, ...entry.results] });
    for (const change of [dropResults, duplicateResults])
      expect(await auditFolder(forge(change, 33, true))).toMatchObject({
        finding: { slot: 33, what: expect.stringContaining('the results are wrong') },
      });
  });

  it('finds entries removed from the end', async () => {
    expect((await auditFolder(entries.slice(0, LAST_SLOT - 5), shop)).problems).toEqual([
      expect.stringMatching(/ends at slot 55, but there is a snapshot of slot 60/),
    ]);
    const [fullResult, truncatedResult] = await auditAll([
      await writeFolder('whole'),
      await writeFolder('cut', entries.slice(0, LAST_SLOT - 5)),
    ]);
    expect(formatReport(fullResult!)).not.toContain('more slots');
    expect(formatReport(truncatedResult!)).toMatch(/whole has 5 more slots/);
  });

  it('finds missing, repeated and invalid entries', async () => {
    const file = tempPath('x.export');
    const cases: readonly [unknown[], RegExp][] = [
      [entries.filter(({ slot }) => slot !== 20), /slot 21 is in the place of slot 20/],
      [entries.flatMap((entry) => (entry.slot === 20 ? [entry, entry] : [entry])), /slot 20 is in the place of slot 21/],
      [entries.map((entry) => (entry.slot === 20 ? 'sold' : entry)), /this is not an entry of a log/],
    ];
    const lines = await readExportLines();
    for (const [tamperedEntries, pattern] of cases) {
      await writeFile(file, gzipSync([lines[0], ...tamperedEntries.map((item) => JSON.stringify(item)), lines.at(-1)].join('\n')));
      expect((await auditOne(file, SITE)).finding!.what).toMatch(pattern);
    }
  });

  it('finds the slot of a line changed by hand, also in the newest file, and ignores a torn end', async () => {
    const folder = await writeFolder('data');
    const [name] = await readdir(path.join(folder, 'archive'));
    expect(name).toMatch(/-open\.db$/);
    const file = path.join(folder, 'archive', name!);
    const text = await readFile(file, 'latin1');
    const lines = text.split('\n');
    for (const slot of [1, 2, 33, LAST_SLOT]) {
      const editedLines = lines.map((line, index) => (index === slot - 1 ? line.replace(/"round":1/, '"round":2') : line));
      expect(editedLines).not.toEqual(lines);
      await writeFile(file, editedLines.join('\n'), 'latin1');
      expect(await auditOne(folder)).toMatchObject({
        problems: [expect.stringContaining(`was changed at slot ${slot}:`)],
        totals: { slots: slot - 1 },
      });
    }
    await writeFile(file, text.slice(0, -40), 'latin1');
    expect(await auditOne(folder)).toMatchObject({ problems: [], totals: { slots: LAST_SLOT - 1 } });
  });

  it('reports a damaged file, and history that is still missing', async () => {
    const folder = await writeFolder('data');
    const [name] = await readdir(path.join(folder, 'archive'));
    const file = path.join(folder, 'archive', name!);
    const bytes = await readFile(file);
    bytes[bytes.length >> 1]! ^= 1;
    // Rename the archive file as a restarted kiosk would: a closed file is named after its range of slots.
    await rm(file);
    await writeFile(path.join(folder, 'archive', `${'1'.padStart(12, '0')}-${String(LAST_SLOT).padStart(12, '0')}.db`), bytes);
    expect((await auditOne(folder)).problems).toEqual([
      expect.stringMatching(/the file .* is damaged or was changed at slot 3\d: a running kiosk fetches it again/),
    ]);
    expect((await auditFolder(entries.slice(30))).problems).toEqual([
      expect.stringMatching(/the history up to slot 30 is not complete yet/),
    ]);
  });
});

describe('a backup file', () => {
  it('is verified if the site signed it, and not after a change of any byte', { timeout: 60_000 }, async () => {
    const file = await writeBackup('season.export');
    expect(await auditOne(file, SITE)).toMatchObject({
      finding: null,
      problems: [],
      signature: 'checked',
      totals: { slots: LAST_SLOT },
    });
    const text = gunzipSync(await readFile(file)).toString();
    const tamperedFile = tempPath('other.export');
    for (let offset = 0; offset < text.length; offset += DEPTH === 'nightly' ? 997 : 2_999) {
      const letter = text[offset] === '1' ? '2' : '1';
      await writeFile(tamperedFile, gzipSync(text.slice(0, offset) + letter + text.slice(offset + 1)));
      const openResult = await openSource(tamperedFile);
      if (!openResult.ok) continue;
      const [result] = await audit([openResult.value], SITE);
      expect(result!.finding !== null || result!.problems.length > 0, `byte ${offset} (${text.slice(offset - 10, offset + 10)})`).toBe(
        true,
      );
    }
  });

  it('is not verified if it is unsigned, signed with another key, of another site, or unchecked', async () => {
    const findProblems = async (file: string, anchor: TrustAnchor) => (await auditOne(file, anchor)).problems;
    const file = await writeBackup('season.export');
    expect(await findProblems(file, NO_TRUST_ANCHOR)).toEqual([
      expect.stringMatching(/^nothing shows that its signer.*--site FILE, or --fingerprint/),
    ]);
    expect(await findProblems(await writeBackup('plain.export', null), SITE)).toEqual([expect.stringContaining('it is not signed')]);
    for (const kiosk of [1, 2]) {
      const foreignSite = { ...SITE, keys: pinning(enrolRoot(UID, kiosk, generateKeys())) };
      expect(await findProblems(file, foreignSite)).toEqual([expect.stringContaining('not signed by this site')]);
    }
    expect(await findProblems(file, { ...SITE, uid: 'uid11111' })).toEqual([
      expect.stringContaining('it belongs to another site (uid uid00000)'),
    ]);
  });

  it('is reported if it is cut short or not a backup', async () => {
    const file = await writeBackup('season.export');
    const bytes = await readFile(file);
    const truncatedFile = tempPath('cut.export');
    for (const length of [0, 1, 20, bytes.length >> 1, bytes.length - 1]) {
      await writeFile(truncatedFile, bytes.subarray(0, length));
      const openResult = await openSource(truncatedFile);
      if (!openResult.ok) expect(openResult.message).toMatch(/is not a backup of a site/);
      else expect((await audit([openResult.value], SITE))[0]!.problems[0]).toMatch(/cut short/);
    }
    await writeFile(truncatedFile, gzipSync('hello\n'));
    expect(await openSource(truncatedFile)).toMatchObject({ message: expect.stringContaining('is not a backup of a site') });
  });
});

describe('a long history', () => {
  const long = makeHistory(COMPILED_FROM_SLOT + 10);

  it('is written and read back whole, in several chunks', async () => {
    const file = tempPath('long.export');
    const written = await writeBackupFile(file, HEADER, Readable.from(long.entries), KEYS.signing);
    expect(written.lines.verifier.shop.snapshot()).toEqual(long.shop.snapshot());
    const totals = { slots: long.entries.length, hash: long.shop.hash };
    expect(await auditOne(file, SITE)).toMatchObject({ finding: null, problems: [], signature: 'checked', totals });
  });

  it('is held to the same schema at its end', () => {
    const verifier = new HistoryVerifier();
    for (const entry of long.entries.slice(0, -2)) verifier.verify(entry);
    const entry = long.entries.at(-2)!;
    for (const [from, to] of [
      ['"commands":[{', '"commands":[{"extra":1,'],
      ['"kiosk":1', '"kiosk":0'],
      ['"round":1', '"round":1.5'],
    ] as const)
      expect(verifier.verify(JSON.parse(JSON.stringify(entry).replace(from, to)))?.what).toBe('this is not an entry of a log');
    expect(verifier.verify(entry)).toBeNull();
  });
});

describe('the signer of a backup', () => {
  const [second, third] = [generateKeys(), generateKeys()];
  const enrolments = [
    ROOT,
    signEnrolment(UID, { kiosk: 2, ...derivePublicKeys(second), by: 1 }, KEYS.signing),
    signEnrolment(UID, { kiosk: 3, ...derivePublicKeys(third), by: 2 }, second.signing),
  ];
  const fingerprint = formatFingerprint(UID, ROOT);
  const writeAsThird = (chain = enrolments) => writeBackup('third', third.signing, { ...HEADER, kiosk: 3, keys: pinning(...chain) });

  it('is followed through its chain to a pin or to the fingerprint, and is named', async () => {
    const file = await writeAsThird();
    for (const anchor of [SITE, { ...NO_TRUST_ANCHOR, fingerprint: fingerprint.toLowerCase().replaceAll('-', ' ') }]) {
      const result = await auditOne(file, anchor);
      expect(result).toMatchObject({ problems: [], signature: 'checked' });
      expect(formatReport(result)).toContain(`signer: kiosk 3, enrolled by kiosk 2, enrolled by kiosk 1; fingerprint ${fingerprint}`);
    }
    expect(await cli('audit', file, '--fingerprint', fingerprint)).toMatchObject({ status: 0 });
    expect(await cli('audit', file, '--fingerprint', 'AAAA')).toMatchObject({ status: 1, stdout: expect.stringContaining('is not AAAA') });
  });

  it('is refused if it only claims to be enrolled', async () => {
    const file = await writeAsThird([ROOT, signEnrolment(UID, { kiosk: 3, ...derivePublicKeys(third), by: 1 }, third.signing)]);
    for (const anchor of [SITE, { ...NO_TRUST_ANCHOR, fingerprint }]) expect((await auditOne(file, anchor)).problems).toHaveLength(1);
  });

  it('is refused if it was stolen, or if it is unknown and a stolen kiosk has enrolled it', async () => {
    const file = await writeAsThird();
    const auditWith = (stolen: number, pinCount: number) =>
      auditOne(file, {
        ...SITE,
        keys: pinning(...enrolments.slice(0, pinCount)).with(stolen - 1, { enrolment: enrolments[stolen - 1]!, state: 'stolen' }),
      });
    expect((await auditWith(3, 3)).problems).toEqual([expect.stringContaining('kiosk 3 was STOLEN')]);
    expect((await auditWith(2, 2)).problems).toEqual([expect.stringContaining('kiosk 2 was STOLEN')]);
    expect(formatReport(await auditWith(2, 3))).toMatch(/enrolled by kiosk 2 \(STOLEN\).*THE HISTORY IS VERIFIED/s);
  });
});

describe('the last line of a backup', () => {
  it('has a signature over site, length and last hash, in a format that never changes', async () => {
    const lines = await readExportLines();
    const file = tempPath('said.export');
    const findProblems = async (change: { uid?: string; slots?: number; hash?: string }) => {
      const digest = sha256(`${lines.slice(0, -1).join('\n')}\n`);
      const { uid, slots, hash } = { uid: UID, slots: LAST_SLOT, hash: shop.hash, ...change };
      const signature = sign(null, Buffer.from(`quorum-kiosk export 1\0${uid}\0${slots}\0${hash}\0${digest}`), KEYS.signing);
      const trailer = JSON.stringify({ slots, hash, digest, signature: signature.toString('base64') });
      await writeFile(file, gzipSync([...lines.slice(0, -1), trailer].join('\n')));
      return (await auditOne(file, SITE)).problems;
    };
    expect(await findProblems({})).toEqual([]);
    expect(await findProblems({ slots: LAST_SLOT + 1 })).toEqual([expect.stringContaining(`says that it ends at slot ${LAST_SLOT + 1}`)]);
    expect(await findProblems({ hash: 'f'.repeat(64) })).toEqual([expect.stringContaining('with hash ffff')]);
    expect(await findProblems({ uid: 'uid11111' })).toEqual([expect.stringContaining('not signed by this site')]);
  });

  it('is never written for an invalid history', async () => {
    const before = await readFile(await writeBackup('season.export'));
    const forgedEntries = Readable.from(forge(lowerTotal, 33, true));
    const file = tempPath('season.export');
    await expect(writeBackupFile(file, HEADER, forgedEntries, KEYS.signing)).rejects.toThrow(/^slot 33: /);
    expect(await readFile(file)).toEqual(before);
    expect(await readdir(tempPath())).toEqual(['season.export']);
  });
});

describe('npm run audit', () => {
  const run = (...args: string[]) => cli('audit', ...args);

  it('prints text or JSON, and returns an exit status', async () => {
    const folder = await writeFolder('data');
    expect(await run(folder)).toMatchObject({ status: 0, stdout: expect.stringContaining('THE HISTORY IS VERIFIED') });
    expect(JSON.parse((await run(folder, '--json')).stdout)).toMatchObject({ finding: null, totals: { slots: LAST_SLOT } });
    const forgedFolder = await writeFolder('forged', forge(lowerTotal, 33, false));
    expect(await run(forgedFolder)).toMatchObject({
      status: 1,
      stdout: expect.stringMatching(/slot 33.*\n {4}33 {2}1\.0\.1 .*buy 2 match/),
    });
    const rewrittenFolder = await writeFolder('rewritten', forge(changeClerk, 33, true), shop);
    expect(await run(rewrittenFolder)).toMatchObject({
      status: 1,
      stdout: expect.stringMatching(/NOT VERIFIED: .*THE HISTORY IS NOT VERIFIED/s),
    });
    expect(await run()).toMatchObject({ status: 2 });
    expect(await run(tempPath('nothing'))).toMatchObject({
      status: 2,
      stderr: expect.stringContaining("can't read"),
    });
    expect(await run(tempPath())).toMatchObject({ status: 2, stderr: expect.stringContaining("is not a kiosk's data folder") });
    expect(await run('--fast')).toMatchObject({ status: 2 });
  });

  it('changes nothing in the folder', async () => {
    const folder = await writeFolder('data', entries, shop);
    const readFiles = async () => {
      const files = (await readdir(folder, { recursive: true, withFileTypes: true })).filter((entry) => entry.isFile());
      return Promise.all(
        files.map(async ({ name, parentPath }) => `${name} ${(await readFile(path.join(parentPath, name))).toString('base64')}`),
      );
    };
    const before = await readFiles();
    expect((await run(folder)).status).toBe(0);
    expect(await readFiles()).toEqual(before);
  });
});
