import type { Slot } from '../../../../shared/ballot';
import type { Command } from '../../../../shared/commands';
import type { CommandResult } from '../../../../shared/commands/results.format';
import type { LocalReserveView, Reserve } from '../../../../shared/domain/reserves/reserves';
import type { LedgerRecord } from '../../formats/ledger';
import { Ledger } from '../../tickets';
import type { EngineDeps, Event } from '../effects';
import type { PendingRequests } from '../proposals/pendingRequests';
import type { Fences } from '../trust/fences';
import type { SplitBrainGuard } from '../trust/splitBrainGuard';
import { Borrower } from './borrower';
import { LedgerWriter } from './ledgerWriter';
import { OfflineHandler } from './offlineHandler';
import { Recalls } from './recalls';

/**
 * After applying a command, the kiosk saves its commit index in the journal, so that it can replay the command after a power cut without
 * contacting a peer. The routine commands of counters and gates are too many for a write each, so they wait for `saveCommitIndex`.
 */
const ROUTINE_OPS: ReadonlySet<Command['op']> = new Set(['buy', 'cancel', 'hold', 'payment', 'print', 'confirm', 'admit', 'settle']);

/** Coordinates this kiosk's offline work (docs/reserves.md). It sees every event before the replica does, and every applied command. */
export class Escrow {
  readonly ledger: Ledger;
  readonly offlineHandler: OfflineHandler;
  readonly borrower: Borrower;
  readonly recalls: Recalls;
  private readonly writer: LedgerWriter;
  /** Whether `borrower` and `recalls` must run in the next `tick`. A successful sale does not set this flag, which keeps sales fast. */
  private isUpkeepDue = false;
  /** The slot of the latest command that was applied since the last tick, or 0 if there was none. */
  private lastSlot: Slot = 0;
  /** The value of `lastSlot` at the last tick. The next tick saves the commit index up to this slot. */
  private lastSlotAtTick: Slot = 0;

  constructor(
    private readonly deps: EngineDeps,
    records: readonly LedgerRecord[],
    private readonly requests: PendingRequests,
    guard: Pick<SplitBrainGuard, 'maySellOffline' | 'mayWorkOffline'>,
    fences: Pick<Fences, 'isFenced'>,
  ) {
    this.ledger = new Ledger(deps.shop, records);
    this.writer = new LedgerWriter(deps, this.ledger, requests);
    this.recalls = new Recalls(deps, this.ledger, requests);
    this.offlineHandler = new OfflineHandler(deps, this.writer, requests, guard, fences);
    this.borrower = new Borrower(deps, this.writer);
  }

  /**
   * Whether the ledger has been lost. A kiosk always writes a first ledger record before it borrows a reserve, so if it holds a reserve and
   * its ledger is empty, the ledger was lost.
   */
  get isLedgerLost(): boolean {
    return this.ledger.length === 0 && this.deps.shop().reserves.listLentTo(this.deps.config.self.incarnation).length > 0;
  }

  /** An open reserve of this kiosk whose ledger records may have been lost, or null if there is none. The operator must write it off. */
  get lostReserve(): Reserve | null {
    const reserves = this.deps.shop().reserves.listLentTo(this.deps.config.self.incarnation);
    return reserves.find(({ id, state }) => state === 'open' && this.ledger.mayBeMissingSales(id)) ?? null;
  }

  /** Returns the state of offline sales for display, or null if this kiosk has never borrowed a reserve or worked offline. */
  view(): LocalReserveView | null {
    const { ledger, offlineHandler } = this;
    if (ledger.length === 0) return null;
    const unreported = ledger.unreportedSales().map(({ sale }) => sale);
    const scans = ledger.unreportedCommands().filter((command) => command.op === 'admit');
    const inside = new Map<string, number>();
    for (const { event, action } of scans) inside.set(event, (inside.get(event) ?? 0) + (action === 'in' ? 1 : -1));
    return {
      alone: offlineHandler.isSellingOffline,
      left: offlineHandler.remainingByEvent,
      unreported,
      scans: scans.length,
      inside: [...inside].map(([event, n]) => ({ event, n })),
      reported: this.borrower.lastReport,
    };
  }

  /**
   * Inspects an event before the replica gets it. Returns true to withhold a command that depends on offline work or is already being
   * retried.
   */
  intercept(event: Event): boolean {
    if (event.type === 'propose')
      return this.offlineHandler.intercept(event.command) || Boolean(this.requests.get(event.command.requestId)?.recall);
    if (event.type === 'withdraw') {
      this.offlineHandler.onWithdrawn(event.requestId);
      this.recalls.onWithdrawn(event.requestId);
      this.requests.onWithdrawn(event.requestId);
    }
    if (event.type === 'tick') this.saveCommitIndex();
    if (event.type === 'slept') this.writer.onSlept();
    if (event.type === 'stopping') this.borrower.isStopping = true;
    if (event.type === 'ledger-appended') this.writer.onAppended();
    this.isUpkeepDue ||= event.type === 'tick' || event.type === 'ledger-appended';
    return false;
  }

  onApplied(command: Command, result: CommandResult): void {
    this.recalls.onApplied(command, result);
    this.borrower.onApplied(command, result);
    const slot = this.deps.shop().applied;
    if (!ROUTINE_OPS.has(command.op)) this.deps.enqueueInput({ type: 'save-commit-index', slot });
    this.lastSlot = slot;
    this.isUpkeepDue ||= !result.ok || result.op !== 'buy';
  }

  onSnapshotInstalled(): void {
    this.recalls.onSnapshotInstalled();
    this.borrower.onSnapshotInstalled();
  }

  /** Runs after every step of the replica. */
  tick(): void {
    this.offlineHandler.tick();
    if (this.isUpkeepDue) {
      this.isUpkeepDue = false;
      this.recalls.tick();
      this.borrower.tick();
    }
    this.writer.flush();
  }

  /**
   * Saves the commit index in the journal after any kiosk's command, so that this disk still has the command after a power cut: to print a
   * sale without a network, or to hand it in. The write is delayed by one tick. On a busy site the next entry saves the commit index anyway,
   * so no extra fsync is needed.
   */
  private saveCommitIndex(): void {
    if (this.lastSlotAtTick > 0) this.deps.enqueueInput({ type: 'save-commit-index', slot: this.lastSlotAtTick });
    this.lastSlotAtTick = this.lastSlot;
    this.lastSlot = 0;
  }
}
