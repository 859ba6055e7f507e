import type { LogEntryView, LoggedCommand } from '../../shared/api/log';
import type { ProgressResponse, Response, ShowResponse } from '../../shared/api/responses';
import { findBallotLeader } from '../../shared/ballot';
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

const PROGRESS_LABELS = { catching_up: 'catching up', voting: 'the members vote on the change,' } as const;

/** Formats a step of a membership change. `startCommand` is the command that starts the kiosk in question, if it is known. */
export function formatProgress({ kiosk, progress, percent }: ProgressResponse, startCommand?: string): string {
  if (progress !== 'contacting') return `kiosk ${kiosk}: ${PROGRESS_LABELS[progress]} ${percent} %`;
  return `kiosk ${kiosk}: waiting for it to answer; if it is not running, start it${startCommand === undefined ? '' : ` with: ${startCommand}`}`;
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
  yield* new LogTable(response.state.applied, currency).formatRows(response.log);
}

/** The log as `show` prints it: a head, a row for each entry or run of no-ops, and a row that names the leader wherever the ballot changes. */
export class LogTable {
  /** The ballot of the last entry so far. */
  private ballot: string | null = null;

  constructor(
    private readonly lastSlot: number,
    private readonly currency: string,
  ) {}

  /** Yields the lines for the next entries. */
  *formatRows(entries: readonly LogEntryView[]): Generator<string> {
    for (let index = 0; index < entries.length; index += 1) {
      const entry = entries[index]!;
      const { slot, ballot } = entry;
      const isNoOp = (other?: LogEntryView) => other?.kind === 'no-op' && other.ballot === ballot;
      while (isNoOp(entry) && isNoOp(entries[index + 1])) index += 1;
      const last = entries[index]!.slot;
      const leader = findBallotLeader(ballot);
      if (this.ballot === null) yield this.formatRow('slot', 'ballot', `${'origin'.padEnd(ORIGIN_WIDTH)}  entry`);
      else if (ballot !== this.ballot && leader !== null)
        yield this.formatRow('-', ballot, `${'leader'.padEnd(ORIGIN_WIDTH)}  kiosk ${leader} proposed the entries that follow`);
      this.ballot = ballot;
      yield this.formatRow(
        String(slot),
        ballot,
        last > slot ? `${last - slot + 1} no-ops, up to slot ${last}` : describeEntry(entry, this.currency),
      );
    }
  }

  private formatRow(slot: string, ballot: string, rest: string): string {
    return `${slot.padEnd(Math.max('slot'.length, String(this.lastSlot).length))}  ${ballot.padEnd('ballot'.length)}  ${rest}`;
  }
}

/** Formats a single log entry, with the columns of `show`. */
export function formatLogEntry(entry: LogEntryView, currency: string): string {
  return `${entry.slot}  ${entry.ballot}  ${describeEntry(entry, currency)}`;
}

function describeEntry(entry: LogEntryView, currency: string): string {
  const commands = entry.commands.map((command, index) => formatCommand(command, currency, index === 0 ? ORIGIN_WIDTH : 0)).join('; ');
  const members = (entry.members ?? []).join(' ');
  switch (entry.kind) {
    case 'founding': {
      const events = (entry.events ?? []).map(({ id, capacity }) => `${id} (${capacity})`).join(', ');
      return `${'founding'.padEnd(ORIGIN_WIDTH)}  members ${members}, event${entry.events?.length === 1 ? '' : 's'} ${events}`;
    }
    case 'no-op':
      return 'no-op';
    case 'configuration':
      return `${commands}, members ${members}${entry.inForce === undefined ? '' : `, in force from slot ${entry.inForce}`}`;
    case 'batch':
      return commands || `${'time'.padEnd(ORIGIN_WIDTH)}  sales or a hold ended, or a wrong time was corrected`;
    case 'version':
      return `version   commands of version ${entry.version ?? '?'} may follow`;
    case 'recovery': {
      const heldBackText = (entry.heldBack ?? []).map(({ event, upTo }) => `, ${event} up to number ${upTo} not sold again`).join('');
      const goneText = (['retired', 'stolen'] as const).map((list) => (entry[list] ? `, ${list} ${entry[list].join(' ')}` : '')).join('');
      return `recovery  generation ${entry.generation ?? '?'} begins, members ${members}${goneText}${heldBackText}`;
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
