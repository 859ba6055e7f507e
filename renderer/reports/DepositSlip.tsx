import type { MadeDeposit } from '../../shared/domain/money/deposit';
import { defineDepositByShift, defineDepositChecks } from '../../shared/reports/deposit';
import { describeDeposit, listDepositParts, listDepositWarnings } from '../../shared/reports/depositText';
import type { ReportText } from '../../shared/reports/text';
import { call } from '../api/call';
import { toast } from '../features/feedback/Toast';
import { messages } from '../messages';
import { toDisplayError } from '../ui/errors';
import { joinFacts } from '../ui/format';
import { Sum, Table } from '../ui/Table';
import { Warnings } from './ReportPaper';
import { PaperTable } from './ReportTables';

/** With more checks than this, their list has two columns. */
const ONE_COLUMN_CHECKS_MAX = 6;

/** Prints a deposit's slip on the kiosk's printer, and then says `done`. */
export function printDepositSlip(deposit: number, done: string): void {
  toast(done);
  call('printDepositSlip', deposit).catch((error) => toast(toDisplayError(error)));
}

export function DepositSums({ deposit, text }: { deposit: MadeDeposit; text: ReportText }) {
  return (
    <Table
      className="deposit-sums"
      title={messages.deposits.numbered(deposit.name)}
      columns={[messages.reports.amount]}
      rows={[
        ...listDepositParts(deposit, text).map(({ label, cents }) => [label, text.money(cents)]),
        [<Sum key="name">{messages.common.total}</Sum>, <Sum key="amount">{text.money(deposit.sums.total)}</Sum>],
      ]}
    />
  );
}

/** Lays out the PDF of a deposit. The sums and the signatures come first, so that they share the first page however long the lists are. */
export function layOutDepositSlip(deposit: MadeDeposit, text: ReportText) {
  const { shifts, checks } = deposit;
  const texts = messages.deposit;
  return (
    <div className="deposit-slip">
      <p>{joinFacts(...describeDeposit(deposit, text))}</p>
      <DepositSums deposit={deposit} text={text} />
      <div className="deposit-signatures">
        {[texts.preparedBy, texts.verifiedBy].map((label) => (
          <p key={label}>{`${label}: ${texts.signature}`}</p>
        ))}
      </div>
      <Warnings warnings={listDepositWarnings(deposit, text)} />
      {shifts.length > 0 && <PaperTable table={defineDepositByShift(deposit, text)} text={text} />}
      {checks.length > 0 && (
        <div className="deposit-checks" data-columns={checks.length > ONE_COLUMN_CHECKS_MAX ? 2 : 1}>
          <PaperTable table={defineDepositChecks(deposit, text)} text={text} />
        </div>
      )}
    </div>
  );
}
