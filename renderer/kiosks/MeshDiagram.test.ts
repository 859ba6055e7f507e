import { describe, expect, it } from 'vitest';
import type { KioskSummary } from '../../shared/api/service';
import { layOutKiosks, listLinks } from './MeshDiagram';

const kiosk = (id: number, reachablePeers: readonly number[] | null) => ({ id, reachablePeers }) as KioskSummary;

describe('the diagram of the mesh', () => {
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

  it('places the kiosks inside the margins without overlap', () => {
    for (const count of [2, 3, 5, 9]) {
      const positions = layOutKiosks(count);
      expect(positions).toHaveLength(count);
      for (const { x, y } of positions) {
        expect(x).toBeGreaterThanOrEqual(37.9);
        expect(x).toBeLessThanOrEqual(302.1);
        expect(y).toBeGreaterThanOrEqual(37.9);
        expect(y).toBeLessThanOrEqual(182.1);
      }
      expect(new Set(positions.map(({ x, y }) => `${Math.round(x)},${Math.round(y)}`)).size).toBe(count);
    }
  });
});
