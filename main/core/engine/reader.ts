import type { SaleView } from '../../../shared/api/service';
import type { KioskId } from '../../../shared/ballot';
import type { Command } from '../../../shared/commands';
import type { CommandResult } from '../../../shared/commands/results.format';
import type { BuyCommand } from '../../../shared/commands/sales/buy.format';
import type { DataAge } from '../../../shared/commands/site/show';
import { SECOND_MS } from '../../../shared/constants';
import type { TicketCode } from '../../../shared/domain/gate/codes';
import type { RequestId } from '../../../shared/domain/ids';
import type { ShiftView } from '../../../shared/domain/money/shifts';
import type { LocalReserveView, Reserve } from '../../../shared/domain/reserves/reserves';
import type { FenceKind } from '../../../shared/domain/site/fences';
import { appError, type LocalizedMessage } from '../../../shared/i18n/messages';
import { type Millis, NO_OP, type Replica, type RoundTripEstimate, type WriteQueue } from '../../paxos';
import type { LogStatus } from '../formats/messages';
import type { Shop } from '../formats/values';
import { type Ledger, type Refused, type ShopReader, ShopState, toShiftView } from '../tickets';
import { applyOrExplain } from './apply';
import type { EngineConfig } from './config';
import type { EngineDeps } from './effects';
import { buildEngineView, type EngineView } from './health/consensus';
import type { ProgressMonitor } from './health/progress';
import type { ShopStatuses } from './health/shopStatuses';
import { type KnownRequest, lookUp } from './lookUp';
import type { Escrow } from './offline/escrow';
import type { PendingRequests } from './proposals/pendingRequests';
import type { Selling, SellingMode } from './selling';
import type { Accusations } from './trust/accusations';
import type { Fences } from './trust/fences';
import type { Keys } from './trust/keys';
import type { Peers } from './trust/peers';
import type { SplitBrainGuard } from './trust/splitBrainGuard';

/** Sales and scans as this kiosk sees them: the log's, with the offline work that it has not reported yet. For a request id, use `lookUp`. */
export type LedgerReader = Readonly<
  Pick<
    Ledger,
    | 'length'
    | 'unreportedSales'
    | 'unreportedCommands'
    | 'findUnreportedSale'
    | 'findSale'
    | 'view'
    | 'findPrintState'
    | 'findEntry'
    | 'findCode'
    | 'isListCodeUsed'
    | 'checkScan'
    | 'checkTicket'
  >
>;

/** Whom this kiosk believes, and what it may tell them. */
export type TrustReader = Pick<Peers, 'epochs' | 'dissenters' | 'standing' | 'believes' | 'mayTell' | 'isReplaced' | 'listProvedCommands'>;

/**
 * Everything that the rest of a kiosk may ask its engine. No question changes the engine, and the answers hold until its next step. Only
 * the driver has the `Engine` itself. If you need something from a part, add a question here, and leave the part hidden.
 */
export abstract class EngineReader {
  abstract readonly config: EngineConfig;
  protected abstract readonly application: ShopState;
  protected abstract readonly selling: Selling;
  protected abstract readonly stopped: boolean;
  protected abstract readonly onlineAt: number;
  protected abstract readonly deps: EngineDeps;
  protected abstract readonly replica: Replica<Shop>;
  protected abstract readonly writeQueue: WriteQueue<Shop>;
  protected abstract readonly requests: PendingRequests;
  protected abstract readonly escrow: Escrow;
  protected abstract readonly statuses: ShopStatuses;
  protected abstract readonly progress: ProgressMonitor;
  protected abstract readonly guard: SplitBrainGuard;
  protected abstract readonly fences: Fences;
  protected abstract readonly accusations: Accusations;
  protected abstract readonly peers: Peers;
  protected abstract readonly keys: Keys;

  // Selling. `Selling` explains these.

  get sellingMode(): SellingMode {
    return this.selling.mode;
  }

  get problem(): LocalizedMessage | null {
    return this.selling.problem;
  }

  get otherLog(): LocalizedMessage | null {
    return this.selling.otherLog;
  }

  get isOnline(): boolean {
    return this.selling.isOnline;
  }

