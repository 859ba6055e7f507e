// @slow: it runs for seconds.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { changesState } from '../commands/index';
import { PARSEABLE_COMMANDS } from '../terminal/keywords';
import { splitWords, unquote } from '../terminal/words';
import { VENUE_SETTINGS } from '../testing/venue';
import { COMMAND_NAMES, parseLine } from './commandLine';

/** Stands for the value of an option that takes a text. */
const TEXT = 'TEXT';
const TIME = '2026-11-28T19:00:00-08:00';
const EVENT_OPTIONS = `--capacity 9 --price adult=5 --quota adult=2 --check-id adult --starts ${TIME} --ends 2026-11-28T21:00:00-08:00 --sales-end ${TIME} --reentry yes --keep 2 --name TEXT`;
/** Each form of each command: its name, its positional words, and all its own options. */
const FORMS: readonly (readonly [string, string?, string?])[] = [
  ['buy', '2 gala + 1 match/child', '--pay cash --given 50 --expects 24 --hold 12-1 --guest TEXT'],
  ['cancel', 'r1'],
  ['void', '12-1', '--ticket 2 --manager --payment-failed --cash-taken --reason TEXT'],
  ['refunds', 'gala'],
  ['payment', '12-1 card'],
  ['payment', '12-1 check', '--reference TEXT'],
  ['buy', '2 gala', '--pay invoice --reference TEXT'],
  ['hold', '4 gala', '--replaces 12-1 --until 18:30 --for TEXT'],
  ['hold release', '12-1'],
  ['buy', '2 gala', '--pick-up TEXT'],
  ['will-call', 'elm', '--event gala'],
  ['pick-up', '12-1', '--rest'],
  ['reprint', '12-1'],
  ['replace', '12-1', '--ticket 2'],
  ['admit', 'QK1', '--event gala --undo --manager'],
  ['admit', '', '--ticket 2 --sale 12-1 --replacement 1 --out'],
  ['admit', '', '--name Elm School --count 10 --event gala'],
  ['verify', 'QK1', '--event gala'],
  ['verify', '', '--ticket 2 --sale 12-1 --replacement 1'],
  ['clock site'],
  ['list change', 'Early birds', '--events gala --places yes'],
  ['list card', 'Students', '--number 7100001 --swipe TEXT'],
  ['list admit', 'Early birds', '--events gala'],
  ['list decline', 'Early birds', '--all-coming'],
  ['list forget-cards', 'Students'],
  ['list erase', 'Students'],
  ['lists'],
  ['event create', 'gala', `${EVENT_OPTIONS} --comp adult --doubleheader`],
  ['event change', 'gala', `${EVENT_OPTIONS} --doubleheader`],
  ...['open', 'close', 'postpone', 'revalidate', 'cancel'].map((kind) => [`event ${kind}`, 'gala'] as const),
  ['package create', 'family', '--price 30 --tickets adult=2 --events gala --name TEXT'],
  ['package change', 'family', '--price 30 --tickets adult=2 --events any --name TEXT'],
  ['package withdraw', 'family'],
  ['clerk add', 'ann', '--pin 4711 --may all --name TEXT'],
  ['clerk change', 'ann', '--pin 4711 --may sell --name TEXT'],
  ['clerk disable', 'ann'],
  ['clerk enable', 'ann'],
  ['site', '', '--time-zone Asia/Tokyo --region JP --name TEXT --no-ticket-line'],
  ['site', '', '--region JP --ticket-line TEXT'],
  ['shift open', '100'],
  ['shift float', '100', '--shift 3'],
  ['shift close', '100', '--shift 3 --checks 1042,1043'],
  ['shift in', '5', '--shift 3 --reason TEXT'],
  ['shift out', '5', '--shift 3 --reason TEXT'],
  ['shift drop', '5', '--shift 3'],
  ['shift take-back', '5', '--shift 3'],
  ['shifts', '3'],
  ['recount', '170', '--shift 3 --checks none --reason TEXT'],
  ['deposit', '2027-02-06 2027-02-07'],
  ['deposits', '3'],
  ['bank', '255', '--shifts 1,2 --bag TEXT'],
  ['bank', '255', '--add 5 --reason TEXT'],
  ['bank take-back', '3', '--reason TEXT'],
  ['bank earlier', '2027-02-06'],
  ['attendance', 'gala'],
  ['show', 'gala', '--all --from 2 --last 3'],
  ['status', '', '--watch'],
  ['trace', '', '--watch --json'],
  ['invite', '', '--no-vote --name TEXT'],
  ['invite cancel'],
  ['invite accept', '', '--without ab12cd,34ef56 --with 78ab90'],
  ['add_kiosk', '4 gate:7404'],
  ['retire', '4'],
  ['change remove', '4'],
  ['change address', '4 gate:7404'],
  ['stolen', '3 4'],
  ['import', '/media/USB DISK', '--code-file /media/code --accept --without ab12cd --with 34ef56,78ab90'],
  ['import', '/media/USB DISK', '--decline'],
  ['write-off', '12-1 gala=3'],
  ['withhold release', '12-1 gala=3-5,7'],
  ['withhold confirm', '12-1'],
  ['recover', 'one gala=3'],
  ['backups', '/media/USB DISK'],
  ['update finish'],
  ['unplug', '3 4'],
  ['plug', '3 4'],
  ['stop'],
  ['exit'],
];
/** Each text as it is typed, and as it must arrive. */
const TEXTS: readonly (readonly [string, string])[] = [
  ...['Ann', 'Ann Lee', "Ann O'Lee", "Gerard 't Hooft", "'t Hooft", "Rock 'n' Roll", 'The "Big One" II', 'A - B', 'x--y', 'C:\\a\\'].map(
    (text) => [text, text] as const,
  ),
  ['"Ann  Lee"', 'Ann  Lee'],
  ['"Ann --id x"', 'Ann --id x'],
  ["'Ann O'Lee --id'", "Ann O'Lee --id"],
  ['"--id"', '--id'],
  ['Ann "--vip" Lee', 'Ann --vip Lee'],
];

