import type { Slot } from '../../shared/ballot';
import type { Command } from '../../shared/commands';
import type { BuyItem } from '../../shared/commands/buy';
import type { CommandResult } from '../../shared/commands/results';
import type { RequestId } from '../../shared/domain/ids';
import { invariant } from '../../shared/invariant';
import { refuseCancelled, refuseReusedId, refuseWithdrawn } from './refusals';
import { RequestIndex } from './requestIndex';
import { RowReader, type Rows, RowWriter } from './rows';
import { type Sales, saleResult, sameItems, soldItems } from './sales';

/** For how many slots the result of a command is kept. Sales and membership changes are kept permanently. */
export const RESULTS_KEPT_SLOTS = 100_000;
/** A command that was first issued more than this many slots ago is refused as `expired`, unless its result is known. */
export const EXPIRY_SLOTS = 50_000;

/**
 * Deduplicates requests, so that each takes effect at most once (Ongaro's dissertation, section 6.3). The table is part of the replicated
 * state and changes only when a slot is applied. Sales, cancelled requests, membership changes and the reports of offline kiosks are
 * kept permanently, and all other results for RESULTS_KEPT_SLOTS.
 */
export class RequestTable {
  constructor(
    private readonly sales: Sales,
    readonly permanent: ResultTable,
    readonly recent: ResultTable,
    private readonly fingerprint: (command: Command) => string,
  ) {}

  /**
   * Returns the result of a request that was applied before, or null. This is the original result, updated if the sale has been reversed
   * since. If the id was used for a different command, the result is `id_reused`.
   */
  lookup(command: Command, slot: Slot): CommandResult | null {
    const { requestId } = command;
    const sale = this.sales.findByRequest(requestId);
    if (sale !== null) {
      if (sale.status === 'never') return command.op === 'change' ? refuseWithdrawn() : refuseCancelled(command);
      if (command.op !== 'buy' || !sameItems(sale, command.items)) return refuseReusedId(command);
      if (sale.status === 'cancelled') return refuseCancelled(command);
      return saleResult(sale);
    }
    const stored = this.findResult(requestId, slot);
    if (stored === null) return null;
    return stored.fingerprint === this.fingerprint(command) ? stored.result : refuseReusedId(command);
  }

  /** The items of the buy with this id, if the log has it. */
  findItems(id: RequestId, slot: Slot): readonly BuyItem[] | null {
    const sale = this.sales.findByRequest(id);
    if (sale !== null) return sale.status === 'never' ? null : soldItems(sale).map(({ event, category, n }) => ({ event, category, n }));
    const stored = this.findResult(id, slot);
    if (stored?.result.op !== 'buy') return null;
    const [, items] = JSON.parse(stored.fingerprint) as ['buy', BuyItem[]];
    return items;
  }

  /** Returns the stored result of a request that did not make a sale, or null. */
  findResult(id: RequestId, slot: Slot) {
    return this.permanent.find(id, slot) ?? this.recent.find(id, slot);
  }

  /** Stores the result of a command. It throws InvariantError if the request already has one. */
  add(slot: Slot, command: Command, result: CommandResult): void {
    const { requestId } = command;
    invariant(
      this.sales.findByRequest(requestId) === null && this.findResult(requestId, slot) === null,
      `request ${requestId} takes effect a second time`,
    );
    const table = (command.op === 'change' && result.ok) || 'offline' in command ? this.permanent : this.recent;
    table.add(slot, requestId, this.fingerprint(command), result);
  }
}

export interface StoredResult {
  readonly fingerprint: string;
  readonly result: CommandResult;
}

/** Stores the results of requests, oldest first, each for a fixed number of slots. */
export class ResultTable {
  private index = new RequestIndex();
  private readonly writer = new RowWriter();

  constructor(
    private readonly keptSlots: number,
    private readonly rows: Rows,
  ) {
    this.fillIndex();
  }

  /** Returns the result of a request, or null if it is unknown or has expired by slot `now`. */
  find(id: RequestId, now: Slot): StoredResult | null {
    const row = this.index.find(id, (candidate) => {
      const reader = new RowReader(this.rows.read(candidate));
      return reader.u53() + this.keptSlots >= now && reader.matchesAscii(id);
    });
    if (row === null) return null;
    const reader = new RowReader(this.rows.read(row)).skip(SLOT_BYTES);
    reader.skip(reader.u8());
    return { fingerprint: reader.text(), result: JSON.parse(reader.text()) as CommandResult };
  }

  add(slot: Slot, id: RequestId, fingerprint: string, result: CommandResult): void {
    const row = this.writer.begin().u53(slot).ascii(id).text(fingerprint).text(JSON.stringify(result)).addTo(this.rows);
    this.index.add(id, row);
  }

  /** Frees the memory of expired results. It is called once per slot. */
  expire(slot: Slot): void {
    if (this.rows.dropWhile((last) => new RowReader(this.rows.read(last)).u53() + this.keptSlots < slot)) this.fillIndex();
  }

  /** The number of the oldest row that is kept. */
  get first(): number {
    return this.rows.first;
  }

  freeze(): readonly Uint8Array[] {
    return this.rows.freeze();
  }

  private fillIndex(): void {
    this.index = new RequestIndex();
    for (let row = this.rows.first; row < this.rows.count; row += 1) {
      const reader = new RowReader(this.rows.read(row)).skip(SLOT_BYTES);
      this.index.add(reader.ascii(), row);
    }
  }
}

const SLOT_BYTES = 8;
