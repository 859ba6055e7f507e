import type { ResponseTo } from '../../commands/definition';
import type { RecountRequest, RecountResult } from '../../commands/money/recount.format';
import { REASON_LENGTH_MAX } from '../../constants';
import type { CommandWords } from '../definition';
import { ParseError, parseRequestOptions, REQUEST_OPTIONS, splitOptions } from '../parsing';
import { formatDrawerCount, parseCash, parseChecks, parseShiftNumber } from './shift';

const USAGE = 'recount <money> --shift N --reason TEXT';

export const recountWords = {
  help: [
    { usage: USAGE, description: 'a closed shift was miscounted; its Z report stays as it is' },
    { usage: 'recount ... --checks NUMBER,...|none', description: 'also tick off its checks again' },
  ],
  parse(words, site): RecountRequest {
    const { positional, options } = splitOptions(words, [...REQUEST_OPTIONS, 'shift', 'checks'], { texts: { reason: REASON_LENGTH_MAX } });
    const counted = parseCash(positional, `say how much cash was in the drawer: ${USAGE}`, site);
    const [shift, reason] = [parseShiftNumber(options), options.get('reason')];
    if (shift === undefined) throw new ParseError('say which shift: --shift N, as `shifts` lists it');
    if (reason === undefined) throw new ParseError('say why: --reason TEXT');
    return { op: 'recount', shift, counted, reason, ...parseChecks(options), ...parseRequestOptions(options) };
  },
  formatResponse: ({ shift, count }: ResponseTo<RecountResult>, site) => `shift ${shift}: recount after ${formatDrawerCount(count, site)}`,
} as const satisfies CommandWords;
