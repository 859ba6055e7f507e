import { expect, it } from 'vitest';
import { applyOne, bootstrapSite } from '../../core/tickets/fixtures';
import type { HandlerDeps } from './handler';
import { shift } from './staff';

it('an unpaid card sale keeps this kiosk’s shift open, and no other', () => {
  const shop = bootstrapSite();
  for (const kiosk of [1, 2]) applyOne(shop, { op: 'shift', kiosk, action: { kind: 'open', float: 0 } });
  const close = (number: number | undefined, hasOpenSale: boolean) =>
    shift.build(
      { op: 'shift', action: { kind: 'close', counted: 0, shift: number } },
      { requestId: 'a', kiosk: 1, clerk: 'ann', issued: 0, at: 0 },
      { engine: { shop }, self: { id: 1 }, cards: { hasOpenSale } } as HandlerDeps,
    );
  for (const number of [undefined, 1]) {
    expect(close(number, true)).toMatchObject({ ok: false, said: { code: 'card_open' } });
    expect(close(number, false)).toMatchObject({ action: { kind: 'close', shift: 1 } });
  }
  expect(close(2, true)).toMatchObject({ action: { kind: 'close', shift: 2 } });
});
