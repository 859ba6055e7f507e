import type { Request } from '../../shared/api/requests';
import type { Refusal, Response } from '../../shared/api/responses';
import { ParseError } from '../../shared/commands/parsing';
import { quote } from '../../shared/commands/typedText';
import { AppError, toMessageFields } from '../../shared/i18n/messages';

// What `event import` and `list import` share. The client reads their files, and sends the kiosk ordinary requests.

export type Execute = (request: Request) => Promise<Response>;

export interface ImportArguments {
  /** Empty if no file is given. */
  readonly file: string;
  readonly options: ReadonlyMap<string, string>;
}

/**
 * Parses the file name and the options. A value extends to the next option, so it may contain spaces.
 * @param flags those of the `known` options that take no value
 * @throws ParseError
 */
export function parseImportArguments(text: string, known: readonly string[], flags: readonly string[]): ImportArguments {
  const unquote = (value: string) => value.trim().replace(/^(["'])(.*)\1$/, '$2');
  const [file = '', ...parts] = ` ${text}`.split(/\s--/).map(unquote);
  const options = new Map<string, string>();
  for (const part of parts) {
    const [option = '', value = ''] = part.split(/[\s=](.*)/s);
    if (!known.includes(option)) throw new ParseError(`there is no option ${quote(`--${option}`)} here; options: --${known.join(' --')}`);
    if (options.has(option)) throw new ParseError(`--${option} is given twice`);
    if (flags.includes(option) !== (value === '')) throw new ParseError(`--${option} ${value === '' ? 'needs a' : 'takes no'} value`);
    options.set(option, unquote(value));
  }
  return { file, options };
}

/** Returns the refusal for wrong arguments or a bad file. @throws any other error */
export function toImportRefusal<Op extends 'event' | 'list'>(op: Op, error: unknown): Refusal & { readonly op: Op } {
  if (error instanceof AppError) return { ok: false, op, reason: 'bad_request', ...toMessageFields(error.said) };
  if (error instanceof ParseError) return { ok: false, op, reason: 'bad_request', message: error.message };
  throw error;
}
