import type { NewSite } from '../../../../shared/api/assistant';
import { type KioskSpec, siteSchema } from '../../../../shared/domain/site/site';
import { listLocalIpAddresses } from '../../../io/mesh/addresses';
import { generateBackupCode, hashResetCode } from '../../../io/site/backupCode';
import { generateUid, pinKeys } from '../../../io/site/create';
import type { KioskFiles } from '../../../io/site/keyFiles';
import { EMPTY_KEYRING } from '../../../io/site/keyring';
import { enrolRoot, generateKeys } from '../../../io/site/keys';
import { findFreePorts } from '../../../maintenance/pairing/joiner';
import { hashPin } from '../../../service/signIn/pins';

const FIRST_KIOSK = 1;
/**
 * The placeholder host name for a machine with no network. Other kiosks later find the machine by mDNS or from its invitation's address.
 */
const UNKNOWN_HOST = 'quorum-kiosk.local';

/** Returns the address of a site's first kiosk. It is never a loopback address, which would hide the kiosk from other machines. */
export async function findOwnAddress(): Promise<Pick<KioskSpec, 'host' | 'port'>> {
  const [port] = await findFreePorts(1);
  return { host: listLocalIpAddresses()[0] ?? UNKNOWN_HOST, port: port! };
}

/** Generates the keys and the site file for a new site with one kiosk and one manager. It writes nothing to disk. */
export async function generateSiteFiles({ manager, kioskName, ...fields }: NewSite, resetCode: string): Promise<KioskFiles> {
  const keys = { ...generateKeys(), backupCode: generateBackupCode() };
  const site = siteSchema.parse({
    ...fields,
    uid: generateUid(),
    kiosks: [{ id: FIRST_KIOSK, name: kioskName || `Kiosk ${FIRST_KIOSK}`, ...(await findOwnAddress()) }],
    members: [FIRST_KIOSK],
    manager: { ...manager, pin: await hashPin(manager.pin), resetCodeHash: hashResetCode(resetCode) },
  });
  return { site: pinKeys(site, enrolRoot(site.uid, FIRST_KIOSK, keys)), kiosk: FIRST_KIOSK, keys, keyring: EMPTY_KEYRING };
}
