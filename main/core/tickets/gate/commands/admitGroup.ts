/**
 * Admits several tickets of a sale with one command. Each goes through the rules of a single scan, and is recorded as one.
 *
 * A count stands for guests, and not for certain tickets. Two gates that each admit a part both choose the first free ones, so whichever
 * comes second gets the group's spare tickets in their place. That also holds for the report of a cut-off gate. And a guest who
 * comes alone may find a counted entry on their ticket, which then moves; see `countedEntries.ts`.
 */
import type { Slot } from '../../../../../shared/ballot';
import {
  type AdmitCommand,
  type AdmitResult,
  type GroupCommand,
  isGroupCommand,
  toScans,
} from '../../../../../shared/commands/gate/admit.format';
import { countIdChecks } from '../../../../../shared/domain/gate/groups';
import type { ChoosingHandler, State, StateReader } from '../../handler';
import { type Refused, refuse } from '../../refusals';
import { applyMove, findMove, listMembers, matchExits, mayMove } from '../countedEntries';
import { findLastEntry, findUndoneEntry, orderScans, orderValidScans } from '../scans';
import { acceptScan, admitOne, applyScan, checkScan, isInForce, lookUpScan, type ReadSales, toRecordedScan } from './admit';

type Verdict = AdmitResult | Refused;

export interface AdmitChoices {
  /** The ticket's sale or guest list. */
  readonly owner: string;
  readonly event: string;
  /** It is 0 for a group. */
  readonly number: number;
}

export const admit: ChoosingHandler<AdmitCommand, AdmitChoices> = {
  // A group's fingerprint omits its tickets, because the kiosk chooses them by its state, and a repeat may choose others.
  fingerprint: (command) =>
    isGroupCommand(command)
      ? [command.action, command.sale, command.event, 0, 'group', command.group.count ?? 'all']
      : admitOne.fingerprint(command),
  readChoices: ([, owner, event, number]: [string, string, string, number]) => ({ op: 'admit', owner, event, number }),

  apply(state, command, slot, index) {
    if (!isGroupCommand(command)) return applySingle(state, command, slot);
    return command.offline === undefined ? applyGroup(state, command, slot) : applyGroupReport(state, command, slot, index);
  },
};

function applySingle(state: State, command: AdmitCommand, slot: Slot): Verdict {
  const ticket = lookUpScan(state, command);
  if (!ticket.ok || ticket.key === null || ticket.resultFields.unreported) return applyScan(state, command, ticket, slot);
  const { pool, key, scans } = ticket;
  const scan = toRecordedScan(command, slot, command.offline === undefined ? null : command.issued);
  const isCandidate = mayMove(scans, scan, pool) && isInForce(state, ticket, command);
  const move = isCandidate ? findMove(listMembers(state, state.sales.read(key.sale), pool), command.number, scan, pool) : null;
  if (move !== null) applyMove(state, pool, move, scan);
  return applyScan(state, command, move === null ? ticket : lookUpScan(state, command), slot);
}

function applyGroup(state: State, command: GroupCommand, slot: Slot): Verdict {
  const readSales: ReadSales = new Map();
  const choice = choose(state, command, (scan) => {
    const ticket = lookUpScan(state, scan, readSales);
    if (!ticket.ok) return ticket;
    return checkScan(state, ticket, scan) ?? { ok: true as const, scan, ticket };
  });
  if ('ok' in choice) return choice;
  const results = choice.chosen.map(({ scan, ticket }) => acceptScan(state, ticket, scan, toRecordedScan(scan, slot, null)));
  return toGroupResult(results, choice.left);
}

/**
 * Decides a group at an offline gate. Returns the result, and the command to report, whose `tickets` are exactly those that were accepted.
 * @param check decides the scan of one ticket
 */
export function checkOfflineGroup(state: StateReader, command: GroupCommand, check: (scan: AdmitCommand) => Verdict) {
  const choice = choose(state, command, check);
  if ('ok' in choice) return { command, result: choice };
  const numbers = new Set(choice.chosen.map(({ number }) => number));
  const all = [...command.group.tickets, ...command.group.spares];
  const [tickets, spares] = [all.filter(({ number }) => numbers.has(number)), all.filter(({ number }) => !numbers.has(number))];
  const report: GroupCommand = { ...command, ...tickets[0], group: { ...command.group, tickets, spares } };
  return { command: report, result: toGroupResult(choice.chosen, choice.left) };
}

