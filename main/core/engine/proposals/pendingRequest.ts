import type { KioskId, Slot } from '../../../../shared/ballot';
import type { Command } from '../../../../shared/commands';
import type { Millis } from '../../../paxos';
import type { RecallingCommand } from '../../tickets';

/**
 * Where a request without an outcome stands.
 *
 * - `held`: the command is at this kiosk, and is not on its way to the log, for example because it waits for a report of offline work. It
 *   may be refused, and another attempt with its id replaces it.
 * - `queued`: it is on its way to the log, but has not left this kiosk. It may still be withdrawn and refused. Another attempt only waits
 *   for it. If the log stalls, it may be served offline instead.
 * - `sent`: like `queued`, but it has reached another kiosk, or this kiosk's journal or log. It may take effect at any time, so it must not be
 *   reported as refused. If it is a sale and is served offline, the ledger notes that the log may have to cancel a second sale.
 * - `in-doubt`: it may take effect, but is not on its way to the log. It was withdrawn after it had been sent, or is from before a restart,
 *   or waits for its write to the journal or the ledger. It must not be reported as refused, and another attempt replaces it.
 */
export type Phase = 'held' | 'queued' | 'sent' | 'in-doubt';

/**
 * - `propose`: the command sets out for the log.
 * - `withdraw`: this kiosk stops sending it.
 * - `let-go`: it gets to where this kiosk can't take it back.
 * - `serve`: the ledger's result for it is durable.
 * - `decide`: the log's result for it is applied.
 */
export type Move = 'propose' | 'withdraw' | 'let-go' | 'serve' | 'decide';

const NEXT_PHASE: Readonly<Record<Phase, Readonly<Record<Move, Phase>>>> = {
  held: { propose: 'queued', withdraw: 'held', 'let-go': 'in-doubt', serve: 'held', decide: 'held' },
  queued: { propose: 'queued', withdraw: 'held', 'let-go': 'sent', serve: 'queued', decide: 'held' },
  sent: { propose: 'sent', withdraw: 'in-doubt', 'let-go': 'sent', serve: 'queued', decide: 'held' },
  'in-doubt': { propose: 'sent', withdraw: 'in-doubt', 'let-go': 'in-doubt', serve: 'held', decide: 'held' },
};

/** The copy of a command that has gone out and is not committed yet. A restart must not make this kiosk forget it. */
export interface KeptCommand {
  readonly command: Command;
  /** `log`: this kiosk leads and has it in its log, so it needs no record. Otherwise, how far its `pending` record in the journal is. */
  place: 'log' | 'writing' | 'journal';
}

export interface Recall {
  /** The command as it was last proposed. */
  command: RecallingCommand;
  startedAt: Millis;
  /** The reserves that the command is waiting for, and when the wait began. Null while a retry is in flight. */
  awaited: { readonly reserves: readonly string[]; readonly since: Millis } | null;
}

export interface Client {
  readonly handle: number;
  readonly command: Command;
  /** True if no earlier request with this id is waiting or in flight at this kiosk. */
  readonly isFirstAttempt: boolean;
  readonly startedAt: Millis;
  readonly deadlineAt: Millis;
  /**
   * Set once the request's membership change is chosen. The request then waits until the change is in force. For a transfer of leadership,
   * it waits until the kiosk in `leader` has taken over.
   */
  chosenChange: { readonly slot: Slot; readonly leader: KioskId | null } | null;
}

/** Everything that this kiosk knows about a request without an outcome. `PendingRequests` owns it. */
export class PendingRequest {
  /** Several clients may wait for the same id, or none. */
  clients: readonly Client[] = [];
  kept: KeptCommand | null = null;
  /** Whether it was pending at startup, or a client repeats it. An earlier attempt may have succeeded, so it is never sold offline. */
  isRepeat = false;
  /** Set once the log has refused the command for now, because its tickets are in reserves; see `Recalls`. */
  recall: Recall | null = null;
  private currentPhase: Phase = 'held';

  /** @param command the latest attempt's command, or the one that is on its way to the log */
  constructor(public command: Command) {}

  get phase(): Phase {
    return this.currentPhase;
  }

  /** Whether the command is on its way to the log. */
  get isProposed(): boolean {
    return this.phase === 'queued' || this.phase === 'sent';
  }

  /** Whether the command may take effect at any time, even after its clients have stopped waiting. */
  get isInFlight(): boolean {
    return this.phase === 'sent' || this.phase === 'in-doubt';
  }

  /** The command that the journal keeps or is writing, or null. */
  get journaled(): Command | null {
    return this.kept === null || this.kept.place === 'log' ? null : this.kept.command;
  }

  /** The slot in which a client's membership change was chosen; null if it is not chosen yet. */
  get chosenSlot(): Slot | null {
    return this.clients.find(({ chosenChange }) => chosenChange !== null)?.chosenChange?.slot ?? null;
  }

  /** Whether the record can be deleted: nobody waits for it, and it can't take effect any more. */
  get isOver(): boolean {
    return this.clients.length === 0 && this.phase === 'held' && this.kept === null;
  }

  move(move: Move): void {
    this.currentPhase = NEXT_PHASE[this.currentPhase][move];
    if (move === 'decide') this.recall = null;
  }
}
