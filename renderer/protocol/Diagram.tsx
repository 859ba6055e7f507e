import { Crown } from 'lucide-react';
import type { CSSProperties, ReactNode, Ref } from 'react';
import type { KioskId } from '../../shared/ballot';
import type { TraceEventName, TraceTopic } from '../../shared/commands/site/trace';
import { nameTraceEvent } from '../../shared/commands/site/traceEvents';
import { messages } from '../messages';
import { formatTimestamp } from '../ui/format';
import { ScrollRegion } from '../ui/layout';
import { memo } from '../ui/select';
import { isAbout, type Row } from './rows';

/** The colour of a message: phase 1, phase 2, or trouble. All others are grey. */
const TONES: Readonly<Partial<Record<TraceEventName, string>>> = {
  prepare: 'election',
  promise: 'election',
  'hand-over': 'election',
  candidate: 'election',
  leader: 'election',
  follower: 'election',
  accept: 'vote',
  accepted: 'vote',
  chosen: 'vote',
  reject: 'trouble',
  ping: 'trouble',
  disconnected: 'trouble',
};

/** The parts of a label that the paper's messages don't have. */
const DETAILS = /, commit index \d+|; votes also to .*|, says kiosk .*/g;

interface DiagramProps {
  readonly rows: readonly Row[];
  readonly lanes: readonly KioskId[];
  readonly self: KioskId;
  readonly leader: KioskId | null;
  readonly unlinkedKiosks: readonly KioskId[];
  /** This kiosk's role and ballot. */
  readonly state: string;
  readonly isPaused: boolean;
  /** Whether to leave out of the labels what the paper's messages don't have. */
  readonly isBrief: boolean;
  /** The slot or election whose rows are highlighted, if any. */
  readonly topic: TraceTopic | null;
  readonly timeZone: string;
  /** The element that scrolls. Its `scrollTop` is 0 at the newest row, and negative above it. */
  readonly ref: Ref<HTMLElement>;
  readonly onScroll: () => void;
  readonly onScrollEnd: () => void;
}

/** A sequence diagram: a line for each kiosk, and time running down. */
export function Diagram(props: DiagramProps) {
  const { rows, lanes, self, leader, unlinkedKiosks, state, isPaused, isBrief, topic, timeZone, ...scrollProps } = props;
  const texts = messages.protocol;
  const laneList = lanes.join();
  return (
    <div className="diagram flex-column" data-paused={isPaused} style={{ '--lanes': lanes.length } as CSSProperties}>
      <p className="diagram-scope">
        <strong data-testid="protocol-state">{state}</strong> · {isPaused ? texts.paused : texts.scope}
      </p>
      <div className="diagram-head">
        {lanes.map((kiosk) => (
          <span key={kiosk} className="diagram-lane flex-row" data-self={kiosk === self} data-unlinked={unlinkedKiosks.includes(kiosk)}>
            {kiosk === leader && <Crown role="img" aria-label={texts.leads} />}
            {lanes.length > 5 ? kiosk : messages.common.kiosk(kiosk)}
          </span>
        ))}
      </div>
      <ScrollRegion className="diagram-scroll scroll" aria-label={texts.diagram} {...scrollProps}>
        <div className="diagram-rows">
          <svg className="diagram-lines" aria-hidden="true">
            {lanes.map((kiosk) => {
              const x = `${100 * findPosition(lanes, kiosk)}%`;
              return <line key={kiosk} x1={x} x2={x} y1="0" y2="100%" />;
            })}
          </svg>
          <p className="diagram-hint note">{texts.votesHint}</p>
          <ol>
            {rows.map((row) => (
              <DiagramRow
                key={row.event.seq}
                {...row}
                receivers={row.receivers.join()}
                lanes={laneList}
                self={self}
                isBrief={isBrief}
                isMarked={topic !== null && isAbout(row.event, topic)}
                timeZone={timeZone}
              />
            ))}
          </ol>
        </div>
      </ScrollRegion>
    </div>
  );
}

