import { readFileSync, statSync } from 'node:fs';
import { z } from 'zod';
import type { MutatingRequest } from '../../../shared/api/requests';
import type { Command } from '../../../shared/commands';
import { isAllCash } from '../../../shared/domain/money/paymentKinds';
import { writeDurably } from '../../io/storage/files';

export const questionsSchema = z.array(z.string());

/**
 * The commands in the outbox that belong to a question: card sales that are paid afterwards, and their changes to cash. A command does not
 * show that, and a saved outbox may have card sales that were paid first. So `questions.json` has their ids.
 */
export class Questions extends WeakSet<Command> {
  /** What the file holds, or null if that is unknown. Ids that the outbox no longer has mean nothing. */
  private saved: readonly string[] | null = null;

  constructor(private readonly file: string) {
    super();
  }

  /** Reads the file, and then the outbox's commands, which it returns. @throws if either can't be read */
  restore(readCommands: () => readonly Command[]): readonly Command[] {
    this.saved = statSync(this.file, { throwIfNoEntry: false }) ? questionsSchema.parse(JSON.parse(readFileSync(this.file, 'utf8'))) : [];
    const commands = readCommands();
    for (const command of commands) if (this.saved.includes(command.requestId)) this.add(command);
    return commands;
  }

  /** No crash may leave an unpaid sale without its question, so the file names `all` that have one. @throws the system's error */
  async save(commands: readonly Command[], all: readonly Command[]): Promise<void> {
    const { saved } = this;
    if (saved !== null && commands.every((command) => this.has(command) === saved.includes(command.requestId))) return;
    const ids = all.filter((command) => this.has(command)).map(({ requestId }) => requestId);
    this.saved = null;
    await writeDurably(this.file, JSON.stringify(ids));
    this.saved = ids;
  }

  /** Returns the id of the request that is cancelled, or of the sale that is changed to cash. */
  findTarget(request: MutatingRequest | Command): string | undefined {
    return request.op === 'cancel' ? request.target : request.op === 'payment' && isAllCash(request.payment) ? request.sale : undefined;
  }

  /** The customer has left, or is paying in cash. */
  mustBeSent(command: Command): boolean {
    return command.op === 'cancel' || (command.op === 'payment' && this.has(command));
  }
}
