import type { Refusal, Response } from '../../../shared/api/responses';
import type { CommandBase } from '../../../shared/commands';
import type { HandInOutcome } from '../../../shared/commands/handIn/import.format';
import type { OfflineSalesReport } from '../../../shared/commands/reserves/settle.format';
import type { HandInChoice } from '../../../shared/commands/site/invite';
import { supports } from '../../../shared/domain/site/features';
import { toEnglish } from '../../../shared/i18n/messages';
import { formatOffSale, formatUncertain } from '../../../shared/terminal/handIn/summary';
import { findKiosk } from '../../core/formats/ledger';
import { isTaken } from '../../core/tickets';
import { describeDifferences, writeDifferences } from './describe';
import type { FactDifference } from './differences';
import { FactWords, identifyChange } from './facts/changes';
import { type Comparison, compareLogs, NO_DIFFERENCES } from './facts/compare';
import { Merges } from './facts/merges';
import type { HandIn } from './handIn';
import { isOfSite } from './ledgers/ledgers';
import { describeMoneyWithoutShift, describeOpenShifts, describeRefundsAfterClosing } from './money/shifts';
import { findOwnLog, LOG_STAGES, planHandIn, type Receiver } from './plan';
import { planDoubts } from './reserves/doubts';
import { describeMissingReserves, findMissingReserves } from './reserves/reserves';
import { type EnteredCommand, submitStages } from './stages';
import { countUncertain, type HandInSummary, summarize } from './summary';
import { traceNumbers } from './uncertain';

export type HandInReport = { readonly ok: true } & OfflineSalesReport & HandInOutcome & Pick<HandInSummary, 'warnings' | 'lost'>;

/**
 * A manager's answer to the changes of a hand-in: which to enter, or `declined` for none. If they are `unanswered`, the report asks for
 * them. The sales are entered in any case.
 */
export type Answer = HandInChoice | 'declined' | 'unanswered';

/** The refusal at which a hand-in has stopped, and how many of its new sales the log has got by then. */
export type HandInStop = Refusal & { readonly imported: { readonly entered: number; readonly sales: number } };

/** Says what `enterHandIn` would enter, and what it would only show. It changes nothing. */
export async function summarizeHandIn(whole: HandIn, receiver: Receiver): Promise<HandInSummary> {
  const { handIn, differences, facts, commonSlot, saleNotes } = await compare(whole, receiver);
  const plan = await planHandIn(handIn, receiver);
  const { shop } = receiver.engine;
  const newEvents = differences.flatMap(({ fact, verdict }) => (fact.kind === 'event' && isTaken(verdict) ? fact.event : []));
  const words = new FactWords(shop, facts);
  const [changes, shiftNotes] = [words.listChanges(differences), [...saleNotes, ...words.listNotes(differences)]];
  const log = findOwnLog(handIn, receiver);
  const hasDoubts = mayWithhold(handIn, receiver) && (await planDoubts(shop, plan, log, commonSlot)).length > 0;
  const reserveNotes = describeMissingReserves(await findMissingReserves(shop, log), mayWithhold(handIn, receiver));
  return {
    ...(await summarize(plan, shop, newEvents)),
    ...(hasDoubts && { hasDoubts }),
    ...(reserveNotes.length > 0 && { reserveNotes }),
    ...(changes.length > 0 && { changes }),
    ...(shiftNotes.length > 0 && { shiftNotes }),
    ...(awaitsUpdate(differences, plan) && { awaitsUpdate: true }),
  };
}

/**
 * Enters into the log what it lacks of a hand-in, and writes the other differences to a file. Repeating it enters only what is still missing.
 * @param buildBaseFields returns the common fields of a command, with a new request id each time
 * @returns the report, or the refusal of the command at which it stopped
 * @throws the system's error if the file can't be written
 */
