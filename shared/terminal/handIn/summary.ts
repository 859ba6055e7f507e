import type { KioskId } from '../../ballot';
import type { HandInChange, HandInChoice, HandInSummary, UncertainReport } from '../../commands/site/invite';
import { flows } from '../../i18n/en/flows';
import { formatMoney, type MoneyFormat } from '../../i18n/formatters';
import { toEnglish } from '../../i18n/messages';
import type { Options } from '../parsing';

export function parseChoice(options: Options): HandInChoice {
  return { without: options.get('without')?.split(','), with: options.get('with')?.split(',') };
}

export function formatLost({ sales, cents, events }: HandInSummary['lost'], site: MoneyFormat): string {
  return `sales for events that this site lacks (${events.join(', ')}): ${sales}, for ${formatMoney(cents, site)}`;
}

export function formatUncertain({ sales, cents, refunded, used, numbers = [] }: UncertainReport, site: MoneyFormat): string {
  const counts = `may have happened, and can't be entered: sales: ${sales}, for ${formatMoney(cents, site)}; refunded tickets: ${refunded}; used tickets: ${used}`;
  const advice = numbers.length === 0 ? [] : [flows.handIn.paid];
  return [counts, ...numbers.map(({ state, tickets }) => flows.handIn.numbers[state](tickets)), ...advice].join('\n');
}

export function formatRefundedTwice({ tickets, cents }: HandInSummary['refundedTwice'], site: MoneyFormat): string {
  return `tickets refunded twice, there and here: ${tickets}, for ${formatMoney(cents, site)}; that much more was paid out than the books say`;
}

export function formatLeftBehind(kiosk: KioskId): string {
  return `kiosk ${kiosk} is new to this site, and counts as left behind; while it runs with another log, it stops the sales here; retire ${kiosk} ends that`;
}

export function formatOffSale({ event, n }: HandInSummary['offSale'][number]): string {
  return `refunded seats of ${event} that stay off sale, since the other side may have sold them again: ${n}; once it has handed in everything, raise the capacity by as many`;
}

export function formatChanges(changes: readonly HandInChange[]): string[] {
  return changes.map(({ note, id, unticked }) => {
    if (unticked !== undefined) return `  ${toEnglish(note)}; left out, because ${toEnglish(unticked)} (--with ${id} enters it too)`;
    return `  ${toEnglish(note)}${id === undefined ? '' : ` (--without ${id} leaves this out)`}`;
  });
}
