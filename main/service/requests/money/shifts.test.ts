import { expect, it } from 'vitest';
import { fakeLookUps } from '../../../core/engine/testing/lookUps';
import { applyOne, bootstrapSite } from '../../../core/tickets/fixtures';
import type { HandlerDeps } from '../handler';
import { createTypedKiosk } from '../testing/typedKiosk';
import { shift } from './shifts';

it('an unpaid card sale keeps this kiosk’s shift open, and no other', () => {
  const shop = bootstrapSite();
  for (const kiosk of [1, 2]) applyOne(shop, { op: 'shift', kiosk, action: { kind: 'open', float: 0 } });
  const close = (number: number | undefined, hasOpenSale: boolean) =>
    shift.build(
      { op: 'shift', action: { kind: 'close', counted: 0, shift: number } },
      { requestId: 'a', kiosk: 1, clerk: 'ann', issued: 0, at: 0 },
      { engine: { shop, ...fakeLookUps(shop) }, self: { id: 1 }, cards: { hasOpenSale } } as unknown as HandlerDeps,
    );
  for (const number of [undefined, 1]) {
    expect(close(number, true)).toMatchObject({ ok: false, said: { code: 'card_open' } });
    expect(close(number, false)).toMatchObject({ action: { kind: 'close', shift: 1 } });
  }
  expect(close(2, true)).toMatchObject({ action: { kind: 'close', shift: 2 } });
});

it.each(['float 20', 'close 20', 'in 5 --reason change', 'out 5 --reason bank', 'open 20'])(
  '`shift %s` with an id that was printed at another kiosk does not go to this kiosk’s drawer',
  async (words) => {
    const shop = bootstrapSite();
    const opens = words.startsWith('open');
    for (const kiosk of opens ? [] : [1, 2]) applyOne(shop, { op: 'shift', kiosk, action: { kind: 'open', float: 1_000 } });
    const { type, commands } = createTypedKiosk(shop);
    const repeat = `shift ${words} --id c-0123456789ab:1`;
    expect(await type(repeat)).toMatchObject({ said: { code: 'repeat_needs_shift' }, mayBeRepeat: true });
    expect(commands).toEqual([]);
    if (!opens) for (const line of [`${repeat} --shift 2`, repeat]) expect(await type(line)).toMatchObject({ ok: true, shift: 2 });
    expect(await type(`shift ${words} --id mine`)).toMatchObject({ ok: true, shift: 1 });
  },
);
