import { z } from 'zod';
import { PRINTER_STATES } from '../../shared/api/printing';
import { ballotSchema, incarnationSchema, kioskIdSchema, slotSchema } from '../../shared/ballot';
import { commandSchema } from '../../shared/commands';
import { requestIdSchema } from '../../shared/commands/fields';
import { PAGE_BYTES } from '../../shared/constants';
import { SNAPSHOT_PART_BYTES, SNAPSHOT_PART_KINDS } from './snapshot';
import { foundingSchema, valueSchema } from './values';

/** An accepted or chosen entry. */
export const entrySchema = z.strictObject({ slot: slotSchema, ballot: ballotSchema, value: valueSchema });
export type Entry = z.infer<typeof entrySchema>;

/** Enough for ten million sales. */
const SNAPSHOT_PARTS_MAX = 20_000;
const HISTORY_ENTRIES_MAX = 1_024;

/** A kiosk's status, sent in every heartbeat. */
const statusSchema = z.object({
  /** Its highest promise. */
  promised: ballotSchema,
  /** It leads or campaigns in that ballot. */
  claims: z.boolean(),
  /** It leads and takes new work. */
  serves: z.boolean(),
  /** It reaches a majority of the members, itself included. */
  connected: z.boolean(),
  /** It has a leader and wants no other ("happy" in Omni-Paxos). */
  content: z.boolean(),
  /** Time since somebody used the site, as far as this kiosk knows. */
  quietMs: z.int().min(0),
  /** Its chosen mark. */
  chosen: slotSchema,
  applied: slotSchema,
  /** Version of the commands that its log may contain. */
  version: z.int().min(0),
  /** Its history is complete from this slot on. */
  firstSlot: slotSchema,
  /** Its disk is too slow for a leader. */
  slow: z.boolean(),
  /** ms since 1970, by its machine's clock. */
  clock: z.int().min(0),
  /** By the clocks that it knows, its own is wrong. */
  wrongClock: z.boolean(),
  /** The kiosks that it reaches, for the screens. */
  reaches: z.array(kioskIdSchema).max(255).optional(),
  /** State hash at the newest applied multiple of HASH_INTERVAL. */
  hash: z.strictObject({ slot: slotSchema, hash: z.string().max(64) }).optional(),
});
export type PeerStatus = z.infer<typeof statusSchema>;

/**
 * All messages between kiosks. Each is idempotent. The certificate of the link identifies the sender. The phases are those of Lamport,
 * "Paxos Made Simple". For many slots see van Renesse and Altinbuken, "Paxos Made Moderately Complex". Heartbeats are as in Ng, Haridi
 * and Carbone, "Omni-Paxos" (EuroSys 23), section 5.
 */
