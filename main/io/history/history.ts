import type { LogEntryView, LoggedCommand } from '../../../shared/api/log';
import type { Slot } from '../../../shared/ballot';
import { PAGE_BYTES } from '../../../shared/constants';
import { type AppliedEntry, appliedEntrySchema } from '../../core/formats/appliedEntry';
import { HISTORY_ENTRIES_MAX, type Message } from '../../core/formats/messages';
import { chainHash, INITIAL_HASH } from '../../core/tickets';
import { SerialQueue } from '../../lib/serialQueue';
import type { Archive } from '../storage';
import { toLogEntryView } from './logEntryView';

/** The size of a page that is read from the archive, in bytes of JSON. */
const ARCHIVE_PAGE_BYTES = 512 * 1024;
/** Writes to the archive are delayed by this long, so that they can be batched. The entries are safe in the journal meanwhile. */
const WRITE_DELAY_MS = 100;
/** How many entries are written per turn of the event loop. The number is small so that a sale never has to wait long. */
const WRITE_BATCH_SIZE = 8;
/** If this many entries are queued, they are written without further delay. */
const FLUSH_THRESHOLD = 512;
/** The maximum size of a page that is sent to another kiosk. It leaves room for the other fields of the message. */
const PEER_PAGE_BYTES = PAGE_BYTES - 4 * 1024;

export type HistoryPage = Extract<Message, { t: 'history-page' }>;

/** The last slot that a snapshot covers, and the state hash at that slot. The archive may lack the entries up to that slot. */
export interface SnapshotBase {
  readonly slot: Slot;
  readonly hash: string;
}

/**
 * Provides the applied log entries to the `show` command and the window. The newest entries come from memory, and older ones from the
 * archive. Entries that were skipped by installing a snapshot are fetched from other kiosks, newest first, and verified against the hash
 * chain.
 */
export class History {
  private queue: AppliedEntry[] = [];
  /** Serializes the writes to the archive. */
  private readonly writes = new SerialQueue();
  private timer: NodeJS.Timeout | null = null;
  private hasFailed = false;
  /** The entry that a peer is fetching in slices, so that it is not encoded again for each. */
  private sliced: { readonly to: Slot; readonly before: string; readonly json: Buffer } | null = null;

  constructor(
    private readonly archive: Archive,
    private base: SnapshotBase,
    private readonly onFault: (error: Error) => void,
  ) {}

  /** Queues an entry to be written to the archive. Entries must be added in slot order. A failed write is reported to `onFault`. */
  add(entry: AppliedEntry): void {
    this.queue.push(entry);
    if (this.queue.length === FLUSH_THRESHOLD) void this.flush();
    else this.timer ??= setTimeout(() => void this.flush(), WRITE_DELAY_MS);
  }

  /** Call this when a snapshot has replaced the application's state. */
  setSnapshotBase(base: SnapshotBase): void {
    this.base = base;
  }

  /** Resolves once all entries that were added have been written to the archive. */
  flush(): Promise<void> {
    return this.writes.run(() => this.write());
  }

  /** The last slot in the history, whether its entry is queued, archived or covered by the snapshot. */
  get lastSlot(): Slot {
    return Math.max(this.queue.at(-1)?.slot ?? 0, this.archive.last, this.base.slot);
  }

  /** The slot from which the history has no gaps; 1 if no entries are missing. */
  get firstSlot(): Slot {
    return this.archive.last >= Math.max(1, this.base.slot) ? this.archive.firstSlot : this.base.slot + 1;
  }

  /** Returns the available entries in slots [from, to], oldest first. */
  async range(from: Slot, to: Slot): Promise<readonly LogEntryView[]> {
    return (await this.readEntries(Math.max(from, this.firstSlot, 1), to)).map(toLogEntryView);
  }

  /** Like `range`, but keeps only the sales and reserve operations of the given event. Entries with neither are omitted. */
  async rangeForEvent(event: string, from: Slot, to: Slot): Promise<readonly LogEntryView[]> {
    return (await this.range(from, to)).flatMap((view) => {
      const commands = view.commands.filter((command) => listItems(command).some((item) => item.event === event));
      return commands.length === 0 ? [] : [{ ...view, commands }];
    });
  }

  /** Returns the time of the recovery in a slot, in ms since 1970, or null if the history lacks it. */
  async readRecoveryTime(slot: Slot): Promise<number | null> {
    const [entry] = await this.readEntries(Math.max(slot, this.firstSlot), slot);
    return entry?.value.kind === 'recovery' ? entry.value.at : null;
  }

  /** Returns the state hash after a slot, or null if the archive lacks that slot or can't be read. It never rejects. */
  async readHash(slot: Slot): Promise<string | null> {
    const [entry] = await this.archive.read(slot, 1).catch(() => []);
    return entry?.slot === slot ? entry.hash : null;
  }