/** Returns the position of a kiosk's line, from 0 at the left to 1 at the right. */
function findPosition(lanes: readonly KioskId[], kiosk: KioskId): number {
  return (lanes.indexOf(kiosk) + 0.5) / lanes.length;
}

/** Lists of kiosks are joined with commas, so that `memo` can compare them. */
interface DiagramRowProps extends Omit<Row, 'receivers'> {
  readonly receivers: string;
  readonly lanes: string;
  readonly self: KioskId;
  readonly isMarked: boolean;
  readonly isBrief: boolean;
  readonly timeZone: string;
}

const DiagramRow = memo(function DiagramRow(props: DiagramRowProps) {
  const { event, lastSeq, skippedCount, showsTime, fold, self, isMarked, isBrief, timeZone } = props;
  const texts = messages.protocol;
  const lanes = props.lanes.split(',').map(Number);
  const receivers = props.receivers.split(',').map(Number);
  const position = (kiosk: KioskId) => findPosition(lanes, kiosk);
  const breaks = [showsTime && formatTimestamp(event.at, timeZone), skippedCount > 0 && texts.skipped(skippedCount)].filter(Boolean);
  const ends = event.kind === 'message' ? [event.from, ...receivers].map(position) : [position('peer' in event ? event.peer : self)];
  const type = nameTraceEvent(event);
  const breakLine = breaks.length > 0 && <p className="diagram-break flex-row numeric">{breaks.join(' · ')}</p>;
  if (fold !== undefined)
    return (
      <li className="diagram-row diagram-fold" data-seq={lastSeq} data-fold={fold}>
        {breakLine}
        <Label centre={0.5} isNote={false}>
          {texts.folds[fold]}
        </Label>
      </li>
    );
  return (
    <li className="diagram-row" data-seq={lastSeq} data-type={type} data-tone={TONES[type]} data-marked={isMarked || undefined}>
      {breakLine}
      <Label centre={(Math.min(...ends) + Math.max(...ends)) / 2} isNote={event.kind !== 'message'}>
        {event.kind === 'message' && <span className="visually-hidden">{texts.arrow(event.from, receivers.join(', '))} </span>}
        <strong>{type}</strong> <span className="diagram-text">{isBrief ? event.text.replace(DETAILS, '') : event.text}</span>
      </Label>
      {event.kind === 'message' && (
        <svg className="diagram-arrows" aria-hidden="true">
          {receivers.map((to) => (
            <g key={to} data-from={event.from} data-to={to}>
              <Arrow from={position(event.from)} to={position(to)} isMissed={event.isMissed === true} />
            </g>
          ))}
        </svg>
      )}
    </li>
  );
});

/** A text whose middle is at `centre`, as far as the width of the diagram allows. */
function Label({ centre, isNote, children }: { centre: number; isNote: boolean; children: ReactNode }) {
  return (
    <p className="diagram-label" style={{ '--centre': centre } as CSSProperties}>
      <span className={isNote ? 'diagram-note' : undefined}>{children}</span>
    </p>
  );
}

/** An arrow between two positions. One that got no response is dashed, and ends in a cross. */
function Arrow({ from, to, isMissed }: { from: number; to: number; isMissed: boolean }) {
  const [x1, x2] = [from, to].map((position) => `${100 * position}%`);
  const back = to > from ? -1 : 1;
  return (
    <>
      <circle cx={x1} cy="6" r="3" />
      <line x1={x1} x2={x2} y1="6" y2="6" strokeDasharray={isMissed ? '5 4' : undefined} />
      <svg x={x2} y="6" aria-hidden="true">
        <path d={isMissed ? 'M-5-5 5 5M-5 5 5-5' : `M${back} 0l${9 * back}-4v8z`} />
      </svg>
    </>
  );
}
