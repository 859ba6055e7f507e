import { useVirtualizer } from '@tanstack/react-virtual';
import { ArrowDownToLine, ArrowUpToLine, ChevronRight, CircleAlert, CircleCheck } from 'lucide-react';
import { type CSSProperties, type FormEvent, useRef, useState, useSyncExternalStore } from 'react';
import type { LogEntryView } from '../../shared/api/log';
import type { KioskView } from '../../shared/api/service';
import { findBallotLeader, type Slot } from '../../shared/ballot';
import type { TraceTopic } from '../../shared/commands/trace';
import type { EventState } from '../../shared/domain/events';
import { isMember } from '../../shared/readiness/members';
import { getSiteTime } from '../api/clock';
import { useRoute } from '../api/queries';
import { listEventsOnSale } from '../features/stock/stock';
import { ALL, listEventOptions, Picker } from '../input/filters';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { Dialog, DialogActions } from '../ui/Dialog';
import { useEffect, useLayoutEffect } from '../ui/effects';
import { ErrorText, toDisplayError } from '../ui/errors';
import { SearchBox, TextField } from '../ui/fields';
import { formatNumber } from '../ui/format';
import { Page, ScrollRegion, StatusLine } from '../ui/layout';
import { HousekeepingRow, LeaderRow, LogDetails, LogRow, PrintRunRow } from './LogRow';
import {
  addLeaderRows,
  createFilteredRows,
  createFoldedRows,
  findAnchor,
  findLogSection,
  HOUSEKEEPING,
  listNeededSlots,
  NO_OPS,
  type RowSlots,
} from './rows';
import type { Freshness } from './useFreshness';
import { LOG_KINDS, type LogFilter, toKindFilter, useFilterOf, useLogFilter } from './useLogFilter';
import { type LogLayout, useLogPages } from './useLogPages';

const OVERSCAN_ROWS = 4;
const PREFETCH_MATCH_COUNT = 100;
const COLUMNS = ['slot', 'time', 'what', 'result'] as const;

/** Matches a half-height demo window, whose rows are shorter. See frame/compact.css. */
const compactWindow = matchMedia('(max-width: 940px) and (max-height: 590px)');

function watchCompactWindow(onChange: () => void): () => void {
  compactWindow.addEventListener('change', onChange);
  return () => compactWindow.removeEventListener('change', onChange);
}

type FilterChoice = Pick<LogFilter, 'scope' | 'search'>;

interface LogScreenProps {
  readonly view: KioskView;
  readonly freshness: Freshness | null;
  readonly onPrint: (sale: string) => void;
  /** Opens the Protocol screen on the messages of a slot or an election. */
  readonly onTrace: (topic: TraceTopic) => void;
}

