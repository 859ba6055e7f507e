import { z } from 'zod';
import type { KioskId, Slot } from '../../ballot';
import { type CommandDefinition, declareResponse } from '../definition';
import { countSchema } from '../fields.format';
import type { Role } from './status';

const requestSchema = z.strictObject({
  op: z.literal('trace'),
  /** Asks only for the events after the one with this `seq`. */
  after: countSchema.optional(),
  /** Makes the client print new events as they happen. The kiosk ignores this field. */
  watch: z.literal(true).optional(),
  /** Makes the client or the console print JSON. The kiosk ignores this field. */
  json: z.literal(true).optional(),
});

export type TraceRequest = z.infer<typeof requestSchema>;

/** The first and the last of some slots. */
export type SlotRange = readonly [Slot, Slot];

/** What a row of the log leads to: its slots, or the election of a ballot such as "2.0.1". */
export type TraceTopic = SlotRange | string;

/** The types of the messages of Paxos, and `forward`, which takes a request to the leader. */
export type MessageType =
  | 'prepare'
  | 'promise'
  | 'accept'
  | 'accepted'
  | 'reject'
  | 'commit'
  | 'hand-over'
  | 'barrier'
  | 'barrier-ack'
  | 'log-request'
  | 'log-page'
  | 'snapshot-request'
  | 'snapshot-page'
  | 'read'
  | 'read-index'
  | 'sign'
  | 'ping'
  | 'pong'
  | 'forward';

/** A message that this kiosk has sent or received. */
export interface MessageEvent {
  readonly kind: 'message';
  readonly from: KioskId;
  readonly to: KioskId;
  readonly type: MessageType;
  readonly ballot?: string;
  /** The slots that the message is about. For a Commit, these are the slots that it is the first to announce to its receiver. */
  readonly slots?: SlotRange;
  /** Set for a heartbeat that got no response in time. */
  readonly isMissed?: true;
}

/** This kiosk has found out that slots are chosen. */
export interface ChosenEvent {
  readonly kind: 'chosen';
  readonly slots: SlotRange;
  /** The kiosk that proposed the last of the slots, or null if they came in a snapshot. */
  readonly leader: KioskId | null;
  /** The kiosks whose votes for the last slot this kiosk had seen by then. Only the leader and a buyer see those of others. */
  readonly voters: readonly KioskId[];
  /** Set if this kiosk is a follower, and has counted a majority of the votes itself. */
  readonly isCounted?: true;
  /** How many members decide the last slot. */
  readonly memberCount: number;
  readonly hasSale: boolean;
  /** Set if one of the slots has a new list of members. */
  readonly change?: { readonly slot: Slot; readonly members: readonly KioskId[] };
  /** Set if this kiosk had seen the value of one of the slots in an earlier ballot: a new leader has finished it. */
  readonly finished?: { readonly slot: Slot; readonly isSale: boolean };
}

/** A link of this kiosk has opened or closed. */
export interface LinkEvent {
  readonly kind: 'connected' | 'disconnected';
  readonly peer: KioskId;
}

/** This kiosk has taken a new role. */
export interface RoleEvent {
  readonly kind: 'follower' | 'candidate' | 'leader';
  readonly ballot: string;
}

export type TraceEvent = (MessageEvent | ChosenEvent | LinkEvent | RoleEvent) & {
  /** Counts the events from 1, since the kiosk started. A jump means that events are left out. */
  readonly seq: number;
  /** The time by this kiosk's clock, in ms since 1970. */
  readonly at: number;
  /** Set if the event belongs to an election. Sales don't push such events out. */
  readonly isElection?: true;
  /** Set for a `sign`, and for a forward, an Accept or a `chosen` whose values nobody has asked for, such as no-ops and reserves. */
  readonly isHousekeeping?: true;
  /** The event's contents, in the words of the transcripts in main/paxos. */
  readonly text: string;
};

/** One of the last slots in this kiosk's log. */
export interface TracedSlot {
  readonly slot: Slot;
  /** The slot's value in a few words. */
  readonly text: string;
  readonly isSale: boolean;
  readonly isHousekeeping: boolean;
  /** If this is false, this kiosk has accepted the value, but does not know yet whether it is chosen. */
  readonly isChosen: boolean;
  /** The kiosks whose votes this kiosk has seen. */
  readonly voters: readonly KioskId[];
}

export interface TraceResponse {
  readonly ok: true;
  readonly op: 'trace';
  readonly kiosk: KioskId;
  /** When the kiosk started, in ms since 1970. The numbers of the events begin again with each start. */
  readonly startedAt: number;
  /** The site's time zone, in which the times are printed. */
  readonly timeZone: string;
  readonly role: Role;
  /** The highest ballot that this kiosk has promised. */
  readonly ballot: string;
  readonly slots: readonly TracedSlot[];
  /** The events that are still kept, oldest first. */
  readonly events: readonly TraceEvent[];
}

export const trace = {
  op: 'trace',
  permission: 'kiosks',
  requestSchema,
  response: declareResponse<TraceResponse>(),
} as const satisfies CommandDefinition;

export type TraceEventName = MessageType | Exclude<TraceEvent['kind'], 'message'>;
