import type { LogEntryView, LoggedCommand } from '../../shared/api/log';
import type { ProgressResponse, Response, ShowResponse } from '../../shared/api/responses';
import { findDefinition, findLoggedDefinition } from '../../shared/commands';
import { show } from '../../shared/commands/show';
import { formatReserve } from '../../shared/i18n/reserveText';

/** The width of the log column that shows an entry's origin, such as `founding` or `kiosk 12`. */
const ORIGIN_WIDTH = 8;

/** Formats a response as text without a final newline. `currency` is the site's currency. */
export function formatResponse(response: Response, currency: string): string {
  if (response.ok && response.op === 'show') return [...formatShow(response, currency)].join('\n');
  if (!response.ok)
    return `${response.op}: ${response.reason}: ${response.message}${response.requestId === undefined ? '' : ` (${response.requestId})`}`;
  return findDefinition(response.op).formatResponse(response as never, currency);
}

const PROGRESS_LABELS = { contacting: 'contacting', catching_up: 'catching up', voting: 'voting' } as const;

export function formatProgress(progress: ProgressResponse): string {
  return `kiosk ${progress.kiosk}: ${PROGRESS_LABELS[progress.progress]} ${progress.percent} %`;
}

/** Yields the lines of `show`: the state, then one line per hold, reserve, alarm and log entry. */
function* formatShow(response: ShowResponse, currency: string): Generator<string> {
  yield show.formatResponse(response);
  for (const { id: event, holds = [] } of response.state.events)
    for (const { id, n, until, for: person } of holds) yield `held  ${id}  ${n} of ${event} until ${until} for ${person}`;
  for (const { id: event, lostHolds = [] } of response.state.events)
    for (const { id, n, for: person } of lostHolds) yield `lost  ${id}  ${n} of ${event} for ${person}: it lapsed while a clock was wrong`;
  for (const reserve of response.state.reserves ?? []) yield formatReserve(reserve);
  for (const alarm of response.state.alarms ?? []) yield `alarm: ${alarm}`;
  for (const entry of response.log) yield formatLogEntry(entry, currency);
}

/** Formats a log entry as one line of `show`. */
export function formatLogEntry(entry: LogEntryView, currency: string): string {
  const prefix = `${entry.slot}  ${entry.ballot}`;
  const commands = entry.commands.map((command, index) => formatCommand(command, currency, index === 0 ? ORIGIN_WIDTH : 0)).join('; ');
  const members = (entry.members ?? []).join(' ');
  switch (entry.kind) {
    case 'founding': {
      const events = (entry.events ?? []).map(({ id, capacity }) => `${id} (${capacity})`).join(', ');
      return `${prefix}  ${'founding'.padEnd(ORIGIN_WIDTH)}  members ${members}, event${entry.events?.length === 1 ? '' : 's'} ${events}`;
    }
    case 'no-op':
      return `${prefix}  no-op`;
    case 'configuration':
      return `${prefix}  ${commands}, members ${members}${entry.inForce === undefined ? '' : `, in force from slot ${entry.inForce}`}`;
    case 'batch':
      return `${prefix}  ${commands || `${'time'.padEnd(ORIGIN_WIDTH)}  sales or a hold ended, or a wrong time was corrected`}`;
    case 'version':
      return `${prefix}  version   commands of version ${entry.version ?? '?'} may follow`;
    case 'recovery': {
      const heldBackText = (entry.heldBack ?? []).map(({ event, upTo }) => `, ${event} up to number ${upTo} not sold again`).join('');
      return `${prefix}  recovery  generation ${entry.generation ?? '?'} begins, members ${members}${heldBackText}`;
    }
  }
}

function formatCommand(command: LoggedCommand, currency: string, width: number): string {
  const origin = `kiosk ${command.kiosk}`.padEnd(width);
  const { requestId, result } = command;
  const { logView } = findLoggedDefinition(command.op);
  const outcome = result.ok ? (logView.formatResult?.(result, currency) ?? 'ok') : result.reason;
  return `${origin}  ${logView.formatCommand(command, currency)}${command.offline ? ' (offline)' : ''} -> ${outcome} (${requestId}${result.duplicate ? ', duplicate' : ''})`;
}
