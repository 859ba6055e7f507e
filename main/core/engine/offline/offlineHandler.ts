import { doClocksAgree } from '../../../../shared/clocks';
import type { Command } from '../../../../shared/commands';
import type { BuyCommand } from '../../../../shared/commands/sales/buy.format';
import type { CancelCommand } from '../../../../shared/commands/sales/cancel.format';
import type { PrintCommand } from '../../../../shared/commands/sales/print.format';
import type { RequestId } from '../../../../shared/domain/ids';
import type { LocalReserveView, Reserve, ReserveSale } from '../../../../shared/domain/reserves/reserves';
import { describeIssue } from '../../../../shared/domain/site/site';
import { type LedgerRecord, ledgerRecordSchema, type OfflineCommand } from '../../formats/ledger';
import { formatSaleId, type Ledger, listSubjects, type Refused, refuse } from '../../tickets';
import type { EngineDeps } from '../effects';
import type { PendingRequest } from '../proposals/pendingRequest';
import type { PendingRequests } from '../proposals/pendingRequests';
import type { Fences } from '../trust/fences';
import type { SplitBrainGuard } from '../trust/splitBrainGuard';
import type { LedgerWriter } from './ledgerWriter';

/**
 * Serves clients from the ledger while the log is stalled: it sells from the reserve, prints this kiosk's sales, admits at the gate,
 * and opens shifts. Even if the kiosk wrongly believes that it is offline, no ticket is sold twice or printed twice as an original.
 */
export class OfflineHandler {
  /** The commands that are withheld from the replica, because they depend on offline work in the ledger or on an earlier scan. */
  private deferred: Command[] = [];
  private readonly ledger: Ledger;

  constructor(
    private readonly deps: EngineDeps,
    private readonly writer: LedgerWriter,
    private readonly requests: PendingRequests,
    private readonly guard: Pick<SplitBrainGuard, 'maySellOffline' | 'mayWorkOffline'>,
    private readonly fences: Pick<Fences, 'isFenced'>,
  ) {
    this.ledger = writer.ledger;
  }

  /** The reserve that this kiosk can sell from while offline, or null if it has none. Only the newest reserve qualifies. */
  get reserve(): Reserve | null {
    const { config, shop } = this.deps;
    const { incarnation } = config.self;
    const reserve = shop().reserves.listLentTo(incarnation).at(-1);
    if (reserve?.state !== 'open' || !this.ledger.inUse || this.ledger.isClosed(reserve.id)) return null;
    return shop().isMember(incarnation) ? reserve : null;
  }

  /** Whether this kiosk is offline and has a reserve, so that it serves buys from the reserve. */
  get isSellingOffline(): boolean {
    const { isOnline, isStalled } = this.deps.progress;
    const { isElecting } = this.deps.replica;
    // A kiosk that has lost its majority says so at once, although a sale still waits until the log counts as stalled.
    return (isStalled || !(isOnline || isElecting)) && this.guard.maySellOffline && this.reserve !== null;
  }

  /** How many tickets of each event in the reserve can be sold offline. */
  get remainingByEvent(): LocalReserveView['left'] {
    const { reserve, ledger } = this;
    return (reserve?.items ?? []).map(({ event }) => {
      const { isOnSale, canSellOffline, salesEndTime } = this.deps.shop().inventory.get(event)!;
      const isSellable = isOnSale && canSellOffline && (salesEndTime === null || this.siteTime < salesEndTime);
      return { event, n: isSellable ? ledger.unsoldNumbers(reserve!, event).length : 0 };
    });
  }

  /** Returns why the reserve can't serve this buy; null if it can, or if the kiosk is not offline. */
  findRefusal(command: BuyCommand): Refused | null {
    const plan = this.isSellingOffline ? this.ledger.planSale(command, this.reserve!, this.siteTime) : null;
    return plan !== null && 'ok' in plan ? plan : null;
  }

  /**
   * Reports whether this kiosk can print a sale without the network: one that it owns, or one that it has made and that has no owner,
   * unless that is kept for pick-up.
   */
  canPrint(id: string): boolean {
    return this.findPrintRight(id) !== null;
  }

