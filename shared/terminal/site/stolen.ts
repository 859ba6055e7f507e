import type { StolenRequest, StolenResponse, StolenResult } from '../../commands/site/stolen.format';
import { formatId } from '../../i18n/ticketText';
import type { CommandWords } from '../definition';
import { ParseError, parseRequestOptions, REQUEST_OPTIONS, splitList, splitOptions } from '../parsing';
import { parseKioskAndAddress } from './arguments';

export const stolenWords = {
  help: [{ usage: 'stolen <kiosk_id> ...', description: 'lock a kiosk out for good, remove it and write off its reserve' }],
  parse(words): StolenRequest {
    const { positional, options } = splitOptions(words, REQUEST_OPTIONS);
    if (positional.length === 0) throw new ParseError('say which kiosk: for example stolen 3');
    const kiosks = splitList(positional).map((word) => parseKioskAndAddress('stolen', [word]).kiosk);
    return { op: 'stolen', kiosks: [...new Set(kiosks)], ...parseRequestOptions(options) };
  },
  formatResponse: ({ kiosks, reserves, enrolled }: StolenResponse) =>
    `kiosk ${kiosks.join(', ')}: ${formatOutcome({ reserves })}` +
    (enrolled.length === 0 ? '' : `\nit may have let in kiosk ${enrolled.join(', ')}; mark any that is not yours as stolen too`),
} as const satisfies CommandWords;

function formatOutcome({ reserves }: Pick<StolenResult, 'reserves'>): string {
  return reserves.length === 0 ? 'locked out' : `locked out, reserve ${reserves.map(formatId).join(', ')} written off`;
}
