import type { Refusal, Response } from '../../../shared/api/responses';
import type { CommandBase } from '../../../shared/commands';
import type { HandInOutcome } from '../../../shared/commands/import';
import { formatOffSale, formatUncertain } from '../../../shared/commands/invite';
import type { OfflineSalesReport } from '../../../shared/commands/settle';
import { toEnglish } from '../../../shared/i18n/messages';
import { compareStates, describeUncertain, writeDifferences } from './differences';
import { describeDrawers } from './drawers';
import type { HandIn } from './handIn';
import { isOfSite } from './ledgers';
import { findOwnLog, planHandIn, type Receiver } from './plan';
import { describeMissingReserves, findMissingReserves } from './reserves';
import { describeMoneyWithoutShift, describeOpenShifts, describeRefundsAfterClosing } from './shifts';
import { type EnteredCommand, submitStages } from './stages';
import { countUncertain, type HandInSummary, summarize } from './summary';
import { traceNumbers } from './uncertain';

export type HandInReport = { readonly ok: true } & OfflineSalesReport & HandInOutcome & Pick<HandInSummary, 'warnings' | 'lost'>;

/** Says what `enterHandIn` would enter, and what a manager would have to repeat. It changes nothing. */
export async function summarizeHandIn(handIn: HandIn, receiver: Receiver): Promise<HandInSummary> {
  const summary = summarize(await planHandIn(handIn, receiver), receiver.engine.shop);
  const shiftNotes = await describeDrawers(receiver.engine.shop, findOwnLog(handIn, receiver), receiver.reports);
  return { ...summary, ...(shiftNotes.length > 0 && { shiftNotes }) };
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
  buildBaseFields: () => CommandBase,
  submit: (command: EnteredCommand) => Promise<Response>,
): Promise<HandInReport | Refusal> {
  const { engine, self } = receiver;
  const plan = await planHandIn(handIn, receiver);
  const { refunded, used, lost, leftBehind, uncertain, refundedTwice, warnings, offSale } = summarize(plan, engine.shop);
  const { refusal, ...report } = await submitStages(plan.stages, { engine, buildBaseFields, importedBy: self.id }, (command) => {
    const keys = plan.keys.filter(({ enrolment }) => engine.shop.roster.findByKey(enrolment) === undefined);
    return submit(command.op === 'import' && keys.length > 0 ? { ...command, keys } : command);
  });
  if (refusal !== undefined) return refusal;
  const numbers = traceNumbers(engine.shop, plan.uncertain);
  const inNoReport = [
    ...describeMoneyWithoutShift(engine.shop, plan.shifts),
    ...describeRefundsAfterClosing(engine.shop, plan.refundsAfterClosing),
  ];
  const log = findOwnLog(handIn, receiver);
  const drawerNotes = await describeDrawers(engine.shop, log, receiver.reports);
  const shiftNotes = [...inNoReport, ...describeOpenShifts(engine.shop, plan.shifts), ...drawerNotes];
  const reserveNotes = describeMissingReserves(await findMissingReserves(engine.shop, log));
  const lines = [
    ...[...warnings, ...reserveNotes, ...inNoReport].map((warning) => toEnglish(warning)),
    ...plan.uncertain.flatMap(({ sale, history, isNew }) => describeUncertain(engine.shop, sale, history, isNew)),
    ...(numbers.length === 0 ? [] : formatUncertain({ ...uncertain, numbers }, engine.shop.venueSettings!).split('\n')),
    ...offSale.map(formatOffSale),
    ...plan.notEntered,
    ...compareStates(engine.shop, log),
  ];
  return {
    ok: true,
    ...report,
    refunded,
    used,
    lost,
    warnings,
    differences: await writeDifferences(lines, engine.config.dataFolder),
    ...(leftBehind.length > 0 && { leftBehind }),
    ...(countUncertain(uncertain) > 0 && { uncertain: { ...uncertain, numbers } }),
    ...(refundedTwice.tickets > 0 && { refundedTwice }),
    ...(shiftNotes.length > 0 && { shiftNotes }),
    ...(reserveNotes.length > 0 && { reserveNotes }),
  };
}

/** Reports whether a hand-in has a log or a ledger of this site. */
export function hasDataOfSite(handIn: HandIn, receiver: Receiver): boolean {
  const isOwn = ({ records }: HandIn['ledgers'][number]) => isOfSite(records, receiver.engine.shop, receiver.files.site.uid);
  return findOwnLog(handIn, receiver) !== null || handIn.ledgers.some(isOwn);
}
