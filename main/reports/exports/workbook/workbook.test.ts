import { strFromU8, unzipSync } from 'fflate';
import Papa from 'papaparse';
import { expect, it } from 'vitest';
import type { ReportQuery } from '../../../../shared/api/reports';
import { DAY_MS } from '../../../../shared/constants';
import { toDateInput } from '../../../../shared/domain/day';
import { TENDERS } from '../../../../shared/domain/money/takings';
import { CATALOGUES } from '../../../../shared/i18n';
import { getSheetFormats } from '../../../../shared/i18n/formatters';
import { byDepth } from '../../../../shared/testing/depth';
import { toLogEntryView } from '../../../io/history/logEntryView';
import { Random } from '../../../simulator/random';
import { Reports, type ReportsDeps } from '../../reports';
import { EVENTS, Evening, FIRST_DAY, sum, TIME_ZONE } from '../../testing/evening';
import { CONNECTED_VIEW, createOfficeReports, readWorkbook, TYPED_TEXTS, writeWorkbook } from '../../testing/workbooks';

const AMERICAN = { region: 'US', currency: 'USD', timeZone: TIME_ZONE };
const SEEDS = Array.from({ length: byDepth({ quick: 1, all: 3, nightly: 30 }) }, (_, seed) => seed + 1);
const QUERIES: readonly ReportQuery[] = [{}, { from: FIRST_DAY + DAY_MS, to: FIRST_DAY + 9 * DAY_MS }, { event: 'women' }];

/** The tables of the CSV file that have the rows of a sheet. */
const CSV_TABLES: Record<string, string> = {
  Games: 'game',
  Journal: 'journal',
  'Deposit by shift': 'deposit by shift',
  'Safe drops': 'safe drop',
  'Checks and invoices': 'check or invoice',
  'Owed by the business office': 'owed by the business office',
  'Checks to deposit': 'check to deposit',
  'Between shifts': 'between shifts',
  'Card takings': 'card by day and shift',
  'Edits and cancellations': 'edit or cancellation',
  'Closed shifts': 'drawer',
  'By event': 'event',
  'By price': 'price',
  'By event and price': 'event and price',
  'By clerk': 'clerk',
  'By kiosk': 'kiosk',
  'By day': 'day',
  'By hour': 'hour',
  Packages: 'package',
  Comps: 'comp',
  'By price or list': 'attendance by price or list',
  'By gate': 'attendance by gate',
  'By quarter hour': 'attendance by quarter hour',
};

const toCents = (amount: unknown) => Math.round(Number(amount) * 100);

it.each([
  ['US', 1],
  ['DE', 9],
])('a workbook for %s has the paper size %i on every sheet, and names its font', async (region, size) => {
  const files = Object.entries(unzipSync(await writeWorkbook(createOfficeReports({ ...AMERICAN, region }), {}, 'en')));
  const read = (name: RegExp) => files.flatMap(([path, bytes]) => (name.test(path) ? strFromU8(bytes) : []));
  expect(new Set(read(/worksheets\/sheet\d+.xml$/).map((xml) => /paperSize="(\d+)"/.exec(xml)?.[1]))).toEqual(new Set([String(size)]));
  const fonts = read(/styles.xml$/)[0]!.match(/<font>.*?<\/font>/g)!;
  expect(fonts.filter((font) => !font.includes('<name val="Arial"/>'))).toEqual([]);
});

it('a workbook begins with Games and Journal, whose amounts, dates and counts are typed', async () => {
  const sheets = await readWorkbook(await writeWorkbook(createOfficeReports(AMERICAN), {}, 'en'));
  expect(Object.keys(sheets).slice(0, 3)).toEqual(['Games', 'Journal', 'Statement']);
  expect(sheets.Games).toEqual([
    ['Event', 'Date', 'Paid', 'Complimentary', 'From lists', 'Admitted', 'No-shows', 'Revenue', 'Notes'],
    ['Event match', null, 3, 0, 0, 0, null, 36, null],
    ['Event gala', null, 7, 0, 0, 0, null, 84, null],
    ['Total', null, 10, 0, 0, 0, null, 120, null],
  ]);
  // It is still the 4th in California.
  const day = new Date('2027-03-04');
  expect(sheets.Journal).toEqual([
    ['Day', 'Event', 'Event date', 'Event id', 'Payment', 'Sold', 'Refunded', 'Revenue'],
    [day, 'Event match', null, 'match', 'Cash', 12, 0, 12],
    [day, 'Event match', null, 'match', 'Card', 24, 0, 24],
    [day, 'Event gala', null, 'gala', 'Check', 36, 0, 36],
    [day, 'Event gala', null, 'gala', 'Invoice', 48, 0, 48],
  ]);
  expect(sheets['By hour']![1]).toEqual([new Date('2027-03-04T18:00Z'), 10, 120]);
  expect(sheets['By clerk']![0]).toEqual(['Clerk', 'Sold', 'Sold: Tickets', 'Refunded', 'Refunded: Tickets', 'Net', 'Net: Tickets']);
});

it.each([
  ['en', 'Pay-ins and pay-outs of other…'],
  ['de', 'Einlagen und Entnahmen anderer…'],
] as const)('whatever was typed is text, in %s', async (language, sheet) => {
  const bytes = await writeWorkbook(createOfficeReports(AMERICAN), {}, language);
  const reasons = (await readWorkbook(bytes))[sheet]!.slice(1, -1).map(([reason]) => reason);
  expect(reasons).toEqual(TYPED_TEXTS);
  const xml = Object.values(unzipSync(bytes)).map((file) => strFromU8(file));
  expect(xml.join()).not.toMatch(/<f>|\0|>_x0041_/);
});

