// @slow: it runs for seconds.

import { randomBytes } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Response } from '../../../shared/api/responses';
import { DEMO_LIST, LIST_CODES_MAX } from '../../../shared/constants';
import { getMaxBytes } from '../../../shared/domain/importFiles';
import { listFilters, selectCodes } from '../../../shared/guestFiles/filters';
import { proposeHeader, readGuests, toTable } from '../../../shared/guestFiles/layout';
import { readSheets } from '../../../shared/guestFiles/tables';
import { messageFields } from '../../../shared/i18n/messages';
import { byDepth } from '../../../shared/testing/depth';
import { tempPath } from '../../../shared/testing/folder';
import { buildShownWorkbook, buildWorkbook, dateCell, formattedCell, numberCell, struckCell } from '../../../shared/testing/workbook';
import { toTyped } from './listChoices';
import { formatListImport, importList } from './listImport';

const TIME_ZONE = 'America/Los_Angeles';
const game = (start: string) => ({ id: start.slice(0, 10), name: 'Derby', starts: `${start}:00-07:00` });
const DERBY = game('2027-10-03T19:00');
const [A, B, C] = ['k7m2xq9vd4hsw3ztb8nr5cfep6ygu2ja', 'e4sv7hq3mwz8r9dc5tn2bfy6h8xa3kp7', 'z2c8ne5wq7tj4ub9fs3hd6yrk2vm8xga'];
const UUIDS = [1, 2, 3].map((n) => `${n}b9d6bcd-bbfd-4b2d-9b5d-ab8dfbbd4bed`);
const SIGNED = `==${'Qk3+/aZ9'.repeat(14)}`;

const csv = (...lines: string[]) => Buffer.from(lines.join('\r\n'));

/** Runs `list import` against a kiosk that takes any codes. Returns the codes that it was sent, and what the client prints. */
async function run(bytes: Uint8Array, options = '', events = [DERBY], region = 'US', file = tempPath('guests')) {
  writeFileSync(file, bytes);
  let codes: readonly string[] = [];
  let unformatted: readonly string[] | undefined;
  const response = await importList(`${file} --name Guests --events ${events.map(({ id }) => id).join()} ${options}`, async (request) => {
    if (request.op === 'list' && request.action.kind === 'import') ({ codes, unformatted } = request.action);
    const fields = { timeZone: TIME_ZONE, region, state: { events }, lists: [], events: [], overlaps: [], removedUsed: 0 };
    return { ok: true, op: request.op, ...fields } as unknown as Response;
  });
  return { ...response.file, codes, unformatted, said: response.ok ? undefined : response.said, text: formatListImport(response) };
}
async function read(...args: Parameters<typeof run>) {
  const result = await run(...args);
  expect(result.text).toMatch(/imported$/);
  return result;
}
/** Returns the refusal's code and values. */
async function readError(...args: Parameters<typeof run>) {
  const { said, codes } = await run(...args);
  expect(codes).toEqual([]);
  return [said?.code, ...(said?.values ?? [])];
}

