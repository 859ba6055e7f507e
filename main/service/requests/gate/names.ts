/** Admits by the name under which a sale is kept for pick-up. It needs no network, and no paper. */

import { type Refusal, refusalFactory } from '../../../../shared/api/responses';
import type { AdmitCommand } from '../../../../shared/commands/gate/admit.format';
import { gateAcceptsEvent } from '../../../../shared/domain/events/eventTimes';
import type { NamedGuest } from '../../../../shared/domain/gate/groups';
import { hasWholeWords } from '../../../../shared/domain/sales/search';
import { WILL_CALL_ROWS_MAX, type WillCallSale } from '../../../../shared/domain/sales/willCall';
import { messageFields } from '../../../../shared/i18n/messages';
import { formatId } from '../../../../shared/i18n/ticketText';
import { formatGuest } from '../../../../shared/terminal/gate/admit';
import type { EngineReader } from '../../../core/engine';
import type { Sale } from '../../../core/tickets';
import { searchWillCall } from '../../../reports/sales/willCall';
import type { Gate } from './listScans';

/** The maximum number of sales that a refusal lists. */
const LISTED_SALES_MAX = 10;

/** Searches the sales that were kept for a gate's events. Those that are picked up count too, because the rest of a group may come later. */
export function searchNames(text: string, { gate, at }: Gate, engine: EngineReader, limit = WILL_CALL_ROWS_MAX): readonly WillCallSale[] {
  const { pools, schedule } = engine.shop.inventory;
  const events = pools.flatMap(({ spec }) => (gateAcceptsEvent(gate, spec, schedule, at) ? spec.id : []));
  return searchWillCall({ text, events, limit }, engine).sales;
}

/**
 * Returns the one sale that a name means. Nobody sees a list first, so only whole words count: Ann Lee must not use up the tickets of Joann
 * Leeds.
 * @param earlierSale the sale of an earlier attempt. Since then, a namesake may have been added, or its game may have ended
 */
export function resolveName(
  name: string,
  scan: Gate & Pick<AdmitCommand, 'requestId'>,
  engine: EngineReader,
  earlierSale: string | undefined,
): string | Refusal {
  const hasWords = (other = '') => hasWholeWords(other, name);
  if (earlierSale !== undefined && hasWords(engine.shop.sales.find(earlierSale)?.pickUp)) return earlierSale;
  const similar = searchNames(name, scan, engine);
  const matching = similar.filter((sale) => hasWords(sale.name));
  const whole = matching.filter((sale) => hasWholeWords(name, sale.name));
  const found = whole.length > 0 ? whole : matching;
  if (found.length === 1) return found[0]!.sale;
  const refuse = refusalFactory('admit', scan.requestId);
  if (similar.length === 0) return refuse('unknown_sale', messageFields('pick_up_unknown', name));
  const choices = (found.length > 0 ? found : similar)
    .slice(0, LISTED_SALES_MAX)
    .map(({ sale, tickets, used, ...guest }) => `--sale ${formatId(sale)} (${formatGuest(guest)}, ${tickets - used}/${tickets})`);
  return refuse('unknown_sale', messageFields('pick_up_ambiguous', name, choices.join(', ')));
}

/** Returns for whom a sale is kept for pick-up, or undefined if it is not. */
export function findGuest({ pickUp: name, comp }: Sale): NamedGuest | undefined {
  return name === undefined ? undefined : { name, ...(comp?.host !== undefined && { host: comp.host }) };
}

/** Returns the field that names the guest in a verdict. A scanned code gets none, because a steward who may only scan sees no names. */
export function nameGuest({ sale, manual }: Pick<AdmitCommand, 'sale' | 'manual'>, { ledger }: EngineReader): { guest?: NamedGuest } {
  const found = manual && sale !== undefined ? ledger.findSale(sale) : null;
  const guest = found && findGuest(found);
  return guest ? { guest } : {};
}