  /**
   * Fills in a command's ledger-dependent fields: those that mark this kiosk as the sale's owner, and the number of a shift that was opened
   * offline.
   */
  withLedgerFields(command: Command): Command {
    const { ledger, deps } = this;
    const shop = deps.shop();
    const { incarnation } = deps.config.self;
    if ('offline' in command) return command;
    switch (command.op) {
      case 'buy': {
        const isOwn = !ledger.isAwaitingResume && shop.isMember(incarnation) && command.pickUp === undefined;
        return this.withShiftNumber(isOwn ? { ...command, own: true } : command);
      }
      case 'void':
        return this.withShiftNumber(command);
      case 'print':
        return this.withOwnerIncarnation(command, command.sale);
      case 'cancel': {
        const sale = shop.sales.findByRequest(command.target);
        return this.withOwnerIncarnation(command, sale === null ? String(shop.applied) : formatSaleId(sale));
      }
      default:
        return command;
    }
  }

  /** Returns true if a client's command is deferred or served offline, and so must not be passed to the replica. */
  intercept(command: Command): boolean {
    if ('offline' in command) return false;
    if (this.mustWaitForOtherScan(command) || (this.ledger.length > 0 && this.dependsOnLedger(command))) {
      this.deferred.push(command);
      return true;
    }
    if (this.requests.get(command.requestId)?.isProposed) return false;
    if (this.serveIfStalled(command)) return true;
    this.requests.onProposed(command);
    return false;
  }

  onWithdrawn(id: RequestId): void {
    this.deferred = this.deferred.filter(({ requestId }) => requestId !== id);
  }

  /** Retries the deferred commands, and serves commands offline if the log is stalled. It runs after every step. */
  tick(): void {
    const { progress } = this.deps;
    if (!progress.isOnline && this.fences.isFenced && this.reserve !== null) {
      // As a second safeguard, a fenced kiosk (one that is barred from selling) also closes its reserve in the ledger. A lost fence file
      // would go unnoticed, but a lost ledger record is detected.
      this.writer.write({ t: 'closed', reserve: this.reserve.id });
    }
    for (const command of this.deferred.splice(0)) if (!this.retryDeferred(command)) this.deferred.push(command);
    if (!progress.isStalled) return;
    for (const { command, isProposed } of this.requests.all())
      if (isProposed && this.serveIfStalled(command)) this.requests.onWithdrawn(command.requestId);
  }

  /** This kiosk's best estimate of the site's time, in ms since 1970. */
  private get siteTime(): number {
    const { statuses, shop } = this.deps;
    const { now, isChosenByClerk } = statuses.clusterTime;
    return isChosenByClerk ? now : Math.max(shop().now, now);
  }

  private dependsOnLedger(command: Command): boolean {
    const { ledger } = this;
    if (ledger.has(command.requestId) || (isOfflineCommand(command) && ledger.mustExecuteLocally(command))) return true;
    return this.mustWaitForReport(command) || (command.op === 'cancel' && this.findCancelRefusal(command) !== null);
  }

  /**
   * Reports whether a command is a scan that must wait for the result of another scan of the same ticket. If both were sent at once, one
   * could be admitted by the log and the other by the ledger, which would look like a conflict.
   */
  private mustWaitForOtherScan(scan: Command): boolean {
    if (scan.op !== 'admit') return false;
    const { shop } = this.deps;
    const subjects = new Set(listSubjects(scan));
    const isOtherScan = ({ command, isProposed }: PendingRequest) =>
      isProposed &&
      command.op === 'admit' &&
      command.requestId !== scan.requestId &&
      listSubjects(command).some((subject) => subjects.has(subject)) &&
      shop().findKnownResult(command) === null;
    return [...this.requests.all()].some(isOtherScan);
  }

  /** Reports whether a command is an entry, and the ticket may have been used in a part of the log that this kiosk is about to get. */
  private mustWaitForLog(command: Command): boolean {
    return command.op === 'admit' && command.action === 'in' && this.deps.progress.isLogOutdated;
  }

  /** Reports whether a command must wait until related offline work has been reported to the log. */
  private mustWaitForReport(command: Command): boolean {
    const { ledger } = this;
    switch (command.op) {
      case 'buy':
        return ledger.unreportedOpening !== null;
      case 'cancel':
        return ledger.findUnreportedSale(ledger.findByRequest(command.target)?.sale ?? '') !== null;
      case 'void':
      case 'payment':
        return ledger.hasUnreportedCash;
      case 'shift':
        return command.action.kind !== 'open' && ledger.hasUnreportedCash;
      default:
        return false;
    }
  }

