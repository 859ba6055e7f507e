import { BrushCleaning, ListChecks, Pause, Play, Snail } from 'lucide-react';
import { useMemo, useRef, useState } from 'react';
import type { KioskView } from '../../shared/api/service';
import type { KioskId } from '../../shared/ballot';
import type { TracedSlot, TraceTopic } from '../../shared/commands/site/trace';
import { SHOWN_SLOTS } from '../../shared/commands/site/traceEvents';
import { MEMBERS_MAX } from '../../shared/constants';
import { isKnown, isMember, isNonVoter } from '../../shared/readiness/members';
import { notify } from '../api/call';
import { useRoute, windowMode } from '../api/queries';
import { countLocalStock, isOffline } from '../features/stock/offline';
import { ignoreDoubleTap } from '../input/touch';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { useLayoutEffect } from '../ui/effects';
import { ErrorLine } from '../ui/errors';
import { Page } from '../ui/layout';
import { Diagram } from './Diagram';
import { findFoldings } from './folds';
import { findHousekeeping, findLeader, findOutcome, isAbout, listEventsWith, listLanes, listUnlinkedKiosks, toRows } from './rows';
import { describeNewest } from './sentence';
import { type LiveTrace, useTrace } from './useTrace';

/** While the diagram is live, it draws only this many rows. Scrolling back pauses it, and draws them all. */
const LIVE_ROWS = 40;
/** A scroll of no more than this many pixels does not pause the diagram. */
const SCROLL_TOLERANCE_PX = 4;

interface ProtocolScreenProps {
  readonly view: KioskView;
  /** The slot or election whose messages to show first, or null to start live. */
  readonly topic: TraceTopic | null;
}

/** The Protocol screen: the messages that this kiosk has sent and received, what they mean, and its last slots. */
export function ProtocolScreen(props: ProtocolScreenProps) {
  const { trace, error } = useTrace(props.view.role);
  if (error === null && trace !== null) return <Protocol {...props} live={trace} />;
  return (
    <Page title={messages.nav.protocol}>
      <ErrorLine error={error} />
    </Page>
  );
}

/** What the screen showed when it was paused, and the topic that it was opened for. */
interface Paused {
  readonly trace: LiveTrace;
  readonly leader: KioskId | null;
  readonly topic: TraceTopic | null;
  /** Set until the scroll that paused it ends. A smooth scroll aims at a distance from the top, so adding older rows would make it jump. */
  readonly isScrolling?: boolean;
}

