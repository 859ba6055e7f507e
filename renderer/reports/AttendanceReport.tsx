import { use } from 'react';
import type { ReportQuery } from '../../shared/api/reports';
import type { Attendance } from '../../shared/domain/attendance';
import { sortByDate } from '../../shared/domain/eventTimes';
import { AttendanceTables, formatCount, summarizeKinds } from '../features/attendance/AttendanceTables';
import { CsvButton } from '../features/files/ExportButton';
import { messages } from '../messages';
import { describeEventDate, formatDate, formatNumber } from '../ui/format';
import { IsPaper } from '../ui/paper';
import { Noted, Table } from '../ui/Table';

/** A report with guests at more events than this shows only a line for each. */
const DETAILED_EVENTS_MAX = 3;

interface AttendanceReportProps {
  readonly attendance: readonly Attendance[];
  readonly query: ReportQuery;
  readonly timeZone: string;
}

/** The part of a report that says who came. */
export function AttendanceReport({ attendance, query, timeZone }: AttendanceReportProps) {
  const { reports, attendance: texts } = messages;
  const isPaper = use(IsPaper);
  const days = sortByDate(attendance, 0);
  const played = days.filter(({ admitted }) => admitted > 0);
  const isDetailed = new Set(played.map(({ event }) => event)).size <= DETAILED_EVENTS_MAX;
  const hasLists = days.some(({ listed }) => (listed ?? 0) > 0);
  const describeDate = (day: Attendance) =>
    day.earlierDay === undefined ? describeEventDate(day, timeZone) : `${formatDate(day.earlierDay, timeZone)} · ${reports.madeValidAgain}`;
  return (
    <>
      <Table
        title={reports.attendance}
        columns={[reports.soldInAll, ...(hasLists ? [texts.listed] : []), reports.admitted, reports.noShows]}
        rows={days.map((day) => [
          <Noted
            key="name"
            notes={[describeDate(day), !!day.awaited && reports.notInYet(formatNumber(day.awaited)), !isDetailed && summarizeKinds(day)]}
          >
            {day.name}
          </Noted>,
          ...[day.sold, ...(hasLists ? [day.listed] : []), day.admitted, day.noShows].map(formatCount),
        ])}
      />
      {isDetailed &&
        played.map((day) => (
          <div key={`${day.event} ${day.earlierDay}`} className="stack">
            <h3>
              <Noted
                notes={[
                  describeDate(day),
                  texts.admitted(formatNumber(day.admitted)),
                  day.inside !== null && day.noShows === null && messages.gate.inside(formatNumber(day.inside)),
                ]}
              >
                {day.name}
              </Noted>
            </h3>
            <AttendanceTables attendance={day} timeZone={timeZone} />
          </div>
        ))}
      {played.length > 0 && (
        <div className="attendance-notes cluster">
          <p className="note">
            {texts.hint} {!isDetailed && !isPaper && texts.chooseEvent}
          </p>
          {!isPaper && <CsvButton label={texts.exportScans} query={{ what: 'scans', query }} />}
        </div>
      )}
    </>
  );
}
