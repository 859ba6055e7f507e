import type { ReactNode } from 'react';
import { type DrawersReport, STATEMENT_LINES, type StatementLine } from '../../shared/api/drawers';
import type { KioskView } from '../../shared/api/service';
import { mayBeSellingOffline } from '../../shared/readiness/members';
import { messages } from '../messages';
import { Sum, Table } from '../ui/Table';
import { type DrawerText, NONE } from './drawerText';

const SUMS: readonly StatementLine[] = ['revenue', 'cash', 'counted'];
const TONES: Partial<Record<StatementLine, string>> = {
  noDrawer: 'text-warn semibold',
  short: 'text-bad semibold',
  over: 'text-warn semibold',
  unexplained: 'text-bad semibold',
};

/** Leads from a period's revenue to the cash that was counted, and says what these figures may lack. */
export function Statement({ report, view, text }: { report: DrawersReport; view: KioskView; text: DrawerText }) {
  const { statement, shifts, totals } = report;
  const texts = messages.reports.statement;
  const { money, day, time, clerk, kiosk, shift } = text;
  const { lines, refundedCents } = statement;
  const inShifts = (side: 'short' | 'over') =>
    totals[side] > 0 && texts.inShifts(shifts.filter((row) => row[side] > 0).length, shifts.length);
  const additions: Partial<Record<StatementLine, string | false>> = {
    revenue: refundedCents > 0 && texts.afterRefunds(money(refundedCents)),
    short: inShifts('short'),
    over: inShifts('over'),
  };
  const describe = (cents: number, ...phrases: string[]) => (
    <>
      {phrases.join(', ')}: <span className="phrase">{money(cents)}</span>
    </>
  );
  const recounts = shifts.flatMap(({ shift: number, counted, closed }) =>
    counted === closed.counted ? [] : describe(counted - closed.counted, shift(number), texts.recounted),
  );
  const parts: Partial<Record<StatementLine, readonly ReactNode[]>> = {
    countedElsewhere: statement.countedElsewhere.map((part) =>
      describe(
        part.cents,
        shift(part.shift),
        kiosk(part.kiosk),
        part.closedAt === null ? texts.stillOpen : texts.closed(time(part.closedAt)),
      ),
    ),
    takenElsewhere: statement.takenElsewhere.map((part) =>
      describe(part.cents, shift(part.shift), kiosk(part.kiosk), texts.opened(time(part.openedAt))),
    ),
    noDrawer: statement.noDrawer.map((part) =>
      describe(
        part.cents,
        kiosk(part.kiosk),
        [...new Set(part.days.map(day))].join(' – '),
        texts[part.areRefunds ? 'refundedBy' : 'soldBy'](part.clerks.map(clerk).join(', ')),
      ),
    ),
    counted: shifts.length === 0 ? [] : [texts.counted(money(totals.counted), shifts.length, money(totals.float)), ...recounts],
  };
  const toRow = (line: StatementLine) => {
    const label = [texts.lines[line], additions[line]].filter(Boolean).join(', ');
    const details = parts[line]?.map((part, index) => (
      // biome-ignore lint/suspicious/noArrayIndexKey: the parts have no state
      <span key={index} className="statement-step note">
        {part}
      </span>
    ));
    const cents = lines[line];
    if (SUMS.includes(line))
      return [
        <span key="name">
          <Sum>{label}</Sum>
          {details}
        </span>,
        <Sum key="amount">{money(cents)}</Sum>,
      ];
    return [
      <span key="name" className="statement-step" data-empty={cents === 0 && !details?.length}>
        <span className={line === 'unexplained' ? 'text-bad' : undefined}>{label}</span>
        {details}
      </span>,
      cents === 0 ? NONE : <span key="amount" className={TONES[line]}>{`${cents > 0 ? '+' : ''}${money(cents)}`}</span>,
    ];
  };
  const unreachable = view.kiosks.filter(({ id }) => id !== view.kiosk.id && mayBeSellingOffline(view, id));
  const hints = [
    lines.unexplained !== 0 && texts.unexplainedHint,
    statement.noDrawer.length > 0 && texts.noDrawerHint,
    ...[...shifts, ...statement.countedElsewhere].map((row) => row.spansRecovery && texts.spansRecovery(row.shift)),
    ...(view.connection === 'selling' ? unreachable.map(({ id }) => messages.reserve.holderUnreachable(id)) : [texts.cutOff]),
  ];
  return (
    <Table
      className="statement"
      title={texts.title}
      columns={[messages.reports.amount]}
      rows={STATEMENT_LINES.filter((line) => line !== 'unexplained' || lines[line] !== 0).map(toRow)}
      hint={hints.filter(Boolean).join(' ')}
    />
  );
}
