import { useVirtualizer } from '@tanstack/react-virtual';
import { ArrowDownToLine, ArrowUpToLine, ChevronRight, CircleAlert, CircleCheck } from 'lucide-react';
import { type CSSProperties, type FormEvent, useCallback, useDeferredValue, useMemo, useRef, useState } from 'react';
import type { LogEntryView } from '../../shared/api/log';
import type { Slot } from '../../shared/ballot';
import type { TraceTopic } from '../../shared/commands/site/trace';
import type { EventState } from '../../shared/domain/events/events';
import { isMember } from '../../shared/readiness/members';
import { getSiteTime } from '../api/clock';
import { useView } from '../api/queries';
import { findDefaultEvent, listEventsOnSale } from '../features/stock/stock';
import { ALL, EventFilter } from '../input/filters';
import { messages, useLanguage } from '../messages';
import { Button } from '../ui/Button';
import { Dialog, DialogActions } from '../ui/Dialog';
import { useEffect, useLayoutEffect } from '../ui/effects';
import { ErrorText, toDisplayError } from '../ui/errors';
import { SearchBox, TextField } from '../ui/fields';
import { formatNumber } from '../ui/format';
import { Page, ScrollRegion, StatusLine, useWindowSize } from '../ui/layout';
import { memo } from '../ui/select';
import { LogDetails, LogRow } from './LogRow';
import { AT_NEWEST, findLeadingBallot, findLogSection, type LogLayout, listNeededSlots, listRows, planJump, type Rows } from './rows';
import { useFreshness } from './useFreshness';
import { LOG_KINDS, type LogFilter, toKindFilter, useFilterOf, useLogFilter } from './useLogFilter';
import { useLogHead, useLogPages } from './useLogPages';

const OVERSCAN_ROWS = 4;
const PREFETCH_MATCH_COUNT = 100;
const COLUMNS = ['slot', 'time', 'what', 'result'] as const;

/** Matches a half-height demo window, whose rows are shorter. See frame/compact.css. */
const compactWindow = matchMedia('(max-width: 940px) and (max-height: 590px)');

type FilterChoice = Pick<LogFilter, 'scope' | 'search'>;

interface LogScreenProps {
  readonly onPrint: (sale: string) => void;
  /** Opens the Protocol screen on the messages of a slot or an election. */
  readonly onTrace: (topic: TraceTopic) => void;
}

/** The Log screen: the state of the site, followed by the committed log, newest first. Only the visible rows are rendered. */
export function LogScreen(props: LogScreenProps) {
  // A screenful of new rows takes longer than a frame, so React renders it in slices.
  return <Log {...props} {...useDeferredValue(useLogHead())} />;
}