describe('the exports of ticket shops', () => {
  it.each([
    ['pretix', 'codes', csv('Secret,Product,Variation,Paid', `${A},Adult,,Yes`, `${B},Adult,,No`), [A], { unpaid: 1 }],
    ['pretix', 'German codes', csv('Geheimnis;Produkt;Bezahlt', `${A};Kind, klein;Ja`, `${B};Kind, klein;Nein`), [A], { unpaid: 1 }],
    ['pretix', 'signed codes', csv('Código;Producto;Variación', `'${SIGNED};Adulto;`), [SIGNED], {}],
    [
      'pretix',
      'order data',
      csv(
        'Order code,Status,Email,Order date,Pseudonymization ID,Ticket secret',
        `AB3CD,paid,ann1@example.org,2027-09-01,K7M2XQ9VD4,${A}`,
        `AB3CD,canceled,ann1@example.org,2027-09-01,W3ZTB8NR5C,${B}`,
        `EF4GH,pending,bo2@example.org,2027-09-02,P6YGU2JA9X,${C}`,
      ),
      [A],
      { cancelled: 1, unpaid: 1 },
    ],
    [
      'pretix',
      'order data in sheets',
      buildWorkbook(
        [['Invoice numbers'], ['INV-00001']],
        [
          ['Status', 'Ticket secret'],
          ['paid', A],
        ],
      ),
      [A],
      {},
    ],
    [
      'Hi.Events',
      'attendees',
      buildWorkbook([
        ['ID', 'Last Name', 'Status', 'Public ID', 'Short ID'],
        [numberCell('10001'), 'Lopez', 'ACTIVE', 'A-7KQ2M9X', 'a_8fj3k2l9d0s1x'],
        [numberCell('10002'), 'Chen', 'CANCELLED', 'A-3HD8W2P', 'a_1fj3k2l9d0s1x'],
        [numberCell('10003'), 'Okafor', 'AWAITING_PAYMENT', 'A-ZZQWMPX', 'a_2fj3k2l9d0s1x'],
      ]),
      ['A-7KQ2M9X'],
      { cancelled: 1, unpaid: 1 },
    ],
    [
      'alf.io',
      'tickets',
      csv('\ufeffID,Status,ReservationID', `${UUIDS[0]},ACQUIRED,${UUIDS[2]}`, `${UUIDS[1]},TO_BE_PAID,${UUIDS[2]}`),
      [UUIDS[0]],
      { unpaid: 1 },
    ],
    [
      'Eventbrite',
      'attendees',
      csv(
        'Order #,Date,Attendee #,Barcode #,Attendee Status',
        '7523270001,2027-09-01,1234567890,75232700011234567890001,Attending',
        '7523270002,2027-09-01,1234567891,75232700021234567891001,Not Attending',
        '7523270003,2027-09-02,1234567892,75232700031234567892001,Checked In',
      ),
      ['75232700011234567890001', '75232700031234567892001'],
      { cancelled: 1 },
    ],
  ])('%s: %s', async (shop, _, bytes, codes, leftOut) => {
    expect(await read(bytes)).toMatchObject({ shop, codes, leftOut: { cancelled: 0, unpaid: 0, blank: 0, otherDates: 0, ...leftOut } });
  });

  it('ask which of several products admit, and about an unknown status', async () => {
    const bytes = csv('Status,Product,Ticket secret', `paid,"Kind, klein",${A}`, `paid,T-shirt,${B}`, `disputed,"Kind, klein",${C}`);
    expect((await run(bytes)).text).toContain(
      'Status: paid (2), disputed (1)\n  Product: Kind%2C klein (2), T-shirt (1)\nname the values that admit, with commas between them: --admit "Status=paid;Product=VALUE"',
    );
    expect((await run(bytes, '--admit "Status=paid;Product=VALUE"')).text).toContain(
      'there is no "VALUE"; there are: Kind%2C klein, T-shirt',
    );
    const { codes, text } = await read(bytes, '--admit "Status=paid;Product=Kind%2C klein"');
    expect(codes).toEqual([A]);
    expect(text).toContain(`its first codes: ${A}\nStatus=disputed does not admit: 1\nProduct=T-shirt does not admit: 1`);
  });

  it.each([
    ['State', csv('Barcode Number,Category,State', '7100001,Adult,Good', '7100002,Adult,Chargeback')],
    ['Geblokkeerd', csv('Secret,Product,Status,Geblokkeerd', `${A},Adult,betaald,`, `${B},Adult,betaald,Ja`)],
    ['Item', csv('Secret,Status,Item', `${A},paid,Ticket`, `${B},paid,T-shirt`)],
  ])('ask about %s, which may be a status or a product', async (column, bytes) => {
    expect(await readError(bytes)).toEqual(['guests_choose_values', column]);
  });

  it('refuse a hexadecimal code that is there in both cases', async () => {
    expect((await readError(csv('Secret,Status', 'abcde1,paid', 'ABCDE1,paid')))[0]).toBe('guests_duplicate');
  });

  it('leave out a blocked ticket, and a code that two rows disagree about', async () => {
    const bytes = csv('Secret,Status,Blocked', `${A},paid,`, `${B},paid,Yes`, `${A},refunded,`, `${C},paid,`);
    const { codes, text, contradicted } = await read(bytes, '--each-once');
    expect([codes, contradicted]).toEqual([[C], 1]);
    expect(text).toContain(`1 code does not admit, because its rows disagree\n  ${A}: row 2 would admit, but row 4 has Status=refunded`);
  });

  it.each([
    ['05100106', "'05100106"],
    ['05100106', '05100106\u200b'],
    ['jsmith2', 'JSMITH2'],
  ])('leave out %s if %s is withdrawn', (code, other) => {
    const rows = [
      ['ID', 'Status'],
      [code, 'enrolled'],
      [other, 'withdrawn'],
      ['7100001', 'enrolled'],
    ];
    const guests = readGuests([{ ...toTable({ name: '', rows }, 1), column: 0 }]);
    const filters = listFilters(guests, [], { timeZone: TIME_ZONE, region: 'US' });
    expect(selectCodes(guests, filters, new Map())).toMatchObject({ codes: ['7100001'], disagreements: [{ code, value: 'withdrawn' }] });
  });

  it('leave out a pass that is cancelled in a row without a date', () => {
    const rows = [
      ['Secret', 'Status', 'Start date'],
      [A, 'paid', '2027-10-03'],
      [A, 'canceled', ''],
      [B, 'paid', '2027-10-03'],
    ];
    const guests = readGuests([toTable({ name: '', rows }, 1)]);
    const filters = listFilters(guests, [DERBY], { timeZone: TIME_ZONE, region: 'US' });
    expect(selectCodes(guests, filters, new Map())).toMatchObject({ codes: [B], disagreements: [{ code: A }] });
  });

  it.each([40, 400])('ask about %i different dates under "Valid until"', (length) => {
    const rows = [['No', 'Valid until'], ...Array.from({ length }, (_, n) => [`${7100000 + n}`, `${2000 + n}-01-01`])];
    const guests = readGuests([{ ...toTable({ name: '', rows }, 1), column: 0 }]);
    const filters = listFilters(guests, [], { timeZone: TIME_ZONE, region: 'US' });
    expect(filters).toMatchObject([{ name: 'Valid until', isFolded: false }]);
    expect(() => selectCodes(guests, filters, new Map())).toThrow();
  });

  it('the example has the code that the demo shows', async () => {
    const { codes } = await read(
      readFileSync(path.resolve(import.meta.dirname, '../../../docs/examples/ucsb-soccer/presale.csv')),
      '--ignore Product',
    );
    expect(codes).toContain(DEMO_LIST.code);
  });
});

