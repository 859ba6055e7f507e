import { MAX_TIMEOUT_MS } from '../commands/fields.format';
import { CLERK_LENGTH_MAX, requestIdSchema } from '../domain/ids';
import { nameIdSchema } from '../domain/site/site';
import { parseCount } from '../i18n/formatters';
import { quote } from './typedText';
import { isQuoted, readOption, unquote } from './words';

/** The options that all state-changing commands accept. */
export const REQUEST_OPTIONS = ['id', 'timeout', 'clerk'];
export const NAME_LENGTH_MAX = 120;
/** The options whose value is a time, in every command that has them. It may go on with a time of day, as in `2/6/2027 7:00 PM`. */
export const TIME_OPTIONS = ['starts', 'ends', 'sales-end', 'until'];
const TIME_OF_DAY_START = /^(\d\d?[:.h]\d\d|(\d\d?([:.h]\d\d)? ?)?[ap]\.?m\.?)( |$)/i;
/** The options whose value is a list, in every command that has them. Its commas may have spaces around them. */
const LIST_OPTIONS = [
  'price',
  'quota',
  'check-id',
  'ticket',
  'tickets',
  'events',
  'may',
  'pay',
  'header',
  'without',
  'with',
  'checks',
  'shifts',
];

/** Maps the name of each command-line option, without the leading dashes, to its value. */
export type Options = ReadonlyMap<string, string>;

/** The error for an invalid command line. `parseLine` catches it and returns its message. */
export class ParseError extends Error {}

/** `parseLine` adds a suggestion to this error, because only it knows all the options of a command. */
export class UnknownOptionError extends ParseError {
  constructor(readonly option: string) {
    super(`there is no option ${quote(option)} here`);
  }
}

/** Parses `--id`, `--timeout` (in ms) and `--clerk`. @throws ParseError if one of them is invalid */
export function parseRequestOptions(options: Options): { id?: string; timeoutMs?: number; clerk?: string } {
  const id = options.get('id');
  const timeout = options.get('timeout');
  const clerk = options.get('clerk');
  if (id !== undefined && !requestIdSchema.safeParse(id).success)
    throw new ParseError(`--id must be 1 to 64 of A-Z a-z 0-9 . _ : -, not ${quote(id)}`);
  if (clerk !== undefined && clerk.length > CLERK_LENGTH_MAX) throw new ParseError(`--clerk takes at most ${CLERK_LENGTH_MAX} letters`);
  return {
    ...(id === undefined ? {} : { id }),
    ...(timeout === undefined ? {} : { timeoutMs: parseInteger(timeout, '--timeout', 1, MAX_TIMEOUT_MS, ' milliseconds') }),
    ...(clerk === undefined ? {} : { clerk }),
  };
}

/** The options of a command that do not take one word. */
interface OptionKinds {
  /** They take no value. */
  readonly flags?: readonly string[];
  /** They take one quoted word, or else all words up to the next option. Each maps to its maximum length. */
  readonly texts?: Readonly<Record<string, number>>;
}

/**
 * Separates options (`--id x` or `--id=x`) from positional words, and removes the quotes. Options may come in any order. A word that begins
 * with `--` is never a value or a positional word, unless it is quoted.
 * @param words from `splitWords`
 * @param allowed the options that take one word
 * @returns also the positional words as one text, for a name or a path
 * @throws ParseError for an unknown, repeated, empty or overlong option, and for a quote that is not closed
 */
export function splitOptions(
  words: readonly string[],
  allowed: readonly string[],
  { flags = [], texts = {} }: OptionKinds = {},
): { positional: string[]; positionalText: string; options: Map<string, string> } {
  // An option with one dash, or with a dash from a word processor, is refused, because a text would swallow it.
  const names = [...allowed, ...flags, ...Object.keys(texts)];
  const mistyped = words.find((word) => names.includes(/^(?:-|[–—]-?)([a-z-]+)/.exec(word.toLowerCase())?.[1] ?? '') && !isQuoted(word));
  if (mistyped !== undefined) throw new ParseError(`an option begins with two dashes; if ${quote(mistyped)} is none, put it in quotes`);
  const rest = [...words];
  const countUpToOption = () => {
    const index = rest.findIndex((word) => readOption(word) !== null);
    return index === -1 ? rest.length : index;
  };
  const positional: string[] = [];
  const options = new Map<string, string>();
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const option = readOption(word);
    if (option === null) {
      positional.push(word);
      continue;
    }
    const { name, value: inlineValue } = option;
    const [isFlag, isText] = [flags.includes(name), Object.hasOwn(texts, name)];
    if (!isFlag && !isText && !allowed.includes(name)) throw new UnknownOptionError(`--${name}`);
    if (options.has(name)) throw new ParseError(`--${name} is given twice`);
    if (isFlag) {
      if (inlineValue !== undefined) throw new ParseError(`--${name} takes no value`);
      options.set(name, '');
      continue;
    }
    const valueWords = inlineValue === undefined ? rest.splice(0, Math.min(1, countUpToOption())) : [inlineValue];
    if (isText && !valueWords.some(isQuoted)) valueWords.push(...rest.splice(0, countUpToOption()));
    const isList = LIST_OPTIONS.includes(name);
    const goesOn = () =>
      isList
        ? valueWords.at(-1)!.endsWith(',') || rest[0]!.startsWith(',')
        : TIME_OPTIONS.includes(name) && TIME_OF_DAY_START.test(rest.slice(0, 2).join(' '));
    while (countUpToOption() > 0 && goesOn()) valueWords.push(rest.shift()!);
    const text = joinText(valueWords).trim();
    const value = isList ? text.replace(/\s*,\s*/g, ',').replace(/,$/, '') : text;
    if (value === '') throw new ParseError(`--${name} needs a ${isText ? 'text' : 'value'}`);
    if (isText && value.length > texts[name]!) throw new ParseError(`--${name} takes at most ${texts[name]} letters`);
    options.set(name, value);
  }
  // A script may pass several positional words as one argument, as in `buy "2 + 1 gala"`.
  const parts = positional.flatMap((word) => joinText([word]).trim().split(/\s+/)).filter((word) => word !== ',');
  // A comma between two words only separates them. The last word may be a code, in which every character counts.
  const separated = parts.map((word, index) => (index < parts.length - 1 ? word.replace(/,$/, '') : word));
  return { positional: separated, positionalText: joinText(positional), options };
}

