import type { z } from 'zod';
import type { Slot } from '../ballot';
import type { Permission } from '../constants';
import type { RequestId } from '../domain/ids';
import type { NotDone } from '../i18n/messages';

/** What a window needs to run a command: a permission, any signed-in clerk, or the operator, for whom no PIN can stand in. */
export type RequiredPermission = Permission | 'clerk' | 'operator';

/** The clerk at the window, and that clerk's open shift. */
export interface ClerkContext {
  readonly id: string;
  readonly shift: number | null;
  /** Returns a command of this kiosk whose outcome is unknown, or null. */
  readonly openCommand: (id: RequestId) => { readonly op: string; readonly clerk: string } | null;
}

/**
 * Defines a command of a clerk or operator. The request schema, the help text, the parser and the permission check are all derived from the
 * list of definitions in `index.ts`.
 */
export interface Definition {
  readonly op: string;
  readonly permission: RequiredPermission | ((request: never, context: ClerkContext) => RequiredPermission);
  readonly request: z.ZodObject;
  /** For commands that can be typed: the lines in `help`, and the parser of the words after the name. */
  readonly help?: readonly { readonly use: string; readonly does: string }[];
  /** @throws ParseError */
  readonly parse?: (words: readonly string[], currency: string | null) => object;
  /** Formats a successful response as the command-line client prints it. */
  readonly formatResponse: (response: never, currency: string) => string;
}

/** A command that is written to the log. `main/tickets/commands` applies it. */
export interface LoggedDefinition extends Definition, EntryDefinition {}

/** The part of a definition that concerns the log. Commands that kiosks issue automatically have only this part. */
export interface EntryDefinition {
  readonly op: string;
  /** The command in the log. */
  readonly command: z.ZodObject;
  /**
   * Returns the version of commands that this command needs; the default is 1. Until the log has reached that version, the command is
   * refused, because an older program would not understand it.
   */
  readonly since?: (command: never) => number;
  /** Selects the phrase for a refusal that says what did not happen, such as "nothing was sold". */
  readonly notDone: NotDone;
  readonly view: LogView<never, never, object, object>;
}

/**
 * The public form of a command and of its result. It is the format of `show --json`, so fields must not be renamed or removed, and the
 * page gets the same form. List the fields one by one, so that PIN hashes and ticket secrets never leave the kiosk.
 */
interface LogView<Command, Result, PublicCommand, PublicResult> {
  command(command: Command): PublicCommand;
  result(result: Result): PublicResult;
  /** Formats the command and its result for a line of `show`. The default text of a result is "ok". */
  commandText(command: PublicCommand, currency: string): string;
  resultText?(result: PublicResult, currency: string): string;
}

/** Returns its argument. It lets the compiler infer the public forms from `command` and `result`. */
export function logView<C, R, PublicCommand, PublicResult>(view: LogView<C, R, PublicCommand, PublicResult>) {
  return view;
}

/** Fields of the result of every applied command. */
export interface Applied<Op extends string> {
  readonly ok: true;
  readonly op: Op;
  readonly slot: Slot;
  readonly duplicate?: true;
  /** Set if the kiosk executed the command offline and will report it later. `slot` is then its last applied slot. */
  readonly offline?: true;
}

/** The response to a request, which is derived from the command's result. */
export type ResponseTo<Result> = Omit<Result, 'duplicate'> & { readonly requestId: RequestId };
