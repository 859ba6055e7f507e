import os from 'node:os';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { parseLine } from '../../../shared/api/commandLine';
import type { Request } from '../../../shared/api/requests';
import type { EventRequest } from '../../../shared/commands/events/event.format';
import { VENUE_SETTINGS } from '../../../shared/testing/venue';
import { applyOne, bootstrapSite, event, PIN } from '../../core/tickets/fixtures';
import { formatResponse } from '../../io/client/format';
import { addEventDetails } from './events/eventDetails';
import { resolveTyped } from './resolveTyped';
import { resultToResponse } from './submitter';

const parse = (line: string) => (parseLine(line, VENUE_SETTINGS) as { request: Request }).request;

describe('a typed request', () => {
  const renamed = { ...event('Gala', 9), categories: [{ id: 'standard', name: 'Adult', price: 100 }] };
  const shop = bootstrapSite(event('match', 9), renamed, event('cup', 9), event('CUP', 9));
  for (const target of ['ann', 'Kiosk'])
    applyOne(shop, { op: 'clerk', action: { kind: 'add', target, name: target, permissions: ['clerks', 'kiosks'], pin: PIN } });
  const tickets = [{ category: 'adult', n: 2 }];
  applyOne(shop, { op: 'package', action: { kind: 'create', id: 'family', name: 'Family', price: 1, tickets } });
  const resolve = (line: string) => resolveTyped(parse(line), { engine: { shop }, files: { site: { site: 'arena' } } });

  it.each([
    'buy 1 match/adult + 1 Gala/standard + 1 package:family + 1 match/package:family --clerk ann',
    ...['show match', 'attendance match', 'refunds match', 'hold 2 match --until 18:30 --for 1', 'void 2-1 --ticket match/1,Gala/2'],
    ...['replace 2-1 --ticket match/1', 'admit --ticket match/1 --event match', 'verify 12345 --event Gala', 'event close match'],
    'event change match --price adult=1 --quota child=2 --check-id adult,child',
    ...['package change family --tickets adult=1 --events match,Gala', 'package withdraw family', 'list change 1 --events match,Gala'],
    ...['clerk disable ann', 'write-off 2-1 match=1', 'recover arena match=1 Gala=2'],
  ])('has its ids in any case: %s', (line) => {
    for (const typed of [line, line.toUpperCase(), line.toLowerCase()]) expect(resolve(typed), typed).toEqual(parse(line));
  });

  it('may name a price as the window does', () => {
    expect(resolve('buy 1 gala/adult')).toEqual(parse('buy 1 Gala/standard'));
  });

  it.each([
    ...['buy 1 cup + 1 CUP + 1 Cup + 1 Opera/Adult + 1 match/Vip', 'buy 1 --id MATCH --guest MATCH --clerk kiosk', 'cancel ANN'],
    ...['event create Match --capacity 1 --price Adult=1', 'clerk add Ann --pin 4711', 'package create Family --price 1 --tickets adult=1'],
    ...['package change family --events match,MATCH', 'import /a/~/b', 'backups ~ann'],
  ])('keeps what is new, unknown, ambiguous or no id: %s', (line) => {
    expect(resolve(line)).toEqual(parse(line));
  });

  it('has ~ for the home folder', () => {
    const [a, b] = ['a', 'b'].map((name) => path.join(os.homedir(), name));
    expect(resolve('import ~/a --code-file ~/b')).toMatchObject({ file: a, codeFile: b });
    expect(resolve('backups ~/a')).toMatchObject({ target: a });
  });
});

describe('the response to a typed event', () => {
  function run(...lines: string[]): string[] {
    const engine = { shop: bootstrapSite(), siteTime: Date.parse('2027-01-05T00:00:00Z') };
    const responses = lines.map((line) => {
      const request = parse(line) as EventRequest;
      return addEventDetails(
        resultToResponse('event', 'r', applyOne(engine.shop, { op: 'event', action: request.action })),
        request,
        engine,
      );
    });
    return formatResponse(responses.at(-1)!, VENUE_SETTINGS).split('\n');
  }
  const CREATE = 'event create gala --capacity 9 --price adult=12,child=0 --starts 2027-04-10T19:00';

  it("has the prices, and the start in the site's zone, whatever offset was typed", () => {
    expect(run(`${CREATE}:00-08:00`)).toEqual([
      'event gala: done',
      'start: Sat, Apr 10, 2027, 8:00 PM (Pacific Time)',
      'prices: Adult $12.00, Child $0.00',
    ]);
  });

  it.each([
    [['event create gala --capacity 9'], 'it is FREE; if that is wrong, type: event change gala --price adult=MONEY'],
    [[CREATE, 'event change gala --price adult=0'], 'it is FREE'],
    [[CREATE.replace('2027', '2026')], 'it is OVER already; if that is wrong, type: event change gala --starts TIME'],
    [[CREATE, 'event change gala --starts 2026-04-10T19:00'], 'it is OVER'],
    [[CREATE, 'event change gala --sales-end 2026-04-10T19:00'], 'its sales have ENDED'],
    [[CREATE, 'event change gala --capacity 10'], 'event gala: done'],
  ])('%s ends with: %s', (lines, text) => {
    expect(run(...lines).at(-1)).toContain(text);
  });
});
