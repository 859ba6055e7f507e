import { expect, it, vi } from 'vitest';
import type { BuyCommand } from '../../../../shared/commands/buy';
import { fakeLookUps } from '../../../core/engine/testing/lookUps';
import { bootstrapSite, event, buy as order } from '../../../core/tickets/fixtures';
import { tryAgain } from '../../outbox/attempt';
import { buy } from './buy';

it.each([
  { isRestored: true, isUpToDate: false, sends: 0 },
  { isRestored: true, isUpToDate: true, sends: 1 },
  { isRestored: false, isUpToDate: false, sends: 1 },
])('sends a sale from before a restart only once it knows the whole log: %j', async ({ isRestored, isUpToDate, sends }) => {
  const command = order('sale', '2 match') as BuyCommand;
  const send = vi.fn(async () => tryAgain(command));
  const deps = {
    engine: fakeLookUps(bootstrapSite()),
    submitter: { check: async () => null, send },
    driver: { confirm: async () => isUpToDate },
  };
  expect(await buy.resume!(command, deps as never, { isRestored })).toMatchObject({ kind: 'try-again' });
  expect(send).toHaveBeenCalledTimes(sends);
});
