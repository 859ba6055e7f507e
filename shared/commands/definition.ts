import type { z } from 'zod';
import type { LoggedCommand } from '../api/responses';
import type { Slot } from '../ballot';
import type { Permission } from '../constants';
import type { NotDone } from '../i18n/messages';
import type { RequestId } from './fields';

/** What a command at the window needs: a permission, any signed-in clerk, or the operator (a manager's PIN is not enough). */
export type Needed = Permission | 'clerk' | 'operator';

/** The clerk at the window, with the open shift. */
export interface Who {
  readonly id: string;
  readonly shift: number | null;
  /** Returns a command of this kiosk whose outcome is unknown, or null. */
  readonly openCommand: (id: RequestId) => { readonly op: string; readonly clerk: string } | null;
}

/**
 * A command of a clerk or operator. Each has its own file. Schemas, help, parser, permissions and the lines of `show` are all made from
 * the list in `index.ts`.
 */
export interface Definition {
  readonly op: string;
  readonly permission: Needed | ((request: never, who: Who) => Needed);
  readonly request: z.ZodObject;
  /** For commands that can be typed: the lines in `help`, and the parser of the words after the name. */
  readonly help?: readonly { readonly use: string; readonly does: string }[];
  /** @throws ParseError */
  readonly parse?: (words: readonly string[], currency: string | null) => object;
  /** The answer as text. */
  readonly formatResponse: (response: never, currency: string) => string;
}

/** A command that is written to the log. `main/tickets/commands` applies it. */
export interface LoggedDefinition extends Definition, EntryDefinition {}

/** How the log has a command. One that kiosks give by themselves has no request, and only this part. */
export interface EntryDefinition {
  readonly op: string;
  /** The command in the log. */
  readonly command: z.ZodObject;
  /**
   * The version of commands that this command needs, because of its kind or a field that it has; by default the first one. Until the log
   * has that version, the command is refused: an older program would not understand it.
   */
  readonly since?: (command: never) => number;
  /** What did not happen if the command is refused. */
  readonly notDone: NotDone;
  /** What `show` and the screens have of the command and its result. */
  readonly logged: (command: never) => Partial<LoggedCommand>;
  readonly loggedResult: (result: never) => Partial<LoggedCommand['result']>;
  /** The line in `show`: the request, and the result if it was not refused. */
  readonly askedText: (logged: LoggedCommand, currency: string) => string;
  readonly doneText: (logged: LoggedCommand, currency: string) => string;
}

/** Fields of the result of every applied command. */
export interface Applied<Op extends string> {
  readonly ok: true;
  readonly op: Op;
  readonly slot: Slot;
  readonly duplicate?: true;
}

/** The answer to a request, made from the result in the log. */
export type ResponseTo<Result> = Omit<Result, 'duplicate'> & { readonly requestId: RequestId };
