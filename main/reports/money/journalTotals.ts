import { type Takings, TENDERS, type TenderKind } from '../../../shared/domain/money/takings';
import type { JournalRow } from '../../../shared/reports/journal';
import type { ShopReader } from '../../core/tickets';
import { toReportedEvent } from '../gate/attendanceTotals';

type Sums = Record<'sold' | 'refunded', Record<TenderKind, number>>;

const createZeros = () => Object.fromEntries(TENDERS.map((tender) => [tender, 0])) as Record<TenderKind, number>;
const sortByKey = <V>(map: ReadonlyMap<number, V>) => [...map].sort(([a], [b]) => a - b);

/** Adds up a period's sales and refunds by day, event and kind of payment. */
export class JournalTotals {
  /** By the start of the day, and then by the index of the event. */
  private readonly days = new Map<number, Map<number, Sums>>();

  /** @param effect 1 to add a line of a sale, -1 to subtract it, or 'refund' to add a line of a refund */
  add(day: number, { event, takings }: { readonly event: number; readonly takings: Takings }, effect: 1 | -1 | 'refund'): void {
    const events = this.days.get(day) ?? this.days.set(day, new Map()).get(day)!;
    const sums = events.get(event) ?? events.set(event, { sold: createZeros(), refunded: createZeros() }).get(event)!;
    const [side, sign] = effect === 'refund' ? [sums.refunded, 1] : [sums.sold, effect];
    for (const tender of TENDERS) side[tender] += sign * takings[tender];
    side.cash -= sign * takings.rounding;
  }

  list({ inventory }: ShopReader): JournalRow[] {
    const events = inventory.pools.map(toReportedEvent);
    return sortByKey(this.days).flatMap(([day, ofDay]) =>
      sortByKey(ofDay).flatMap(([index, { sold, refunded }]) =>
        TENDERS.filter((tender) => sold[tender] !== 0 || refunded[tender] !== 0).map((tender) => ({
          day,
          event: events[index]!,
          tender,
          sold: sold[tender],
          refunded: refunded[tender],
        })),
      ),
    );
  }
}
