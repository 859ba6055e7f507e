import type { Doubt, WithheldRecord, WithheldState, WithheldView } from '../../../../shared/domain/reserves/withheld';
import { canonicalJson } from '../../../lib/hash';
import { countNumbers, hasNumber, intersectRanges, joinRanges, type Range, removeRange, subtractRanges } from '../collections/ranges';

/** An outvoted kiosk withholds at most one in so many of an event's free seats, because a thief may have deceived it. */
const UNCONFIRMED_SHARE = 10;

/**
 * The numbers of one event that are in doubt, because a sale that the log lacks may have them. A number stays where it is: sold, lent or held
 * back by a recovery. It only never becomes free, which `Pool` sees to. Gates know nothing of this, so it admits nobody.
 */
export class Withheld {
  /** The numbers of all records. */
  numbers: readonly Range[] = [];
  private records: readonly WithheldRecord[] = [];
  private offSale: readonly Range[];

  constructor({ records, offSale }: WithheldState = { records: [], offSale: [] }) {
    this.offSale = offSale;
    this.setRecords(records);
  }

  has(number: number): boolean {
    return hasNumber(this.numbers, number);
  }

  /** Reports whether a number is withheld or proposed. */
  isNamed(number: number): boolean {
    return this.has(number) || this.records.some(({ proposed }) => hasNumber(proposed, number));
  }

  /** Returns a record that still has numbers, withheld or proposed. */
  get(id: string): WithheldRecord | undefined {
    return this.records.find((record) => record.id === id && isOpen(record));
  }

  /** Leaves out the numbers that were named for the same reason before. */
  listNew(doubt: Doubt, ranges: readonly Range[]): Range[] {
    const same = this.records.filter((record) => canonicalJson(record.doubt) === canonicalJson(doubt));
    const named = same.flatMap(({ numbers, proposed, released }) => [...numbers, ...proposed, ...released]);
    return subtractRanges(joinRanges(ranges), joinRanges(named));
  }

  /** Returns how many more numbers outvoted kiosks may withhold without a manager, all of them together, if `remaining` are for sale. */
  countRoom(remaining: number): number {
    const unconfirmed = this.records.filter(({ doubt, isConfirmed }) => doubt.kind === 'outvoted' && !isConfirmed);
    const taken = joinRanges(unconfirmed.flatMap(({ numbers }) => numbers));
    const seats = remaining + countNumbers(intersectRanges(taken, this.offSale));
    return Math.max(0, Math.floor(seats / UNCONFIRMED_SHARE) - countNumbers(taken));
  }

  add(record: WithheldRecord): void {
    this.setRecords([...this.records, record]);
  }

  confirm(record: WithheldRecord): void {
    this.replace(record, { numbers: joinRanges([...record.numbers, ...record.proposed]), proposed: [], isConfirmed: true });
  }

  /** Ends a record's doubt about these numbers. Another record may still have them. */
  release(record: WithheldRecord, ranges: readonly Range[]): void {
    const released = record.doubt.kind === 'outvoted' ? joinRanges([...record.released, ...ranges]) : [];
    this.replace(record, { numbers: subtractRanges(record.numbers, ranges), proposed: subtractRanges(record.proposed, ranges), released });
  }

  /** Ends every doubt about a number. Returns true if it was off sale only because of them. */
  onSaleArrived(number: number): boolean {
    const wasOffSale = hasNumber(this.offSale, number);
    // This runs for each ticket of a hand-in, so it does not sort or rebuild the ranges.
    const omit = (ranges: readonly Range[]) => {
      const rest = [...ranges];
      removeRange(rest, number, number);
      return rest;
    };
    this.offSale = omit(this.offSale);
    this.numbers = omit(this.numbers);
    this.records = this.records
      .map((record) => ({ ...record, numbers: omit(record.numbers), proposed: omit(record.proposed) }))
      .filter(isKept);
    return wasOffSale;
  }

  /** Takes over numbers from the pool. Returns how many of them it did not have, because an impossible sale can return one twice. */
  addOffSale(ranges: readonly Range[]): number {
    const before = countNumbers(this.offSale);
    this.offSale = joinRanges([...this.offSale, ...ranges]);
    return countNumbers(this.offSale) - before;
  }

  /** Gives up the numbers that are off sale, and no longer in doubt. */
  takeReleased(): Range[] {
    const released = subtractRanges(this.offSale, this.numbers);
    this.offSale = intersectRanges(this.offSale, this.numbers);
    return released;
  }

  view(): { readonly withheld?: readonly WithheldView[] } {
    const withheld = this.records
      .filter(isOpen)
      .map(({ id, since, doubt, numbers, proposed }) => ({ id, since, doubt, numbers, proposed }));
    return withheld.length === 0 ? {} : { withheld };
  }

  state(): { readonly withheld?: WithheldState } {
    return this.records.length === 0 ? {} : { withheld: { records: this.records, offSale: this.offSale } };
  }

  private replace(record: WithheldRecord, fields: Partial<WithheldRecord>): void {
    this.setRecords(this.records.map((other) => (other === record ? { ...record, ...fields } : other)));
  }

  private setRecords(records: readonly WithheldRecord[]): void {
    this.records = records.filter(isKept);
    this.numbers = joinRanges(this.records.flatMap(({ numbers }) => numbers));
  }
}

function isOpen({ numbers, proposed }: WithheldRecord): boolean {
  return numbers.length + proposed.length > 0;
}

function isKept(record: WithheldRecord): boolean {
  return isOpen(record) || record.released.length > 0;
}
