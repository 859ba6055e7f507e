import { describe, expect, it } from 'vitest';
import { CsvTable } from './csv';

function toCsv(...rows: Parameters<CsvTable['add']>[0]): string {
  const table = new CsvTable(['a', 'b'], { region: 'US', currency: 'USD', timeZone: 'America/Los_Angeles' });
  table.add(rows);
  return table.toBytes().toString();
}

describe('a CSV file', () => {
  it('begins with a byte order mark, and has line ends as in RFC 4180', () => {
    expect(toCsv(['x', 1], ['ü', 2])).toBe('\uFEFFa,b\r\nx,1\r\nü,2\r\n');
  });

  it('quotes commas, quotes and line ends', () => {
    expect(toCsv(['a\rb', 'c'])).toContain('\r\n"a\rb",c\r\n');
    expect(toCsv(['a,b', 'say "no"'], ['two\nlines', 'plain'])).toContain('"a,b","say ""no"""\r\n"two\nlines",plain\r\n');
  });

  it.each(['=1+1', '+1', '-1', '@SUM(A1)', '\tx', '\rx'])('has no formula for %j', (input) => {
    expect(toCsv([input, '']).split('a,b\r\n')[1]).toMatch(/^"?'/);
  });

  it.each(['＝1+1', '＋1', '－1', '＠SUM(A1)'])('has no formula for %j in Japanese spreadsheets', (input) => {
    expect(toCsv([input, '']).split('a,b\r\n')[1]).toMatch(/^'/);
  });

  it('has no formula after other separators of cells', () => {
    expect(toCsv(["Mum's;=cmd|' /C calc'!A0", ''])).toContain("\r\nMum's;'=cmd");
    expect(toCsv(['two\n=1+1', ''])).toContain(`\r\n"two\n'=1+1",`);
  });

  it('does not change names', () => {
    for (const name of ['Ann-Marie', 'a@b.example', '1+1', 'x = y; z', 'Çelik', 'Gate 1', '12 and under', 'May'])
      expect(toCsv([name, 'b'])).toContain(`\r\n${name},b\r\n`);
  });

  it('keeps ages from being dates, and ids from being formulas', () => {
    const table = new CsvTable(['a', 'b', 'c'], { region: 'US', currency: 'USD', timeZone: 'UTC' });
    table.add([['6-12', '3/4 seats', { id: '=1+1' }]]);
    expect(table.toBytes().toString()).toContain("\r\n\t6-12,\t3/4 seats,'=1+1\r\n");
  });

  it.each(['007', 'Mar 4', '4. März', 'Sept 2027', '1e+5', '50%', '$5', 'USD 5', '(5)', '1:30', '7 pm', '.5', ' 12', 'TRUE'])(
    'keeps the typed text %j from being converted',
    (text) => expect(toCsv([text, 7])).toContain(`\r\n\t${text},7\r\n`),
  );

  it('knows the months of the region', () => {
    const table = new CsvTable(['4 août'], { region: 'FR', currency: 'EUR', timeZone: 'UTC' });
    expect(table.toBytes().toString()).toContain('\t4 août');
  });

  it('has no formula within a text that looks like a date', () => {
    expect(toCsv(['6-12;=1+1', ''])).toContain("\r\n\t6-12;'=1+1,");
  });

  it('has money as numbers, also negative ones', () => {
    expect(toCsv([{ cents: 123_405 }, { cents: -5 }])).toContain('1234.05,-0.05');
  });

  it('is one for a German spreadsheet: separator, decimal mark, local time, and ids that stay text', () => {
    const table = new CsvTable(['a', 'b', 'c', 'd'], { region: 'DE', currency: 'EUR', timeZone: 'Europe/Berlin' });
    table.add([[{ id: '12.10' }, { at: Date.UTC(2026, 10, 28, 18, 50, 3) }, { cents: 123_405 }, 'one; two']]);
    expect(table.toBytes().toString()).toBe('\uFEFFa;b;c;d\r\n\t12.10;2026-11-28 19:50:03;1234,05;"one; two"\r\n');
    expect(table.rowCount).toBe(1);
  });
});
