import { hashKey } from '@tanstack/react-query';
import { ArrowLeft, ScanLine, SlidersHorizontal, X } from 'lucide-react';
import { Fragment, useMemo, useRef, useState } from 'react';
import { hasAccess } from '../../shared/api/access';
import type { ScannedTicket } from '../../shared/api/reports';
import type { KioskView, SaleStatus, SaleView } from '../../shared/api/service';
import { PAYMENT_KINDS } from '../../shared/domain/money/money';
import { findSaleName } from '../../shared/domain/sales/sales';
import { namePayment } from '../../shared/i18n/checkText';
import { formatId } from '../../shared/i18n/ticketText';
import { getSiteTime } from '../api/clock';
import { useSaleView } from '../api/queries';
import { useDelayedActions } from '../features/actions/useAction';
import { CsvButton } from '../features/files/ExportButton';
import { findPendingAnswer, nameOutcome } from '../features/sold-tickets/saleStatus';
import { formatSaleTitle, nameSaleEvents } from '../features/sold-tickets/saleText';
import { countRefundedTickets } from '../features/sold-tickets/TicketChoice';
import { ClerkSelect, sortClerks } from '../input/clerks';
import { createPeriod, EventFilter, PERIOD_KINDS, PeriodFields, type PeriodKind, Picker } from '../input/filters';
import { useScan, useScannerField } from '../input/useScan';
import { messages } from '../messages';
import { Button, IconButton } from '../ui/Button';
import { useEffect } from '../ui/effects';
import { ErrorLine } from '../ui/errors';
import { type Option, SearchBox, toOptions } from '../ui/fields';
import { formatMoney, formatShortDateTime } from '../ui/format';
import { List, ListRow } from '../ui/List';
import { EmptyState, Page, ScrollRegion, useWindowSize } from '../ui/layout';
import { type Filters, hasFoldedFilter, NO_FILTERS, toSearchFilter } from './filters';
import { Refunds } from './Refunds';
import { SaleDetails } from './SaleDetails';
import { findSaleToShow, findSingleMatch, type SaleSelection, useSearch } from './useSearch';

const STATUSES: readonly SaleStatus[] = ['live', 'void', 'cancelled'];
/** The usual distance from one row of the list to the next. */
const ROW_PX = 65;
/** So many letters fit beside a row's amount at 1024 x 600. */
const TITLE_LETTERS_MAX = 36;
/** A narrower window has room only for the search box beside the title. */
const WIDE_PX = 1_151;

interface SalesScreenProps {
  readonly view: KioskView;
  readonly onPrint: (sale: string) => void;
  readonly onSell: () => void;
}

