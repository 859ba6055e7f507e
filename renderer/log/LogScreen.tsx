import { useVirtualizer } from '@tanstack/react-virtual';
import { ArrowDownToLine, ArrowUpToLine, CircleAlert } from 'lucide-react';
import { type FormEvent, useRef, useState } from 'react';
import type { LogEntryView } from '../../shared/api/log';
import type { KioskView } from '../../shared/api/service';
import type { Slot } from '../../shared/ballot';
import type { EventState } from '../../shared/domain/events';
import { siteTime } from '../api/clock';
import { ALL, eventOptions, Picker } from '../features/filters';
import { isMember } from '../features/members';
import { eventsOnSale } from '../features/stock';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { useEffect, useLayoutEffect } from '../ui/effects';
import { ErrorText, toDisplayError } from '../ui/errors';
import { TextField } from '../ui/fields';
import { formatNumber } from '../ui/format';
import { ScrollRegion, StatusLine } from '../ui/layout';
import { foldedRows, listedRows } from './folds';
import { FoldRow, LogDetails, LogRow } from './LogRow';
import { findAnchor, logWindow } from './logWindow';
import type { Freshness } from './useFreshness';
import { type LogShape, useLog } from './useLog';
import { useLogFilter } from './useLogFilter';

/** The height of a row. It must match `.log-row` in log.css. */
const ROW_PX = 64;
const OVERSCAN_ROWS = 4;
const PREFETCH_MATCH_COUNT = 100;
const COLUMNS = ['slot', 'ballot', 'kiosk', 'what'] as const;

interface LogScreenProps {
  readonly view: KioskView;
  readonly freshness: Freshness | null;
  readonly onPrint: (sale: string) => void;
}

