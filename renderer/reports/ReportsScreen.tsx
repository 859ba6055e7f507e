import { keepPreviousData } from '@tanstack/react-query';
import { useState } from 'react';
import { findName } from '../../shared/api/orderText';
import type { ReportQuery } from '../../shared/api/reports';
import type { KioskView } from '../../shared/api/service';
import { listMissingGates } from '../../shared/readiness/missingGates';
import { listWarnings } from '../../shared/reports';
import { createViewText } from '../../shared/reports/text';
import { call } from '../api/call';
import { getSiteTime, useNow } from '../api/clock';
import { queryClient, routeQuery, useQuery } from '../api/queries';
import { MissingGates } from '../features/attendance/MissingGates';
import { CsvButton, PdfButton, WorkbookButton } from '../features/files/ExportButton';
import { ALL, createPeriod, EventFilter, PERIOD_KINDS, type Period, PeriodFields, resolvePeriod } from '../input/filters';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { useEffect } from '../ui/effects';
import { ErrorLine } from '../ui/errors';
import { HidesLabels, SelectField, toOptions } from '../ui/fields';
import { formatDate, joinFacts } from '../ui/format';
import { EmptyState, Page, ScrollRegion } from '../ui/layout';
import { AttendanceReport } from './AttendanceReport';
import { Deposits } from './Deposits';
import { DrawersReport, Shortages } from './DrawersReport';
import { layOutReport, Warnings } from './ReportPaper';
import { RevenueReport } from './RevenueReport';

const TABS = ['revenue', 'drawers', 'attendance'] as const;
const CLOCK_INTERVAL_MS = 30_000;
/** The chosen period stays in the cache under this key, until somebody else signs in. */
const PERIOD_KEY = ['reportPeriod'];
queryClient.setQueryDefaults(PERIOD_KEY, { gcTime: Infinity });

/** Shows the revenue, the drawers and the attendance from the committed log, each on a tab. The PDF has all. */
export function ReportsScreen({ view }: { view: KioskView }) {
  const texts = messages.reports;
  const { timeZone } = view.site;
  const [period, setPeriod] = useState(
    () => queryClient.getQueryData<Period>(PERIOD_KEY) ?? createPeriod('today', getSiteTime(), timeZone),
  );
  useEffect(() => {
    queryClient.setQueryData(PERIOD_KEY, period);
  }, [period]);
  const [event, setEvent] = useState(ALL);
  const [tab, setTab] = useState<(typeof TABS)[number]>('revenue');
  const query: ReportQuery = { ...resolvePeriod(period, getSiteTime(), timeZone), ...(event === ALL ? {} : { event }) };
  const { data: report = null, error } = useQuery({ ...routeQuery('report', query), placeholderData: keepPreviousData });
  const paid = useQuery({ ...routeQuery('movements', query), enabled: tab === 'drawers' && event === ALL });
  const now = useNow(CLOCK_INTERVAL_MS);
  const days = query.from === undefined || !query.to ? [] : [query.from, query.to - 1];
  const dates = [...new Set(days.map((at) => formatDate(at, timeZone)))].join(' – ');
  const text = createViewText(messages, view, query);
  const lacksDate = query.to === 0;
  const shown = lacksDate ? null : report;
  const eventName = event !== ALL && findName(view.events, event);
  const heading = joinFacts(view.site.place || view.site.id, eventName, dates || texts.allTime(formatDate(now, timeZone)));
  const isFiltered = period.kind !== 'all' || event !== ALL;
  const showAll = () => {
    setPeriod({ ...period, kind: 'all' });
    setEvent(ALL);
  };
  const renderEmpty = (title: string, hintWithoutFilter: string) => (
    <EmptyState title={title} hint={isFiltered ? texts.noneHint : hintWithoutFilter}>
      {isFiltered && <Button onClick={showAll}>{messages.sales.reset}</Button>}
    </EmptyState>
  );
  // The screen may still show the figures of the last period, so the PDF asks for its own.
  const layOutPaper = async () => {
    const [fresh, freshPaid] = await Promise.all([call('report', query), event === ALL ? call('movements', query) : undefined]);
    return layOutReport(fresh, freshPaid, query, view);
  };
  return (
    <Page
      title={messages.nav.reports}
      className="reports"
      filters={
        <div className="report-tabs">
          {TABS.map((name) => (
            <button key={name} type="button" aria-pressed={name === tab} onClick={() => setTab(name)}>
              {texts[name]}
            </button>
          ))}
        </div>
      }
      actions={
        !lacksDate && (
          <>
            <WorkbookButton query={query} />
            <CsvButton query={{ what: 'report', query }} />
            <PdfButton subject={{ what: 'report', query }} heading={heading} layOut={layOutPaper} />
          </>
        )
      }
    >
      <div className="reports-filters cluster">
        <HidesLabels.Provider value>
          <SelectField
            label={messages.sales.period}
            value={period.kind}
            options={toOptions(PERIOD_KINDS, messages.sales.periods)}
            onChange={(kind) => setPeriod({ ...period, kind })}
          />
          <PeriodFields timeZone={timeZone} period={period} onChange={setPeriod} />
          <EventFilter
            label={messages.sales.event}
            value={event}
            onChange={setEvent}
            all={texts.allEvents}
            events={view.events}
            timeZone={timeZone}
          />
        </HidesLabels.Provider>
        {period.kind !== 'dates' && <p className="reports-dates note">{dates}</p>}
      </div>
      <ErrorLine error={error ?? paid.error} />
      <ScrollRegion className="reports-body stack-wide" aria-label={messages.nav.reports} data-testid={shown ? 'report' : undefined}>
        {shown && <Warnings warnings={listWarnings(shown, view, text)} />}
        {/* What is not yet deposited does not wait for the period's figures. */}
        {tab === 'drawers' && <Deposits view={view}>{shown?.drawers && <Shortages report={shown.drawers} text={text} />}</Deposits>}
        {report === null && error === null && <p className="empty">{messages.common.wait}</p>}
        {lacksDate && <p className="empty">{texts.enterDates}</p>}
        {shown && tab === 'revenue' && (
          <>
            <RevenueReport report={shown} query={query} view={view} empty={renderEmpty(texts.none, texts.noneYet)} />
            <p className="note">{joinFacts(eventName, texts.scope)}</p>
          </>
        )}
        {shown && tab === 'drawers' && (
          <div className="stack-wide" data-testid="drawers">
            {shown.drawers === null ? (
              <EmptyState title={texts.drawerFigures.notByEvent} hint={texts.drawerFigures.notByEventHint}>
                <Button onClick={() => setEvent(ALL)}>{texts.allEvents}</Button>
              </EmptyState>
            ) : (
              <DrawersReport report={shown.drawers} paid={paid.data} view={view} text={text} />
            )}
          </div>
        )}
        {shown && tab === 'attendance' && (
          <>
            <MissingGates gates={listMissingGates(view, shown.attendance, now)} />
            <AttendanceReport attendance={shown.attendance} query={query} text={text} />
            {shown.attendance.length === 0 && renderEmpty(texts.noAttendance, texts.noEvents)}
          </>
        )}
      </ScrollRegion>
    </Page>
  );
}
