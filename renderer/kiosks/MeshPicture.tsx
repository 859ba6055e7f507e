import type { KioskSummary } from '../../shared/api/service';
import { isOnline } from '../features/members';
import { messages } from '../messages';
import { layOutKiosks, listLinks } from './mesh';

const WIDTH = 340;
const HEIGHT = 220;
const MARGIN = 38;
const NODE_RADIUS = 26;

/** A diagram of the connections between kiosks, with a text alternative for screen readers. */
export function MeshDiagram({ kiosks }: { kiosks: readonly KioskSummary[] }) {
  const nodes = kiosks.filter(({ standing, linked }) => linked || standing !== 'none');
  const positions = layOutKiosks(nodes.length, WIDTH, HEIGHT, MARGIN);
  const links = listLinks(nodes);
  const positionOf = (id: number) => positions[nodes.findIndex((kiosk) => kiosk.id === id)]!;
  const descriptions = links
    .filter(({ kind }) => kind !== 'none')
    .map(({ a, b, kind }) => (kind === 'both' ? messages.mesh.both(a, b) : messages.mesh.one(a, b)));
  return (
    <figure className="mesh" data-testid="mesh">
      <svg viewBox={`0 0 ${WIDTH} ${HEIGHT}`} role="img" aria-label={[messages.mesh.title, ...descriptions].join('. ')}>
        <defs>
          <marker id="mesh-arrow" viewBox="0 0 10 10" refX="9" refY="5" markerWidth="8" markerHeight="8" orient="auto">
            <path d="M0 0 10 5 0 10z" className="mesh-arrow" />
          </marker>
        </defs>
        {links.map(({ a, b, kind }) => {
          const from = positionOf(a);
          const to = linkEnd(from, positionOf(b));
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
            <g key={kiosk.id} className={`mesh-node mesh-node-${kiosk.standing}`} data-leader={kiosk.leader} data-online={isOnline(kiosk)}>
              {kiosk.leader && <circle className="mesh-leader" cx={x} cy={y} r={NODE_RADIUS + 6} />}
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
      <figcaption className="mesh-key">
        <span className="mesh-key-both">{messages.mesh.keyBoth}</span>
        <span className="mesh-key-one">{messages.mesh.keyOne}</span>
        <span className="mesh-key-none">{messages.kiosks.notLinked}</span>
        <span className="mesh-key-leader">{messages.kiosks.leads}</span>
      </figcaption>
    </figure>
  );
}

/** The point where the line between two circles meets the second one. */
function linkEnd(from: { readonly x: number; readonly y: number }, to: { readonly x: number; readonly y: number }) {
  const length = Math.hypot(to.x - from.x, to.y - from.y) || 1;
  const ratio = (length - NODE_RADIUS - 4) / length;
  return { x: from.x + (to.x - from.x) * ratio, y: from.y + (to.y - from.y) * ratio };
}
