import type { ProgressResponse, Refusal, Response } from '../../shared/api/responses';
import { findDefinition } from '../../shared/commands';
import type { NameEvent } from '../../shared/commands/definition';
import { breakLine } from '../../shared/commands/typedText';

/** Formats a response as text without a final newline. `currency` is the site's currency. For all of `show`, use `ShowText`. */
export function formatResponse(response: Response, currency: string, nameEvent: NameEvent = (id) => id): string {
  if (response.ok && response.op === 'trace') return findDefinition('trace').formatResponse(response as never, currency, nameEvent);
  return breakLines(
    response.ok ? findDefinition(response.op).formatResponse(response as never, currency, nameEvent) : formatRefusal(response),
  );
}

function formatRefusal({ message, next }: Refusal): string {
  return next === undefined ? message : `${message}\nfor ${next.name}, type: buy ${next.n} ${next.event}`;
}

/** Breaks long lines after punctuation only, so that a command that the reader is to type stays in one piece. */
export function breakLines(text: string): string {
  const breakAt = (at: RegExp) => (line: string) => breakLine(line, at, '  ').split('\n');
  return text
    .split('\n')
    .flatMap(breakAt(/(?<=;|[a-z)]\.) /))
    .flatMap(breakAt(/(?<=[,:]) /))
    .join('\n');
}

/**
 * Says what a membership change is waiting for.
 * @param formatStartCommand returns the command that starts a kiosk
 */
export function formatProgress(
  { kiosk, progress, percent, awaited }: ProgressResponse,
  formatStartCommand: (kiosk: number) => string,
): string {
  const kiosks = `kiosk${awaited.length === 1 ? '' : 's'} ${awaited.join(' ')}`;
  switch (progress) {
    case 'contacting':
      return breakLines(
        `waiting for ${kiosks} to answer; to start kiosk ${awaited[0]}, run in another terminal: ${formatStartCommand(awaited[0] ?? kiosk)}`,
      );
    case 'catching_up':
      return `waiting for ${kiosks} to load the log (${percent} %)`;
    case 'voting':
      return `waiting for the votes of ${awaited.length === 1 ? '' : 'a majority of '}${kiosks}`;
  }
}
