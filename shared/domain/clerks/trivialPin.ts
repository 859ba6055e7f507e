/** The rows, columns and diagonals of the keypad. */
const KEYPAD_LINES = ['123', '456', '789', '147', '258', '369', '159', '357'];
/** The keys that share an edge with the key 0, 1, 2 and so on. */
const KEYPAD_NEIGHBOURS = ['8', '24', '135', '26', '157', '2468', '359', '48', '5790', '68'];
const LINES_PATTERN = new RegExp(`^0?(${[...KEYPAD_LINES, ...KEYPAD_LINES.map(reverse)].join('|')})+0?$`);
/** Favourites that follow none of the patterns. */
const COMMON_PINS: ReadonlySet<string> = new Set(
  `0420 0815 0911 1004 1020 1023 1024 1029 1031 1224 1225 1231 1235 1337 1701 3141 4200 5150 5683
   102030 112358 142536 314159 520131 5201314 8675309 10203040 31415926`.split(/\s+/),
);

/** The patterns that a guesser tries first. */
const PATTERNS: readonly ((pin: string) => boolean)[] = [
  // 0000, 1212, 1122, 1000
  (pin) => new Set(pin).size <= 2,
  // 1234, 9876, 2468, 112233
  (pin) => hasEvenSteps(pin.replace(/(.)\1+/g, '$1')),
  // 12321
  (pin) => pin === reverse(pin),
  // 123123, 19841984
  (pin) => {
    const block = /^(.+?)\1+$/.exec(pin)?.[1];
    return block !== undefined && (block.length < 4 || matchesPattern(block));
  },
  // 2580, 147258, 159753
  (pin) => LINES_PATTERN.test(pin),
  // 1478, 1254
  (pin) => [...pin.slice(1)].every((digit, index) => KEYPAD_NEIGHBOURS[Number(pin[index])]!.includes(digit)),
  // The first four digits, the keypad's corners or its cross, in any order.
  (pin) => ['1234', '1379', '2468'].includes([...pin].sort().join('')),
  (pin) => /^(19\d\d|20[0-3]\d)$/.test(pin),
  (pin) => COMMON_PINS.has(pin),
];

/**
 * Reports whether a PIN is too easy to guess for a manager. One more digit before or after a pattern does not help. It returns false for
 * fewer than four digits, which are no PIN yet.
 */
export function isTrivialPin(pin: string): boolean {
  return [pin, pin.slice(1), pin.slice(0, -1)].some((part) => part.length >= 4 && matchesPattern(part));
}

function matchesPattern(pin: string): boolean {
  return PATTERNS.some((matches) => matches(pin));
}

function hasEvenSteps(digits: string): boolean {
  return new Set([...digits.slice(1)].map((digit, index) => (Number(digit) - Number(digits[index]) + 10) % 10)).size === 1;
}

function reverse(digits: string): string {
  return [...digits].reverse().join('');
}
