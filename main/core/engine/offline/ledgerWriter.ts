import { doClocksAgree } from '../../../../shared/clocks';
import type { Command } from '../../../../shared/commands';
import type { CommandResult } from '../../../../shared/commands/results.format';
import type { ReserveSale } from '../../../../shared/domain/reserves/reserves';
import type { Millis } from '../../../paxos';
import type { LedgerRecord } from '../../formats/ledger';
import type { Ledger } from '../../tickets';
import type { EngineDeps } from '../effects';
import type { PendingRequests } from '../proposals/pendingRequests';

/** The ledger's only writer. It runs one write at a time, and delays each response until all earlier records are durable. */
export class LedgerWriter {
  /** The number of ledger records that are on disk. */
  durableCount: number;
  /** When each sale since startup was made, on the monotonic clock. */
  private readonly soldAt = new Map<string, Millis>();
  private writingCount = 0;
  private queuedRecords: LedgerRecord[] = [];
  private responses: { readonly command: Command; readonly result: CommandResult; readonly after: number }[] = [];

  constructor(
    private readonly deps: EngineDeps,
    readonly ledger: Ledger,
    private readonly requests: Pick<PendingRequests, 'onInFlight' | 'onLedgerResult'>,
  ) {
    this.durableCount = ledger.length;
  }

  write(record: LedgerRecord): void {
    if (this.ledger.length === 0 && record.t !== 'begun') this.write({ t: 'begun', uid: this.deps.config.uid });
    this.ledger.add(record);
    this.queuedRecords.push(record);
    if (record.t === 'sale') this.soldAt.set(record.sale.sale, this.deps.now());
  }

  /** Returns a sale for reporting. If it is known how long ago the sale was made, a wrong time is replaced by one that fits the site's. */
  withCorrectTime(sale: ReserveSale): ReserveSale {
    const soldAt = this.soldAt.get(sale.sale);
    if (soldAt === undefined) return sale;
    const at = Math.max(0, Math.round(this.deps.statuses.clusterTime.now - (this.deps.now() - soldAt)));
    // The clock may have been so far behind that the sale got the log's last time, which is from before the outage.
    return sale.wrongClock || !doClocksAgree(at, sale.at) ? { ...sale, at, wrongClock: true } : sale;
  }

  /** Forgets when the sales were made, because the monotonic clock may have stopped while the machine slept. */
  onSlept(): void {
    this.soldAt.clear();
  }

  /** Responds to a command once everything written so far is durable. */
  respond(command: Command, result: CommandResult): void {
    // Mark the command as in flight, so that if the disk hangs, the client gets `timeout` instead of a false "not sold".
    this.requests.onInFlight(command.requestId);
    this.responses.push({ command, result: result.ok ? result : { ...result, offline: true }, after: this.ledger.length });
  }

  onAppended(): void {
    this.durableCount += this.writingCount;
    this.writingCount = 0;
  }

  /** Sends the responses whose records are durable, and starts the next write. */
  flush(): void {
    // After an earlier response, a crash could make the kiosk forget a sale, and sell its tickets again.
    while (this.responses.length > 0 && this.responses[0]!.after <= this.durableCount) {
      const { command, result } = this.responses.shift()!;
      this.requests.onLedgerResult(command, result);
    }
    if (this.writingCount > 0 || this.queuedRecords.length === 0) return;
    this.deps.emit({ type: 'append-ledger', records: this.queuedRecords });
    this.writingCount = this.queuedRecords.length;
    this.queuedRecords = [];
  }
}