/** Finds sales by number, name, event, time, clerk or a scanned ticket. */
export function SalesScreen({ view, onPrint, onSell }: SalesScreenProps) {
  const finder = useSaleFinder(view.site.timeZone);
  const { filters, filter, search, selectedSale, scans, update, reset, showList } = finder;
  const [isExpanded, setExpanded] = useState(false);
  const field = useRef<HTMLInputElement>(null);
  useScannerField(field);
  const isWide = useWindowSize(() => innerWidth >= WIDE_PX);
  const showsAllFilters = isExpanded || hasFoldedFilter(filters, isWide);
  const renderPicker = (name: Exclude<keyof Filters, 'text' | 'time'>, options: readonly Option[]) => (
    <Picker
      label={messages.sales[name]}
      all={messages.sales.all}
      options={options}
      value={filters[name]}
      onChange={(id) => update({ [name]: id })}
    />
  );
  const kioskOptions = view.kiosks.map(({ id, name }) => ({ value: String(id), label: `${id} ${name}` }));
  const mainFilters = (
    <>
      <Picker
        label={messages.sales.period}
        value={filters.time.kind}
        onChange={(kind) => update({ time: createPeriod(kind as PeriodKind, getSiteTime(), view.site.timeZone) })}
        options={toOptions(PERIOD_KINDS, { ...messages.sales.periods, all: messages.sales.allDates })}
      />
      <EventFilter
        label={messages.sales.event}
        all={messages.log.allEvents}
        events={view.events}
        timeZone={view.site.timeZone}
        value={filters.event}
        onChange={(event) => update({ event })}
      />
    </>
  );

  return (
    <Page
      title={messages.nav.sales}
      className="sales"
      data-selected={selectedSale !== null}
      filters={
        <>
          <div className="sales-find strip">
            <SearchBox
              className="sales-text fill"
              label={messages.sales.searchLabel}
              ref={field}
              placeholder={messages.sales.searchHint}
              value={filters.text}
              onFocus={({ target }) => target.select()}
              onValue={(text) => update({ text })}
              // A scanner ends each code with Enter. Select the text then, so that the next scan replaces it.
              onKeyDown={({ key, currentTarget }) => key === 'Enter' && currentTarget.select()}
            />
            {hashKey([filters]) !== hashKey([NO_FILTERS]) && <IconButton icon={X} label={messages.sales.reset} onClick={reset} />}
          </div>
          {isWide && mainFilters}
        </>
      }
      actions={
        <>
          <Button icon={SlidersHorizontal} aria-expanded={showsAllFilters} onClick={() => setExpanded(!isExpanded)}>
            {messages.sales.filters}
          </Button>
          {hasAccess(view.session, ['reports']) && <CsvButton label={messages.sales.export} query={{ what: 'sales', query: filter }} />}
          <Button className="sales-back" icon={ArrowLeft} onClick={showList}>
            {messages.sales.back}
          </Button>
        </>
      }
    >
      {showsAllFilters && (
        <div className="sales-filters cluster">
          {!isWide && mainFilters}
          <PeriodFields timeZone={view.site.timeZone} period={filters.time} onChange={(time) => update({ time })} />
          <ClerkSelect
            label={messages.sales.clerk}
            all={messages.sales.all}
            clerks={sortClerks(view.session.clerks, view.session.recentClerks)}
            value={filters.clerk}
            onChange={(clerk) => update({ clerk })}
          />
          {renderPicker('kiosk', kioskOptions)}
          {renderPicker('payment', toOptions(PAYMENT_KINDS, messages.payment.kinds))}
          {renderPicker('status', toOptions(STATUSES, messages.sales.statuses))}
        </div>
      )}
      <Refunds view={view} />
      <ErrorLine error={search.error} />
      <div className="sales-columns page-fill">
        <SaleList {...finder} view={view} onSell={onSell} />
        {(search.sales.length > 0 || selectedSale !== null) && (
          <section className="card sales-details flex-column scroll" aria-label={messages.sales.details}>
            {selectedSale === null ? (
              <div className="empty">
                <ScanLine aria-hidden="true" size={48} />
                <p>{messages.sales.choose}</p>
              </div>
            ) : (
              <SaleDetails key={selectedSale.sale} sale={selectedSale} scans={scans} view={view} onPrint={onPrint} />
            )}
          </section>
        )}
      </div>
    </Page>
  );
}

/** Keeps the filters, their results and the selected sale. A scanned ticket selects its sale. */
function useSaleFinder(timeZone: string) {
  const [filters, setFilters] = useState(NO_FILTERS);
  const [selection, setSelection] = useState<SaleSelection | null>(null);
  /** The tickets that the clerk has scanned one after another. They all belong to one sale. */
  const [scans, setScans] = useState<readonly ScannedTicket[]>([]);
  const filter = useMemo(() => toSearchFilter(filters, getSiteTime(), timeZone), [filters, timeZone]);
  const search = useSearch(filter);
  const { results, scanned } = search;
  const listedSale = findSaleToShow(selection, results, filters.text);
  // Fetch the selected sale separately, so that it stays up to date even if it drops out of the search results.
  const selectedSale = useSaleView(listedSale?.sale ?? null) ?? listedSale;
  const update = (patch: Partial<Filters>) => setFilters((old) => ({ ...old, ...patch }));
  useScan((text) => update({ text }));
  const onlyMatch = findSingleMatch(results, filters.text);
  useEffect(() => {
    if (onlyMatch === null) return;
    // When a scanned ticket code matches a sale, replace the code in the search field with the sale's id.
    setSelection({ sale: onlyMatch, text: scanned === null ? filters.text : formatId(scanned.sale) });
    setScans((old) => [...old.filter(({ sale }) => sale === onlyMatch.sale), ...(scanned === null ? [] : [scanned])]);
    if (scanned !== null) setFilters((old) => ({ ...old, text: formatId(scanned.sale) }));
  }, [onlyMatch, scanned, filters.text]);
  const reset = () => {
    setFilters(NO_FILTERS);
    setScans([]);
  };
  const showList = () => {
    setSelection(null);
    setScans([]);
    // If the search has only one match, clear the search text. Otherwise that sale would immediately be selected again.
    if (onlyMatch !== null) update({ text: '' });
  };
  const choose = (sale: SaleView) => {
    setSelection({ sale, text: filters.text });
    setScans((old) => old.filter((scan) => scan.sale === sale.sale));
  };
  const selectedScans = scans.filter(({ sale }) => sale === selectedSale?.sale);
  return { filters, filter, search, selectedSale, scans: selectedScans, update, reset, showList, choose };
}

