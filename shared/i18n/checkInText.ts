import type { Refusal } from '../api/responses';
import { groupBy } from '../domain/groupBy';
import type { Catalogue } from './catalogue';
import { formatTicketRanges } from './ticketText';

export type RefusedTicket = Refusal & { readonly action: 'in' | 'undo'; readonly number: number };

export function formatNumbers(numbers: readonly number[], messages: Catalogue): string {
  return messages.result.numbers(formatTicketRanges(numbers.toSorted((a, b) => a - b)));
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
