import { expect, it } from 'vitest';
import { toEnglish } from '../../shared/i18n/messages';
import { LOCALITY } from '../../shared/testing/locality';
import { localityWarning } from './status';

it('warns of a site file that differs from the log', () => {
  expect(localityWarning(LOCALITY, null)).toBeNull();
  expect(localityWarning(LOCALITY, { ...LOCALITY })).toBeNull();
  const warning = localityWarning({ ...LOCALITY, currency: 'JPY', timeZone: 'Asia/Tokyo' }, LOCALITY);
  expect(toEnglish(warning!)).toBe(
    "this kiosk's site file says JPY, Asia/Tokyo, but the site uses USD, America/Los_Angeles: replace the file with the site's",
  );
});
