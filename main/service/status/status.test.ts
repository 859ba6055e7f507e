import { expect, it, vi } from 'vitest';
import { localized, toEnglish } from '../../../shared/i18n/messages';
import { VENUE_SETTINGS } from '../../../shared/testing/venue';
import { ShopState } from '../../core/tickets';
import { checkCurrency, Status } from './status';

it('reports that it does not sell if it reaches the leader but is blocked', () => {
  const announce = vi.fn();
  const ledger = { unreportedSales: () => [], unreportedCommands: () => [] };
  const blocked = { canPropose: true, isOnline: true, sellingMode: 'barred', otherLog: localized('other_log_sells', 2) };
  const deps = {
    engine: { ...blocked, shop: new ShopState(), ledger, config: { dataFolder: '.' } },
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

it('warns of a missing link once it has been missing for ten seconds without a break', () => {
  let [now, isLinked] = [60_000, false];
  const log = vi.fn();
  const view = () => ({
    members: [{ node: 1 }, { node: 2 }, { node: 3 }],
    faults: [],
    clockDispute: null,
    canPropose: true,
    peers: [{ node: 2, isReachable: true, reaches: [1, 3] }, ...(isLinked ? [{ node: 3, isReachable: true }] : [])],
  });
  const engine = {
    shop: new ShopState(),
    config: {},
    otherLog: null,
    restoredAt: null,
    lostReserve: null,
    trust: { dissenters: [] },
    findFenceReason: () => null,
  };
  const deps = {
    self: { id: 1 },
    engine,
    driver: { now: () => now, view, engine },
    files: { site: VENUE_SETTINGS, keyring: { keys: [] }, isKeyringSaved: true },
    links: { addresses: new Map(), reports: new Map(), isUnpluggedFrom: () => false },
    feed: { scheduleUpdate: vi.fn() },
    log,
  };
  const status = new Status(deps as never, { updater: {}, outbox: { warning: null } } as never);
  const tickAfter = (ms: number, hasLink: boolean) => {
    [now, isLinked] = [now + ms, hasLink];
    status.tick();
  };
  tickAfter(0, false);
  tickAfter(9_000, true);
  tickAfter(1_000, false);
  tickAfter(9_999, false);
  expect(log).not.toHaveBeenCalled();
  tickAfter(1, false);
  expect(log.mock.calls).toEqual([[`warning: ${toEnglish(localized('link_missing', 3))}`]]);
});

it('warns of a site file whose currency differs from the log’s', () => {
  expect(checkCurrency(VENUE_SETTINGS, null)).toBeNull();
  expect(checkCurrency(VENUE_SETTINGS, { ...VENUE_SETTINGS, place: 'Corrected', timeZone: 'Asia/Tokyo' })).toBeNull();
  const warning = checkCurrency({ ...VENUE_SETTINGS, currency: 'JPY', timeZone: 'Asia/Tokyo' }, VENUE_SETTINGS);
  expect(toEnglish(warning!)).toBe("this kiosk's site file says JPY, but the site uses USD: replace the file with the site's");
});