const parse = (line: string | readonly string[]) => parseLine(line, VENUE_SETTINGS);

function listOptions([name, , own = '']: (typeof FORMS)[number]): string[] {
  const all = `${own}${changesState(name.split(' ')[0]!) ? ' --id order-7 --timeout 250 --clerk mia' : ''}`.trim();
  return all === '' ? [] : all.split(/ (?=--)/);
}

it('the forms below have every command and every option', () => {
  // `help` ignores further words, and the client reads the arguments of imports: see importArguments.test.ts.
  for (const op of COMMAND_NAMES.filter((name) => name !== 'help' && name !== 'pass-list')) {
    const forms = FORMS.filter(([name]) => name.split(' ')[0] === op);
    expect(forms, op).not.toEqual([]);
    const covered = forms.flatMap(listOptions).map((option) => option.split(' ')[0]);
    const { help = [] } = PARSEABLE_COMMANDS.find((command) => command.op === op)!;
    const usages = help.filter(({ usage }) => !usage.startsWith(`${op} import`));
    expect(covered, op).toEqual(expect.arrayContaining(usages.flatMap(({ usage }) => usage.match(/--[a-z-]+/g) ?? [])));
  }
});

describe.each(FORMS.map((form) => ({ title: form.join(' '), form })))('$title', ({ form }) => {
  const [name, positional = ''] = form;
  const options = listOptions(form);
  const canonical = `${name} ${positional} ${options.join(' ')}`;
  const orders = fc.shuffledSubarray(options, { minLength: options.length });

  it('gives the same request for every order of its options', async () => {
    const expected = parse(canonical);
    expect(expected).toMatchObject({ ok: true, request: options.includes('--id order-7') ? { id: 'order-7' } : {} });
    await fc.assert(
      fc.property(orders, fc.constantFrom(...TEXTS), fc.nat(), fc.boolean(), (order, [typed, text], place, hasEquals) => {
        const parts = order.map((option) => (hasEquals ? option.replace(' ', '=') : option).replace(TEXT, () => typed));
        // The positional words can go anywhere but after a text without quotes, which would take them.
        const index = place % (order.length + 1);
        const isAfterOpenText = order[index - 1]?.endsWith(TEXT) && unquote(typed) === typed;
        parts.splice(isAfterOpenText ? 0 : index, 0, positional);
        const withText = JSON.parse(JSON.stringify(expected).replace(`"${TEXT}"`, () => JSON.stringify(text)));
        expect(parse(`${name} ${parts.join(' ')}`)).toEqual(withText);
      }),
      { numRuns: 50 },
    );
  });

  it('refuses an unknown option at every place, and a value that is missing', () => {
    const words = splitWords(canonical);
    for (let index = 1; index <= words.length; index += 1)
      for (const unknown of ['--vip', '--', '--idd=7', '--constructor']) {
        const line = [...words.slice(0, index), unknown, ...words.slice(index)].join(' ');
        expect(parse(line), line).toMatchObject({ ok: false });
      }
    for (const option of options.filter((other) => other.includes(' '))) {
      const line = [name, positional, option.split(' ')[0], ...options.filter((other) => other !== option)].join(' ');
      expect(parse(line), line).toMatchObject({ ok: false, message: expect.stringContaining('needs a') });
    }
  });
});

it('takes an argument of a shell as it is', () => {
  for (const guest of ['Ann --id x', '--id x', '"Doc" O\'Lee', '"A" and "B"'])
    expect(parse(['buy', '--guest', guest, '2', '--id', 'a'])).toMatchObject({ request: { guest, items: [{ n: 2 }], id: 'a' } });
  expect(parse(['buy', '2', '--guest=--id'])).toMatchObject({ request: { guest: '--id' } });
});

it('takes a path in quotes, and refuses a quote that is not closed', () => {
  expect(parse('backups "/media/A --B"')).toMatchObject({ request: { target: '/media/A --B' } });
  expect(parse('buy 2 --guest "Ann Lee --id a')).toEqual({
    ok: false,
    op: 'buy',
    id: 'a',
    message: 'the quote before "Ann" is not closed',
  });
});

it.each(['-id', '–id', '—id=o4'])('refuses %s in a name', (option) => {
  expect(parseLine(`buy 1 --guest Ann Lee ${option} o4`, null)).toMatchObject({
    ok: false,
    message: expect.stringContaining('two dashes'),
  });
});
