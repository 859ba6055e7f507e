import { expect, it } from 'vitest';
import type { Permission } from '../../shared/constants';
import { said } from '../../shared/said';
import { LOCALITY } from '../../shared/testing/locality';
import { Tickets } from '../tickets';
import { event, founding } from '../tickets/fixtures';
import { Hours } from './hours';
import { Reports } from './reports';
import { SalesTotals } from './salesTotals';

/** The reports for a clerk with these permissions. */
function reportsFor(...permissions: readonly Permission[]): Reports {
  const tickets = new Tickets();
  tickets.apply(1, founding(event('match', 10)));
  return new Reports({
    session: { may: (permission) => permissions.includes(permission) },
    tickets: () => tickets,
    history: { range: async () => [] },
    salesTotals: new SalesTotals({ tickets: () => tickets, hours: new Hours(() => 'UTC'), kioskName: String }),
    readCode: () => ({ ok: false, why: said('code_unreadable') }),
    site: 'test',
    locality: () => LOCALITY,
  });
}

const exports = [{ what: 'sales', query: {} }, { what: 'report', query: {} }, { what: 'shifts' }] as const;

it('only clerks who may sell or see reports can search sales', async () => {
  for (const permission of ['sell', 'reports'] as const)
    expect(await reportsFor(permission).search({ limit: 1 })).toMatchObject({ sales: [], next: null });
  await expect(reportsFor('void', 'clerks').search({ limit: 1 })).rejects.toThrow('sign in to search sales');
});

it('only clerks who may see reports get reports, shifts and exported files', async () => {
  const allowed = reportsFor('reports');
  expect(await allowed.report({})).toMatchObject({ totals: { sales: 0 } });
  expect(allowed.shifts(null, 9)).toEqual([]);
  for (const query of exports) expect((await allowed.exportCsv(query, 'en')).rows).toBeGreaterThanOrEqual(0);
  const refused = reportsFor('sell', 'void', 'clerks');
  await expect(refused.report({})).rejects.toThrow('permission to view reports');
  expect(() => refused.shifts(null, 9)).toThrow('permission to view reports');
  for (const query of exports) await expect(refused.exportCsv(query, 'en')).rejects.toThrow('permission to view reports');
});
