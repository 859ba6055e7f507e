import { keepPreviousData } from '@tanstack/react-query';
import { BookmarkPlus, X } from 'lucide-react';
import { useState } from 'react';
import { findName } from '../../shared/api/orderText';
import type { KioskView } from '../../shared/api/service';
import { CUSTOMER_NAME_LENGTH_MAX } from '../../shared/constants';
import type { EventState, Hold } from '../../shared/domain/events/events';
import { sortByDate } from '../../shared/domain/events/eventTimes';
import { countHeld } from '../../shared/domain/events/holds';
import { prepareSearch, spellRow } from '../../shared/domain/sales/search';
import { isWaiting, toHoldRow, WILL_CALL_ROWS_MAX, type WillCallSale } from '../../shared/domain/sales/willCall';
import { useNow } from '../api/clock';
import { routeQuery, useQuery } from '../api/queries';
import { useAction } from '../features/actions/useAction';
import { isCutOff } from '../features/attendance/cutOff';
import { canBeSold } from '../features/stock/stock';
import { messages } from '../messages';
import { Button, IconButton } from '../ui/Button';
import { ErrorLine, inputError } from '../ui/errors';
import { SearchBox } from '../ui/fields';
import { describeEventDate } from '../ui/format';
import { List } from '../ui/List';
import { EmptyState, Fold, Page, Section } from '../ui/layout';
import { HoldDialog } from './HoldDialog';
import { type HoldListItem, HoldRow } from './HoldRow';
import { PassListButton } from './PassListDialog';
import { PickUpRow } from './PickUpRow';

interface WillCallScreenProps {
  readonly view: KioskView;
  /** Puts the tickets of a hold into the cart. */
  readonly onSell: (event: EventState, hold: Hold) => void;
  /** Opens the print dialog of a sale. */
  readonly onPrint: (sale: string) => void;
}

/** So many sales are listed at first, and each *Show more* doubles that. A search draws them anew with every key. */
const FIRST_SALES = 25;
const CLOCK_INTERVAL_MS = 30_000;

/**
 * Will-call: the sales that are kept for pick-up, and the unpaid holds. They are listed by event, the next one first, and by name. What is
 * picked up or called off follows, folded.
 */
