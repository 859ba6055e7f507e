import { z } from 'zod';
import { kioskReportSchema } from '../../../shared/api/kioskReport';
import { ballotSchema, kioskIdSchema, slotSchema } from '../../../shared/ballot';
import { KIOSK_ID_MAX, PAGE_BYTES } from '../../../shared/constants';
import { listIdSchema } from '../../../shared/domain/gate/lists';
import type { KeyState } from '../../../shared/domain/site/keys';
import { hostSchema, portSchema } from '../../../shared/domain/site/site';
import { createMessageSchema } from '../../paxos';
import { APPLIED_ENTRY_BYTES_MAX } from './appliedEntry';
import { commandSchema } from './commands';
import { epochListSchema } from './epochs';
import { SHOP_SCHEMAS } from './values';

export const HISTORY_ENTRIES_MAX = 1_024;

const paxosMessageSchema = createMessageSchema(SHOP_SCHEMAS, PAGE_BYTES);
const PAXOS_TYPES: ReadonlySet<string> = new Set(paxosMessageSchema.options.map((option) => option.shape.t.value));

const stateHashSchema = z.strictObject({ slot: slotSchema, hash: z.string().max(64) });

/** What the shop tells its peers. It travels with each heartbeat that has the replica's status. */
const shopStatusSchema = z.object({
  applied: slotSchema,
  /** The current command version of the kiosk's log. */
  version: z.int().min(0),
  /** The newest command version that the kiosk can apply. */
  supports: z.int().min(1),
  /** The oldest slot in the kiosk's archive. */
  firstSlot: slotSchema,
  /** The kiosk's wall clock, in milliseconds since 1970. It may show any time. */
  clock: z.int(),
  /** The time that a majority has confirmed, carried forward by the kiosk; see `ClusterTime`. It is omitted if the kiosk knows none. */
  confirmedTime: z.int().optional(),
  /** If the kiosk's leader needs a slow or suspended member for its majority, how many ms that member takes to vote. */
  voteMs: z.int().min(0).optional(),
  /** The peers that the kiosk reaches. */
  reaches: z.array(kioskIdSchema).max(KIOSK_ID_MAX),
  /** Its state hash at its applied slot or, if the receiver is behind and differs, at the receiver's; see `DivergenceCheck`. */
  appliedHash: stateHashSchema.optional(),
  /** Set while the kiosk may have to give up its vote; see `Accusations`. */
  isAccused: z.literal(true).optional(),
});
export type ShopStatus = z.infer<typeof shopStatusSchema>;

const entryOffsetSchema = z.int().min(0).max(APPLIED_ENTRY_BYTES_MAX);
const sliceBytesSchema = z.custom<Uint8Array>((bytes) => bytes instanceof Uint8Array && bytes.length > 0 && bytes.length <= PAGE_BYTES);

const [pingSchema, pongSchema, ...otherPaxosSchemas] = paxosMessageSchema.options;

