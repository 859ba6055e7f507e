import { groupChecks } from '../../../shared/domain/money/bankChecks';
import {
  type DepositBook,
  type DepositChange,
  type DepositHead,
  type DepositShift,
  type MadeDeposit,
  SHIFTS_PER_DEPOSIT_MAX,
  sumAmounts,
} from '../../../shared/domain/money/deposit';
import type { ClosedShift } from '../../../shared/domain/money/shifts';
import { formatZNumber } from '../../../shared/i18n/ticketText';
import {
  listChecks,
  listUndeposited,
  type ShopReader,
  sumLateCash,
  summarizeDeposit,
  toDepositAmounts,
  toReferencedSale,
} from '../../core/tickets';
import { NoDrawer } from './noDrawer';

/** Lists the deposits, and what is in none. It reads only the shifts that wait, and those of a deposit that have changed since. */
export class DepositReports {
  private readonly noDrawer = new NoDrawer();

  constructor(private readonly getShop: () => ShopReader) {}

  /** @param limit how many of the latest deposits to list */
  async book(limit: number): Promise<DepositBook> {
    const noDrawer = this.getShop().deposits.isAsking ? null : await this.noDrawer.sum(this.getShop());
    const shop = this.getShop();
    const { all, isAsking, olderShifts } = shop.deposits;
    const numbers = isAsking ? [] : listUndeposited(shop);
    const views = numbers.slice(0, SHIFTS_PER_DEPOSIT_MAX).map((shift) => shop.shifts.view(shift) as ClosedShift);
    const checks = views.flatMap((view) => listChecks(shop, view));
    const closedAt = isAsking ? shop.shifts.listSpans().flatMap((span, index) => (index < olderShifts ? span.closedAt! : [])) : [];
    return {
      waiting: {
        shifts: views.map((view) => toDepositShift(view)),
        checks: checks.filter(({ isMissing }) => !isMissing),
        missingChecks: checks.filter(({ isMissing }) => isMissing),
        moreShifts: numbers.length - views.length,
      },
      noDrawer,
      older: isAsking ? { shifts: olderShifts, firstAt: closedAt[0]!, lastAt: closedAt.at(-1)! } : null,
      deposits: Array.from({ length: Math.min(limit, all.length) }, (_, index) => toHead(shop, all.length - index)),
      depositCount: all.length,
    };
  }

  /** Returns a deposit with its shifts and checks, or null. One for earlier shifts lists neither. */
  find(number: number): MadeDeposit | null {
    const shop = this.getShop();
    const record = shop.deposits.all[number - 1];
    if (record === undefined) return null;
    const parts = record.until === undefined ? record.shifts : [];
    const checks = record.checks.flatMap((id) => {
      const sale = shop.sales.find(id);
      return (sale && toReferencedSale(sale)) ?? [];
    });
    return {
      ...toHead(shop, number),
      shifts: parts.map((part) => ({ ...toDepositShift(shop.shifts.view(part.shift) as ClosedShift, part), isRecounted: false })),
      checks: groupChecks(checks).flatMap(({ sales }) => sales),
    };
  }

  /** Returns the slot up to which a deposit leaves no money outside the drawers, if it leaves none. An added amount stands for all of it. */
  async findCoveredSlot(hasAdded: boolean): Promise<number | undefined> {
    const { applied } = this.getShop();
    return hasAdded || (await this.noDrawer.sum(this.getShop())) === null ? applied : undefined;
  }
}

function toDepositShift(view: ClosedShift, amounts = toDepositAmounts(view)): DepositShift {
  const { shift, kiosk, clerk, closed } = view;
  const isRecounted = closed.recounts !== undefined;
  return { shift, kiosk, clerk, z: formatZNumber(closed), closedAt: closed.at, isRecounted, ...sumAmounts([amounts]) };
}

function toHead(shop: ShopReader, number: number): DepositHead {
  const { at, clerk, approver, bag, until, added, takenBack, shifts } = shop.deposits.all[number - 1]!;
  const recounted = new Set(shop.shifts.recounts.map(({ shift }) => shift));
  const changes = (takenBack ? [] : shifts)
    .filter(({ shift }) => recounted.has(shift) || shop.shifts.reportedSince.has(shift))
    .flatMap(({ shift, late = 0, ...amounts }): DepositChange[] => {
      const view = shop.shifts.view(shift) as ClosedShift;
      return [
        { shift, kind: 'recount', cents: sumAmounts([toDepositAmounts(view)]).total - sumAmounts([amounts]).total },
        { shift, kind: 'late', cents: sumLateCash(view) - late },
      ];
    })
    .filter(({ cents }) => cents !== 0);
  return { ...summarizeDeposit(shop, number), at, clerk, approver, bag, until, added, takenBack, changes };
}
