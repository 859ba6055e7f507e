import { canonicalJson } from '../../main/hash';
import type { BuyResponse } from '../../shared/commands/buy';
import type { RequestId } from '../../shared/domain/ids';
import type { Code, Findings } from './findings';
import { type BuyAttempt, type CommandAttempt, isSettled } from './history';
import type { Timeline } from './logs';
import type { Read, Span, Write } from './order';
import { commandFingerprint, type Fate, type Replay, type ReplayedSale } from './replay';

/** All attempts of one request. */
type Tries = readonly CommandAttempt[];

export interface JudgedResponses {
  readonly writes: readonly Write<CommandAttempt>[];
  readonly reads: readonly Read<CommandAttempt>[];
}

/**
 * Compares the clients' answers with the log, and finds out when each command was written and each answer was true. The answer to a
 * repeated request is a read of its current state. "Sold" is true until the sale is undone; all other answers stay true.
 */
export class Responses {
  private readonly tries = new Map<RequestId, CommandAttempt[]>();
  private readonly length: number;

  constructor(
    attempts: readonly CommandAttempt[],
    private readonly timeline: Timeline,
    private readonly replay: Replay,
    private readonly findings: Findings,
  ) {
    this.length = timeline.placed.length;
    for (const attempt of attempts) {
      const { requestId } = attempt.call;
      const tries = this.tries.get(requestId);
      if (tries === undefined) this.tries.set(requestId, [attempt]);
      else tries.push(attempt);
    }
  }

  judge(): JudgedResponses {
    this.judgeOrigins();
    const writes: Write<CommandAttempt>[] = [];
    const reads: Read<CommandAttempt>[] = [];
    for (const [requestId, tries] of this.tries) {
      const fate = this.replay.fates.get(requestId);
      const answered = tries.filter((attempt) => isSettled(attempt) && !this.isGivenUpHere(attempt));
      const write = writeOf(tries, answered, fate);
      if (write !== null) writes.push(write);
      for (const attempt of answered) {
        const span = this.spanOf(attempt, fate);
        if (span !== null) reads.push({ spans: [span], start: attempt.start, end: attempt.end, mayBeOld: false, about: attempt });
      }
    }
    return { writes, reads };
  }

  /** When the request was first sent by anyone; Infinity if never. */
  firstTried(requestId: RequestId): number {
    return Math.min(...this.triesOf(requestId).map(({ start }) => start));
  }

  /** Every command in the log must have been sent at the kiosk that it names, by an attempt that may have left that kiosk. */
  private judgeOrigins(): void {
    for (const { slot, command } of this.timeline.placed) {
      if (command === null) continue;
      const contents = commandFingerprint(command);
      const here = this.triesOf(command.requestId).filter(
        ({ kiosk, call }) => kiosk === command.kiosk && commandFingerprint(call) === contents,
      );
      const what = `slot ${slot}: ${command.op} ${command.requestId} of kiosk ${command.kiosk}`;
      if (here.length === 0) this.findings.add('phantom', `${what} was asked of that kiosk by no client`, command);
      else if (here.every(({ outcome }) => outcome.kind === 'not-sent'))
        this.findings.add('definite-but-committed', `${what} is in the log, and nothing of it had left the kiosk`, command, ...here);
    }
  }

  /** The positions in the log where the answer is true; null if it is wrong or needs no entry. */
  private spanOf(attempt: CommandAttempt, fate: Fate | undefined): Span | null {
    if (attempt.outcome.kind === 'refused') return this.refusedSpan(attempt, attempt.outcome.reason, fate);
    switch (attempt.call.op) {
      case 'buy':
        return this.soldSpan(attempt as BuyAttempt, fate);
      case 'cancel':
      case 'void':
      case 'print':
        return this.doneSpan(attempt, fate);
      case 'change':
        return this.changedSpan(attempt, fate);
    }
  }

  private soldSpan(attempt: BuyAttempt, fate: Fate | undefined): Span | null {
    if (fate?.kind !== 'sold') return this.lost(attempt, fate);
    if (attempt.outcome.kind !== 'ok') return null;
    const { sale, at } = fate;
    const { voided } = attempt.outcome.answer;
    const expected = buyResponse(sale);
    if (commandFingerprint(at.command) !== commandFingerprint(attempt.call) || !says(attempt.outcome.answer, expected))
      return this.wrong('answer-mismatch', attempt, `was answered otherwise than slot ${at.slot} says`, expected, at.command);
    const { undone } = sale;
    if (voided && undone?.by !== 'void') return this.wrong('answer-mismatch', attempt, 'was called void, and is not', at.command);
    if (voided && undone !== null) return [undone.position, this.length];
    return [sale.position, undone === null ? this.length : undone.position - 1];
  }

  private doneSpan(attempt: CommandAttempt, fate: Fate | undefined): Span | null {
    if (fate?.kind !== 'settled' || !fate.at.command.result.ok) return this.lost(attempt, fate);
    const { command, slot, position } = fate.at;
    const { result } = command;
    const expected = {
      ok: true,
      op: command.op,
      requestId: command.requestId,
      slot,
      ...(command.op === 'cancel' ? { target: command.target, sale: result.sale ?? null } : { sale: command.sale }),
      ...(command.op === 'print' ? { copies: result.copies } : { tickets: result.tickets, items: result.items }),
      ...(command.op === 'void' ? { total: result.total } : {}),
    };
    const same = attempt.outcome.kind === 'ok' && says(attempt.outcome.answer, expected);
    if (!same || commandFingerprint(command) !== commandFingerprint(attempt.call))
      return this.wrong('answer-mismatch', attempt, `was answered otherwise than slot ${slot} says`, expected, command);
    return [position, this.length];
  }

