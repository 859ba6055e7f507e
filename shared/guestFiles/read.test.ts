import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { DEMO_LIST, LIST_CODES_MAX } from '../constants';
import { getMaxBytes } from '../domain/importFiles';
import { describeError } from '../i18n/messages';
import { buildWorkbook, dateCell, numberCell } from '../testing/workbook';
import { selectCodes } from './guestFile';
import { readGuestFile } from './read';

const TIME_ZONE = 'America/Los_Angeles';
const game = (start: string) => ({ name: 'Derby', starts: `${start}:00-07:00` });
const DERBY = game('2027-10-03T19:00');
const [A, B, C] = ['k7m2xq9vd4hsw3ztb8nr5cfep6ygu2ja', 'e4sv7hq3mwz8r9dc5tn2bfy6h8xa3kp7', 'z2c8ne5wq7tj4ub9fs3hd6yrk2vm8xga'];
const UUIDS = [1, 2, 3].map((n) => `${n}b9d6bcd-bbfd-4b2d-9b5d-ab8dfbbd4bed`);
const SIGNED = `==${'Qk3+/aZ9'.repeat(14)}`;

const csv = (...lines: string[]) => Buffer.from(lines.join('\r\n'));
async function read(bytes: Uint8Array, column?: string, events = [DERBY], region = 'US') {
  const file = await readGuestFile(bytes, region, column);
  return { shop: file.shop, ...selectCodes(file, events, { timeZone: TIME_ZONE, region }) };
}
/** Returns the error's code and values. */
const readError = (...args: Parameters<typeof read>) =>
  read(...args).then(
    () => null,
    (error) => [describeError(error).code, ...describeError(error).values],
  );

describe('the exports of ticket shops', () => {
  it.each([
    ['pretix', 'codes', csv('Secret,Product,Variation,Paid', `${A},Adult,,Yes`, `${B},Adult,,No`), [A], { unpaid: 1 }],
    ['pretix', 'German codes', csv('Geheimnis;Produkt;Bezahlt', `${A};Kind, klein;Ja`, `${B};Kind;Nein`), [A], { unpaid: 1 }],
    ['pretix', 'signed codes', csv('Código;Producto', `'${SIGNED};Adulto`), [SIGNED], {}],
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
    expect(await read(bytes)).toEqual({ shop, codes, leftOut: { cancelled: 0, unpaid: 0, blank: 0, otherDates: 0, ...leftOut } });
  });

  it('the example has the code that the demo shows', async () => {
    const { codes } = await read(readFileSync(path.resolve(import.meta.dirname, '../../docs/examples/ucsb-soccer/presale.csv')));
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
    expect(await readError(series('Start date', '2027-10-03', '2027-10-03', 'soon'))).toEqual(['guests_bad_date', 4]);
  });
});

describe('a list of student numbers', () => {
  const text = 'Name\tMatrikelnummer\r\nMüller\t912345678\r\n\r\nÖzil\t912345679\r\nNeu\t\r\n';
  it.each([
    ['without a header', csv('912345678', '912345679', '')],
    ['with a header', csv('Fall2027', '912345678', '912345679')],
    ['beside names, without a header', csv('"Lopez, Ana",912345678,ana1@example.org', 'Chen,="912345679",chen2@example.org')],
    ['beside other numbers', csv('Row id;Student number;Phone', '100001;912345678;8055550101', '100002;912345679;8055550102')],
    ['in UTF-16', Buffer.from(`\ufeff${text}`, 'utf16le')],
    ['in big-endian UTF-16', Buffer.from(`\ufeff${text}`, 'utf16le').swap16()],
    ['in Windows-1252', Buffer.from(text, 'latin1')],
    ['as numbers in a workbook', buildWorkbook([[numberCell('912345678')], [numberCell('9.12345679E8')]])],
  ])('is read %s', async (_, bytes) => {
    expect(await read(bytes)).toMatchObject({ shop: null, codes: ['912345678', '912345679'] });
    expect(JSON.stringify(await readGuestFile(bytes, 'US'))).not.toMatch(/Lopez|Chen|example|ller|805555|100001/);
  });

  it('needs a choice between two columns that may be codes, and never takes names or e-mail addresses', async () => {
    const bytes = csv('Old,New,Who,Contact', '100001,912345678,Lopez,ana1@example.org', '100002,912345679,Okafor,bo2@example.org');
    for (const column of [undefined, 'Who', 'Contact', 'None'])
      expect(await readError(bytes, column)).toEqual(['guests_choose_column', 'Old, New']);
    expect(await read(bytes, 'new')).toMatchObject({ codes: ['912345678', '912345679'] });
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
  ['names', csv('Guest,Contact', 'Lopez,ana1@example.org', 'Okafor,bo2@example.org'), ['guests_no_codes']],
  ['Eventbrite’s default export', csv('Order #,Attendee #,Attendee Status', '7523270001,1234567890,Attending'), ['guests_no_barcodes']],
  ['only cancelled rows', csv('Secret,Status', `${A},canceled`), ['guests_none_valid']],
  ['a duplicate', csv('Number', '912345678', '', '912345679', '0912345678'), ['guests_duplicate', 2, 5]],
  ['a short number', csv('912345678', '912345679', '91'), ['guests_bad_code', 3]],
  ['a name among numbers', csv('912345678', '912345679', 'Lopez'), ['guests_bad_code', 3]],
  ['an exponent', csv('Barcode #,Status', '7.52327E+20,Attending', '7.52327E+20,Attending'), ['guests_ruined', 2]],
  ['a German exponent', csv('7,52327E+20', '7,52328E+20'), ['guests_ruined', 1]],
  ['rounded numbers', csv('Barcode #', '752327000112345000000', '752327000212345000000'), ['guests_ruined', 2]],
  ['a long number in a workbook', buildWorkbook([['Card'], [numberCell('6397912345678012')]]), ['guests_ruined', 2]],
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
  expect((await readGuestFile(new TextEncoder().encode(csv), 'US')).dates[0]!.codes).toEqual(['A-QWERTZU', 'A-ASDFGHJ']);
});

it.each(['912340000.0\n912340001.0', '"912,340,000"\n"912,340,001"', '7523271234567890000\n7523271234567910000\n7523271234567921234'])(
  'refuses the codes that a spreadsheet has made of %j',
  async (rows) => {
    expect((await readGuestFile(new TextEncoder().encode(`Code\n${rows}`), 'US')).problem).toMatchObject({ code: 'guests_ruined' });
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
