import type { Command } from '../../shared/commands';
import type { BuyCommand } from '../../shared/commands/buy';
import type { RequestId } from '../../shared/domain/ids';
import type { LedgerRecord, Reserve, ReserveSale } from '../../shared/domain/reserves';
import { messageFields } from '../../shared/i18n/messages';
import { CLOCK_OFF_MS, type Millis } from '../paxos';
import { cancelledBy, type Ledger, type Refused, reserveOfSale } from '../tickets';
import type { EngineDeps } from './effects';
import type { Fences } from './fences';
import type { LedgerWriter } from './ledgerWriter';
import type { Recalls } from './recalls';
import type { SplitBrainGuard } from './splitBrainGuard';

/** A buy waits until the kiosk has been without a leader for this long. It is less than the time after which a client hears `no_majority`. */
const OFFLINE_MS = 500;
/** A kiosk that reaches a majority waits this long for the election. */
const ELECTION_MS = 2_000;

/** Sells and prints from this kiosk's reserve while no leader is reached. A kiosk that is wrong about being cut off does no harm. */
export class Seller {
  /** Buys that a client waits for. */
  private readonly buys = new Map<RequestId, BuyCommand>();
  /** Commands that the replica has not seen, because they concern the ledger. */
  private waiting: Command[] = [];
  /** When a leader was last reached, or this run began. */
  private ledAt: Millis | null = null;
  /** If this machine's clock was wrong then: the site's time minus the monotonic clock. */
  private epoch: number | null = null;
  private readonly ledger: Ledger;
  /** Requests that were open when this run began. An earlier run may have responded to them, so they are never sold offline. */
  private readonly inherited: ReadonlySet<RequestId>;

  constructor(
    private readonly deps: EngineDeps,
    private readonly writer: LedgerWriter,
    private readonly recalls: Recalls,
    private readonly guard: Pick<SplitBrainGuard, 'maySellOffline'>,
    private readonly fences: Pick<Fences, 'isFenced'>,
  ) {
    this.ledger = writer.ledger;
    this.inherited = new Set(deps.replica.view(0).pending.map(({ requestId }) => requestId));
  }

  /** The reserve that this kiosk may sell from: open in its log, and not closed in its ledger. */
  get reserve(): Reserve | null {
    const { config, tickets } = this.deps;
    const { incarnation } = config.self;
    const reserve = tickets().reserves.heldBy(incarnation);
    if (reserve?.state !== 'open' || !this.ledger.inUse || this.ledger.isClosed(reserve.id)) return null;
    return tickets().isMember(incarnation) && !config.isRevoked(reserve.certificate) ? reserve : null;
  }

  /** Whether buys are sold from the reserve. */
  get offline(): boolean {
    const { replica, config } = this.deps;
    if (this.reserve === null || replica.canPropose) return false;
    return (!replica.electing || this.leaderlessMs >= ELECTION_MS) && this.guard.maySellOffline && !config.isClockEarly();
  }

  /** A client waits until this kiosk's sales are reported. */
  get awaitsReport(): boolean {
    return this.waiting.length > 0;
  }

  /** Returns why the reserve can't serve this buy; null if it can, or if the kiosk is not offline. */
  findRefusal(command: BuyCommand): Refused | null {
    const planned = this.offline ? this.plan(command) : null;
    return planned !== null && 'ok' in planned ? planned : null;
  }

  /** Sees a client's command. Returns true if the replica must not get it now. */
  intercepts(command: Command): boolean {
    const isOwn =
      this.ledger.length > 0 &&
      (this.ledger.knownResult(command) !== null || this.unreportedIn(command) !== null || this.missedBy(command) !== null);
    if (isOwn) this.waiting.push(command);
    else if (command.op === 'buy' && !this.buys.has(command.requestId)) this.buys.set(command.requestId, command);
    return isOwn;
  }

  /** No client waits for this request any more. */
  onWithdrawn(id: RequestId): void {
    this.buys.delete(id);
    this.waiting = this.waiting.filter(({ requestId }) => requestId !== id);
  }

  /** The log has a final result for this request. */
  onResult(id: RequestId): void {
    this.buys.delete(id);
  }