  get mayWorkOffline(): boolean {
    return this.selling.mayWorkOffline;
  }

  // The state, and requests.

  /** The state of the shop, to be read only. Installing a snapshot replaces this object. */
  get shop(): ShopReader {
    return this.application;
  }

  get ledger(): LedgerReader {
    return this.escrow.ledger;
  }

  /** Returns a sale from this kiosk's ledger or from the log, or null if neither has it. */
  findSale(id: string): SaleView | null {
    return this.escrow.ledger.view(id);
  }

  /** Returns this kiosk's open shift, or null. A shift that was opened offline has the number 0 until it is reported. */
  findOpenShift(): ShiftView | null {
    const opening = this.escrow.ledger.unreportedOpening;
    if (opening?.action.kind !== 'open') return this.shop.shifts.findOpen(this.config.self.node);
    return toShiftView(this.shop.shifts.createOpenShift(0, this.shop.applied, opening, opening.action.float));
  }

  /** Returns the secret that a ticket's QR code must contain to be valid, or null if neither the ledger nor the log has the sale. */
  ticketSecret(ticket: Omit<TicketCode, 'secret'>): number | null {
    return this.escrow.ledger.findUnreportedSale(ticket.sale)?.secret ?? this.shop.ticketSecrets(ticket).at(-1) ?? null;
  }

  /** Returns what this kiosk knows of a request id, from its pending requests, its ledger and the log. */
  lookUp(id: RequestId): KnownRequest {
    return lookUp(id, this.shop, this.escrow.ledger, this.requests.get(id) ?? null);
  }

  /** Returns the result that a command gets without being executed, or null. The ledger's comes first, because its client was told that one. */
  findResult(command: Command): CommandResult | null {
    return this.escrow.ledger.findKnownResult(command) ?? this.shop.findKnownResult(command);
  }

  /** Reports whether a `cancel` for this request is in flight from this kiosk. */
  isBeingCancelled(id: RequestId): boolean {
    return this.requests.isBeingCancelled(id);
  }

  // Reserves.

  /** Returns the state of offline sales for display, or null if this kiosk has never borrowed a reserve or worked offline. */
  viewReserve(): LocalReserveView | null {
    return this.escrow.view();
  }

  /** An open reserve of this kiosk whose ledger records may have been lost, or null. */
  get lostReserve(): Reserve | null {
    return this.escrow.lostReserve;
  }

  /** Whether this kiosk has reported all its offline work, and holds no reserve that it could still return. */
  get hasReturnedReserves(): boolean {
    return this.escrow.borrower.hasReturnedReserves;
  }

  /** Reports whether the kiosk that holds a reserve can be asked to return it. */
  isHolderReachable(reserve: Reserve): boolean {
    return this.escrow.recalls.isHolderReachable(reserve);
  }

  /** Returns why the reserve can't serve this buy; null if it can, or if the kiosk does not sell offline. */
  findOfflineRefusal(command: BuyCommand): Refused | null {
    return this.escrow.offlineHandler.findRefusal(command);
  }

  canPrintOffline(sale: string): boolean {
    return this.escrow.offlineHandler.canPrint(sale);
  }

  // Trust.

  get trust(): TrustReader {
    return this.peers;
  }

  /** What this kiosk tells others about its log. */
  get logStatus(): LogStatus {
    return this.guard.logStatus;
  }

  /** Whether this kiosk has no leader, while known kiosks that it can't follow have one. */
  get isShutOut(): boolean {
    return this.guard.isShutOut;
  }

  /** Whether this kiosk has no leader, while an unknown or revoked key reports one. */
  get hearsStrangers(): boolean {
    return this.guard.hearsStrangers;
  }

  get restoredAt(): string | null {
    return this.guard.restoredAt;
  }

  /** Returns the reason for a saved fence of this kind, or without a kind, for the one that the screen should name. It is null if there is none. */
  findFenceReason(kind?: FenceKind): LocalizedMessage | null {
    return kind === undefined ? this.fences.reason : this.fences.reasonFor(kind);
  }

  /** Returns the voters that are not known to have saved a kiosk's key. */
  listVotersWithoutKey(kiosk: KioskId): KioskId[] {
    return this.keys.listVotersWithoutKey(kiosk);
  }

