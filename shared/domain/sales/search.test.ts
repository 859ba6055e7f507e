import { expect, it } from 'vitest';
import { hasWholeWords, matchesSearch, prepareSearch, searchByName, spellRow } from './search';

it.each([
  ['José García', ' garcia JOSE ', true],
  ['Jose Garcia', 'garcí', true],
  ['Müller', 'muller', true],
  ['Müller', 'mueller', true],
  ['Mueller', 'Müller', true],
  ['Mary Jane Smith', 'smith,mary-jane', true],
  ['Mary-Jane Smith', 'jane mary', true],
  ['Mary Smith', 'mary-jane', false],
  ['Shift 1, kiosk 2', '1-2', false],
  ['O’Brien', "o'brien", true],
  ['Łukasz Strauß', 'lukasz strauss', true],
  ['王伟', '王', true],
  ['王伟', '李', false],
  ['De La Roca', 'delaroca', true],
  ['De La Roca', 'Dela Roca', true],
  ['De La Roca', 'delar', true],
  ['Delaroca', 'de la roca', true],
  ['Taʻufo', 'taufo', true],
  ['Taufo', 'Taʻufo', true],
  ["Ta'ufo", 'Taʼufo', true],
  ['O´Brien', 'obrien', true],
  ['Mül\u00adler', 'muller', true],
  ['Johnson', 'son', true],
  ['Joan Nash', 'ann', false],
  ['Check 1091', '9-1', false],
  ['Smith (Bo)', '(bo) [smith*', true],
  ['Smith', '', true],
  ['Ann Smith', 'bob smith', false],
])('in "%s", a search for "%s" is %s', (text, search, isFound) => {
  expect(matchesSearch({ names: [text] }, search)).toBe(isFound);
});

it.each([
  ['Men’s Soccer', 'mens soc', true],
  ['Women’s Soccer', "men's", false],
  ['Hold for De La Roca', 'delaroca', true],
  ['sale 12-1', 'Sale 12.1', true],
  ['sale 12-1-k3f', '12-1-K3F', true],
  ['sale 12-1', '12', false],
  ['check 001042', '#1042', true],
  ['$1,200.00', '$1200', true],
  ['$45.00', '45 $', true],
  ['$145.00', '$45', false],
])('in the text "%s", a search for "%s" is %s', (text, search, isFound) => {
  expect(prepareSearch(search, { currency: 'USD', region: 'US' }).matches(spellRow({ texts: [text] }))).toBe(isFound);
});

it('joins no words across two fields', () => {
  expect(matchesSearch({ names: ['Ann', 'Adams'] }, 'anna')).toBe(false);
});

it('prefers the names that begin as typed', () => {
  const search = (text: string) => searchByName(['Ann', 'Joann', 'Bo'], text, String);
  expect(['an', 'nn', 'x', ' '].map(search)).toEqual([['Ann'], ['Ann', 'Joann'], [], ['Ann', 'Joann', 'Bo']]);
});

it.each([
  ['Rosa De La Roca', 'delaroca rosa', true],
  ['Delaroca', 'De La Roca', true],
  ['Müller', 'mueller', true],
  ['Joann Leeds', 'ann lee', false],
  ['Ann Lee-Smith', 'ann lee', false],
  ['Ann Lee', '?', false],
])('"%s" has the whole words "%s": %s', (name, search, isFound) => {
  expect(hasWholeWords(name, search)).toBe(isFound);
});
