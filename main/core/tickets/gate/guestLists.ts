import { LIST_EXPIRY_MS } from '../../../../shared/constants';
import type { EventList } from '../../../../shared/domain/events/events';
import { isOver } from '../../../../shared/domain/events/eventTimes';
import { listEventIds } from '../../../../shared/domain/gate/listEvents';
import { type GuestList, LIST_DIGEST_LENGTH } from '../../../../shared/domain/gate/lists';
import { RequestIndex } from '../collections/requestIndex';
import { RowReader, type Rows, RowWriter } from '../collections/rows';
import type { InventoryReader } from '../events/state';

/**
 * A row has the list's position (2 bytes), the flags (1) and the digest, which follows the byte with its length. The row of an alias ends
 * with the number of its code (4).
 */
const FLAGS_OFFSET = 2;
const DIGEST_OFFSET = 4;
const FLAG_LISTED = 1;
const FLAG_STAGED = 2;
const FLAG_ALIAS = 4;

/**
 * The guest lists, and a table of the digests of their codes. A code's *number* is its row plus one, and stands for it in scans. It keeps
 * that number when it is removed or comes back. A list has one row for each code, however many events it has.
 * An *alias* is a second digest for a code: that of `S0041234`, after the list had it without its number format, as `41234`.
 */
export class GuestLists {
  private readonly lists: GuestList[];
  private readonly index = new RequestIndex();
  /** For each list, the numbers of all codes that it has ever had. */
  private readonly numbers: number[][];
  /** The row of each alias, by its code's number. */
  private readonly aliases = new Map<number, number>();

  constructor(
    lists: readonly GuestList[],
    private readonly rows: Rows,
  ) {
    this.lists = [...lists];
    this.numbers = lists.map(() => []);
    for (let row = 0; row < rows.count; row += 1) {
      const { view, start } = rows.read(row);
      const position = view.getUint16(start);
      if (lists[position]!.erased) continue;
      if (this.isAlias(row)) this.aliases.set(this.toNumber(row), row);
      else this.numbers[position]!.push(row + 1);
      this.index.addBytes(view, start + DIGEST_OFFSET, LIST_DIGEST_LENGTH, row);
    }
  }

  /** All lists, oldest first. An erased one stays, for its counts. */
  get all(): readonly GuestList[] {
    return this.lists;
  }

  /** The lists that are not erased. */
  get current(): readonly GuestList[] {
    return this.lists.filter(({ erased }) => !erased);
  }

  get(id: string): GuestList | undefined {
    return this.lists[this.findPosition(id)];
  }

  /** Returns the list with this name that is not erased. Case does not matter. */
  findByName(name: string): GuestList | undefined {
    return this.current.find((list) => toLowerCase(list.name) === toLowerCase(name));
  }

  /** Returns the lists of each event that has any, with that event's figures. */
  groupByEvent(): ReadonlyMap<string, EventList[]> {
    const byEvent = new Map<string, EventList[]>();
    for (const { id, name, events } of this.lists)
      for (const { event, count, places } of events) byEvent.set(event, [...(byEvent.get(event) ?? []), { id, name, count, places }]);
    return byEvent;
  }

  /** Adds a list, or replaces the one with its id. */
  set(list: GuestList): void {
    const position = this.findPosition(list.id);
    if (position === -1) this.numbers.push([]);
    this.lists[position === -1 ? this.lists.length : position] = list;
  }

  /** Returns the number of the code with this digest or alias, or null if the list has never had it. The list must not be erased. */
  findNumber(id: string, digest: string): number | null {
    const row = this.index.find(digest, (candidate) => {
      const reader = new RowReader(this.rows.read(candidate));
      return this.lists[reader.u16()]!.id === id && reader.skip(1).matchesAscii(digest);
    });
    return row === null ? null : this.toNumber(row);
  }

  /** Like `findNumber`, but gives a new code a number. That does not put it on the list. */
  ensureNumber(id: string, digest: string): number {
    return this.findNumber(id, digest) ?? this.addCode(this.findPosition(id), digest);
  }

  /** Lets `alias` stand for the code with this digest, unless the list knows it already. */
  addAlias(id: string, digest: string, alias: string): void {
    const number = this.ensureNumber(id, digest);
    if (this.findNumber(id, alias) !== null) return;
    const row = new RowWriter().u16(this.findPosition(id)).u8(FLAG_ALIAS).ascii(alias).u32(number).addTo(this.rows);
    this.index.add(alias, row);
    this.aliases.set(number, row);
  }

