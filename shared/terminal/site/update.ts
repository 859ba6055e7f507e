import type { ResponseTo } from '../../commands/definition';
import type { UpdateRequest, UpdateResult } from '../../commands/site/update.format';
import type { CommandWords } from '../definition';
import { ParseError, parseRequestOptions, REQUEST_OPTIONS, splitOptions } from '../parsing';

const USAGE = 'update finish';

export const updateWords = {
  help: [{ usage: USAGE, description: 'back up and finish the update; the old version then no longer runs' }],
  parse(words): UpdateRequest {
    const { positional, options } = splitOptions(words, REQUEST_OPTIONS);
    if (positional.join(' ').toLowerCase() !== 'finish') throw new ParseError(`say: ${USAGE}`);
    return { op: 'update', action: { kind: 'finish' }, ...parseRequestOptions(options) };
  },
  formatResponse: (_: ResponseTo<UpdateResult>) => 'update: done',
} as const satisfies CommandWords;
