import { keepPreviousData } from '@tanstack/react-query';
import { Landmark } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import type { KioskView } from '../../shared/api/service';
import { groupChecks } from '../../shared/domain/money/bankChecks';
import { type DepositBook, sumAmounts } from '../../shared/domain/money/deposit';
import { supports } from '../../shared/domain/site/features';
import { describeDeposit } from '../../shared/reports/depositText';
import { createViewText, type ReportText } from '../../shared/reports/text';
import { getSiteTime } from '../api/clock';
import { routeQuery, useQuery } from '../api/queries';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { ErrorLine } from '../ui/errors';
import { joinFacts } from '../ui/format';
import { List, ListRow } from '../ui/List';
import { DepositDialog } from './DepositDialog';
import { describeNoDrawer, MakeDepositDialog } from './MakeDepositDialog';
import { OlderShiftsDialog } from './OlderShiftsDialog';

/** So many deposits fit the first screen. Each *Show more* lists four times as many. */
const FIRST_DEPOSITS = 4;

/** Shows what is not yet deposited, and the deposits that were made. Neither depends on the period. `children` stand below the first. */
export function Deposits({ view, children }: { view: KioskView; children: ReactNode }) {
  const texts = messages.deposits;
  const text = createViewText(messages, view, { from: getSiteTime(), to: getSiteTime() + 1 });
  const [limit, setLimit] = useState(FIRST_DEPOSITS);
  const [dialog, setDialog] = useState<'make' | 'older' | number | null>(null);
  const enabled = supports(view.update, 'deposits');
  const { data: book, error } = useQuery({ ...routeQuery('deposits', limit), enabled, placeholderData: keepPreviousData });
  const close = () => setDialog(null);
  const older = book?.older && texts.older.text(book.older.shifts, text.day(book.older.firstAt), text.day(book.older.lastAt));
  return (
    <div className="columns">
      <div className="stack-wide">
        <section className="card deposit-due stack" aria-label={texts.waiting}>
          <h3>{older ? texts.older.title : texts.waiting}</h3>
          <ErrorLine error={error} />
          {!enabled && <p>{texts.afterUpdate}</p>}
          {older && (
            <div className="cluster">
              <p className="fill">{older}</p>
              <Button kind="primary" onClick={() => setDialog('older')}>
                {texts.older.answer}
              </Button>
            </div>
          )}
          {book && !older && <Waiting book={book} text={text} onMake={() => setDialog('make')} />}
          {book && view.connection !== 'selling' && <p className="dialog-warning">{messages.reports.statement.cutOff}</p>}
        </section>
        {children}
      </div>
      <section className="card deposit-list stack" aria-label={texts.title}>
        <h3>{texts.title}</h3>
        {(!enabled || book?.depositCount === 0) && <p className="quiet">{texts.none}</p>}
        <List>
          {book?.deposits.map((deposit) => (
            <ListRow
              key={deposit.number}
              title={texts.numbered(deposit.name)}
              detail={joinFacts(...describeDeposit(deposit, text))}
              tone={deposit.takenBack ? 'quiet' : deposit.changes.length > 0 ? 'waits' : undefined}
              value={
                <>
                  {text.money(deposit.sums.total)}
                  <small>{deposit.takenBack ? texts.takenBack : deposit.changes.length > 0 && texts.changed}</small>
                </>
              }
              onOpen={() => setDialog(deposit.number)}
            />
          ))}
        </List>
        {book && book.depositCount > limit && <Button onClick={() => setLimit(4 * limit)}>{texts.showMore}</Button>}
      </section>
      {dialog === 'make' && book && <MakeDepositDialog book={book} view={view} onClose={close} />}
      {dialog === 'older' && <OlderShiftsDialog intro={older || ''} timeZone={view.site.timeZone} onClose={close} />}
      {typeof dialog === 'number' && <DepositDialog number={dialog} view={view} onClose={close} />}
    </div>
  );
}

function Waiting({ book: { waiting, noDrawer }, text, onMake }: { book: DepositBook; text: ReportText; onMake: () => void }) {
  const texts = messages.deposits;
  const { shifts, checks, moreShifts } = waiting;
  return (
    <>
      <div className="cluster">
        <p className="fill flex-column">
          <strong className="deposit-amount numeric">{text.money(sumAmounts(shifts).total)}</strong>
          <span className="note">
            {shifts.length === 0
              ? texts.allDeposited
              : joinFacts(
                  texts.shiftCount(shifts.length),
                  checks.length > 0 && messages.deposit.checkCount(groupChecks(checks).length),
                  texts.since(text.day(shifts[0]!.closedAt)),
                )}
          </span>
        </p>
        <Button kind={shifts.length > 0 || noDrawer ? 'primary' : undefined} icon={Landmark} onClick={onMake}>
          {texts.make}
        </Button>
      </div>
      {moreShifts > 0 && <p className="text-warn semibold">{texts.moreShifts(moreShifts)}</p>}
      {noDrawer && <p className="text-warn semibold">{describeNoDrawer(noDrawer, text)}</p>}
    </>
  );
}