/**
 * Joins the words of a text. Quotes around a part of it belong to it, as in Rock 'n' Roll, unless they are there to protect a `--`.
 * @throws ParseError if the text begins with a double quote that is not closed
 */
function joinText(words: readonly string[]): string {
  const [first = ''] = words;
  if (first.startsWith('"') && !isQuoted(first)) throw new ParseError(`the quote before ${quote(first.slice(1))} is not closed`);
  return words.map((word) => (words.length === 1 || /(^|\s)--/.test(unquote(word)) ? unquote(word) : word)).join(' ');
}

/** Parses an optional argument. Returns undefined if the argument is absent. */
export function parseOptional<T>(text: string | undefined, parse: (text: string) => T): T | undefined {
  return text === undefined ? undefined : parse(text);
}

/** Parses the value of an option as an integer in [min, max]. Returns undefined if it is absent. @throws ParseError if it is invalid */
export function parseIntegerOption(options: Options, option: string, min: number, max: number): number | undefined {
  return parseOptional(options.get(option), (text) => parseInteger(text, `--${option}`, min, max));
}

/**
 * Parses an integer in [min, max] as the window's fields do, so 1,200 works too. `option` and `unit` are used in the error message.
 * @throws ParseError for any other text
 */
export function parseInteger(text: string, option: string, min: number, max: number, unit = ''): number {
  const value = parseCount(text);
  if (value === null || value < min || value > max) {
    const range = max === Number.MAX_SAFE_INTEGER ? `from ${min} on` : `from ${min} to ${max}${unit}`;
    throw new ParseError(`${option} is a whole number ${range}, not ${quote(text)}`);
  }
  return value;
}

/**
 * Returns `text` if it is a valid id. `label` names the kind of id in the error message, for example "event".
 * @throws ParseError if the id is invalid
 */
export function parseNameId(text: string, label: string): string {
  if (!nameIdSchema.safeParse(text).success)
    throw new ParseError(`${quote(text)} is not a valid ${label} id: 1 to 64 letters, digits, dots, dashes and underscores`);
  return text;
}

/** Thrown if a command line contains an amount of money or a local time, but the site's formats are not known yet. */
export class FormatRequiredError extends Error {}

/** Throws a `ParseError` if `extra` is not empty. The error message is `usage`, followed by the unexpected words. */
export function rejectExtraWords(extra: readonly string[], usage: string): void {
  if (extra.length > 0) throw new ParseError(`${usage}; what is ${quote(extra.join(' '))}?`);
}

/** Returns the only positional word. It throws a `ParseError` with `usage` if there is not exactly one. */
export function requireOneArgument(positional: readonly string[], usage: string): string {
  const [word, ...extra] = positional;
  if (word === undefined) throw new ParseError(usage);
  rejectExtraWords(extra, usage);
  return word;
}

/** Derives a display name from an id: `first-night` becomes "First night". */
export function idToDisplayName(id: string): string {
  const words = id.replace(/[._-]+/g, ' ').trim();
  return words.charAt(0).toUpperCase() + words.slice(1);
}

/** Returns a suffix for an error message, such as `, not "foo"`. Returns an empty string if `word` is undefined. */
export function formatUnexpectedWord(word: string | undefined): string {
  return word === undefined ? '' : `, not ${quote(word)}`;
}

/** Splits `a=1,b=2` at the commas before a name. Any other comma belongs to a number, as in adult=12,50 or match=1,200. */
export function splitPairs(text: string): string[] {
  return text.split(/,(?=[^,=]*=)/);
}

/** Returns the items of a list of kiosks or counts, which people write as `4 5`, `4,5` or `4 and 5`. */
export function splitList(positional: readonly string[]): string[] {
  const items = positional
    .flatMap((word) => (word.includes('=') ? splitPairs(word.replace(/,$/, '')) : word.split(',')))
    .filter((word) => word !== '' && word.toLowerCase() !== 'and');
  return items.length === 0 ? [...positional] : items;
}
