import type { Command } from '../../../../shared/commands';
import type { CommandResult } from '../../../../shared/commands/results.format';
import { type LocalReserveView, MAX_SALES_PER_SETTLE, type Reserve } from '../../../../shared/domain/reserves/reserves';
import { deriveReserveId, type Ledger } from '../../tickets';
import type { EngineDeps } from '../effects';
import { type CommandBody, createAutomaticCommand } from '../proposals/automatic';
import type { LedgerWriter } from './ledgerWriter';

/** The target size of a kiosk's reserve, in tickets, by event id. */
type FairShares = ReadonlyMap<string, number>;

/**
 * Reports this kiosk's offline work from its ledger to the log, and keeps its reserve close to its fair share of the remaining tickets. To
 * replace a reserve that is too small or too large, the kiosk first borrows a new one, and then closes and settles the old one. Each step
 * is derived from the applied log and the ledger alone, so the work resumes after a restart.
 */
export class Borrower {
  /** The most recent report of offline sales to the log: the reserve, the number of sales, and any notes. Null before the first report. */
  lastReport: LocalReserveView['reported'] = null;
  /** Set when the kiosk is shutting down. It then returns its reserve and borrows no other. */
  isStopping = false;
  /** The automatic command (such as `lend` or `settle`) that is in flight, and the fair shares at the time it was proposed. */
  private inFlight: { readonly command: Command; readonly shares: string } | null = null;
  /** The last reserve borrowed since startup, and this kiosk's fair shares (target reserve sizes) at the time of the request. */
  private lastLoan: { readonly reserve: string | null; readonly shares: string } | null = null;
  /** What `nextCommand` depends on, as it was when there was last nothing to do. Until it changes, the shares need not be worked out again. */
  private idleState = '';
  private readonly ledger: Ledger;

  constructor(
    private readonly deps: EngineDeps,
    private readonly writer: LedgerWriter,
  ) {
    this.ledger = writer.ledger;
  }

  /** Whether everything in the ledger has been reported to the log, and this kiosk holds no reserve that it could still return. */
  get hasReturnedReserves(): boolean {
    const { ledger } = this;
    const holdsReserve = this.ownReserves.some(({ id, state }) => state === 'open' && !ledger.mayBeMissingSales(id));
    return (
      !holdsReserve && this.inFlight === null && ledger.unreportedSales().length === 0 && ledger.listReportableCommands(1).length === 0
    );
  }

  onApplied(command: Command, result: CommandResult): void {
    if (command.requestId !== this.inFlight?.command.requestId) return;
    const { shares } = this.inFlight;
    this.inFlight = null;
    if (result.ok && result.op === 'lend') {
      this.lastLoan = { reserve: result.reserve, shares };
      // If the ledger has lost records, write `resumed` to mark it as complete from this `lend` onward. That is safe because the
      // records were lost before the `lend` was proposed, so none of them can refer to its reserve or to a later one.
      if (this.ledger.isAwaitingResume) this.writer.write({ t: 'resumed', reserve: result.reserve ?? `${result.slot}.1` });
    }
    if (command.op !== 'settle' || !result.ok || result.op !== 'settle' || result.sales.length + result.notes.length === 0) return;
    for (const { kind, sale } of result.notes) if (kind === 'event_lost') this.ledger.skipReporting(sale);
    const { reserve } = command;
    const previous = this.lastReport?.reserve === reserve ? this.lastReport : { sales: 0, notes: [] };
    this.lastReport = { reserve, sales: previous.sales + result.sales.length, notes: [...previous.notes, ...result.notes] };
  }

  /**
   * Called after a snapshot is installed. Abandons the command in flight, because its result may be in a slot that the snapshot skipped.
   */
  onSnapshotInstalled(): void {
    if (this.inFlight !== null) this.deps.enqueueInput({ type: 'withdraw', requestId: this.inFlight.command.requestId });
    this.inFlight = null;
  }

  tick(): void {
    const { replica, enqueueInput } = this.deps;
    // A reserve is settled only once the whole ledger is durable. Otherwise a crash could reopen a reserve whose tickets are back in the
    // pool. A limit is tightened here before it is relaxed elsewhere (Barbará and Garcia-Molina, "The Demarcation Protocol", 1992).
    if (!replica.canPropose || this.writer.durableCount < this.ledger.length) return;
    for (const command of this.ledger.listReportableCommands(MAX_SALES_PER_SETTLE))
      if (!this.deps.forwarder.isSending(command.requestId)) enqueueInput({ type: 'propose', command });
    const state = `${this.deps.shop().applied} ${this.ledger.length} ${this.isStopping}`;
    if (this.inFlight !== null || state === this.idleState) return;
    const shares = this.fairShares;
    const body = this.nextCommand(shares);
    this.idleState = body === null ? state : '';
    if (body === null) return;
    const command = createAutomaticCommand(this.deps, body);
    this.inFlight = { command, shares: [...shares].join() };
    enqueueInput({ type: 'propose', command });
  }

