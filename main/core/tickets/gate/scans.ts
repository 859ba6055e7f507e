/**
 * Every entry, exit and undo that a gate has accepted. A cut-off gate reports its scans late, so the log's order is not the order in which
 * they happened. The functions below derive everything else from the scans of one ticket: who may enter, who is inside, and who came.
 */

import type { Slot } from '../../../../shared/ballot';
import type { GateAction } from '../../../../shared/commands/gate/admit.format';
import type { Admission } from '../../../../shared/domain/sales/sales';
import { RequestIndex } from '../collections/requestIndex';
import { RowReader, type Rows, RowWriter } from '../collections/rows';
import type { PoolReader } from '../events/pool';
import { RowIndex } from '../sales/rowIndex';

/** A ticket of a sale, or a code of a list, at one event. It has either `sale`, which is the id in its code, or `list`. */
export interface TicketId {
  readonly event: string;
  /** How often the event's used tickets had been made valid again. Each time, a ticket starts without scans. */
  readonly round: number;
  readonly sale?: string | undefined;
  readonly list?: string | undefined;
  readonly number: number;
}

export interface RecordedScan extends Admission {
  readonly action: GateAction;
  /** If the gate decided without the log, the last slot that it knew. It is null if the log decided. */
  readonly knownSlot: Slot | null;
  /** False if a cut-off gate has accepted a ticket that the log refuses, such as a refunded one. That scan only counts the person. */
  readonly isValid: boolean;
  /** Marks a counted entry, or the undo that moves one away; see `countedEntries.ts`. */
  readonly byCount?: true;
}

/** The `knownSlot` of a counted entry that was made with another ticket, or in another log. It knew none of its ticket's scans. */
export const NO_KNOWN_SLOT = 0;

const ACTIONS: readonly GateAction[] = ['in', 'out', 'undo'];
const FLAG_MANUAL = 1;
const FLAG_VALID = 2;
const FLAG_REPORTED = 4;
const FLAG_BY_COUNT = 8;
/** How many bytes lie between a row's key and its time: the action (1), the flags (1) and the slot (8). */
const TIME_OFFSET = 10;

/** The table of scans, in log order. Rows are only appended. */
export class Scans {
  private readonly index: RequestIndex;
  /** The scans by their time, and by the ids of their events. */
  readonly rowIndex = new RowIndex<string>();

  constructor(private readonly rows: Rows) {
    let event = '';
    this.index = new RequestIndex(rows.count);
    rows.forEach((row, view, start) => {
      // The key follows the byte with its length.
      this.index.addBytes(view, start + 1, view.getUint8(start), row);
      // Decoding each key would slow down the start. Most scans are for the same event as the one before.
      if (!isKeyOf(event, view, start + 1)) event = this.read(row).ticket.event;
      this.rowIndex.add(row, view.getFloat64(start + 1 + view.getUint8(start) + TIME_OFFSET), event);
    });
  }

  /** The number of rows. */
  get count(): number {
    return this.rows.count;
  }

  add(ticket: TicketId, { action, slot, at, kiosk, clerk, manual, knownSlot, isValid, byCount }: RecordedScan): void {
    const key = encodeTicketId(ticket);
    const flags =
      (manual ? FLAG_MANUAL : 0) | (isValid ? FLAG_VALID : 0) | (knownSlot === null ? 0 : FLAG_REPORTED) | (byCount ? FLAG_BY_COUNT : 0);
    const writer = new RowWriter().ascii(key).u8(ACTIONS.indexOf(action)).u8(flags).u53(slot).u53(at).u8(kiosk).text(clerk);
    if (knownSlot !== null) writer.u53(knownSlot);
    const row = writer.addTo(this.rows);
    this.index.add(key, row);
    this.rowIndex.add(row, at, ticket.event);
  }

  read(row: number): { readonly ticket: TicketId; readonly scan: RecordedScan } {
    const reader = new RowReader(this.rows.read(row));
    return { ticket: decodeTicketId(reader.ascii()), scan: readScan(reader) };
  }

