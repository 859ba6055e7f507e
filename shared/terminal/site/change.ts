import type { KioskId } from '../../ballot';
import {
  type AddKioskRequest,
  CHANGE_KINDS,
  type ChangeRequest,
  type ChangeResponse,
  type RetireRequest,
} from '../../commands/site/change.format';
import type { CommandWords } from '../definition';
import {
  formatUnexpectedWord,
  ParseError,
  parseRequestOptions,
  REQUEST_OPTIONS,
  rejectExtraWords,
  splitList,
  splitOptions,
} from '../parsing';
import { suggestCommand } from '../suggestions';
import { parseKioskAndAddress } from './arguments';

export const changeWords = {
  help: [
    { usage: 'change remove <kiosk_id>', description: 'take its vote away, or withdraw add_kiosk; it goes on selling' },
    { usage: 'change leader <kiosk_id>', description: 'hand the leadership over to a member' },
    { usage: 'change add <kiosk_id>', description: 'the same as add_kiosk' },
    { usage: 'change address <kiosk_id> <host:port>', description: 'where the kiosk is found from now on' },
  ],
  parse([word, ...words]): ChangeRequest | readonly ChangeRequest[] {
    const kind = CHANGE_KINDS.find((candidate) => candidate === word);
    if (kind === undefined) throw new ParseError(describeUnknownChange(word, words));
    if (kind === 'add') return parseAdditions('change add', words).map((fields) => ({ op: 'change', change: kind, ...fields }));
    const { positional, options } = splitOptions(words, REQUEST_OPTIONS);
    if (kind !== 'address') rejectExtraWords(positional.slice(1), `change ${kind} takes a kiosk id alone`);
    if (kind === 'address' && positional.length === 1) throw new ParseError('say where: change address <kiosk_id> <host:port>');
    return { op: 'change', change: kind, ...parseKioskAndAddress(`change ${kind}`, positional), ...parseRequestOptions(options) };
  },
  formatResponse: (response: ChangeResponse) =>
    `kiosk ${response.kiosk} ${describeOutcome(response)}; members ${response.members.join(' ')}` +
    (response.change === 'remove'
      ? `\nit may still sell while it runs; to take it out of the site for good: retire ${response.kiosk}`
      : '') +
    (response.notLeading ? `\nto hand it over again, type: change leader ${response.kiosk}` : '') +
    (response.stranded === undefined ? '' : `\n${formatStranded(response.stranded)}`),
} as const satisfies CommandWords;

export function formatStranded(kiosks: readonly KioskId[]): string {
  return `switched off, and older than every remaining voter: kiosk ${kiosks.join(', ')}; switch each on now, and let one that finds no majority start over`;
}

function describeUnknownChange(word: string | undefined, rest: readonly string[]): string {
  const suggestion = word === undefined ? null : suggestCommand(word, rest, ['retire']);
  // A suggestion is passed on only if it changes the members, because other commands are no kind of change.
  const advice = suggestion?.match(/^did you mean (change|add_kiosk|retire)/) ? `; ${suggestion}` : '';
  return `say which change: change ${CHANGE_KINDS.join('|')} <kiosk_id>${formatUnexpectedWord(word)}${advice}`;
}

/** Parses one or more kiosks, each with an optional address, and returns the fields of a request for each. @throws ParseError */
function parseAdditions(command: string, words: readonly string[]) {
  const { positional, options } = splitOptions(words, REQUEST_OPTIONS);
  const [first, ...rest] = splitList(positional);
  const groups = [first === undefined ? [] : [first]];
  for (const word of rest) {
    if (/^\d{1,3}$/.test(word)) groups.push([word]);
    else groups.at(-1)!.push(word);
  }
  if (groups.length > 1 && options.has('id')) throw new ParseError('--id names one request, so add one kiosk at a time with it');
  return groups.map((group) => ({ ...parseKioskAndAddress(command, group), ...parseRequestOptions(options) }));
}

function describeOutcome({ change, kiosk, members, inForce, notLeading }: ChangeResponse): string {
  if (change === 'retire') return 'is retired';
  const isNew = inForce !== undefined;
  // The members decide the wording before the kind of change does, because the response to a repeated request has those of today.
  if (!members.includes(kiosk)) return isNew ? 'is no longer a member' : 'is not a member';
  if (change === 'leader') return notLeading ? 'was handed the leadership, but does not lead now' : 'is the leader';
  if (change === 'address') return isNew ? 'has the new address' : 'already has this address';
  return isNew ? 'is now a member' : 'is already a member';
}

export const addKioskWords = {
  help: [
    {
      usage: 'add_kiosk <kiosk_id> [host:port]',
      description: 'give a kiosk a vote, once it is running and has caught up; change remove takes it back',
    },
    { usage: 'add_kiosk <kiosk_id> <kiosk_id> ...', description: 'add several, one after the other, until one fails' },
  ],
  parse: (words): readonly AddKioskRequest[] => parseAdditions('add_kiosk', words).map((fields) => ({ op: 'add_kiosk', ...fields })),
  formatResponse: changeWords.formatResponse,
} as const satisfies CommandWords;

export const retireWords = {
  help: [{ usage: 'retire <kiosk_id>', description: 'take a kiosk out of the site for good; its machine can only start over' }],
  parse(words): RetireRequest {
    const { positional, options } = splitOptions(words, REQUEST_OPTIONS);
    rejectExtraWords(positional.slice(1), 'retire takes a kiosk id alone');
    return { op: 'retire', kiosk: parseKioskAndAddress('retire', positional).kiosk, ...parseRequestOptions(options) };
  },
  formatResponse: changeWords.formatResponse,
} as const satisfies CommandWords;
