import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { parseLine } from '../api/commandLine';
import { fromDateTimeInput } from '../domain/day';
import { formatDateTime, formatTypedDate, type SiteFormat } from '../i18n/formatters';
import { VENUE_SETTINGS } from '../testing/venue';
import { PARSEABLE_COMMANDS, splitCommand } from './keywords';
import { splitOptions, TIME_OPTIONS } from './parsing';

function parse(line: string | readonly string[], site: SiteFormat = VENUE_SETTINGS) {
  const parsed = parseLine(line, site)!;
  if (!parsed.ok) throw new Error(`${line}: ${parsed.message}`);
  return parsed;
}

const USAGES = PARSEABLE_COMMANDS.flatMap(({ help = [] }) => help.map(({ usage }) => usage));
const listOptions = (value: RegExp) => [
  ...new Set(USAGES.flatMap((usage) => [...usage.matchAll(/--([a-z-]+) ([^\s\]]+)/g)]).flatMap((it) => (value.test(it[2]!) ? it[1]! : []))),
];

describe('a line may be typed as people do', () => {
  /** Every word in these lines is ours, or has no letters. */
  const LINES = [
    ...['buy 2 --pay card', 'buy 2 --pay cash=10,card', 'buy 2 --pay=free', 'buy 1 package:7', 'buy 1 5/package:7', 'help add_kiosk'],
    ...['payment 12-1 cash=10,card', 'payment 12-1-k3f card', 'void 12-1 --ticket 1,2/3,4 --manager', 'hold release 12-1', 'buy --help'],
    ...['add_kiosk 4,5 and 6', 'change add 4,5', 'change leader 1', 'change remove 1', 'stolen 3,4', 'unplug 3,4', 'stop', 'exit'],
    ...['write-off 12-1 stolen', 'write-off 12-1 5=1,6=2', 'recover 1 nothing-since', 'recover 1 5=1,6=2', 'update --timeout 9 finish'],
    ...['event create 5 --capacity 9 --price 1=12,50,2=5 --quota 1=2,2=3 --check-id 1,2 --reentry yes', 'event revalidate 5'],
    ...['event change 5 --quota 1=none --check-id none --starts none --sales-end none --reentry no', 'show --all', 'status --watch'],
    ...['package create 7 --price 30 --tickets 1=2,2=2 --events 5,6', 'package change 7 --events any', 'package withdraw 7'],
    ...['list change 8 --events 5,6 --places no', 'list forget-cards 8', 'clerk add 9 --pin 4711 --may sell,void', 'clerk disable 9'],
    ...['clerk change 9 --may all', 'shift open 100', 'clock machine', 'invite accept', 'invite --no-vote', 'admit --ticket 3 --out'],
  ];

  it.each(LINES)('%s', (line) => {
    // The comma in 12,50 is a decimal mark.
    const respace = (comma: string) => line.replace(/,(?!50)/g, comma);
    const [command, ...rest] = line.split(' ');
    const variants = [
      line.toUpperCase(),
      line.replace(/\b[a-z]/g, (letter) => letter.toUpperCase()),
      line.replace(/(?<=[a-z])[-_](?=[a-z])/g, (mark) => (mark === '-' ? '_' : '-')),
      ...[', ', ' , '].map(respace),
      ...(rest.length === 0 ? [] : [`${command}, ${rest.join(' ')}`]),
    ];
    for (const variant of variants) {
      expect(parse(variant), variant).toEqual(parse(line));
      expect(parse(variant.split(' ')), variant).toEqual(parse(line));
    }
  });

  it.each([
    ['change leader, 1', 'change leader 1'],
    ['change leader,1', 'change leader 1'],
    ['buy 2, match', 'buy 2 match'],
    ['event change a --price "adult=12, child=5"', 'event change a --price adult=12,child=5'],
    ['event change a --price adult=12, --capacity 5', 'event change a --price adult=12 --capacity 5'],
    [
      'event create a --capacity 5 --price b=1 --quota B=2 --check-id B',
      'event create a --capacity 5 --price b=1 --quota b=2 --check-id b',
    ],
  ])('%s', (line, usual) => {
    expect(parse(line)).toEqual(parse(usual));
  });

  it('also for the imports, which the client runs itself', () => {
    expect(splitCommand('LIST Import A.csv --NAME None --Header NONE --as_codes=ALL').join(' ')).toBe(
      'list import A.csv --name None --header none --as-codes=all',
    );
  });

  it('with spaces in every list that `help` shows', () => {
    // These are texts, whose items are trimmed when they are compared with the file.
    const options = listOptions(/,/).filter((option) => !['sheets', 'as-codes', 'admit', 'ignore'].includes(option));
    for (const option of options) expect(splitOptions([`--${option}`, 'a,', 'b'], [option]).options.get(option), option).toBe('a,b');
  });

  it('but names, reasons, paths, codes and request ids stay as they are', () => {
    expect(parse('LIST ERASE Card, North').request).toMatchObject({ action: { kind: 'erase', name: 'Card, North' } });
    expect(parse('EVENT CHANGE Open --NAME None, Yes').request).toMatchObject({ action: { event: 'Open', name: 'None, Yes' } });
    expect(parse('IMPORT /A, B --CODE-FILE /C,').request).toMatchObject({ file: '/A, B', codeFile: '/C,' });
    expect(parse('ADMIT aB,c, --ID Ab').request).toMatchObject({ code: 'aB,c,', id: 'Ab' });
  });
});

