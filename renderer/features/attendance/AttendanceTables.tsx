import { MINUTE_MS } from '../../../shared/constants';
import { toWallClock } from '../../../shared/domain/day';
import type { Attendance } from '../../../shared/domain/gate/attendance';
import { nameGuestKind } from '../../../shared/reports/attendance';
import { messages } from '../../messages';
import { formatHour, formatNumber } from '../../ui/format';
import { Noted, Table } from '../../ui/Table';

const QUARTER_MINUTES = [0, 15, 30, 45];

/** Shows who came to one event: by price or list, by gate, and by quarter hour. */
export function AttendanceTables({ attendance, timeZone }: { readonly attendance: Attendance; readonly timeZone: string }) {
  const { reports, attendance: texts } = messages;
  const { kinds, gates, quarters, earlierDay, noShows } = attendance;
  return (
    <div className="tables">
      <Table
        title={texts.perKind}
        columns={[reports.admitted, ...(earlierDay === undefined ? [texts.issued] : []), ...(noShows === null ? [] : [reports.noShows])]}
        rows={kinds.map((row) => [
          <Noted
            key="name"
            notes={[
              row.kind === 'list' && texts.list,
              row.admittedThenRefunded > 0 && reports.admittedThenRefunded(formatNumber(row.admittedThenRefunded)),
            ]}
          >
            {nameGuestKind(row, messages)}
          </Noted>,
          <strong key="admitted">{formatNumber(row.admitted)}</strong>,
          formatCount(row.issued),
          formatCount(row.noShows),
        ])}
      />
      <Table
        title={texts.perGate}
        columns={[reports.admitted]}
        rows={gates.map(({ kiosk, name, admitted }) => [messages.flows.kioskName(kiosk, name), formatNumber(admitted)])}
      />
      <Table
        title={texts.perQuarter}
        columns={[...QUARTER_MINUTES.map((minute) => `:${String(minute).padStart(2, '0')}`), texts.total]}
        rows={groupByHour(quarters, timeZone).map(([hour, counts]) => [
          formatHour(hour, timeZone),
          ...counts.map(formatNumber),
          formatNumber(counts.reduce((sum, n) => sum + n)),
        ])}
      />
    </div>
  );
}

/** Returns the start of each hour in which somebody came, with the counts of its four quarters. */
function groupByHour(quarters: Attendance['quarters'], timeZone: string): [number, number[]][] {
  const hours = new Map<number, number[]>();
  for (const { from, admitted } of quarters) {
    const minute = new Date(toWallClock(from, timeZone)).getUTCMinutes();
    const hour = from - minute * MINUTE_MS;
    hours.set(hour, (hours.get(hour) ?? [0, 0, 0, 0]).with(QUARTER_MINUTES.indexOf(minute), admitted));
  }
  return [...hours];
}

/** Formats a count, or a dash if there is none. */
function formatCount(n: number | null): string {
  return n === null ? '–' : formatNumber(n);
}
