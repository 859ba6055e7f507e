/** Takes the numbers off sale that a handed-in log may have sold, and whose sales are not entered. */
import type { WithholdAction } from '../../../../shared/commands/reserves/withhold.format';
import { groupBy } from '../../../../shared/domain/groupBy';
import { splitId } from '../../../../shared/domain/ids';
import type { TicketNumbers } from '../../../../shared/domain/reserves/reserves';
import type { Doubt } from '../../../../shared/domain/reserves/withheld';
import { planWithholding, type ShopReader } from '../../../core/tickets';
import { expandRange } from '../../../core/tickets/collections/ranges';
import { canonicalJson } from '../../../lib/hash';
import type { HandedInLog } from '../handIn';
import type { Plan } from '../plan';
import { findMissingReserves } from './reserves';

/**
 * Returns the actions for what is not withheld yet.
 * @param commonSlot what the other log has withheld up to here, this one has too, unless a manager has released it
 */
export async function planDoubts(shop: ShopReader, plan: Plan, log: HandedInLog | null, commonSlot: number): Promise<WithholdAction[]> {
  const sales = [...plan.uncertain.filter(({ isNew }) => isNew), ...plan.lost, ...plan.renumbered];
  const doubts: { readonly doubt: Doubt; readonly items: readonly TicketNumbers[] }[] = [
    ...sales.map(({ sale: { kiosk, items } }) => ({ doubt: { kind: 'uncertain', kiosk } as const, items })),
    ...(await findMissingReserves(shop, log)).map(({ id, kiosk, event, numbers }) => ({
      doubt: { kind: 'reserve', kiosk, reserve: id } as const,
      items: [{ event, tickets: numbers }],
    })),
    ...(log?.withheld ?? [])
      .filter(({ id }) => splitId(id).slot > commonSlot)
      .map(({ doubt, event, ranges }) => ({ doubt, items: [{ event, tickets: ranges.flatMap(expandRange) }] })),
  ];
  return groupBy(doubts, ({ doubt }) => canonicalJson(doubt)).flatMap((group) =>
    planWithholding(
      shop,
      group[0]!.doubt,
      group.flatMap(({ items }) => items),
    ),
  );
}