/** The Log screen: the state of the site, followed by the committed log, newest first. Only the visible rows are rendered. */
export function LogScreen({ view, freshness, onPrint }: LogScreenProps) {
  const list = useRef<HTMLElement>(null);
  const [event, setEvent] = useState<string | null>(null);
  const [anchor, setAnchor] = useState<Slot | null>(null);
  const [targetSlot, setTargetSlot] = useState<Slot | null>(null);
  const [missingSlot, setMissingSlot] = useState<Slot | null>(null);
  const [matchLimit, setMatchLimit] = useState(PREFETCH_MATCH_COUNT);
  const [detailsEntry, setDetailsEntry] = useState<LogEntryView | null>(null);
  const [logShape, setLogShape] = useState<LogShape>({ firstSlot: 1, folds: [] });
  const section = logWindow(logShape.firstSlot, view.applied, anchor);
  const filter = useLogFilter(event, view.applied, logShape.firstSlot, matchLimit, targetSlot ?? view.applied);
  const matches = event === null ? null : (filter.scan?.matches ?? []);
  const layout = matches === null ? foldedRows(section, logShape.folds) : listedRows(matches);
  const { count } = layout;
  const terms = { ...view.site, events: view.events, clerks: view.session.clerks };

  const virtualizer = useVirtualizer({
    count,
    getScrollElement: () => list.current,
    estimateSize: () => ROW_PX,
    overscan: OVERSCAN_ROWS,
    useFlushSync: false,
  });
  const items = virtualizer.getVirtualItems();
  // Skip loading while the list scrolls by more than a screenful per frame, because nobody can read those rows.
  const scrollTop = virtualizer.scrollOffset ?? 0;
  const [lastScroll, setLastScroll] = useState({ to: 0, by: 0 });
  if (scrollTop !== lastScroll.to) setLastScroll({ to: scrollTop, by: Math.abs(scrollTop - lastScroll.to) });
  const isScrollingFast = virtualizer.isScrolling && lastScroll.by > items.length * ROW_PX;
  const pages = useLog(
    (isScrollingFast ? [] : items).map(({ index }) => layout.slotsAt(index).to),
    logShape,
    setLogShape,
  );
  const lastRow = items.at(-1)?.index ?? 0;
  const isAtNewest = missingSlot === null && anchor === null && scrollTop === 0;
  const isAtOldest =
    missingSlot === null &&
    section.oldest === logShape.firstSlot &&
    scrollTop + (virtualizer.scrollRect?.height ?? 0) >= virtualizer.getTotalSize();

  useEffect(() => {
    if (matches !== null && lastRow + PREFETCH_MATCH_COUNT > matchLimit) setMatchLimit(lastRow + 2 * PREFETCH_MATCH_COUNT);
  }, [matches, lastRow, matchLimit]);

  // Keep the rows that the clerk is reading in place when entries are added or no-ops are collapsed. The scroll offset is read during
  // rendering, before the browser can clamp it to a shorter list.
  const offset = list.current?.scrollTop ?? 0;
  const lastRender = useRef({ event, layout });
  useLayoutEffect(() => {
    const previous = lastRender.current;
    lastRender.current = { event, layout };
    if (list.current === null || previous.event !== event || offset < ROW_PX / 2) return;
    const row = Math.floor(offset / ROW_PX);
    const rowShift = layout.rowAt(previous.layout.slotsAt(row).to) - row;
    if (rowShift !== 0) list.current.scrollTop = offset + rowShift * ROW_PX;
  });

  // Scroll to the target slot once its row exists. Before that, the list may have to show another section of the log, or the event filter
  // may have to load more entries.
  useEffect(() => {
    if (targetSlot === null || filter.searching) return;
    virtualizer.scrollToIndex(layout.rowAt(targetSlot), { align: 'start' });
    setTargetSlot(null);
  }, [targetSlot, filter.searching, layout, virtualizer]);

  const jump = (slot: Slot) => {
    const nearestSlot = Math.max(logShape.firstSlot, Math.min(slot, view.applied));
    setMissingSlot(nearestSlot === slot ? null : slot);
    setAnchor(findAnchor(nearestSlot, logShape.firstSlot, view.applied, anchor));
    setTargetSlot(nearestSlot);
  };
  const jumpToNewest = () => {
    setAnchor(null);
    setMissingSlot(null);
    list.current?.scrollTo({ top: 0 });
  };
  const failure = pages.error ?? filter.error;
  const error = failure && toDisplayError(failure);

  return (
    <div className="log pane stack-wide">
      <LogState view={view} freshness={freshness} />
      <LogTools
        events={view.events}
        event={event}
        onEvent={(next) => {
          setEvent(next);
          setMatchLimit(PREFETCH_MATCH_COUNT);
          jumpToNewest();
        }}
        onNewest={isAtNewest ? null : jumpToNewest}
        onOldest={isAtOldest ? null : () => jump(logShape.firstSlot)}
        onJump={jump}
      />
      {missingSlot !== null && (
        <StatusLine data-testid="slot-missed">
          <span>{messages.log.noSlot(missingSlot, logShape.firstSlot, view.applied)}</span>
        </StatusLine>
      )}
      {error !== null && (
        <StatusLine tone="bad" icon={CircleAlert}>
          <ErrorText error={{ ...error, format: () => `${messages.log.failed}: ${error.format()}` }} />
          <Button onClick={pages.error === null ? filter.retry : pages.retry}>{messages.log.retry}</Button>
        </StatusLine>
      )}
      <div className="log-table flex-column">
        {/* Each row has a complete label, so the column heads are only visual. */}
        <div className="log-head note" aria-hidden="true">
          {COLUMNS.map((column) => (
            <span key={column}>{messages.log.columns[column]}</span>
          ))}
        </div>
        <ScrollRegion ref={list} className="log-list scroll" aria-label={messages.log.title}>
          <ol className="log-rows" style={{ height: virtualizer.getTotalSize() }}>
            {items.map((item) => {
              const { from, to: slot } = layout.slotsAt(item.index);
              return (
                <li
                  key={slot}
                  className="log-row"
                  aria-posinset={item.index + 1}
                  aria-setsize={count}
                  style={{ transform: `translateY(${item.start}px)` }}
                >
                  {from < slot ? (
                    <FoldRow from={from} to={slot} />
                  ) : (
                    <LogRow slot={slot} entry={pages.entryAt(slot)} terms={terms} onPrint={onPrint} onDetails={setDetailsEntry} />
                  )}
                </li>
              );
            })}
          </ol>
        </ScrollRegion>
        {event !== null && filter.searching && (
          <p className="log-foot" role="status">
            {messages.log.searching(filter.scan?.low ?? view.applied)}
          </p>
        )}
        {count === 0 && !filter.searching && <p className="log-foot">{event === null ? messages.log.empty : messages.log.emptyFilter}</p>}
      </div>
      {detailsEntry !== null && <LogDetails entry={detailsEntry} terms={terms} onPrint={onPrint} onClose={() => setDetailsEntry(null)} />}
    </div>
  );
}