it('a workbook says what its figures lack, and has Games and Journal also without a sale', async () => {
  const view = { ...CONNECTED_VIEW, connection: 'cut_off', reserve: { unreported: ['4.1'] } } as unknown as typeof CONNECTED_VIEW;
  const sheets = await readWorkbook(
    await writeWorkbook(createOfficeReports(AMERICAN), { from: FIRST_DAY, to: FIRST_DAY + DAY_MS }, 'en', view),
  );
  expect([sheets.Games!.length, sheets.Journal!.length]).toEqual([1, 1]);
  expect(Object.fromEntries(sheets['About this report']!)).toMatchObject({
    Site: 'Harder Stadium',
    From: new Date('2026-12-04'),
    To: new Date('2026-12-04'),
    Warning: expect.stringContaining('not yet reported 1 sale'),
    Statement: expect.stringContaining('not connected'),
  });
});

it.each([
  ['US', 'USD', '"$"#,##0.00', 'mm"/"dd"/"yyyy h:mm AM/PM'],
  ['DE', 'EUR', '#,##0.00"\u00a0€"', 'dd"."mm"."yyyy hh:mm'],
  ['JP', 'JPY', '"¥"#,##0', 'yyyy"/"mm"/"dd hh:mm'],
])('amounts and times are shown as in %s', (region, currency, money, time) => {
  expect(getSheetFormats({ region, currency })).toMatchObject({ money, time });
});

it.each(SEEDS)('Games and Journal agree with what the clerks did, and each sheet has the rows of the CSV file: seed %i', async (seed) => {
  const evening = new Evening(new Random(seed), seed % 2 === 0 ? 'USD' : 'CHF');
  for (let step = 0; step < 80; step += 1) evening.step();
  evening.crowd.reconnect();
  for (let day = 0; day < 15; day += 1) evening.workLaterDay();
  evening.reportSales();
  const reports = new Reports({
    site: 'ucsb',
    shop: () => evening.shop,
    now: () => evening.now,
    history: { range: async (from: number, to: number) => evening.entries.slice(from - 1, to).map(toLogEntryView) },
    venueSettings: () => ({ ...AMERICAN, currency: evening.currency }),
    kioskName: (kiosk: number) => `Gate ${kiosk}`,
  } as unknown as ReportsDeps);
  for (const query of QUERIES) {
    const { from = 0, to = Number.POSITIVE_INFINITY } = query;
    const lines = evening.sales
      .flatMap(({ at, tickets }) =>
        tickets.flatMap((ticket) => [{ ...ticket, at, n: 1 }, ...(ticket.refund ? [{ ...ticket, at: ticket.refund.at, n: -1 }] : [])]),
      )
      .filter(({ at, event }) => at >= from && at < to && event === (query.event ?? event));
    const sheets = await readWorkbook(await writeWorkbook(reports, query, 'en'));
    const { totals, attendance } = await reports.report(query);

    for (const { id, name } of EVENTS.filter((game) => lines.some(({ event }) => event === game.id))) {
      const own = lines.filter(({ event }) => event === id);
      const [, , paid, free, fromLists, admitted, noShows, revenue] = sheets.Games!.find((row) => row[0] === name)!;
      const count = (isFree: boolean) => sum(own, ({ price, n }) => ((price === 0) === isFree ? n : 0));
      expect([paid, free, toCents(revenue)]).toEqual([count(false), count(true), sum(own, ({ price, n }) => price * n)]);
      const day = attendance.find(({ event, earlierDay }) => event === id && earlierDay === undefined);
      const listed = sum(day?.kinds ?? [], (row) => (row.kind === 'list' ? row.admitted : 0));
      expect([fromLists, admitted, noShows]).toEqual([listed, day?.admitted ?? 0, day?.noShows ?? null]);
    }

    const journal = sheets.Journal!.slice(1).map(([day, , , event, payment, , , revenue]) => ({
      key: `${(day as Date).toISOString().slice(0, 10)} ${event}`,
      payment,
      cents: toCents(revenue),
    }));
    const expected = lines.map(({ at, event, price, n }) => ({ key: `${toDateInput(at, TIME_ZONE)} ${event}`, cents: price * n }));
    const addUp = (rows: typeof expected, key: string) => sum(rows, (row) => (row.key === key ? row.cents : 0));
    for (const key of new Set([...journal, ...expected].map((row) => row.key))) expect(addUp(journal, key), key).toBe(addUp(expected, key));
    expect(new Set(journal.map(({ key, payment }) => `${key} ${payment}`)).size).toBe(journal.length);
    for (const tender of TENDERS)
      expect(
        sum(journal, ({ payment, cents }) => (payment === CATALOGUES.en.payment.kinds[tender] ? cents : 0)),
        tender,
      ).toBe(totals[tender] - (tender === 'cash' ? totals.rounding : 0));

    // A name that is cut short, or translated, could be that of another sheet, which would then swallow its rows.
    expect(Object.keys(await readWorkbook(await writeWorkbook(reports, query, 'de'))).length).toBe(Object.keys(sheets).length);

    const csv = Papa.parse<{ table: string }>((await reports.exportCsv({ what: 'report', query }, 'en')).bytes.toString(), {
      header: true,
    }).data;
    // Only the CSV file lists the prices of an event that has had no guests.
    const onlyInCsv = sum(attendance, ({ admitted, kinds }) => (admitted === 0 ? kinds.length : 0));
    for (const [sheet, table] of Object.entries(CSV_TABLES)) {
      const rows = sheets[sheet]?.slice(1).filter(([name]) => name !== 'Total') ?? [];
      expect(rows.length + (sheet === 'By price or list' ? onlyInCsv : 0), sheet).toBe(csv.filter((row) => row.table === table).length);
    }
  }
});
