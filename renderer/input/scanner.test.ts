// @slow: it runs for seconds.

import * as fc from 'fast-check';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { CODE_HEAD_LENGTH } from '../../shared/domain/gate/codes';
import type { ExpectedInput } from './pace';
import { listTicketCodes, type RawScan, ScanReader } from './scanner';
import { ScanQueue } from './scanQueue';

/** The keys of a US keyboard. `LAYOUTS` lists what the same keys type under each layout, with Shift held for the letter keys. */
const US_LAYOUT = 'QWERTYUIOPASDFGHJKLZXCVBNM1234567890';
const LAYOUTS = {
  US: US_LAYOUT,
  German: 'QWERTZUIOPASDFGHJKLYXCVBNM1234567890',
  French: 'AZERTYUIOPQSDFGHJKLWXCVBN?&é"\'(-è_çà',
  Hungarian: 'QWERTZUIOPASDFGHJKLYXCVBNM123456789ö',
  'Turkish Q': 'QWERTYUIOPASDFGHJKLZXCVBNM1234567890',
  'Turkish F': 'FGĞIODRNHPUİEAÜTKMLJÖVCÇZS1234567890',
} as const;

function keyPress(character: string, timeStamp: number, layout: string = US_LAYOUT) {
  const kind = /\d/.test(character) ? 'Digit' : 'Key';
  return character.length > 1
    ? { key: character, code: character, timeStamp }
    : { key: layout[US_LAYOUT.indexOf(character)]!, code: kind + character, shiftKey: kind === 'Key', timeStamp };
}