describe('a series', () => {
  const series = (header: string, ...dates: string[]) =>
    csv(`Secret;${header}`, ...dates.map((date, index) => `${[A, B, C][index]};${date}`));

  it.each([
    ['Start date', '2027-10-03 18:00', '2027-03-10 19:00'],
    ['Start date', '10/03/2027 7 p.m.', '03/10/2027 7 p.m.'],
    ['Start date', '03/10/2027 19:00', '17/10/2027 19:00'],
    ['Date de début', '03/10/2027 19:00', '10/03/2027 19:00'],
    ['Termin', '03.10.27 19:00', '10.03.27 19:00'],
    ['Datum', 'Derby - So, 3. Oktober 2027 19:00', 'Pokal - Mi, 10. März 2027 19:00'],
    ['Date', 'Derby - Oct. 3, 2027, 7 p.m.', 'Cup - Oct. 3, 2027, 12:30 p.m.'],
  ])('gives the codes of the event’s date: %s, %s', async (header, ...dates) => {
    expect(await read(series(header, ...dates))).toMatchObject({ codes: [A], leftOut: { otherDates: 1 } });
  });

  it('admits a pass that has a row for each date', async () => {
    expect((await read(csv('Secret,Start date', `${A},2027-09-26`, `${A},2027-10-03`), '--each-once')).codes).toEqual([A]);
  });

  it('tells two games of one day apart in a workbook', async () => {
    const rows = ['2027-10-03T13:20', '2027-10-03T19:00'].map((time, index) => [[A, B][index]!, dateCell(time)]);
    expect(await read(buildWorkbook([['Secret', 'Start date'], ...rows]), undefined, [game('2027-10-03T13:20')])).toMatchObject({
      codes: [A],
    });
  });

  it('is refused for another date, for several, and with a row that has none', async () => {
    const bytes = series('Start date', '2027-10-10', '2027-10-17');
    expect(await readError(bytes)).toEqual(['guests_other_date', 'Derby', '10/10/2027; 10/17/2027']);
    expect(await readError(bytes, undefined, [game('2027-10-10T19:00'), game('2027-10-17T19:00')])).toEqual(['guests_several_dates']);
    expect(await readError(series('Start date', '2027-10-03', '2027-10-03', 'soon'))).toEqual(['guests_choose_values', 'Start date']);
  });
});

