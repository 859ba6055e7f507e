import path from 'node:path';
import type { Check } from '../../../../shared/domain/site/findings';
import type { KioskSpec } from '../../../../shared/domain/site/site';
import { dataFolder } from '../../../io/site/folders';
import { loadKeys } from '../../../io/site/keyFiles';
import { findKiosk, loadSite } from '../../../io/site/load';
import { TimeoutError, withTimeout } from '../../../lib/timeout';
import { badCheck, checkDataFolder, checkKeys, checkLedger, checkRuntime, checkWriting, goodCheck } from './localChecks';
import { checkAddress, checkPeer, checkPort, checkStatus, fetchStatus } from './network';

/**
 * Finds out why a kiosk can't start or be reached, and changes nothing. A running kiosk adds its checks of "Ready for tonight?".
 * @param dataPath the data folder, or null for the default one
 */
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
  const answer = await fetchStatus(data);
  checks.push(checkStatus(answer, kiosk, siteFile));
  const status = answer?.ok ? answer : null;
  // A kiosk that hangs holds its port, and would be taken for another program.
  if (answer?.ok !== false) checks.push(await checkPort(site.value, self.value, keys.ok ? keys.value : null, status !== null));
  // `checkStatus` has already said whether the kiosk sells, and why not. The kiosks that it could not check are called below.
  const ownChecks = (status?.checks ?? []).filter(({ name }) => name !== 'sales' && name !== 'unchecked');
  const linkedKiosks = status?.connected ?? [];
  const addressCheck = await checkAddress(site.value, self.value);
  // A wrong address is downgraded to a warning if the kiosk is nevertheless connected to other kiosks.
  checks.push(addressCheck.state === 'bad' && linkedKiosks.length > 0 ? { ...addressCheck, state: 'warning' } : addressCheck);
  if (keys.ok) {
    const checkLink = async (peer: KioskSpec) => {
      const check = await checkPeer(site.value, peer, keys.value);
      const isLinked = linkedKiosks.includes(peer.id);
      // One call proves little. What the kiosk has found over time takes its place.
      if ((isLinked || check.state === 'good') && ownChecks.some(({ name }) => name === check.name)) return [];
      // A failed connection attempt is harmless if the peer is linked anyway, because a link needs only one of the two kiosks to dial.
      return isLinked && check.state !== 'good' ? goodCheck(check.name, 'linked, though a new call from here is slow or fails') : check;
    };
    checks.push(...(await Promise.all(site.value.kiosks.filter(({ id }) => id !== kiosk).map(checkLink))).flat());
  }
  return [...checks, ...ownChecks];
}

const DISK_TIMEOUT_MS = 20_000;

function checkStorage(data: string, uid: string, kiosk: number): Promise<readonly Check[]> {
  const check = async () =>
    [await checkDataFolder(data, uid, kiosk), await checkWriting(data), await checkLedger(data, uid)].filter((result) => result !== null);
  return withTimeout(check(), DISK_TIMEOUT_MS, `checking ${data}`).catch((error: unknown) => {
    if (!(error instanceof TimeoutError)) throw error;
    return [badCheck('disk', error.message, 'check the disk, or replace it')];
  });
}
