import { changesState } from '../commands/index';
import { requestIdSchema } from '../domain/ids';
import { explainIssues } from '../domain/site/site';
import type { SiteFormat } from '../i18n/formatters';
import { COMMAND_NAMES, PARSEABLE_COMMANDS, splitCommand } from '../terminal/keywords';
import { ParseError, REQUEST_OPTIONS, UnknownOptionError } from '../terminal/parsing';
import { suggestCommand } from '../terminal/suggestions';
import { breakLine, findClosestName, quote } from '../terminal/typedText';
import { type Line, readOption, unquote } from '../terminal/words';
import { type Request, requestSchema } from './requests';
import type { Response } from './responses';

export type ParsedLine =
  | {
      readonly ok: true;
      readonly request: Request;
      /** The further requests of a line such as `add_kiosk 4 5`. Each is sent once the one before has succeeded. */
      readonly further?: readonly Request[];
    }
  | {
      readonly ok: false;
      readonly op: string;
      readonly message: string;
      readonly id?: string;
    };

/** What `help` says. It must fit a terminal of 80 x 24, and name every command. */
export const HELP_TEXT = `\
buy N              sell N tickets for the next event
show               the state, then the committed log
add_kiosk ID       make a running kiosk a member of the site
change remove ID   take its vote away; change leader ID hands the leadership on
exit               kill this kiosk, as a power cut does

More commands:
  sales    void, cancel, refunds, payment, hold, reprint, replace
  guests   will-call, pick-up, pass-list
  gate     admit, verify, clock, list, lists
  cash     shift, shifts, recount, deposit, deposits, bank
  office   event, package, clerk, attendance, site
  kiosks   status, trace, stop, invite, retire, backups, update
  losses   stolen, import, write-off, withhold, recover
  demo     unplug, plug

help COMMAND explains a command and its options.`;

const REQUEST_OPTIONS_HELP = {
  usage: '... [--id ID] [--timeout MS] [--clerk NAME]',
  description: 'a request that is repeated with the same ID, at any kiosk, takes effect only once',
};

export { COMMAND_NAMES };

export const COMMAND_OPTIONS: Readonly<Record<string, readonly string[]>> = Object.fromEntries(
  PARSEABLE_COMMANDS.map(({ op, help = [] }) => {
    const options = help.flatMap(({ usage }) => usage.match(/--[a-z-]+/g) ?? []);
    return [op, [...new Set([...options, ...(changesState(op) ? REQUEST_OPTIONS.map((option) => `--${option}`) : [])])]];
  }),
);

/** Returns the response to `help`, or to `help COMMAND`. */
export function respondToHelp(command: string | undefined): Response {
  if (command === undefined) return { ok: true, op: 'help', text: HELP_TEXT };
  const forms = PARSEABLE_COMMANDS.find(({ op }) => op === command)?.help;
  if (forms === undefined) return { ok: false, op: 'help', reason: 'bad_request', message: describeUnknownCommand(command, [], 'help ') };
  const lines = [...forms, ...(changesState(command) ? [REQUEST_OPTIONS_HELP] : [])].flatMap(({ usage, description }) => [
    breakLine(usage, / (?=\[)/, '  '),
    breakLine(`    ${description}`, /(?<=;) /, '    '),
  ]);
  return { ok: true, op: 'help', text: lines.join('\n') };
}

/**
 * Parses one command as typed into the client or the console. Returns null if the line is blank.
 * @param site how amounts and times are given, or null if that is not known yet
 * @throws FormatRequiredError if the line has an amount or a local time, and `site` is null
 */
export function parseLine(line: Line, site: SiteFormat | null): ParsedLine | null {
  const [op, ...words] = splitCommand(line);
  if (op === undefined) return null;
  if (words[0] === '--help') return parseLine(`help ${op.replace(/^-+/, '')}`, site);
  try {
    const command = PARSEABLE_COMMANDS.find((definition) => definition.op === op);
    if (command?.parse === undefined) throw new ParseError(describeUnknownCommand(op, words));
    const [request, ...further] = [command.parse(words, site)].flat().map(toRequest);
    return { ok: true, request: request!, ...(further.length === 0 ? {} : { further }) };
  } catch (error) {
    if (!(error instanceof ParseError)) throw error;
    const id = changesState(op) ? findRequestId(words) : undefined;
    const message = error instanceof UnknownOptionError ? `${error.message}; ${suggestOption(op, error.option)}` : error.message;
    return { ok: false, op, message, ...(id === undefined ? {} : { id }) };
  }
}

/** @throws ParseError if the fields are no valid request */
function toRequest(fields: object): Request {
  // Round-trip the request through JSON to remove undefined fields, so that omitted options leave no key behind.
  const { data: request, error } = requestSchema.safeParse(JSON.parse(JSON.stringify(fields)));
  if (error !== undefined) throw new ParseError(explainIssues(error.issues.slice(0, 1)));
  return request;
}

/** Returns the value of `--id` in a line that failed to parse, if that value is valid. */
function findRequestId(words: readonly string[]): string | undefined {
  const index = words.findIndex((word) => readOption(word)?.name === 'id');
  if (index === -1) return undefined;
  const next = words[index + 1] ?? '';
  const parsedId = requestIdSchema.safeParse(unquote(readOption(words[index]!)?.value ?? (readOption(next) === null ? next : '')));
  return parsedId.success ? parsedId.data : undefined;
}

/** `prefix` is what has to be typed before the command that is suggested. */
function describeUnknownCommand(op: string, rest: readonly string[], prefix = ''): string {
  return `there is no command ${quote(op)}; ${suggestCommand(op, rest, COMMAND_NAMES, prefix) ?? 'try help'}`;
}

function suggestOption(op: string, option: string): string {
  const suggestion = findClosestName(option, COMMAND_OPTIONS[op]!);
  return suggestion === null || suggestion === option ? `try help ${op}` : `did you mean ${suggestion}?`;
}