/** Shows the current members, the leader, the last applied slot and the remaining tickets. */
function LogState({ view, freshness }: { view: KioskView; freshness: Freshness | null }) {
  const members = view.kiosks.filter(isMember).map(({ id }) => id);
  const onSaleEvents = eventsOnSale(view.events, siteTime());
  return (
    <section className="log-state cluster" aria-label={messages.log.state}>
      <span className="chip">{messages.log.members(members.join(' '))}</span>
      <span className="chip">{messages.log.leader(view.leader)}</span>
      <span className="chip">{messages.log.applied(view.applied)}</span>
      {freshness !== null && (
        <span className={`chip ${freshness.confirmed ? 'chip-member' : 'chip-low'}`}>
          {freshness.confirmed ? messages.log.confirmed : messages.log.unconfirmed(freshness.ageSeconds)}
        </span>
      )}
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable by the keyboard */}
      <ul className="log-stock" aria-label={messages.events.title} tabIndex={0}>
        {[...onSaleEvents, ...view.events.filter((event) => !onSaleEvents.includes(event))].map(({ id, name, remaining, capacity }) => (
          <li key={id} className="strip">
            <span className="truncate">{name}</span>{' '}
            <strong className="semibold">{messages.sell.left(formatNumber(remaining), formatNumber(capacity))}</strong>
          </li>
        ))}
      </ul>
    </section>
  );
}

interface LogToolsProps {
  readonly events: readonly EventState[];
  readonly event: string | null;
  readonly onEvent: (event: string | null) => void;
  /** Jumps to the newest entry. Null if that entry is already visible. */
  readonly onNewest: (() => void) | null;
  readonly onOldest: (() => void) | null;
  readonly onJump: (slot: number) => void;
}

function LogTools({ events, event, onEvent, onNewest, onOldest, onJump }: LogToolsProps) {
  const [slotText, setSlotText] = useState('');
  const slot = Number(slotText);
  const isValid = slotText !== '' && Number.isSafeInteger(slot) && slot >= 1;
  const jump = (formEvent: FormEvent) => {
    formEvent.preventDefault();
    if (isValid) onJump(slot);
  };
  return (
    <form className="log-tools cluster" onSubmit={jump}>
      <Picker
        label={messages.sales.event}
        value={event ?? ALL}
        all={messages.log.allEvents}
        onChange={(id) => onEvent(id === ALL ? null : id)}
        options={eventOptions(events)}
      />
      <Button icon={ArrowUpToLine} aria-label={messages.log.newest} disabled={onNewest === null} onClick={() => onNewest?.()}>
        <span>{messages.log.newest}</span>
      </Button>
      <Button icon={ArrowDownToLine} aria-label={messages.log.oldest} disabled={onOldest === null} onClick={() => onOldest?.()}>
        <span>{messages.log.oldest}</span>
      </Button>
      <TextField
        label={messages.log.jump}
        className="log-jump"
        inputMode="numeric"
        value={slotText}
        aria-invalid={slotText !== '' && !isValid}
        onValue={(value) => setSlotText(value.trim())}
      />
      <Button type="submit" disabled={!isValid}>
        {messages.log.go}
      </Button>
    </form>
  );
}
