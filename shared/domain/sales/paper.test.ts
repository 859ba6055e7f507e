import { expect, it } from 'vitest';
import { guessRegion } from '../site/region';
import { chooseSheetSize } from './paper';

it.each([
  ['America/Los_Angeles', 'USD', 'letter'],
  ['US/Pacific', 'USD', 'letter'],
  ['America/Indiana/Indianapolis', 'USD', 'letter'],
  ['America/Montreal', 'CAD', 'letter'],
  ['America/Mexico_City', 'MXN', 'letter'],
  ['Asia/Manila', 'PHP', 'letter'],
  ['America/Guayaquil', 'USD', 'a4'],
  ['America/Sao_Paulo', 'BRL', 'a4'],
  ['Europe/Berlin', 'USD', 'a4'],
  ['UTC', 'USD', 'letter'],
  ['Etc/GMT+5', 'CAD', 'letter'],
  ['UTC', 'EUR', 'a4'],
])('a site in %s that charges %s prints on %s', (timeZone, currency, sheet) => {
  expect(chooseSheetSize({ region: guessRegion({ timeZone, currency }) })).toBe(sheet);
});
