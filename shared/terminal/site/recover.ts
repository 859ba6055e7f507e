import type { RecoverRequest, RecoverResponse } from '../../commands/site/recover';
import type { CommandWords } from '../definition';
import { parseEventNumber } from '../events/arguments';
import { ParseError, parseNameId, splitList, splitOptions } from '../parsing';

export const recoverWords = {
  help: [
    {
      usage: 'recover <site> event=N ... | nothing-since',
      description: 'after a majority was lost for good: go on with this kiosk alone; N is how many tickets may have been sold unseen',
    },
  ],
  parse(words): RecoverRequest {
    const [site, ...counts] = splitOptions(words, []).positional;
    if (site === undefined) throw new ParseError('say which site, to show that it is meant: recover <site>');
    const base = { op: 'recover', site: parseNameId(site, 'site') } as const;
    if (/^nothing[-_]since$/i.test(counts.join())) return { ...base, nothingSince: true };
    const unseen = splitList(counts).map(parseEventNumber);
    return unseen.length === 0 ? base : { ...base, unseen };
  },
  formatResponse: ({ generation, away, heldBack }: RecoverResponse) =>
    `generation ${generation} of the site has begun at this kiosk${heldBack === undefined ? '' : `, and holds back ${heldBack.map(({ event, n }) => `${n} of ${event}`).join(', ')}`}${away.length === 0 ? '' : `; if kiosk ${away.join(' or ')} turns up, let it start over`}`,
} as const satisfies CommandWords;
