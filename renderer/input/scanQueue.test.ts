// @slow: it runs for seconds.

import * as fc from 'fast-check';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { listPossibleCodes, normalizeCode } from '../../shared/domain/gate/listCodes';
import { DEPTH } from '../../shared/testing/depth';
import { LAYOUT_NAMES, listScannerKeys, type ScannerKey, type ScannerSetup } from '../../shared/testing/scanner';
import { matches, type ScannedText } from './layouts';
import type { ExpectedInput } from './pace';
import { ScanReader } from './scanner';
import { type Scan, ScanQueue } from './scanQueue';

beforeEach(() => void vi.useFakeTimers());

/** Presses the keys, and waits. Returns the scans, the codes that count as typed, and the keys that get through to the page. */
async function read(keys: readonly ScannerKey[], pauseMs: number | ((index: number) => number), expected: ExpectedInput = 'numbers') {
  const scans: Scan[] = [];
  const typed: ScannedText[] = [];
  const queue = new ScanQueue({ onScanningChange() {}, takeHead: async () => null, takeScan: async (scan) => void scans.push(scan) });
  const reader = new ScanReader({
    onBurst() {},
    onStart: () => queue.start(),
    onHead: (head) => queue.addHead(head),
    onEnd: (scan) => queue.end(scan),
    onTyped: (text) => typed.push(text) > 0,
  });
  const passed = keys.filter((key, index) => {
    vi.advanceTimersByTime(typeof pauseMs === 'number' ? pauseMs : pauseMs(index));
    return !reader.read({ ...key, timeStamp: Date.now() }, expected);
  });
  await vi.runAllTimersAsync();
  return { scans, typed, passed };
}
const listReadings = ({ localLayout, usLayout }: ScannedText) => [localLayout, usLayout];

const text = (characters: string, minLength: number, maxLength = minLength) =>
  fc.string({ unit: fc.constantFrom(...characters), minLength, maxLength });
const join = (...parts: readonly (string | fc.Arbitrary<string>)[]) =>
  fc.tuple(...parts.map((part) => (typeof part === 'string' ? fc.constant(part) : part))).map((texts) => texts.join(''));
const [DIGITS, LOWER] = ['0123456789', 'abcdefghijklmnopqrstuvwxyz'];
const [PRETIX, BASE64] = [`${LOWER}23456789`, `${LOWER}${LOWER.toUpperCase()}${DIGITS}+/`];
const OUR_PREFIX = fc.constantFrom('qk3', 'QK3', 'Qk3');
const foreignCode = fc.oneof(
  text(PRETIX, 12, 64),
  join(text(PRETIX, 0, 9), 'qk3', text(PRETIX, 9, 52)),
  join('qk3abc', text(PRETIX, 0, 20), 'qk3abc'),
  join(text(BASE64, 0, 9), OUR_PREFIX, 'aB', text(BASE64, 186), '=='),
  join('A-', text(LOWER.toUpperCase() + DIGITS, 7)),
  join(fc.uuid(), '/', text(BASE64, 43), '='),
  text(DIGITS, 5, 21),
);
const ticketCode = join('QK3A7Y', text('0123456789ABCDEFGHJKMNPQRSTVWXYZ', 138));
const setup = fc.record({
  machine: fc.constantFrom(...LAYOUT_NAMES),
  isLocal: fc.boolean(),
  capsLock: fc.boolean(),
  numLock: fc.constantFrom(undefined, true, false),
});
const prefix = fc.constantFrom('', '\x02', ']Q1', '\\000026', ']Q2\\000026');
const ending = fc.constantFrom('\r', '\t', '\r\r', '\r\n', '\n', '\x03\r');
const AWAY_FROM_GATE = ['shortcuts', 'amount', 'pin', 'date', 'search', 'anything'] as const;
const RUNS = { numRuns: 200 };

