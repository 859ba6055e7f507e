// This file imports no schemas, because the page loads it at start-up.

import type { FrozenView, ReconciliationNote, ReserveView, TicketNumbers } from '../domain/reserves/reserves';
import { formatClockTime, formatDateTime, NO_SITE, type TimeFormat } from './formatters';
import { type LocalizedMessage, localized } from './messages';
import { formatId, formatTicketRanges } from './ticketText';

/** Converts a note about an offline sale or scan to a message. Without `site`, scan times are shown in UTC. */
export function describeReconciliationNote(note: ReconciliationNote, site: TimeFormat = NO_SITE): LocalizedMessage {
  const formatTime = ({ at }: { at: number }) => formatDateTime(at, 'timeWithSeconds', site);
  switch (note.kind) {
    case 'sold_twice':
      return localized('note_sold_twice', note.number, note.event, note.sale, note.other);
    case 'repeated':
      return localized('note_repeated', note.sale, note.other);
    case 'replaced':
      return localized('note_replaced', note.sale, note.other);
    case 'request_cancelled':
      return localized('note_request_cancelled', note.sale);
    case 'price_changed':
      return localized('note_price_changed', note.sale);
    case 'shift_closed':
      return localized('note_shift_closed', note.sale);
    case 'event_cancelled':
      return localized('note_event_cancelled', note.sale, note.event);
    case 'event_closed':
      return localized('note_event_closed', note.sale, note.event);
    case 'quota_exceeded':
      return localized('note_quota_exceeded', note.sale, note.event);
    case 'holds_short':
      return localized('note_holds_short', note.sale, note.event);
    case 'capacity_raised':
      return localized('note_capacity_raised', note.sale, note.event);
    case 'clerk_disabled':
      return localized('note_clerk_disabled', note.sale);
    case 'clock_wrong':
      return localized('note_clock_wrong', note.sale);
    case 'admitted_twice': {
      const [first, second] = note.scan.at < note.otherScan.at ? [note.scan, note.otherScan] : [note.otherScan, note.scan];
      const scans = [first.kiosk, formatTime(first), second.kiosk, formatTime(second)] as const;
      if (note.sale === undefined) return localized('note_guest_twice', note.list!, note.event, ...scans);
      return localized('note_admitted_twice', note.number, note.event, note.sale, ...scans);
    }
    case 'admitted_invalid':
      if (note.sale === undefined) return localized('note_guest_invalid', note.list!, note.event, note.scan.kiosk, formatTime(note.scan));
      return localized('note_admitted_invalid', note.number, note.event, note.sale, note.scan.kiosk, formatTime(note.scan));
    case 'event_lost':
      return localized('note_event_lost', note.sale, note.event);
  }
}

/** Formats ticket numbers as "<count> of <event id> (<ranges>)" for each event. */
export function formatTicketNumbers(items: readonly TicketNumbers[]): string {
  return items.map(({ event, tickets }) => `${tickets.length} of ${event} (${formatTicketRanges(tickets)})`).join(', ') || 'nothing';
}

const STATE_SUFFIXES: Readonly<Record<ReserveView['state'], string>> = {
  open: '',
  lost: ', lost',
  written_off: ', written off',
  stolen: ', stolen',
};

/** Formats a reserve as a line of `show` or `status`. */
export function formatReserve({ id, kiosk, since, state, items, isHandedIn }: ReserveView, site: TimeFormat): string {
  return `reserve ${formatId(id)}: kiosk ${kiosk} holds ${formatTicketNumbers(items)} since ${formatClockTime(since, site)}${STATE_SUFFIXES[state]}${isHandedIn ? ', sales handed in' : ''}`;
}

/** Formats what a recovery has held back as a line of `show` or `status`. */
export function formatFrozen({ id, since, state, items, isHandedIn }: FrozenView, site: TimeFormat): string {
  const numbers = items
    .map((item) => `${item.n} of ${item.event} (${formatSpan(item)}${item.downward ? ', highest first' : ''})`)
    .join(', ');
  return `reserve ${formatId(id)}: a recovery holds back ${numbers} since ${formatClockTime(since, site)}${STATE_SUFFIXES[state]}${isHandedIn ? ', sales handed in' : ''}`;
}

/** Formats the span of held-back numbers, for example "6-30". */
export function formatSpan({ first, last }: FrozenView['items'][number]): string {
  return first === last ? String(first) : `${first}-${last}`;
}
