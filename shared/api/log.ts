import type { KioskId, Slot } from '../ballot';
import type { Command } from '../commands';
import type { ClerkAction } from '../commands/clerk';
import type { AppliedReason, CommandResult } from '../commands/results';
import type { Admission, SoldItem } from '../domain/sales';

type Op = Command['op'];

/**
 * The public form of each command and of its result. This is the format of `show --json`, so fields must not be renamed or removed, and
 * the page gets the same form. Fields are listed one by one, so that PIN hashes and ticket secrets never leave the kiosk.
 */
const PUBLIC_FIELDS = {
  buy: {
    command: ({ items }) => ({ n: items.reduce((sum, { n }) => sum + n, 0), event: items[0]!.event, items }),
    result: ({ sale, items, total, payment, shift }) => ({ sale, ...withTickets(items), total, payment, shift }),
  },
  cancel: {
    command: ({ target }) => ({ target }),
    result: ({ sale, items }) => ({ ...(sale !== null && { sale }), ...withTickets(items) }),
  },
  void: {
    command: ({ sale, tickets, reason }) => ({ sale, ...(tickets && { n: tickets.length }), ...(reason !== undefined && { reason }) }),
    result: ({ sale, items, total }) => ({ sale, ...withTickets(items), total }),
  },
  payment: { command: ({ sale }) => ({ sale }), result: ({ sale, total, payment }) => ({ sale, total, payment }) },
  hold: { command: ({ op, action }) => ({ action: { op, action } }), result: ({ hold }) => ({ hold }) },
  print: {
    command: ({ sale, tickets, receipt }) => ({ sale, n: tickets.length, ...(receipt && { receipt }) }),
    result: ({ sale, copies }) => ({ sale, copies }),
  },
  confirm: {
    command: ({ sale, tickets, receipt, missing }) => ({
      sale,
      n: tickets.length,
      ...(receipt && { receipt }),
      ...(missing && { missing: true }),
    }),
    result: ({ sale }) => ({ sale }),
  },
  admit: {
    command: ({ sale, event, number, action }) => ({ sale, event, number, change: action }),
    result: ({ sale, number }) => ({ sale, tickets: [number] }),
  },
  event: {
    command: ({ op, action }) => ({ event: action.kind === 'create' ? action.event.id : action.event, action: { op, action } }),
    result: noFields,
  },
  clerk: { command: ({ op, action }) => ({ change: describeClerk(action), action: { op, action: withoutPin(action) } }), result: noFields },
  shift: {
    command: ({ op, action }) => ({ action: { op, action } }),
    result: ({ shift, closed }) => ({ shift, ...(closed && { closed }) }),
  },
  change: {
    command: ({ change }) => ({
      change: `${change.kind} ${change.kiosk}${change.kind === 'address' ? ` ${change.host}:${change.port}` : ''}`,
    }),
    result: noFields,
  },
  lend: { command: noFields, result: ({ reserve, lent }) => ({ ...(reserve !== null && { reserve }), lent }) },
  settle: { command: ({ reserve }) => ({ reserve }), result: ({ sales, notes, freed }) => ({ sales, notes, freed }) },
  import: { command: noFields, result: ({ sales, notes }) => ({ sales, notes }) },
  'write-off': {
    command: ({ reserve, soldUpTo }) => ({
      reserve,
      change: soldUpTo === 'stolen' ? soldUpTo : soldUpTo.map(({ event, upTo }) => `${event}=${upTo}`).join(' '),
    }),
    result: ({ freed, heldBack }) => ({ freed, heldBack }),
  },
} satisfies {
  [O in Op]: { command(command: Extract<Command, { op: O }>): object; result(result: Extract<CommandResult, { op: O; ok: true }>): object };
};

type PublicFields<O extends Op, Part extends 'command' | 'result'> = Readonly<ReturnType<(typeof PUBLIC_FIELDS)[O][Part]>>;

/** A command without its secrets. This is a discriminated union over `op`. */
export type CommandView<O extends Op = Op> = {
  [K in O]: Readonly<Pick<Command, 'requestId' | 'kiosk' | 'clerk' | 'approver' | 'at'> & { op: K }> & PublicFields<K, 'command'>;
}[O];

/** The result of a command that succeeded. */
export type ResultView<O extends Op> = { readonly ok: true; readonly duplicate?: true } & PublicFields<O, 'result'>;

interface RefusalView {
  readonly ok: false;
  readonly reason: AppliedReason;
  /** For `already_used`: the earlier admission. */
  readonly first?: Admission;
  readonly duplicate?: true;
}

/** An applied command and its result, as `show` and the page get them. This is a discriminated union over `op`. */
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
  /** For a recovery: tickets up to these numbers, in selling order, are not sold again. */
  readonly heldBack?: readonly { readonly event: string; readonly upTo: number }[];
  /** For a version entry: the version of the commands that may follow. */
  readonly version?: number;
  /** For an entry that sets the members: the first slot that they decide. */
  readonly inForce?: Slot;
}

/** Returns the public form of a command. */
export function commandView(command: Command): CommandView {
  const { op, requestId, kiosk, clerk, approver, at } = command;
  const fields = PUBLIC_FIELDS[op].command(command as never);
  return { requestId, kiosk, clerk, ...(approver !== undefined && { approver }), at, op, ...fields } as CommandView;
}

/** Returns the public form of a command and its result. */
export function loggedCommand(command: Command, result: CommandResult): LoggedCommand {
  const { ok, duplicate } = result;
  const fields = ok
    ? PUBLIC_FIELDS[result.op].result(result as never)
    : { reason: result.reason, ...(result.first && { first: result.first }) };
  return { ...commandView(command), result: { ok, ...fields, ...(duplicate && { duplicate }) } } as LoggedCommand;
}

function noFields() {
  return {};
}

function withTickets(items: readonly SoldItem[]) {
  return { tickets: items.flatMap(({ tickets }) => tickets), items };
}

/** A change to a clerk, which only says whether the PIN changes. */
export type ClerkActionView = Pick<ClerkAction, 'kind' | 'target' | 'name' | 'permissions'> & {
  readonly active?: boolean | undefined;
  readonly newPin: boolean;
};

function withoutPin(action: ClerkAction): ClerkActionView {
  const { pin, ...rest } = action;
  return { ...rest, newPin: action.kind === 'change' && pin !== undefined };
}

function describeClerk(action: ClerkAction): string {
  const { kind, target, name, permissions, pin } = action;
  const parts = [
    name === undefined ? '' : `name ${name}`,
    permissions === undefined ? '' : `may ${permissions.join(' ') || 'nothing'}`,
    pin === undefined || kind === 'add' ? '' : 'new PIN',
    kind === 'add' || action.active === undefined ? '' : action.active ? 'enabled' : 'disabled',
  ];
  return `${kind} ${target}: ${parts.filter((part) => part !== '').join(', ')}`;
}