export function WillCallScreen({ view, onSell, onPrint }: WillCallScreenProps) {
  /** The hold being edited. It is null while a new hold is being made, and undefined while the dialog is closed. */
  const [edited, setEdited] = useState<HoldListItem | null>();
  const [{ search, limit }, setQuery] = useState({ search: '', limit: FIRST_SALES });
  const setSearch = (text: string) => setQuery({ search: text, limit: FIRST_SALES });
  const found = useQuery({ ...routeQuery('willCall', { text: search, limit, waitingFirst: true }), placeholderData: keepPreviousData });
  const { sales = [], hasMore = false, isBroad } = found.data ?? {};
  const [waiting, settled] = [sales.filter(isWaiting), sales.filter((sale) => !isWaiting(sale))];
  const isSearching = search.trim() !== '';
  const [released, setReleased] = useState<readonly HoldListItem[]>([]);
  /** The id of the hold that the clerk last acted on. If the action fails, the error is shown in that hold's row. */
  const [latestId, setLatestId] = useState<string | null>(null);
  const { run, error, setError, dialog } = useAction();
  const now = useNow(CLOCK_INTERVAL_MS);
  const texts = messages.holds;

  const release = async (row: HoldListItem) => {
    setLatestId(row.hold.id);
    const response = await run({ op: 'hold', action: { kind: 'release', hold: row.hold.id } });
    if (response?.ok && !row.isLost) setReleased((old) => [...old, { ...row, hold: { ...row.hold, n: response.n }, isReleased: true }]);
  };
  const undo = async (row: HoldListItem) => {
    setLatestId(row.hold.id);
    const { id, ...terms } = row.hold;
    const response = await run({ op: 'hold', action: { kind: 'make', event: row.event, ...terms } });
    if (response?.ok) setReleased((old) => old.filter(({ hold }) => hold.id !== id));
    const remaining = response?.ok === false ? response.remaining : undefined;
    if (remaining !== undefined) setError(inputError(() => messages.holds.undoFailed(remaining)));
  };

  const allRows = view.events
    .flatMap(({ id, holds = [], lostHolds = [] }) =>
      [...holds, ...lostHolds].map((hold): HoldListItem => ({ event: id, hold, isReleased: false, isLost: lostHolds.includes(hold) })),
    )
    .filter(({ hold }) => !released.some((other) => other.hold.id === hold.id))
    .concat(released);
  const { matches } = prepareSearch(search);
  const rows = allRows.filter(({ hold, event }) => matches(spellRow(toHoldRow(hold, isBroad && findName(view.events, event)))));
  const isEmpty = rows.length + sales.length === 0;
  // An empty list is shown as such only once it is known.
  const emptiness = !isEmpty || found.isPending || found.isError || found.isPlaceholderData ? null : isSearching ? 'no_match' : 'none';
  const hasRow = rows.some(({ hold }) => hold.id === latestId);
  const renderHold = (row: HoldListItem, event: EventState) => (
    <HoldRow
      key={row.hold.id}
      {...row}
      timeZone={view.site.timeZone}
      now={now}
      isPostponed={event.postponed === true}
      onEdit={event.open && !row.isLost ? () => setEdited(row) : undefined}
      error={row.hold.id === latestId ? error : null}
      onRelease={() => void release(row)}
      onUndo={() => void undo(row)}
      onSell={event.open && !row.isLost ? () => onSell(event, row.hold) : undefined}
    />
  );
  const renderEvents = (listedSales: readonly WillCallSale[], holds: readonly HoldListItem[]) =>
    sortByDate(view.events, now).map((event) => {
      const eventRows = [
        ...listedSales.filter((sale) => sale.event === event.id).map((sale) => ({ name: sale.name, id: sale.sale, sale })),
        ...holds.filter((row) => row.event === event.id).map((row) => ({ name: row.hold.for, id: row.hold.id, row })),
      ].sort((a, b) => a.name.localeCompare(b.name, messages.languageCode) || a.id.localeCompare(b.id));
      if (eventRows.length === 0) return null;
      const held = eventRows.some((entry) => 'row' in entry) ? countHeld(event) : 0;
      return (
        <Section
          key={event.id}
          title={
            <>
              {event.name} {event.starts !== undefined && <span className="quiet">{describeEventDate(event, view.site.timeZone)}</span>}
            </>
          }
          note={isSearching ? !hasMore && texts.matches(eventRows.length) : held > 0 && texts.total(held)}
        >
          <List>
            {eventRows.map((entry) =>
              'sale' in entry ? <PickUpRow key={entry.id} sale={entry.sale} view={view} onPrint={onPrint} /> : renderHold(entry.row, event),
            )}
          </List>
        </Section>
      );
    });
  const moreButton = hasMore && (
    <div className="cluster">
      <p className="note fill">{messages.pickUp.moreHint}</p>
      {limit < WILL_CALL_ROWS_MAX && (
        <Button onClick={() => setQuery({ search, limit: Math.min(2 * limit, WILL_CALL_ROWS_MAX) })}>{messages.pickUp.more}</Button>
      )}
    </div>
  );
  const createButton = (
    <Button kind="primary" icon={BookmarkPlus} disabled={isCutOff(view)} onClick={() => setEdited(null)}>
      {texts.create}
    </Button>
  );
  const actions = (
    <>
      <PassListButton view={view} />
      {emptiness !== 'none' && createButton}
    </>
  );
  const searchBox = (
    <>
      <SearchBox
        className="fill"
        aria-label={texts.search}
        placeholder={texts.search}
        maxLength={CUSTOMER_NAME_LENGTH_MAX}
        value={search}
        onFocus={({ target }) => target.select()}
        onValue={setSearch}
      />
      {search !== '' && emptiness !== 'no_match' && <IconButton icon={X} label={texts.clear} onClick={() => setSearch('')} />}
    </>
  );
  return (
    <Page className="holds" title={texts.title} filters={searchBox} actions={actions}>
      <ErrorLine error={(hasRow ? null : error) ?? found.error} />
      {isCutOff(view) && <p className="dialog-warning">{messages.pickUp.offline}</p>}
      <div className="page-fill scroll stack-wide">
        {emptiness === 'none' && (
          <EmptyState title={texts.none} hint={view.events.some(canBeSold) ? texts.noneHint : messages.events.nothingToHold}>
            {createButton}
          </EmptyState>
        )}
        {emptiness === 'no_match' && (
          <EmptyState title={texts.noMatch(search.trim())} hint={texts.noMatchHint}>
            <Button onClick={() => setSearch('')}>{texts.clear}</Button>
          </EmptyState>
        )}
        {renderEvents(waiting, rows)}
        {settled.length === 0 ? (
          moreButton
        ) : (
          // Whoever searches has a guest at the window, and must see that the tickets are gone.
          <Fold key={String(isSearching)} title={messages.events.settledPickUps} open={isSearching}>
            {renderEvents(settled, [])}
            {moreButton}
          </Fold>
        )}
      </div>
      {dialog}
      {edited !== undefined && (
        <HoldDialog
          view={view}
          edited={allRows.find(({ hold }) => hold.id === edited?.hold.id) ?? edited}
          onClose={() => setEdited(undefined)}
        />
      )}
    </Page>
  );
}
