import path from 'node:path';
import type { Check } from '../../../shared/domain/findings';
import * as texts from '../../../shared/i18n/en';
import { dataFolder } from '../../site/folders';
import { loadKeys } from '../../site/keyFiles';
import { findKiosk, loadSite } from '../../site/load';
import { TimeoutError, withTimeout } from '../../timeout';
import { badCheck, checkDataFolder, checkDiskSpace, checkDiskSpeed, checkKeys, checkLedger, checkRuntime, goodCheck } from './checks';
import { checkClocks } from './clocks';
import { checkFonts } from './fonts';
import { checkAddress, checkPeer, checkPort, checkPrinters, checkStatus, fetchStatus } from './network';

/** Runs every applicable check without changing anything. If `dataPath` is null, the default data folder is checked. */
export async function runChecks(kiosk: number, siteFile: string, dataPath: string | null): Promise<readonly Check[]> {
  const checks: Check[] = [checkRuntime(process.versions.node)];
  const site = await loadSite(siteFile);
  if (!site.ok) return [...checks, badCheck('site file', site.message)];
  const self = findKiosk(site.value, siteFile, kiosk);
  if (!self.ok) return [...checks, badCheck('site file', self.message, 'name one of these')];
  checks.push(goodCheck('site file', `site ${site.value.site}`));
  const folder = path.dirname(siteFile);
  const keys = loadKeys(folder, site.value, kiosk);
  checks.push(keys.ok ? await checkKeys(folder, kiosk, keys.value.keyring) : badCheck('keys', keys.message));
  const data = dataPath ?? dataFolder(site.value.site, kiosk);
  checks.push(...(await checkStorage(data, site.value.uid, kiosk)));
  const status = await fetchStatus(data);
  checks.push(checkStatus(status, kiosk, siteFile));
  checks.push(await checkPort(site.value, self.value, keys.ok ? keys.value : null, status !== null));
  const linkedKiosks = status?.connected ?? [];
  const addressCheck = await checkAddress(site.value, self.value);
  // A wrong address is downgraded to a warning if the kiosk is nevertheless connected to other kiosks.
  checks.push(addressCheck.state === 'bad' && linkedKiosks.length > 0 ? { ...addressCheck, state: 'warning' } : addressCheck);
  const clockOffsets = new Map([[kiosk, 0]]);
  if (keys.ok) {
    const peers = site.value.kiosks.filter(({ id }) => id !== kiosk);
    const peerChecks = await Promise.all(peers.map((peer) => checkPeer(site.value, peer, keys.value)));
    for (const [index, { id }] of peers.entries()) {
      const [linkCheck, clockOffsetMs] = peerChecks[index]!;
      if (clockOffsetMs !== undefined) clockOffsets.set(id, clockOffsetMs);
      // A failed connection attempt is harmless if the peer is linked anyway, because a link needs only one of the two kiosks to dial.
      const isLinked = linkCheck.state !== 'good' && linkedKiosks.includes(id);
      checks.push(isLinked ? goodCheck(linkCheck.name, 'linked, though it cannot be called from here') : linkCheck);
    }
  }
  const clocks = [...clockOffsets].map(([id, offsetMs]) => ({ kiosk: id, time: Date.now() + offsetMs }));
  const isInDoubt = status?.checks?.some(({ what }) => what === texts.ready.clock.inDoubt);
  checks.push(...checkClocks(clocks, site.value.timeZone, isInDoubt));
  checks.push(...(await checkPrinters()), ...(await checkFonts(site.value)));
  // Add the checks that the running kiosk reports about itself. Skip clock, disk and sales, which were checked more precisely above.
  for (const check of status?.checks ?? [])
    if (!['clock', 'disk', 'sales'].includes(check.name))
      checks.push(check.name === 'printer' ? { ...check, name: 'chosen printer' } : check);
  return checks;
}

const DISK_TIMEOUT_MS = 20_000;

function checkStorage(data: string, uid: string, kiosk: number): Promise<readonly Check[]> {
  const check = async () =>
    [await checkDataFolder(data, uid, kiosk), await checkDiskSpace(data), await checkDiskSpeed(data), await checkLedger(data, uid)].filter(
      (result) => result !== null,
    );
  return withTimeout(check(), DISK_TIMEOUT_MS, `checking ${data}`).catch((error: unknown) => {
    if (!(error instanceof TimeoutError)) throw error;
    return [badCheck('disk', error.message, 'check the disk, or replace it')];
  });
}
