import { Search as SearchIcon, SlidersHorizontal, X } from 'lucide-react';
import { useMemo, useRef, useState } from 'react';
import { allows } from '../../shared/api/access';
import type { KioskView, SaleStatus, SaleView } from '../../shared/api/service';
import { PAYMENT_KINDS, type PaymentKind } from '../../shared/domain/money';
import { siteTime } from '../api/clock';
import { useSaleView } from '../api/queries';
import { CsvButton } from '../features/ExportButton';
import {
  ALL,
  createPeriod,
  DayField,
  eventOptions,
  PERIOD_KINDS,
  type Period,
  type PeriodKind,
  Picker,
  resolvePeriod,
} from '../features/filters';
import { saleText, soldText } from '../features/orderText';
import { useScan, useScannerField } from '../input/useScan';
import { messages } from '../messages';
import { Button, IconButton } from '../ui/Button';
import { useEffect } from '../ui/effects';
import { ErrorLine } from '../ui/errors';
import { type Option, toOptions } from '../ui/fields';
import { formatMoney, formatTimestamp } from '../ui/format';
import { EmptyState, ScrollRegion } from '../ui/layout';
import { Refunds } from './Refunds';
import { SaleDetails } from './SaleDetails';
import { type Chosen, type SearchFilter, shownSale, singleMatch, useSearch } from './useSearch';

const STATUSES: readonly SaleStatus[] = ['live', 'void', 'cancelled'];

interface SalesScreenProps {
  readonly view: KioskView;
  readonly onPrint: (sale: string) => void;
}

interface Filters {
  readonly text: string;
  readonly time: Period;
  readonly event: string;
  readonly clerk: string;
  readonly kiosk: string;
  readonly payment: string;
  readonly status: string;
}

const NO_FILTERS: Filters = { text: '', time: { span: 'all', date: '' }, event: ALL, clerk: ALL, kiosk: ALL, payment: ALL, status: ALL };

/** Finds sales by number, event, time, clerk or a scanned ticket. */
export function SalesScreen({ view, onPrint }: SalesScreenProps) {
  const [filters, setFilters] = useState(NO_FILTERS);
  const [more, setMore] = useState(false);
  const [chosen, setChosen] = useState<Chosen | null>(null);
  const field = useRef<HTMLInputElement>(null);
  useScannerField(field);
  const filter = useMemo(() => toSearchFilter(filters, view.site.timeZone), [filters, view.site.timeZone]);
  /** A filter that is set must not be hidden. */
  const hasExtraFilters = [filters.clerk, filters.kiosk, filters.payment, filters.status].some((one) => one !== ALL);
  const search = useSearch(filter);
  const found = search.settled ? search.sales : null;
  const listed = shownSale(chosen, found, filters.text);
  // The selected sale has its own query, so that it stays up to date after it has left the list.
  const shown = useSaleView(listed?.sale ?? null) ?? listed;
  const set = (part: Partial<Filters>) => setFilters((old) => ({ ...old, ...part }));
  const picker = (name: Exclude<keyof Filters, 'text' | 'time'>, options: readonly Option[]) => (
    <Picker
      label={messages.sales[name]}
      all={messages.sales.all}
      options={options}
      value={filters[name]}
      onChange={(value) => set({ [name]: value })}
    />
  );
  useScan((text) => set({ text }));
  const only = singleMatch(found, filters.text);
  useEffect(() => {
    if (only !== null) setChosen({ sale: only, text: filters.text });
  }, [only, filters.text]);

  return (
    <div className="page sales">
      <h2 className="visually-hidden">{messages.nav.sales}</h2>
      <div className="sales-tools">
        <div className="sales-find">
          <label className="field sales-text">
            <span>{messages.sales.text}</span>
            <span className="search-box">
              <SearchIcon aria-hidden="true" />
              <input
                ref={field}
                type="text"
                inputMode="decimal"
                autoComplete="off"
                spellCheck={false}
                value={filters.text}
                onFocus={(focus) => focus.target.select()}
                onChange={(typed) => set({ text: typed.target.value })}
                // A scanner ends with Enter. The next scan replaces the text.
                onKeyDown={(key) => key.key === 'Enter' && key.currentTarget.select()}
              />
            </span>
          </label>
          {filters !== NO_FILTERS && <IconButton icon={X} label={messages.sales.reset} onClick={() => setFilters(NO_FILTERS)} />}
        </div>
        <Picker
          label={messages.sales.period}
          value={filters.time.span}
          onChange={(span) => set({ time: createPeriod(span as PeriodKind, siteTime(), view.site.timeZone) })}
          options={toOptions(PERIOD_KINDS, messages.sales.periods)}
        />
        {filters.time.span === 'day' && <DayField timeZone={view.site.timeZone} time={filters.time} onTime={(time) => set({ time })} />}
        {picker('event', eventOptions(view.events))}
        <Button icon={SlidersHorizontal} aria-expanded={more || hasExtraFilters} onClick={() => setMore(!more)}>
          {messages.sales.filters}
        </Button>
        {(more || hasExtraFilters) && (
          <>
            {picker(
              'clerk',
              view.session.clerks.map(({ id, name }) => ({ value: id, label: name })),
            )}
            {picker(
              'kiosk',
              view.kiosks.map(({ id, name }) => ({ value: String(id), label: `${id} ${name}` })),
            )}
            {picker('payment', toOptions(PAYMENT_KINDS, messages.payment.kinds))}
            {picker('status', toOptions(STATUSES, messages.sales.statuses))}
          </>
        )}
      </div>
      <Refunds view={view} />
      <ErrorLine error={search.error} />
      <div className="sales-columns">
        <ScrollRegion className="sales-list scroll" aria-label={messages.nav.sales} data-testid="sales" onScroll={search.keepRows}>
          {search.sales === null && search.error === null && <p className="empty">{messages.common.wait}</p>}
          {search.sales?.length === 0 && <EmptyState title={messages.sales.none} hint={messages.sales.noneHint} />}
          <ul>
            {search.sales?.map((sale) => (
              <SaleRow
                key={sale.sale}
                sale={sale}
                view={view}
                chosen={sale.sale === shown?.sale}
                onChoose={() => setChosen({ sale, text: filters.text })}
              />
            ))}
          </ul>
          {search.more && (
            <Button className="sales-more" onClick={search.loadMore}>
              {messages.sales.more}
            </Button>
          )}
        </ScrollRegion>
        <section className="card sales-details scroll" aria-label={messages.sales.details}>
          {shown === null ? (
            <div className="empty">
              <p>{messages.sales.choose}</p>
              {allows(view.session, ['reports']) && <CsvButton what={{ what: 'sales', query: filter }} />}
            </div>
          ) : (
            <SaleDetails key={shown.sale} sale={shown} view={view} onPrint={onPrint} />
          )}
        </section>
      </div>
    </div>
  );
}

