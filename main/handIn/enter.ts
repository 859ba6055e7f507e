import type { Refusal, Response } from '../../shared/api/responses';
import type { HandInOutcome, ImportCommand } from '../../shared/commands/import';
import { formatOffSale } from '../../shared/commands/invite';
import type { OfflineSalesReport } from '../../shared/commands/settle';
import type { StolenCommand } from '../../shared/commands/stolen';
import { toEnglish } from '../../shared/i18n/messages';
import type { OfflineCommand } from '../log/ledger';
import { Ledger } from '../tickets';
import { compareStates, describeUncertain, writeDifferences } from './differences';
import type { HandIn } from './handIn';
import { type BaseFields, isOfSite, submitAll } from './ledgers';
import { findOwnLog, type PlannedCommand, planHandIn, type Receiver } from './plan';
import { countUncertain, type HandInSummary, summarize } from './summary';

export type HandInReport = { readonly ok: true } & OfflineSalesReport & HandInOutcome & Pick<HandInSummary, 'warnings' | 'lost'>;

/** Says what `enterHandIn` would enter, and changes nothing. */
export async function summarizeHandIn(handIn: HandIn, receiver: Receiver): Promise<HandInSummary> {
  return summarize(await planHandIn(handIn, receiver), receiver.engine.tickets);
}

/**
 * Enters into the log what it lacks of a hand-in, and writes the other differences to a file. Repeating it enters only what is still missing.
 * @param buildBaseFields returns the common fields of a command, with a new request id each time
 * @returns the report, or the refusal of the command at which it stopped
 * @throws the system's error if the file can't be written
 */
export async function enterHandIn(
  handIn: HandIn,
  receiver: Receiver,
  buildBaseFields: () => BaseFields,
  submit: (command: OfflineCommand | ImportCommand | StolenCommand) => Promise<Response>,
): Promise<HandInReport | Refusal> {
  const { engine, self } = receiver;
  const plan = await planHandIn(handIn, receiver);
  const { refunded, used, lost, leftBehind, uncertain, refundedTwice, warnings, offSale } = summarize(plan, engine.tickets);
  const send = (command: PlannedCommand) => {
    if (command.op === 'stolen') return submit({ op: 'stolen', ...buildBaseFields(), kiosks: [command.kiosk] });
    if (command.op !== 'import') return submit({ ...command, importedBy: self.id });
    const { sale, history, ledger } = command;
    const { shift } = ledger?.findUnreportedSale(sale.sale) ?? sale;
    const keys = plan.keys.filter(({ enrolment }) => engine.tickets.roster.findByKey(enrolment) === undefined);
    return submit({ op: 'import', ...buildBaseFields(), sale: { ...sale, shift }, ...(history && { history }), ...(keys[0] && { keys }) });
  };
  // An offline command, such as a scan, counts as entered even if it is refused, provided that the log has recorded the refusal.
  const isRecorded = (command: PlannedCommand) => 'requestId' in command && engine.tickets.findKnownResult(command) !== null;
  const reports: (readonly OfflineSalesReport[])[] = [];
  for (const stage of plan.stages) {
    const outcome = await submitAll(stage, send);
    if (outcome.refusal !== null && !stage.every(isRecorded)) return outcome.refusal;
    reports.push(outcome.reports);
  }
  const lines = [
    ...warnings.map((warning) => toEnglish(warning)),
    ...plan.uncertain.flatMap(({ sale, history, isNew }) => describeUncertain(engine.tickets, sale, history, isNew)),
    ...offSale.map(formatOffSale),
    ...plan.notEntered,
    ...compareStates(engine.tickets, findOwnLog(handIn, receiver)),
  ];
  return {
    ok: true,
    sales: reports.flat().flatMap((report) => report.sales),
    notes: reports.flat().flatMap((report) => report.notes),
    refunded,
    used,
    lost,
    warnings,
    differences: await writeDifferences(lines, engine.config.dataFolder),
    ...(leftBehind.length > 0 && { leftBehind }),
    ...(countUncertain(uncertain) > 0 && { uncertain }),
    ...(refundedTwice.tickets > 0 && { refundedTwice }),
  };
}

/** Reports whether a hand-in has a log or a ledger of this site. */
export function hasDataOfSite(handIn: HandIn, receiver: Receiver): boolean {
  const isOwn = ({ records }: HandIn['ledgers'][number]) => isOfSite(records, new Ledger(() => receiver.engine.tickets, records), receiver);
  return findOwnLog(handIn, receiver) !== null || handIn.ledgers.some(isOwn);
}
