import { expect, it, vi } from 'vitest';
import { localized, toEnglish } from '../../shared/i18n/messages';
import { LOCALITY } from '../../shared/testing/locality';
import { Tickets } from '../tickets';
import { checkLocality, Status } from './status';

it('reports that it does not sell if it reaches the leader but is blocked', () => {
  const announce = vi.fn();
  const ledger = { unreportedSales: () => [], unreportedCommands: () => [] };
  const blocked = { canPropose: true, online: false, problem: localized('lost_kiosk_runs', 2) };
  const deps = {
    engine: { ...blocked, tickets: new Tickets(), escrow: { ledger }, config: { dataFolder: '.' } },
    driver: { view: () => ({ clockOffMs: 0, diskMs: 0, members: [] }) },
    history: { firstSlot: 1 },
    backups: { state: { target: null } },
    links: { reports: { announce } },
  };
  new Status(deps as never, null as never).announce();
  expect(announce).toHaveBeenCalledWith(expect.objectContaining({ isSelling: false }));
});

it('warns of a site file that differs from the log', () => {
  expect(checkLocality(LOCALITY, null)).toBeNull();
  expect(checkLocality(LOCALITY, { ...LOCALITY })).toBeNull();
  const warning = checkLocality({ ...LOCALITY, currency: 'JPY', timeZone: 'Asia/Tokyo' }, LOCALITY);
  expect(toEnglish(warning!)).toBe(
    "this kiosk's site file says JPY, Asia/Tokyo, but the site uses USD, America/Los_Angeles: replace the file with the site's",
  );
});
