import type { Command } from '../../shared/commands';
import type { CommandResult } from '../../shared/commands/results';
import type { LedgerRecord } from '../log/ledger';
import type { Ledger } from '../tickets';
import type { EngineDeps } from './effects';
import type { PendingRequests } from './pendingRequests';

/** The ledger's only writer. It runs one write at a time, and delays each response until all earlier records are durable. */
export class LedgerWriter {
  /** The number of ledger records that are on disk. */
  durableCount: number;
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
    const { rules, emit } = this.deps;
    while (this.responses.length > 0 && rules.mayRespond(this.responses[0]!.after, this.durableCount)) {
      const { command, result } = this.responses.shift()!;
      this.requests.onLedgerResult(command, result);
    }
    if (this.writingCount > 0 || this.queuedRecords.length === 0) return;
    emit({ type: 'append-ledger', records: this.queuedRecords });
    this.writingCount = this.queuedRecords.length;
    this.queuedRecords = [];
  }
}
