import { expect, it, vi } from 'vitest';
import { localized, toEnglish } from '../../../shared/i18n/messages';
import { VENUE_SETTINGS } from '../../../shared/testing/venue';
import { ShopState } from '../../core/tickets';
import { checkCurrency, Status } from './status';

it('reports that it does not sell if it reaches the leader but is blocked', () => {
  const announce = vi.fn();
  const ledger = { unreportedSales: () => [], unreportedCommands: () => [] };
  const blocked = { canPropose: true, isOnline: true, otherLog: localized('other_log_sells', 2) };
  const deps = {
    engine: { ...blocked, shop: new ShopState(), escrow: { ledger }, config: { dataFolder: '.' } },
    driver: { now: () => 0, view: () => ({ clockOffMs: 0, diskDelayMs: 0, members: [] }) },
    files: { site: VENUE_SETTINGS },
    history: { firstSlot: 1 },
    backups: { state: { target: null } },
    incidents: { report: () => ({ rows: [], marks: [] }) },
    links: { reports: { announce }, listKeys: { ids: [] } },
  };
  new Status(deps as never, { oldLedgers: { unreportedCount: 0 }, updater: { view: () => ({ installed: null }) } } as never).announce();
  expect(announce).toHaveBeenCalledWith(expect.objectContaining({ isSelling: false }));
});

it('warns of a site file whose currency differs from the log’s', () => {
  expect(checkCurrency(VENUE_SETTINGS, null)).toBeNull();
  expect(checkCurrency(VENUE_SETTINGS, { ...VENUE_SETTINGS, place: 'Corrected', timeZone: 'Asia/Tokyo' })).toBeNull();
  const warning = checkCurrency({ ...VENUE_SETTINGS, currency: 'JPY', timeZone: 'Asia/Tokyo' }, VENUE_SETTINGS);
  expect(toEnglish(warning!)).toBe("this kiosk's site file says JPY, but the site uses USD: replace the file with the site's");
});
