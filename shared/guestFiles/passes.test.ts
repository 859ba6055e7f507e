import { describe, expect, it } from 'vitest';
import { PASSES_MAX } from '../domain/sales/passList';
import { buildWorkbook, numberCell } from '../testing/workbook';
import { toTable } from './layout';
import { proposePassHeader, proposePassSheet, toPassTable } from './passColumns';
import { readPassRows, rethrowForPasses, selectPasses } from './passes';
import { readSheets } from './tables';

async function read(file: string | Uint8Array) {
  const sheets = await readSheets(typeof file === 'string' ? new TextEncoder().encode(file) : file).catch(rethrowForPasses);
  const sheet = proposePassSheet(sheets)!;
  return selectPasses(readPassRows(toPassTable(toTable(sheet, proposePassHeader(sheet).header))), [], new Map()).passes;
}

const ROSA = { guest: 'Rosa Díaz', host: 'Mateo', n: 2 };
const SAM = { guest: 'Sam Lee', n: 1 };

describe('a pass list', () => {
  it.each([
    ['as the manual has it', 'Guest,Tickets,Host\nRosa Díaz,2,Mateo\nSam Lee,1,\n'],
    ['without a header', 'Rosa Díaz,2,Mateo\nSam Lee,1\n'],
    ['from a German spreadsheet', '\ufeffSpieler;Gast;Anzahl\r\nMateo;Rosa Díaz;2,00\r\n-;Sam Lee;1,00\r\n;Summe;3\r\n'],
    ['with a title, gaps and a total', 'Pass list,Oct 3,\n,,\nName,Qty,Guest of\nRosa  Díaz ,2.0,Mateo\n,,\nSam Lee,1,\n,3,\n'],
    ['with shirt numbers, and a player without guests', '#,Player,Guest name,# of tickets\n7,Mateo,Rosa Díaz,2\n9,Ben,,\n,,Sam Lee,1\n'],
    ['whose "Guests" are numbers', 'Name,Guests,Player\nRosa Díaz,2,Mateo\nSam Lee,1,\n'],
    ['with first and last names', 'Last name,First name,Count,Athlete\nDíaz,Rosa,2,Mateo\nLee,Sam,1,\n'],
    ['with "Name" beside "Vorname"', 'Name;Vorname;Karten;Gast von\nDíaz;Rosa;2;Mateo\nLee;Sam;1;\n'],
    ['with a total in other words', 'Guest,Tickets,Host\nRosa Díaz,2,Mateo\nSam Lee,1,\nTotal comps,3,\n'],
    ['whose header is on each page', 'Guest,Tickets,Host\nRosa Díaz,2,Mateo\nGuest,Tickets,Host\nSam Lee,1,\n'],
    ['with companions', 'Name,Companions,Player\nRosa Díaz,1,Mateo\nSam Lee,0,\n'],
    ['with "+1"', 'Name,+1,Player\nRosa Díaz,+1,Mateo\nSam Lee,,\n'],
    ['with German companions, and their total', 'Gast;Begleitpersonen;Spieler\nRosa Díaz;1;Mateo\nSam Lee;-;\nSumme;1;\n'],
  ])('is read %s', async (_, file) => {
    expect(await read(file)).toEqual([ROSA, SAM]);
  });

  it('is read from the sheet of a workbook that has its header, and a name stays text', async () => {
    const guests = [
      ['Guest', 'Tickets', 'Player'],
      ['Rosa Díaz', numberCell('2'), 'Mateo'],
      ['=Sum Brothers', numberCell('0')],
    ];
    expect(await read(buildWorkbook([['Hand this in by Friday']], guests))).toEqual([ROSA, { guest: '=Sum Brothers', n: 0 }]);
  });

  it.each([
    'Guest\nRosa Díaz\nSam Lee\n',
    'Derby guests\n\nName\nRosa Díaz\nName\nSam Lee\nTotal: 2\n',
    'Guests\nRosa Díaz\nSam Lee\n',
    'First name,Last name\nRosa,Díaz\nSam,Lee\n',
    'Player,Guest\n,Rosa Díaz\nBen,\n,Sam Lee\n',
  ])('gives one ticket each if it has only names: %j', async (file) => {
    expect(await read(file)).toEqual([{ guest: ROSA.guest, n: 1 }, SAM]);
  });

  it('keeps the commas of names that a German spreadsheet has not quoted', async () => {
    expect(await read('Gast\r\nDíaz, Rosa\r\nSam Lee\r\n')).toEqual([{ guest: 'Díaz, Rosa', n: 1 }, SAM]);
    expect(await read('Guest, Player\nRosa, Mateo\n')).toEqual([{ guest: 'Rosa', host: 'Mateo', n: 1 }]);
  });

  it('keeps a guest whose name only sounds like a total', async () => {
    expect(await read('Rosa,2,Mateo\nSum,1,Ben\nTotal Fitness,8,')).toHaveLength(3);
  });

  it('may have one guest for two hosts', async () => {
    expect(await read('Rosa,2,Mateo\nRosa,1,Ben\nRosa,1,')).toHaveLength(3);
  });

  const header = 'Guest,Tickets,Host\nSam,1,\n';
  it.each([
    ['', 'passes_empty', []],
    ['Guest,Tickets\n', 'passes_empty', []],
    ['%PDF-1.7', 'guests_not_a_table', []],
    ['Barcode,Status\nA-1000001,Paid\n', 'passes_choose_columns', ['Barcode, Status']],
    ['Guest\nDíaz,Rosa\nLee,Sam\n', 'passes_choose_columns', ['Guest, B']],
    ['Guest,Extras\nRosa,1\nSam,\nKim,\n', 'passes_choose_columns', ['Guest, Extras']],
    ...['Rosa +2', 'Rosa (3)', '2x Rosa', 'Rosa x2', '7'].map((name) => [`Guest\nSam\n${name}`, 'passes_count_in_name', [3, name]]),
    ['Guest,Tickets\nSam Lee,1\n"Lee, Sam",1', 'passes_twice', [2, 3, 'Sam Lee']],
    ['Mateo,Rosa,2\nBen,Sam,1\n', 'passes_choose_columns', ['A, B, C']],
    ['Rosa,two,Mateo\nSam,1,Ben\nKim,1,Ben\n', 'passes_choose_columns', ['Rosa, two, Mateo']],
    ['Number,Player,Guest\n7,Mateo,Rosa\n', 'passes_choose_columns', ['Number, Player, Guest']],
    [`${header},2,Mateo\nKim,1,`, 'passes_no_guest', [3]],
    [`${header},2,`, 'passes_no_guest', [3]],
    ...['', 'two', '-1', '1.5', '1.000', '2+1', '101'].map((n) => [`${header}Rosa,${n},`, 'passes_bad_count', [3, 'Rosa', n, 100]]),
    [`${header}${'R'.repeat(81)},1,`, 'passes_long_name', [3, 80]],
    [`${header}Rosa,1,M\ufffdller`, 'passes_not_utf8', [3]],
    [`${header}O'Neil,1,José\nKim,1,\no’neil,2,JOSE`, 'passes_twice', [3, 5, "O'Neil"]],
    [`${header}${'x,'.repeat(1_001)}`, 'passes_too_many_cells', []],
  ] as [string, string, unknown[]][])('%j is refused as %s', async (file, code, values) => {
    await expect(read(file)).rejects.toMatchObject({ said: { code, values } });
  });

  it('may have as many guests as the limit, and no more', async () => {
    const write = (length: number) => Array.from({ length }, (_, index) => `Guest ${index},1`).join('\n');
    expect(await read(write(PASSES_MAX))).toHaveLength(PASSES_MAX);
    await expect(read(write(PASSES_MAX + 1))).rejects.toMatchObject({ said: { code: 'passes_too_many' } });
  });
});
