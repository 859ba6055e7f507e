import { expect, it } from 'vitest';
import type { MembershipChangeSpec } from '../../../../shared/commands/site/change.format';
import { formatProgress } from '../../../io/client/format';
import { type ChangeFacts, findStep } from './changeStep';

type Peer = ChangeFacts['replica']['peers'][number];

interface Situation {
  /** The peers of kiosk 1 that it has heard of. They are reachable and have all slots, unless said otherwise. */
  readonly peers: Readonly<Record<number, Partial<Peer>>>;
  /** The length of the log; 100 by default. */
  readonly slots?: number;
  readonly members?: readonly number[];
  readonly awaitedVoters?: readonly number[];
  readonly chosenSlot?: number;
}

function describeWait(change: string, { peers, slots = 100, members = [1, 2, 3], awaitedVoters = [], chosenSlot }: Situation): string {
  const [kind, kiosk] = change.split(' ');
  const log = { commitIndex: slots, applied: slots, firstSlot: 1 };
  const replica = {
    ...log,
    members: members.map((node) => ({ node })),
    peers: Object.entries(peers).map(([node, peer]) => ({ node: Number(node), isReachable: true, ...log, ...peer })),
  };
  const spec = { kind, kiosk: Number(kiosk) } as MembershipChangeSpec;
  const step = findStep(spec, { replica, self: 1, firstSlot: 1, awaitedVoters, chosenSlot: chosenSlot ?? null });
  return formatProgress({ ok: true, op: 'change', requestId: 'a', kiosk: spec.kiosk, ...step }, (id) => `start ${id}`);
}

const DEAD = { isReachable: false, commitIndex: 0, firstSlot: 0 };
const awaitStart = (kiosk: number) => `no answer from kiosk ${kiosk} yet; if it is not running, start it: start ${kiosk}`;

it.each<[string, string, Situation]>([
  ['add 4', awaitStart(4), { peers: { 2: {}, 3: {} } }],
  ['add 4', awaitStart(4), { peers: { 2: {}, 3: {}, 4: DEAD } }],
  ['add 4', "waiting for kiosk 3 to be on, and to save the new kiosk's key", { peers: { 2: {}, 4: {} }, awaitedVoters: [3] }],
  ['add 4', 'waiting for kiosk 4 to load the log (40 %)', { peers: { 2: {}, 4: { commitIndex: 40 } } }],
  ['add 4', 'waiting for the votes of a majority of kiosks 1 2 3', { peers: { 2: {}, 4: {} } }],
  ['add 3', 'waiting for the votes of a majority of kiosks 1 2 3', { peers: { 2: {} } }],
  ['add 4', 'waiting for the votes of a majority of kiosks 1 2 3 4', { peers: { 2: {}, 4: {} }, members: [1, 2, 3, 4], chosenSlot: 90 }],
  [
    'add 4',
    'no answer from kiosks 3 4 yet; if kiosk 3 is not running, start it: start 3',
    { peers: { 2: {} }, members: [1, 2, 3, 4], chosenSlot: 90 },
  ],
  ['retire 2', awaitStart(3), { peers: { 2: {}, 3: DEAD } }],
  ['remove 2', awaitStart(3), { peers: { 2: {}, 3: DEAD } }],
  ['remove 2', 'waiting for kiosk 3 to load the log (25 %)', { peers: { 2: {}, 3: { firstSlot: 76 } } }],
  ['remove 2', 'waiting for kiosk 3 to load the log (30 %)', { peers: { 2: {}, 3: { applied: 600 } }, slots: 2_000 }],
  ['remove 2', 'waiting for the votes of a majority of kiosks 1 2 3', { peers: { 2: {}, 3: { applied: 1_900 } }, slots: 2_000 }],
  ['remove 3', 'waiting for the votes of a majority of kiosks 1 2 3', { peers: { 2: {}, 3: DEAD } }],
  ['remove 1', 'waiting for the votes of kiosk 1', { peers: {}, members: [1] }],
  ['leader 2', 'waiting for the votes of a majority of kiosks 1 2 3', { peers: { 2: {} } }],
])('change %s: %s', (change, text, situation) => {
  expect(describeWait(change, situation)).toBe(text);
});
