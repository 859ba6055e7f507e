import { isFinal, type ProgressResponse, type Refusal, type Response } from '../../../shared/api/responses';
import type { SiteFormat } from '../../../shared/i18n/formatters';
import type { NameEvent } from '../../../shared/terminal/definition';
import { WORDS } from '../../../shared/terminal/table';
import { breakLine } from '../../../shared/terminal/typedText';

/** Formats a response as text without a final newline. For all of `show`, use `ShowText`. */
export function formatResponse(response: Response, site: SiteFormat, nameEvent: NameEvent = (id) => id): string {
  if (response.ok && response.op === 'trace') return WORDS.trace.formatResponse(response, site, nameEvent);
  return breakLines(response.ok ? WORDS[response.op].formatResponse(response as never, site, nameEvent) : formatRefusal(response));
}

/**
 * Adds to a refusal that an earlier attempt may have succeeded, unless the kiosk has ruled that out. Only a request whose id the user has
 * typed can have had one.
 */
export function addEarlierAttempt(response: Response, typedId: string | undefined): Response {
  if (response.ok) return response;
  const { mayBeRepeat, ...refusal } = response;
  const isUndecided = !isFinal(refusal);
  if (typedId === undefined || refusal.reason === 'timeout' || !(isUndecided || mayBeRepeat)) return refusal;
  // An import says itself how far it has got.
  if (refusal.op === 'import') return { ...refusal, mayBeRepeat: true };
  const advice = isUndecided ? '; to find out, repeat it at a kiosk that has a majority' : '';
  return {
    ...refusal,
    message: `${refusal.message}\nan earlier attempt with --id ${typedId} may have succeeded${advice}`,
    mayBeRepeat: true,
  };
}

function formatRefusal({ message, next, reason, requestId, cause }: Refusal): string {
  if (cause !== undefined && !message.includes(cause)) return `${message}\n${cause}`;
  // Only a request whose outcome is unknown needs its id, to be repeated or cancelled.
  if (reason === 'timeout' && requestId !== undefined && !message.includes(requestId))
    return `${message}\nthe id of this request is ${requestId}`;
  return next === undefined ? message : `${message}\nfor ${next.name}, type: ${next.command}`;
}

/** Breaks long lines after punctuation only, so that a command that the reader is to type stays in one piece. */
export function breakLines(text: string): string {
  const breakAt = (at: RegExp) => (line: string) => breakLine(line, at, '  ').split('\n');
  return text
    .split('\n')
    .flatMap(breakAt(/(?<=;|[a-z)]\.) /))
    .flatMap(breakAt(/(?<=[,+]) /))
    .flatMap(breakAt(/(?<=:) /))
    .join('\n');
}

/**
 * Says what a membership change is waiting for.
 * @param formatStartCommand returns the command that starts a kiosk
 */
export function formatProgress(
  { progress, percent, awaited, silent }: ProgressResponse,
  formatStartCommand: (kiosk: number) => string,
): string {
  const kiosks = formatKiosks(awaited);
  if (progress === 'contacting' || silent) return formatSilence(awaited, formatStartCommand);
  if (progress === 'catching_up') return `waiting for ${kiosks} to load the log (${percent} %)`;
  if (progress === 'introducing') return `waiting for ${kiosks} to be on, and to save the new kiosk's key`;
  return `waiting for the votes of ${awaited.length === 1 ? '' : 'a majority of '}${kiosks}`;
}

/** Says which kiosks don't answer, and how to start the first. */
export function formatSilence(kiosks: readonly number[], formatStartCommand: (kiosk: number) => string): string {
  const [first = 0] = kiosks;
  const advice = `if ${kiosks.length === 1 ? 'it' : `kiosk ${first}`} is not running, start it: ${formatStartCommand(first)}`;
  return breakLines(`no answer from ${formatKiosks(kiosks)} yet; ${advice}`);
}

/** Says which kiosks don't answer, although they run. */
export function formatUnlinked(kiosks: readonly number[]): string {
  return breakLines(`no answer from ${formatKiosks(kiosks)}, running on this machine; see status there`);
}

function formatKiosks(kiosks: readonly number[]): string {
  return `kiosk${kiosks.length === 1 ? '' : 's'} ${kiosks.join(' ')}`;
}
