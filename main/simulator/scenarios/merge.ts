import type { Fact } from '../../../shared/domain/handIn/facts';
import { checkSigner } from '../../core/tickets';
import { applyOne, bootstrapSite, buy, event, fakeKey, recovery } from '../../core/tickets/fixtures';
import { assertRule } from '../violation';

/** A recovered site takes facts from the log that it has lost, in which kiosk 2 has replaced a ticket. */
export function mergeFacts(): void {
  const shop = bootstrapSite(event('match', 10));
  const merge = (...facts: Fact[]) => applyOne(shop, { op: 'merge', from: null, facts });
  applyOne(shop, { ...buy('first', '1 match'), secret: 7 });
  shop.apply(shop.applied + 1, { ...recovery(), keys: [fakeKey(2)] });

  merge({ kind: 'replacement', sale: '2.1', secret: 7, ticketIndex: 0, newSecret: 8, value: { at: 0, kiosk: 2, clerk: 'ann' } });
  const code = { sale: '2.1', event: 'match', number: 1, secret: 8 };
  assertRule(checkSigner(shop, code, 2) === null, 'hand-in', 'a new code must stay valid with its old signer');
  assertRule(checkSigner(shop, code, 2, 'stolen') !== null, 'hand-in', 'a thief must not sign a new code');

  const cup = { event: 'cup' };
  merge(
    { kind: 'event', ...cup, value: true },
    { kind: 'name', ...cup, value: 'Cup' },
    { kind: 'capacity', ...cup, value: 10 },
    { kind: 'price', ...cup, category: 'adult', value: { name: 'Adult', price: 0 } },
  );
  applyOne(shop, buy('second', '1 cup'));
  assertRule(shop.inventory.get('cup')!.isFree(1), 'hand-in', 'a new event must sell from the other end');

  applyOne(shop, { op: 'shift', action: { kind: 'open', float: 0 } });
  const { kiosk, openedAt } = shop.shifts.view(1)!;
  const closing = { kind: 'closing', kiosk, openedAt, value: { at: 0, clerk: 'ann', counted: 0 } } as const;
  applyOne(shop, { op: 'merge', from: null, facts: [closing], withdrawnChecks: [{ sale: '9.1', cents: 500 }] });
  assertRule(shop.shifts.view(1)!.expected === 500, 'hand-in', 'a closing must count the checks that it had');
}