type SaleListProps = ReturnType<typeof useSaleFinder> & Omit<SalesScreenProps, 'onPrint'>;

function SaleList({ filter, search, selectedSale, reset, choose, view, onSell }: SaleListProps) {
  // A busy site replaces every row on each update. Until the list is scrolled, empty space stands in for the rows below the window.
  const [isScrolled, setScrolled] = useState(false);
  const windowRows = useWindowSize(() => Math.ceil(innerHeight / ROW_PX));
  const { sales, results } = search;
  const drawnSales = isScrolled ? sales : sales.slice(0, windowRows);
  // Sales in a row for the same events stand under one label.
  const labels = drawnSales.map(({ items }) => nameSaleEvents(items));
  return (
    <ScrollRegion
      className="sales-list stack scroll"
      aria-label={messages.nav.sales}
      data-testid="sales"
      onScroll={({ currentTarget }) => {
        setScrolled(currentTarget.scrollTop > 0);
        search.pinRows();
      }}
    >
      {sales.length === 0 && results === null && search.error === null && <p className="empty">{messages.common.wait}</p>}
      {search.missing !== null && (
        <EmptyState {...messages.sales.missing[search.missing]}>
          {search.missing !== 'possible' && <p>{messages.sales.payBack}</p>}
        </EmptyState>
      )}
      {results?.length === 0 &&
        search.missing === null &&
        (Object.keys(filter).length > 0 ? (
          <EmptyState title={messages.sales.none} hint={messages.sales.noneHint}>
            <Button onClick={reset}>{messages.sales.reset}</Button>
          </EmptyState>
        ) : (
          <EmptyState title={messages.sales.noneYet} hint={messages.sales.noneYetHint}>
            {hasAccess(view.session, ['sell']) && (
              <Button kind="primary" onClick={onSell}>
                {messages.sales.sell}
              </Button>
            )}
          </EmptyState>
        ))}
      <List style={{ paddingBottom: (sales.length - drawnSales.length) * ROW_PX }}>
        {drawnSales.map((sale, index) => (
          <Fragment key={sale.sale}>
            {labels[index] !== labels[index - 1] && <li className="list-label label">{labels[index]}</li>}
            <SaleRow sale={sale} view={view} selected={sale.sale === selectedSale?.sale} onChoose={() => choose(sale)} />
          </Fragment>
        ))}
      </List>
      {search.hasMore && <Button onClick={search.loadMore}>{messages.sales.more}</Button>}
    </ScrollRegion>
  );
}

/** Names what was sold or, if that would not fit on one line, only counts the tickets. */
function formatRowTitle(sale: SaleView): string {
  const customer = findSaleName(sale);
  const title = formatSaleTitle(sale, customer);
  if (title.length <= TITLE_LETTERS_MAX) return title;
  const count = messages.common.tickets(sale.items.reduce((sum, { tickets }) => sum + tickets.length, 0));
  return customer ? `${customer}: ${count}` : count;
}

function SaleRow({ sale, view, selected, onChoose }: { sale: SaleView; view: KioskView; selected: boolean; onChoose: () => void }) {
  const answer = findPendingAnswer(sale, useDelayedActions());
  const status = answer?.isCancelling ? 'cancelled' : sale.status;
  const refundedCount = countRefundedTickets(sale);
  const total = formatMoney(sale.total, view.site.currency);
  return (
    <ListRow
      className={`sale-row row-${status}`}
      title={formatRowTitle(sale)}
      detail={[
        formatShortDateTime(sale.at, view.site.timeZone, getSiteTime()),
        messages.result.sale(sale.sale),
        ...(sale.payment.reference === undefined ? [] : [namePayment(sale.payment, messages)]),
      ].join(' · ')}
      value={
        <>
          {status === 'live' ? total : <s>{total}</s>}
          {status === 'live' ? (
            <span className="quiet">{messages.payment.kinds[(answer ?? sale).payment.kind]}</span>
          ) : (
            <span className="chip chip-removed">{answer?.label ?? nameOutcome(sale)}</span>
          )}
          {status === 'live' && answer && <span className="chip chip-low">{answer.label}</span>}
          {status === 'live' && refundedCount > 0 && <span className="chip chip-low">{messages.sales.refundedCount(refundedCount)}</span>}
        </>
      }
      tone={status === 'live' ? undefined : 'quiet'}
      selected={selected}
      onOpen={onChoose}
      footer={sale.unreported && <span className="text-warn semibold">{messages.reserve.unreported}</span>}
    />
  );
}
