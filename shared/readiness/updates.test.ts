import { expect, it } from 'vitest';
import { AWAY, createSite } from './fixtures';
import { listKiosksNotUpdated, listKiosksOff } from './updates';

it('lets an update be finished while a kiosk without a vote is off, but not while it runs the old version', () => {
  const old = { report: { version: '1.8.0' } };
  const { kiosks } = createSite([{}, AWAY, old, { ...old, membership: 'learner' }, { ...old, ...AWAY, membership: 'none' }]);
  expect(listKiosksNotUpdated({ kiosks, appVersion: '1.9.0' })).toEqual([2, 3, 4]);
  expect(listKiosksOff({ kiosks })).toEqual([5]);
});
