import type { ReportQuery } from '../../shared/api/reports';
import type { Attendance } from '../../shared/domain/gate/attendance';
import { defineAttendance, isDetailed } from '../../shared/reports/attendance';
import type { ReportText } from '../../shared/reports/text';
import { AttendanceTables } from '../features/attendance/AttendanceTables';
import { CsvButton } from '../features/files/ExportButton';
import { messages } from '../messages';
import { describeEventDate, formatDate, formatNumber } from '../ui/format';
import { Noted, Tiles } from '../ui/Table';
import { ScreenTable } from './ReportTables';

interface AttendanceReportProps {
  readonly attendance: readonly Attendance[];
  readonly query: ReportQuery;
  readonly text: ReportText;
}

/** The part of a report that says who came. */
export function AttendanceReport({ attendance, query, text }: AttendanceReportProps) {
  const { reports, attendance: texts } = messages;
  const { timeZone } = text;
  const { hint, ...table } = defineAttendance(attendance, text);
  const played = table.rows.flatMap(({ day }) => (day.admitted > 0 ? day : []));
  const describeDate = (day: Attendance) =>
    day.earlierDay === undefined ? describeEventDate(day, timeZone) : `${formatDate(day.earlierDay, timeZone)} · ${reports.madeValidAgain}`;
  const sum = (count: (day: Attendance) => number | null | undefined) =>
    formatNumber(attendance.reduce((n, day) => n + (count(day) ?? 0), 0));
  const tiles = [
    ...(attendance.length > 0 ? [{ label: reports.admitted, value: sum((day) => day.admitted) }] : []),
    ...(attendance.some(({ awaited }) => awaited) ? [{ label: texts.awaited, value: sum((day) => day.awaited) }] : []),
    ...(attendance.some(({ noShows }) => noShows !== null) ? [{ label: reports.noShows, value: sum((day) => day.noShows) }] : []),
  ];
  return (
    <>
      <Tiles tiles={tiles} />
      <ScreenTable table={table} text={text} />
      {isDetailed(attendance) &&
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
            {hint} {!isDetailed(attendance) && texts.chooseEvent}
          </p>
          <CsvButton label={texts.exportScans} query={{ what: 'scans', query }} />
        </div>
      )}
    </>
  );
}
