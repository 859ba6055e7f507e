import { expect, it, vi } from 'vitest';
import type { FormerKiosk } from '../../pairing/inviter';
import { Keyring } from '../../site/keyring';
import { fakeKey } from '../../tickets/fixtures';
import type { Submitter } from '../outbox';
import type { HandlerDeps } from './handler';
import { closeFormerKiosk } from './startOver';

const EPOCH = { slot: 7, hash: 'true' };
const OTHER_EPOCH = { slot: 7, hash: 'other' };

it.each([
  ['has an earlier part of the log', { id: 'recovered', epoch: EPOCH }, 'all'],
  ['was left behind by a recovery', { id: '', epoch: OTHER_EPOCH }, 'all'],
  ['was deceived', { id: 'recovered', epoch: OTHER_EPOCH }, 'ledgers'],
])('a machine that %s (%j) is asked for: %s', async (_what, log, scope) => {
  const keyring = new Keyring('uid', [], { keys: [], log: { id: 'recovered', epochs: [EPOCH] } });
  const tickets = { epochs: [EPOCH, { slot: 9, hash: 'later' }] };
  const deps = { self: { id: 1 }, files: { site: { uid: 'uid' }, keyring }, engine: { tickets } } as unknown as HandlerDeps;
  const old: FormerKiosk = { uid: 'uid', kiosk: 2, key: null, log, fetchHandIn: vi.fn(async () => null), ask: vi.fn() };
  expect(await closeFormerKiosk(old, { clerk: 'mia' }, {} as Submitter, deps)).toBe('not_handed_in');
  expect(old.fetchHandIn).toHaveBeenCalledExactlyOnceWith(scope);
});

it.each([
  ['its key', fakeKey(2, 'stolen'), true],
  ['its number, if it has lost its key', fakeKey(2, 'stolen'), false],
  ['its key, which is the second of its number', fakeKey(3, 'stolen', 'other'), true],
])('a machine that is known as stolen by %s hands in nothing', async (_what, record, hasKey) => {
  const keyring = new Keyring('uid', [], { keys: [fakeKey(3), record], log: null });
  const tickets = { roster: { stateOf: () => 'stolen' } };
  const files = { site: { uid: 'uid' }, keyring };
  const deps = { self: { id: 1 }, files, engine: { tickets }, feed: { view: { kiosks: [] } } } as unknown as HandlerDeps;
  const { kiosk } = record.enrolment;
  const old: FormerKiosk = {
    uid: 'uid',
    kiosk,
    key: hasKey ? { ...record.enrolment, proof: '' } : null,
    log: null,
    fetchHandIn: vi.fn(),
    ask: vi.fn(),
  };
  expect(await closeFormerKiosk(old, { clerk: 'mia' }, {} as Submitter, deps)).toEqual({ kiosk, handIn: 'stolen' });
});
