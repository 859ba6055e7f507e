import { expect, it, vi } from 'vitest';
import type { FormerKiosk } from '../../pairing/inviter';
import { Keyring } from '../../site/keyring';
import type { Submitter } from '../outbox';
import type { HandlerDeps } from './handler';
import { closeFormerKiosk } from './startOver';

const EPOCH = { slot: 7, hash: 'true' };
const OTHER_EPOCH = { slot: 7, hash: 'other' };

it.each([
  ['has an earlier part of the log', { recoveredAt: 5, epoch: EPOCH }, 'all'],
  ['was left behind by a recovery', { recoveredAt: 0, epoch: OTHER_EPOCH }, 'all'],
  ['was deceived', { recoveredAt: 5, epoch: OTHER_EPOCH }, 'ledgers'],
])('a machine that %s (%j) is asked for: %s', async (_what, log, scope) => {
  const keyring = new Keyring('uid', [], { enrolments: [], stolen: [], lost: [], recoveredAt: 5 });
  const tickets = { epochs: [EPOCH, { slot: 9, hash: 'later' }], roster: { isStolen: () => false } };
  const deps = { self: { id: 1 }, files: { site: { uid: 'uid' }, keyring }, engine: { tickets } } as unknown as HandlerDeps;
  const old: FormerKiosk = { uid: 'uid', kiosk: 2, key: null, log, fetchHandIn: vi.fn(async () => null), ask: vi.fn() };
  expect(await closeFormerKiosk(old, { clerk: 'mia' }, {} as Submitter, deps)).toBe('not_handed_in');
  expect(old.fetchHandIn).toHaveBeenCalledExactlyOnceWith(scope);
});