describe('any other file', () => {
  it('asks about a column of many values if one of them speaks of a refund', async () => {
    const rows = Array.from({ length: 200 }, (_, n) => `KD${50_000 + n},${n === 34 ? 'Refunded' : 'Paid'} on day ${n}`);
    const bytes = csv('Code,Payment', ...rows);
    expect((await run(bytes, '--column Code')).text).toContain('Payment: (other) (199), Refunded (1)');
    expect((await read(bytes, '--column Code --admit "Payment=(other)"')).codes).not.toContain('KD50034');
  });

  it('loses the sign before a number', async () => {
    expect((await read(csv('OrgDefinedId', '#01400001', '#01400002'), '--column OrgDefinedId')).codes).toEqual(['01400001', '01400002']);
  });

  it.each([
    ['numbers', csv('912345678', '912345679', ''), ''],
    ['numbers below a word', csv('Matrikelnummer', '912345678', '912345679'), ''],
    ['numbers in a workbook', buildWorkbook([[numberCell('912345678')], [numberCell('9.12345679E8')]]), ''],
    ['numbers beside names', csv('"Lopez, Ana",912345678', 'Chen,="912345679"'), '--column B --ignore A'],
  ])('gives its %s', async (_, bytes, options) => {
    expect(await read(bytes, options)).toMatchObject({ shop: null, codes: ['912345678', '912345679'] });
  });

  const LINK = 'https://example.org/t/1a2b3c';
  const sheets = buildWorkbook([['Perm'], ['7100001']], [['ID'], ['7200001']]);
  // Each step has the code of a question, and the options that answer it.
  it.each([
    [
      csv('sep=;', 'Name;Barcode;Status', 'A;KA50001;paid', 'B;KA50002;cancelled'),
      { column: '--column Barcode', values: '--ignore Name' },
      ['KA50001'],
    ],
    [
      csv('Barcode,Status,Address1', 'KB50001,paid,Oakwood', 'KB50002,cancelled,Elmwood'),
      { column: '--column Barcode', values: '--ignore Address1' },
      ['KB50001'],
    ],
    [csv('Code,Status', 'KC50001,Valid', 'KC50002,Chargeback'), { column: '--column code', values: '--admit Status=Valid' }, ['KC50001']],
    [
      csv('name,coupon_code,qr_code_url', `A,SPRING25,${LINK}`),
      { column: '--column qr_code_url', values: '--ignore name,coupon_code' },
      [LINK],
    ],
    [
      csv('Section,Perm #,Major1', '', '08235,7100001,CMPSC'),
      { column: '--column "Perm #"', values: '--ignore Section,Major1' },
      ['7100001'],
    ],
    [csv('Fall2027', '912345678', '912345679'), { header: '--header 1' }, ['912345678', '912345679']],
    [csv(A, B), { header: '--header none' }, [A, B]],
    [csv('EV|1001', 'EV|1002'), {}, ['EV|1001', 'EV|1002']],
    [sheets, { sheets: '--sheets S1,S2' }, ['7100001', '7200001']],
  ])('asks, until it is told: %#', async (bytes, steps, codes) => {
    let options = '';
    for (const [question, answer] of Object.entries(steps)) {
      expect((await readError(bytes, options))[0]).toBe(`guests_choose_${question}`);
      options += ` ${answer}`;
    }
    expect((await read(bytes, options)).codes).toEqual(codes);
  });

  it('names a sheet that is left out, and the sheets of a code that is there twice', async () => {
    expect((await read(sheets, '--sheets S1')).text).toContain('the sheet S2 is left out');
    const twice = buildWorkbook([['Perm'], ['7100001']], [['Perm'], ['7100001']]);
    expect(await readError(twice, '--sheets S1,S2')).toEqual(['guests_duplicate', '2 (S1)', '2 (S2)']);
  });

  it('counts the codes that are there twice before it asks about values, and admits each once', async () => {
    const rows = Array.from({ length: 20_300 }, (_, n) => `${7_100_000 + (n % 20_000)},${n % 2 ? 'Art' : 'Law'}`);
    const bytes = csv('Perm,Major', ...rows);
    expect((await run(bytes, '--column Perm')).text).toMatch(/300 codes are in several rows.*--each-once/s);
    const { codes, leftOut } = await read(bytes, '--column Perm --each-once --ignore Major');
    expect([codes.length, leftOut?.repeated]).toEqual([20_000, 300]);
  });

  it('admits a code once if all its rows admit, and otherwise not at all', async () => {
    const file = tempPath('repeated');
    const row = fc.record({
      n: fc.nat(5),
      zero: fc.constantFrom('', '0'),
      status: fc.constantFrom('paid', 'paid', 'void'),
      isIn: fc.boolean(),
    });
    const property = fc.property(fc.array(row), async (some) => {
      const rows = [{ n: 9, zero: '', status: 'paid', isIn: true }, ...some];
      const bytes = csv(
        'Perm,Status,Stav',
        ...rows.map(({ n, zero, status, isIn }) => `${zero}710000${n},${status},${isIn ? 'ano' : 'ne'}`),
      );
      const { codes, leftOut } = await read(bytes, '--column Perm --each-once --admit Stav=ano', [DERBY], 'US', file);
      const isGood = (n: number) => rows.every((other) => other.n !== n || (other.status === 'paid' && other.isIn));
      expect(codes.map(Number)).toEqual([...new Set(rows.map(({ n }) => n))].filter(isGood).map((n) => 7_100_000 + n));
      expect(Object.values(leftOut!).reduce((sum, count) => sum + count, codes.length)).toBe(rows.length);
    });
    await fc.assert(property, { numRuns: 50 });
  });

  it('takes a word for a code only if it is told to', async () => {
    const ids = ['ab123', 'jsmith2', 'mgarcia', 'kwong14', 'cd456', 'alopezruiz'];
    const bytes = csv('NetID', ...ids, 'Total', 'NetID');
    expect((await run(bytes)).text).toMatch(/2 rows have no digit, unlike most:\n {2}row 7: "alopezruiz".*--as-codes.*--skip-no-code/s);
    expect((await read(bytes, '--skip-no-code')).codes).toEqual(ids.slice(0, -1));
    expect(await readError(bytes, '--as-codes alopezruiz')).toEqual(['guests_bad_code', 8]);
    expect((await read(bytes, '--as-codes alopezruiz --skip-no-code')).codes).toEqual(ids);
    expect((await read(csv('NetID', ...ids), '--as-codes all')).codes).toEqual(ids);
  });

  it.each<[string, (n: number) => string, boolean]>([
    ['Middle Name', (n) => (n % 2 ? '' : `Maria${n}`), true],
    ['Term', () => 'Fall 2027', true],
    ['City', (n) => `Town ${'ABCDEFGHIJ'[n]}`, true],
    ['Major', (n) => (n % 2 ? 'Art' : 'Law'), false],
    ['Left on', (n) => (n < 8 ? '' : `2027-01-0${n}`), false],
    ['Standing', () => 'Suspended', false],
    ['May enter', () => 'N', false],
    ['Note', (n) => `Refunded on day ${n}`, false],
  ])('asks about %s, and folds its values away only if it is no status', async (name, toCell, isFolded) => {
    const bytes = csv(`Perm,${name}`, ...Array.from({ length: 10 }, (_, n) => `710000${n},${toCell(n)}`));
    const { codes, text } = await run(bytes, '--column Perm');
    expect(codes).toEqual([]);
    expect(text).toContain(isFolded ? `all different: ${name}\n` : `\n  ${name}: `);
  });

  it('may be as long as a list, but no longer', async () => {
    const numbers = Array.from({ length: LIST_CODES_MAX + 1 }, (_, index) => 900_000_000 + index);
    expect((await read(csv(numbers.slice(1).join('\n')))).codes).toHaveLength(LIST_CODES_MAX);
    expect(await readError(csv(numbers.join('\n')))).toEqual(['guests_too_many', LIST_CODES_MAX]);
  });
});

