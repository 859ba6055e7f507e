import type { ReactNode } from 'react';
import { findName } from '../../shared/api/orderText';
import type { DrawerFigures, DrawersReport as Report } from '../../shared/api/reports';
import type { KioskView } from '../../shared/api/service';
import { formatZNumber } from '../../shared/i18n/ticketText';
import { messages } from '../messages';
import { formatDateTime, formatMoney, formatNumber } from '../ui/format';
import { Noted, Phrases, Table, Tiles } from '../ui/Table';

/** Stands for zero, so that the other amounts catch the eye. */
const NONE = '–';
const TONES = { short: 'bad', over: 'warn' } as const;

/** Shows which drawers were off in a period, who undid and refunded how much, and what left the drawers between shifts. */
export function DrawersReport({ report: { totals, shifts, clerks, openings }, view }: { report: Report; view: KioskView }) {
  const [texts, { shift: labels }] = [messages.reports.drawerFigures, messages];
  const money = (cents: number) => formatMoney(cents, view.site.currency);
  const moneyOrNone = (cents: number) => (cents === 0 ? NONE : money(cents));
  const day = (at: number) => formatDateTime(at, 'dayAndMonth', view.site.timeZone);
  const nameClerk = (clerk: string) => findName(view.session.clerks, clerk);
  const nameShift = (kiosk: number, at: number, ...notes: string[]) => (
    <Noted notes={notes}>
      <Phrases phrases={[day(at), view.kiosks.find(({ id }) => id === kiosk)?.name ?? messages.common.kiosk(kiosk)]} />
    </Noted>
  );
  const total = <strong>{messages.common.total}</strong>;
  const short = (cents: number) => (cents === 0 ? NONE : <strong className="text-bad">{money(-cents)}</strong>);
  const over = (cents: number) => (cents === 0 ? NONE : <strong className="text-warn">{`+${money(cents)}`}</strong>);
  const counted = (n: number, cents: number) => (n === 0 ? NONE : <Noted notes={[texts.times(formatNumber(n))]}>{money(cents)}</Noted>);
  const columns = [texts.expected, labels.counted, texts.short, texts.over, labels.cashIn, labels.cashOut, labels.undos, labels.refunds];
  const toRow = (name: ReactNode, figures: DrawerFigures, isRecounted = false) => [
    name,
    money(figures.expected),
    <Noted key="counted" notes={[isRecounted && texts.recounted]}>
      {money(figures.counted)}
    </Noted>,
    short(figures.short),
    over(figures.over),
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
              tone: totals[side] === 0 ? ('good' as const) : TONES[side],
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
          shifts.map((row) => {
            const { kiosk, clerk, shift, closed } = row;
            const name = nameShift(kiosk, closed.at, nameClerk(clerk), labels.numbered(shift), labels.z(formatZNumber(closed)));
            return toRow(name, row, 'recounts' in closed);
          }),
          toRow(total, totals),
        )}
        hint={
          <>
            {texts.expectedHint(money(totals.float), money(totals.expected - totals.float - totals.cashIn + totals.cashOut))}{' '}
            {texts.shiftHint} <span className="not-printed">{texts.detailsHint}</span>
          </>
        }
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
        intro={texts.betweenHint}
        wide
        columns={[texts.lastCount, labels.float, texts.less, texts.more]}
        rows={withTotal(
          openings.map((row) => [
            // No clerk is named, because the one who opened the shift has not taken the money.
            nameShift(row.kiosk, row.openedAt, labels.numbered(row.shift)),
            <Noted key="count" notes={[day(row.countedAt)]}>
              {money(row.lastCount)}
            </Noted>,
            money(row.float),
            ...listChanges([row]),
          ]),
          [total, '', '', ...listChanges(openings)],
        )}
      />
    </>
  );
}
