import { describe, expect, it } from 'vitest';
import { Random } from '../../main/simulator/random';
import { findMisplacedReads, findOutOfOrderWrites, type Read, type Span, type Write } from './order';
import { isLinearizable } from './testing/search';

const SEED_COUNT = 4_000;

function write(position: number, start: number, end: number): Write<string> {
  return { position, start, end, subject: `write ${position}` };
}

function read(spans: readonly Span[], start: number, end: number, mayBeOld = false): Read<string> {
  return { spans, start, end, mayBeOld, subject: `read ${JSON.stringify(spans)}` };
}

/** Generates a history that is usually linearizable, because each operation's time roughly matches its position in the log. */
function randomOrder(random: Random): { readonly reads: readonly Read<string>[]; readonly writes: readonly Write<string>[] } {
  const writeCount = random.int(1, 5);
  const intervalAround = (time: number) => [time - random.int(0, 12), time + random.int(0, 12)] as const;
  const jitter = () => (random.chance(0.1) ? random.int(-15, 15) : 0);
  const writes = Array.from({ length: writeCount }, (_, index) => {
    const [start, end] = intervalAround(10 * (index + 1) + jitter());
    return write(index + 1, start, random.chance(0.2) ? Number.POSITIVE_INFINITY : end);
  });
  const reads = Array.from({ length: random.int(1, 6) }, () => {
    const position = random.int(0, writeCount);
    const [start, end] = intervalAround(10 * position + 5 + jitter());
    const spans: Span[] = [[position, Math.min(writeCount, position + random.int(0, 1))]];
    if (random.chance(0.3) && position >= 3) spans.unshift([0, random.int(0, position - 2)]);
    return read(random.chance(0.05) ? [] : spans, start, end);
  });
  return { reads, writes };
}

describe('the order that real time allows', () => {
  it(`gives the same result as an exhaustive search in ${SEED_COUNT} histories`, () => {
    let invalidCount = 0;
    for (let seed = 0; seed < SEED_COUNT; seed += 1) {
      const { reads, writes } = randomOrder(new Random(seed));
      const expected = isLinearizable(reads, writes);
      const actual = findOutOfOrderWrites(writes).length === 0 && findMisplacedReads(reads, writes).length === 0;
      expect(actual, `seed ${seed}: ${JSON.stringify({ reads, writes })}`).toBe(expected);
      if (!expected) invalidCount += 1;
    }
    // The seeds must produce both linearizable and non-linearizable histories.
    expect(invalidCount).toBeGreaterThan(SEED_COUNT / 10);
    expect(invalidCount).toBeLessThan((9 * SEED_COUNT) / 10);
  });

  it('finds an inversion across another write', () => {
    const inversions = findOutOfOrderWrites([write(1, 100, 110), write(2, 0, 200), write(3, 50, 60)]);
    expect(inversions).toEqual([{ first: write(1, 100, 110), second: write(3, 50, 60) }]);
  });

  it('reports what a read misses, knows too early, or forgets', () => {
    const writes = [write(1, 0, 10), write(2, 20, 90)];
    const earlierRead = read([[2, 2]], 30, 40);
    expect(findMisplacedReads([read([[0, 0]], 12, 15)], writes)).toMatchObject([{ kind: 'stale-read', other: writes[0] }]);
    expect(findMisplacedReads([read([[2, 2]], 12, 15)], writes)).toMatchObject([{ kind: 'future-read', other: writes[1] }]);
    expect(findMisplacedReads([earlierRead, read([[1, 1]], 50, 60)], writes)).toMatchObject([
      { kind: 'read-went-back', other: earlierRead },
    ]);
    expect(findMisplacedReads([read([], 12, 15)], writes)).toMatchObject([{ kind: 'impossible-read' }]);
  });

  it('lets an unconfirmed read be old, but not know the future', () => {
    const writes = [write(1, 0, 10), write(2, 20, 30)];
    const staleRead = read([[0, 0]], 50, 60, true);
    expect(findMisplacedReads([staleRead, read([[2, 2]], 70, 80)], writes)).toEqual([]);
    expect(findMisplacedReads([read([[2, 2]], 12, 15, true)], writes)).toMatchObject([{ kind: 'future-read' }]);
    // An unconfirmed read does not constrain later reads: they may see an older state.
    const earlyRead = read([[2, 2]], 22, 23, true);
    expect(findMisplacedReads([earlyRead, read([[1, 1]], 24, 25)], writes)).toEqual([]);
  });
});