/** Chooses the tickets that a command takes, given the verdict on each. A count is admitted whole or not at all. */
function choose<Accepted extends { readonly ok: true }>(
  { inventory }: StateReader,
  command: GroupCommand,
  judge: (scan: AdmitCommand) => Accepted | Refused,
): { chosen: Accepted[]; left?: number } | Refused {
  const { action, sale, event, group } = command;
  const verdicts = toScans(command, action === 'in' ? [...group.tickets, ...group.spares] : group.tickets).map(judge);
  const accepted = verdicts.filter((verdict): verdict is Accepted => verdict.ok);
  const refusals = verdicts.filter((verdict): verdict is Refused => !verdict.ok);
  // An undo that needs a manager for one guest needs one for all.
  const refusal = refusals.find(({ reason }) => reason === 'too_late') ?? (accepted.length === 0 ? refusals[0] : undefined);
  if (refusal !== undefined) return refusal;
  if (action !== 'in') return { chosen: accepted };
  const [remaining, count] = [accepted.length, group.count ?? accepted.length];
  if (remaining < count)
    return { ...refuse('admit', 'not_enough', 'group_too_small', sale, inventory.get(event)!.spec.name, remaining), remaining };
  return { chosen: accepted.slice(0, count), left: remaining - count };
}

/**
 * Records what an offline gate has accepted. Only a guest for whom the sale has no ticket left raises an alarm. Spares are taken from the
 * end, because the gates that are still cut off go on from the start.
 */
function applyGroupReport(state: State, command: GroupCommand, slot: Slot, index: number): Verdict {
  const { action, kiosk, issued, group } = command;
  const findUndone = (scan: AdmitCommand) => {
    const ticket = lookUpScan(state, scan);
    return ticket.ok ? findUndoneEntry(orderScans(ticket.scans), toRecordedScan(scan, slot, issued)) : null;
  };
  const isFree = (scan: AdmitCommand, mayReturn: boolean) => {
    const ticket = lookUpScan(state, scan);
    if (!ticket.ok || ticket.reversalRefusal !== null || ticket.otherEntry !== null) return false;
    // A guest of this count may have left and returned at other gates before this report.
    const entry = toRecordedScan(scan, slot, issued);
    const [first, second] = entry.byCount ? orderValidScans([...ticket.scans, entry]) : [];
    if (first === entry && second?.action === 'out') return true;
    return (
      findLastEntry(ticket.scans) === null ||
      (mayReturn && ticket.pool.spec.reentry === true && orderValidScans(ticket.scans).at(-1)?.action === 'out')
    );
  };
  // An undo follows its guests to the spares that they were given, in slots that its gate did not know.
  const wasGiven = (scan: AdmitCommand) => {
    const entry = findUndone(scan);
    return entry?.manual === true && entry.kiosk === kiosk && entry.slot > issued;
  };
  // A counted entry prefers an unused ticket to that of a guest who has stepped out, and who may have come in after the count.
  const fits = (scan: AdmitCommand) => (action === 'in' ? isFree(scan, !group.byCount) : findUndone(scan) !== null);
  const spares = toScans(command, group.spares).filter((scan) => (action === 'in' ? isFree(scan, false) : wasGiven(scan)));
  const scans = toScans(command).map((scan) => (fits(scan) ? scan : (spares.pop() ?? scan)));
  const verdicts = scans.map((scan) => admitOne.apply(state, scan, slot, index) as Verdict);
  const sale = group.byCount && verdicts.some(({ ok }) => ok) ? state.sales.find(command.sale) : null;
  if (sale !== null) matchExits(state, sale, state.inventory.get(command.event)!, { ...command, slot });
  return verdicts.find(({ ok }) => !ok) ?? toGroupResult(verdicts as AdmitResult[], action === 'in' ? spares.length : undefined);
}

function toGroupResult(results: readonly AdmitResult[], left: number | undefined): AdmitResult {
  const numbers = results.map(({ number }) => number).sort((a, b) => a - b);
  const idChecks = countIdChecks(results);
  const check = idChecks.map(({ category }) => category).join(', ') || null;
  return { ...results.at(-1)!, number: numbers[0]!, check, group: { numbers, idChecks, ...(left !== undefined && { left }) } };
}