  /** A snapshot may hold the result of any buy. */
  onInstalled(): void {
    for (const [id, command] of this.buys) if (this.deps.tickets().knownResult(command) !== null) this.buys.delete(id);
  }

  /** Runs after every step. */
  tick(): void {
    const { replica, config, now } = this.deps;
    this.ledAt ??= now();
    if (this.ledger.length === 0) return;
    if (replica.canPropose) {
      this.ledAt = now();
      this.epoch = Math.abs(replica.clusterTime - config.clock()) > CLOCK_OFF_MS ? replica.clusterTime - now() : null;
    } else if (this.fences.isFenced && this.reserve !== null) {
      // Nobody would notice the loss of the fence's own file, but the ledger has a counter.
      this.writer.write({ t: 'closed', reserve: this.reserve.id });
    }
    this.waiting = this.waiting.filter((command) => !this.handle(command));
    if (this.leaderlessMs >= OFFLINE_MS && this.offline) for (const command of this.buys.values()) this.sell(command);
  }

  private get leaderlessMs(): Millis {
    return this.ledAt === null ? 0 : this.deps.now() - this.ledAt;
  }

  private plan(command: BuyCommand): ReserveSale | Refused {
    const { replica, tickets, now } = this.deps;
    const time = this.epoch === null ? replica.clusterTime : Math.round(this.epoch + now());
    return this.ledger.planSale(command, this.reserve!, Math.max(time, tickets().now));
  }

  /** A buy that can't be sold here goes on waiting for a leader. */
  private sell(command: BuyCommand): void {
    const { replica, tickets, now, tell } = this.deps;
    const { requestId } = command;
    const sale = this.plan(command);
    if ('ok' in sale) return;
    this.buys.delete(requestId);
    const isBeingCancelled = replica.view(now()).pending.some((other) => cancelledBy(other) === requestId);
    if (isBeingCancelled || this.inherited.has(requestId) || tickets().knownResult(command) !== null) return;
    // Abandon the attempt through the log. If it has left this kiosk and is chosen after all, `settle` cancels it.
    tell({ type: 'withdraw', requestId });
    this.record(command, { t: 'sale', sale: this.recalls.isInFlight(requestId) ? { ...sale, gaveUp: true } : sale });
  }

  /** @returns false if the command has to wait for the report */
  private handle(command: Command): boolean {
    const { ledger, writer, deps } = this;
    const known = ledger.knownResult(command);
    const made = this.unreportedIn(command);
    const missed = this.missedBy(command);
    if (known !== null) writer.respond(command, known);
    else if (missed !== null)
      writer.respond(command, { ok: false, op: 'cancel', reason: 'not_allowed', ...messageFields('sold_alone', missed) });
    else if (made === null) deps.tell({ type: 'propose', command });
    else if ((command.op === 'print' || command.op === 'confirm') && !ledger.isClosed(reserveOfSale(made.sale))) {
      const page = ledger.planPrint(command, made);
      if ('ok' in page) writer.respond(command, page);
      else this.record(command, page);
    } else return false;
    return true;
  }

  private record(command: Command, record: LedgerRecord): void {
    this.writer.write(record);
    this.writer.respond(command, this.ledger.knownResult(command)!);
  }

  /**
   * Returns the offline sale that a cancel is aimed at but would miss in the log, because the sale can't be reported now or is logged
   * under another request id. Returns null if there is none.
   */
  private missedBy(command: Command): string | null {
    const made = command.op === 'cancel' ? this.ledger.findByRequest(command.target) : undefined;
    if (made === undefined) return null;
    const sale = this.deps.tickets().sales.reported(made);
    return (sale === null ? !this.deps.replica.canPropose : sale.requestId !== made.requestId) ? made.sale : null;
  }

  /** The unreported sale that this command depends on; null for none. */
  private unreportedIn(command: Command): ReserveSale | null {
    const { ledger } = this;
    switch (command.op) {
      case 'print':
      case 'confirm':
        return ledger.unreportedSale(command.sale);
      case 'cancel':
        return ledger.unreportedSale(ledger.findByRequest(command.target)?.sale ?? '');
      // These depend on the cash in the drawer.
      case 'void':
      case 'payment':
      case 'shift':
        return ledger.unreported()[0] ?? null;
      default:
        return null;
    }
  }
}
