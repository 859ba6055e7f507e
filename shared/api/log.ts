import type { KioskId, Slot } from '../ballot';
import type { Command } from '../commands';
import { type AnyLoggedCommandDefinition, findLoggedDefinition } from '../commands';
import type { AppliedRefusalReason, CommandResult } from '../commands/results.format';
import type { Admission } from '../domain/sales/sales';

type Op = Command['op'];

type PublicFields<O extends Op, Part extends 'command' | 'result'> = Readonly<
  ReturnType<Extract<AnyLoggedCommandDefinition, { op: O }>['logView'][Part]>
>;

/**
 * A command with its secret fields removed. This is a discriminated union over `op`. If the command was executed offline and added to the
 * log later, `offline` is the id of the original request.
 */
export type CommandView<O extends Op = Op> = {
  [K in O]: Readonly<Pick<Command, 'requestId' | 'kiosk' | 'clerk' | 'approver' | 'at'> & { op: K; offline?: string | undefined }> &
    PublicFields<K, 'command'>;
}[O];

export type ResultView<O extends Op> = { readonly ok: true; readonly duplicate?: true } & PublicFields<O, 'result'>;

interface RefusalView {
  readonly ok: false;
  readonly reason: AppliedRefusalReason;
  /** For `already_used`: the earlier admission. */
  readonly first?: Admission;
  readonly duplicate?: true;
}

/** An applied command and its result, as shown by the `show` command and on screen. This is a discriminated union over `op`. */
export type LoggedCommand<O extends Op = Op> = { [K in O]: CommandView<K> & { readonly result: ResultView<K> | RefusalView } }[O];

/** A committed entry, as `show` returns it. */
export interface LogEntryView {
  readonly slot: Slot;
  readonly ballot: string;
  readonly kind: 'founding' | 'batch' | 'configuration' | 'recovery' | 'version' | 'no-op';
  readonly commands: readonly LoggedCommand[];
  readonly members?: readonly KioskId[];
  readonly events?: readonly { readonly id: string; readonly capacity: number }[];
  readonly generation?: number;
  /** For a recovery entry: its time, in ms since 1970. */
  readonly at?: number;
  /** For a recovery entry: how many tickets of each event may have been sold in the lost entries. */
  readonly unseen?: readonly { readonly event: string; readonly n: number }[];
  /** For a recovery entry: the kiosks that the recovered kiosk knew as retired, and those whose theft the log lacked. */
  readonly retired?: readonly KioskId[];
  readonly stolen?: readonly KioskId[];
  /** For a version entry: the command version that later entries may use. */
  readonly version?: number;
  /** For an entry that sets the membership: the first slot that the new members vote on. */
  readonly inForce?: Slot;
}

export function toCommandView(command: Command): CommandView {
  const { op, requestId, kiosk, clerk, approver, at } = command;
  const fields = findLoggedDefinition(op).logView.command(command as never);
  return {
    requestId,
    kiosk,
    clerk,
    ...(approver !== undefined && { approver }),
    at,
    op,
    ...('offline' in command && { offline: command.offline }),
    ...fields,
  } as CommandView;
}

export function toLoggedCommand(command: Command, result: CommandResult): LoggedCommand {
  const { ok, duplicate } = result;
  const fields = ok
    ? findLoggedDefinition(result.op).logView.result(result as never)
    : { reason: result.reason, ...(result.first && { first: result.first }) };
  return { ...toCommandView(command), result: { ok, ...fields, ...(duplicate && { duplicate }) } } as LoggedCommand;
}
