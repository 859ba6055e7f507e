import type { ClockRequest, ClockResponse } from '../../commands/site/clock';
import { formatTypedDate } from '../../i18n/formatters';
import type { CommandWords } from '../definition';
import { ParseError } from '../parsing';

export const clockWords = {
  help: [{ usage: 'clock machine|site', description: 'say which time is right, if a cut-off gate asks after its clock has jumped' }],
  parse([right, ...rest]): ClockRequest {
    if ((right !== 'machine' && right !== 'site') || rest.length > 0) throw new ParseError('say which time is right: clock machine|site');
    return { op: 'clock', right };
  },
  formatResponse: ({ time }: ClockResponse, { region }) =>
    `it is ${formatTypedDate(time.replace(' ', 'T'), region)} here, until the other kiosks tell the time again`,
} as const satisfies CommandWords;
