import type { LogEntryView, LoggedCommand, ResultView } from '../../shared/api/log';
import type { ProgressResponse, Response, ShowResponse } from '../../shared/api/responses';
import type { EventAction } from '../../shared/commands/event';
import type { HoldAction } from '../../shared/commands/hold';
import { findDefinition } from '../../shared/commands/index';
import { reportText } from '../../shared/commands/settle';
import { countedText, type ShiftAction } from '../../shared/commands/shift';
import { show } from '../../shared/commands/show';
import { outcomeText } from '../../shared/commands/writeOff';
import { plainMoney } from '../../shared/domain/money';
import { numbersText, reserveLine } from '../../shared/i18n/reserveText';
import { backText, copiesText, formatTickets } from '../../shared/i18n/ticketText';

/** Width of the column with `founding` or `kiosk 12`. */
const WHO_WIDTH = 8;

/** Formats a response as text without a final newline. `currency` is the site's currency. */
export function formatResponse(response: Response, currency: string): string {
  if (response.ok && response.op === 'show') return [...showLines(response, currency)].join('\n');
  if (!response.ok)
    return `${response.op}: ${response.reason}: ${response.message}${response.requestId === undefined ? '' : ` (${response.requestId})`}`;
  return findDefinition(response.op).formatResponse(response as never, currency);
}

const PROGRESS_WORDS = { contacting: 'contacting', catching_up: 'catching up', voting: 'voting' } as const;

export function progressText(progress: ProgressResponse): string {
  return `kiosk ${progress.kiosk}: ${PROGRESS_WORDS[progress.progress]} ${progress.percent} %`;
}

/** The lines of `show`: the state, then one per hold, reserve, alarm and entry. */
export function* showLines(response: ShowResponse, currency: string): Generator<string> {
  yield show.formatResponse(response);
  for (const { id: event, holds = [] } of response.state.events)
    for (const { id, n, until, for: person } of holds) yield `held  ${id}  ${n} of ${event} until ${until} for ${person}`;
  for (const reserve of response.state.reserves ?? []) yield reserveLine(reserve);
  for (const alarm of response.state.alarms ?? []) yield `alarm: ${alarm}`;
  for (const entry of response.log) yield entryLine(entry, currency);
}

/** A committed entry as a line. */
export function entryLine(entry: LogEntryView, currency: string): string {
  const head = `${entry.slot}  ${entry.ballot}`;
  const commands = entry.commands.map((command, index) => commandText(command, currency, index === 0 ? WHO_WIDTH : 0)).join('; ');
  const members = (entry.members ?? []).join(' ');
  switch (entry.kind) {
    case 'founding': {
      const events = (entry.events ?? []).map(({ id, capacity }) => `${id} (${capacity})`).join(', ');
      return `${head}  ${'founding'.padEnd(WHO_WIDTH)}  members ${members}, event${entry.events?.length === 1 ? '' : 's'} ${events}`;
    }
    case 'no-op':
      return `${head}  no-op`;
    case 'configuration':
      return `${head}  ${commands}, members ${members}${entry.inForce === undefined ? '' : `, in force from slot ${entry.inForce}`}`;
    case 'batch':
      return `${head}  ${commands || `${'time'.padEnd(WHO_WIDTH)}  sales or a hold ended`}`;
    case 'version':
      return `${head}  version   commands of version ${entry.version ?? '?'} may follow`;
    case 'recovery': {
      const held = (entry.heldBack ?? []).map(({ event, upTo }) => `, ${event} up to number ${upTo} not sold again`).join('');
      return `${head}  recovery  generation ${entry.generation ?? '?'} begins, members ${members}${held}`;
    }
  }
}

/** Formats a command and its outcome. The kiosk's name is padded to `width` characters. */
function commandText(command: LoggedCommand, currency: string, width: number): string {
  const who = `kiosk ${command.kiosk}`.padEnd(width);
  const { requestId, result } = command;
  const [request, outcome] = describeCommand(command, currency);
  return `${who}  ${request} -> ${result.ok ? outcome : result.reason} (${requestId}${result.duplicate ? ', duplicate' : ''})`;
}

