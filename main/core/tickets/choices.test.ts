import { expect, it } from 'vitest';
import { commandSchema } from '../../../shared/commands';
import { sha256 } from '../../lib/hash';
import { findChoices } from './choices';
import { applyOne, bootstrapSite, event } from './fixtures';

const BASE = { requestId: 'first', kiosk: 1, clerk: 'ann', issued: 0, at: 0 };
const LIST = { op: 'list', list: '0123456789abcdef', name: 'Band' };
const ITEMS = [{ event: 'match', category: 'adult', n: 20 }];
const CLOSE = { kind: 'close', shift: 4, counted: 50 };

it.each([
  [
    { op: 'admit', action: 'in', gate: 'match', sale: '2.1', event: 'match', number: 7, secret: 9 },
    { op: 'admit', owner: '2.1', event: 'match', number: 7 },
  ],
  [
    { ...LIST, action: { kind: 'change', events: ['match'], takesPlaces: true } },
    { op: 'list', list: LIST.list, events: ['match'], takesPlaces: true },
  ],
  [
    { ...LIST, action: { kind: 'erase' } },
    { op: 'list', list: LIST.list },
  ],
  [
    { op: 'shift', action: CLOSE },
    { op: 'shift', action: CLOSE },
  ],
  [
    { op: 'hold', action: { kind: 'make', event: 'match', n: 20, for: 'Band', until: '2030-01-01T18:00:00Z' } },
    { op: 'hold', event: 'match' },
  ],
  [
    { op: 'buy', items: ITEMS },
    { op: 'buy', items: ITEMS },
  ],
  [{ op: 'hold', action: { kind: 'release', hold: '2.1' } }, null],
  [{ op: 'void', sale: '2.1' }, null],
])('finds the same choices in a command and in what the log keeps of its refusal: %j', (fields, choices) => {
  const shop = bootstrapSite(event('match', 10));
  const command = commandSchema.parse({ ...BASE, ...fields });
  expect(applyOne(shop, command).ok).toBe(false);
  const stored = shop.findStoredResult(BASE.requestId)!;
  expect([findChoices(command), findChoices(stored)]).toEqual([choices, choices]);
  expect(findChoices({ ...stored, fingerprint: sha256(stored.fingerprint) })).toBeNull();
});
