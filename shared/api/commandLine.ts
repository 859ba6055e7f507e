import type { Definition } from '../commands/definition';
import { COMMANDS, changesState } from '../commands/index';
import { ParseError, REQUEST_OPTIONS } from '../commands/parsing';
import { findClosestName, quote } from '../commands/typedText';
import { requestIdSchema } from '../domain/ids';
import type { Request } from './requests';

/** A typed line as a request, or an error message. */
export type ParsedLine =
  | { readonly ok: true; readonly request: Request }
  | {
      readonly ok: false;
      /** The first word. */
      readonly op: string;
      readonly message: string;
      /** The request id in the line, if it is valid. */
      readonly id?: string;
    };

/** The commands that can be typed. */
const TYPED: readonly Definition[] = COMMANDS.filter((definition) => 'parse' in definition);
const HELP_COLUMN = 33;

/** The text of `help`. */
export const HELP_TEXT = TYPED.flatMap(({ help = [] }) => help)
  .flatMap(({ use, does }) =>
    use.length < HELP_COLUMN ? [`${use.padEnd(HELP_COLUMN)}${does}`] : [use, `${' '.repeat(HELP_COLUMN)}${does}`],
  )
  .join('\n');

/** The names of all commands that can be typed. */
export const COMMAND_NAMES: readonly string[] = TYPED.map(({ op }) => op);

/** The options of each command. */
export const COMMAND_OPTIONS: Readonly<Record<string, readonly string[]>> = Object.fromEntries(
  TYPED.map(({ op, help = [] }) => {
    const used = help.flatMap(({ use }) => use.match(/--[a-z-]+/g) ?? []);
    return [op, [...new Set([...used, ...(changesState(op) ? REQUEST_OPTIONS.map((option) => `--${option}`) : [])])]];
  }),
);

/**
 * Parses a line of the command language, and returns null if it is empty.
 * @param currency the site's currency, in which amounts are given, or null if it is not known yet
 * @throws CurrencyNeeded if the line has an amount and `currency` is null
 */
export function parseLine(line: string, currency: string | null): ParsedLine | null {
  const [op, ...words] = line.split(/\s+/).filter(Boolean);
  if (op === undefined) return null;
  try {
    const known = TYPED.find((definition) => definition.op === op);
    if (known?.parse === undefined) throw new ParseError(unknownCommand(op));
    return { ok: true, request: known.parse(words, currency) as Request };
  } catch (error) {
    if (!(error instanceof ParseError)) throw error;
    const id = changesState(op) ? givenId(words) : undefined;
    return { ok: false, op, message: error.message, ...(id === undefined ? {} : { id }) };
  }
}

/** Returns the value of `--id` in a line that failed to parse, if that value is valid. */
function givenId(words: readonly string[]): string | undefined {
  const at = words.findIndex((word) => word === '--id' || word.startsWith('--id='));
  if (at === -1) return undefined;
  const word = words[at]!;
  const id = requestIdSchema.safeParse(word === '--id' ? words[at + 1] : word.slice('--id='.length));
  return id.success ? id.data : undefined;
}

function unknownCommand(op: string): string {
  const near = findClosestName(op, COMMAND_NAMES);
  return `there is no command ${quote(op)}; ${near === null ? 'try help' : `did you mean ${near}?`}`;
}
