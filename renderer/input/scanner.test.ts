import { describe, expect, it } from 'vitest';
import { isTicketScan, NO_SCAN, NO_TYPING, type Scan, type TypingState, trackScan, trackTyping } from './scanner';

/** The keys of a US keyboard. `LAYOUTS` lists what the same keys type under each layout, with Shift held for the letter keys. */
const US_LAYOUT = 'QWERTYUIOPASDFGHJKLZXCVBNM1234567890';
const LAYOUTS = {
  US: US_LAYOUT,
  German: 'QWERTZUIOPASDFGHJKLYXCVBNM1234567890',
  French: 'AZERTYUIOPQSDFGHJKLWXCVBN?&é"\'(-è_çà',
  'Turkish Q': 'QWERTYUIOPASDFGHJKLZXCVBNM1234567890',
  'Turkish F': 'FGĞIODRNHPUİEAÜTKMLJÖVCÇZS1234567890',
} as const;

function keyPress(character: string, timeStamp: number, layout: string = US_LAYOUT) {
  const kind = /\d/.test(character) ? 'Digit' : 'Key';
  return character.length > 1
    ? { key: character, code: character, timeStamp }
    : { key: layout[US_LAYOUT.indexOf(character)]!, code: kind + character, timeStamp };
}

/** Types the keys at a fixed interval, and returns for each whether it is attributed to a scanner. */
function classifyKeys(keys: readonly string[], intervalMs: number, layout?: string): boolean[] {
  let typing: TypingState = NO_TYPING;
  return keys.map((key, index) => {
    typing = trackTyping(typing, keyPress(key, index * intervalMs, layout));
    return typing.scanner;
  });
}

function scan(text: string, intervalMs: number, layout?: string): Scan {
  return [...text].reduce(
    (state, key, index) => trackScan(trackScan(state, keyPress('Shift', index * intervalMs)), keyPress(key, index * intervalMs, layout)),
    NO_SCAN,
  );
}

describe('a scanner', () => {
  it('is recognised by the first letter, until a pause', () => {
    expect(classifyKeys([...'QK21A4', 'Enter'], 5)).toEqual(Array(7).fill(true));
    expect(classifyKeys(['Q', '2', 'Enter'], 300)).toEqual([true, false, false]);
  });

  it.each(Object.entries(LAYOUTS))('is recognised by more digits than an order has, so that its Enter does not sell: %s', (_, layout) => {
    expect(classifyKeys([...'0012345678905', 'Enter'], 5, layout)).toEqual([false, false, false, ...Array(11).fill(true)]);
    expect(classifyKeys([...'00123457', 'Enter'], 100, layout).at(-1)).toBe(true);
  });

  it('also typed the digits before a letter, which are then removed', () => {
    expect(trackTyping(trackTyping(NO_TYPING, keyPress('4', 0)), keyPress('A', 5))).toEqual({ at: 5, digits: 1, scanner: true });
    expect(trackTyping(trackTyping(NO_TYPING, keyPress('4', 0)), keyPress('A', 300))).toEqual({ at: 300, digits: 0, scanner: true });
  });

  it('is not confused with a person who types an order', () => {
    expect(classifyKeys(['1', '0', '0', 'Enter'], 60)).toEqual([false, false, false, false]);
    expect(classifyKeys(['1', '2', 'Backspace', '0', 'ArrowDown', '1', '0', '0', 'Enter'], 60)).toEqual(Array(9).fill(false));
    expect(classifyKeys([...'1234', 'Enter'], 300)).toEqual(Array(5).fill(false));
  });
});

describe('a barcode', () => {
  it.each([
    ['4006381333931', 5, true],
    ['01234565', 30, true],
    ['012345', 5, true],
    ['120000', 80, false],
    ['12000', 5, false],
  ])('is told from what a person types by its speed: %s, every %i ms', (text, intervalMs, fast) => {
    const result = scan(text, intervalMs);
    expect(result.fast).toBe(fast);
    expect(trackScan(result, keyPress('Enter', result.at + 90)).fast).toBe(fast);
    expect(trackScan(result, keyPress('1', result.at + 1_000)).fast).toBe(false);
  });

  it('is also recognised right after a person has typed', () => {
    const result = [...'40063813'].reduce((state, digit, index) => trackScan(state, keyPress(digit, 500 + index * 15)), scan('500', 150));
    expect(result.fast).toBe(true);
  });

  it('is recognised from its first digit if a busy machine held it up', () => {
    const delayedScan = [...'6381333931'].reduce(
      (state, digit, index) => trackScan(state, keyPress(digit, 250 + index * 5)),
      scan('400', 5),
    );
    expect(delayedScan).toMatchObject({ fast: true, text: '4006381333931' });
  });
});

describe('the code of a ticket', () => {
  const code = 'QK20123456789ABCDEFGHJKMNPQRSTVWXYZ';

  it.each(Object.entries(LAYOUTS))('is read by the keys under a layout: %s', (_, layout) => {
    expect(isTicketScan(scan(code, 5, layout))).toBe(true);
    expect(scan(code, 5, layout).keys).toBe(code);
  });

  it('is also recognised if the scanner is set to the layout', () => {
    // A French keyboard has Q where a US keyboard has A.
    const frenchScan = trackScan(scan('A', 5, LAYOUTS.French), keyPress('K', 5));
    const scanWithDigit = trackScan(frenchScan, { key: '2', code: 'Digit2', timeStamp: 10 });
    expect(scanWithDigit).toMatchObject({ at: 10, keys: 'AK2', text: 'QK2' });
    expect(isTicketScan([...'BCD'].reduce((state, key, index) => trackScan(state, keyPress(key, 15 + index * 5)), scanWithDigit))).toBe(
      true,
    );
  });

  it('is not taken from a person who types it, although the first letters are typed fast', () => {
    expect(isTicketScan(scan(code, 150))).toBe(false);
    expect([...'0123'].reduce((state, key, index) => trackScan(state, keyPress(key, 200 + index * 150)), scan('QK2', 60)).fast).toBe(false);
  });
});
