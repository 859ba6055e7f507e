import { expect, it } from 'vitest';
import type { KioskView } from '../../shared/api/service';
import { describeConnection, isAboutToSignIn, nameConnection } from './connectionText';

const waiting = (kind: string) => ({ connection: 'waiting', notSellingCause: { kind } });
const signIn = (permission: string) => ({ session: { state: 'signed_in', clerk: { permissions: [permission] } } });
const OFFLINE = { reserve: { alone: true, unreported: [] } };

it.each([
  ['Selling: 3 of 3 kiosks · kiosk 2 leads', {}],
  ['Selling: 2 of 3 kiosks', { reachableMemberCount: 2, leader: null }],
  ['Electing a leader: 2 of 3 kiosks', { ...waiting('electing'), reachableMemberCount: 2 }],
  ['Waiting for answers: 3 of 3 kiosks · kiosk 2 leads', waiting('stalled')],
  ['Catching up: 3 of 3 kiosks · kiosk 2 leads', waiting('fetching')],
  ['Waiting for others: 2 of 4 kiosks · no leader', { ...waiting('no_majority'), reachableMemberCount: 2, memberCount: 4 }],
  ['Cut off: 1 of 3 kiosks · no leader', { ...waiting('no_majority'), ...OFFLINE, reachableMemberCount: 1, leader: null }],
  ['Cut off: reconnecting', { ...waiting('electing'), ...OFFLINE }],
  ['Cut off: answers come too late', { ...waiting('stalled'), ...OFFLINE }],
  ['Selling: 3 of 3 kiosks', signIn('sell')],
  ['Waiting for others: 3 of 3 kiosks', { ...waiting('electing'), ...signIn('sell') }],
  ['Cut off: 1 of 3 kiosks', { ...waiting('no_majority'), ...OFFLINE, reachableMemberCount: 1, ...signIn('sell') }],
])('the header says "%s"', (text, fields) => {
  const view = {
    connection: 'selling',
    notSellingCause: null,
    reachableMemberCount: 3,
    memberCount: 3,
    leader: 2,
    ...signIn('kiosks'),
    ...fields,
  } as unknown as KioskView;
  expect(`${nameConnection(view)}: ${describeConnection(view)}`).toBe(text);
});

it('hides the PIN pad of the demo only while its own sign-in can succeed', () => {
  const session = { state: 'signed_out', isSigningIn: true };
  const check = (fields: object) => isAboutToSignIn({ session, connection: 'selling', role: 'learner', problem: null, ...fields } as never);
  const calm = [{}, { connection: 'waiting' }, { connection: 'starting', session: { ...session, state: 'set_up' } }];
  const others = [
    { session: { state: 'signed_out' } },
    { session: { ...session, state: 'signed_in' } },
    { session: { ...session, state: 'set_up' }, role: 'founding' },
    { connection: 'cut_off' },
    { role: 'removed' },
    { problem: 'the disk is full' },
  ];
  expect([...calm, ...others].filter(check)).toEqual(calm);
});