  /** A change without effect may be answered without a log entry. */
  private changedSpan(attempt: CommandAttempt, fate: Fate | undefined): Span | null {
    const voted = attempt.outcome.kind === 'ok' && 'inForce' in attempt.outcome.answer;
    if (fate === undefined) return voted ? this.lost(attempt, fate) : null;
    if (fate.kind !== 'settled' || !fate.at.command.result.ok) return this.lost(attempt, fate);
    return [fate.at.position, this.length];
  }

  private refusedSpan(attempt: CommandAttempt, reason: string, fate: Fate | undefined): Span | null {
    const { call } = attempt;
    if (fate?.kind === 'never') {
      const right = reason === (call.op === 'change' ? 'withdrawn' : 'cancelled');
      return right ? [fate.position, this.length] : this.wrong('refusal-mismatch', attempt, `was refused as ${reason}; it was given up`);
    }
    if (fate === undefined) {
      if (call.op === 'change') return null;
      return this.wrong('refusal-mismatch', attempt, `was refused as ${reason}, and the log does not say so`);
    }
    const { at } = fate;
    const same = commandFingerprint(at.command) === commandFingerprint(call);
    if (!same && reason === 'id_reused') return [at.position, this.length];
    if (fate.kind === 'settled') {
      const left = attempt.outcome.kind === 'refused' ? attempt.outcome.remaining : undefined;
      const right = same && !at.command.result.ok && reason === at.command.result.reason && left === fate.left;
      if (right) return [at.position, this.length];
      return this.wrong('refusal-mismatch', attempt, `was refused as ${reason}; slot ${at.slot} says otherwise`, at.command);
    }
    const { undone } = fate.sale;
    if (same && reason === 'cancelled' && undone?.by === 'cancel') return [undone.position, this.length];
    const code = same && reason !== 'cancelled' ? 'definite-but-committed' : 'refusal-mismatch';
    return this.wrong(code, attempt, `was refused as ${reason}, and slot ${at.slot} sold it`, at.command);
  }

  /**
   * A kiosk refuses to print a sale while it is cancelling that request, without asking the log. This is allowed from the cancel until
   * the kiosk knows its result, unless it already knows that the print was claimed.
   */
  private isGivenUpHere({ call, kiosk, start, end, outcome }: CommandAttempt): boolean {
    if (call.op !== 'print' || outcome.kind !== 'refused' || outcome.reason !== 'cancelled') return false;
    const sold = [...this.replay.fates.values()].find((fate) => fate.kind === 'sold' && fate.sale.sale === call.sale);
    const bought = sold?.kind === 'sold' ? sold.sale.requestId : null;
    const before = (tried: CommandAttempt) => tried.kiosk === kiosk && tried.end < start;
    if (this.triesOf(call.requestId).some((tried) => before(tried) && tried.outcome.kind === 'ok')) return false;
    return [...this.tries.values()].some((tries) => {
      const here = tries.filter((tried) => tried.kiosk === kiosk && tried.call.op === 'cancel' && tried.call.target === bought);
      const begun = here.some((tried) => tried.start < end && tried.outcome.kind !== 'not-sent');
      return begun && !here.some((tried) => before(tried) && isSettled(tried));
    });
  }

  private triesOf(requestId: RequestId): Tries {
    return this.tries.get(requestId) ?? [];
  }

  private lost(attempt: CommandAttempt, fate: Fate | undefined): null {
    const why = fate === undefined ? 'is in no log' : 'has another end in the log';
    return this.wrong('lost-ack', attempt, `was acknowledged and ${why}`, fate);
  }

  private wrong(code: Code, attempt: CommandAttempt, what: string, ...evidence: readonly unknown[]): null {
    this.findings.add(code, `${attempt.call.op} ${attempt.call.requestId} at kiosk ${attempt.kiosk} ${what}`, attempt, ...evidence);
    return null;
  }
}

/** Whether the answer has all expected fields. Later versions may add others. */
function says(answer: object, expected: object): boolean {
  const told = Object.fromEntries(Object.entries(answer).filter(([name]) => Object.hasOwn(expected, name)));
  return canonicalJson(told) === canonicalJson(expected);
}

/** When the request took effect: after it was first sent, and before it was first answered. */
function writeOf(tries: Tries, answered: Tries, fate: Fate | undefined): Write<CommandAttempt> | null {
  if (fate === undefined || fate.kind === 'never') return null;
  const contents = commandFingerprint(fate.at.command);
  const asked = tries.filter(({ call }) => commandFingerprint(call) === contents);
  const [first] = [...asked].sort((a, b) => a.start - b.start);
  if (first === undefined) return null;
  const end = Math.min(...answered.map((attempt) => attempt.end));
  return { position: fate.at.position, start: first.start, end, about: first };
}

function buyResponse({ requestId, sale, items, total, remaining, slot }: ReplayedSale): BuyResponse {
  const tickets = items.flatMap((item) => item.tickets);
  // The clients pay the exact amount in cash and have no shifts.
  const payment = { kind: total === 0 ? 'free' : 'cash', given: total, change: 0, rounding: 0 } as const;
  return {
    ok: true,
    op: 'buy',
    requestId,
    sale,
    event: items[0]?.event ?? '',
    tickets,
    items,
    total,
    payment,
    shift: null,
    remaining,
    slot,
  };
}
