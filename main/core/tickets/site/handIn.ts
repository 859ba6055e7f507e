/** What a hand-in does with the site's settings, members, keys and versions. */
import { isTimeZone } from '../../../../shared/domain/site/region';
import type { VenueSettings } from '../../../../shared/domain/site/site';
import { localized } from '../../../../shared/i18n/messages';
import type { Nested, SubjectTable } from '../handIn/row';
import type { ShopReader } from '../shopReader';

export const SITE = {
  version: 'never',
  updates: 'never',
  membership: 'never',
  logTags: 'never',
  epochs: 'never',
  // An unknown key comes with a sale, but only as left behind, so that it can verify tickets.
  roster: 'never',
  locality: {
    each: (shop) => [shop.venueSettings!],
    rows: {
      currency: 'never',
      place: {
        kind: 'venue',
        read: ({ place, timeZone, region }) => [{ value: { place, timeZone, region } }],
        describe: ({ value }) => localized('lost_venue', value.place, value.timeZone, value.region),
        judge(fact, comparing) {
          const verdict = comparing.weigh(fact);
          return verdict === 'entered' && !isTimeZone(fact.value.timeZone) ? 'refused' : verdict;
        },
      },
      timeZone: 'in venue',
      region: 'in venue',
      ticketLine: {
        kind: 'ticketLine',
        read: ({ ticketLine }) => [{ value: ticketLine || null }],
        describe: ({ value }) => localized('lost_ticket_line', value ?? ''),
      },
    },
  } satisfies Nested<ShopReader, VenueSettings>,
} satisfies SubjectTable;
