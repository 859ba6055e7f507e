import type { z } from 'zod';
import type { Slot } from '../ballot';
import type { Permission } from '../constants';
import type { RequestId } from '../domain/ids';
import type { NotDone } from '../i18n/messages';

/**
 * Who may run a command: a clerk with the given permission, any signed-in clerk, or only the operator. A manager's PIN can't approve a
 * command that is restricted to the operator.
 */
export type RequiredPermission = Permission | 'clerk' | 'operator';

/** The clerk at the window, and that clerk's open shift. */
export interface ClerkContext {
  readonly id: string;
  readonly shift: number | null;
  /** Looks up one of this kiosk's pending commands by its request id. Returns null if no such command is pending. */
  readonly findOpenCommand: (id: RequestId) => { readonly op: string; readonly clerk: string } | null;
}

/**
 * Defines a command that a clerk or the operator can issue. The request schema, the help text, the parser and the permission check are all
 * derived from the list of definitions in `index.ts`.
 */
export interface Definition {
  readonly op: string;
  readonly permission: RequiredPermission | ((request: never, context: ClerkContext) => RequiredPermission);
  readonly request: z.ZodObject;
  /** The command's lines in the help text. Only commands that a user can type have `help` and `parse`. */
  readonly help?: readonly { readonly usage: string; readonly description: string }[];
  /** Parses the arguments into a request, from which `parseLine` drops undefined fields. @throws ParseError if they are invalid */
  readonly parse?: (words: readonly string[], currency: string | null) => object;
  /** Formats a successful response as the command-line client prints it. */
  readonly formatResponse: (response: never, currency: string) => string;
}

/** A command that is written to the log. `main/tickets/commands` applies it. */
export interface LoggedDefinition extends Definition, EntryDefinition {}

/** The part of a definition that concerns the log. Commands that kiosks issue automatically have only this part. */
export interface EntryDefinition {
  readonly op: string;
  /** The schema of the command as it is stored in the log. */
  readonly command: z.ZodObject;
  /**
   * Returns the minimum command version that this command requires; the default is 1. Until the log has been upgraded to that version, the
   * command is refused, because a kiosk that runs an older release would not understand it.
   */
  readonly since?: (command: never) => number;
  /** Selects the phrase that tells the user what did not happen when the command is refused, such as "nothing was sold". */
  readonly notDone: NotDone;
  readonly view: LogView<never, never, object, object>;
}

/**
 * Converts a command and its result to their public form, which is sent to the page and printed by `show --json`. The public form is an
 * output format, so its fields must not be renamed or removed. Copy fields one by one, so that PIN hashes and ticket secrets are never
 * exposed.
 */
interface LogView<Command, Result, PublicCommand, PublicResult> {
  command(command: Command): PublicCommand;
  result(result: Result): PublicResult;
  /** Formats the command and its result for a line of `show`. The default text of a result is "ok". */
  commandText(command: PublicCommand, currency: string): string;
  resultText?(result: PublicResult, currency: string): string;
}

/** Returns its argument unchanged. It exists so that the compiler infers the public types from `command` and `result`. */
export function defineLogView<C, R, PublicCommand, PublicResult>(view: LogView<C, R, PublicCommand, PublicResult>) {
  return view;
}

/** Fields of the result of every applied command. */
export interface AppliedResult<Op extends string> {
  readonly ok: true;
  readonly op: Op;
  readonly slot: Slot;
  /** Set if the request had already been applied. The result is then the one from the first time. */
  readonly duplicate?: true;
  /** Set if the kiosk executed the command offline and will report it later. `slot` is then the last slot that the kiosk has applied. */
  readonly offline?: true;
}

/** The response to a request, which is derived from the command's result. */
export type ResponseTo<Result> = Omit<Result, 'duplicate'> & { readonly requestId: RequestId };
