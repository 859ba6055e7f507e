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
import { anchorFor, logWindow } from './logWindow';
import type { Freshness } from './useFreshness';
import { type LogShape, useLog } from './useLog';
import { useLogFilter } from './useLogFilter';

/** The height of a row. It must match `.log-row` in log.css. */
const ROW_PX = 64;
const OVERSCAN = 4;
/** How many matching entries a filter loads beyond the visible ones. */
const FILTER_AHEAD = 100;
const COLUMNS = ['slot', 'ballot', 'kiosk', 'what'] as const;

interface LogScreenProps {
  readonly view: KioskView;
  readonly fresh: Freshness | null;
  readonly onPrint: (sale: string) => void;
}

/** The state of the site, then the committed log, newest first. Only visible rows are in the page. */
export function LogScreen({ view, fresh, onPrint }: LogScreenProps) {
  const list = useRef<HTMLElement>(null);
  const [event, setEvent] = useState<string | null>(null);
  const [anchor, setAnchor] = useState<Slot | null>(null);
  const [target, setTarget] = useState<Slot | null>(null);
  /** A requested slot that does not exist. */
  const [missed, setMissed] = useState<Slot | null>(null);
  const [reach, setReach] = useState(FILTER_AHEAD);
  const [details, setDetails] = useState<LogEntryView | null>(null);
  const [log, setLog] = useState<LogShape>({ firstSlot: 1, folds: [] });
  const stretch = logWindow(log.firstSlot, view.applied, anchor);
  const filter = useLogFilter(event, view.applied, log.firstSlot, reach, target ?? view.applied);
  const matches = event === null ? null : (filter.scan?.matches ?? []);
  const listed = matches === null ? foldedRows(stretch, log.folds) : listedRows(matches);
  const { count } = listed;
  const terms = { ...view.site, events: view.events, clerks: view.session.clerks };

  const rows = useVirtualizer({
    count,
    getScrollElement: () => list.current,
    estimateSize: () => ROW_PX,
    overscan: OVERSCAN,
    useFlushSync: false,
  });
  const items = rows.getVirtualItems();
  // Nobody can read rows that pass at more than a screenful per frame, so they are not loaded.
  const top = rows.scrollOffset ?? 0;
  const [scrolled, setScrolled] = useState({ to: 0, by: 0 });
  if (top !== scrolled.to) setScrolled({ to: top, by: Math.abs(top - scrolled.to) });
  const isScrollingFast = rows.isScrolling && scrolled.by > items.length * ROW_PX;
  const pages = useLog(
    (isScrollingFast ? [] : items).map(({ index }) => listed.slotsAt(index).to),
    log,
    setLog,
  );
  const lastRow = items.at(-1)?.index ?? 0;
  const isNewest = missed === null && anchor === null && top === 0;
  const isOldest = missed === null && stretch.oldest === log.firstSlot && top + (rows.scrollRect?.height ?? 0) >= rows.getTotalSize();

  // Load more matches near the end of the list.
  useEffect(() => {
    if (matches !== null && lastRow + FILTER_AHEAD > reach) setReach(lastRow + 2 * FILTER_AHEAD);
  }, [matches, lastRow, reach]);

  // New entries and new folds must not move what the clerk is reading. The offset is read before a shorter list can change it.
  const offset = list.current?.scrollTop ?? 0;
  const before = useRef({ event, listed });
  useLayoutEffect(() => {
    const old = before.current;
    before.current = { event, listed };
    if (list.current === null || old.event !== event || offset < ROW_PX / 2) return;
    const row = Math.floor(offset / ROW_PX);
    const moved = listed.rowAt(old.listed.slotsAt(row).to) - row;
    if (moved !== 0) list.current.scrollTop = offset + moved * ROW_PX;
  });

  // Jump once the row exists: the list may have to move, or the filter to load more.
  useEffect(() => {
    if (target === null || filter.searching) return;
    rows.scrollToIndex(listed.rowAt(target), { align: 'start' });
    setTarget(null);
  }, [target, filter.searching, listed, rows]);

  const jump = (slot: Slot) => {
    const inside = Math.max(log.firstSlot, Math.min(slot, view.applied));
    setMissed(inside === slot ? null : slot);
    setAnchor(anchorFor(inside, log.firstSlot, view.applied, anchor));
    setTarget(inside);
  };
  const goNewest = () => {
    setAnchor(null);
    setMissed(null);
    list.current?.scrollTo({ top: 0 });
  };
  const failure = pages.error ?? filter.error;
  const error = failure && toDisplayError(failure);

  return (
    <div className="log">
      <LogState view={view} fresh={fresh} />
      <LogTools
        events={view.events}
        event={event}
        onEvent={(next) => {
          setEvent(next);
          setReach(FILTER_AHEAD);
          goNewest();
        }}
        onNewest={isNewest ? null : goNewest}
        onOldest={isOldest ? null : () => jump(log.firstSlot)}
        onJump={jump}
      />
      {missed !== null && (
        <StatusLine data-testid="slot-missed">
          <span>{messages.log.noSlot(missed, log.firstSlot, view.applied)}</span>
        </StatusLine>
      )}
      {error !== null && (
        <StatusLine tone="bad" icon={CircleAlert}>
          <ErrorText error={{ ...error, format: () => `${messages.log.failed}: ${error.format()}` }} />
          <Button onClick={pages.error === null ? filter.retry : pages.retry}>{messages.log.retry}</Button>
        </StatusLine>
      )}
      <div className="log-table">
        {/* Each row has a complete label, so the column heads are only visual. */}
        <div className="log-head note" aria-hidden="true">
          {COLUMNS.map((column) => (
            <span key={column}>{messages.log.columns[column]}</span>
          ))}
        </div>
        <ScrollRegion ref={list} className="log-list scroll" aria-label={messages.log.title}>
          <ol className="log-rows" style={{ height: rows.getTotalSize() }}>
            {items.map((item) => {
              const { from, to: slot } = listed.slotsAt(item.index);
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
                    <LogRow slot={slot} entry={pages.entryAt(slot)} terms={terms} onPrint={onPrint} onDetails={setDetails} />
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
      {details !== null && <LogDetails entry={details} terms={terms} onPrint={onPrint} onClose={() => setDetails(null)} />}
    </div>
  );
}

/** The state after the log: members, leader, last applied slot, tickets left. */
function LogState({ view, fresh }: { view: KioskView; fresh: Freshness | null }) {
  const members = view.kiosks.filter(isMember).map(({ id }) => id);
  const onSale = eventsOnSale(view.events, siteTime());
  return (
    <section className="log-state" aria-label={messages.log.state}>
      <span className="chip">{messages.log.members(members.join(' '))}</span>
      <span className="chip">{messages.log.leader(view.leader)}</span>
      <span className="chip">{messages.log.applied(view.applied)}</span>
      {fresh !== null && (
        <span className={`chip ${fresh.confirmed ? 'chip-member' : 'chip-low'}`}>
          {fresh.confirmed ? messages.log.confirmed : messages.log.unconfirmed(fresh.ageSeconds)}
        </span>
      )}
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable by the keyboard */}
      <ul className="log-stock" aria-label={messages.events.title} tabIndex={0}>
        {[...onSale, ...view.events.filter((event) => !onSale.includes(event))].map(({ id, name, remaining, capacity }) => (
          <li key={id}>
            <span>{name}</span> <strong>{messages.sell.left(formatNumber(remaining), formatNumber(capacity))}</strong>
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
  /** Null if it is already visible. */
  readonly onNewest: (() => void) | null;
  readonly onOldest: (() => void) | null;
  readonly onJump: (slot: number) => void;
}

/** Filter by event, jump to either end or to a slot. */
function LogTools({ events, event, onEvent, onNewest, onOldest, onJump }: LogToolsProps) {
  const [target, setTarget] = useState('');
  const slot = Number(target);
  const valid = target !== '' && Number.isSafeInteger(slot) && slot >= 1;
  const jump = (submit: FormEvent) => {
    submit.preventDefault();
    if (valid) onJump(slot);
  };
  return (
    <form className="log-tools" onSubmit={jump}>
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
        value={target}
        aria-invalid={target !== '' && !valid}
        onValue={(value) => setTarget(value.trim())}
      />
      <Button type="submit" disabled={!valid}>
        {messages.log.go}
      </Button>
    </form>
  );
}