  /** Serves a deferred command from the ledger, or passes it on to the replica. Returns false if the command has to keep waiting. */
  private retryDeferred(command: Command): boolean {
    const result = this.ledger.findKnownResult(command) ?? (command.op === 'cancel' ? this.findCancelRefusal(command) : null);
    if (result !== null) this.writer.respond(command, result);
    else if (this.mustWaitForOtherScan(command)) return false;
    else if (isOfflineCommand(command) && this.ledger.mustExecuteLocally(command)) {
      if (this.mustWaitForLog(command)) return false;
      this.execute(command);
    } else if (this.mustWaitForReport(command)) return command.op === 'buy' && this.serveIfStalled(command);
    else this.deps.submit({ type: 'propose', command: this.withLedgerFields(command) });
    return true;
  }

  /** Serves a command offline if the log is stalled and offline work is allowed. Returns false if the command must wait for the log. */
  private serveIfStalled(command: Command): boolean {
    const { shop, progress } = this.deps;
    if (!progress.isStalled || (command.op !== 'buy' && !isOfflineCommand(command))) return false;
    if (!(command.op === 'buy' ? this.guard.maySellOffline : this.guard.mayWorkOffline)) return false;
    // There is nothing left to do if the log already has a result, for example because the request was cancelled.
    if (shop().findKnownResult(command) !== null) return true;
    if (command.op === 'buy') return this.sell(command);
    if (!this.canExecute(command) || this.mustWaitForLog(command)) return false;
    this.execute(command);
    return true;
  }

  private sell(command: BuyCommand): boolean {
    const { requestId } = command;
    const { reserve } = this;
    const request = this.requests.get(requestId);
    if (reserve === null || request?.isRepeat || this.requests.isBeingCancelled(requestId)) return false;
    const record = this.ledger.planSale(command, reserve, this.siteTime);
    if ('ok' in record) return false;
    // If the request was already sent to the leader, it may still produce a second sale in the log. Setting `gaveUp` makes the log cancel
    // that sale when this offline sale is reported.
    const sale: ReserveSale = {
      ...record.sale,
      ...(request?.isInFlight || request?.kept ? { gaveUp: true } : {}),
      ...(doClocksAgree(this.deps.config.clock(), record.sale.at) ? {} : { wrongClock: true }),
    };
    this.finish(command, { ...record, sale });
    return true;
  }

  private findPrintRight(id: string): 'originals' | 'copies' | null {
    const { shop, config } = this.deps;
    if (this.ledger.findUnreportedSale(id) !== null) return 'originals';
    const sale = shop().sales.find(id);
    // The same request may have made two sales, one in the log and one offline. The sale in the log will be cancelled when the offline sale
    // is reported, so this kiosk must not print the one in the log.
    if (sale === null || (this.ledger.findByRequest(sale.requestId)?.sale ?? id) !== id) return null;
    // Only the log knows whether another kiosk has handed it over.
    if (sale.pickUp !== undefined) return null;
    const owner = shop().findOwner(sale);
    if (owner !== null) return owner === config.self.incarnation ? 'originals' : null;
    // The log gives the originals to whoever asks first.
    return sale.kiosk === config.self.node ? 'copies' : null;
  }

  private canExecute(command: OfflineCommand): boolean {
    const shop = this.deps.shop();
    if (command.op === 'print' || command.op === 'confirm') return this.canPrint(command.sale);
    // A scan requires a known event, because the event's date has to be checked. Opening a shift requires a reserve, because there would be
    // nothing to sell without one.
    return command.op === 'admit' ? shop.inventory.get(command.event) !== undefined : this.reserve !== null;
  }