  findAlias(number: number): string | null {
    const row = this.aliases.get(number);
    return row === undefined ? null : this.readDigest(row + 1);
  }

  readDigest(number: number): string {
    return new RowReader(this.rows.read(number - 1)).skip(DIGEST_OFFSET - 1).ascii();
  }

  /** Reports whether a number stands for a code that this list has, or has had. */
  hasNumber(id: string, number: number): boolean {
    return number <= this.rows.count && !this.isAlias(number - 1) && this.lists[new RowReader(this.rows.read(number - 1)).u16()]!.id === id;
  }

  /** Returns the numbers of all codes that a list has ever had. The list must not be erased. */
  listNumbers(id: string): readonly number[] {
    return this.numbers[this.findPosition(id)]!;
  }

  isListed(number: number): boolean {
    return (this.readFlags(number) & FLAG_LISTED) !== 0;
  }

  setListed(number: number, isListed: boolean): void {
    this.writeFlags(number, (this.readFlags(number) & FLAG_STAGED) | (isListed ? FLAG_LISTED : 0));
  }

  isStaged(number: number): boolean {
    return (this.readFlags(number) & FLAG_STAGED) !== 0;
  }

  /** Adds digests to a list's draft, and returns how many of them it lacked. */
  stage(id: string, digests: readonly string[]): number {
    let count = 0;
    for (const digest of digests) {
      const number = this.ensureNumber(id, digest);
      if (!this.isStaged(number)) count += 1;
      this.writeFlags(number, this.readFlags(number) | FLAG_STAGED);
    }
    return count;
  }

  discardDraft(id: string): void {
    for (const number of this.listNumbers(id)) this.writeFlags(number, this.readFlags(number) & FLAG_LISTED);
  }

  /** Replaces a list's codes with those of its draft, and returns how many were removed. */
  commitDraft(id: string): number {
    let removed = 0;
    for (const number of this.listNumbers(id)) {
      const flags = this.readFlags(number);
      if (flags === FLAG_LISTED) removed += 1;
      this.writeFlags(number, flags & FLAG_STAGED ? FLAG_LISTED : 0);
    }
    return removed;
  }

  private addCode(position: number, digest: string): number {
    const row = new RowWriter().u16(position).u8(0).ascii(digest).addTo(this.rows);
    this.index.add(digest, row);
    this.numbers[position]!.push(row + 1);
    return row + 1;
  }

  private isAlias(row: number): boolean {
    return (this.readFlags(row + 1) & FLAG_ALIAS) !== 0;
  }

  private toNumber(row: number): number {
    return this.isAlias(row) ? new RowReader(this.rows.read(row)).skip(DIGEST_OFFSET + LIST_DIGEST_LENGTH).u32() : row + 1;
  }

  private findPosition(id: string): number {
    return this.lists.findIndex((list) => list.id === id);
  }

  private readFlags(number: number): number {
    const { view, start } = this.rows.read(number - 1);
    return view.getUint8(start + FLAGS_OFFSET);
  }

  private writeFlags(number: number, flags: number): void {
    if (flags !== this.readFlags(number)) this.rows.setByte(number - 1, FLAGS_OFFSET, flags);
  }
}

/** Matches no capital letter of Unicode 15.1, and every one that was added later. */
const UNSETTLED_CHARACTER =
  /[^\0-\u1c88\u1c90-\ua7ca\ua7d0\ua7d6\ua7d8\ua7f5\uff21-\uff3a\u{10400}-\u{10595}\u{10c80}-\u{10cb2}\u{118a0}-\u{118bf}\u{16e40}-\u{16e5f}\u{1e900}-\u{1e921}]/gu;

/** Unlike the runtime's own, this leaves the newer capitals as they are, because another kiosk's runtime may not know them. */
function toLowerCase(text: string): string {
  const newCapitals = [...text.matchAll(UNSETTLED_CHARACTER)].filter(([character]) => character !== character.toLowerCase());
  let [result, start] = ['', 0];
  for (const { 0: capital, index } of newCapitals) {
    result += text.slice(start, index).toLowerCase() + capital;
    start = index + capital.length;
  }
  return result + text.slice(start).toLowerCase();
}

export { listEventIds };

/** Reports whether all of a list's events were over `LIST_EXPIRY_MS` before `now`, which is in ms since 1970. */
export function isListExpired(list: GuestList, inventory: InventoryReader, now: number): boolean {
  return listEventIds(list).every((event) => {
    const { spec, isPostponed } = inventory.get(event)!;
    return !isPostponed && isOver(spec, now - LIST_EXPIRY_MS);
  });
}
