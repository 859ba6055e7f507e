import { mkdtemp, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { expectMode } from '../../shared/testing/platform';
import { unwrap } from '../cli/command';
import { cli, failure } from '../cli/testing/run';
import { loadBundle, loadSite } from './load';
import {
  gatherProvisioning,
  installProvisioning,
  openProvisioning,
  type Provisioning,
  readProvisioningHeader,
  sealProvisioning,
} from './provisioning';
import { newCode } from './seal';
import { loadTicketKey, loadTicketPublicKeys } from './ticketKeys';

let folder: string;
let site: string;
let contents: Provisioning;
let code: string;
let sealedText: string;

async function readAllFiles(root: string): Promise<string[]> {
  const files = (await readdir(root, { recursive: true, withFileTypes: true })).filter((entry) => entry.isFile());
  return Promise.all(files.map((entry) => readFile(path.join(entry.parentPath, entry.name), 'utf8')));
}

const run = (...args: readonly string[]) => cli('site', ...args);

beforeAll(async () => {
  folder = await mkdtemp(path.join(os.tmpdir(), 'qk-provisioning-'));
  site = path.join(folder, 'site');
  expect((await run('create', site, '--site', 'stadium', '--kiosks', '3')).status).toBe(0);
  contents = unwrap(await gatherProvisioning(site, 2));
  code = newCode();
  sealedText = await sealProvisioning(contents, code);
});
afterAll(() => rm(folder, { recursive: true, force: true }));

describe('a provisioning file', () => {
  it('shows which kiosk it is for, and the rest only with the code', async () => {
    expect(readProvisioningHeader(sealedText)).toMatchObject({ ok: true, value: { site: 'stadium', kiosk: 2, name: 'Kiosk 2' } });
    expect(sealedText).not.toContain('PRIVATE');
    expect(await openProvisioning(sealedText, code)).toEqual({ ok: true, value: contents });
    expect(await openProvisioning(sealedText, newCode())).toMatchObject({ ok: false, message: expect.stringContaining('does not open') });
  });

  it('accepts a code with typical typing differences', async () => {
    expect(code).toMatch(/^([0-9A-HJKMNP-TV-Z]{5}-){3}[0-9A-HJKMNP-TV-Z]{5}$/);
    const typedCode = ` ${code.toLowerCase().replaceAll('-', ' ').replaceAll('0', 'o').replaceAll('1', 'l')} `;
    expect((await openProvisioning(sealedText, typedCode)).ok).toBe(true);
  });

  it('is refused if any part of it was changed', { timeout: 120_000 }, async () => {
    const envelope = JSON.parse(sealedText) as Record<string, unknown>;
    const flip = (text: string) => (text.startsWith('0') ? '1' : '0') + text.slice(1);
    const changes: Record<string, unknown> = {
      kiosk: 3,
      site: 'arena',
      uid: flip(String(envelope.uid)),
      name: 'North gate',
      cost: 16,
      salt: flip(String(envelope.salt)),
      iv: flip(String(envelope.iv)),
      tag: flip(String(envelope.tag)),
      sealed: `${String(envelope.sealed).startsWith('A') ? 'B' : 'A'}${String(envelope.sealed).slice(1)}`,
      version: 2,
      more: true,
    };
    for (const [name, value] of Object.entries(changes))
      expect((await openProvisioning(JSON.stringify({ ...envelope, [name]: value }), code)).ok, name).toBe(false);
    for (const text of ['', '{}', 'null', sealedText.slice(0, -20), '[1]', 'x'.repeat(5_000_000)])
      expect((await openProvisioning(text, code)).ok).toBe(false);
  });

  it('is refused if its contents do not belong together', async () => {
    const thirdKiosk = unwrap(await gatherProvisioning(site, 3));
    const tryOpen = async (overrides: Partial<Provisioning>) => {
      const openResult = await openProvisioning(await sealProvisioning({ ...contents, ...overrides }, code), code);
      return openResult.ok ? 'opened' : openResult.message;
    };
    expect(await tryOpen({})).toBe('opened');
    expect(await tryOpen({ bundle: thirdKiosk.bundle })).toMatch(/is that of kiosk-3, not of kiosk-2/);
    const kiosks = contents.site.kiosks.filter(({ id }) => id !== 2);
    expect(await tryOpen({ site: { ...contents.site, kiosks, members: [1, 3] } })).toContain('is inconsistent');
    expect(await tryOpen({ site: { ...contents.site, uid: 'another0' } })).toContain('of another site');
  });

  it("holds this kiosk's own bundle, never the authority's key or another kiosk's", async () => {
    const contentsJson = JSON.stringify(contents);
    const readPrivateKeys = async (keyFolder: string) => (await readAllFiles(keyFolder)).filter((text) => text.includes('PRIVATE'));
    const ownKeys = await readPrivateKeys(path.join(site, 'certificates/kiosk-2'));
    for (const key of ownKeys) expect(contentsJson).toContain(JSON.stringify(key).slice(1, -1));
    const otherKeys = [
      await readFile(path.join(site, 'authority/ca.key'), 'utf8'),
      await readFile(path.join(site, 'certificates/kiosk-1/kiosk.key'), 'utf8'),
      await readFile(path.join(site, 'certificates/kiosk-3/kiosk.key'), 'utf8'),
    ];
    for (const key of otherKeys) expect(contentsJson).not.toContain(JSON.stringify(key).slice(1, -1));
  });

  it('makes a folder that a kiosk can start from, with private keys, and replaces only the same site', async () => {
    const home = path.join(folder, 'home');
    const installResult = await installProvisioning(contents, home);
    expect(installResult).toEqual({ ok: true, value: path.join(home, 'site.json') });
    expect((await loadSite(path.join(home, 'site.json'))).ok).toBe(true);
    expect((await loadBundle(home, 2, contents.site.uid)).ok).toBe(true);
    expect((await loadTicketKey(home, 2, contents.site.uid)).ok).toBe(true);
    expect((await loadTicketPublicKeys(home)).ok).toBe(true);
    for (const key of ['kiosk.key', 'tickets.key']) expectMode(await stat(path.join(home, 'certificates/kiosk-2', key)), 0o600);
    expectMode(await stat(path.join(home, 'certificates/kiosk-2')), 0o700);
    expect(await readdir(path.join(home, 'certificates'))).toEqual(['kiosk-2']);
    expect((await installProvisioning(contents, home)).ok).toBe(true);
    const otherSiteContents = { ...contents, site: { ...contents.site, uid: 'another0' } };
    expect(await installProvisioning(otherSiteContents, home)).toMatchObject({
      ok: false,
      message: expect.stringContaining('another site'),
    });
  });
});

describe('npm run site -- provision', () => {
  it('makes a file per kiosk and prints its code once', async () => {
    const target = path.join(folder, 'sticks');
    const { status, stdout } = await run('provision', site, '--to', target);
    expect(status).toBe(0);
    expect((await readdir(target)).sort()).toEqual([
      '.gitignore',
      'stadium-kiosk-1.provision',
      'stadium-kiosk-2.provision',
      'stadium-kiosk-3.provision',
    ]);
    for (const id of [1, 2, 3]) {
      const match = new RegExp(`^kiosk ${id} .* code (\\S+)$`, 'm').exec(stdout);
      const file = path.join(target, `stadium-kiosk-${id}.provision`);
      const text = await readFile(file, 'utf8');
      expect(await openProvisioning(text, match![1]!)).toMatchObject({ ok: true, value: { kiosk: id } });
      expectMode(await stat(file), 0o600);
      expect(text).not.toContain(match![1]!);
    }
  });

  it('makes one file, and explains refusals', async () => {
    const target = path.join(folder, 'one');
    expect((await run('provision', site, '--kiosk', '3', '--to', target)).status).toBe(0);
    expect((await readdir(target)).sort()).toEqual(['.gitignore', 'stadium-kiosk-3.provision']);
    expect(await run('provision', site, '--kiosk', '9')).toMatchObject(failure('kiosk 9 is not in'));
    expect(await run('provision', path.join(folder, 'none'))).toMatchObject({ status: 1 });
    await writeFile(path.join(folder, 'file'), '');
    expect(await run('provision', site, '--to', path.join(folder, 'file'))).toMatchObject({ status: 1 });
  });
});