function toSearchFilter(filters: Filters, timeZone: string): SearchFilter {
  const { text, time, event, clerk, kiosk, payment, status } = filters;
  return {
    ...resolvePeriod(time, siteTime(), timeZone),
    ...(text.trim() === '' ? {} : { text: text.trim() }),
    ...(event === ALL ? {} : { event }),
    ...(clerk === ALL ? {} : { clerk }),
    ...(kiosk === ALL ? {} : { kiosk: Number(kiosk) }),
    ...(payment === ALL ? {} : { payment: payment as PaymentKind }),
    ...(status === ALL ? {} : { status: status as SaleStatus }),
  };
}

interface SaleRowProps {
  readonly sale: SaleView;
  readonly view: KioskView;
  readonly chosen: boolean;
  readonly onChoose: () => void;
}

function SaleRow({ sale, view, chosen, onChoose }: SaleRowProps) {
  const tickets = sale.items.flatMap((item) => item.tickets);
  const gone = sale.items.flatMap(({ states }) => states).filter((state) => state === 'void').length;
  return (
    <li>
      <button type="button" className={`row-button flex-row row-${sale.status}`} aria-pressed={chosen} onClick={onChoose}>
        <span className="row-text">
          <strong className="clamp">{soldText(sale.items)}</strong>
          <span>
            {saleText(sale.sale, sale.items, tickets)} · {formatTimestamp(sale.at, view.site.timeZone)}
          </span>
          {sale.unreported && <span className="row-unreported">{messages.reserve.unreported}</span>}
        </span>
        <span className="row-amount flex-column numeric">
          <span>{formatMoney(sale.total, view.site.currency)}</span>
          {sale.status === 'live' ? (
            <span className="row-kind note">
              {messages.payment.kinds[sale.payment.kind]}
              {gone > 0 && ` · ${messages.sales.partly(gone)}`}
            </span>
          ) : (
            <span className="chip chip-removed">{messages.sales.statuses[sale.status]}</span>
          )}
        </span>
      </button>
    </li>
  );
}
