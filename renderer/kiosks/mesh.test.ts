import { describe, expect, it } from 'vitest';
import type { KioskSummary } from '../../shared/api/service';
import { layOutKiosks, listLinks } from './mesh';

function kiosk(id: number, reaches: readonly number[] | null): KioskSummary {
  return {
    id,
    name: `Gate ${id}`,
    address: `127.0.0.1:740${id}`,
    standing: 'member',
    leader: false,
    self: id === 1,
    linked: true,
    commitIndex: 0,
    lag: 0,
    heardMs: 0,
    reaches,
    report: null,
    enrolment: null,
    enrolled: [],
    joining: false,
    stolen: null,
  };
}

describe('the picture of the mesh', () => {
  it('distinguishes links in both directions, in one, and none', () => {
    expect(listLinks([kiosk(1, [2]), kiosk(2, [1, 3]), kiosk(3, [])])).toEqual([
      { a: 1, b: 2, kind: 'both' },
      { a: 1, b: 3, kind: 'none' },
      { a: 2, b: 3, kind: 'one' },
    ]);
  });

  it('begins with the kiosk that reaches the other, and leaves out pairs of which neither is heard', () => {
    expect(listLinks([kiosk(1, []), kiosk(2, [1]), kiosk(3, null), kiosk(4, null)])).toEqual([
      { a: 2, b: 1, kind: 'one' },
      { a: 1, b: 3, kind: 'none' },
      { a: 1, b: 4, kind: 'none' },
      { a: 2, b: 3, kind: 'none' },
      { a: 2, b: 4, kind: 'none' },
    ]);
  });

  it('places the kiosks inside the picture without overlap', () => {
    for (const count of [1, 2, 3, 5, 9]) {
      const positions = layOutKiosks(count, 400, 240, 40);
      expect(positions).toHaveLength(count);
      for (const { x, y } of positions) {
        expect(x).toBeGreaterThanOrEqual(39.9);
        expect(x).toBeLessThanOrEqual(360.1);
        expect(y).toBeGreaterThanOrEqual(39.9);
        expect(y).toBeLessThanOrEqual(200.1);
      }
      expect(new Set(positions.map(({ x, y }) => `${Math.round(x)},${Math.round(y)}`)).size).toBe(count);
    }
  });
});