/** Returns a workbook whose sheet claims to unpack to 256 MB. It has enough bytes for that to be possible. */
function buildBomb(): Uint8Array {
  const bytes = Buffer.from(buildWorkbook([[randomBytes(300_000).toString('base64')]]));
  bytes.writeUInt32LE(2 ** 28, bytes.lastIndexOf('PK\x01\x02') + 24);
  return bytes;
}

it.each([
  ['nothing', csv(''), ['guests_no_codes']],
  ['names', csv('Secret', 'Ana Lopez', 'Bo Okafor'), ['guests_empty_column', 'Secret']],
  ['Eventbrite’s default export', csv('Order #,Attendee #,Attendee Status', '7523270001,1234567890,Attending'), ['guests_no_barcodes']],
  ['Hi.Events’ orders', csv('Total Gross,Public ID', '12.00,O-7KQ2M9X'), ['guests_choose_column', 'Total Gross, Public ID']],
  ['only cancelled rows', csv('Secret,Status', `${A},canceled`), ['guests_none_valid']],
  ['a duplicate', csv('Number', '912345678', '', '912345679', '0912345678'), ['guests_duplicate', 2, 5]],
  ['a short number', csv('912345678', '912345679', '91'), ['guests_bad_code', 3]],
  ['a name among numbers', csv('912345678', '912345679', 'Lopez'), ['guests_bad_code', 3]],
  ['an exponent', csv('Barcode #,Status', '7.52327E+20,Attending', '7.52327E+20,Attending'), ['guests_ruined', 2]],
  ['a German exponent', csv('Barcode #;Status', '7,52327E+20;paid'), ['guests_ruined', 2]],
  ['rounded numbers', csv('Barcode #', '752327000112345000000', '752327000212345000000'), ['guests_ruined', 2]],
  ['a long number in a workbook', buildWorkbook([['Card'], [numberCell('6397912345678012')]]), ['guests_ruined', '2 (S1)']],
  ['an open quote', csv('Number,Name', '912345678,Ana', '912345679,"Bo'), ['guests_damaged', 3]],
  ['a web page', csv('<!doctype html>', '912345678'), ['guests_not_a_table']],
  ['an old Excel file', Buffer.from('d0cf11e0a1b11ae10000', 'hex'), ['guests_not_a_table']],
  ['half a workbook', buildWorkbook([['912345678']]).subarray(0, 300), ['guests_not_a_table']],
  ['too many bytes', new Uint8Array(getMaxBytes('guests') + 1), ['guests_too_large', 20]],
  ['a zip bomb', buildBomb(), ['guests_too_large', 20]],
  ['a cell in the far corner', buildWorkbook('<row r="1048576"><c r="XFD1048576"><v>1</v></c></row>'), ['guests_too_large', 20]],
])('a file with %s is refused', async (_, bytes, error) => {
  expect(await readError(bytes)).toEqual(error);
});

