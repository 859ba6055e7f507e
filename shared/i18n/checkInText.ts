import type { Refusal } from '../api/responses';
import type { AdmitResult } from '../commands/gate/admit.format';
import { formatIdChecks } from '../domain/gate/groups';
import { groupBy } from '../domain/groupBy';
import type { Catalogue } from './catalogue';
import { formatTicketRanges } from './ticketText';

export type RefusedTicket = Refusal & { readonly action: 'in' | 'undo'; readonly number: number };

export function formatNumbers(numbers: readonly number[], messages: Catalogue): string {
  return messages.result.numbers(formatTicketRanges(numbers.toSorted((a, b) => a - b)));
}

/** Says what a scan has done. For a group, it says how many. */
export function describeAdmission({ action, manual, group }: AdmitResult, { gate }: Catalogue): string {
  return group === undefined || action === 'out'
    ? gate.markManual(gate.done[action], manual)
    : gate.group.done[action](group.numbers.length);
}

/** Names the prices whose holders must show an ID, or returns null if there is none. */
export function describeIdCheck({ check, group }: Pick<AdmitResult, 'check' | 'group'>, { gate }: Catalogue): string | null {
  return check === null ? null : gate.checkId(group === undefined ? check : formatIdChecks(group.idChecks));
}

/** Names the tickets whose check-in, or its undo, was refused, grouped by the reason. */
export function describeRefused(refused: readonly RefusedTicket[], messages: Catalogue): string {
  const titles: Partial<Record<Refusal['reason'], string>> = messages.gate.refusals;
  const why = ({ action, reason, said, message }: RefusedTicket) =>
    `${messages.gate.notDone[action]}: ${titles[reason] ?? (said ? messages.formatMessage(said) : message)}`;
  const lines = groupBy(refused, why).map((group) => {
    const numbers = group.map(({ number }) => number);
    return `${formatNumbers(numbers, messages)} ${why(group[0]!)}`;
  });
  return lines.join(' · ');
}
