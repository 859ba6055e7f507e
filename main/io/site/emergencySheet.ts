import type { EmergencySheet } from '../../../shared/api/backups';
import type { KioskId } from '../../../shared/ballot';
import type { SiteFile } from '../../../shared/domain/site/site';
import { formatNumericDate } from '../../../shared/i18n/formatters';
import { loadKeys } from './keyFiles';
import type { Keyring } from './keyring';
import { formatFingerprint } from './keys';
import type { Result } from './load';

/** Builds the site's emergency sheet, dated today. The fingerprint identifies the root of this kiosk's chain of enrolments. */
export function buildEmergencySheet(
  { site, keyring, keys }: { readonly site: SiteFile; readonly keyring: Keyring; readonly keys: { readonly backupCode: string } },
  kiosk: KioskId,
  resetCode: string | null,
): EmergencySheet {
  return {
    site: site.place || site.site,
    fingerprint: formatFingerprint(site.uid, keyring.chain(kiosk).at(-1)!),
    backupCode: keys.backupCode,
    resetCode,
    date: formatNumericDate(Date.now(), site),
  };
}

/** Builds the sheet from a kiosk's keys in `siteFolder`. It has no reset code, because that is never saved. */
export function readEmergencySheet(siteFolder: string, site: SiteFile, kiosk: KioskId): Result<EmergencySheet> {
  const files = loadKeys(siteFolder, site, kiosk);
  return files.ok ? { ok: true, value: buildEmergencySheet({ site, ...files.value }, kiosk, null) } : files;
}
