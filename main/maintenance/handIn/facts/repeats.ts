/**
 * Finds what somebody has entered again by hand since the loss. Most facts have the same key in both logs, and so count once. Cash
 * movements, holds and sales get a new id each time, so they are recognised by their terms.
 */
import type { Command } from '../../../../shared/commands';
import type { CommandResult } from '../../../../shared/commands/results.format';
import type { Fact, Movement } from '../../../../shared/domain/handIn/facts';
import { toLooseNameKey } from '../../../../shared/domain/names';
import type { TicketNumbers } from '../../../../shared/domain/reserves/reserves';
import { toFirstLastKey } from '../../../../shared/domain/sales/passNames';
import type { SaleExtras } from '../../../../shared/domain/sales/saleExtras';
import { findSaleName } from '../../../../shared/domain/sales/sales';
import { type LocalizedMessage, localized } from '../../../../shared/i18n/messages';
import { findShiftNumber, type ShopReader, toSoldItems } from '../../../core/tickets';
import { type FactDifference, limitNotes } from '../differences';
import type { HandedInLog } from '../handIn';

/** Two entries with the same `key` may be one. Among several, those with the same `detail` belong together. */
interface Terms {
  readonly key: string;
  readonly detail: string;
}

/** What the site's own clerks have entered since the common slot. */
export class OwnEntries {
  readonly terms: (Terms & { readonly id: string })[] = [];
  /** The ids of the sales that have a name, a check's number or a payer. */
  readonly sales: string[] = [];

  add(command: Command, result: CommandResult & { ok: true }): void {
    if (command.op === 'shift' && 'cents' in command.action && command.importedBy === undefined)
      this.terms.push({ id: command.requestId, ...toMovementTerms(command.action.shift, command.action.kind, command.action) });
    if (command.op === 'hold' && result.op === 'hold' && command.action.kind === 'make' && command.action.replaces === undefined)
      this.terms.push({ id: result.hold, ...toHoldTerms(command.action.event, command.action) });
    if (command.op === 'buy' && result.op === 'buy' && (command.pickUp ?? command.guest ?? command.hold ?? result.payment.reference))
      this.sales.push(result.sale);
  }
}

function toMovementTerms(shift: number | undefined, kind: string, { cents, reason = '' }: { cents: number; reason?: string }): Terms {
  return { key: `cash ${shift} ${kind} ${cents}`, detail: toLooseNameKey(reason) };
}

function toHoldTerms(event: string, hold: { readonly for: string; readonly n: number }): Terms {
  return { key: `hold ${event} ${toFirstLastKey(hold.for)}`, detail: String(hold.n) };
}

/**
 * Returns the differences that the site has entered again. Each of its own entries stands for one of them at most.
 * @param isKnown whether the site has, or has had, the hold with this fact's id
 */
export function findRepeated(
  differences: readonly FactDifference[],
  own: OwnEntries,
  log: HandedInLog,
  shop: ShopReader,
  isKnown: (fact: Fact) => boolean,
): Set<FactDifference> {
  const toTerms = (fact: Fact | Movement): Terms | null => {
    if (fact.kind === 'movement') return toMovementTerms(findShiftNumber(shop, fact), fact.value.direction, fact.value);
    return fact.kind === 'hold' && fact.value !== null && !isKnown(fact) ? toHoldTerms(fact.event, fact.value) : null;
  };
  // A recovery may have committed a movement that the other log has too. That is no repetition of another.
  const shared = new Set(log.movements.map(({ fact }) => fact.requestId));
  const unpaired = new Set(own.terms.filter(({ id }) => !shared.has(id)));
  const candidates = differences.flatMap((difference) => {
    const terms = difference.verdict === 'entered' || difference.verdict === 'final' ? toTerms(difference.fact) : null;
    return terms === null ? [] : { difference, ...terms };
  });
  const repeated = new Set<FactDifference>();
  for (const needsDetail of [true, false])
    for (const { difference, key, detail } of candidates.filter((candidate) => !repeated.has(candidate.difference))) {
      const twin = [...unpaired].find((terms) => terms.key === key && (!needsDetail || terms.detail === detail));
      if (twin !== undefined && unpaired.delete(twin)) repeated.add(difference);
    }
  return repeated;
}

/** Says why a fact that `findRepeated` has found is left out unless the manager takes it. */
export function explainRepeat({ kind }: Fact | Movement): LocalizedMessage {
  return localized(kind === 'hold' ? 'lost_hold_again' : 'lost_cash_again');
}

/**
 * Names the handed-in sales that the site has made again: with as many tickets for the same events, and the same name, check or payer. Both count,
 * because either may have tickets that a customer holds.
 */
export function describeRepeatedSales(own: OwnEntries, log: HandedInLog, commonSlot: number, shop: ShopReader): LocalizedMessage[] {
  const unpaired = own.sales.flatMap((id) => {
    const sale = shop.sales.find(id);
    if (sale?.status !== 'live') return [];
    return { id, row: sale.row, keys: listSaleKeys({ ...sale, items: toSoldItems(sale) }) };
  });
  if (unpaired.length === 0) return [];
  const byKey = new Map(unpaired.flatMap((sale) => sale.keys.map((key) => [key, sale] as const)));
  const notes = log.sales.flatMap(({ sale, history }) => {
    const twin = listSaleKeys(sale).flatMap((key) => byKey.get(key) ?? [])[0];
    if (twin === undefined || history.reversals.length > 0) return [];
    const known = shop.sales.findReported(sale);
    if (known !== null && (known.slot <= commonSlot || known.row === twin.row || known.status !== 'live')) return [];
    for (const key of twin.keys) byKey.delete(key);
    return localized('lost_sale_pair', sale.sale, twin.id, findSaleName(sale) ?? sale.payment.reference!);
  });
  return limitNotes(localized('lost_sold_again'), notes);
}

type SaleTerms = SaleExtras & { readonly payment: { readonly reference?: string | undefined }; readonly items: readonly TicketNumbers[] };

function listSaleKeys(sale: SaleTerms): string[] {
  const names = [findSaleName(sale), sale.payment.reference].filter((name) => name !== undefined);
  if (names.length === 0) return [];
  const events = sale.items.flatMap(({ event, tickets }) => tickets.map(() => event)).sort();
  return names.map((name) => `${toFirstLastKey(name)} ${events}`);
}
