import type { EmergencySheet } from '../../../shared/api/backups';
import type { KioskId } from '../../../shared/ballot';
import type { SiteFile } from '../../../shared/domain/site';
import { formatNumericDate } from '../../../shared/i18n/formatters';
import type { Keyring } from './keyring';
import { formatFingerprint } from './keys';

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
