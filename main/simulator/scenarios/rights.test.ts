// @slow: it runs for seconds.

import { describe, expect, it } from 'vitest';
import { DEPTH } from '../../../shared/testing/depth';
import { messageSchema } from '../../core/formats/messages';
import { listAttacks } from '../attacks';
import { Attack, checkRule, KEYS, type Key, MEMBERS, TARGETS } from './adversary';
import { withRandomSeed } from './harness';

it('every attack is a valid message, so that it gets past the mesh', () => {
  const self = { node: 9, incarnation: '0123456789abcdef' };
  const attacks = listAttacks({ self, members: MEMBERS, commitIndex: 5, round: 1, epochs: { applied: 5, epochs: [] } });
  for (const message of Object.values(attacks).flat()) expect(messageSchema.safeParse(message).error, message.t).toBeUndefined();
});

describe.each(TARGETS)('at %s', (target) => {
  // By day each target meets every other key, so that each key meets two targets.
  const keys = (Object.keys(KEYS) as Key[]).filter((_, index) => DEPTH === 'nightly' || (index + TARGETS.indexOf(target)) % 2 === 0);
  it.each(keys)('the %s key says everything, and gets only what its standing allows', (key) => {
    withRandomSeed((seed) => checkRule(new Attack(key, target), seed));
  });
});