export async function enterHandIn(
  whole: HandIn,
  answer: Answer,
  receiver: Receiver,
  buildBaseFields: () => CommandBase,
  submit: (command: EnteredCommand) => Promise<Response>,
): Promise<HandInReport | HandInStop> {
  const { engine, self } = receiver;
  const { handIn, source, commonSlot, completedSlot, facts, saleNotes, ...comparison } = await compare(whole, receiver);
  const answered = comparison.differences.map((difference) => applyAnswer(difference, answer));
  const taken = answered.flatMap(({ fact, verdict }) => (isTaken(verdict) ? fact : []));
  const [entered, waiting] = answer === 'unanswered' ? [[], taken] : [taken, []];
  const sender = { engine, buildBaseFields, importedBy: self.id, submit };
  const log = findOwnLog(handIn, receiver);
  const merges = new Merges(entered, source, log, sender);
  const early = await merges.enterBeforeSales();
  if (early !== undefined) return { ...early, imported: { entered: 0, sales: (await summarizeHandIn(whole, receiver)).sales } };

  // What the other log did with these sales depends on changes that nobody has accepted yet.
  const waitingSales = waiting.flatMap((fact) => (fact.kind === 'payment' || fact.kind === 'visit' ? fact.sale : []));
  const plan = await planHandIn(handIn, receiver, new Set(waitingSales));
  const { sales, refunded, used, lost, leftBehind, uncertain, refundedTwice, warnings, offSale } = await summarize(plan, engine.shop);
  // The state counts, and not the responses, because a sale may have reached the log after its time limit.
  const stop = async (refusal: Refusal): Promise<HandInStop> => ({
    ...refusal,
    imported: { entered: sales - (await summarize(plan, engine.shop)).sales, sales },
  });
  const submitWithKeys = (command: EnteredCommand) => {
    const keys = plan.keys.filter(({ enrolment }) => engine.shop.roster.findByKey(enrolment) === undefined);
    return submit(command.op === 'import' && keys.length > 0 ? { ...command, keys } : command);
  };
  // A ledger's work comes after that of its log. It may open a shift that follows one which the log has closed.
  const ofLog = await submitStages(plan.stages.slice(0, LOG_STAGES), sender, submitWithKeys);
  if (ofLog.refusal !== undefined) return stop(ofLog.refusal);
  const withholds = mayWithhold(handIn, receiver);
  // This comes before a new event opens.
  for (const action of withholds ? await planDoubts(engine.shop, plan, log, commonSlot) : []) {
    const response = await submit({ op: 'withhold', ...buildBaseFields(), action });
    if (!response.ok) return stop(response);
  }
  const late = await merges.enterAfterSales();
  if (late !== undefined) return stop(late);
  const ofLedgers = await submitStages(plan.stages.slice(LOG_STAGES), sender, submitWithKeys);
  const isComplete = waiting.length === 0 && answer !== 'declined' && lost.sales === 0 && isTrusted(handIn, receiver);
  const isLonger = source !== null && source.slot > completedSlot && supports(engine.shop, 'merges');
  const refusal = ofLedgers.refusal ?? (isComplete && isLonger ? await merges.complete() : undefined);
  if (refusal !== undefined) return stop(refusal);

  const { shop } = engine;
  const differences = answered.map((one): FactDifference => (merges.skipped.has(one.fact) ? { ...one, verdict: 'refused' } : one));
  const words = new FactWords(shop, facts);
  const numbers = traceNumbers(shop, plan.uncertain);
  const inNoReport = [...describeMoneyWithoutShift(shop, plan.shifts), ...describeRefundsAfterClosing(shop, plan.refundsAfterClosing)];
  const shiftNotes = [...inNoReport, ...describeOpenShifts(shop, plan.shifts), ...saleNotes, ...words.listNotes(differences)];
  const reserveNotes = describeMissingReserves(await findMissingReserves(shop, log), withholds);
  const changes = differences.filter(({ verdict }) => isTaken(verdict)).length;
  const lines = [
    ...[...warnings, ...reserveNotes, ...inNoReport].map((warning) => toEnglish(warning)),
    ...describeDifferences(shop, plan.uncertain),
    ...(numbers.length === 0 ? [] : formatUncertain({ ...uncertain, numbers }, shop.venueSettings!).split('\n')),
    ...offSale.map(formatOffSale),
    ...describeDifferences(shop, plan.notEntered),
    ...[...saleNotes, ...words.listNotes(differences, Number.POSITIVE_INFINITY)].map((note) =>
      note.values.length === 0 ? `${toEnglish(note)}:` : `  ${toEnglish(note)}`,
    ),
  ];
  return {
    ok: true,
    sales: [...ofLog.sales, ...ofLedgers.sales],
    notes: [...ofLog.notes, ...ofLedgers.notes],
    refunded,
    used,
    lost,
    warnings,
    differences: await writeDifferences(lines, engine.config.dataFolder),
    ...(changes > 0 &&
      (waiting.length > 0 ? { asking: words.listChanges(differences) } : { changes: words.listChanges(differences).length })),
    ...(awaitsUpdate(differences, plan) && { awaitsUpdate: true }),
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

/** Compares the facts. If a longer hand-in from the same log is entered already, the result's `handIn` lacks what that has settled. */
async function compare(handIn: HandIn, receiver: Receiver): Promise<Comparison & { readonly handIn: HandIn }> {
  const log = findOwnLog(handIn, receiver);
  if (log === null) return { ...NO_DIFFERENCES, handIn };
  const comparison = await compareLogs(log, receiver.engine.shop, receiver.history, isTrusted(handIn, receiver));
  const isOutdated = comparison.completedSlot > log.slot;
  return {
    ...comparison,
    handIn: isOutdated ? { ...handIn, log: { ...log, sales: [], admissions: [], reserves: [], withheld: [] } } : handIn,
  };
}

/** Reports whether the data come from no stolen kiosk. A thief can write anything into those, such as a PIN of his own. */
function isTrusted({ kiosk, ledgers }: HandIn, { engine }: Receiver): boolean {
  const owners = kiosk === undefined ? ledgers.flatMap(({ records }) => records.flatMap((record) => findKiosk(record) ?? [])) : [kiosk];
  return !owners.some((owner) => engine.shop.roster.isStolen(owner));
}

function mayWithhold(handIn: HandIn, receiver: Receiver): boolean {
  return supports(receiver.engine.shop, 'withholding') && isTrusted(handIn, receiver);
}

function applyAnswer(difference: FactDifference, answer: Answer): FactDifference {
  const { fact, verdict } = difference;
  if (answer === 'unanswered' || !isTaken(verdict)) return difference;
  if (answer === 'declined') return { ...difference, verdict: 'declined' };
  const isIn = (ids: readonly string[] = []) => ids.includes(identifyChange(fact));
  if (verdict === 'doubled') return { ...difference, verdict: isIn(answer.with) && !isIn(answer.without) ? 'entered' : 'repeated' };
  return verdict === 'proposed' && isIn(answer.without) ? { ...difference, verdict: 'declined' } : difference;
}

function awaitsUpdate(differences: readonly FactDifference[], { notEntered }: Awaited<ReturnType<typeof planHandIn>>): boolean {
  return differences.some(({ verdict }) => verdict === 'awaits_update') || notEntered.some(({ kind }) => kind === 'unpaid_awaits_update');
}
