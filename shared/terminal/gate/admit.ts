import {
  type AdmitRequest,
  type AdmitResponse,
  type GateAction,
  isForGroup,
  type ManualTicketRef,
  type ScannedTicketRef,
} from '../../commands/gate/admit.format';
import { CODE_LENGTH_MAX, CUSTOMER_NAME_LENGTH_MAX, MAX_TICKETS_PER_BUY } from '../../constants';
import { formatMissingGates } from '../../domain/gate/attendance';
import { formatIdChecks, type NamedGuest } from '../../domain/gate/groups';
import { formatId, formatTicketRanges } from '../../i18n/ticketText';
import type { CommandWords, NameEvent } from '../definition';
import { parseEventId } from '../events/arguments';
import {
  type Options,
  ParseError,
  parseIntegerOption,
  parseOptional,
  parseRequestOptions,
  REQUEST_OPTIONS,
  requireOneArgument,
  splitOptions,
} from '../parsing';
import { parseSaleId, parseTicket } from '../sales/arguments';

const REPLACEMENT_NUMBER_MAX = 999;
export const GATE_OPTIONS = ['event', 'ticket', 'sale', 'replacement'];
const GATE_FLAGS = ['out', 'undo', 'manager'];
const ACTION_TEXTS: Readonly<Record<GateAction, string>> = { in: 'let in', out: 'let out', undo: 'undone' };

export const admitWords = {
  help: [
    {
      usage: 'admit <code> [--event ID]',
      description: 'let somebody in, once, with a ticket or a code of a guest list; only for this event, or those that are on',
    },
    {
      usage: 'admit [--ticket [EVENT/]N] [--sale SALE] [--replacement N]',
      description: 'the same without the code, if it is torn; logged as manual',
    },
    { usage: 'admit --sale SALE [--count N]', description: 'let in all of a sale that is valid for the event, or N of them' },
    { usage: 'admit --sale SALE --undo [--count N]', description: "undo the sale's last check-in, or N of it" },
    { usage: 'admit --name NAME [--count N] [--undo]', description: 'the same for the sale that is kept for pick-up under this name' },
    { usage: 'admit <code> --out', description: 'let somebody out who may come back' },
    { usage: 'admit <code> --undo [--manager]', description: 'undo a scan; --manager: also after a minute' },
  ],
  parse(words): AdmitRequest {
    const { positional, options } = splitOptions(words, [...REQUEST_OPTIONS, ...GATE_OPTIONS, 'count'], {
      flags: GATE_FLAGS,
      texts: { name: CUSTOMER_NAME_LENGTH_MAX },
    });
    const [isCheckOut, isUndo, isManagerApproved] = GATE_FLAGS.map((flag) => options.has(flag));
    if (isCheckOut && isUndo) throw new ParseError('--out lets somebody out, and --undo undoes a scan; give one of them');
    const action = isCheckOut ? 'out' : isUndo ? 'undo' : undefined;
    const manager = isManagerApproved || undefined;
    const count = parseIntegerOption(options, 'count', 1, MAX_TICKETS_PER_BUY);
    const target = options.has('name') ? parseName(positional, options) : parseGateArguments(positional, options, 'admit');
    const request = { op: 'admit', ...target, action, manager, count } as const;
    if (count !== undefined && !isForGroup(request))
      throw new ParseError('--count admits a part of a sale; give it with --sale or --name, and without --ticket or --out');
    return { ...request, ...parseRequestOptions(options) };
  },
  formatResponse(response: AdmitResponse, _, nameEvent) {
    const { action, inside, unreported, offline, manual, unmatched, group, guest } = response;
    const left = group?.left ? `; ${group.left} still to come` : '';
    const notes = `${guest ? `, ${formatGuest(guest)}` : ''}${unreported ? ', not yet reported' : ''}${unmatched ? '; no entry is known' : ''}${left}`;
    const check = group?.idChecks.length ? formatIdChecks(group.idChecks, ' x ') : response.check;
    return `${ACTION_TEXTS[action]}${group ? ` ${group.numbers.length}` : ''}${manual ? ' (manual)' : ''}${action === 'in' ? formatIdCheck(check) : ''}: ${formatScannedTicket(response, nameEvent, group?.numbers)}${notes}; ${offline ? 'decided offline' : `${inside} inside`}${formatMissingGates(response, '; ')}`;
  },
} as const satisfies CommandWords;

function parseName(positional: readonly string[], options: Options) {
  if (positional.length > 0 || ['ticket', 'sale', 'replacement', 'out'].some((option) => options.has(option)))
    throw new ParseError('--name stands in for --sale; give it without a code, --ticket, --sale, --replacement or --out');
  return { name: options.get('name'), gate: parseOptional(options.get('event'), parseEventId) };
}

/**
 * Parses `--event` and the ticket. The ticket is given either as a code or with `--ticket` and `--sale`.
 * @throws ParseError if the ticket is missing, or is given in both ways
 */
export function parseGateArguments(positional: readonly string[], options: Options, op: string) {
  const [ticket, sale, replacement] = ['ticket', 'sale', 'replacement'].map((option) => options.get(option));
  if (positional.length > 0 && (ticket ?? sale ?? replacement) !== undefined)
    throw new ParseError('--ticket, --sale and --replacement stand in for the code; give either them or the code');
  const target = (ticket ?? sale) === undefined ? { code: parseCode(positional, op) } : { ticket: parseManualTicketRef(options) };
  return { ...target, gate: parseOptional(options.get('event'), parseEventId) };
}

function parseCode(positional: readonly string[], op: string): string {
  const code = requireOneArgument(positional, `say which code: ${op} <code>, as it is printed on the ticket`);
  if (code.length > CODE_LENGTH_MAX) throw new ParseError(`a code has at most ${CODE_LENGTH_MAX} letters`);
  return code;
}

function parseManualTicketRef(options: Options): ManualTicketRef {
  return {
    ...parseOptional(options.get('ticket'), parseTicket),
    sale: parseOptional(options.get('sale'), parseSaleId),
    replacement: parseIntegerOption(options, 'replacement', 0, REPLACEMENT_NUMBER_MAX),
  };
}

export function formatGuest({ name, host }: NamedGuest): string {
  return host === undefined ? name : `${name}, guest of ${host}`;
}

export function formatScannedTicket(
  { sale, listName, event, number }: ScannedTicketRef,
  nameEvent: NameEvent,
  numbers: readonly number[] = [number],
): string {
  return sale === undefined
    ? `a guest on ${listName} for ${nameEvent(event)}`
    : `${numbers.length === 1 ? 'ticket' : 'tickets'} ${formatTicketRanges(numbers)} for ${nameEvent(event)}, sale ${formatId(sale)}`;
}

export function formatIdCheck(check: string | null): string {
  return check === null ? '' : `, ${check}: check ID`;
}
