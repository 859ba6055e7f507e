import { mkdir, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { expect, it } from 'vitest';
import type { Request } from '../../../shared/api/requests';
import type { Response } from '../../../shared/api/responses';
import { getMaxBytes } from '../../../shared/domain/importFiles';
import { tempPath } from '../../../shared/testing/folder';
import { buildShownWorkbook, buildWorkbook, formattedCell, struckCell } from '../../../shared/testing/workbook';
import { formatPassListImport, importPasses } from './passListImport';

const DEMO_FILE = path.resolve(import.meta.dirname, '../../../scripts/start/pass-list.csv');
const LIST = 'Guest,Tickets,Player\nRosa,2,Mateo\nSam,1,\n';
const SURPLUS = [
  { sale: '4.1', tickets: [3] },
  { sale: '5.1', tickets: [4] },
];
const PREVIEW: Response = {
  ok: true,
  op: 'pass-list-preview',
  event: 'match',
  eventName: 'Match',
  category: 'guest',
  categoryName: 'Guest',
  additions: [{ guest: 'Rosa', host: 'Mateo', n: 2, has: 0 }],
  reductions: [
    { guest: 'Sam', n: 1, has: 2, isMissing: false, isPickedUp: false, surplus: [SURPLUS[0]!] },
    { guest: 'Lee, Kim', n: 0, has: 2, isMissing: true, isPickedUp: true, surplus: [SURPLUS[1]!] },
  ],
  unchanged: 0,
};
const IMPORTED: Response = { ok: true, op: 'pass-list', event: 'match', added: 2, refunded: 0 };

async function run(contents: string | Uint8Array | null, options = '', outcome = IMPORTED) {
  await mkdir(tempPath(), { recursive: true });
  const file = contents === null ? DEMO_FILE : tempPath('list');
  if (contents !== null) await writeFile(file, contents);
  const sent: Request[] = [];
  const response = await importPasses(`"${file}" ${options}`, async (request) => {
    sent.push(request);
    return request.op === 'pass-list-preview' ? PREVIEW : outcome;
  });
  const passes = sent.flatMap((request) => (request.op === 'pass-list' ? request.passes.map(({ guest, n }) => `${guest} ${n}`) : []));
  return { response, sent, passes, text: formatPassListImport(response) };
}

it('says what it has read and what that changes, and refunds nothing unasked', async () => {
  const { sent, text } = await run(LIST, '--clerk mia');
  const passes = [
    { guest: 'Rosa', host: 'Mateo', n: 2 },
    { guest: 'Sam', n: 1 },
  ];
  expect(sent.at(-1)).toEqual({ op: 'pass-list', event: 'match', category: 'guest', passes, refunds: [], clerk: 'mia' });
  expect(text.split('\n')).toEqual([
    'read the guests from Guest, the counts from Tickets, and the hosts from Player',
    'Match, Guest:',
    '  new      Rosa, guest of Mateo: 2',
    '  fewer    Sam: 1 instead of 2',
    '  missing  Lee, Kim: 0 instead of 2; picked up; 1 used, and not refunded',
    '2 tickets to add for 1 guest; 0 unchanged',
    'these names stay in the log for good',
    'imported: 2 tickets added, 0 refunded',
    'fewer and missing tickets stay valid, unless you add: --refund all, or --refund "GUEST;GUEST"',
  ]);
});

it.each([
  ['all', SURPLUS],
  ['"lee, kim"', [SURPLUS[1]]],
  ['"Kim Lee"', [SURPLUS[1]]],
  ['"Sam; Lee, Kim"', SURPLUS],
])('--refund %s', async (names, refunds) => {
  expect((await run(LIST, `--refund ${names}`)).sent.at(-1)).toMatchObject({ op: 'pass-list', refunds });
});

it("only asks for the difference in a dry run, such as of the demo's list", async () => {
  expect((await run(null, '--dry-run --event gala --price press')).sent).toMatchObject([
    { op: 'pass-list-preview', event: 'gala', category: 'press', passes: { length: 6 } },
  ]);
});

it('reads the sheet and the columns that its options name', async () => {
  const rows = [
    ['Sponsor', 'Who', 'How many'],
    ['Mateo', 'Rosa', '2'],
  ];
  const workbook = buildWorkbook([['Notes']], rows);
  const { response, text } = await run(workbook);
  expect(text).toMatch(/several sheets.*\nadd: --sheet NAME$/s);
  const sheet = `--sheet ${String((response.ok ? '' : response.said!.values)[0]).split(', ')[1]}`;
  expect((await run(workbook, sheet)).text).toMatch(/Sponsor, Who, How many\nadd: --guest COLUMN/);
  expect((await run(workbook, `${sheet} --guest who --count How many --host a`)).sent[0]).toMatchObject({
    passes: [{ guest: 'Rosa', host: 'Mateo', n: 2 }],
  });
});

it.each([
  ['Guest,Tickets,Status\nNora,2,Confirmed\nOmar,,Cancelled\nPia,2,Declined', '--admit "Status=Confirmed"', 'Status=Declined'],
  ['Game,Guest,Tickets\nMatch,Nora,2\nCup final,Pia,2\nCup final,Nora,3', '--admit "Game=Match"', 'Game=Cup final'],
  ['Gast;Karten;Zusage\nNora;2;ja\nPia;2;nein', '--admit "Zusage=VALUE"', 'Zusage=nein', '--admit Zusage=ja'],
  ['Guest,Tickets,Date\nNora,2,10/3\nPia,2,10/9', '--admit "Date=VALUE"', 'Date=10/9', '--admit Date=10/3'],
])('asks which values get comps, and names the others: %j', async (file, advice, refused, answer = advice) => {
  const asked = await run(file);
  expect(asked).toMatchObject({ response: { said: { code: 'guests_choose_values' } }, passes: [], text: expect.stringContaining(advice) });
  expect(await run(file, answer)).toMatchObject({ passes: ['Nora 2'], text: expect.stringContaining(`${refused} does not admit`) });
});

it("asks about another game's list, but not about this game's, or about addresses", async () => {
  expect((await run('Opponent,Guest,Tickets\nUCLA,Nora,2')).text).toContain('Opponent: UCLA (1)');
  expect((await run('Game,Guest,Tickets,Email\nmatch,Nora,2,n@example.org\nmatch,Pia,1,p@example.org')).passes).toHaveLength(2);
});

it('offers the count plus the guest, and asks whether a first name is a header', async () => {
  const companions = 'Name,Companions\nNora,2\nOmar,0';
  expect(await run(companions)).toMatchObject({ passes: ['Nora 3', 'Omar 1'], text: expect.stringContaining('--plus-guest no') });
  expect((await run(companions, '--plus-guest no')).passes).toEqual(['Nora 2', 'Omar 0']);
  expect(await run('Name,Guests\nNora,2')).toMatchObject({ passes: ['Nora 2'], text: expect.stringContaining('--plus-guest yes') });
  expect((await run('Name,Guests\nNora,2', '--plus-guest yes')).passes).toEqual(['Nora 3']);
  expect((await run('#,Guest\n7,Nora', '--count none')).passes).toEqual(['Nora 1']);
  expect(await run('Nora\nOmar')).toMatchObject({ passes: [], text: expect.stringContaining('or --header none') });
  expect((await run('Nora\nOmar', '--header none')).passes).toEqual(['Nora 1', 'Omar 1']);
});

it('reads a workbook as its sender sees it, and names the rest', async () => {
  const looks = { hiddenRows: [3], hiddenColumns: [2], hiddenSheets: [1], formats: ['0" tickets"'] };
  const header = ['Guest', 'Tickets', 'Tickets'];
  const rows = [header, ['Nora', '9', formattedCell(2)], ['Club', '9', '12'], [struckCell('Pia'), '9', '1'], ['Total comps', '', '15']];
  const { passes, text } = await run(buildShownWorkbook(looks, [header, ['Old', '1', '1']], rows));
  expect(passes).toEqual(['Nora 2']);
  expect(text.split('\n').slice(1, 5)).toEqual([
    'the sheet S1 is left out',
    'left out: 1 hidden or filtered row: row 3 (S2) "Club"',
    'left out: 1 row that is struck through: row 4 (S2) "Pia"',
    'left out: 1 hidden column: "Tickets (B)"',
  ]);
});

it.each([
  ['a guest who has confirmed and cancelled', 'Guest,Status\nSam,cancelled\nSam,confirmed', '', /rows 2 and 3 both have Sam/],
  ['a wrong row', `${LIST}Kim,two,`, '', /row 4, Kim has “two” tickets/],
  ['an oversized file', new Uint8Array(getMaxBytes('passes') + 1), '', /larger than 2 MB/],
  ['a mistyped name to refund', LIST, '--refund Sma', /Sma.* has no tickets to refund/],
])('%s is refused, and nothing is imported', async (_, contents, options, cause) => {
  const { response, sent, text } = await run(contents, options);
  expect([response.ok, sent.some(({ op }) => op === 'pass-list')]).toEqual([false, false]);
  expect(text).toMatch(cause);
});

it('says that the outcome is unknown if the kiosk ends meanwhile', async () => {
  const { response, text } = await run(LIST, '', { ok: false, op: 'pass-list', reason: 'unreachable', message: 'the kiosk has ended' });
  expect(response).toMatchObject({ reason: 'timeout' });
  expect(text).toMatch(/import it again/);
});
