import { sumDeposit } from '../../../shared/api/deposit';
import type { CardTakings, DrawerFigures, DrawerPart, NoDrawerPart, Statement } from '../../../shared/api/drawers';
import type { SalesFigures } from '../../../shared/api/reports';
import { groupBy } from '../../../shared/domain/groupBy';
import { toShiftHeader } from '../../../shared/domain/money/shifts';
import { type ShopReader, spansRecovery } from '../../core/tickets';
import type { Takings } from './periodTakings';

/** Sales or a refund of the period, with the shift whose drawer has their cash. */
export interface PlacedTakings extends Takings {
  readonly shift: number | null;
  readonly isRefund: boolean;
}

function sum<Field extends string>(rows: readonly Readonly<Record<Field, number>>[], field: Field): number {
  return rows.reduce((total, row) => total + row[field], 0);
}

/**
 * Builds a period's statement from three sources that don't depend on each other: the rows of the period, the rows of its drawers that lie
 * outside it, and the Z reports. So what is left unexplained is a real disagreement.
 * @param drawers the sums of the shifts that were closed in the period
 * @param cashOutside for each of those shifts, its cash from before or after the period
 */
export function buildStatement(
  shop: ShopReader,
  totals: SalesFigures,
  takings: readonly PlacedTakings[],
  drawers: DrawerFigures,
  cashOutside: ReadonlyMap<number, number>,
): Statement {
  const toPart = (shift: number, cents: number): DrawerPart[] => {
    const view = cents === 0 ? null : shop.shifts.view(shift)!;
    return view === null
      ? []
      : [{ ...toShiftHeader(view), closedAt: view.closed?.at ?? null, spansRecovery: spansRecovery(shop, view), cents }];
  };
  const inOtherDrawers = takings.filter(({ shift }) => shift !== null && !cashOutside.has(shift));
  const countedElsewhere = groupBy(inOtherDrawers, ({ shift }) => shift)
    .flatMap((rows) => toPart(rows[0]!.shift!, -sum(rows, 'cash')))
    .sort((a, b) => a.shift - b.shift);
  const takenElsewhere = [...cashOutside].flatMap(([shift, cents]) => toPart(shift, cents));
  const inNoDrawer = takings.filter(({ shift, cash }) => shift === null && cash !== 0);
  inNoDrawer.sort((a, b) => a.day - b.day);
  const noDrawer = groupBy(inNoDrawer, ({ kiosk, isRefund }) => `${kiosk} ${isRefund}`)
    .map((rows): NoDrawerPart => {
      const { kiosk, isRefund, day } = rows[0]!;
      const clerks = [...new Set(rows.map(({ clerk }) => clerk))];
      return { kiosk, areRefunds: isRefund, clerks, days: [day, rows.at(-1)!.day], cents: -sum(rows, 'cash') };
    })
    .sort((a, b) => a.kiosk - b.kiosk);
  const steps = {
    revenue: totals.cents - totals.refundedCents,
    card: 0 - totals.card,
    check: 0 - totals.check,
    invoice: 0 - totals.invoice,
    rounding: totals.rounding,
    countedElsewhere: sum(countedElsewhere, 'cents'),
    takenElsewhere: sum(takenElsewhere, 'cents'),
    noDrawer: sum(noDrawer, 'cents'),
    cashIn: drawers.cashIn,
    cashOut: 0 - drawers.cashOut,
    drops: 0 - drawers.drops,
    // They have left the revenue above as checks, and are in `short` too.
    missingChecks: drawers.missingChecks,
    short: 0 - drawers.short,
    over: drawers.over,
  };
  const { cash: counted, drops: inSafe, checks, total: deposit } = sumDeposit(drawers);
  const unexplained = Object.values(steps).reduce((rest, cents) => rest - cents, counted);
  const lines = { ...steps, cash: totals.cash, unexplained, counted, inSafe, checks, deposit };
  return { lines, refundedCents: totals.refundedCents, countedElsewhere, takenElsewhere, noDrawer };
}

export function listCardTakings(takings: readonly PlacedTakings[]): CardTakings[] {
  const byCard = takings.filter(({ card }) => card !== 0);
  return groupBy(byCard, ({ day, kiosk, shift }) => `${day} ${kiosk} ${shift}`)
    .map((rows) => ({ day: rows[0]!.day, kiosk: rows[0]!.kiosk, shift: rows[0]!.shift, cents: sum(rows, 'card') }))
    .sort((a, b) => a.day - b.day || a.kiosk - b.kiosk || (a.shift ?? 0) - (b.shift ?? 0));
}
