import { describe, expect, it } from 'vitest';
import { HELP_TEXT } from '../../../shared/api/commandLine';
import type { Response } from '../../../shared/api/responses';
import type { BuyResponse } from '../../../shared/commands/sales/buy.format';
import type { ChangeResponse } from '../../../shared/commands/site/change.format';
import { formatTicketRanges } from '../../../shared/i18n/ticketText';
import { idToDisplayName } from '../../../shared/terminal/parsing';
import { VENUE_SETTINGS } from '../../../shared/testing/venue';
import { addEarlierAttempt, formatResponse } from './format';
import { STATUS, soldResponse } from './testing/service';

const SOLD = soldResponse({ op: 'buy', items: [{ n: 1 }], id: 'a' }) as BuyResponse;
const GALA_ITEM = { event: 'gala', category: 'child', categoryName: 'Child', n: 2, tickets: [2, 3] };

function changed(change: ChangeResponse['change'], members: readonly number[], inForce?: number): ChangeResponse {
  return { ok: true, op: 'change', requestId: 'c', change, kiosk: 4, members, ...(inForce && { inForce }) };
}

describe('ticket numbers', () => {
  it.each<[string, number[]]>([
    ['', []],
    ['7', [7]],
    ['1-4', [1, 2, 3, 4]],
    ['1, 3-4', [3, 1, 4]],
    ['1-2, 4, 9-11', [9, 10, 11, 1, 2, 4]],
  ])('%s', (text, numbers) => {
    expect(formatTicketRanges(numbers)).toBe(text);
  });
});

describe('responses', () => {
  it.each<[string, Response]>([
    ['sold ticket 1 for Match, $12.00 (sale 2-1); 99 left', SOLD],
    ['sold tickets 1-3 for Match, $12.00 (sale 2-1); 99 left', { ...SOLD, items: [...SOLD.items, { ...GALA_ITEM, event: 'match' }] }],
    [
      'sold ticket 1 for Match + tickets 2-3 for Gala, $12.00 (sale 2-1); 99 left for Match',
      { ...SOLD, items: [...SOLD.items, GALA_ITEM] },
    ],
    ["sold ticket 1 for Match, $12.00 (sale 2-1); 99 left in this kiosk's reserve", { ...SOLD, unreported: true }],
    ['sold ticket 1 for Match, $12.00 (sale 2-1); it has been refunded since', { ...SOLD, voided: true }],
    [
      'Match is sold out\nfor Gala, type: buy 2 gala',
      {
        ok: false,
        op: 'buy',
        requestId: 'a',
        reason: 'sold_out',
        message: 'Match is sold out',
        next: { name: 'Gala', command: 'buy 2 gala' },
      },
    ],
    [
      `${'long '.repeat(15)}reason;\n  start it with: npm run kiosk -- 4`,
      { ok: false, op: 'buy', reason: 'unreachable', message: `${'long '.repeat(15)}reason; start it with: npm run kiosk -- 4` },
    ],
    ['not yet\nthe id of this request is c-1', { ok: false, op: 'add_kiosk', requestId: 'c-1', reason: 'timeout', message: 'not yet' }],
    ['kiosk 4 is now a member; members 1 4', changed('add', [1, 4], 21)],
    ['kiosk 4 is already a member; members 1 4', changed('add', [1, 4])],
    ['kiosk 4 is not a member; members 1', changed('add', [1])],
    [
      'kiosk 4 is no longer a member; members 1\nit may still sell while it runs; to take it out of the site for good: retire 4',
      changed('remove', [1], 21),
    ],
    ['kiosk 4 is the leader; members 1 4', changed('leader', [1, 4])],
    ['kiosk 4 is retired; members 1', changed('retire', [1], 21)],
    ['kiosk 4 has the new address; members 1 4', changed('address', [1, 4], 21)],
    ['kiosk 4 already has this address; members 1 4', changed('address', [1, 4])],
    ['stopping; if this kiosk leads, it hands over first', { ok: true, op: 'stop' }],
    ['killed, as by a power cut', { ok: true, op: 'exit' }],
    [HELP_TEXT, { ok: true, op: 'help', text: HELP_TEXT }],
  ])('%s', (text, response) => {
    expect(formatResponse(response, VENUE_SETTINGS, idToDisplayName)).toBe(text);
  });

  it('status has role, log, links and problems', () => {
    const problem = 'the disk is full';
    const status: Response = {
      ...STATUS,
      kiosk: 3,
      role: 'candidate',
      leader: null,
      members: [1, 2, 3],
      majority: false,
      problem,
      notSelling: problem,
    };
    expect(formatResponse(status, VENUE_SETTINGS).split('\n')).toEqual([
      'kiosk 3 is candidate, without a majority; leader none, ballot 1.0.1',
      'applied 40, committed 41; members 1 2 3; connected to nobody',
      'pid 4711, node 20.20.2, version 1.2.3, incarnation incarnation1',
      'problem: the disk is full',
    ]);
    expect(formatResponse({ ...status, problem: null, notSelling: 'waiting for kiosk 2' }, VENUE_SETTINGS)).toMatch(
      /\nnot selling: waiting for kiosk 2$/,
    );
    expect(formatResponse({ ...status, lost: [2] }, VENUE_SETTINGS)).toMatch(
      /\nkiosk 2 has lost its data, and gets its vote back once it has loaded the log$/,
    );
    const leaderFields = { role: 'leader', leader: 3, majority: true, connected: [1, 2], problem: null, notSelling: null } as const;
    expect(formatResponse({ ...status, ...leaderFields }, VENUE_SETTINGS)).toMatch(
      /^kiosk 3 is leader; leader 3, ballot 1.0.1\n.*connected to 1 2\n[^\n]*$/,
    );
  });
});

it('marks an import that has lost its majority as a possible repeat, and adds nothing to its own message', () => {
  const refusal = { ok: false, op: 'import', reason: 'no_majority', message: '2 sales are in' } as const;
  expect(addEarlierAttempt(refusal, 'x')).toEqual({ ...refusal, mayBeRepeat: true });
});
