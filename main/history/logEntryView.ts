import type { CommandView } from '../../shared/api/actions';
import type { CommandResult, LogEntryView, LoggedCommand } from '../../shared/api/responses';
import { formatBallot } from '../../shared/ballot';
import type { Command } from '../../shared/commands';
import { findLoggedDefinition } from '../../shared/commands';
import type { AppliedEntry } from '../log/appliedEntry';
import { ALPHA } from '../paxos';

/** A log entry for `show` and the window. It has no PINs. */
export function logEntryView(entry: AppliedEntry): LogEntryView {
  const { slot, value } = entry;
  const base = { slot, ballot: formatBallot(entry.ballot), kind: value.kind };
  switch (value.kind) {
    case 'founding':
      return {
        ...base,
        commands: [],
        members: value.members.map(({ kiosk }) => kiosk),
        events: value.events.map(({ id, capacity }) => ({ id, capacity })),
        inForce: slot,
      };
    case 'no-op':
      return { ...base, commands: [] };
    case 'version':
      return { ...base, commands: [], version: value.version };
    case 'recovery':
      return {
        ...base,
        commands: [],
        members: value.members.map(({ kiosk }) => kiosk),
        generation: value.generation,
        inForce: slot + 1,
        ...(value.heldBack === undefined ? {} : { heldBack: value.heldBack }),
      };
    case 'batch':
      return { ...base, commands: value.commands.map((command, index) => logged(command, entry.results[index]!)) };
    case 'configuration':
      return {
        ...base,
        commands: [logged(value.command, entry.results[0]!)],
        members: value.members.map(({ kiosk }) => kiosk),
        // A configuration that was proposed while another was pending changes nothing.
        ...(entry.results[0]!.ok && !entry.results[0]!.duplicate ? { inForce: slot + ALPHA } : {}),
      };
  }
}

/** Describes a command for a screen, without PINs and secrets. */
export function commandView(command: Command): CommandView {
  const { op, requestId, kiosk, clerk, approver, at } = command;
  return {
    requestId,
    kiosk,
    clerk,
    ...(approver === undefined ? {} : { approver }),
    at,
    op,
    ...findLoggedDefinition(op).logged(command as never),
  };
}

function logged(command: Command, result: CommandResult): LoggedCommand {
  return { ...commandView(command), result: summarizeResult(result) };
}

function summarizeResult(result: CommandResult): LoggedCommand['result'] {
  const duplicate = result.duplicate ? { duplicate: true as const } : {};
  if (!result.ok) return { ok: false, reason: result.reason, ...(result.first === undefined ? {} : { first: result.first }), ...duplicate };
  return { ok: true, ...findLoggedDefinition(result.op).loggedResult(result as never), ...duplicate };
}
