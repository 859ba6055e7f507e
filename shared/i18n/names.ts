// A message carries ids, because the client's user types them. The window shows the names instead.

import { findName } from '../api/orderText';
import type { LocalizedMessage, MessageCode } from './messages';

type Named = readonly { readonly id: string; readonly name: string }[];

/** All that has both an id and a name. */
export type SiteNames = Readonly<Record<'events' | 'clerks' | 'packages' | 'lists', Named>>;

export const NO_NAMES: SiteNames = { events: [], clerks: [], packages: [], lists: [] };

/** The values of messages that are ids, by their position. A value may be several ids, with commas between them. */
export const ID_VALUES: { readonly [C in MessageCode]?: Readonly<Record<number, keyof SiteNames>> } = {
  categories_full: { 0: 'events' },
  clerk_exists: { 0: 'clerks' },
  event_exists: { 0: 'events' },
  group_which_event: { 1: 'events' },
  last_manager: { 0: 'clerks' },
  lost_edit: { 3: 'clerks' },
  lost_payment: { 4: 'clerks' },
  lost_reserve: { 2: 'events' },
  lost_reserve_to_keep: { 2: 'events' },
  lost_reserve_withheld: { 2: 'events' },
  may_not_allow: { 0: 'clerks' },
  not_of_sale: { 2: 'events' },
  note_admitted_invalid: { 1: 'events' },
  note_admitted_twice: { 1: 'events' },
  note_capacity_raised: { 1: 'events' },
  note_event_cancelled: { 1: 'events' },
  note_event_closed: { 1: 'events' },
  note_event_lost: { 1: 'events' },
  note_guest_invalid: { 0: 'lists', 1: 'events' },
  note_guest_twice: { 0: 'lists', 1: 'events' },
  note_holds_short: { 1: 'events' },
  note_quota_exceeded: { 1: 'events' },
  note_sold_twice: { 1: 'events' },
  package_exists: { 0: 'packages' },
  undo_other: { 0: 'clerks' },
  unknown_category: { 0: 'events' },
  withheld_lacks: { 1: 'events' },
  write_off_asks: { 0: 'events' },
  write_off_only_frees: { 0: 'events' },
};

/** Replaces the ids in a message, and in the messages that it quotes, by names. An id that has no name stays. */
export function nameIds({ code, values }: LocalizedMessage, names: SiteNames): LocalizedMessage {
  const name = (value: unknown, position: number) => {
    if (isMessage(value)) return nameIds(value, names);
    const kind = ID_VALUES[code]?.[position];
    return kind === undefined || typeof value !== 'string' ? value : value.replace(/[^, ]+/g, (id) => findName(names[kind], id));
  };
  return { code, values: values.map(name) };
}

function isMessage(value: unknown): value is LocalizedMessage {
  return typeof value === 'object' && value !== null && 'code' in value && 'values' in value;
}
