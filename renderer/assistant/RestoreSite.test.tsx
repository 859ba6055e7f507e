import { expect, it } from 'vitest';
import { VENUE_SETTINGS } from '../../shared/testing/venue';
import { messages } from '../messages';
import { fill, findAll, kiosk, render, tap } from '../testing';
import { RestoreSite } from './RestoreSite';

it('holds back a quarter of what is left, unless another number is typed', async () => {
  const next = () => tap(findAll('[type=submit]')[0]!);
  const events = ['match', 'gala'].map((id) => ({ id, name: id, capacity: 100, sold: 20, remaining: 80 }));
  const checks = { fingerprint: null, chain: [], uncertain: null, isDamaged: false, later: null, uncompared: 0 };
  await render(<RestoreSite template={null} onBack={() => {}} onJoin={() => {}} onDone={() => {}} />, {
    findBackups: [{ path: '/stick/kiosk-3', name: 'kiosk-3', drive: 'stick', at: null, isEncrypted: false }],
    inspectBackup: { ...VENUE_SETTINGS, ...checks, site: 'campus', uid: 'a', at: 0, sales: 9, events },
  });
  await tap(/kiosk-3/, messages.assistant.trusted);
  await next();
  await fill(/gala/, '7');
  await next();
  await next();
  expect(kiosk.calls('restoreSite')[0]?.unseen).toEqual([
    { event: 'match', n: 20 },
    { event: 'gala', n: 7 },
  ]);
});
