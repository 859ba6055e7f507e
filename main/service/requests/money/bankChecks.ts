import { type Refusal, refusalFactory } from '../../../../shared/api/responses';
import { messageFields } from '../../../../shared/i18n/messages';
import { parseId } from '../../../../shared/i18n/ticketText';
import { listChecks, type ShopReader } from '../../../core/tickets';

interface Count {
  readonly shift: number;
  /** Each is a sale or a check's number. */
  readonly checks?: readonly string[] | undefined;
}

/** Returns the `checks` field of a closing or a recount, or a refusal. Two checks may have one number, which is then named twice. */
export function resolveChecks(shop: ShopReader, { shift, checks: names }: Count, op: string, id: string): { checks?: string[] } | Refusal {
  const view = shop.shifts.view(shift);
  const left = view === null ? [] : listChecks(shop, view);
  const refuse = refusalFactory(op, id);
  if (names === undefined) {
    // Leaving them out would make them all short.
    const isForgotten = op === 'shift' && view?.closed === null && left.length > 0;
    return isForgotten ? refuse('not_allowed', messageFields('checks_not_ticked', left.map(({ reference }) => reference).join(', '))) : {};
  }
  if (view === null || (left.length === 0 && names.length === 0)) return {};
  const checks: string[] = [];
  for (const name of names) {
    const check =
      left.find(({ sale }) => sale === name) ??
      left.find(({ reference }) => reference === name) ??
      left.find(({ sale }) => sale === parseId(name));
    if (check === undefined) return refuse('not_allowed', messageFields('unknown_check', name, shift));
    checks.push(check.sale);
    left.splice(left.indexOf(check), 1);
  }
  return { checks };
}