  /** The newest missing slot, or null. */
  get lastMissingSlot(): Slot | null {
    return this.firstSlot <= 1 ? null : this.firstSlot - 1;
  }

  /**
   * Returns the page that another kiosk has requested, or null if this kiosk lacks those entries. If the entry in slot `to` is too large for
   * a page, the page has a slice of that entry, from `offset` on.
   */
  async readPage(to: Slot, bytes: number, offset: number): Promise<HistoryPage | null> {
    await this.flush();
    const pageBytes = Math.min(bytes, PEER_PAGE_BYTES);
    if (this.sliced?.to !== to) {
      const entries = (await this.archive.readBackward(to, pageBytes)).slice(-HISTORY_ENTRIES_MAX);
      const first = entries[0];
      if (first === undefined) return null;
      const before = first.slot === 1 ? INITIAL_HASH : (await this.archive.readBackward(first.slot - 1, 1)).at(-1)?.hash;
      if (before === undefined) return null;
      const json = entries.length === 1 ? Buffer.from(JSON.stringify(first)) : null;
      if (json === null || json.length <= pageBytes) return { t: 'history-page', to, before, entries };
      this.sliced = { to, before, json };
    }
    const { before, json } = this.sliced!;
    const from = offset < json.length ? offset : 0;
    const slice = { offset: from, size: json.length, bytes: json.subarray(from, from + pageBytes) };
    if (from + pageBytes >= json.length) this.sliced = null;
    return { t: 'history-page', to, before, entries: [], slice };
  }

  /** Stores a page of entries from a peer. Returns false if its slots and hashes do not connect to the oldest entry that this kiosk has. */
  async storePage(message: HistoryPage): Promise<boolean> {
    const { firstSlot } = this;
    const entries = appliedEntrySchema.array().safeParse(message.entries).data ?? [];
    if (entries.length === 0 || entries.some(({ slot }, index) => slot !== firstSlot - entries.length + index)) return false;
    let hash = message.before;
    for (const { slot, value, results, hash: expectedHash } of entries) {
      hash = chainHash(hash, slot, value, results);
      if (hash !== expectedHash) return false;
    }
    if (!(await this.matchesHashBefore(hash, firstSlot)) || (entries[0]!.slot === 1) !== (message.before === INITIAL_HASH)) return false;
    await this.writes.run(() => this.archive.insert(entries));
    return true;
  }

  /** Reports whether `hash` matches the state hash just before slot `next` was applied. */
  private async matchesHashBefore(hash: string, next: Slot): Promise<boolean> {
    if (next === this.base.slot + 1) return hash === this.base.hash;
    const [entry] = await this.archive.read(next, 1);
    return entry !== undefined && chainHash(hash, next, entry.value, entry.results) === entry.hash;
  }

  /** Returns the entries in slots [from, to], with their secrets. It returns fewer if the history lacks some. */
  async readEntries(from: Slot, to: Slot): Promise<readonly AppliedEntry[]> {
    const result: AppliedEntry[] = [];
    for (let slot = from; slot <= to;) {
      const page = await this.archive.read(slot, ARCHIVE_PAGE_BYTES, to);
      if (page.length === 0) {
        if (this.firstSlot <= slot) break;
        // The archive has just discarded a damaged file, which leaves a gap in the history. Start again from the first slot after that gap.
        result.length = 0;
        slot = this.firstSlot;
        continue;
      }
      result.push(...page);
      slot = page.at(-1)!.slot + 1;
    }
    const next = (result.at(-1)?.slot ?? from - 1) + 1;
    result.push(...this.queue.filter(({ slot }) => slot >= next && slot <= to));
    return result;
  }

  private async write(): Promise<void> {
    if (this.timer !== null) clearTimeout(this.timer);
    this.timer = null;
    try {
      while (this.queue.length > 0 && !this.hasFailed) {
        const batch = this.queue.slice(0, WRITE_BATCH_SIZE);
        await this.archive.append(batch);
        this.queue = this.queue.slice(batch.length);
        if (this.queue.length > 0) await new Promise(setImmediate);
      }
    } catch (error) {
      this.hasFailed = true;
      this.onFault(error as Error);
    }
  }
}

/** Returns the items (tickets, grouped by event) that a command sold, lent to an offline reserve, or returned to the pool. */
function listItems(command: LoggedCommand): readonly { readonly event: string }[] {
  const { op, result } = command;
  if (op === 'buy') return result.ok ? result.items : command.items;
  if ('lent' in result) return result.lent;
  return [...('sales' in result ? result.sales.flatMap(({ items }) => items) : []), ...('freed' in result ? result.freed : [])];
}
