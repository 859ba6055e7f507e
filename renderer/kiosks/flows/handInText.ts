import type { HandInSummary, UncertainReport } from '../../../shared/commands/site/invite';
import { messages } from '../../messages';
import { formatMoney } from '../../ui/format';

export function describeSales({ sales, cents }: { sales: number; cents: number }, currency: string): string {
  return messages.flows.handIn.sales(sales, formatMoney(cents, currency));
}

function listCounts(counts: HandInSummary['uncertain'], currency: string): (string | false)[] {
  const texts = messages.flows.handIn;
  const { sales, refunded, used } = counts;
  return [sales > 0 && describeSales(counts, currency), refunded > 0 && texts.refunded(refunded), used > 0 && texts.used(used)];
}

/** Lists what a hand-in has for certain. */
export function listNews(summary: HandInSummary, currency: string): string[] {
  const texts = messages.flows.handIn;
  const { sales, cents, lost, printed, exits, undone, shifts, stolen } = summary;
  return [
    ...listCounts({ ...summary, sales: sales + lost.sales, cents: cents + lost.cents }, currency),
    printed > 0 && texts.printed(printed),
    exits > 0 && texts.exits(exits),
    undone > 0 && texts.undone(undone),
    shifts.count > 0 && texts.shifts(shifts.count, formatMoney(shifts.cents, currency)),
    ...stolen.map(texts.stolen),
  ].filter((text) => text !== false);
}

/** Says what may have happened, or returns null if there is nothing. */
export function describeUncertain(uncertain: UncertainReport | undefined, currency: string): string | null {
  const counts = uncertain === undefined ? [] : listCounts(uncertain, currency).filter(Boolean);
  const texts = messages.flows.handIn;
  const numbers = uncertain?.numbers?.map(({ state, tickets }) => texts.numbers[state](tickets)) ?? [];
  return counts.length === 0 ? null : [texts.uncertain(counts.join(', ')), ...numbers].join(' ');
}

/** Says what may have happened at another kiosk, and what to do for a customer who has paid. */
export function listUncertainAdvice(uncertain: UncertainReport | undefined, currency: string): (string | null)[] {
  return [describeUncertain(uncertain, currency), uncertain?.sales ? messages.flows.handIn.paid : null];
}

/** Says how much was paid out twice, or returns null if nothing was. */
export function describeRefundedTwice(twice: HandInSummary['refundedTwice'] | undefined, currency: string): string | null {
  return twice?.tickets ? messages.flows.handIn.refundedTwice(twice.tickets, formatMoney(twice.cents, currency)) : null;
}
