/** What a sale or a refund moves, line by line. The Z reports, Reports and the audit all add up these amounts, and compute no others. */
import type { PaymentDetails } from '../../../../shared/domain/money/payment';
import { addTakings, allocatePayment, NO_TAKINGS, type Takings } from '../../../../shared/domain/money/takings';

/** The tickets of a sale that have one event and one price. `cents` is their total. */
interface Line {
  readonly tickets: number;
  readonly cents: number;
}

interface PaidSale<L extends Line> {
  readonly payment: Pick<PaymentDetails, 'kind' | 'given'>;
  readonly lines: readonly L[];
}

/** A line, and the money that was taken or paid back for it. */
export type Booking<L extends Line = Line> = L & { readonly takings: Takings };

export function bookSale<L extends Line>({ payment, lines }: PaidSale<L>, currency: string): Booking<L>[] {
  const takings = allocatePayment(payment, lines, currency);
  return lines.map((line, index) => ({ ...line, takings: takings[index]! }));
}

/**
 * Books the refund of some tickets, as the difference between the sale before and after it. So partial refunds add up to what was paid.
 * @param ticketIndexes the tickets to refund. They are indexed consecutively across all lines
 * @param earlierIndexes the tickets that were refunded before
 * @returns each line of the sale, reduced to the refunded tickets. `kept` is the number of tickets that the customer keeps
 */
export function bookRefund<L extends Line>(
  { payment, lines }: PaidSale<L>,
  ticketIndexes: readonly number[],
  earlierIndexes: readonly number[],
  currency: string,
): Booking<L & { readonly kept: number }>[] {
  const bookWithout = (indexes: readonly number[]) =>
    bookSale({ payment, lines: selectLines(lines, (index) => !indexes.includes(index)) }, currency);
  const [before, after] = [bookWithout(earlierIndexes), bookWithout([...earlierIndexes, ...ticketIndexes])];
  return selectLines(lines, (index) => ticketIndexes.includes(index)).map((line, index) => ({
    ...line,
    kept: after[index]!.tickets,
    takings: addTakings(before[index]!.takings, after[index]!.takings, -1),
  }));
}

export function sumTakings(bookings: readonly Booking[]): Takings {
  return bookings.reduce((sum, { takings }) => addTakings(sum, takings), NO_TAKINGS);
}

/** Reduces each line to the tickets for which `isSelected` is true. */
function selectLines<L extends Line>(lines: readonly L[], isSelected: (index: number) => boolean): L[] {
  let nextIndex = 0;
  return lines.map((line) => {
    const start = nextIndex;
    nextIndex += line.tickets;
    const count = Array.from({ length: line.tickets }, (_, index) => start + index).filter(isSelected).length;
    return { ...line, tickets: count, cents: count === 0 ? 0 : (line.cents / line.tickets) * count };
  });
}