/** Returns the text of a request, and the text of its outcome unless it was refused. */
function describeCommand(command: LoggedCommand, currency: string): [request: string, outcome: string | false] {
  const { op, result } = command;
  switch (op) {
    case 'buy':
      return [`buy ${command.items.map(({ n, event }) => `${n} ${event}`).join(' + ')}`, result.ok && saleText(result)];
    case 'cancel':
      return [
        `cancel ${command.target}`,
        result.ok && `${result.sale === undefined ? 'never sold' : `sale ${result.sale} undone`}${backText(result.tickets)}`,
      ];
    case 'void': {
      const { n, sale, reason } = command;
      return [
        `void ${n === undefined ? '' : `${n} of `}${sale}${reason === undefined ? '' : ` (${reason})`}`,
        result.ok && `ok, ${formatTickets(result.tickets)} refunded`,
      ];
    }
    case 'payment':
      return [`payment of ${command.sale}`, result.ok && `ok, ${result.payment.kind}`];
    case 'hold':
      return [holdText(command.action.action), result.ok && `hold ${result.hold}`];
    case 'print':
      return [`print ${command.receipt ? 'receipt' : command.n} of ${command.sale}`, result.ok && copiesText(result.copies)];
    case 'confirm':
      return [`${command.missing ? 'not ' : ''}printed ${command.receipt ? 'receipt' : command.n} of ${command.sale}`, 'ok'];
    case 'admit': {
      const { change, number, event, sale } = command;
      return [`admit ${number} of ${event}, sale ${sale}${change === 'in' ? '' : ` --${change}`}`, 'ok'];
    }
    case 'event':
      return [`event ${command.action.action.kind} ${command.event}${eventDetails(command.action.action, currency)}`, 'ok'];
    case 'clerk':
    case 'change':
      return [`${op} ${command.change}`, 'ok'];
    case 'shift':
      return [
        `shift ${shiftText(command.action.action, currency)}`,
        result.ok && (result.closed === undefined ? `shift ${result.shift}` : countedText(result.closed, currency)),
      ];
    case 'lend':
      return ['lend', result.ok && (result.reserve === undefined ? 'nothing' : `reserve ${result.reserve}, ${numbersText(result.lent)}`)];
    case 'settle':
      return [`settle ${command.reserve}`, result.ok && `${numbersText(result.freed)} back, ${reportText(result)}`];
    case 'import':
      return ['import', result.ok && reportText(result)];
    case 'write-off':
      return [`write-off ${command.reserve} ${command.change}`, result.ok && outcomeText(result)];
  }
}

/** Each event numbers its own tickets, so a sale of several events names the event of each item. */
function saleText({ sale, tickets, items }: ResultView<'buy'>): string {
  if (new Set(items.map(({ event }) => event)).size <= 1) return `sale ${sale}, ${formatTickets(tickets)}`;
  return `sale ${sale}, ${items.map((item) => `${item.event} ${formatTickets(item.tickets)}`).join(', ')}`;
}

function holdText(action: HoldAction): string {
  if (action.kind === 'release') return `hold release ${action.hold}`;
  return `hold ${action.n} ${action.event} until ${action.until} for ${action.for}`;
}

function shiftText(action: ShiftAction, currency: string): string {
  if (action.kind === 'open') return `open with ${plainMoney(action.float, currency)}`;
  if (action.kind === 'close') return `close ${action.shift}`;
  return `${action.kind} ${plainMoney(action.cents, currency)} (${action.reason})`;
}

function eventDetails(action: EventAction, currency: string): string {
  if (action.kind === 'create') {
    const { capacity, categories, keep } = action.event;
    return `: ${capacity} tickets, ${priceList(categories, currency)}${keep ? `, keep ${keep} at each kiosk` : ''}`;
  }
  if (action.kind !== 'change') return '';
  const parts = [
    action.name === undefined ? '' : `name ${action.name}`,
    action.starts === undefined ? '' : `starts ${action.starts ?? 'at no time'}`,
    action.ends === undefined ? '' : `ends ${action.ends ?? 'three hours after its start'}`,
    action.salesEnd === undefined ? '' : `sales end ${action.salesEnd ?? 'when it is over'}`,
    action.capacity === undefined ? '' : `${action.capacity} tickets`,
    action.reentry === undefined ? '' : action.reentry ? 'people may come back' : 'nobody comes back',
    action.keep === undefined ? '' : `keep ${action.keep} at each kiosk`,
    priceList(action.categories ?? [], currency),
    priceList(
      (action.prices ?? []).map(({ category, price }) => ({ id: category, price })),
      currency,
    ),
    (action.quotas ?? []).map(({ category, quota }) => `${category} ${quotaText(quota)}`).join(', '),
  ];
  return `: ${parts.filter((part) => part !== '').join(', ')}`;
}

function quotaText(quota: number | null): string {
  return quota === null ? 'without a quota' : `at most ${quota}`;
}

function priceList(
  categories: readonly { readonly id: string; readonly price: number; readonly quota?: number | undefined }[],
  currency: string,
): string {
  return categories
    .map(({ id, price, quota }) => `${id} ${plainMoney(price, currency)}${quota === undefined ? '' : ` (${quotaText(quota)})`}`)
    .join(', ');
}
