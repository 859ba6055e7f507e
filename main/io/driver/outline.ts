/**
 * What the trace keeps of messages and values. An outline is small however large the original is, and it has no secrets and no names: of a
 * command it keeps only the operation and, for a sale, the number of tickets.
 */
import { isAutomatic, isStep } from '../../../shared/api/housekeeping';
import type { Ballot, Slot } from '../../../shared/ballot';
import type { Command } from '../../../shared/commands';
import type { SlotRange } from '../../../shared/commands/site/trace';
import type { Message } from '../../core/formats/messages';
import type { Value } from '../../core/formats/values';
import { ALPHA, type App, describeMessage, describeSlots, describeValue, type Message as PaxosMessage } from '../../paxos';

/** Stands for some commands, or for another value that the application has proposed. */
interface CommandOutline {
  readonly kind: 'command';
  /** The operation of the first sale or, if there is none, of the first command that somebody has asked for, or else of the first. */
  readonly op: string;
  /** The number of tickets in that sale, or 0. */
  readonly tickets: number;
  readonly count: number;
  readonly isHousekeeping: boolean;
}

interface Outlined extends App {
  readonly command: CommandOutline;
}

export type ValueOutline = Extract<PaxosMessage<Outlined>, { t: 'accept' }>['entries'][number]['value'];

export interface EntryOutline {
  readonly slot: Slot;
  readonly ballot: Ballot;
  readonly value: ValueOutline;
}

/** A message, cut down. `omitted` counts the entries that were cut from its end. */
export type MessageOutline = (PaxosMessage<Outlined> | { readonly t: 'forward'; readonly value: CommandOutline }) & {
  readonly omitted?: number;
};

const NO_BYTES = new Uint8Array();

/** Returns the outline of a message, or null if the trace leaves it out: heartbeats, reads, and what is no part of Paxos. */
export function outlineMessage(message: Message): MessageOutline | null {
  switch (message.t) {
    case 'prepare':
    case 'reject':
    case 'commit':
    case 'hand-over':
    case 'barrier':
    case 'barrier-ack':
    case 'log-request':
    case 'snapshot-request':
      return message;
    case 'accepted':
      return message.slots.length <= ALPHA
        ? message
        : { ...message, slots: message.slots.slice(0, ALPHA), omitted: message.slots.length - ALPHA };
    case 'accept':
    case 'promise':
    case 'log-page':
      return {
        ...message,
        entries: outlineEntries(message.entries),
        omitted: Math.max(0, message.entries.length - ALPHA),
      } as MessageOutline;
    case 'snapshot-page':
      return { ...message, bytes: NO_BYTES };
    case 'sign':
      return { t: 'sign', bootstrap: outlineValue(message.bootstrap) as Outlined['bootstrap'] };
    case 'forward':
      return { t: 'forward', value: outlineCommands(message.commands) };
    default:
      return null;
  }
}

/** Returns the outlines of the first entries, as many as a leader may have in flight. */
export function outlineEntries<E extends { readonly value: Value }>(entries: readonly E[]) {
  return entries.slice(0, ALPHA).map((entry) => ({ ...entry, value: outlineValue(entry.value) }));
}

export function outlineValue(value: Value): ValueOutline {
  switch (value.kind) {
    case 'no-op':
      return value;
    case 'batch':
      return outlineCommands(value.commands);
    case 'version':
      return { kind: 'command', op: value.kind, tickets: 0, count: 1, isHousekeeping: true };
    default:
      return { kind: value.kind, members: value.members.map(({ node }) => ({ node })) } as unknown as ValueOutline;
  }
}

function outlineCommands(commands: readonly Command[]): CommandOutline {
  const sale = commands.filter((command) => command.op === 'buy').find((command) => !isAutomatic(command, false));
  const tickets = sale?.items.reduce((sum, { n }) => sum + n, 0) ?? 0;
  const asked =
    sale ?? commands.find((command) => !isStep(command) && !isAutomatic(command, command.op === 'settle' && command.sales.length > 0));
  // A batch without commands only sets the log's time.
  const op = (asked ?? commands[0])?.op ?? 'time';
  return { kind: 'command', op, tickets, count: commands.length, isHousekeeping: asked === undefined };
}

/** Reports whether nobody has asked for a value. */
export function isHousekeeping(value: ValueOutline): boolean {
  return value.kind === 'no-op' || (value.kind === 'command' && value.isHousekeeping);
}

export function isSale(value: ValueOutline): boolean {
  return value.kind === 'command' && value.tickets > 0;
}

/** Returns the slots whose values or votes a message carries, if there are any. */
export function findSlots(message: MessageOutline): SlotRange | undefined {
  const slots = 'entries' in message ? message.entries.map(({ slot }) => slot) : message.t === 'accepted' ? message.slots : [];
  return slots.length === 0 ? undefined : [slots[0]!, slots.at(-1)! + (message.omitted ?? 0)];
}

/** Describes a message as the transcripts do. */
export function describeMessageOutline(message: MessageOutline): string {
  if (message.t === 'forward') return describeCommands(message.value);
  // A real kiosk's rounds start at a number of 16 digits, which tells a reader nothing.
  if (message.t === 'ping' || message.t === 'pong') return 'heartbeat';
  return describeMessage<Outlined>(message, describeCommands) + describeOmitted(message.omitted ?? 0);
}

/** Describes the slots of a range, of which `entries` are the first. */
export function describeRange([first, last]: SlotRange, entries: readonly EntryOutline[]): string {
  if (entries.length === 0) return `up to slot ${last}`;
  return describeSlots(entries, ({ value }) => describeValueOutline(value)) + describeOmitted(last - first + 1 - entries.length);
}

export function describeValueOutline(value: ValueOutline): string {
  return describeValue<Outlined>(value, describeCommands);
}

function describeCommands({ op, tickets, count }: CommandOutline): string {
  return `${op}${tickets > 0 ? ` ${tickets}` : ''}${count > 1 ? ` and ${count - 1} more` : ''}`;
}

function describeOmitted(count: number): string {
  return count === 0 ? '' : `; ${count} more slot${count === 1 ? '' : 's'}`;
}