const Log = memo(({ applied, traced, onPrint, onTrace }: LogScreenProps & ReturnType<typeof useLogHead>) => {
  const [choice, setChoice] = useState<FilterChoice>({ scope: null, search: '' });
  const filter = useFilterOf(choice.scope, choice.search);
  const [{ anchor, target, missing }, setPlace] = useState(AT_NEWEST);
  const [matchLimit, setMatchLimit] = useState(PREFETCH_MATCH_COUNT);
  const [details, setDetails] = useState<readonly LogEntryView[] | null>(null);
  const [layout, setLayout] = useState<LogLayout>({ firstSlot: 1, folds: [], ballots: [] });
  const { firstSlot } = layout;
  const site = useSite();
  const search = useLogFilter(filter, site, applied, firstSlot, matchLimit, target ?? applied);
  const matches = filter === null ? null : (search.scan?.matches ?? []);
  const rows = listRows(layout, applied, anchor, matches, useView(findLeadingBallot));
  const { list, virtualizer, visibleRows, isScrollingFast, isAtTop, isAtBottom } = useVisibleRows(rows, filter);
  const pages = useLogPages(isScrollingFast ? [] : visibleRows.flatMap(({ slots }) => listNeededSlots(slots)), layout, setLayout);

  // A row may stand for several matches.
  const shownMatches = matches === null ? 0 : (visibleRows.at(-1)?.index ?? 0) + matches.length - rows.count;
  if (shownMatches + PREFETCH_MATCH_COUNT > matchLimit) setMatchLimit(shownMatches + 2 * PREFETCH_MATCH_COUNT);
  // The target's row may not exist until the list switches to another section of the log, or the filter loads more entries.
  useEffect(() => {
    if (target === null || search.searching) return;
    virtualizer.scrollToIndex(rows.findRowOfSlot(target), { align: 'start' });
    setPlace({ anchor, target: null, missing });
  });

  const jump = (slot: Slot) => setPlace(planJump(slot, firstSlot, applied, anchor));
  const jumpToNewest = useCallback(() => {
    setPlace(AT_NEWEST);
    list.current?.scrollTo({ top: 0 });
  }, [list]);
  const choose = useCallback(
    (next: FilterChoice) => {
      setChoice(next);
      setMatchLimit(PREFETCH_MATCH_COUNT);
      jumpToNewest();
    },
    [jumpToNewest],
  );
  const isAtNewest = missing === null && isAtTop && anchor === null;
  const isAtOldest = missing === null && isAtBottom && findLogSection(firstSlot, applied, anchor).oldest === firstSlot;
  const failure = pages.error ?? search.error;
  const error = failure && toDisplayError(failure);
  const rowProps = { traced, filter, site, onPrint, onTrace, onDetails: setDetails };

  return (
    <Page
      title={messages.nav.log}
      className="log"
      filters={<LogFilters events={site.events} timeZone={site.timeZone} filter={choice} onFilter={choose} />}
      actions={<LogJumps onNewest={isAtNewest ? null : jumpToNewest} onOldest={isAtOldest ? null : () => jump(firstSlot)} onJump={jump} />}
    >
      <SiteStatus event={choice.scope} />
      {missing !== null && <StatusLine data-testid="slot-missed" text={messages.log.noSlot(missing, firstSlot, applied)} />}
      {error !== null && (
        <StatusLine tone="bad" icon={CircleAlert}>
          <ErrorText error={{ ...error, format: () => `${messages.log.failed}: ${error.format()}` }} />
          <Button onClick={pages.error === null ? search.retry : pages.retry}>{messages.log.retry}</Button>
        </StatusLine>
      )}
      <div className="log-table page-fill flex-column" style={{ '--digits': String(applied).length } as CSSProperties}>
        {/* Each row has a complete label, so the column heads are only visual. */}
        <div className="log-head note" aria-hidden="true">
          {COLUMNS.map((column) => (
            <span key={column} data-column={column}>
              {messages.log.columns[column]}
            </span>
          ))}
        </div>
        <ScrollRegion ref={list} className="log-list scroll" aria-label={messages.log.title}>
          <ol className="log-rows" style={{ height: virtualizer.getTotalSize() }}>
            {visibleRows.map(({ key, index, slots, className, style }) => (
              <li key={key} className={className} aria-posinset={index + 1} aria-setsize={rows.count} style={style}>
                <LogRow {...slots} {...rowProps} entries={listNeededSlots(slots).flatMap((slot) => pages.entryAt(slot) ?? [])} />
              </li>
            ))}
          </ol>
        </ScrollRegion>
        {filter !== null && search.searching && (
          <p className="log-foot" role="status">
            {messages.log.searching(search.scan?.lowestSlot ?? applied)}
          </p>
        )}
        {rows.count === 0 && !search.searching && <p className="log-foot">{filter ? messages.log.emptyFilter : messages.log.empty}</p>}
      </div>
      {details !== null && <LogDetails entries={details} site={site} onPrint={onPrint} onClose={() => setDetails(null)} />}
    </Page>
  );
});

function toEventNames({ sold, remaining, inside, lent, categories, ...event }: EventState) {
  return { ...event, categories: categories.map(({ id, name }) => ({ id, name })) };
}

/** Each render selects anew, and would otherwise copy and compare the events of all seasons. */
const eventNames = new WeakMap<EventState, ReturnType<typeof toEventNames>>();

/** Returns what the texts need. It leaves out what sales and admissions change, so that they render no row or filter again. */
function useSite() {
  const names = useView(({ site, events, packages, session }) => ({
    ...site,
    packages,
    clerks: session.clerks,
    events: events.map((event) => eventNames.get(event) ?? eventNames.set(event, toEventNames(event)).get(event)!),
  }));
  const language = useLanguage();
  // biome-ignore lint/correctness/useExhaustiveDependencies: `messages` changes with the language
  return useMemo(() => ({ ...names, messages }), [names, language]);
}

