import { expect, it } from 'vitest';
import type { VoidRequest } from '../../../../shared/commands/sales/void.format';
import { batch, bootstrapSite, buy, event, offlineSale } from '../../../core/tickets/fixtures';
import type { HandlerDeps } from '../handler';
import { voidSale } from './refund';

it('refunds a sale whose id two logs have printed only if the request names its tickets or its amount', async () => {
  const shop = bootstrapSite(event('match', 10));
  const { items: _, ...base } = buy('import', '1 match');
  shop.apply(2, batch({ ...buy('here', '1 match'), secret: 7 }));
  shop.apply(3, batch({ ...base, op: 'import', sale: { ...offlineSale('2.1', [1, 2]), secret: 8 } }));
  const deps = { engine: { shop }, cards: { findObstacle: () => null } } as unknown as HandlerDeps;
  const check = (fields: Partial<VoidRequest>) => voidSale.check!({ op: 'void', sale: '2.1', ...fields }, base, deps);
  expect(await check({})).toMatchObject({ ok: false, message: expect.stringContaining('sales 2-1 and 2-10000000008') });
  for (const fields of [{ sale: '2.10000000008' }, { tickets: [{ number: 1 }] }, { expects: { cash: 1, card: 0 } }])
    expect(await check(fields)).toBeNull();
});
