import os from 'node:os';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { parseLine } from '../../../shared/api/commandLine';
import type { Request } from '../../../shared/api/requests';
import { VENUE_SETTINGS } from '../../../shared/testing/venue';
import { applyOne, bootstrapSite, event, PIN } from '../../core/tickets/fixtures';
import { resolveTyped } from './resolveTyped';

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