  // Time, and the log's progress.

  /** The time that the site agrees on, in ms since 1970. */
  get siteTime(): number {
    return this.statuses.clusterTime.now;
  }

  /** Whether `siteTime` may be wrong; see `ClusterTime.isInDoubt`. */
  get isTimeInDoubt(): boolean {
    return this.statuses.clusterTime.isInDoubt;
  }

  /** Whether this kiosk can reach a leader that accepts commands. This is a cheaper equivalent of `view().canPropose`. */
  get canPropose(): boolean {
    return this.replica.canPropose;
  }

  /**
   * The site's time up to which this kiosk is sure to have the log, in ms since 1970. If it has not been online since it started, that is
   * the time of its last entry.
   */
  get logAsOf(): number {
    return Math.max(this.onlineAt, this.shop.now);
  }

  /** Whether a gate must wait for the log instead of deciding by its own copy; see `ProgressMonitor`. */
  get isLogOutdated(): boolean {
    return !this.stopped && this.progress.isLogOutdated;
  }

  /** Whether this kiosk has just started or slept, and still looks for a leader. That takes at most CUT_OFF_MS. */
  get isConnecting(): boolean {
    return this.progress.isConnecting;
  }

  /** How far the machine's clock is ahead of `siteTime` if a clerk has to say which is right, and otherwise null. */
  get clockJumpMs(): Millis | null {
    return this.statuses.clusterTime.jumpMs;
  }

  /** How long ago `logAsOf` was. It goes by the site's time, which also passes while the machine is off or asleep. */
  get dataAge(): DataAge {
    const ageSeconds = this.shop.applied === 0 ? 0 : Math.max(0, Math.floor((this.siteTime - this.logAsOf) / SECOND_MS));
    return { ageSeconds, ...(this.onlineAt === 0 && { predatesStart: true }) };
  }

  // Paxos, for the driver and its links.

  /** How many `append` effects it takes until everything that has been journaled so far is durable, including the one in flight. */
  get pendingAppendCount(): number {
    return this.writeQueue.pendingCount;
  }

  /** The time until the next tick. The interval is longer while the site is idle. */
  get tickMs(): Millis {
    return this.replica.tickMs;
  }

  estimateRoundTrip(kiosk: KioskId): RoundTripEstimate {
    return this.replica.peers.estimateRoundTrip(kiosk);
  }

  /** Reports whether a link seems dead. An accused kiosk answers no ping, and would lose its vote if its link were replaced for that. */
  isSilent(kiosk: KioskId): boolean {
    return this.replica.peers.isSilent(kiosk) && !this.accusations.isAccused && !this.statuses.get(kiosk)?.isAccused;
  }

  /** The parts of the replica that an observer may read. Unlike `view`, they are cheap enough to read after every step. */
  get paxos(): Pick<Replica<Shop>, 'roleKind' | 'promised' | 'commitIndex' | 'lastNamedSlot' | 'listEntries' | 'configurations' | 'peers'> {
    return this.replica;
  }

  view(now: Millis): EngineView {
    return buildEngineView(this.deps, this.requests.listUndecided(), now);
  }

  /**
   * Applies the undecided entries to a copy of the state, because a recovery would commit them. One of them may have stopped the other kiosks.
   * @throws AppError if an entry can't be applied, or if this kiosk is accused, and may set its data aside in a moment
   */
  rehearseRecovery(): void {
    if (this.accusations.isAccused) throw appError('recover_while_comparing');
    const entries = this.replica.listEntries(this.shop.applied + 1);
    if (entries.length === 0) return;
    const copy = new ShopState(this.shop.snapshot());
    for (const { slot, value } of entries) {
      while (copy.applied < slot - 1) copy.apply(copy.applied + 1, NO_OP);
      applyOrExplain(copy, slot, value);
    }
  }

  /** Returns the votes that this kiosk has seen from a peer. They are sent in the handshake, so that the peer can detect lost votes. */
  observedVotes(kiosk: KioskId): ReturnType<Replica<Shop>['observedVotes']> {
    return this.replica.observedVotes(kiosk);
  }
}