export const messageSchema = z.discriminatedUnion('t', [
  /** Begins a heartbeat round. */
  z.object({ t: z.literal('ping'), round: z.int().min(0), status: statusSchema }),
  /** The answer to a ping. It proves that the link works both ways. */
  z.object({ t: z.literal('pong'), round: z.int().min(0), status: statusSchema }),
  /** Phase 1a for all slots from `from` on. */
  z.object({ t: z.literal('prepare'), ballot: ballotSchema, from: slotSchema }),
  /**
   * Phase 1b: the accepted entries from `from` on. Entries up to `chosen` are left out: they are chosen, and available as log pages.
   * If the page is full, `more` is the slot of the next one.
   */
  z.object({
    t: z.literal('promise'),
    ballot: ballotSchema,
    from: slotSchema,
    chosen: slotSchema,
    entries: z.array(entrySchema),
    more: slotSchema.optional(),
  }),
  /** Phase 2a for one or more slots, with the chosen mark. */
  z.object({
    t: z.literal('accept'),
    ballot: ballotSchema,
    chosen: slotSchema,
    entries: z.array(z.strictObject({ slot: slotSchema, value: valueSchema })).min(1),
  }),
  /** Phase 2b: the entries are durable at the sender. */
  z.object({ t: z.literal('accepted'), ballot: ballotSchema, slots: z.array(slotSchema).min(1) }),
  /** The sender has promised a higher ballot. */
  z.object({ t: z.literal('reject'), ballot: ballotSchema, promised: ballotSchema }),
  /** The leader of `ballot` says that everything up to `chosen` is chosen. */
  z.object({ t: z.literal('commit'), ballot: ballotSchema, chosen: slotSchema }),
  /** Asks a new member to hold everything up to `slot` durably as chosen. The answer is `held`. */
  z.object({ t: z.literal('hold'), ballot: ballotSchema, slot: slotSchema }),
  z.object({ t: z.literal('held'), ballot: ballotSchema, slot: slotSchema }),
  /** Asks for chosen entries from a slot on, about this many bytes. */
  z.object({ t: z.literal('log-request'), from: slotSchema, bytes: z.int().min(1).max(PAGE_BYTES) }),
  /** Consecutive chosen entries, with the sender's chosen mark. If only a snapshot has them, `base` is its slot and there are none. */
  z.object({
    t: z.literal('log-page'),
    entries: z.array(entrySchema),
    chosen: slotSchema,
    base: slotSchema.optional(),
    /** Identifies the sender's log. Each recovery begins another one. */
    generation: z.int().min(1),
    recovery: z.string().max(80),
  }),
  /** Asks for a piece of a snapshot's part. Slot 0 stands for the newest snapshot. Parts and bytes count from 0. */
  z.object({
    t: z.literal('snapshot-request'),
    slot: slotSchema,
    part: z.int().min(0),
    at: z.int().min(0),
    bytes: z.int().min(1).max(SNAPSHOT_PART_BYTES),
  }),
  /** A piece of a snapshot's part. */
  z.object({
    t: z.literal('snapshot-page'),
    slot: slotSchema,
    hash: z.string().max(64),
    part: z.int().min(0),
    parts: z.int().min(1).max(SNAPSHOT_PARTS_MAX),
    kind: z.enum(SNAPSHOT_PART_KINDS),
    /** Size of the whole part, and where the piece begins in it. */
    size: z.int().min(1).max(SNAPSHOT_PART_BYTES),
    at: z.int().min(0),
    bytes: z.custom<Uint8Array>((value) => value instanceof Uint8Array && value.length <= SNAPSHOT_PART_BYTES),
  }),
  /** Asks for applied entries that end with a slot, about this many bytes. The archive answers, not the replica. */
  z.object({ t: z.literal('history-request'), to: slotSchema, bytes: z.int().min(1).max(PAGE_BYTES) }),
  /** Consecutive applied entries up to slot `to`, and the state hash before the first. */
  z.object({
    t: z.literal('history-page'),
    to: slotSchema,
    before: z.string().max(64),
    entries: z.array(z.unknown()).max(HISTORY_ENTRIES_MAX),
  }),
  /** Commands for the leader. `hops` counts the kiosks that forwarded them. */
  z.object({ t: z.literal('forward'), commands: z.array(commandSchema).min(1), hops: z.int().min(0).max(2) }),
  /** Asks the leader for a read index. */
  z.object({ t: z.literal('read'), id: requestIdSchema, hops: z.int().min(0).max(2) }),
  /** A read may be answered once `index` is applied. */
  z.object({ t: z.literal('read-index'), id: requestIdSchema, index: slotSchema }),
  /** The sender has durably signed this list of founders. */
  z.object({ t: z.literal('sign'), founding: foundingSchema }),
  /** The leader asks the receiver to take over. Everything up to `chosen` is chosen. */
  z.object({ t: z.literal('hand-over'), ballot: ballotSchema, chosen: slotSchema }),
  /** The sender's printer and its state, for the screens. No part of the consensus. */
  z.object({ t: z.literal('printer'), label: z.string().max(200).nullable(), state: z.enum(PRINTER_STATES) }),
]);
export type Message = z.infer<typeof messageSchema>;

/** Most incarnations of a kiosk in a handshake. */
export const REMEMBERED_MAX = 1_000;

/** Which log a kiosk has, and when it was in use. Each recovery begins another log. */
export const logStatusSchema = z.object({
  /** The site's generation; 0 for a kiosk without a log. */
  generation: z.int().min(0),
  /** Names the recovery that began the generation by slot, kiosk and incarnation. Empty for the first generation. */
  recovery: z.string().max(80),
  /** How long the site has been selling from this log; null if it does not yet. */
  openMs: z.number().min(0).nullable(),
  /** How long ago the last sale before this kiosk's start was made; null for never. */
  soldMs: z.number().min(0).nullable(),
  /** The recoveries in this log, oldest first: which incarnation was recovered, and how long ago. */
  recoveries: z.array(z.object({ incarnation: incarnationSchema, ms: z.number().min(0) })).max(REMEMBERED_MAX),
});
export type LogStatus = z.infer<typeof logStatusSchema>;

/** The handshake of a new link. The certificate proves the kiosk's id. */
export const helloSchema = logStatusSchema.extend({
  site: z.string().max(64),
  uid: z.string().max(64),
  protocol: z.int(),
  kiosk: kioskIdSchema,
  incarnation: z.string().max(32),
  /** Where the kiosk listens, according to its site file. */
  host: z.string().max(253),
  port: z.int(),
  name: z.string().max(80),
  priority: z.int().min(0).max(255),
  version: z.string().max(40),
  /** The version of commands that it supports. */
  supports: z.int().min(1),
  /** The highest votes that the sender heard from each incarnation of the receiver. */
  remembers: z
    .array(z.object({ kiosk: kioskIdSchema, incarnation: z.string().max(32), ballot: ballotSchema, slot: slotSchema }))
    .max(REMEMBERED_MAX),
});
export type Hello = z.infer<typeof helloSchema>;
