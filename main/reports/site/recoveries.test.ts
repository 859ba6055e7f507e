import { expect, it } from 'vitest';
import type { LogEntryView } from '../../../shared/api/log';
import { bootstrapSite, event, recovery } from '../../core/tickets/fixtures';
import { Recoveries } from './recoveries';

it('names a restore in the report of every period from the last kept command until the restore', async () => {
  const shop = bootstrapSite(event('match', 10));
  shop.apply(2, recovery());
  const entries = [{ commands: [{ at: 150 }] }, { slot: 2, at: 350, commands: [] }] as unknown as LogEntryView[];
  const recoveries = new Recoveries({ range: async () => entries });
  const periods = [0, 100, 200, 300, 400].map((from) => recoveries.listAffecting(shop, { from, to: from + 100 }));
  expect(await Promise.all(periods)).toEqual([[], [350], [350], [350], []]);
});
