import type { KioskSummary } from '../../shared/api/service';
import type { KioskId } from '../../shared/ballot';

/** The connectivity between two kiosks, according to their own reports. */
export interface MeshLink {
  readonly a: KioskId;
  readonly b: KioskId;
  /** `both` if each kiosk reports that it reaches the other, `one` if only `a` does, and `none` if neither does. */
  readonly kind: 'both' | 'one' | 'none';
}

/** Lists the link between each pair of kiosks. A pair is left out if neither has reported its links. */
export function listLinks(kiosks: readonly KioskSummary[]): readonly MeshLink[] {
  const links: MeshLink[] = [];
  for (const [index, first] of kiosks.entries()) {
    for (const second of kiosks.slice(index + 1)) {
      if (first.reaches === null && second.reaches === null) continue;
      const forward = first.reaches?.includes(second.id) ?? false;
      const backward = second.reaches?.includes(first.id) ?? false;
      if (forward && backward) links.push({ a: first.id, b: second.id, kind: 'both' });
      else if (forward || backward)
        links.push(forward ? { a: first.id, b: second.id, kind: 'one' } : { a: second.id, b: first.id, kind: 'one' });
      else links.push({ a: first.id, b: second.id, kind: 'none' });
    }
  }
  return links;
}

export interface Point {
  readonly x: number;
  readonly y: number;
}

/** Places the kiosks on an ellipse, starting at the top. If there are only two, they are placed side by side. */
export function layOutKiosks(count: number, width: number, height: number, margin: number): readonly Point[] {
  const center = { x: width / 2, y: height / 2 };
  if (count === 1) return [center];
  const startAngle = count === 2 ? Math.PI : -Math.PI / 2;
  return Array.from({ length: count }, (_, index) => {
    const angle = startAngle + (2 * Math.PI * index) / count;
    return { x: center.x + Math.cos(angle) * (width / 2 - margin), y: center.y + Math.sin(angle) * (height / 2 - margin) };
  });
}