it('reads the public ids of a short Hi.Events export, even if they have no digit', async () => {
  const csv = 'ID,Short ID,Public ID\n1,a_k3j4h5g6,A-QWERTZU\n2,a_z7u8i9o0,A-ASDFGHJ';
  expect((await read(Buffer.from(csv), '--ignore "ID,Short ID"')).codes).toEqual(['A-QWERTZU', 'A-ASDFGHJ']);
});

it.each(['912340000.0\n912340001.0', '"912,340,000"\n"912,340,001"', '7523271234567890000\n7523271234567910000\n7523271234567921234'])(
  'refuses the codes that a spreadsheet has made of %j',
  async (rows) => {
    expect(await readError(csv('Code', rows))).toEqual(['guests_ruined', 2]);
  },
);

it.each([
  ['US', A],
  ['DE', A],
  ['GB', B],
  ['AU', B],
])('in %s, an English file’s unclear date is read as is usual there', async (region, code) => {
  const bytes = csv('Secret,Start date', `${A},10/03/2027`, `${B},03/10/2027`);
  expect((await read(bytes, undefined, [DERBY], region)).codes).toEqual([code]);
});

describe('generated files', () => {
  /** A header, the values that admit, and those that don't. Some are words that we know, in a place where they mean the opposite. */
  const STATUS_COLUMNS = [
    ['Status', ['paid', 'Valid', 'OK'], ['cancelled', 'Chargeback', 'not valid', 'paid back', '']],
    ['Paid', ['Yes', 'y'], ['No', 'n', '']],
    ['Refund status', ['', 'none'], ['approved', 'paid']],
    ['Gesperrt?', ['Nein', '0'], ['Ja', '1']],
    ['État2', ['réglé', 'a=b; "c", 5%'], ['rejeté', 'two\nlines  here', '(empty)', 'x --yes']],
    ['Hold', [''], ['active']],
    ['Left on', [''], ['2027-01-#']],
  ] as const;
  const CODES = [(n: number) => `${7_100_000 + n}`, (n: number) => `KA${50_000 + n}`, (n: number) => `https://example.org/t/${n}?a=1,2`];
  const ENCODINGS = [
    (text: string) => Buffer.from(text),
    (text: string) => Buffer.from(`\ufeff${text}`),
    (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le'),
    (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le').swap16(),
  ];
  const recipes = fc.record({
    separator: fc.constantFrom(',', ';', '\t', '|', 'xlsx'),
    hasSepLine: fc.boolean(),
    lineEnd: fc.constantFrom('\n', '\r\n', '\r'),
    encode: fc.constantFrom(...ENCODINGS),
    toCode: fc.constantFrom(...CODES),
    codeHeader: fc.constantFrom('Barcode', 'Perm #', 'Code128', 'Secret', 'Barcode #', null),
    status: fc.constantFrom(...STATUS_COLUMNS),
    order: fc.shuffledSubarray([0, 1, 2, 3], { minLength: 4 }),
    above: fc.subarray([['Roster, Fall 2027'], [], ['Course:', 'CS156']]),
    below: fc.subarray(['blank', 'header', 'total']),
    guests: fc.array(fc.record({ isGood: fc.boolean(), pick: fc.nat(9) }), { minLength: 2, maxLength: 40, size: 'max' }),
  });
  type Recipe = typeof recipes extends fc.Arbitrary<infer T> ? T : never;

  function build({ separator, hasSepLine, lineEnd, encode, toCode, codeHeader, status, order, above, below, guests }: Recipe) {
    const [statusHeader, good, bad] = status;
    const arrange = (...cells: string[]) => order.map((column) => cells[column] ?? '');
    const header = codeHeader === null ? [] : [arrange(codeHeader, statusHeader, 'Name', 'Address1')];
    const rows = [{ isGood: true, pick: 0 }, ...guests].map(({ isGood, pick }, n) => {
      const values = isGood ? good : bad;
      return { isGood, code: toCode(n), value: values[pick % values.length]!.replace('#', String(n)), n };
    });
    const table = [
      ...above,
      ...header,
      ...(below.includes('blank') ? [[]] : []),
      ...rows.map(({ code, value, n }) => arrange(code, value, `Müller, Ana ${n}`, `Oak${n % 3}`)),
      ...(below.includes('header') ? header : []),
      ...(below.includes('total') ? [arrange('Total', '', String(rows.length))] : []),
    ];
    // Bars count only below a header, or after a line that names them.
    const sepLine = hasSepLine || (separator === '|' && codeHeader === null) ? [`sep=${separator}`] : [];
    const quote = (cell: string) => (cell.includes(separator) || /["\n]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell);
    const bytes =
      separator === 'xlsx'
        ? buildWorkbook(table)
        : encode([...sepLine, ...table.map((row) => row.map(quote).join(separator))].join(lineEnd));
    const getName = (column: number) =>
      [...above, ...header].findLast((row) => row.length > 0)?.[order.indexOf(column)] ?? 'ABCD'[order.indexOf(column)]!;
    const headerRow = [...above, ...header].findLastIndex((row) => row.length > 0) + 1;
    return {
      bytes,
      goodCodes: rows.flatMap(({ isGood, code }) => (isGood ? code : [])),
      getName: (column: number) => toTyped(getName(column)),
      headerRow,
    };
  }

  const numRuns = byDepth({ quick: 40, all: 40, nightly: 5_000 });

  it('admit exactly the good codes, once a manager has answered what the client prints', async () => {
    const file = tempPath('generated');
    const property = fc.property(recipes, async (recipe) => {
      const { bytes, goodCodes, getName, headerRow } = build(recipe);
      const options = new Map<string, string>();
      for (let round = 0; ; round += 1) {
        const { codes, said, text } = await run(bytes, [...options].map((option) => option.join(' ')).join(' '), [DERBY], 'US', file);
        if (codes.length > 0) return void expect(codes, text).toEqual(goodCodes);
        expect(round, text).toBeLessThan(5);
        if (said?.code === 'guests_choose_column') options.set('--column', getName(0));
        else if (said?.code === 'guests_choose_header') options.set('--header', String(headerRow || 'none'));
        else if (said?.code === 'guests_bad_code') options.set('--skip-no-code', '');
        else {
          expect(said?.code, text).toBe('guests_choose_values');
          const shown = new Map(
            [...text.matchAll(/^ {2}(.+?): (.*) \(\d+\)$/gm)].map(([, name, values]) => [name!, values!.split(/ \(\d+\), /)]),
          );
          const isGood = (typed: string) =>
            recipe.status[1].some((value) => value === (typed === '(empty)' ? '' : decodeURIComponent(typed)));
          if (shown.has(getName(1))) options.set('--admit', `"${getName(1)}=${shown.get(getName(1))!.filter(isGood).join()}"`);
          // The manager also passes over a status that is folded away.
          const folded = /all different: (.*)/.exec(text)?.[1]?.split(', ') ?? [];
          options.set('--ignore', `"${[...folded, getName(2), getName(3)].join()}"`);
        }
      }
    });
    await fc.assert(property, { numRuns });
  });

  it('admit no bad code if a manager taps the column in the window, and ticks no status', async () => {
    const property = fc.property(recipes, async (recipe) => {
      const { bytes, goodCodes, getName } = build(recipe);
      const [sheet] = await readSheets(bytes);
      const table = toTable(sheet!, proposeHeader(sheet!).header);
      const guests = readGuests([{ ...table, column: recipe.order.indexOf(0) }]);
      const status = table.names[recipe.order.indexOf(1)];
      const all = listFilters(guests, [], { timeZone: TIME_ZONE, region: 'US' });
      if (recipe.codeHeader !== null) expect(status).toBe(getName(1));
      const filters = all.filter(({ name }) => name === status);
      if (filters.some(({ values }) => values.every(({ meaning }) => meaning !== 'admits'))) return;
      expect(goodCodes).toEqual(expect.arrayContaining(selectCodes(guests, filters, new Map()).codes));
    });
    await fc.assert(property, { numRuns });
  });
});

it('names the ways on from a newer export of another list, and passes `--keep-both` on', async () => {
  const file = tempPath('friday.csv');
  writeFileSync(file, csv('Secret,Product,Variation,Paid', `${A},Adult,,Yes`));
  const sent: unknown[] = [];
  const response = await importList(`${file} --name Friday --events derby --keep-both`, async (request) => {
    sent.push(request);
    const refusal = { ok: false, reason: 'not_allowed', ...messageFields('list_newer_export', 'Early birds') };
    return { op: request.op, ...(request.op === 'status' ? { ok: true, timeZone: TIME_ZONE, region: 'US' } : refusal) } as Response;
  });
  expect(sent.at(-1)).toMatchObject({ op: 'list-preview', isPresale: true, keepsBoth: true });
  expect(formatListImport(response)).toContain('--name Early birds imports it again');
});

describe('a workbook as its sender sees it', () => {
  it.each(['1', 'true'] as const)('lacks what is hidden="%s" or struck through, and names that', async (yes) => {
    const rows = [
      ['Old', 'Code'],
      ['AB10001', 'QX70011'],
      ['AB10002', 'QX70022'],
      ['AB10003', struckCell('QX70033')],
    ];
    const bytes = buildShownWorkbook({ yes, hiddenRows: [3], hiddenColumns: [1], hiddenSheets: [2] }, rows, rows);
    const { codes, text } = await read(bytes);
    expect(codes).toEqual(['QX70011']);
    for (const name of ['sheet S2', 'row 3 (S1) "QX70022"', 'row 4 (S1) "QX70033"', 'hidden column: "Old"']) expect(text).toContain(name);
    expect((await read(bytes, '--sheets S2 --column Old --ignore Code')).codes).toEqual(['AB10001', 'AB10003']);
  });

  it('keeps a hidden status, and says if no row is left', async () => {
    const rows = [
      ['Code', 'Status'],
      ['QX70011', 'paid'],
      ['QX70022', 'refunded'],
    ];
    expect((await read(buildShownWorkbook({ hiddenColumns: [2] }, rows))).codes).toEqual(['QX70011']);
    expect(await readError(buildShownWorkbook({ hiddenRows: [2] }, [['Secret'], [A]]))).toEqual(['guests_all_hidden']);
  });

  it('has its codes with their format, tells the kiosk what they were without it, and is still refused if they are ruined', async () => {
    const looks = { formats: ['"S"0000000', '0000 0000'] };
    const rows = [['Perm'], [formattedCell(41_234)], [formattedCell(12)], [formattedCell(51_234, 1)]];
    expect(await read(buildShownWorkbook(looks, rows))).toMatchObject({
      codes: ['S0041234', 'S0000012', '51234'],
      unformatted: ['41234', 'S0000012', '51234'],
    });
    expect(await readError(buildShownWorkbook(looks, [...rows, [formattedCell(1.234_56e17)]]))).toEqual(['guests_ruined', '5 (S1)']);
  });
});

it('finds the only column beside empty ones, and takes two encodings of a letter for one value', async () => {
  expect((await read(csv(',Code', ',QX70011', ',QX70022'))).codes).toEqual(['QX70011', 'QX70022']);
  const file = csv('Code,Status', 'QX70011,gültig', `QX70022,${'gültig'.normalize('NFD')}`);
  expect((await read(file, '--column Code')).codes).toEqual(['QX70011', 'QX70022']);
});
