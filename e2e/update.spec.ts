import { mkdir } from 'node:fs/promises';
import path from 'node:path';
import { RELEASES, RELEASES_FOLDER, SAMPLE_KIOSK, unpackSample } from '../main/app/kiosk/testing/releases';
import { PERMISSIONS } from '../shared/constants';
import { Cluster, expect, test } from './harness/cluster';
import { call } from './helpers/api';
import { finishFlow, flowDialog, openFlowFromNotice, tapInFlow } from './helpers/flows';

/** The nightly run has the whole update, with packages (packages/update.ts). */

const PIN = '4711';

// biome-ignore lint/correctness/noEmptyPattern: Playwright reads which fixtures are wanted from this pattern.
test('on the data of an earlier release, a manager is asked to finish the update, which makes a backup', async ({}, info) => {
  const site = new Cluster();
  try {
    await unpackSample(path.join(RELEASES_FOLDER, RELEASES[0]!), site);
    const { page } = await site.open(SAMPLE_KIOSK);
    const target = path.join(site.folder, 'stick');
    await mkdir(target);
    await site.waitUntilSelling(SAMPLE_KIOSK);
    await site.askUntilOk(SAMPLE_KIOSK, { op: 'backups', target });
    const manager = { target: 'updater', name: 'Uma', pin: PIN, permissions: [...PERMISSIONS] };
    await site.askUntilOk(SAMPLE_KIOSK, { op: 'clerk', action: { kind: 'add', ...manager } });
    await call(page, 'signIn', { clerk: manager.target, pin: PIN });
    await openFlowFromNotice(page, 'Finish the update', PIN);
    await expect(flowDialog(page)).toContainText('can’t be put back');
    await tapInFlow(page, 'Back up and finish');
    await finishFlow(page, 'The update is finished');
    expect(await call(page, 'view')).toMatchObject({ update: { isUnfinished: false }, backup: { lastGoodAt: expect.any(Number) } });
  } finally {
    await site.finish(info);
  }
});