/** The Log screen: the state of the site, followed by the committed log, newest first. Only the visible rows are rendered. */
export function LogScreen({ view, freshness, onPrint, onTrace }: LogScreenProps) {
  const list = useRef<HTMLElement>(null);
  const [choice, setChoice] = useState<FilterChoice>({ scope: null, search: '' });
  const filter = useFilterOf(choice.scope, choice.search);
  const [anchor, setAnchor] = useState<Slot | null>(null);
  const [targetSlot, setTargetSlot] = useState<Slot | null>(null);
  const [missingSlot, setMissingSlot] = useState<Slot | null>(null);
  const [matchLimit, setMatchLimit] = useState(PREFETCH_MATCH_COUNT);
  const [details, setDetails] = useState<readonly LogEntryView[] | null>(null);
  const [logLayout, setLogLayout] = useState<LogLayout>({ firstSlot: 1, folds: [], ballots: [] });
  const section = findLogSection(logLayout.firstSlot, view.applied, anchor);
  const site = { ...view.site, events: view.events, clerks: view.session.clerks, messages };
  const search = useLogFilter(filter, site, view.applied, logLayout.firstSlot, matchLimit, targetSlot ?? view.applied);
  const matches = filter === null ? null : (search.scan?.matches ?? []);
  // A candidate has a ballot too, but the kiosk sells only once it has won.
  const isLeaderShown = anchor === null && view.connection === 'selling' && findBallotLeader(view.ballot) === view.leader;
  const rows =
    matches === null
      ? addLeaderRows(createFoldedRows(section, logLayout.folds), section, logLayout.ballots, isLeaderShown ? view.ballot : null)
      : createFilteredRows(matches, logLayout.folds);
  const { count } = rows;

  const rowPx = useSyncExternalStore(watchCompactWindow, () => (compactWindow.matches ? 24 : 68));
  const [lastScroll, setLastScroll] = useState({ to: 0, by: 0 });
  const virtualizer = useVirtualizer({
    count,
    getScrollElement: () => list.current,
    estimateSize: () => rowPx,
    // At the top, a busy site replaces every row on each update.
    overscan: lastScroll.to === 0 ? 1 : OVERSCAN_ROWS,
    useFlushSync: false,
  });
  // biome-ignore lint/correctness/useExhaustiveDependencies: the virtualizer caches the height of the rows
  useLayoutEffect(() => {
    virtualizer.measure();
  }, [virtualizer, rowPx]);
  const items = virtualizer.getVirtualItems();
  // Skip loading while the list scrolls by more than a screenful per frame, because nobody can read those rows.
  const scrollTop = virtualizer.scrollOffset ?? 0;
  if (scrollTop !== lastScroll.to) setLastScroll({ to: scrollTop, by: Math.abs(scrollTop - lastScroll.to) });
  const isScrollingFast = virtualizer.isScrolling && lastScroll.by > items.length * rowPx;
  const neededSlots = isScrollingFast ? [] : items.flatMap(({ index }) => listNeededSlots(rows.getRowSlots(index)));
  const pages = useLogPages(neededSlots, logLayout, setLogLayout);
  const lastRow = items.at(-1)?.index ?? 0;
  const isAtNewest = missingSlot === null && anchor === null && scrollTop === 0;
  const isAtOldest =
    missingSlot === null &&
    section.oldest === logLayout.firstSlot &&
    scrollTop + (virtualizer.scrollRect?.height ?? 0) >= virtualizer.getTotalSize();

  useEffect(() => {
    if (matches === null) return;
    // A row may stand for several matches.
    const shownCount = lastRow + matches.length - count;
    if (shownCount + PREFETCH_MATCH_COUNT > matchLimit) setMatchLimit(shownCount + 2 * PREFETCH_MATCH_COUNT);
  }, [matches, count, lastRow, matchLimit]);

  // Keep the visible rows in place when entries are added or collapsed. Read the scroll offset during rendering, because the browser clamps
  // it as soon as the list gets shorter. Reading forces a layout, so skip it at the top, where every update brings new rows.
  const offset = scrollTop === 0 ? 0 : (list.current?.scrollTop ?? 0);
  const lastRender = useRef({ filter, rows });
  useLayoutEffect(() => {
    const previous = lastRender.current;
    lastRender.current = { filter, rows };
    if (list.current === null || previous.filter !== filter || offset < rowPx / 2) return;
    const { to } = previous.rows.getRowSlots(Math.floor(offset / rowPx));
    const rowShift = rows.findRowOfSlot(to) - previous.rows.findRowOfSlot(to);
    if (rowShift !== 0) list.current.scrollTop = offset + rowShift * rowPx;
  });

  // Scroll to the target slot once its row exists. The row may not exist until the list switches to another section of the log, or the
  // filter loads more entries.
  useEffect(() => {
    if (targetSlot === null || search.searching) return;
    virtualizer.scrollToIndex(rows.findRowOfSlot(targetSlot), { align: 'start' });
    setTargetSlot(null);
  }, [targetSlot, search.searching, rows, virtualizer]);

  const jump = (slot: Slot) => {
    const nearestSlot = Math.max(logLayout.firstSlot, Math.min(slot, view.applied));
    setMissingSlot(nearestSlot === slot ? null : slot);
    setAnchor(findAnchor(nearestSlot, logLayout.firstSlot, view.applied, anchor));
    setTargetSlot(nearestSlot);
  };
  const jumpToNewest = () => {
    setAnchor(null);
    setMissingSlot(null);
    list.current?.scrollTo({ top: 0 });
  };
  const { slots: tracedSlots = [], ballots: tracedBallots = [] } = useRoute('traceTopics').data ?? {};
  const renderRow = (slots: RowSlots) => {
    const { from, to, group, newBallot } = slots;
    if (newBallot !== undefined)
      return <LeaderRow ballot={newBallot} onTrace={tracedBallots.includes(newBallot) ? () => onTrace(newBallot) : null} />;
    const traceSlots = tracedSlots.some(([first, last]) => first <= to && from <= last) ? () => onTrace([from, to]) : null;
    if (group === undefined)
      return (
        <LogRow
          slot={to}
          entry={pages.entryAt(to)}
          filter={filter}
          site={site}
          onPrint={onPrint}
          onDetails={setDetails}
          onTrace={traceSlots}
        />
      );
    if (group === NO_OPS) return <span className="log-fold flex-row quiet">{messages.log.noOps(from, to)}</span>;
    const entries = listNeededSlots(slots).flatMap((slot) => pages.entryAt(slot) ?? []);
    if (group === HOUSEKEEPING)
      return <HousekeepingRow from={from} to={to} entries={entries} onDetails={setDetails} onTrace={traceSlots} />;
    return <PrintRunRow from={from} to={to} entries={entries} site={site} onDetails={setDetails} onTrace={traceSlots} />;
  };
  const failure = pages.error ?? search.error;
  const error = failure && toDisplayError(failure);

  return (
    <Page
      title={messages.nav.log}
      className="log"
      filters={
        <LogFilters
          events={view.events}
          timeZone={view.site.timeZone}
          filter={choice}
          onFilter={(next) => {
            setChoice(next);
            setMatchLimit(PREFETCH_MATCH_COUNT);
            jumpToNewest();
          }}
        />
      }
      actions={
        <LogJumps
          onNewest={isAtNewest ? null : jumpToNewest}
          onOldest={isAtOldest ? null : () => jump(logLayout.firstSlot)}
          onJump={jump}
        />
      }
    >
      <SiteStatus view={view} freshness={freshness} event={choice.scope} />
      {missingSlot !== null && (
        <StatusLine data-testid="slot-missed">
          <span>{messages.log.noSlot(missingSlot, logLayout.firstSlot, view.applied)}</span>
        </StatusLine>
      )}
      {error !== null && (
        <StatusLine tone="bad" icon={CircleAlert}>
          <ErrorText error={{ ...error, format: () => `${messages.log.failed}: ${error.format()}` }} />
          <Button onClick={pages.error === null ? search.retry : pages.retry}>{messages.log.retry}</Button>
        </StatusLine>
      )}
      <div className="log-table page-fill flex-column" style={{ '--digits': String(view.applied).length } as CSSProperties}>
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
            {items
              .map(({ index, start }) => ({ index, start, slots: rows.getRowSlots(index) }))
              .map(({ index, start, slots }) => (
                <li
                  key={`${slots.to} ${slots.newBallot}`}
                  className={slots.newBallot === undefined ? 'log-row' : 'log-leader flex-row'}
                  aria-posinset={index + 1}
                  aria-setsize={count}
                  style={{ height: rowPx, transform: `translateY(${start}px)` }}
                >
                  {renderRow(slots)}
                </li>
              ))}
          </ol>
        </ScrollRegion>
        {filter !== null && search.searching && (
          <p className="log-foot" role="status">
            {messages.log.searching(search.scan?.lowestSlot ?? view.applied)}
          </p>
        )}
        {count === 0 && !search.searching && <p className="log-foot">{filter === null ? messages.log.empty : messages.log.emptyFilter}</p>}
      </div>
      {details !== null && <LogDetails entries={details} site={site} onPrint={onPrint} onClose={() => setDetails(null)} />}
    </Page>
  );
}