  /** Returns the next command to propose. Returns null if there is nothing to do, or if a ledger record must become durable first. */
  private nextCommand(shares: FairShares): CommandBody | null {
    const { ledger, ownReserves } = this;
    const newest = ownReserves.at(-1);
    const current = newest?.state === 'open' && ledger.inUse && !ledger.isClosed(newest.id) ? newest : null;
    const size = current === null ? 'small' : this.classifySize(current, shares);
    // Settle the old reserve before borrowing another, so that a kiosk holds at most two. Skip a reserve whose ledger records were lost,
    // because the operator has to write it off.
    const oldReserve = ownReserves.find((reserve) => reserve !== current && !ledger.mayBeMissingSales(reserve.id));
    if (oldReserve === undefined && size !== 'right') {
      const requested = [...shares].map(([event, n]) => ({ event, n: this.countLendable(event, n) })).filter(({ n }) => n > 0);
      // A ledger that has lost records is usable again only after a new `lend`, so propose one even if no tickets are wanted.
      if (requested.length > 0 || ledger.isAwaitingResume) return this.nextLendCommand(requested);
    }
    const reserveToClose = oldReserve ?? (size === 'large' ? current : null);
    if (reserveToClose !== null && !ledger.isClosed(reserveToClose.id)) {
      this.writer.write({ t: 'closed', reserve: reserveToClose.id });
      return null;
    }
    if (ledger.inUse && ownReserves.length === 0 && shares.size === 0 && this.hasReturnedReserves) this.writer.write({ t: 'ended' });
    return this.nextSettleCommand();
  }

  private nextLendCommand(requested: { event: string; n: number }[]): CommandBody | null {
    const { config, shop } = this.deps;
    const { node: kiosk, incarnation } = config.self;
    if (this.ledger.inUse)
      return {
        op: 'lend',
        incarnation,
        after: shop().reserves.findNewestId(kiosk),
        wanted: requested,
      };
    this.writer.write({ t: 'begun', uid: config.uid });
    return null;
  }

  /**
   * Returns the next `settle` command, or null if none is needed. The command reports the oldest offline sales that are not in the log yet.
   * Once a closed reserve has no more sales to report, the command also returns its unsold tickets to the pool.
   */
  private nextSettleCommand(): CommandBody | null {
    const { ledger, ownReserves } = this;
    // Shifts must be reported before their sales, because the log assigns the shift numbers.
    if (ledger.unreportedOpening !== null) return null;
    const unreported = ledger.unreportedSales();
    // Take the reserve id from the sale, because the applied log may lack that reserve after a restart or a recovery.
    const reserve =
      unreported[0] === undefined ? ownReserves.find((item) => this.mayReturnUnsold(item))?.id : deriveReserveId(unreported[0].sale);
    if (reserve === undefined) return null;
    const reserveSales = unreported.filter(({ sale }) => deriveReserveId(sale) === reserve);
    const sales = reserveSales.slice(0, MAX_SALES_PER_SETTLE).map((sale) => this.writer.withCorrectTime(sale));
    const isLast = sales.length === reserveSales.length && ownReserves.some((item) => item.id === reserve && this.mayReturnUnsold(item));
    return { op: 'settle', reserve, incarnation: this.deps.config.self.incarnation, sales, last: isLast };
  }

  /** Reports whether a reserve's unsold tickets may be returned to the pool. */
  private mayReturnUnsold({ id, items }: Reserve): boolean {
    if (!this.ledger.isClosed(id)) return false;
    // If the ledger may have lost sales, a ticket that looks unsold may be in a customer's hands.
    return !this.ledger.mayBeMissingSales(id) || items.every(({ tickets }) => tickets.length === 0);
  }

  /**
   * Compares the number of unsold tickets in a reserve with the kiosk's fair share. The reserve is:
   * - `large` if any event has more than twice the share, more than the maximum reserve size (`keep`), or a number in doubt;
   * - `small` if any event has less than half the share, and the pool could lend more than the reserve has. If the share equals `keep`, the
   *   threshold is the whole share instead of half;
   * - `right` otherwise.
   *
   * See "An idle site writes nothing" in docs/reserves.md.
   */
  private classifySize(reserve: Reserve, shares: FairShares): 'large' | 'small' | 'right' {
    const { ledger, lastLoan } = this;
    const countUnsold = (event: string) => ledger.unsoldNumbers(reserve, event).length;
    const reserveLimit = (event: string) => this.deps.shop().inventory.get(event)!.spec.keep ?? 0;
    if (reserve.items.some(({ event }) => countUnsold(event) > Math.min(reserveLimit(event), 2 * (shares.get(event) ?? 0)))) return 'large';
    const hasWithheld = ({ event }: Reserve['items'][number]) => {
      const { withheld } = this.deps.shop().inventory.get(event)!;
      return withheld.numbers.length > 0 && ledger.unsoldNumbers(reserve, event).some((number) => withheld.has(number));
    };
    if (reserve.items.some(hasWithheld)) return 'large';
    // Keep a reserve that was borrowed since startup if nothing has been sold from it and the shares are unchanged. The pool has already
    // lent all that it could, so borrowing again would not help.
    if (lastLoan?.reserve === reserve.id && lastLoan.shares === [...shares].join() && !ledger.hasSoldFrom(reserve.id)) return 'right';
    return [...shares].some(([event, n]) => countUnsold(event) < this.countLendable(event, n === reserveLimit(event) ? n : n / 2))
      ? 'small'
      : 'right';
  }

  /** Returns how many tickets of an event can be lent right now, up to `n`. */
  private countLendable(event: string, n: number): number {
    return Math.min(n, this.deps.shop().inventory.get(event)!.available);
  }

  private get fairShares(): FairShares {
    const { config, shop } = this.deps;
    const { node: kiosk, incarnation } = config.self;
    const { reserves, memberships, now } = shop();
    const shares = reserves.computeFairShares(kiosk, memberships.at(-1)!.members.length, now);
    const mayHold = () => !this.isStopping && shop().isMember(incarnation) && !shop().roster.isStolen(kiosk);
    return shares.size === 0 || mayHold() ? shares : new Map();
  }

  private get ownReserves(): readonly Reserve[] {
    return this.deps.shop().reserves.listLentTo(this.deps.config.self.incarnation);
  }
}
