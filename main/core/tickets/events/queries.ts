import type { BuyItem } from '../../../../shared/commands/sales/buy.format';
import type { EventState } from '../../../../shared/domain/events/events';
import type { MessageFields } from '../../../../shared/i18n/messages';
import type { StateReader } from '../handler';
import { unknownCategoryMessage, unknownEventMessage } from '../refusals';

/** Returns all events as screens and clients see them, with their guest lists. */
export function listEvents({ inventory, lists }: StateReader): readonly EventState[] {
  const listsByEvent = lists.groupByEvent();
  return inventory.pools.map((pool) => {
    const own = listsByEvent.get(pool.spec.id);
    return own === undefined ? pool.view() : { ...pool.view(), lists: own };
  });
}

export interface RequestedItem {
  readonly n: number;
  readonly event?: string | undefined;
  readonly category?: string | undefined;
}

export type ResolvedItems =
  { readonly ok: true; readonly items: readonly BuyItem[] } | { readonly ok: false; readonly refusal: MessageFields };

/**
 * Fills in the default event and category wherever an item omits them. A retry resolves to the same items as the first attempt, even if
 * the defaults have changed since.
 * @param now the time in ms since 1970
 * @param originalItems the items of the first attempt, if this is a retry
 */
export function resolveItems(
  { inventory }: StateReader,
  items: readonly RequestedItem[],
  now: number,
  originalItems: readonly BuyItem[] | null,
): ResolvedItems {
  const resolved: BuyItem[] = [];
  for (const [index, { n, event, category }] of items.entries()) {
    const originalItem = originalItems?.length === items.length ? originalItems[index] : undefined;
    if (
      originalItem?.n === n &&
      (event ?? originalItem.event) === originalItem.event &&
      (category ?? originalItem.category) === originalItem.category
    ) {
      resolved.push(originalItem);
      continue;
    }
    const pool = event === undefined ? inventory.findDefaultPool(now) : inventory.get(event);
    if (pool === undefined) return { ok: false, refusal: unknownEventMessage(event ?? '', inventory.ids) };
    const categoryId = category ?? pool.categories[0]?.id;
    if (categoryId === undefined || pool.indexOf(categoryId) === -1)
      return { ok: false, refusal: unknownCategoryMessage(pool, categoryId ?? '') };
    resolved.push({ event: pool.spec.id, category: categoryId, n });
  }
  return { ok: true, items: resolved };
}