describe('another shop’s code', () => {
  it('is delivered whole, once and in order, in any layout and with any prefix and ending', async () => {
    const property = fc.property(fc.array(foreignCode, { minLength: 1, maxLength: 2 }), setup, prefix, ending, async (codes, ...rest) => {
      const [scanner, before, after] = rest;
      const { scans, passed } = await read(listScannerKeys(codes.map((code) => before + code + after).join(''), scanner), 5);
      expect(scans.map(({ kind }) => kind)).toEqual(codes.map(() => 'foreign'));
      for (const [index, code] of codes.entries()) {
        expect(listReadings(scans[index]!)).toContain(before.replace('\x02', '') + code);
        expect(listPossibleCodes(listReadings(scans[index]!), [])).toContain(normalizeCode(code.replace(/^(.{36})\/.{44}$/, '$1')));
      }
      expect(passed.filter(({ key }) => key === 'Enter' || key === 'Tab')).toEqual([]);
    });
    await fc.assert(property, RUNS);
  });

  it('is incomplete if it just stops', async () => {
    const property = fc.property(foreignCode, setup, prefix, fc.constantFrom('', '\x03'), async (code, scanner, before, after) => {
      fc.pre(code.length > 5);
      const { scans } = await read(listScannerKeys(before + code + after, scanner), 5);
      expect(scans.map(({ kind }) => kind)).toEqual(['incomplete']);
    });
    await fc.assert(property, RUNS);
  });

  it.each([1, 2, 3, 5, 8])('keeps its beginning if the scanner stalls before key %i', async (stalled) => {
    const { scans } = await read(listScannerKeys('9123456789012345\r'), (index) => (index === stalled ? 900 : 5));
    expect(scans).toMatchObject([{ kind: 'foreign', usLayout: '9123456789012345' }]);
  });

  it('has its case if the scanner types capitals with Caps Lock', async () => {
    const keys = [...'aBcDeFg'].flatMap((key) => [
      { key: 'CapsLock', code: 'CapsLock' },
      { key, code: `Key${key.toUpperCase()}` },
    ]);
    const { scans } = await read([...keys, ...listScannerKeys('\r')], 5);
    expect(scans.flatMap(listReadings)).toContain('aBcDeFg');
  });
});