/** Returns the rows that are in sight in `list`, each with its place. */
function useVisibleRows(rows: Rows, filter: LogFilter | null) {
  const list = useRef<HTMLElement>(null);
  const rowPx = useWindowSize(() => (compactWindow.matches ? 24 : 68));
  const [lastScroll, setLastScroll] = useState({ to: 0, by: 0 });
  const virtualizer = useVirtualizer({
    count: rows.count,
    getScrollElement: () => list.current,
    estimateSize: () => rowPx,
    // At the top, a busy site replaces every row on each update.
    overscan: lastScroll.to === 0 ? 1 : OVERSCAN_ROWS,
    useFlushSync: false,
  });
  const items = virtualizer.getVirtualItems();
  // The virtualizer caches the height of the rows. Measuring a long log again takes a frame.
  useLayoutEffect(() => {
    if (items.some(({ size }) => size !== rowPx)) virtualizer.measure();
  });
  // Skip loading while the list scrolls by more than a screenful per frame, because nobody can read those rows.
  const scrollTop = virtualizer.scrollOffset ?? 0;
  if (scrollTop !== lastScroll.to) setLastScroll({ to: scrollTop, by: Math.abs(scrollTop - lastScroll.to) });
  const isScrollingFast = virtualizer.isScrolling && lastScroll.by > items.length * rowPx;
  const isAtBottom = scrollTop + (virtualizer.scrollRect?.height ?? 0) >= virtualizer.getTotalSize();

  // If all rows are new, they take over the old keys, because new elements cost a frame. But a focused button must never change its sale.
  const lastRender = useRef({ filter, rows, keyShift: 0 });
  const previousTop = lastRender.current.rows.getRowSlots(0).to;
  const areAllNew = scrollTop === 0 && rows.getRowSlots(items.length - 1).from > previousTop;
  const reusesRows = areAllNew && !document.activeElement?.closest('.log-rows');
  const keyShift = lastRender.current.keyShift + (reusesRows ? rows.getRowSlots(0).to - previousTop : 0);

  // Keep the visible rows in place when entries are added or collapsed. Read the scroll offset during rendering, because the browser clamps
  // it as soon as the list gets shorter. Reading forces a layout, so skip it at the top, where every update brings new rows.
  const offset = scrollTop === 0 ? 0 : (list.current?.scrollTop ?? 0);
  useLayoutEffect(() => {
    const previous = lastRender.current;
    lastRender.current = { filter, rows, keyShift };
    if (list.current === null || previous.filter !== filter || offset < rowPx / 2) return;
    const { to } = previous.rows.getRowSlots(Math.floor(offset / rowPx));
    const rowShift = rows.findRowOfSlot(to) - previous.rows.findRowOfSlot(to);
    if (rowShift !== 0) list.current.scrollTop = (rows.count < previous.rows.count ? offset : list.current.scrollTop) + rowShift * rowPx;
  });

  const visibleRows = items.map(({ index, start }) => {
    const slots = rows.getRowSlots(index);
    const className = slots.newBallot === undefined ? 'log-row' : 'log-leader flex-row';
    const style = { height: rowPx, transform: `translateY(${start}px)` };
    return { key: `${slots.to - keyShift} ${slots.newBallot}`, index, slots, className, style };
  });
  return { list, virtualizer, visibleRows, isScrollingFast, isAtTop: scrollTop === 0, isAtBottom };
}

/**
 * Shows the last applied slot, the members, the leader, and the remaining tickets for `event`, which defaults to the next event on sale.
 * Tapping the ticket count opens a list of all events.
 */
