import type { KioskSummary } from '../../shared/api/service';
import type { KioskId } from '../../shared/ballot';
import { isMember, isNonVoter, isOnline } from '../../shared/readiness/members';
import { messages } from '../messages';

const WIDTH = 340;
const HEIGHT = 220;
const MARGIN = 38;
const NODE_RADIUS = 26;

/** A diagram of the connections between the voters, with a text alternative for screen readers. It only lists the other running kiosks. */
export function MeshDiagram({ kiosks }: { kiosks: readonly KioskSummary[] }) {
  const nodes = kiosks.filter(isMember);
  const nonVoters = kiosks.filter(isNonVoter).filter(isOnline);
  const positions = layOutKiosks(nodes.length);
  const links = listLinks(nodes);
  const findPosition = (id: number) => positions[nodes.findIndex((kiosk) => kiosk.id === id)]!;
  const descriptions = links
    .filter(({ kind }) => kind !== 'none')
    .map(({ a, b, kind }) => (kind === 'both' ? messages.mesh.bothWays(a, b) : messages.mesh.oneWay(a, b)));
  return (
    <figure className="mesh" data-testid="mesh">
      <svg viewBox={`0 0 ${WIDTH} ${HEIGHT}`} role="img" aria-label={[messages.mesh.title, ...descriptions].join('. ')}>
        <defs>
          <marker id="mesh-arrow" viewBox="0 0 10 10" refX="9" refY="5" markerWidth="8" markerHeight="8" orient="auto">
            <path d="M0 0 10 5 0 10z" className="mesh-arrow" />
          </marker>
        </defs>
        {links.map(({ a, b, kind }) => {
          const from = findPosition(a);
          const to = findLinkEnd(from, findPosition(b));
          return (
            <line
              key={`${a}-${b}`}
              className={`mesh-link mesh-link-${kind}`}
              x1={from.x}
              y1={from.y}
              x2={to.x}
              y2={to.y}
              markerEnd={kind === 'one' ? 'url(#mesh-arrow)' : undefined}
            />
          );
        })}
        {nodes.map((kiosk, index) => {
          const { x, y } = positions[index]!;
          return (
            <g
              key={kiosk.id}
              className={`mesh-node mesh-node-${kiosk.membership}`}
              data-leader={kiosk.isLeader}
              data-online={isOnline(kiosk)}
            >
              {kiosk.isLeader && <circle className="mesh-leader" cx={x} cy={y} r={NODE_RADIUS + 6} />}
              <circle className="mesh-disc" cx={x} cy={y} r={NODE_RADIUS} />
              <text className="mesh-number" x={x} y={y} dominantBaseline="central" textAnchor="middle">
                {kiosk.id}
              </text>
              {kiosk.lag !== null && kiosk.lag > 0 && (
                <text className="mesh-lag" x={x + NODE_RADIUS + 6} y={y + NODE_RADIUS} dominantBaseline="central">
                  −{kiosk.lag}
                </text>
              )}
            </g>
          );
        })}
      </svg>
      {nonVoters.length > 0 && (
        <p className="mesh-others cluster">
          {messages.mesh.nonVoters}
          {nonVoters.map(({ id }) => (
            <strong key={id}> {id}</strong>
          ))}
        </p>
      )}
      <figcaption className="mesh-legend cluster">
        <span>{messages.mesh.legendBothWays}</span>
        <span className="mesh-legend-one">{messages.mesh.legendOneWay}</span>
        <span className="mesh-legend-none">{messages.kiosks.notLinked}</span>
        <span className="mesh-legend-leader">{messages.kiosks.leader}</span>
      </figcaption>
    </figure>
  );
}

/** Returns where a link's line should end: just outside the circle at `to`, so that the arrowhead stays visible. */
function findLinkEnd(from: Point, to: Point): Point {
  const length = Math.hypot(to.x - from.x, to.y - from.y) || 1;
  const ratio = (length - NODE_RADIUS - 4) / length;
  return { x: from.x + (to.x - from.x) * ratio, y: from.y + (to.y - from.y) * ratio };
}

/** The connectivity between two kiosks, according to their own reports. */
interface MeshLink {
  readonly a: KioskId;
  readonly b: KioskId;
  /** `both` if each kiosk reports that it reaches the other, `one` if only `a` does, and `none` if neither does. */
  readonly kind: 'both' | 'one' | 'none';
}

/** Lists the link between each pair of kiosks. A pair is left out if neither has reported its links. */
export function listLinks(kiosks: readonly KioskSummary[]): readonly MeshLink[] {
  return kiosks.flatMap((first, index) =>
    kiosks.slice(index + 1).flatMap((second): MeshLink | [] => {
      if (first.reachablePeers === null && second.reachablePeers === null) return [];
      const forward = first.reachablePeers?.includes(second.id);
      const backward = second.reachablePeers?.includes(first.id);
      if (backward && !forward) return { a: second.id, b: first.id, kind: 'one' };
      return { a: first.id, b: second.id, kind: backward ? 'both' : forward ? 'one' : 'none' };
    }),
  );
}

interface Point {
  readonly x: number;
  readonly y: number;
}

/** Places the kiosks on an ellipse, starting at the top. If there are only two, they are placed side by side. */
export function layOutKiosks(count: number): readonly Point[] {
  const center = { x: WIDTH / 2, y: HEIGHT / 2 };
  const startAngle = count === 2 ? Math.PI : -Math.PI / 2;
  return Array.from({ length: count }, (_, index) => {
    const angle = startAngle + (2 * Math.PI * index) / count;
    return { x: center.x + Math.cos(angle) * (WIDTH / 2 - MARGIN), y: center.y + Math.sin(angle) * (HEIGHT / 2 - MARGIN) };
  });
}
