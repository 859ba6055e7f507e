import type { z } from 'zod';
import type { Slot } from '../ballot';
import type { Permission } from '../constants';
import type { RequestId } from '../domain/ids';
import type { RefusalPhrase } from '../i18n/messages';

/**
 * Who may run a command:
 * - A `Permission`: any clerk who has that permission.
 * - `clerk`: any signed-in clerk.
 * - `operator`: only the user of the command-line client. Not even a manager's PIN allows such a command in the window.
 */
export type RequiredPermission = Permission | 'clerk' | 'operator';

/** The signed-in clerk and the kiosk's open shift, as passed to a command's permission check. */
export interface ClerkContext {
  readonly id: string;
  /** This kiosk's open shift, the clerk who opened it, and its starting cash. */
  readonly shift: { readonly shift: number; readonly clerk: string; readonly float: number } | null;
  /** Looks up one of this kiosk's pending commands by its request id. Returns null if no such command is pending. */
  readonly findPendingCommand: (id: RequestId) => { readonly op: string; readonly clerk: string } | null;
  /** Reports whether one of these tickets of a sale, by default its valid ones, is for an event that has taken place. */
  readonly hasPastTicket: (sale: string, tickets?: readonly { readonly event?: string | undefined; readonly number: number }[]) => boolean;
}

/**
 * Defines a command that a clerk or the operator can issue. `index.ts` lists all definitions. The overall request schema and the
 * permission check are built from that list. A command's help, parser and wording are in `shared/terminal`.
 */
export interface CommandDefinition {
  readonly op: string;
  readonly permission: RequiredPermission | ((request: never, context: ClerkContext) => RequiredPermission);
  readonly requestSchema: z.ZodObject;
  /** The type of the response to a successful request. */
  readonly response: DeclaredResponse<{ readonly ok: true; readonly op: string }>;
}

/** Carries a type for the compiler. `type` is never set. */
export interface DeclaredResponse<Response> {
  readonly type?: Response;
}

/** Names the type of a definition's response. Responses come from the kiosk, so they have no schema to infer it from. */
export function declareResponse<Response>(): DeclaredResponse<Response> {
  return {};
}

/** A command that is written to the log. Its subject in `main/core/tickets` applies it. */
export interface LoggedDefinition extends CommandDefinition, EntryDefinition {}

/** Defines how a command is stored in the log and displayed. Commands that only kiosks issue, such as `lend`, need nothing else. */
export interface EntryDefinition {
  readonly op: string;
  /** The schema of the command as it is stored in the log. */
  readonly commandSchema: z.ZodObject;
  /**
   * Returns the minimum command version that this command requires; the default is 1. Until the log has been upgraded to that version, the
   * command is refused, because a kiosk that runs an older release would not understand it.
   */
  readonly getMinVersion?: (command: never) => number;
  /** Selects the phrase, such as "nothing was sold", that is shown to the user when the command is refused. */
  readonly refusalPhrase: RefusalPhrase;
  readonly logView: LogView<never, never, object, object>;
}

/**
 * Converts a command and its result to their public form, which is sent to the page and printed by `show --json`. Scripts may depend on
 * that output, so don't rename or remove its fields. Copy fields explicitly, so that PIN hashes and ticket secrets never leak.
 */
export interface LogView<Command, Result, PublicCommand, PublicResult> {
  command(command: Command): PublicCommand;
  result(result: Result): PublicResult;
}

/** Returns its argument unchanged. It exists so that the compiler infers the public types from `command` and `result`. */
export function defineLogView<C, R, PublicCommand, PublicResult>(view: LogView<C, R, PublicCommand, PublicResult>) {
  return view;
}

/** The fields that the results of all successful commands have in common. */
export interface AppliedResult<Op extends string> {
  readonly ok: true;
  readonly op: Op;
  readonly slot: Slot;
  /** Set if the request had already been applied. The other fields then repeat the original result. */
  readonly duplicate?: true;
  /** Set if the kiosk executed the command offline and will report it later. `slot` is then the last slot that the kiosk has applied. */
  readonly offline?: true;
}

/** The response to a successful request: the command's result, plus the request id. */
export type ResponseTo<Result> = Omit<Result, 'duplicate'> & { readonly requestId: RequestId };
