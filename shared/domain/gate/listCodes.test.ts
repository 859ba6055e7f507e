import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { LIST_CODE_PATTERN, learnCardRules, listPossibleCodes, normalizeCode, readsBankCards } from './listCodes';
import { cardRulesSchema } from './lists';

const digits = (length: number) => fc.string({ unit: fc.constantFrom(...'0123456789'), minLength: length, maxLength: length });

it('a number loses its leading zeros, and nothing else changes', () => {
  expect(['0912345678', '000', '0a12', 'Ab+/='].map(normalizeCode)).toEqual(['912345678', '0', '0a12', 'Ab+/=']);
});

describe('a shop’s code', () => {
  const ALFIO_ID = '3f2b8c1e-7a4d-4e0b-9c55-0d6e1f2a3b4c';
  it.each([
    ['pretix', 'x7qk3mw9tzr4ybn2e5hd8acv6fgj3kpu', null],
    ['pretix, signed', `AQk3+/${'aB9'.repeat(64)}==`, null],
    ['Hi.Events', 'A-7KQ2ZXY', null],
    ['alf.io', `${ALFIO_ID}/${'aB+/'.repeat(10)}xyz=`, ALFIO_ID],
    ['Eventbrite', '752327123456789012001', null],
  ])('is found after each prefix, and never by a part or in another case: %s', (_, scan, listed) => {
    const code = listed ?? scan;
    expect(code).toMatch(LIST_CODE_PATTERN);
    for (const prefix of ['', ']Q1', '\\000026', ']Q2\\000026']) expect(listPossibleCodes(['other', prefix + scan], [])).toContain(code);
    const others = [scan.slice(1), scan.slice(0, -1), `x${scan}`, `${scan}1`, scan.toUpperCase(), code.toLowerCase()];
    for (const other of others.filter((text) => text !== scan && text !== code)) expect(listPossibleCodes([other], [])).not.toContain(code);
  });
});

it('finds a hexadecimal code in both cases, and in the same order whichever the reader types', async () => {
  const hexadecimal = fc.oneof(fc.stringMatching(/^[a-f][\da-f]{4,63}$/), fc.stringMatching(/^0[a-f](:[\da-f]{2}){3,9}$/), fc.uuid());
  const property = fc.property(hexadecimal, fc.constantFrom('', ']Q1'), (small, prefix) => {
    const cases = [small, small.toUpperCase()];
    for (const typed of cases) {
      expect(listPossibleCodes([prefix + typed], []).filter((code) => !code.startsWith(']'))).toEqual([...new Set(cases)]);
      for (const listed of cases) expect(learnCardRules([prefix + typed], listed)).toEqual([]);
    }
  });
  await fc.assert(property);
  expect(listPossibleCodes([';1570=04A224B2?'], [{ prefix: ';1570=', field: 1 }])).toContain('04a224b2');
});

describe('a campus’s cards', () => {
  /** What a reader types for a student's number. `serial` is 7 more digits that differ from card to card. */
  const FORMS: Readonly<Record<string, (number: string, serial: string) => string>> = {
    'two tracks': (number, serial) =>
      `%B6397${number}${serial.slice(4)}^CARDHOLDER/UNIVERSITY^2806120?;6397${number}${serial.slice(4)}=2806${serial}?`,
    'the second field': (number, serial) => `;1570=${number}=00=601770000${serial}?`,
    'a leading zero': (number) => `;0${number}=?`,
    ...Object.fromEntries(
      [...'@&#!'].flatMap((sentinel): [string, (number: string, serial: string) => string][] => [
        [`a second track after ${sentinel}`, (number) => `%DOE/J?${sentinel}A${number}?`],
        [`only a track after ${sentinel}`, (number, serial) => `${sentinel}1570=${number}=${serial}?`],
        [`${sentinel} as a check character`, (number) => `%DOE/J?${sentinel};${number}?`],
      ]),
    ),
    'a barcode': (number) => number,
    'a barcode with more digits': (number, serial) => `21${number}${serial.slice(6)}`,
  };
  const student = fc.record({ number: fc.integer({ min: 100_000_000, max: 999_999_999 }).map(String), serial: digits(7) });
  const toBankCards = (pan: string) => [`%B${pan}^DOE/JOHN^2806101?;${pan}=28061010000?`, `;${pan}=28061010000?`];

  it.each(Object.entries(FORMS))('are all read by the rule of one, which admits no stranger: %s', async (_, swipe) => {
    const property = fc.property(student, student, fc.constantFrom('4111', '5500', '6011', '6398'), (teacher, other, issuer) => {
      const card = swipe(teacher.number, teacher.serial);
      // A number such as 111111111 may also be read one digit further left. Trying a second card shows that.
      fc.pre(card.indexOf(teacher.number) === swipe('*'.repeat(9), teacher.serial).indexOf('*'));
      const rules = cardRulesSchema.parse(learnCardRules([card], teacher.number));
      const find = (scan: string) => listPossibleCodes([scan], rules).filter((code) => code !== scan || scan === other.number);

      // So a stranger's card yields only the stranger's number, whatever else is on it.
      expect(find(swipe(other.number, other.serial))).toEqual([other.number]);
      // Every card teaches the same rule, so it holds nothing about any of them.
      expect(rules).toEqual(learnCardRules([swipe('912345678', '7654321')], '912345678'));
      for (const bankCard of toBankCards(`${issuer}${other.number}${other.serial.slice(4)}`))
        expect(find(bankCard)).not.toContain(other.number);
    });
    await fc.assert(property, { numRuns: 200 });
  });

  it('are still read by a rule that takes their only track for a barcode', () => {
    expect(listPossibleCodes(['@A1234567?'], [{ prefix: '', field: 0, part: { start: 2, end: 9, length: 9 } }])).toContain('1234567');
  });

  it('need no rule if the reader types only the number', () => {
    for (const scan of ['912345678', '0912345678', ']C0912345678']) expect(learnCardRules([scan], '912345678')).toEqual([]);
  });

  it('teach nothing if the number is not on the card', () => {
    expect(learnCardRules([';1570=912345678=00?'], '912345679')).toBeNull();
  });

  it('are learned in the layout that has their sentinels', () => {
    const rules = learnCardRules(['ö1570´912345678´00_', ';1570=912345678=00?'], '912345678')!;
    expect(listPossibleCodes([';1570=900000001=00?'], rules)).toContain('900000001');
  });

  it('are read from one track if the other is unreadable', () => {
    const rules = learnCardRules([FORMS['two tracks']!('912345678', '0000012')], '912345678')!;
    expect(listPossibleCodes(['%E?;6397900000001555=28061208303?'], rules)).toContain('900000001');
  });

  it('may have shorter and longer numbers in a field that is padded with zeros', () => {
    const rules = learnCardRules([';0001234567=?'], '1234567')!;
    expect(listPossibleCodes([';0912345678=?'], rules)).toEqual([';0912345678=?', '912345678']);
  });
});

