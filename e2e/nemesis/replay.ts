import { type ExpectedResult, Model, matches, type Position } from '../../main/core/tickets/testing/model';
import { Violation } from '../../main/simulator/violation';
import { toCommandView, toLoggedCommand } from '../../shared/api/log';
import type { KioskId } from '../../shared/ballot';
import type { Command } from '../../shared/commands';
import type { CommandResult } from '../../shared/commands/results.format';
import type { EventSpec } from '../../shared/domain/site/site';
import type { Findings } from './findings';
import type { CommandAttempt, CommandCall } from './history';
import type { LogEntryView, LoggedCommand } from './logs';

/** Runs a log through the reference model, and reports every result that differs from the model's. */
export class Replay {
  readonly model: Model;
  readonly executed: { readonly command: Command; readonly position: Position; readonly result: ExpectedResult }[] = [];
  /** The numbers of sold and lent tickets of each event after each slot, from slot 0 on. */
  readonly countsAfter: { readonly id: string; readonly capacity: number; readonly sold: number; readonly lent: number }[][] = [];

  /** @param findCommand converts a command as `show` displays it to the full command, or returns null if the model should skip it */
  constructor(
    events: readonly EventSpec[],
    entries: readonly LogEntryView[],
    findCommand: (logged: LoggedCommand) => Command | null,
    private readonly findings: Findings,
  ) {
    this.model = new Model(events);
    this.recordCounts();
    // No kiosk loses its data during a run, so a kiosk's id can serve as its incarnation.
    for (const { slot, commands, members, inForce } of entries) {
      if (members !== undefined && inForce !== undefined) this.model.members = new Map(members.map((kiosk) => [kiosk, String(kiosk)]));
      for (const [index, logged] of commands.entries()) {
        const command = findCommand(logged);
        const fields = { own: 'own' in logged || undefined, incarnation: String(logged.kiosk) };
        if (command !== null) this.execute({ ...command, ...fields } as Command, { slot, index: index + 1 }, logged);
      }
      this.recordCounts();
    }
  }

  private execute(command: Command, position: Position, logged: LoggedCommand): void {
    const actual = { op: logged.op, reserve: null, ...logged.result } as CommandResult;
    const label = `slot ${position.slot}: ${command.op} ${command.requestId}`;
    try {
      const result = this.model.execute(command, position, actual);
      if (!result.duplicate) this.executed.push({ command, position, result });
      // The model validates `lend` and `settle` itself, and predicts only that they succeed, not their full results.
      const isPredicted = command.op !== 'lend' && command.op !== 'settle';
      const expected = isPredicted ? toLoggedCommand(command, { op: command.op, ...result } as CommandResult).result : result;
      if (!matches(logged.result, { duplicate: undefined, sale: undefined, ...expected }))
        this.findings.add('wrong-result', `${label} should have the result ${JSON.stringify(expected)}`, logged);
    } catch (error) {
      if (!(error instanceof Violation)) throw error;
      this.findings.add('wrong-result', `${label}: ${error.message}`, logged);
    }
  }

  private recordCounts(): void {
    const { events } = this.model;
    this.countsAfter.push([...events].map(([id, { capacity, sold, lent }]) => ({ id, capacity, sold: sold.size, lent: lent.size })));
  }
}

/** Returns the command that a kiosk builds from a client's call. */
export function toCommand(call: CommandCall, kiosk: KioskId): Command {
  const commonFields = { kiosk, clerk: 'operator', issued: 0, at: 0 };
  if (call.op !== 'change') return { ...call, ...commonFields } as Command;
  const [kind, target] = call.change.split(' ');
  return { ...call, ...commonFields, change: { kind, kiosk: Number(target) } } as Command;
}

/**
 * Finds the client's request that produced a logged command. Reports a violation if no client sent the request to that kiosk, or if the
 * kiosk told every client that it had not passed the request on.
 * @param attempts all attempts with the command's request id
 */
export function findSentCommand(logged: LoggedCommand, attempts: readonly CommandAttempt[], findings: Findings): Command | null {
  const { op, requestId, kiosk, clerk, at, result, offline } = logged;
  const matchingAttempts = attempts.filter((attempt) =>
    matches(logged, { ...toCommandView(toCommand(attempt.call, attempt.kiosk)), requestId, clerk, at }),
  );
  if (matchingAttempts[0] === undefined) {
    findings.add('phantom', `${op} ${requestId} is in the log, but no client sent it to kiosk ${kiosk}`, logged);
    return null;
  }
  if (matchingAttempts.every(({ outcome }) => outcome.kind === 'not-sent'))
    findings.add(
      'not-sent-but-committed',
      `${op} ${requestId} is in the log, but kiosk ${kiosk} said it was not sent`,
      logged,
      ...matchingAttempts,
    );
  // The model takes the outcome of a membership change from the log, because the leader decides that outcome. `checkMembership` validates
  // it separately.
  return {
    ...toCommand(matchingAttempts[0].call, kiosk),
    requestId,
    ...(offline && { offline }),
    ...(op === 'change' && { outcome: result.reason ?? 'done' }),
  } as Command;
}
