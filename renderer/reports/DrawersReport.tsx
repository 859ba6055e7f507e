import type { ReactNode } from 'react';
import { findName } from '../../shared/api/orderText';
import type { DrawerFigures, DrawersReport as Report } from '../../shared/api/reports';
import type { KioskView } from '../../shared/api/service';
import type { ShiftHeader } from '../../shared/domain/shifts';
import { formatZNumber } from '../../shared/i18n/ticketText';
import { messages } from '../messages';
import { formatDateTime, formatMoney, formatNumber, joinFacts } from '../ui/format';
import { Noted, Table, Tiles } from '../ui/Table';

/** Stands for zero, so that the other amounts catch the eye. */
const NONE = '–';

/** Shows which drawers were off in a period, who undid and refunded how much, and what left the drawers between shifts. */
export function DrawersReport({ report: { totals, shifts, clerks, openings }, view }: { report: Report; view: KioskView }) {
  const [texts, { shift: labels }] = [messages.reports.drawerFigures, messages];
  const money = (cents: number) => formatMoney(cents, view.site.currency);
  const moneyOrNone = (cents: number) => (cents === 0 ? NONE : money(cents));
  const day = (at: number) => formatDateTime(at, 'dayAndMonth', view.site.timeZone);
  const nameClerk = (clerk: string) => findName(view.session.clerks, clerk);
  const nameShift = ({ kiosk, shift, clerk }: ShiftHeader, at: number, z: string | false = false) => (
    <Noted notes={[nameClerk(clerk), labels.numbered(shift), z]}>
      {joinFacts(day(at), view.kiosks.find(({ id }) => id === kiosk)?.name ?? messages.common.kiosk(kiosk))}
    </Noted>
  );
  const total = <strong>{messages.common.total}</strong>;
  const off = (cents: number) => (cents === 0 ? NONE : <strong className="text-bad">{money(cents)}</strong>);
  const counted = (n: number, cents: number) => (n === 0 ? NONE : <Noted notes={[texts.times(formatNumber(n))]}>{money(cents)}</Noted>);
  const columns = [texts.expected, labels.counted, texts.short, texts.over, labels.cashIn, labels.cashOut, labels.undos, labels.refunds];
  const toRow = (name: ReactNode, figures: DrawerFigures, isRecounted = false) => [
    name,
    money(figures.expected),
    <Noted key="counted" notes={[isRecounted && texts.recounted]}>
      {money(figures.counted)}
    </Noted>,
    ...[figures.short, figures.over].map(off),
    ...[figures.cashIn, figures.cashOut].map(moneyOrNone),
    counted(figures.undos, figures.undoneCents),
    counted(figures.refunds, figures.refundedCents),
  ];
  const withTotal = (rows: ReactNode[][], last: ReactNode[]) => (rows.length > 1 ? [...rows, last] : rows);
  const listChanges = (rows: Report['openings']) =>
    [1, -1].map((sign) => moneyOrNone(rows.reduce((sum, { lastCount, float }) => sum + Math.max(0, sign * (lastCount - float)), 0)));
  return (
    <>
      {shifts.length > 0 && (
        <Tiles
          tiles={[
            ...(['short', 'over'] as const).map((side) => ({
              label: texts[side],
              value: money(totals[side]),
              tone: totals[side] === 0 ? ('good' as const) : ('bad' as const),
              note: texts.inShifts(shifts.filter((row) => row[side] > 0).length, shifts.length),
            })),
            { label: labels.undos, value: money(totals.undoneCents), note: texts.times(formatNumber(totals.undos)) },
            { label: labels.refunds, value: money(totals.refundedCents), note: texts.times(formatNumber(totals.refunds)) },
          ]}
        />
      )}
      <Table
        title={texts.perClerk}
        wide
        columns={columns}
        rows={clerks.map((row) => toRow(<Noted notes={[texts.shifts(row.shifts)]}>{nameClerk(row.clerk)}</Noted>, row))}
        hint={texts.clerkHint}
      />
      <Table
        title={texts.perShift}
        wide
        columns={columns}
        rows={withTotal(
          shifts.map((row) => toRow(nameShift(row, row.closed.at, labels.z(formatZNumber(row.closed))), row, 'recounts' in row.closed)),
          toRow(total, totals),
        )}
        hint={`${texts.expectedHint(money(totals.float), money(totals.expected - totals.float - totals.cashIn + totals.cashOut))} ${texts.shiftHint}`}
      />
      <Table
        title={labels.recount.list}
        columns={[texts.onZ, labels.recount.amount]}
        rows={shifts.flatMap(({ shift, closed }) =>
          (closed.recounts ?? []).map(({ reason, at, clerk, approver, counted: cents }) => [
            <Noted key="name" notes={[day(at), nameClerk(clerk), approver !== null && labels.approvedBy(nameClerk(approver))]}>
              {`${labels.numbered(shift)}: ${reason}`}
            </Noted>,
            money(closed.counted),
            money(cents),
          ]),
        )}
      />
      <Table
        title={texts.between}
        wide
        columns={[texts.lastCount, labels.float, texts.less, texts.more]}
        rows={withTotal(
          openings.map((row) => [
            nameShift(row, row.openedAt),
            <Noted key="count" notes={[day(row.countedAt)]}>
              {money(row.lastCount)}
            </Noted>,
            money(row.float),
            ...listChanges([row]),
          ]),
          [total, '', '', ...listChanges(openings)],
        )}
        hint={texts.betweenHint}
      />
    </>
  );
}
