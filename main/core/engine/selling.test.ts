import { expect, it } from 'vitest';
import { localized } from '../../../shared/i18n/messages';
import { assessSelling } from './selling';

const PROBLEM = localized('disk_silent', 'data');
const OTHER_LOG = localized('other_log_sells', 2);

it.each([
  ['faulty', PROBLEM, OTHER_LOG, true, false, false],
  ['barred', null, OTHER_LOG, true, false, true],
  ['barred', null, OTHER_LOG, false, false, false],
  ['online', null, null, true, false, true],
  ['offline', null, null, false, true, false],
  ['waiting', null, null, false, false, false],
])('a kiosk is %s (case %#)', (mode, problem, otherLog, hasProgress, isSellingOffline, isOnline) => {
  const guard = { problem, otherLog, mayWorkOffline: problem === null };
  expect(assessSelling(guard, { isOnline: hasProgress }, { isSellingOffline })).toEqual({ ...guard, mode, isOnline });
});
