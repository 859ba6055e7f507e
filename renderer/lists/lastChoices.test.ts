import { expect, it } from 'vitest';
import { listFilters, selectCodes } from '../../shared/guestFiles/filters';
import { readGuests, toTable } from '../../shared/guestFiles/layout';
import { recallAnswers, recallTables, toLastChoices } from './lastChoices';

const SITE = { timeZone: 'UTC', region: 'US' };
const toSheet = (name: string, ...rows: string[]) => ({ name, rows: rows.map((row) => row.split(',')) });

it('proposes the same choices for a file whose rows and columns have moved, and no new value', () => {
  const tables = [{ ...toTable(toSheet('Fall', 'Perm,Stav,Name', '7100001,ano,Ann', '7100002,ne,Bo', '7100003,ano,Cy'), 1), column: 0 }];
  const answers = new Map([
    ['Stav', new Set(['ano'])],
    ['Name', new Set(['Ann', 'Bo', 'Cy'])],
  ]);
  const last = toLastChoices(tables, listFilters(readGuests(tables), [], SITE), answers);
  expect([...last].join()).toMatch(/^[\da-f,]+$/);

  const rows = ['Name,Stav,Perm', 'Di,ano,7100001', 'Bo,ne,7100002', 'Ann,snad,7100003'];
  const recalled = recallTables(last, [toSheet('Staff', ...rows), toSheet('Fall', 'Roster', ...rows)]);
  expect(recalled).toMatchObject([{ sheet: { name: 'Fall' }, header: 2, column: 2 }]);
  const guests = readGuests(recalled);
  const filters = listFilters(guests, [], SITE);
  expect(selectCodes(guests, filters, recallAnswers(last, filters)).codes).toEqual(['7100001']);
  expect(recallTables(last, [toSheet('Fall', 'Phone,Stav', '7100001,ano')])).toEqual([]);
});

it('does not let a new value admit because all of its column did last time', () => {
  const read = (...rows: string[]) => {
    const guests = readGuests([{ ...toTable(toSheet('', 'Perm,Stav', ...rows), 1), column: 0 }]);
    return [guests, listFilters(guests, [], SITE)] as const;
  };
  const [before, filtersBefore] = read('7100001,ano', '7100002,ano');
  const last = toLastChoices(before.tables, filtersBefore, new Map([['Stav', new Set(['ano'])]]));
  const [guests, filters] = read('7100001,ano', '7100002,ne');
  expect(selectCodes(guests, filters, recallAnswers(last, filters)).codes).toEqual(['7100001']);
});

it('does not let new remarks admit because the last ones did', () => {
  const read = (...rows: string[]) => {
    const guests = readGuests([{ ...toTable(toSheet('', 'Perm,Remark', '7100001,', ...rows), 1), column: 0 }]);
    return [guests, listFilters(guests, [], SITE)] as const;
  };
  const [before, filtersBefore] = read('7100002,wheelchair', '7100003,team captain');
  const last = toLastChoices(before.tables, filtersBefore, new Map([['Remark', new Set(['', 'wheelchair', 'team captain'])]]));
  const [guests, filters] = read('7100002,wheelchair', '7100003,banned', '7100004,expelled');
  expect(selectCodes(guests, filters, recallAnswers(last, filters)).codes).toEqual(['7100001', '7100002']);
});
