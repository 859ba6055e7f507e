import { mkdtemp, rm, symlink, writeFile } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { localized } from '../../../shared/i18n/messages';
import { cli } from '../../cli/testing/run';
import { writeInstallation } from '../../site/installation';
import { createFailureRouter } from './failureRoutes';

let home: string;
beforeEach(async () => {
  home = await mkdtemp(path.join(os.tmpdir(), 'qk-failure-'));
  vi.stubEnv('QUORUM_HOME', home);
  await cli('site', 'create', path.join(home, 'one'), '--site', 'one', '--kiosks', '1');
  const choices = { kioskMode: false, startAtLogin: false, language: null, printsAtOnce: false };
  await writeInstallation({ version: 2, site: 'one', kiosk: 1, ...choices, metrics: null });
});
afterEach(async () => {
  vi.unstubAllEnvs();
  await rm(home, { recursive: true, force: true });
});

// Windows needs a privilege to create symbolic links.
it
  .skipIf(process.platform === 'win32')
  .each(['installed.json', 'one/site.json', 'one/keys/kiosk-1/keys.json', 'one/keys/kiosk-1/keyring.json'])(
  "offers to set up again if %s is damaged, but not if it can't be read",
  async (name) => {
    const file = path.join(home, name);
    const isOffered = () => createFailureRouter(localized('foreign_page'), () => {})('maySetUpAgain', undefined);
    await writeFile(file, '{');
    expect(await isOffered()).toEqual({ ok: true, value: true });
    // A link to itself causes a read error even for root.
    await rm(file);
    await symlink(file, file);
    expect(await isOffered()).toEqual({ ok: true, value: false });
  },
);
