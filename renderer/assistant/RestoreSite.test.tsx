import { expect, it } from 'vitest';
import { VENUE_SETTINGS } from '../../shared/testing/venue';
import { messages } from '../messages';
import { fill, findAll, kiosk, render, tap, textOf } from '../testing';
import { RestoreSite } from './RestoreSite';

it('freezes a quarter of what is left, unless another number is typed', async () => {
  const next = () => tap(findAll('[type=submit]')[0]!);
  const events = ['match', 'gala'].map((id) => ({ id, name: id, capacity: 100, sold: 20, remaining: 80, free: 80, margin: 30 }));
  const checks = { fingerprint: null, chain: [], uncertain: null, isDamaged: false, later: null, uncompared: 0 };
  const others = [{ kiosk: 2, name: 'two.backup', sales: 3, isTaken: true }];
  await render(<RestoreSite template={null} onBack={() => {}} onJoin={() => {}} onDone={() => {}} />, {
    findBackups: [{ path: '/stick/kiosk-3', name: 'kiosk-3', drive: 'stick', at: null, isEncrypted: false }],
    inspectBackup: { ...VENUE_SETTINGS, ...checks, site: 'campus', uid: 'a', at: 0, sales: 9, events, others },
  });
  await tap(/kiosk-3/, messages.assistant.trusted);
  expect(textOf()).toContain('The offline work of kiosk 2 is restored too, from two.backup. Sales: 3.');
  await next();
  await fill(/gala/, '7');
  expect(textOf()).toContain('Frozen in all: 87.');
  await next();
  await next();
  expect(kiosk.calls('restoreSite')[0]?.unseen).toEqual([
    { event: 'match', n: 20 },
    { event: 'gala', n: 7 },
  ]);
});
