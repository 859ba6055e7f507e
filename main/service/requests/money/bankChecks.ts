import { type Refusal, refusalFactory } from '../../../../shared/api/responses';
import { messageFields } from '../../../../shared/i18n/messages';
import { formatId, parseId } from '../../../../shared/i18n/ticketText';
import type { EngineReader } from '../../../core/engine';
import { listChecks } from '../../../core/tickets';

interface Count {
  readonly shift: number;
  /** Each is a sale or a check's number. */
  readonly checks?: readonly string[] | undefined;
}

/**
 * Returns the `checks` field of a closing or a recount, or a refusal. Each sale has its own tick, or a real check would cover a false one.
 * So a number must be named once for each of its sales.
 */
export function resolveChecks(
  engine: Pick<EngineReader, 'shop' | 'lookUp'>,
  { shift, checks: names }: Count,
  op: string,
  id: string,
): { checks?: string[] } | Refusal {
  const { shop } = engine;
  const view = shop.shifts.view(shift);
  const all = view === null ? [] : listChecks(shop, view);
  const left = [...all];
  const refuse = refusalFactory(op, id);
  if (names === undefined) {
    // Leaving them out would make them all short.
    const isForgotten = op === 'shift' && view?.closed === null && left.length > 0;
    return isForgotten ? refuse('not_allowed', messageFields('checks_not_ticked', left.map(({ reference }) => reference).join(', '))) : {};
  }
  if (view === null || (left.length === 0 && names.length === 0)) return {};
  const checks: string[] = [];
  const namedSales = names.map(parseId);
  for (const name of names) {
    const check =
      left.find(({ sale }) => sale === name) ??
      left.find(({ reference, sale }) => reference === name && !namedSales.includes(sale)) ??
      left.find(({ reference }) => reference === name) ??
      left.find(({ sale }) => sale === parseId(name));
    if (check === undefined) return refuse('not_allowed', messageFields('unknown_check', name, shift));
    checks.push(check.sale);
    left.splice(left.indexOf(check), 1);
  }
  const tooSeldom = left.find(({ reference }) => names.includes(reference));
  if (tooSeldom !== undefined && engine.lookUp(id).state !== 'decided') {
    const sales = all.filter(({ reference }) => reference === tooSeldom.reference).map(({ sale }) => formatId(sale));
    return refuse('not_allowed', messageFields('check_too_seldom', tooSeldom.reference, sales.join(',')));
  }
  return { checks };
}