  /** Executes a command against the ledger instead of the log. */
  private execute(command: OfflineCommand): void {
    const { ledger, deps } = this;
    const sale = command.op === 'print' ? (ledger.findUnreportedSale(command.sale) ?? deps.shop().sales.find(command.sale)) : null;
    if (command.op === 'print' && sale !== null && this.requests.isBeingCancelled(sale.requestId)) {
      this.finish(command, refuse('print', 'cancelled', 'being_cancelled', command.sale));
      return;
    }
    const isUndecided = (other: Command) =>
      !('offline' in other) && !ledger.has(other.requestId) && deps.shop().findKnownResult(other) === null;
    // A command in flight counts as applied, because the log may have chosen it without this kiosk's knowledge.
    const inFlight = this.requests.listJournaled().filter((other) => other.requestId !== command.requestId && isUndecided(other));
    this.finish(command, ledger.planCommand(command.op === 'print' ? this.toOfflineClaim(command) : command, this.siteTime, inFlight));
  }

  /** The ledger takes a claim's incarnation for the owner's, and gives originals only then. */
  private toOfflineClaim({ incarnation: _, ...claim }: PrintCommand): PrintCommand {
    return this.findPrintRight(claim.sale) === 'originals' ? this.withOwnerIncarnation(claim, claim.sale) : claim;
  }

  /**
   * Withdraws a command from the replica and responds with its offline outcome. A successful outcome is a ledger record, which is made
   * durable before the response is sent.
   */
  private finish(command: Command, plan: LedgerRecord | Refused): void {
    // A record that breaks the ledger's schema would keep this kiosk from starting.
    const issue = 'ok' in plan ? undefined : ledgerRecordSchema.safeParse(plan).error?.issues[0];
    const outcome = issue === undefined ? plan : refuse(command.op, 'not_allowed', 'misunderstood', describeIssue(issue));
    this.deps.enqueueInput({ type: 'withdraw', requestId: command.requestId });
    if (!('ok' in outcome)) this.writer.write(outcome);
    this.writer.respond(command, 'ok' in outcome ? outcome : this.ledger.findKnownResult(command)!);
  }

  /**
   * Checks whether a `cancel` may be sent to the leader, and returns null if so. It returns a refusal if printing of the sale has started
   * offline, or if the sale was made offline and can't be found in the log.
   */
  private findCancelRefusal({ target }: CancelCommand): Refused | null {
    const { ledger, deps } = this;
    const offlineSale = ledger.findByRequest(target);
    const loggedSale = offlineSale === undefined ? deps.shop().sales.findByRequest(target) : deps.shop().sales.findReported(offlineSale);
    // A cancel finds its sale in the log by request id. That fails for an offline sale in two cases: the sale is not in the log yet and this
    // kiosk is offline, or the sale was logged under a different request id.
    if (offlineSale !== undefined && (loggedSale === null ? !deps.progress.isOnline : loggedSale.requestId !== target))
      return refuse('cancel', 'not_allowed', 'sold_alone', offlineSale.sale);
    const id = offlineSale?.sale ?? (loggedSale === null ? '' : formatSaleId(loggedSale));
    const marks = ledger.findPrintState(id);
    const isClaimed = marks !== null && (marks.receipts > 0 || marks.claims.some((claims) => claims > 0));
    // The log may not have this claim yet, and would put a printed ticket back on sale.
    return isClaimed ? refuse('cancel', 'printed', 'printed', id) : null;
  }

  /**
   * Adds this kiosk's incarnation to a command, to show that it comes from the sale's owner. Returns the command unchanged if the ledger
   * may have lost any of the sale's print records, because the kiosk could then print an original twice.
   */
  private withOwnerIncarnation<C extends Command>(command: C, sale: string): C {
    return this.ledger.isComplete(sale) ? { ...command, incarnation: this.deps.config.self.incarnation } : command;
  }

  /**
   * Fills in a missing shift number. This is needed for a shift that was opened offline, which gets its number only once it is reported.
   */
  private withShiftNumber<C extends Extract<Command, { op: 'buy' | 'void' }>>(command: C): C {
    const shift = command.shift === undefined ? this.ledger.findOpenShiftNumber(command.clerk) : null;
    return shift === null ? command : { ...command, shift };
  }
}

/** Reports whether a command can be executed offline. It is false for buys, which are handled separately. */
function isOfflineCommand(command: Command): command is OfflineCommand {
  const { op } = command;
  return op === 'print' || op === 'confirm' || op === 'admit' || (op === 'shift' && command.action.kind === 'open');
}
