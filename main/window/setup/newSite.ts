import type { NewSite } from '../../../shared/api/assistant';
import { type KioskSpec, siteSchema } from '../../../shared/domain/site';
import { listOwnHosts } from '../../mesh/addresses';
import { findFreePorts } from '../../pairing/joiner';
import { hashPin } from '../../requests/pins';
import { generateBackupCode } from '../../site/backupCode';
import { generateUid, type KioskFiles, pinKeys } from '../../site/create';
import { EMPTY_KEYRING } from '../../site/keyring';
import { enrolRoot, generateKeys } from '../../site/keys';

const FIRST_KIOSK = 1;
/** The host of a machine that has no network yet. Others find a kiosk by mDNS, or by the address that its invitation shows. */
const UNKNOWN_HOST = 'quorum-kiosk.local';

/** Returns the address of a site's first kiosk. It is never a loopback address, which would hide the kiosk from other machines. */
export async function findOwnAddress(): Promise<Pick<KioskSpec, 'host' | 'port'>> {
  const [port] = await findFreePorts(1);
  return { host: listOwnHosts()[0] ?? UNKNOWN_HOST, port: port! };
}

/** Makes the keys and the site file of a site of one kiosk. The manager goes into the first entry of its log. Nothing is written. */
export async function draftNewSite({ manager, ...fields }: NewSite): Promise<KioskFiles> {
  const keys = { ...generateKeys(), backupCode: generateBackupCode() };
  const site = siteSchema.parse({
    ...fields,
    uid: generateUid(),
    kiosks: [{ id: FIRST_KIOSK, name: `Kiosk ${FIRST_KIOSK}`, ...(await findOwnAddress()) }],
    members: [FIRST_KIOSK],
    manager: { ...manager, pin: await hashPin(manager.pin) },
  });
  return { site: pinKeys(site, enrolRoot(site.uid, FIRST_KIOSK, keys)), kiosk: FIRST_KIOSK, keys, keyring: EMPTY_KEYRING };
}