describe('the reader', () => {
  /** The prefix also occurs inside this code, as it does in some real ones. */
  const CODE = `QK3A7F${'0123456789ABCDEFGHJKMNPQRSTVWXYZ'.repeat(4)}QK3ZY`;
  const OTHER_CODE = `${CODE}9`;
  const BARCODE = '4006381333931';
  const ENDINGS = [
    ['Enter'],
    ['NumpadEnter'],
    ['Tab'],
    ['Enter', 'Enter'],
    ['Enter', '^j'],
    ['^m', '^j'],
    ['Enter', 'ArrowDown'],
    ['^c'],
    [],
  ];
  /** The pauses between keys in ms, repeated in turn. */
  const PACES = [[1], [20], [50], [100], [50, 140, 70, 160, 90], [10, 10, 10, 10, 10, 10, 10, 280]];

  beforeEach(() => void vi.useFakeTimers());

  /** Returns the event for a character, the name of a key, or a letter with Ctrl, such as `^j`. */
  function toEvent(key: string, layout?: string) {
    const timeStamp = Date.now();
    if (key.startsWith('^')) return { key: key[1]!, code: `Key${key[1]!.toUpperCase()}`, ctrlKey: true, timeStamp };
    if (/^[A-Z\d]$/.test(key)) return keyPress(key, timeStamp, layout);
    return { key: key === 'NumpadEnter' ? 'Enter' : key, code: /^[a-z]$/.test(key) ? `Key${key.toUpperCase()}` : key, timeStamp };
  }

  /** Presses the keys, and waits. Returns what was read, and the keys that got through to the page. */
  function type(keys: readonly string[], pace: readonly number[], expected: ExpectedInput = 'anything', layout?: string) {
    const scans: RawScan[] = [];
    const reader = new ScanReader({ onBurst() {}, onStart() {}, onHead() {}, onEnd: (scan) => scans.push(scan), onTyped: () => false });
    const passed = keys.filter((key, index) => {
      vi.advanceTimersByTime(pace[index % pace.length]!);
      if (/^[A-Z]$/.test(key)) reader.read(toEvent('Shift'), expected);
      return !reader.read(toEvent(key, layout), expected);
    });
    vi.runAllTimers();
    const readings = scans.flatMap((scan) => (listTicketCodes(scan).length > 0 ? listTicketCodes(scan) : scan));
    return { readings, codes: readings.map(({ usLayout }) => usLayout), passed: passed.join(' ') };
  }

  it.each(ENDINGS.map((ending) => [ending]))(
    'reads codes back to back at every pace, and keeps their ending from the page: %j',
    (ending) => {
      for (const pace of PACES)
        for (const prefix of [[], [...']Q1'], ['^b']])
          for (const expected of ['numbers', 'anything'] as const) {
            const { codes, passed } = type([...prefix, ...CODE, ...ending, ...prefix, ...OTHER_CODE, ...ending], pace, expected);
            expect(codes, `${prefix} ${pace} ${expected}`).toEqual([CODE, OTHER_CODE]);
            expect(passed).not.toMatch(/Enter|Tab|Arrow|\^[jmc]/);
          }
    },
  );

  it.each(ENDINGS.map((ending) => [ending]))('reads a product barcode at every pace: %j', (ending) => {
    for (const pace of PACES) {
      const { codes, passed } = type([...BARCODE, ...ending], pace);
      expect(codes).toEqual([BARCODE]);
      expect(passed).toMatch(/^[\d ]+$/);
    }
  });

  it.each(['QK3', 'QK3A7F01', '40063813', 'https://example.org'])(
    'reads even a short or slow %s where people type only numbers',
    (text) => {
      expect(type([...text], [100], 'numbers').codes).toEqual([text]);
    },
  );

  it.each(Object.entries(LAYOUTS))('reads the keys and not the characters: %s', (_, layout) => {
    expect(type([...CODE, 'Tab'], [80], 'anything', layout).codes).toEqual([CODE]);
  });

  it('reads the characters too, for a scanner that is set to the layout, and ignores Caps Lock', () => {
    expect(type([...'QK3ABCY', 'Enter'], [5], 'anything', LAYOUTS.German).readings).toEqual([
      { usLayout: 'QK3ABCY', localLayout: 'QK3ABCZ' },
    ]);
    expect(type(['CapsLock', ...CODE.toLowerCase(), 'CapsLock', 'Enter'], [5]).readings).toEqual([{ usLayout: CODE, localLayout: CODE }]);
  });

  it.each([1, 4, 60, CODE.length - 3])('survives a stall of the radio link before key %i', (index) => {
    const pace = Array.from({ length: 200 }, (_, other) => (other === index ? 900 : 60));
    expect(type([...CODE, 'Enter'], pace).codes).toEqual([CODE]);
  });

  it.each(Object.entries(LAYOUTS))('lets no letter or long number press a button or sell, even at a slow pace: %s', (_, layout) => {
    for (const text of ['4A5', 'Q', '1234', '00123457', 'QK31A4'])
      for (const pauseMs of [5, 100, 290])
        expect(type([...text, 'Enter'], [pauseMs], 'shortcuts', layout).passed, `${text} ${pauseMs}`).not.toContain('Enter');
    expect(type([...'A B'], [200], 'shortcuts', layout).passed).toBe('A');
  });

  it('leaves a person alone who types an order', () => {
    for (const [keys, pauseMs] of [
      [['1', '2', 'Backspace', '0', 'ArrowDown', '1', '0', '0', 'Enter'], 60],
      [[...'1234', 'Enter'], 300],
      [['Q', '2', 'Enter'], 300],
    ] as const)
      expect(type(keys, [pauseMs], 'shortcuts')).toMatchObject({ codes: [], passed: keys.join(' ') });
  });

  it.each([
    ['a name', 'santa barbara youth soccer', 60, 'anything'],
    ['an amount', '12000000', 60, 'amount'],
    ['a date', '122620261930', 80, 'date'],
    ['a round amount', '12500', 50, 'amount'],
    ['an amount with decimals', '1250.50', 50, 'amount'],
    ['an amount in groups', '1,250.50', 50, 'amount'],
    ['a date with the year first', '20261226', 50, 'date'],
    ['a date with the day first', '26122026', 50, 'date'],
    ['a sale number in a search', '82-1001', 75, 'search'],
    ['a code', CODE, 150, 'anything'],
    ['a ticket number', '1000000', 150, 'numbers'],
    ['a sale number', '104233.1001', 150, 'numbers'],
    ['a sale number with a dash', '34-1', 60, 'numbers'],
    ['a student’s number', '912345678', 150, 'numbers'],
    ['a reason', '50% off; 20 tickets;3 kids? call +18055550123', 60, 'anything'],
    ['a stray word', 'hello', 150, 'numbers'],
  ] as const)('leaves a person alone who types %s', (_, text, pauseMs, expected) => {
    const keys = [...text, 'Tab', 'Enter'];
    expect(type(keys, [pauseMs], expected)).toMatchObject({ codes: [], passed: keys.join(' ') });
  });

  it.each([
    ['21/48213', [50], 'amount'],
    ['21/48213', [50], 'search'],
    ['831.2457', [50], 'amount'],
    ['831 2457', [50], 'amount'],
    ['8312457', [20, 20, 20, 320, 20, 20, 20, 20], 'amount'],
    ['8312400', [70], 'amount'],
    ['83100', [40], 'amount'],
    ['20231457', [50], 'date'],
  ] as const)('takes %s at %j ms for a scan where a person types: %s', (text, pace, expected) => {
    for (const ending of ['Enter', 'Tab']) {
      const { codes, passed } = type([...text, ending], pace, expected);
      expect(codes).toEqual([text]);
      expect(passed).not.toContain(ending);
    }
  });

  describe('at a gate', () => {
    const ALPHABET = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';
    const makeCode = (site: string, step: number) =>
      `QK3${site}${Array.from({ length: 138 }, (_, index) => ALPHABET[(step * index + (index >> 5)) % 32]).join('')}`;
    const KNOWN = [3, 5, 7].map((step) => makeCode('A7Y', step));
    const UNKNOWN = [9, 11].map((step) => makeCode('A7Y', step));
    const toHead = (code: string) => code.slice(0, CODE_HEAD_LENGTH);

    /**
     * Presses the keys at a gate that knows the codes in KNOWN. Returns what it was given, each with the number of keys until then.
     * @param answerMs how long the kiosk takes to look a head up
     */
    async function scanAtGate(events: readonly Omit<ReturnType<typeof toEvent>, 'timeStamp'>[], answerMs = 0) {
      const taken: { texts: string[]; keys: number }[] = [];
      let [keys, isReading] = [0, false];
      const queue = new ScanQueue({
        onScanningChange(isNowReading) {
          isReading = isNowReading;
        },
        async takeHead(head) {
          if (answerMs > 0) await new Promise((resolve) => setTimeout(resolve, answerMs));
          const code = KNOWN.find((known) => toHead(known) === head);
          if (code !== undefined) taken.push({ texts: [head], keys });
          return code?.length ?? null;
        },
        takeScan: async ({ usLayout, localLayout }) => void taken.push({ texts: [usLayout, localLayout], keys }),
      });
      const reader = new ScanReader({
        onBurst() {},
        onStart: () => queue.start(),
        onHead: (head) => queue.addHead(head),
        onEnd: (scan) => queue.end(scan),
        onTyped: () => false,
      });
      const wasReading: boolean[] = [];
      for (const event of events) {
        keys += 1;
        reader.read({ ...event, timeStamp: Date.now() }, 'numbers');
        // Let the queue run. Advancing the timers asynchronously would take much longer.
        for (let turn = 0; turn < 20; turn += 1) await Promise.resolve();
        vi.advanceTimersByTime(10);
        wasReading.push(isReading);
      }
      await vi.runAllTimersAsync();
      expect(isReading).toBe(false);
      return { taken, wasReading };
    }
    const press = (...parts: readonly (string | readonly string[])[]) => parts.flatMap((keys) => [...keys].map((key) => toEvent(key)));

    it.each(Object.entries(LAYOUTS))('takes a known code after its head, and any other at its end: %s', async (_, layout) => {
      const [known, unknown] = [KNOWN[0]!, UNKNOWN[0]!];
      const keys = [...known, 'Enter', ...unknown, 'Enter'];
      // A scanner that is set to the machine's layout presses whichever key has the character.
      const findKey = (key: string) => (key.length === 1 ? toEvent(US_LAYOUT[layout.indexOf(key)] ?? ';').code : key);
      for (const events of [
        keys.map((key) => toEvent(key, layout)),
        keys.map((key) => ({ key, code: findKey(key), shiftKey: /^[A-Z]$/.test(key) })),
      ])
        expect((await scanAtGate(events)).taken).toEqual([
          { texts: [toHead(known)], keys: CODE_HEAD_LENGTH },
          { texts: expect.arrayContaining([unknown]), keys: keys.length },
        ]);
    });

    it("shows a verdict while the rest of its code arrives, but not during the next guest's", async () => {
      const { wasReading } = await scanAtGate(press(KNOWN[0]!, UNKNOWN[0]!));
      expect(wasReading.map(Number).join('')).toMatch(/^0{2}1{25}0{122}1{139}$/);
    });

    it.each([BARCODE, makeCode('B00', 3)])('answers %s if it follows a known code at once', async (other) => {
      const { taken } = await scanAtGate(press(KNOWN[0]!, other));
      expect(taken.map(({ texts }) => texts[0])).toEqual([toHead(KNOWN[0]!), other]);
    });

    it('takes each ticket that was shown at most once and in order, however codes are cut, garbled or joined', async () => {
      const position = fc.oneof(fc.integer({ min: 6, max: 40 }), fc.integer({ min: 6, max: 143 }));
      const shown = fc.constantFrom(...KNOWN, ...UNKNOWN).chain((code) =>
        fc.record({
          code: fc.constant(code),
          text: fc.oneof(
            fc.constant(code),
            position.map((end) => code.slice(0, end)),
            fc
              .tuple(position, fc.nat(1), fc.constantFrom('', 'U', '?'))
              .map(([at, n, more]) => code.slice(0, at) + more + code.slice(at + n)),
          ),
          ending: fc.constantFrom(...ENDINGS, [], [], [...']Q1']),
        }),
      );
      const property = fc.property(
        fc.array(shown, { minLength: 1, maxLength: 4 }),
        fc.constantFrom(0, 50, 3_000),
        async (scans, answerMs) => {
          const { taken } = await scanAtGate(press(...scans.flatMap(({ text, ending }) => [text, ending])), answerMs);
          const admitted = taken.flatMap(({ texts }) =>
            [...KNOWN, ...UNKNOWN].filter((code) => texts[0] === (KNOWN.includes(code) ? toHead(code) : code)),
          );
          const isEnough = ({ code, text }: (typeof scans)[number]) =>
            KNOWN.includes(code) ? text.startsWith(toHead(code)) : text === code;
          expect(admitted).toEqual(scans.filter(isEnough).map(({ code }) => code));
          expect(taken).toHaveLength(scans.length);
        },
      );
      await fc.assert(property, { numRuns: 200 });
    });
  });

  it('gives Enter back to the person soon after a scan', () => {
    expect(type([...'123456', 'Tab', 'Enter'], [5, 5, 5, 5, 5, 5, 5, 400]).passed).toBe('1 2 3 4 5 Enter');
  });
});
