import { expect, it, vi } from 'vitest';
import type { BuyCommand } from '../../../../shared/commands/sales/buy.format';
import { PendingRequest } from '../../../core/engine/proposals/pendingRequest';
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

it('a retry of a pending card sale keeps its payment and its price, unless it names another payment', async () => {
  const shop = bootstrapSite(event('match', 10));
  const first: BuyCommand = { ...order('sale', '2 match/child'), payment: { kind: 'card' }, expects: 1_000 };
  const pending = new PendingRequest(first);
  pending.kept = { command: first, place: 'journal' };
  const deps = {
    engine: { shop, ...fakeLookUps(shop, undefined, new Map([['sale', pending]])) },
    submitter: { checkReady: async () => null, buildShiftField: () => ({}) },
  };
  const build = (requestId: string, fields: object = {}) =>
    buy.build({ op: 'buy', items: [{ n: 2 }], ...fields }, { requestId, kiosk: 1, clerk: 'ann', issued: 0, at: 0 }, deps as never);
  expect(await build('sale')).toMatchObject({ items: first.items, payment: { kind: 'card' }, expects: 1_000 });
  expect(await build('sale', { payment: { kind: 'cash' } })).toMatchObject({ payment: { kind: 'cash' } });
  expect(await build('another')).not.toHaveProperty('payment');
});
