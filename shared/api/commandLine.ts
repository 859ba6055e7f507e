import type { CommandDefinition } from '../commands/definition';
import { COMMANDS, changesState } from '../commands/index';
import { ParseError, REQUEST_OPTIONS } from '../commands/parsing';
import { findClosestName, quote } from '../commands/typedText';
import { requestIdSchema } from '../domain/ids';
import type { Request } from './requests';

export type ParsedLine =
  | { readonly ok: true; readonly request: Request }
  | {
      readonly ok: false;
      readonly op: string;
      readonly message: string;
      readonly id?: string;
    };

const PARSEABLE_COMMANDS: readonly CommandDefinition[] = COMMANDS.filter((definition) => 'parse' in definition);
const DESCRIPTION_COLUMN = 33;

export const HELP_TEXT = PARSEABLE_COMMANDS.flatMap(({ help = [] }) => help)
  .flatMap(({ usage, description }) =>
    usage.length < DESCRIPTION_COLUMN
      ? [`${usage.padEnd(DESCRIPTION_COLUMN)}${description}`]
      : [usage, `${' '.repeat(DESCRIPTION_COLUMN)}${description}`],
  )
  .join('\n');

export const COMMAND_NAMES: readonly string[] = PARSEABLE_COMMANDS.map(({ op }) => op);

export const COMMAND_OPTIONS: Readonly<Record<string, readonly string[]>> = Object.fromEntries(
  PARSEABLE_COMMANDS.map(({ op, help = [] }) => {
    const options = help.flatMap(({ usage }) => usage.match(/--[a-z-]+/g) ?? []);
    return [op, [...new Set([...options, ...(changesState(op) ? REQUEST_OPTIONS.map((option) => `--${option}`) : [])])]];
  }),
);

/**
 * Parses one command as typed into the client or the console. Returns null if the line is blank.
 * @param currency the site's currency, in which amounts are given, or null if it is not known yet
 * @throws CurrencyRequiredError if the line has an amount and `currency` is null
 */
export function parseLine(line: string, currency: string | null): ParsedLine | null {
  const [op, ...words] = line.split(/\s+/).filter(Boolean);
  if (op === undefined) return null;
  try {
    const command = PARSEABLE_COMMANDS.find((definition) => definition.op === op);
    if (command?.parse === undefined) throw new ParseError(describeUnknownCommand(op));
    // Round-trip the request through JSON to remove undefined fields, so that omitted options leave no key behind.
    return { ok: true, request: JSON.parse(JSON.stringify(command.parse(words, currency))) as Request };
  } catch (error) {
    if (!(error instanceof ParseError)) throw error;
    const id = changesState(op) ? findRequestId(words) : undefined;
    return { ok: false, op, message: error.message, ...(id === undefined ? {} : { id }) };
  }
}

/** Returns the value of `--id` in a line that failed to parse, if that value is valid. */
function findRequestId(words: readonly string[]): string | undefined {
  const index = words.findIndex((word) => word === '--id' || word.startsWith('--id='));
  if (index === -1) return undefined;
  const word = words[index]!;
  const parsedId = requestIdSchema.safeParse(word === '--id' ? words[index + 1] : word.slice('--id='.length));
  return parsedId.success ? parsedId.data : undefined;
}

function describeUnknownCommand(op: string): string {
  const suggestion = findClosestName(op, COMMAND_NAMES);
  return `there is no command ${quote(op)}; ${suggestion === null ? 'try help' : `did you mean ${suggestion}?`}`;
}