describe('a time', () => {
  it('is an option that is read as one, in every command', () => {
    expect(listOptions(/^TIME/).sort()).toEqual(TIME_OPTIONS.toSorted());
  });

  it('is read as the window writes and reads it, with or without quotes, in any region and season', async () => {
    const sites = fc.record({
      currency: fc.constant('USD'),
      region: fc.constantFrom('US', 'GB', 'DE', 'CA', 'FI', 'JP', 'AU', 'HU', 'KR'),
      timeZone: fc.constantFrom('America/Los_Angeles', 'Europe/Berlin', 'Australia/Lord_Howe'),
    });
    const times = fc.date({ min: new Date('2027-01-01'), max: new Date('2028-01-01'), noInvalidDate: true });
    await fc.assert(
      fc.property(sites, times, (site, date) => {
        const local = date.toISOString().slice(0, 16);
        const time = fromDateTimeInput(local, site.timeZone);
        const written = formatTypedDate(local, site.region);
        for (const text of [local, time, `"${written}"`, ...(/^\S+ \S+( \S+)?$/.test(written) ? [written] : [])]) {
          const change = parse(`event change --starts ${text} --ends ${text} --sales-end ${text} gala`, site);
          expect(change.request, text).toMatchObject({ action: { event: 'gala', starts: time, ends: time, salesEnd: time } });
          expect(parse(`hold --until ${text} 4 --for Ann`, site).request, text).toMatchObject({ action: { n: 4, until: time } });
        }
        const timeOfDay = formatDateTime(`${local}Z`, 'time', { ...site, timeZone: 'UTC' });
        expect(parse(`hold --until ${timeOfDay} 4 --for Ann`, site).request).toMatchObject({ action: { until: local.slice(-5) } });
      }),
      { numRuns: 60 },
    );
  });

  it.each([
    ['"6:30 PM"', '18:30'],
    ['6 pm', '18:00'],
    ['6pm', '18:00'],
    ['06:30', '06:30'],
    ['"02/06/2027, 7:00 PM"', '2027-02-06T19:00:00-08:00'],
    ['4/6/27 7 p.m.', '2027-04-06T19:00:00-07:00'],
  ])('%s is %s', (text, until) => {
    expect(parse(`hold 4 --until ${text} --for Ann`).request).toMatchObject({ action: { until } });
  });

  it.each(['6:30', '2027-02-06', '"02/06/2027, 7:00"', '2027-02-30T19:00', '25:00'])('%s is refused, as in the window', (text) => {
    for (const line of [`hold 4 --until ${text} --for Ann`, `event change gala --starts ${text}`])
      expect(parseLine(line, VENUE_SETTINGS)).toMatchObject({ ok: false, message: expect.stringContaining('"11/28/2027, 7:00 PM"') });
  });
});

it.each([
  ['c-0123456789ab:1', true],
  ['k12-0123456789ab:34', true],
  ['w3-123e4567-e89b-42d3-a456-426614174000', true],
  ['123e4567-e89b-42d3-a456-426614174000', false],
  ['order-7', false],
  ['c-7:1', false],
])('a `buy` with the id %s is a repeat: %s', (id, isRepeat) => {
  expect('isRepeat' in parse(`buy 2 --id ${id}`).request).toBe(isRepeat);
});

it.each([
  'event create a --capacity N --price adult=12,child=5 --quota adult=N,child=N',
  'event change a --quota adult=N',
  'recover campus a=N,b=N c=N',
  'write-off 12-1 a=N, b=N',
  'show --from N --last N',
  'buy 1 --timeout N',
])('a count is read as in the window: %s', (line) => {
  for (const typed of ['1,200', '1.200', "1'200"]) expect(parse(line.replaceAll('N', typed))).toEqual(parse(line.replaceAll('N', '1200')));
  expect(parseLine(line.replaceAll('N', '1,20'), VENUE_SETTINGS)).toMatchObject({ ok: false });
});

it('a comma between two tickets still separates them', () => {
  expect(parse('void 12-1 --ticket 1,200').request).toMatchObject({ tickets: [{ number: 1 }, { number: 200 }] });
});

it.each([
  [String.raw`/media/My\ Stick/O\'Lee\ \(1\)`, "/media/My Stick/O'Lee (1)"],
  [String.raw`~/a\ \ b`, '~/a  b'],
  [String.raw`'/media/My Stick/O'\''Lee'`, "/media/My Stick/O'Lee"],
  [String.raw`"/media/a\ b"`, String.raw`/media/a\ b`],
  [String.raw`"C:\My Files\(old)"`, String.raw`C:\My Files\(old)`],
  ['E:\\', 'E:\\'],
])('the dragged path %s is read', (typed, file) => {
  expect(parse(`import ${typed} --code-file ${typed} --accept`).request).toMatchObject({ file, codeFile: file, answer: 'accept' });
  expect(parse(`import --code-file=${typed} ${typed} `).request).toMatchObject({ file, codeFile: file });
  expect(parse(`backups ${typed}`).request).toMatchObject({ target: file });
});