/** All messages between kiosks, including those of Paxos. They have no sender field, because the link identifies the sender. */
export const messageSchema = z.discriminatedUnion('t', [
  pingSchema.extend({ shop: shopStatusSchema.optional() }),
  pongSchema.extend({ shop: shopStatusSchema.optional() }),
  ...otherPaxosSchemas,
  /** Commands on their way to the leader. `applied` is their origin's last applied slot. A relay sets `origin` to their sender. */
  z.object({ t: z.literal('forward'), commands: z.array(commandSchema).min(1), applied: slotSchema, origin: kioskIdSchema.optional() }),
  /** The sender's epochs. They are sent when they change, and for as long as they differ from the receiver's or it lacks keys. */
  epochListSchema.extend({
    t: z.literal('epochs'),
    /** How many of its log's first keys the sender has on disk. */
    savedKeyCount: z.int().min(0),
    hasLeader: z.boolean(),
    wantsResponse: z.boolean(),
  }),
  /**
   * Requests roughly `bytes` bytes of applied entries, ending at slot `to`. The peer reads them from its archive. `offset` says how many
   * bytes of the entry in that slot have arrived already.
   */
  z.object({
    t: z.literal('history-request'),
    to: slotSchema,
    bytes: z.int().min(1).max(PAGE_BYTES),
    offset: entryOffsetSchema,
  }),
  /**
   * The response to `history-request`: consecutive entries ending at slot `to`. `before` is the state hash before the first entry. An entry
   * that is too large for a page comes in slices instead: the `bytes` from `offset` on, of JSON that is `size` bytes long.
   */
  z.object({
    t: z.literal('history-page'),
    to: slotSchema,
    before: z.string().max(64),
    entries: z.array(z.unknown()).max(HISTORY_ENTRIES_MAX),
    slice: z.object({ offset: entryOffsetSchema, size: entryOffsetSchema, bytes: sliceBytesSchema }).optional(),
  }),
  /** The state of the sender's machine: its version, clock, disk, printer, reserve and backups. */
  z.object({ t: z.literal('report'), report: kioskReportSchema }),
  /** Asks for the key of a guest list, and gives one, in hexadecimal. See `ListKeys`. */
  z.object({ t: z.literal('list-key-request'), list: listIdSchema }),
  z.object({ t: z.literal('list-key'), key: z.string().regex(/^[0-9a-f]{64}$/) }),
  /** The addresses of the sender's linked peers. They let the receiver connect to kiosks that it can't discover by itself. */
  z.object({
    t: z.literal('addresses'),
    addresses: z.array(z.object({ kiosk: kioskIdSchema, host: z.string().min(1).max(253), port: portSchema })).max(2 * KIOSK_ID_MAX),
  }),
]);
export type Message = z.infer<typeof messageSchema>;

export function isPaxosMessage(message: Message): message is Extract<Message, z.infer<typeof paxosMessageSchema>> {
  return PAXOS_TYPES.has(message.t);
}

/** The maximum length of a hello's `remembers`, which has one item per incarnation. */
export const INCARNATIONS_MAX = 1_000;

export const LOG_ID_LENGTH = 16;

/** What a kiosk tells whoever completes TLS. Each recovery or restore starts a new log. */
export interface LogStatus {
  /** The log's id, of `LOG_ID_LENGTH` hexadecimal digits. It is null for a kiosk without a log. */
  readonly log: string | null;
  readonly hasLeader: boolean;
}

/** A `LogStatus`, and what its sender's keyring says about the receiver's key. */
export interface Greeting extends LogStatus {
  readonly yourKey: KeyState | 'unknown';
}

/** Reports whether two kiosks have different logs. A kiosk without a log can take any. */
export function areOtherLogs(a: Pick<LogStatus, 'log'>, b: Pick<LogStatus, 'log'>): boolean {
  return a.log !== null && b.log !== null && a.log !== b.log;
}

/** The message that each side sends when a link opens. It carries no credentials, because TLS has already authenticated the kiosk. */
export const helloSchema = epochListSchema.extend({
  log: z.string().length(LOG_ID_LENGTH).nullable(),
  site: z.string().max(64),
  uid: z.string().max(64),
  protocol: z.int(),
  kiosk: kioskIdSchema,
  incarnation: z.string().max(32),
  /** Where the kiosk listens, according to its site file. */
  host: hostSchema,
  port: portSchema,
  name: z.string().max(80),
  priority: z.int().min(0).max(255),
  version: z.string().max(40),
  /**
   * The highest ballot and slot in which the sender has seen the receiver vote, with one item per incarnation of the receiver. The receiver
   * compares them with its journal to detect lost votes.
   */
  remembers: z
    .array(z.object({ node: kioskIdSchema, incarnation: z.string().max(32), ballot: ballotSchema, slot: slotSchema }))
    .max(INCARNATIONS_MAX),
});
export type Hello = z.infer<typeof helloSchema>;