/**
 * Shows the last applied slot, the members, the leader, and the remaining tickets for `event`, which defaults to the next event on sale.
 * Tapping the ticket count opens a list of all events.
 */
function SiteStatus({ view, freshness, event }: { view: KioskView; freshness: Freshness | null; event: string | null }) {
  const [isStockOpen, setStockOpen] = useState(false);
  const members = view.kiosks.filter(isMember).map(({ id }) => id);
  const onSaleEvents = listEventsOnSale(view.events, getSiteTime());
  const events = [...onSaleEvents, ...view.events.filter((other) => !onSaleEvents.includes(other))];
  const shown = events.find(({ id }) => id === event) ?? events[0];
  const formatLeft = ({ remaining, capacity }: EventState) => messages.sell.left(formatNumber(remaining), formatNumber(capacity));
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
}

interface LogFiltersProps {
  readonly events: readonly EventState[];
  readonly timeZone: string;
  readonly filter: FilterChoice;
  readonly onFilter: (filter: FilterChoice) => void;
}

function LogFilters({ events, timeZone, filter, onFilter }: LogFiltersProps) {
  return (
    <>
      <Picker
        label={messages.log.filter}
        value={filter.scope ?? ALL}
        all={messages.log.allEntries}
        onChange={(id) => onFilter({ ...filter, scope: id === ALL ? null : id })}
        options={[
          ...LOG_KINDS.map((kind) => ({ value: toKindFilter(kind), label: messages.log.kinds[kind] })),
          ...listEventOptions(events, timeZone),
        ]}
      />
      <SearchBox
        label={messages.log.search}
        placeholder={messages.log.search}
        className="log-search"
        value={filter.search}
        onValue={(search) => onFilter({ ...filter, search })}
      />
    </>
  );
}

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
