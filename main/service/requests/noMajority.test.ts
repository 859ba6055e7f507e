import { expect, it } from 'vitest';
import type { NotSelling } from '../../../shared/api/service';
import { NO_SITE } from '../../../shared/i18n/formatters';
import { formatNotSelling, localized, messageFields } from '../../../shared/i18n/messages';
import { AWAY, createSite } from '../../../shared/readiness/fixtures';
import { formatResponse } from '../../io/client/format';
import { addCause } from './noMajority';

const KIOSKS = createSite([AWAY, AWAY, {}]).kiosks;

function refuse(notSellingCause: NotSelling, fields = messageFields('unable', 'sold', notSellingCause, 3), unplugged = [1, 2]) {
  const view = { kiosks: KIOSKS, notSellingCause, reason: formatNotSelling(notSellingCause, 3) };
  return addCause({ ok: false, op: 'buy', reason: 'no_majority', ...fields }, view, unplugged);
}

it.each<NotSelling>([
  { kind: 'removed' },
  { kind: 'stolen' },
  { kind: 'fetching', have: 1, of: 2 },
  { kind: 'linkError', said: localized('unplugged') },
  { kind: 'linkError', said: localized('unplugged_from', '1 2') },
  { kind: 'linkError', said: localized('port_taken', 7403) },
  { kind: 'problem', said: localized('own_vote_replaced', 3) },
  { kind: 'disagreement', said: localized('founder_of_other_site', 2) },
])('a refusal names its cause once, whether or not the kiosk has a reserve: %j', (why) => {
  const cause = formatNotSelling(why, 3);
  for (const refusal of [refuse(why), refuse(why, messageFields('no_reserve_here', 'Gala'))]) {
    expect([refusal.silentKiosks, refusal.cause]).toEqual([undefined, cause]);
    expect(formatResponse(refusal, NO_SITE).replace(/\s+/g, ' ').split(cause)).toHaveLength(2);
  }
});

it('a kiosk that only misses the others blames their silence', () => {
  const refusal = refuse({ kind: 'no_majority', reached: 1, members: 3 });
  expect([refusal.silentKiosks, refusal.cause]).toEqual([[1, 2], undefined]);
});

it('a cut link does not hide that other kiosks are silent', () => {
  const refusal = refuse({ kind: 'linkError', said: localized('unplugged_from', '2') }, undefined, [2]);
  expect(refusal).toMatchObject({ silentKiosks: [1], cause: expect.stringContaining('unplugged from kiosk 2') });
});