const SiteStatus = memo(({ event }: { event: string | null }) => {
  const view = useView(({ applied, leader, events }) => ({ applied, leader, events }));
  const members = useView(({ kiosks }) => kiosks.filter(isMember).map(({ id }) => id));
  const freshness = useFreshness(true);
  const [isStockOpen, setStockOpen] = useState(false);
  const onSaleEvents = listEventsOnSale(view.events, getSiteTime());
  const events = [...onSaleEvents, ...view.events.filter((other) => !onSaleEvents.includes(other))];
  const shown = events.find(({ id }) => id === event) ?? findDefaultEvent(events, getSiteTime()) ?? events[0];
  const formatLeft = ({ remaining, capacity, cancelled }: EventState) =>
    cancelled ? messages.events.phases.cancelled : messages.sell.left(formatNumber(remaining), formatNumber(capacity));
  return (
    <section className="log-state" aria-label={messages.log.state}>
      <div className="log-title cluster">
        {freshness !== null && (
          <span className={`log-freshness flex-row semibold ${freshness.confirmed ? 'log-good' : 'log-bad'}`}>
            {freshness.confirmed ? <CircleCheck aria-hidden="true" /> : <CircleAlert aria-hidden="true" />}
            {freshness.confirmed ? messages.log.confirmed : messages.log.unconfirmed(freshness.ageSeconds)}
          </span>
        )}
      </div>
      <p className="log-summary note">
        {messages.log.agreed(members.join(',\u00a0'), view.applied)} {messages.log.leader(view.leader)}{' '}
        <span className="log-help">{messages.log.help}</span>
      </p>
      {shown !== undefined && (
        <button type="button" className="log-stock flex-row" aria-haspopup="dialog" onClick={() => setStockOpen(true)}>
          <span className="log-stock-text fill">
            <span className="visually-hidden">{messages.log.stock}</span> <span className="note truncate">{shown.name}</span>{' '}
            <strong className="numeric">{formatLeft(shown)}</strong>
          </span>
          <ChevronRight aria-hidden="true" />
        </button>
      )}
      {isStockOpen && (
        <Dialog title={messages.log.stock} onClose={() => setStockOpen(false)}>
          <ScrollRegion className="scroll" aria-label={messages.events.label}>
            <table className="figures numeric">
              <tbody>
                {events.map((other) => (
                  <tr key={other.id}>
                    <th scope="row">{other.name}</th>
                    <td>{formatLeft(other)}</td>
                  </tr>
                ))}
              </tbody>
            </table>
          </ScrollRegion>
          <DialogActions close={messages.common.close} />
        </Dialog>
      )}
    </section>
  );
});

interface LogFiltersProps extends Pick<ReturnType<typeof useSite>, 'events' | 'timeZone'> {
  readonly filter: FilterChoice;
  readonly onFilter: (filter: FilterChoice) => void;
}

const LogFilters = memo(({ events, timeZone, filter, onFilter }: LogFiltersProps) => (
  <>
    <EventFilter
      label={messages.log.filter}
      value={filter.scope ?? ALL}
      all={messages.log.allEntries}
      onChange={(id) => onFilter({ ...filter, scope: id === ALL ? null : id })}
      others={LOG_KINDS.map((kind) => ({ value: toKindFilter(kind), label: messages.log.kinds[kind] }))}
      events={events}
      timeZone={timeZone}
    />
    <SearchBox
      label={messages.log.search}
      placeholder={messages.log.search}
      className="log-search"
      value={filter.search}
      onValue={(search) => onFilter({ ...filter, search })}
    />
  </>
));

interface LogJumpsProps {
  /** A callback that scrolls to the newest entry, or null if that entry is already visible. */
  readonly onNewest: (() => void) | null;
  readonly onOldest: (() => void) | null;
  readonly onJump: (slot: number) => void;
}

function LogJumps({ onNewest, onOldest, onJump }: LogJumpsProps) {
  const [slotText, setSlotText] = useState('');
  const slot = Number(slotText);
  const isValid = slotText !== '' && Number.isSafeInteger(slot) && slot >= 1;
  const jump = (formEvent: FormEvent) => {
    formEvent.preventDefault();
    if (isValid) onJump(slot);
  };
  return (
    <form className="log-tools cluster" onSubmit={jump}>
      <Button icon={ArrowUpToLine} disabled={onNewest === null} onClick={() => onNewest?.()}>
        {messages.log.newest}
      </Button>
      <Button icon={ArrowDownToLine} disabled={onOldest === null} onClick={() => onOldest?.()}>
        {messages.log.oldest}
      </Button>
      <TextField
        label={messages.log.jump}
        placeholder={messages.log.columns.slot}
        className="log-jump"
        inputMode="numeric"
        value={slotText}
        error={slotText !== '' && !isValid ? messages.log.badSlot : null}
        onValue={(value) => setSlotText(value.trim())}
      />
      <Button type="submit" disabled={!isValid}>
        {messages.log.go}
      </Button>
    </form>
  );
}