  /** Returns a ticket's scans in log order. `end` leaves out that row and all later ones. */
  list(ticket: TicketId, end = this.rows.count): RecordedScan[] {
    const key = encodeTicketId(ticket);
    const found: { row: number; scan: RecordedScan }[] = [];
    this.index.find(key, (row) => {
      const reader = new RowReader(this.rows.read(row));
      if (row < end && reader.matchesAscii(key)) found.push({ row, scan: readScan(reader) });
      return false;
    });
    return found.sort((a, b) => a.row - b.row).map(({ scan }) => scan);
  }
}

function readScan(reader: RowReader): RecordedScan {
  const [action, flags, slot, at, kiosk, clerk] = [
    ACTIONS[reader.u8()]!,
    reader.u8(),
    reader.u53(),
    reader.u53(),
    reader.u8(),
    reader.text(),
  ];
  const knownSlot = flags & FLAG_REPORTED ? reader.u53() : null;
  return {
    action,
    slot,
    at,
    kiosk,
    clerk,
    ...(flags & FLAG_MANUAL && { manual: true as const }),
    knownSlot,
    isValid: (flags & FLAG_VALID) !== 0,
    ...(flags & FLAG_BY_COUNT && { byCount: true as const }),
  };
}

/** Returns a text that is the same for two ids only if they mean the same ticket. */
export function encodeTicketId({ event, round, sale = '', list = '', number }: TicketId): string {
  return `${event} ${round} ${sale} ${list} ${number}`;
}

/** Reports whether the result of `encodeTicketId` at `offset` is that of a ticket for `event`. */
function isKeyOf(event: string, view: DataView, offset: number): boolean {
  for (let index = 0; index < event.length; index += 1) if (view.getUint8(offset + index) !== event.charCodeAt(index)) return false;
  return view.getUint8(offset + event.length) === ' '.charCodeAt(0);
}

function decodeTicketId(key: string): TicketId {
  const [event = '', round, sale, list, number] = key.split(' ');
  return { event, round: Number(round), ...(sale ? { sale } : { list }), number: Number(number) };
}

/** Returns a ticket's id in the current round of its event. */
export function identifyTicket(pool: PoolReader, { sale, list, number }: Pick<TicketId, 'sale' | 'list' | 'number'>): TicketId {
  return { event: pool.spec.id, round: pool.revalidation?.round ?? 0, sale, list, number };
}

/** Takes a ticket's scans in log order, and returns its entries and exits in the order in which they happened, without undone entries. */
export function orderScans(scans: readonly RecordedScan[]): RecordedScan[] {
  const ordered: RecordedScan[] = [];
  for (const scan of scans) {
    const undone = scan.action !== 'undo' ? null : scan.byCount ? findCountedEntry(ordered) : findUndoneEntry(ordered, scan);
    if (undone !== null) ordered.splice(ordered.indexOf(undone), 1);
    else if (scan.action !== 'undo') ordered.splice(findPosition(ordered, scan), 0, scan);
  }
  return ordered;
}

/** Like `orderScans`, but only the scans that use the ticket up or let its holder return. */
export function orderValidScans(scans: readonly RecordedScan[]): RecordedScan[] {
  return orderScans(scans).filter(({ isValid }) => isValid);
}

/** Returns where a new scan belongs: after all that its gate knew of. Clocks decide only among the scans that it did not know. */
function findPosition(ordered: readonly RecordedScan[], scan: RecordedScan): number {
  // A counted entry that has moved here is the first, because it goes only to a ticket that has no entry, or begins with an exit.
  if (scan.byCount && scan.knownSlot === NO_KNOWN_SLOT) return 0;
  let position = ordered.findLastIndex((other) => isKnownTo(scan, other)) + 1;
  while (position < ordered.length && ordered[position]!.at <= scan.at) position += 1;
  return position;
}

