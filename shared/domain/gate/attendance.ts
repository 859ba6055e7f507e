import type { KioskId } from '../../ballot';
import type { EventTimes } from '../events/eventTimes';

/** An event in a report. */
export interface ReportedEvent extends Pick<EventTimes, 'starts' | 'allDay' | 'postponed'> {
  readonly event: string;
  readonly name: string;
  readonly cancelled?: true;
}

/**
 * What a guest came with:
 * - `price`: a ticket at one price
 * - `list`: a code of one guest list
 * - `unreported`: a ticket whose offline sale is not in the log yet. The guest moves to its price once it is
 * - `conflict`: a copy or an invalid ticket, which a cut-off gate has accepted
 */
export type GuestKind = { readonly kind: 'price' | 'list'; readonly name: string } | { readonly kind: 'unreported' | 'conflict' };

export type KindAttendance = GuestKind & {
  /** How many valid tickets were sold, or how many codes are listed. It is null for the other kinds, and for an earlier day. */
  readonly issued: number | null;
  readonly admitted: number;
  /** How many of the admitted have had their tickets refunded since. Those tickets don't count as sold. */
  readonly admittedThenRefunded: number;
  /** Like `Attendance.noShows`. A list that is only counted has none, because nobody expects all of it to come. */
  readonly noShows: number | null;
};

/**
 * Who came to an event. Each person counts once, at their first entry, so `kinds`, `gates` and `quarters` each add up to `admitted`. If the
 * event's used tickets were made valid again, the time before that is an *earlier day*, which has an attendance of its own.
 */
export interface Attendance extends ReportedEvent {
  /** Set for an earlier day: the start of the quarter hour in which its first guest came, in ms since 1970. */
  readonly earlierDay?: number;
  /** The valid tickets, whenever they were sold, and the codes on the guest lists. These, and `inside`, are null for an earlier day. */
  readonly sold: number | null;
  readonly listed: number | null;
  readonly inside: number | null;
  readonly admitted: number;
  /** How many guests with a ticket, or a place from a list, have not come yet. It is null unless the event is under way. */
  readonly awaited: number | null;
  /** How many of them never came. It is null until the event is over, and if it was called off or nobody was scanned. */
  readonly noShows: number | null;
  /** The prices, then the lists, then the other kinds. A kind with nothing issued and nobody admitted is left out. */
  readonly kinds: readonly KindAttendance[];
  readonly gates: readonly { readonly kiosk: KioskId; readonly name: string; readonly admitted: number }[];
  /** The quarter hours in which somebody came, oldest first. `from` is in ms since 1970. */
  readonly quarters: readonly { readonly from: number; readonly admitted: number }[];
}

/** Part of each response to the client that counts guests. */
export interface MissingGates {
  /** The kiosks whose scans may be missing from the figures. Omitted if there are none. */
  readonly missingGates?: readonly KioskId[];
}

/** Returns the client's warning after `separator`, or an empty text if no gate is missing. */
export function formatMissingGates({ missingGates }: MissingGates, separator: string): string {
  if (missingGates === undefined) return '';
  return `${separator}${missingGates.length === 1 ? 'a gate is missing from the count: kiosk' : 'gates are missing from the count: kiosks'} ${missingGates.join(', ')}`;
}
