/** Scenarios about groups and guest lists at the gate. The reference model watches each. */

import type { Command } from '../../../shared/commands';
import type { Value } from '../../core/formats/values';
import { ShopState } from '../../core/tickets';
import { batch, bootstrap, buy, event, type PartialCommand } from '../../core/tickets/fixtures';
import { fakeDigests, fakeList } from '../../core/tickets/testing/lists';
import { Model } from '../../core/tickets/testing/model';

const SCAN = { op: 'admit', action: 'in', event: 'match', gate: 'match' } as const;

function openSite() {
  const [shop, model] = [new ShopState(), new Model()];
  const apply = (value: Value) => model.check(shop.applied + 1, value, shop.apply(shop.applied + 1, value));
  apply(bootstrap({ ...event('match', 5), reentry: true }));
  return (fields: PartialCommand) =>
    apply(batch({ kiosk: 1, clerk: 'ann', issued: shop.applied, at: 0, requestId: `r${shop.applied}`, ...fields } as Command));
}

/** Two of a sale's four guests come in by count. One leaves with ticket 3, and the holder of ticket 1 comes, and then a copy. */
export function admitByCount(): void {
  const execute = openSite();
  execute(buy('class', '4 match'));
  const [tickets, spares] = [
    [{ number: 1 }, { number: 2 }],
    [{ number: 3 }, { number: 4 }],
  ];
  execute({ ...SCAN, sale: '2.1', number: 1, manual: true, group: { tickets, spares, count: 2, byCount: true } });
  execute({ ...SCAN, sale: '2.1', number: 3, action: 'out' });
  for (const number of [1, 1, 2, 4]) execute({ ...SCAN, sale: '2.1', number });
}

/** A used and an unused code leave their list, and are said to be on another. Then the list is replaced, and the rest is sold. */
export function admitThroughOtherList(): void {
  const execute = openSite();
  const [old, next] = [fakeList('a', 'Presale'), fakeList('b', 'Presale')];
  const settings = { events: ['match'], takesPlaces: true };
  const importCodes = (list: typeof old, codes: readonly number[]) => {
    execute({ ...list, action: { kind: 'stage', draft: 'one', isFirst: true, digests: fakeDigests(codes) } });
    execute({ ...list, action: { kind: 'change', ...settings, draft: { id: 'one', count: codes.length } } });
  };
  execute({ ...old, action: { kind: 'create', ...settings } });
  importCodes(old, [1, 2, 3]);
  for (const number of [1, 3]) execute({ ...SCAN, list: old.list, number });
  importCodes(old, [3]);
  for (const number of [1, 2]) execute({ ...SCAN, list: old.list, number, onOtherList: true });
  execute({ ...next, action: { kind: 'create', ...settings, replaces: old.list } });
  importCodes(next, [3]);
  execute(buy('rest', '3 match'));
}
