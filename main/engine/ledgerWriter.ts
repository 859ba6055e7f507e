import type { CommandResult } from '../../shared/api/responses';
import type { Command } from '../../shared/commands';
import type { LedgerRecord } from '../../shared/domain/reserves';
import type { Ledger } from '../tickets';
import type { ReserveDeps } from './reserveDeps';

/** The one writer of the ledger. It holds back every answer until the records before it are durable. One write runs at a time. */
export class LedgerWriter {
  /** Number of durable records. */
  durable: number;
  private writing = 0;
  private waiting: LedgerRecord[] = [];
  private answers: { readonly command: Command; readonly result: CommandResult; readonly after: number }[] = [];

  constructor(
    private readonly deps: ReserveDeps,
    readonly ledger: Ledger,
  ) {
    this.durable = ledger.length;
  }

  write(record: LedgerRecord): void {
    this.ledger.add(record);
    this.waiting.push(record);
  }

  answer(command: Command, result: CommandResult): void {
    // If the disk hangs, the client must not hear "not sold".
    this.deps.emit({ type: 'departed', id: command.requestId });
    this.answers.push({ command, result, after: this.ledger.length });
  }

  onRecorded(): void {
    this.durable += this.writing;
    this.writing = 0;
  }

  /** Gives the answers that are due, and starts the next write. */
  flush(): void {
    const { rules, emit } = this.deps;
    while (this.answers.length > 0 && rules.mayAnswer(this.answers[0]!.after, this.durable)) {
      const { command, result } = this.answers.shift()!;
      emit({ type: 'answered', command, result });
    }
    if (this.writing > 0 || this.waiting.length === 0) return;
    emit({ type: 'record', records: this.waiting });
    this.writing = this.waiting.length;
    this.waiting = [];
  }
}
