import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { CHOICE_FLAGS, isWellFormed, KIOSK_OPTION_NAMES, KIOSK_USAGE, readKioskOptions, splitKioskArguments } from './kioskOptions';

it('a value is never taken for a number or a flag, and no word is lost', () => {
  const argv = ['--lang=de', '--', '--name', '7', '--data=a=b', '--kiosk-mode', '3', '--join', 'gate1:7402'];
  expect(Object.fromEntries(readKioskOptions(argv))).toEqual({
    foreign: '--',
    operand: '3',
    '--name': '7',
    '--data': 'a=b',
    '--kiosk-mode': '',
    '--join': 'gate1:7402',
  });
  expect(splitKioskArguments(argv).flatMap(({ words }) => words)).toEqual(argv);
  expect(isWellFormed(argv)).toBe(true);
});

it('the usage line and the manual page name the options of the table', () => {
  const manual = readFileSync('scripts/dist/resources/quorum-kiosk.1', 'utf8').replaceAll('\\-', '-');
  // An installed kiosk always has a window.
  expect(KIOSK_OPTION_NAMES.filter((name) => !manual.includes(name))).toEqual(['--headless']);
  expect(KIOSK_OPTION_NAMES.filter((name) => !KIOSK_USAGE.includes(name))).toEqual(CHOICE_FLAGS);
});
