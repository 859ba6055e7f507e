// @slow: it runs for seconds.

import { rm, symlink, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { beforeEach, expect, it, vi } from 'vitest';
import { DATA_FORMAT } from '../../../../shared/constants';
import { localized } from '../../../../shared/i18n/messages';
import { tempPath } from '../../../../shared/testing/folder';
import { readInstallation, writeInstallation } from '../../../io/site/installation';
import { readSiteFiles } from '../../../io/site/siteFiles';
import { cli } from '../../cli/testing/run';
import { createFailureRouter } from './failureRoutes';

let home: string;
beforeEach(async () => {
  home = tempPath();
  vi.stubEnv('QUORUM_HOME', home);
  await cli('site', 'create', path.join(home, 'one'), '--site', 'one', '--kiosks', '1');
  const choices = { kioskMode: false, startAtLogin: false, language: 'de', printsAtOnce: false } as const;
  await writeInstallation({ version: DATA_FORMAT, site: 'one', kiosk: 1, ...choices, metrics: null });
});

// Windows needs a privilege to create symbolic links.
it
  .skipIf(process.platform === 'win32')
  .each(['installed.json', 'one/site.json', 'one/keys/kiosk-1/keys.json', 'one/keys/kiosk-1/keyring.json'])(
  "offers to start over if %s is damaged, but not if it can't be read",
  async (name) => {
    const file = path.join(home, name);
    const isOffered = () => createFailureRouter(localized('foreign_page'), () => {})('mayStartOver', undefined);
    const readFiles = async () => {
      const installation = await readInstallation();
      return installation.ok ? readSiteFiles(path.join(home, 'one', 'site.json'), 1) : installation;
    };
    await writeFile(file, '{');
    expect(await readFiles()).toMatchObject({ said: localized('setup_damaged', file) });
    expect(await isOffered()).toEqual({ ok: true, value: true });
    // A link to itself causes a read error even for root.
    await rm(file);
    await symlink(file, file);
    expect(await readFiles()).toMatchObject({ said: localized('file_failed', 'load', file, 'ELOOP') });
    expect(await isOffered()).toEqual({ ok: true, value: false });
  },
);

it.each(['site.json', 'keys/kiosk-1/keys.json'])('can say in any language that %s is missing', async (name) => {
  const file = path.join(home, 'one', name);
  await rm(file);
  expect(await readSiteFiles(path.join(home, 'one', 'site.json'), 1)).toMatchObject({ said: localized('setup_damaged', file) });
});

it('gives the page the language that was chosen at the setup', async () => {
  const router = createFailureRouter(localized('foreign_page'), () => {});
  expect(await router('settings', undefined)).toMatchObject({ value: { language: 'de' } });
});