describe('a reader of any speed', () => {
  const pause = fc.oneof(fc.integer({ min: 5, max: 300 }), fc.constantFrom(5, 34, 35, 50, 79, 80, 129, 130, 299, 300));
  const length = fc.oneof(fc.integer({ min: 5, max: 12 }), fc.integer({ min: 5, max: 256 }), fc.constantFrom(5, 256));
  const code = fc
    .tuple(fc.constantFrom(DIGITS, `${DIGITS}-`, `${DIGITS}ABCDEF`, PRETIX, BASE64), length)
    .chain(([characters, count]) => text(characters, count));

  it('ends each guest’s code at the gate with its Enter, and counts as typing only from 130 ms a key', async () => {
    const guests = fc.array(code, { minLength: 2, maxLength: 3 });
    const property = fc.property(guests, pause, setup, ending, async (codes, pauseMs, scanner, after) => {
      const { scans, typed } = await read(listScannerKeys(codes.map((code) => code + after).join(''), scanner), pauseMs);
      // ETX delays the Enter by one key, which tips a short code near the limit.
      if (pauseMs < (after === '\x03\r' ? 108 : 130)) expect(typed).toEqual([]);
      // In the wrong layout, a code may look like a track, which nobody types.
      if (pauseMs >= 130) expect(scans.filter((scan) => !matches(scan, /(?:%[A-Z]?|;)\d|[%;+@&#!].*\?/))).toEqual([]);
      expect(scans.filter(({ kind }) => kind !== 'foreign')).toEqual([]);
      const readings = [...scans, ...typed].map(listReadings);
      expect(readings).toHaveLength(codes.length);
      expect(readings).toEqual(expect.arrayContaining(codes.map((code) => expect.arrayContaining([code]))));
    });
    await fc.assert(property, { numRuns: DEPTH === 'nightly' ? 1_000 : 100 });
  });

  it('keeps a swipe one scan at the gate, even if its first track has no number', async () => {
    const property = fc.property(pause, async (pauseMs) => {
      const { scans, typed } = await read(listScannerKeys('%Jo Doe?\r;912345678?\r'), pauseMs);
      expect([scans.map(({ usLayout }) => usLayout), typed]).toEqual([['%Jo Doe?;912345678?'], []]);
    });
    await fc.assert(property, { numRuns: 50 });
  });

  it('never submits a badge of eight or more keys, under 80 ms each, as a PIN', async () => {
    const badge = fc.oneof(text(DIGITS, 8, 24), text(`${DIGITS}ABCDEF`, 8, 24));
    const property = fc.property(badge, fc.integer({ min: 5, max: 79 }), setup, ending, async (keys, pauseMs, scanner, after) => {
      const { scans, passed } = await read(listScannerKeys(keys + after, scanner), pauseMs, 'pin');
      expect(scans).toHaveLength(1);
      expect(passed.filter(({ key }) => key === 'Enter' || key === 'Tab')).toEqual([]);
    });
    await fc.assert(property, RUNS);
  });

  it.each([
    ['4711', 10],
    ['471108', 60],
    ['47110815', 80],
    ['471108154711', 130],
  ])('leaves the PIN %s alone at %i ms a key', async (pin, pauseMs) => {
    const keys = listScannerKeys(`${pin}\r`);
    expect(await read(keys, pauseMs, 'pin')).toEqual({ scans: [], typed: [], passed: keys });
  });
});

describe('away from the gate', () => {
  const student = fc.oneof(text(DIGITS, 6, 11), fc.constantFrom('7100003', '7100000', '54321'));
  const code = fc.oneof(student, join('A', student, 'B'), join('04', text(`${DIGITS}ABCDEF`, 6, 12)), join('ab1', text(PRETIX, 2, 29)));
  const anyEnding = fc.oneof(ending, fc.constantFrom('', '\x03'));
  const expectScan = async (code: string, after: string, scanner: ScannerSetup, pauseMs: number, input: ExpectedInput) => {
    const { scans, passed } = await read(listScannerKeys(code + after, scanner), pauseMs, input);
    expect(scans.map(listReadings)).toEqual([expect.arrayContaining([code])]);
    expect(passed.filter(({ key, ctrlKey }) => key === 'Enter' || key === 'Tab' || ctrlKey)).toEqual([]);
  };

  it('a short code is a scan in every field, with any ending or none, and its ending does nothing', async () => {
    const [pause, field] = [fc.integer({ min: 5, max: 59 }), fc.constantFrom(...AWAY_FROM_GATE)];
    const property = fc.property(fc.tuple(code, anyEnding, setup, pause, field), async (args) => {
      fc.pre(args[4] !== 'date' || !/^(\d{4}20\d\d|20\d{6})$/.test(args[0]));
      await expectScan(...args);
    });
    await fc.assert(property, { numRuns: 500 });
  });

  it('a student’s number is a scan even from a slow reader, where nobody types such a number', async () => {
    const [number, pause] = [join(text(DIGITS, 6, 10), text('123456789', 1)), fc.integer({ min: 60, max: 129 })];
    const field = fc.constantFrom<ExpectedInput>('shortcuts', 'amount', 'search');
    await fc.assert(fc.property(number, anyEnding, setup, pause, field, expectScan), RUNS);
  });

  it('an amount that a person types quickly is no scan', async () => {
    const whole = (max: number) => fc.integer({ min: 1, max }).map(String);
    const from = (min: number) => fc.integer({ min, max: 400 });
    const typing = fc.oneof(
      fc.tuple(whole(9_999), from(35)),
      fc.tuple(join(whole(9_999_999), fc.constantFrom('.', ','), text(DIGITS, 0, 2)), from(35)),
      fc.tuple(join(whole(99), '000'), from(35)),
      fc.tuple(join(whole(999), '00'), from(45)),
      fc.tuple(join(whole(999_999), '000'), from(60)),
      fc.tuple(whole(999_999), from(60)),
    );
    const [field, machine] = [fc.constantFrom<ExpectedInput>('amount', 'anything'), fc.constantFrom(...LAYOUT_NAMES)];
    const after = fc.constantFrom('\r', '\t', '');
    const property = fc.property(typing, after, field, machine, async ([amount, pauseMs], end, input, layout) => {
      const keys = listScannerKeys(amount + end, { machine: layout, isLocal: true });
      expect(await read(keys, pauseMs, input)).toEqual({ scans: [], typed: [], passed: keys });
    });
    await fc.assert(property, { numRuns: 500 });
  });

  it.each([
    ['261220991930', 50, 'date'],
    ['2026-11-28', 50, 'date'],
    ['192.168.1.20:7000', 50, 'anything'],
    ['8055550123', 90, 'anything'],
    ['buy 100000', 50, 'anything'],
    ['Rodriguez', 50, 'search'],
    ['1042-1001', 90, 'search'],
  ] as const)('%s at %i ms a key is no scan', async (typed, pauseMs, input) => {
    const keys = listScannerKeys(`${typed}\r`);
    expect(await read(keys, pauseMs, input)).toEqual({ scans: [], typed: [], passed: keys });
  });
});

it('a ticket code is delivered without what the scanner adds, and needs no ending', async () => {
  const property = fc.property(ticketCode, setup, prefix, fc.oneof(ending, fc.constant('')), async (code, scanner, before, after) => {
    const { scans } = await read(listScannerKeys(before + code + after, scanner), 5);
    expect(scans.map(({ kind }) => kind)).toEqual(['ticket']);
    expect(listReadings(scans[0]!)).toContain(code);
  });
  await fc.assert(property, { numRuns: 100 });
});

describe('a swipe', () => {
  const [ONE, TWO, THREE] = ['%B4111111111111111^DOE/JO ANN^2806120?', ';4111111111111111=28061208303?', '+0123456789=00?'];
  const tracks = fc.constantFrom([ONE, TWO], [ONE, TWO, THREE], [ONE], [TWO], [TWO, THREE], ['%E?', TWO], [';1570=912345678=00=6017?']);
  const expected = fc.constantFrom<ExpectedInput>('numbers', ...AWAY_FROM_GATE);

  it('is one scan at any speed and in any number of lines, of which at most five digits reach a text field', async () => {
    const separator = fc.constantFrom('', '\r', '\r\n', '\t');
    const pause = fc.oneof(fc.integer({ min: 2, max: 300 }), fc.constantFrom(2, 450, 900));
    const property = fc.property(tracks, separator, setup, pause, expected, async (lines, between, scanner, pauseMs, input) => {
      const { scans, passed } = await read(listScannerKeys(`${lines.join(between)}\r`, scanner), pauseMs, input);
      expect(scans.map(({ kind }) => kind)).toEqual(['foreign']);
      expect(listReadings(scans[0]!)).toContain(lines.join(''));
      // The sentinel and the format code come first.
      expect(passed.length).toBeLessThanOrEqual(input === 'anything' || input === 'search' ? 7 : 2);
    });
    await fc.assert(property, { numRuns: DEPTH === 'nightly' ? 1_000 : 100 });
  });

  it('is one scan at the gate if the reader has its own sentinels', async () => {
    const lines = fc.constantFrom(['%DOE/J?', '@A1234567?'], ['@A1234567?', '&B77?'], [TWO, '#0123456?'], [ONE, TWO, '!0123456?']);
    const pause = fc.integer({ min: 2, max: 290 });
    const property = fc.property(lines, fc.constantFrom('', '\r', '\r\n'), pause, async (tracks, between, pauseMs) => {
      const { scans, typed } = await read(listScannerKeys(`${tracks.join(between)}\r`), pauseMs);
      expect([scans.map(({ kind, usLayout }) => [kind, usLayout]), typed]).toEqual([[['foreign', tracks.join('')]], []]);
    });
    await fc.assert(property, { numRuns: 50 });
  });

  it.each<[string, number, ScannerSetup]>([
    [ONE + TWO, 5, {}],
    ['123456789', 5, { machine: 'French' }],
    [TWO, 80, { machine: 'German' }],
    ['912345678', 5, {}],
  ])('is not joined with the next guest’s %s', async (next, pauseMs, scanner) => {
    const { scans } = await read(listScannerKeys(`${TWO}\r${next}\r`, scanner), pauseMs);
    expect(scans.map(({ usLayout }) => usLayout)).toEqual([TWO, next]);
  });

  it('is incomplete if it breaks off', async () => {
    const { scans } = await read(listScannerKeys(`${ONE}\r;41111111`), 5);
    expect(scans.map((scan) => scan.kind)).toEqual(['incomplete']);
  });
});