it.each(['%DOE/JANE^912345678?', 'DOE/JANE^912345678'])('keeps the name in %s out of its rule', (card) => {
  const rules = learnCardRules([card], '912345678')!;
  expect(JSON.stringify(rules)).not.toMatch(/D|OE/);
  expect(listPossibleCodes([card.replace('DOE/JANE^912345678', 'ROE/RICHARD^912345679')], rules)).toContain('912345679');
});

it("takes no stranger's card for a student's, whichever card it was taught", () => {
  const read = (card: string, number: string, other: string) => listPossibleCodes([other], learnCardRules([card], number)!).slice(1);
  expect(read(';6397120123456012=2806?', '123456', ';6397129234567012=2806?')).toEqual(['9234567']);
  expect(read(';1570=912345678=00?', '912345678', ';15709999=912345678=00?')).toEqual([]);
  expect(learnCardRules([';4111115000000012=2806?'], '4111115')!.map(readsBankCards)).toEqual([true]);
});

describe('a Codabar card', () => {
  const read = (taught: string, scan: string, number = '7100001') =>
    listPossibleCodes([scan], learnCardRules([taught], number)!).filter((code) => code.toUpperCase() !== scan.toUpperCase());

  it('is read with any start and stop letter, in either case', async () => {
    const [start, stop] = [fc.constantFrom(...'ABCDabcd'), fc.constantFrom(...'ABCDabcdTN*E')];
    const around = fc.constantFrom(['', ''], ['21234', ''], ['00', '7']);
    const property = fc.property(start, stop, start, stop, around, (a, b, c, d, [before, after]) => {
      expect(read(`${a}${before}7100001${after}${b}`, `${c}${before}7100002${after}${d}`)).toEqual(['7100002']);
    });
    await fc.assert(property);
  });

  it.each([
    ['A7100001B', 'X7100002B'],
    ['A7100001B', '97100002B'],
    ['A7100001B', 'B71000029'],
    ['A7100001B', 'B71000021B'],
    ['A212347100001B', 'B299997100002B'],
    ['S7100001B', 'A7100002B'],
    ['A7100001', 'B710000B'],
  ])('%s teaches nothing about %s', (taught, scan) => {
    expect(read(taught, scan)).toEqual([]);
  });

  it('keeps a letter that is part of its number', () => {
    expect(read('A7100001B', 'B7100002B', 'A7100001')).toEqual(['b7100002', 'B7100002']);
  });
});

it('finds no number in what looks like one of our tickets', () => {
  const rules = learnCardRules([`CAMPUS912345678${'X'.repeat(20)}`], '912345678')!;
  expect(listPossibleCodes([`CAMPUS912345679${'Y'.repeat(20)}`], rules)).toContain('912345679');
  expect(listPossibleCodes([`QK3AAA912345679${'Y'.repeat(20)}`], rules)).not.toContain('912345679');
});
