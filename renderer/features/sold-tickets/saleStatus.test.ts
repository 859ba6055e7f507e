import { expect, it } from 'vitest';
import { nameOutcome } from './saleStatus';

it.each([
  ['Payment failed', 'card', [{ unpaid: true }]],
  ['Refunded', 'card', [{}, { unpaid: true }]],
  ['Payment failed', 'check', [{}, { unpaid: true }]],
  ['Undone', 'cash', [{ isUndo: true }]],
])('says %s of a sale by %s after %j', (name, kind, reversals) => {
  expect(nameOutcome({ status: 'void', payment: { kind }, reversals } as never)).toBe(name);
});