function Protocol({ view, topic: firstTopic, live }: ProtocolScreenProps & { live: LiveTrace }) {
  const texts = messages.protocol;
  // In an election, the view's leader is only a candidate.
  const current = { trace: live, leader: view.notSellingCause?.kind === 'electing' ? null : view.leader, topic: null };
  const [paused, setPaused] = useState<Paused | null>(firstTopic === null ? null : { ...current, topic: firstTopic });
  /** The newest event in sight while the diagram is scrolled back. It is null until the reader scrolls away from the topic. */
  const [lastSeenSeq, setLastSeenSeq] = useState(firstTopic === null ? Number.POSITIVE_INFINITY : null);
  const topicScrollTop = useRef(0);
  const guide = useRoute('guide').data;
  const scroller = useRef<HTMLElement>(null);
  const { trace, leader, topic } = paused ?? current;
  const { events, kiosk: self } = trace;
  const housekeeping = useMemo(() => findHousekeeping(events), [events]);
  // Whoever comes from a slot of housekeeping in the log has asked for it.
  const [showsHousekeeping, setShowsHousekeeping] = useState(
    () => topic !== null && events.some((event) => event.isHousekeeping && isAbout(event, topic)),
  );
  // In a large site, the diagram has no room for the other kiosks without a vote.
  const isLarge = view.kiosks.filter(isKnown).length > MEMBERS_MAX;
  const omittedIds = view.kiosks.flatMap((kiosk) => (isLarge && isNonVoter(kiosk) && !kiosk.isSelf ? kiosk.id : [])).join();
  const hidden = useMemo(
    () => new Set([...(showsHousekeeping ? [] : housekeeping), ...listEventsWith(events, omittedIds.split(',').map(Number))]),
    [events, housekeeping, showsHousekeeping, omittedIds],
  );
  const allRows = useMemo(
    () => toRows(events, hidden, showsHousekeeping ? undefined : findFoldings(events)),
    [events, hidden, showsHousekeeping],
  );
  const slots = trace.slots.filter(({ isHousekeeping }) => showsHousekeeping || !isHousekeeping).slice(-SHOWN_SLOTS);
  const rows = paused === null || paused.isScrolling ? allRows.slice(-LIVE_ROWS) : allRows;
  const lanes = listLanes([self, ...view.kiosks.filter(isMember).map(({ id }) => id)], rows);

  const outcome = topic === null ? undefined : findOutcome(events, topic);
  const seenSeq = lastSeenSeq ?? outcome?.seq ?? Number.POSITIVE_INFINITY;
  const seenEvents = events.filter(({ seq }) => seq <= seenSeq);

  // biome-ignore lint/correctness/useExhaustiveDependencies: the screen has a topic only when it opens
  useLayoutEffect(() => {
    if (outcome !== undefined) scrollToMarkedRows(scroller.current!, outcome.seq);
    topicScrollTop.current = scroller.current!.scrollTop;
  }, []);
  const onScroll = () => {
    const element = scroller.current!;
    if (lastSeenSeq === null && Math.abs(element.scrollTop - topicScrollTop.current) < SCROLL_TOLERANCE_PX) return;
    if (element.scrollTop > -SCROLL_TOLERANCE_PX) return setLastSeenSeq(Number.POSITIVE_INFINITY);
    setPaused((old) => old ?? { ...current, isScrolling: true });
    const bottom = element.getBoundingClientRect().bottom + SCROLL_TOLERANCE_PX;
    const lastRow = [...element.querySelectorAll('li')].findLast((row) => row.getBoundingClientRect().bottom <= bottom);
    setLastSeenSeq(Number(lastRow?.dataset.seq ?? 0));
  };
  const resume = () => {
    scroller.current!.scrollTop = 0;
    setLastSeenSeq(Number.POSITIVE_INFINITY);
    setPaused(null);
  };
  const sellsFromReserve = isOffline(view) && countLocalStock(view) > 0;
  const describe = () => {
    if (lastSeenSeq === null && outcome === undefined) return [texts.notKept];
    if (paused === null && live.isSkipping) return [texts.tooFast];
    if (paused === null && view.connection !== 'starting' && view.memberCount > 0 && 2 * view.reachableMemberCount <= view.memberCount)
      return [texts.say.noMajority(view.reachableMemberCount, view.memberCount), ...(sellsFromReserve ? [texts.say.reserve] : [])];
    return describeNewest(seenEvents, self, hidden);
  };

  return (
    <Page
      title={messages.nav.protocol}
      className="protocol"
      actions={
        <>
          {guide?.isHidden && (
            <Button icon={ListChecks} onClick={() => notify('setGuide', 'shown')}>
              {messages.guide.title}
            </Button>
          )}
          <Button
            icon={BrushCleaning}
            title={texts.housekeepingHint}
            aria-pressed={showsHousekeeping}
            onClick={() => setShowsHousekeeping(!showsHousekeeping)}
          >
            {texts.housekeeping}
          </Button>
          {windowMode() === 'demo' && (
            <Button
              icon={Snail}
              aria-pressed={view.isSlowMotion}
              onClick={ignoreDoubleTap(() => notify('setSlowMotion', view.isSlowMotion ? 'off' : 'on'))}
            >
              {messages.demo.slowMotion.name}
            </Button>
          )}
          <Button
            kind={paused === null ? undefined : 'primary'}
            icon={paused === null ? Pause : Play}
            onClick={paused === null ? () => setPaused(current) : resume}
          >
            {paused === null ? texts.pause : texts.resume}
          </Button>
        </>
      }
    >
      <Diagram
        ref={scroller}
        rows={rows}
        lanes={lanes}
        self={self}
        leader={seenSeq === Number.POSITIVE_INFINITY ? leader : findLeader(seenEvents, self)}
        unlinkedKiosks={listUnlinkedKiosks(seenEvents)}
        state={texts.state(texts.roles[trace.role], trace.ballot)}
        isPaused={paused !== null}
        isBrief={!showsHousekeeping}
        topic={topic}
        timeZone={view.site.timeZone}
        onScroll={onScroll}
        onScrollEnd={() => setPaused((old) => old && { ...old, isScrolling: false })}
      />
      <div className="protocol-sentence flex-column" data-testid="protocol-sentence">
        {[...new Set(describe())].map((sentence) => (
          <p key={sentence}>{sentence}</p>
        ))}
      </div>
      <section className="protocol-slots flex-column" aria-label={texts.lastSlots} title={texts.votesHint}>
        <h3 className="label">{texts.lastSlots}</h3>
        <ol>
          {slots.map((traced) => (
            <SlotCard key={traced.slot} {...traced} />
          ))}
        </ol>
      </section>
      <p className="protocol-hint note">{texts.votesHint}</p>
    </Page>
  );
}

/** Shows the marked rows from their beginning, as far as that leaves the row of the given event in sight. */
function scrollToMarkedRows(scroller: HTMLElement, seq: number): void {
  const rows = [...scroller.querySelectorAll<HTMLElement>('[data-marked]')];
  rows[0]?.scrollIntoView({ block: 'start' });
  rows.find((row) => Number(row.dataset.seq) >= seq)?.scrollIntoView({ block: 'nearest' });
}

function SlotCard({ slot, text, isChosen, voters }: TracedSlot) {
  const texts = messages.protocol;
  return (
    <li className="protocol-slot cluster" data-chosen={isChosen}>
      <span className="truncate" title={text}>
        <strong className="numeric">{slot}</strong> {text.replace(/^configuration /, '')}
      </span>
      <span className="protocol-slot-state flex-row text-warn semibold">{isChosen ? texts.chosen : texts.accepted}</span>
      {voters.length > 0 && (
        <span
          className="protocol-voters flex-row"
          role="img"
          aria-label={texts.votes(voters.join(', '))}
          title={texts.votes(voters.join(', '))}
        >
          {voters.map((voter) => (
            <span key={voter}>{voter}</span>
          ))}
        </span>
      )}
    </li>
  );
}
