// @slow: it runs for seconds.

import { readdir, readFile, rm, writeFile } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { beforeEach, expect, it, vi } from 'vitest';
import { pickVenueSettings } from '../../../../shared/domain/site/site';
import { tempPath } from '../../../../shared/testing/folder';
import { bootstrapSchema } from '../../../core/formats/values';
import { ShopState } from '../../../core/tickets';
import { bootstrap } from '../../../core/tickets/fixtures';
import { isLoopback } from '../../../io/mesh/addresses';
import { hashResetCode } from '../../../io/site/backupCode';
import { readInstallation, readStartOverRequest, requestStartOver } from '../../../io/site/installation';
import { loadSite } from '../../../io/site/load';
import { verifyPin } from '../../../service/signIn/pins';
import { ASSISTANT_CASES } from '../../routes/testing/routeCases';
import { type AssistantDeps, createAssistantRoutes } from './assistantRoutes';
import { findOwnAddress } from './newSite';

const NEW_SITE = ASSISTANT_CASES.createSite.validArgument;
const OUT_OF_ORDER = { said: { code: 'setup_out_of_order' } };

/** The host that answers a search, and whether this machine announces a site. */
const network = vi.hoisted(() => ({ host: null as string | null, isAnnouncing: false }));
vi.mock('../../../io/mesh/discovery', () => ({
  findOtherMachine: async () => network.host,
  Discovery: class {
    constructor() {
      network.isAnnouncing = true;
    }
    close() {
      network.isAnnouncing = false;
    }
  },
}));

let home: string;
let routes: ReturnType<typeof createAssistantRoutes>;
beforeEach(() => {
  home = tempPath();
  network.host = null;
  vi.stubEnv('QUORUM_HOME', home);
  routes = createAssistantRoutes({
    drivers: { receipt: { spooler: { settings: [] } } },
    onFinish() {},
    log() {},
  } as unknown as AssistantDeps);
});

it('*Back* ends a request to start over, and changes nothing else', async () => {
  await routes.createSite.handle(NEW_SITE);
  const installation = await readInstallation();
  await requestStartOver('de');
  const onFinish = vi.fn();
  const deps = { drivers: { receipt: {} }, startOver: { language: 'de', data: null }, onFinish } as unknown as AssistantDeps;
  await createAssistantRoutes(deps).cancelStartOver.handle();
  expect([await readStartOverRequest(), await readInstallation(), onFinish.mock.calls.length]).toEqual([null, installation, 1]);
});

it('a new site has its manager from the first entry of its log, and neither the PIN nor the reset code is in a file', async () => {
  await routes.createSite.handle(NEW_SITE);
  const loaded = await loadSite(path.join(home, 'arena', 'site.json'));
  if (!loaded.ok) throw new Error(loaded.message);
  const { events, manager, uid } = loaded.value;
  const shop = new ShopState();
  shop.apply(1, bootstrapSchema.parse({ ...bootstrap(), uid, locality: pickVenueSettings(loaded.value), events, manager }));
  expect([...shop.clerks.values()]).toMatchObject([{ id: 'mia', active: true, permissions: expect.arrayContaining(['clerks', 'kiosks']) }]);
  const { pin } = NEW_SITE.site.manager;
  expect(await verifyPin(pin, shop.clerks.get('mia')!.pin)).toBe(true);
  const resetCode = (await routes.setupState.handle()).finished!.sheet.resetCode!;
  expect(shop.resetCodeHash).toBe(hashResetCode(resetCode));
  for (const entry of await readdir(home, { recursive: true, withFileTypes: true }))
    if (entry.isFile())
      expect(await readFile(path.join(entry.parentPath, entry.name), 'latin1')).not.toMatch(
        new RegExp(`${pin}|${resetCode.replaceAll('-', '-?')}`),
      );
});

it('creates one site, however often it is asked, and a reloaded page gets the same sheet', async () => {
  expect(() => routes.startSelling.handle()).toThrow();
  const first = routes.createSite.handle(NEW_SITE);
  await expect(routes.createSite.handle(NEW_SITE)).rejects.toMatchObject(OUT_OF_ORDER);
  await first;
  const { finished } = await routes.setupState.handle();
  expect(finished?.sheet).toMatchObject({ site: 'Arena', fingerprint: expect.stringMatching(/^(\w{4}-){5}\w{4}$/) });
  await expect(routes.createSite.handle(NEW_SITE)).rejects.toMatchObject(OUT_OF_ORDER);
  expect((await routes.setupState.handle()).finished).toEqual(finished);
});

it('creates a second site on a network only on purpose, and announces it until its kiosk starts', async () => {
  network.host = '10.0.0.7';
  await expect(routes.createSite.handle(NEW_SITE)).rejects.toMatchObject({ said: { code: 'site_exists', values: ['10.0.0.7'] } });
  expect([await readInstallation(), network.isAnnouncing]).toEqual([{ ok: true, value: null }, false]);
  await routes.createSite.handle({ ...NEW_SITE, isSeparate: true });
  expect(network.isAnnouncing).toBe(true);
  routes.startSelling.handle();
  expect(network.isAnnouncing).toBe(false);
});

it('stays on the first screen if the disk refuses, and can try again', async () => {
  await writeFile(path.join(home, 'file'), '');
  vi.stubEnv('QUORUM_HOME', path.join(home, 'file', 'home'));
  await expect(routes.createSite.handle(NEW_SITE)).rejects.toMatchObject({ said: { code: 'setup_unwritable' } });
  await rm(path.join(home, 'file'));
  expect(await readInstallation()).toEqual({ ok: true, value: null });
  await routes.createSite.handle(NEW_SITE);
  expect(await readInstallation()).toMatchObject({ value: { site: 'arena', kiosk: 1 } });
});

it('gives a machine without a network no loopback address, which would hide it from later kiosks', async () => {
  vi.spyOn(os, 'networkInterfaces').mockReturnValue({});
  expect(isLoopback((await findOwnAddress()).host)).toBe(false);
});