/** Returns the entry that an undo takes back. It is null unless the last scan that its gate knew of is an entry. */
export function findUndoneEntry(ordered: readonly RecordedScan[], undo: RecordedScan): RecordedScan | null {
  // A cut-off gate takes its own scans for valid.
  const isOwn = ({ kiosk }: RecordedScan) => undo.knownSlot !== null && kiosk === undo.kiosk;
  const last = ordered.findLast((other) => isKnownTo(undo, other) && (other.isValid || isOwn(other)));
  return last?.action === 'in' ? last : null;
}

/** Returns the last counted entry that uses a ticket up, given its ordered scans. */
export function findCountedEntry(ordered: readonly RecordedScan[]): RecordedScan | null {
  return ordered.findLast(({ byCount, isValid }) => byCount && isValid) ?? null;
}

function isKnownTo({ knownSlot, kiosk }: RecordedScan, other: RecordedScan): boolean {
  return knownSlot === null || other.slot <= knownSlot || other.kiosk === kiosk;
}

/** Reports whether anybody has come in with a ticket, rightly or not. */
export function hasEntry(scans: readonly RecordedScan[]): boolean {
  return orderScans(scans).some(({ action }) => action === 'in');
}

/** Returns the last valid entry among a ticket's scans, or null if the ticket is unused. */
export function findLastEntry(scans: readonly RecordedScan[]): Admission | null {
  const entry = orderValidScans(scans).findLast(({ action }) => action === 'in');
  return entry === undefined ? null : toAdmission(entry);
}

/** Returns each two valid entries that follow one another, and so were two people. If guests may return, an exit separates them. */
export function listConflicts(scans: readonly RecordedScan[], { spec }: PoolReader): [RecordedScan, RecordedScan][] {
  const ordered = orderValidScans(scans).filter(({ action }) => action === 'in' || spec.reentry === true);
  return ordered.flatMap((scan, index) =>
    scan.action === 'in' && ordered[index - 1]?.action === 'in' ? [[ordered[index - 1]!, scan]] : [],
  );
}

export function toAdmission({ slot, at, kiosk, clerk, manual }: RecordedScan): Admission {
  return { slot, at, kiosk, clerk, ...(manual && { manual }) };
}

/**
 * Returns how many people are inside with one ticket, given its scans in log order. An exit may reach the log before its entry, and then
 * waits for a reported one. So once all gates have reported, the result is entries - exits - undos, whatever the clocks show. An exit of
 * somebody who never came in counts for nothing.
 */
export function countInside(scans: readonly RecordedScan[]): number {
  const standing = new Set(orderScans(scans));
  let [inside, waitingExits] = [0, 0];
  for (const { action, knownSlot } of scans.filter((scan) => standing.has(scan))) {
    if (action === 'out' && inside === 0) waitingExits += 1;
    else if (action === 'out') inside -= 1;
    else if (knownSlot !== null && waitingExits > 0) waitingExits -= 1;
    else inside += 1;
  }
  return inside;
}

/**
 * Returns the first entry of each person who came with one ticket, given its scans in log order. A return after an exit is no arrival.
 * @returns the `holder`, who has made a valid entry, and the `others`, whom a cut-off gate has let in with a copy or with an invalid ticket
 */
export function listArrivals(scans: readonly RecordedScan[]): { holder: RecordedScan | null; others: RecordedScan[] } {
  const others: RecordedScan[] = [];
  let holder: RecordedScan | null = null;
  let awayCount = 0;
  for (const scan of orderScans(scans)) {
    if (scan.action === 'out') awayCount = Math.min(awayCount + 1, others.length + (holder === null ? 0 : 1));
    else if (awayCount > 0) {
      awayCount -= 1;
      // The guest's first entry was reported only after a refund.
      if (holder === null && scan.isValid) holder = others.shift()!;
    } else if (holder === null && scan.isValid) holder = scan;
    else others.push(scan);
  }
  return { holder, others };
}
