import type { KioskSummary } from '../../shared/api/service';
import type { KioskId } from '../../shared/ballot';

/** Whether two kiosks reach each other, as far as either of them says. */
export interface MeshLink {
  readonly a: KioskId;
  readonly b: KioskId;
  /** `both` if each reports that it reaches the other, `one` if only `a` reports that. */
  readonly kind: 'both' | 'one' | 'none';
}

/** Lists the link between each pair of kiosks. A pair is left out if neither has reported its links. */
export function listLinks(kiosks: readonly KioskSummary[]): readonly MeshLink[] {
  const links: MeshLink[] = [];
  for (const [index, first] of kiosks.entries()) {
    for (const second of kiosks.slice(index + 1)) {
      if (first.reaches === null && second.reaches === null) continue;
      const there = first.reaches?.includes(second.id) ?? false;
      const back = second.reaches?.includes(first.id) ?? false;
      if (there && back) links.push({ a: first.id, b: second.id, kind: 'both' });
      else if (there || back) links.push(there ? { a: first.id, b: second.id, kind: 'one' } : { a: second.id, b: first.id, kind: 'one' });
      else links.push({ a: first.id, b: second.id, kind: 'none' });
    }
  }
  return links;
}

export interface Place {
  readonly x: number;
  readonly y: number;
}

/** Places the kiosks on an ellipse, the first at the top. Two are side by side. */
export function layOutKiosks(count: number, width: number, height: number, margin: number): readonly Place[] {
  const middle = { x: width / 2, y: height / 2 };
  if (count === 1) return [middle];
  const start = count === 2 ? Math.PI : -Math.PI / 2;
  return Array.from({ length: count }, (_, index) => {
    const angle = start + (2 * Math.PI * index) / count;
    return { x: middle.x + Math.cos(angle) * (width / 2 - margin), y: middle.y + Math.sin(angle) * (height / 2 - margin) };
  });
}
