import { sortByDate } from '../domain/events/eventTimes';
import type { Attendance, GuestKind } from '../domain/gate/attendance';
import type { Catalogue } from '../i18n/catalogue';
import { type Column, defineTable, type ReportTable } from './table';
import { countColumn, type ReportText } from './text';

/** A report with guests at more events than this shows only a line for each. */
const DETAILED_EVENTS_MAX = 3;

export function isDetailed(attendance: readonly Attendance[]): boolean {
  return new Set(attendance.filter(({ admitted }) => admitted > 0).map(({ event }) => event)).size <= DETAILED_EVENTS_MAX;
}

export function nameGuestKind(guest: GuestKind, messages: Catalogue): string {
  return 'name' in guest ? guest.name : messages.attendance.kinds[guest.kind];
}

/** Returns who came in one line, the largest kind first, such as "Students: 310 · Adult: 120". */
function summarizeKinds({ kinds }: Attendance, { messages, number }: Pick<ReportText, 'messages' | 'number'>): string {
  const present = kinds.filter(({ admitted }) => admitted > 0).sort((a, b) => b.admitted - a.admitted);
  return present.map((row) => `${nameGuestKind(row, messages)}:\u00a0${number(row.admitted)}`).join('\u00a0· ');
}

function dayColumns({ messages: { tables } }: ReportText): Column<{ readonly day: Attendance }>[] {
  return [
    { label: tables.event, place: 'name', cell: ({ day }) => day.name },
    { label: tables.date, place: 'note', cell: ({ day }) => (day.earlierDay === undefined ? { startOf: day } : { day: day.earlierDay }) },
  ];
}

export function defineAttendance(attendance: readonly Attendance[], text: ReportText) {
  const { reports, attendance: texts } = text.messages;
  const [hasLists, hasDetails] = [attendance.some(({ listed }) => (listed ?? 0) > 0), isDetailed(attendance)];
  return defineTable(
    sortByDate(attendance, 0).map((day) => ({ day })),
    {
      title: reports.attendance,
      columns: [
        ...dayColumns(text),
        countColumn(reports.soldInAll, ({ day }) => day.sold),
        ...(hasLists ? [countColumn(texts.listed, ({ day }: { day: Attendance }) => day.listed)] : []),
        countColumn(reports.admitted, ({ day }) => day.admitted),
        countColumn(reports.noShows, ({ day }) => day.noShows),
      ],
      notes: ({ day }) => [
        day.earlierDay !== undefined && reports.madeValidAgain,
        !!day.awaited && reports.notInYet(text.number(day.awaited)),
        !hasDetails && summarizeKinds(day, text),
      ],
      hint: attendance.some(({ admitted }) => admitted > 0) ? texts.hint : '',
    },
  );
}

/** Returns who came to each event with guests. The screen has these rows event by event, as the gate has. */
export function listAttendanceDetails(attendance: readonly Attendance[], text: ReportText): ReportTable[] {
  const { tables, reports, flows, attendance: texts } = text.messages;
  const played = sortByDate(attendance, 0).filter(({ admitted }) => admitted > 0);
  const listRows = <Row>(getRows: (day: Attendance) => readonly Row[]) =>
    played.flatMap((day) => getRows(day).map((row) => ({ ...row, day })));
  const admitted = countColumn(reports.admitted, (row: { readonly admitted: number }) => row.admitted);
  const isUnprinted = !isDetailed(attendance);
  return [
    defineTable(
      listRows(({ kinds }) => kinds),
      {
        title: texts.perKind,
        columns: [
          ...dayColumns(text),
          { label: tables.priceOrList, place: 'name', cell: (row) => nameGuestKind(row, text.messages) },
          admitted,
          countColumn(texts.issued, (row) => row.issued),
          countColumn(reports.noShows, (row) => row.noShows),
        ],
        notes: ({ kind, admittedThenRefunded }) => [
          kind === 'list' && texts.list,
          admittedThenRefunded > 0 && reports.admittedThenRefunded(text.number(admittedThenRefunded)),
        ],
        isUnprinted,
      },
    ),
    defineTable(
      listRows(({ gates }) => gates),
      {
        title: texts.perGate,
        columns: [
          ...dayColumns(text),
          { label: tables.gate, place: 'name', cell: ({ kiosk, name }) => flows.kioskName(kiosk, name) },
          admitted,
        ],
        isUnprinted,
      },
    ),
    defineTable(
      listRows(({ quarters }) => quarters),
      {
        title: texts.perQuarter,
        columns: [dayColumns(text)[0]!, { label: tables.time, place: 'name', cell: ({ from }) => ({ at: from }) }, admitted],
        isUnprinted,
      },
    ),
  ];
}
