import type { Slot } from '../../../shared/ballot';
import type { CommandResult } from '../../../shared/commands/results.format';
import { appError } from '../../../shared/i18n/messages';
import type { Value } from '../formats/values';
import type { ShopState } from '../tickets';

/** Applies an entry. @throws AppError if that fails. It names the slot and the remedies, and its `cause` is the original error */
export function applyOrExplain(shop: ShopState, slot: Slot, value: Value): readonly CommandResult[] {
  try {
    return shop.apply(slot, value);
  } catch (cause) {
    throw Object.assign(appError('entry_failed', slot, (cause as Error).message), { cause });
  }
}
