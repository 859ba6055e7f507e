import { describe, expect, it } from 'vitest';
import { messageSchema } from '../../main/core/formats/messages';
import { Random } from '../../main/simulator/random';
import { removeAfterTest } from '../harness/liveSite';
import { randomMalformed, SAMPLES } from './messages';
import { fuzz, openSite } from './run';

const ATTACK_COUNT = 5_000;
const SEED_RANGE = 2 ** 31;

describe('the attacks', () => {
  it('start from a valid message of every type, and are never valid', () => {
    expect(SAMPLES.map(({ t }) => t)).toEqual(messageSchema.options.map((option) => option.shape.t.value));
    for (const sample of SAMPLES) expect(messageSchema.safeParse(sample).success, sample.t).toBe(true);
    const random = new Random(1);
    for (let count = 0; count < 2_000; count += 1) expect(messageSchema.safeParse(randomMalformed(random)).success).toBe(false);
  });
});

describe('a running kiosk', () => {
  it(`survives ${ATTACK_COUNT} malformed frames and messages while the site sells`, { timeout: 300_000 }, async () => {
    const seed = Math.floor(Math.random() * SEED_RANGE);
    process.stdout.write(`fuzz: seed ${seed}\n`);
    const site = await openSite();
    removeAfterTest(site);
    const result = await fuzz(site, ATTACK_COUNT, seed);
    process.stdout.write(`fuzz: ${JSON.stringify(result)}\n`);
    expect(result.failures).toEqual([]);
    expect(result.sent).toBe(ATTACK_COUNT);
    expect(result.handshakes * 100).toBeLessThanOrEqual(ATTACK_COUNT);
    expect(Object.keys(result.attacks).length).toBeGreaterThan(5);
  });
});
