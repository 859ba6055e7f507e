import type { Request } from '../../../shared/api/requests';
import type { Refusal, Response } from '../../../shared/api/responses';
import { AppError, toMessageFields } from '../../../shared/i18n/messages';
import { ParseError, splitOptions, UnknownOptionError } from '../../../shared/terminal/parsing';
import { type Line, splitWords } from '../../../shared/terminal/words';

// What `event import`, `list import` and `pass-list import` share. The client reads their files, and sends the kiosk ordinary requests.

export type Execute = (request: Request) => Promise<Response>;

export interface ImportArguments {
  /** Empty if no file is given. */
  readonly file: string;
  readonly options: ReadonlyMap<string, string>;
}

/**
 * Parses the file name and the options.
 * @param flags those of the `known` options that take no value
 * @param texts those whose value may have several words
 * @throws ParseError
 */
export function parseImportArguments(
  line: Line,
  known: readonly string[],
  flags: readonly string[],
  texts: readonly string[],
): ImportArguments {
  try {
    const kinds = { flags, texts: Object.fromEntries(texts.map((option) => [option, Number.POSITIVE_INFINITY])) };
    const { positionalText: file, options } = splitOptions(splitWords(line), known, kinds);
    return { file, options };
  } catch (error) {
    throw error instanceof UnknownOptionError ? new ParseError(`${error.message}; options: --${known.join(' --')}`) : error;
  }
}

/** Returns the refusal for wrong arguments or a bad file. @throws any other error */
export function toImportRefusal<Op extends 'event' | 'list' | 'pass-list'>(op: Op, error: unknown): Refusal & { readonly op: Op } {
  if (error instanceof AppError) return { ok: false, op, reason: 'bad_request', ...toMessageFields(error.said) };
  if (error instanceof ParseError) return { ok: false, op, reason: 'bad_request', message: error.message };
  throw error;
}
