import { expect, it } from 'vitest';
import { AWAY, createSite, type Differences } from './fixtures';
import { listStranded } from './members';

const PAIRED = { enrolment: { by: 1, clerk: null, at: null } };
const LAPTOP = { ...PAIRED, ...AWAY, membership: 'none' } as const;

it.each<[string, Differences[], number[]]>([
  ['absent kiosks that are older than every other voter', [{}, LAPTOP, LAPTOP, PAIRED, LAPTOP], [2, 3]],
  ['none that is on', [{}, { ...PAIRED, membership: 'learner' }, PAIRED], []],
  ['none that is retired', [{}, { ...LAPTOP, key: 'retired' }, PAIRED], []],
  ['none while an older voter remains', [{}, PAIRED, LAPTOP, PAIRED], []],
  ['one whose older voter is off, and may stay off', [{}, AWAY, LAPTOP, PAIRED], [3]],
  ['one whose older voter is stolen', [{}, { ...PAIRED, key: 'stolen' }, LAPTOP, PAIRED], [3]],
  ['none while a voter of the site file remains', [{}, { ...LAPTOP, enrolment: null }, {}], []],
  ['none if no voter would remain', [{}, LAPTOP], []],
])('retiring kiosk 1 names %s', (_, kiosks, stranded) => {
  expect(listStranded(createSite(kiosks).kiosks, 1)).toEqual(stranded);
});
