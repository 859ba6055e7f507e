import { describe, expect, it, vi } from 'vitest';
import { RequestIndex } from './requestIndex';

const ID_COUNT = 100_000;

describe('the index of requests', () => {
  it('grows in small steps, so that no sale waits long', () => {
    let maxArrayLength = 0;
    vi.stubGlobal(
      'Uint32Array',
      class extends Uint32Array {
        constructor(length: number) {
          super(length);
          maxArrayLength = Math.max(maxArrayLength, length);
        }
      },
    );
    const index = new RequestIndex();
    for (let row = 0; row < ID_COUNT; row += 1) index.add(`till-${row % 7}:${row}`, row);
    expect(maxArrayLength).toBeGreaterThan(0);
    expect(maxArrayLength).toBeLessThan(ID_COUNT / 50);
    for (let row = 0; row < ID_COUNT; row += 997) expect(index.find(`till-${row % 7}:${row}`, (candidate) => candidate === row)).toBe(row);
    expect(index.find('till-1:0', () => true)).toBeNull();
  });
});
