import { X509Certificate } from 'node:crypto';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { EXPIRY_WARNING_MS } from '../../shared/constants';
import { unwrap } from '../cli/command';
import { cli } from '../cli/testing/run';
import { Credentials } from './credentials';
import { type Bundle, bundleFolder, loadBundle, readExpiry, siteFileIn } from './load';

const HOUR_MS = 60 * 60 * 1000;

let folder: string;
let now: number;
let logLines: string[];
let bundle: Bundle;
let credentials: Credentials;
beforeEach(async () => {
  folder = await mkdtemp(path.join(os.tmpdir(), 'qk-credentials-'));
  expect(await cli('site', 'create', folder, '--site', 'one', '--kiosks', '1')).toMatchObject({ status: 0 });
  bundle = unwrap(await loadBundle(folder, 1));
  now = Date.now();
  logLines = [];
  const uid = /OU=(\w+)/.exec(new X509Certificate(bundle.ca).subject)![1]!;
  credentials = new Credentials(
    { sitePath: siteFileIn(folder), kiosk: 1, uid, now: () => now, log: (line) => logLines.push(line) },
    bundle,
  );
});
afterEach(() => rm(folder, { recursive: true, force: true }));

describe("a kiosk's certificate", () => {
  it('is warned about once a day from 45 days before it expires, and after that', async () => {
    const expiry = readExpiry(bundle);
    now = expiry - EXPIRY_WARNING_MS - HOUR_MS;
    await credentials.reloadIfRenewed();
    expect([credentials.view, logLines]).toEqual([{ expiresAt: expiry, state: 'good' }, []]);
    now = expiry - EXPIRY_WARNING_MS + HOUR_MS;
    for (let hour = 0; hour < 48; hour += 1) {
      await credentials.reloadIfRenewed();
      now += HOUR_MS;
    }
    expect(credentials.view.state).toBe('soon');
    expect(logLines).toHaveLength(2);
    expect(logLines[0]).toMatch(
      /^the certificate of kiosk 1 expires on 20\d\d-\d\d-\d\d, .*renew it where the site was made: npm run site -- renew <folder> --kiosk 1;/,
    );
    now = expiry;
    await credentials.reloadIfRenewed();
    expect(credentials.view.state).toBe('expired');
    expect(logLines.at(-1)).toMatch(/^the certificate of kiosk 1 expired on /);
  });

  it('is replaced by a new valid bundle; an incomplete or wrong one is ignored', async () => {
    expect(await credentials.reloadIfRenewed()).toBeNull();
    const certificateFile = path.join(bundleFolder(folder, 1), 'kiosk.crt');
    expect(await cli('site', 'renew', folder)).toMatchObject({ status: 0 });
    const renewedBundle = unwrap(await loadBundle(folder, 1));
    // Simulate a half-copied bundle: the new key with the old certificate.
    await writeFile(certificateFile, bundle.cert);
    expect(await credentials.reloadIfRenewed()).toBeNull();
    await writeFile(certificateFile, 'nothing');
    expect(await credentials.reloadIfRenewed()).toBeNull();
    expect(credentials.bundle).toEqual(bundle);
    await writeFile(certificateFile, renewedBundle.cert);
    expect(await credentials.reloadIfRenewed()).toEqual(renewedBundle);
    expect(logLines.at(-1)).toMatch(/^the certificate of kiosk 1 was renewed: it is good until 20/);
    expect(await credentials.reloadIfRenewed()).toBeNull();
  });
});
