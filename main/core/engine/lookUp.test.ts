import { expect, it } from 'vitest';
import { applyOne, bootstrapSite, event } from '../tickets/fixtures';
import { lookUp } from './lookUp';
import { fakeLookUps } from './testing/lookUps';
import { buyCommand, EscrowRig } from './testing/rig';

it('follows a sale from the reserve through all four states, and keeps its offline sale once it is decided', () => {
  const rig = new EscrowRig();
  const look = () => lookUp('a', rig.office.shop, rig.escrow.ledger, rig.requests.get('a') ?? null);
  rig.replica.isElecting = true;
  rig.wait(0);
  expect(look().state).toBe('unknown');
  rig.propose(buyCommand('a'));
  expect(look()).toMatchObject({ state: 'pending', pending: { phase: 'queued', isInFlight: false } });
  rig.requests.onInFlight('a');
  expect(look()).toMatchObject({ state: 'pending', pending: { phase: 'sent', isInFlight: true } });
  rig.replica.isElecting = false;
  rig.wait(500);
  expect(look()).toMatchObject({ state: 'served-offline', pending: { phase: 'in-doubt' }, offline: { sale: { gaveUp: true } } });
  rig.sync();
  expect(look()).toMatchObject({ state: 'served-offline', pending: null });
  // The kiosk borrows its next reserve and closes this one before it reports the sale.
  rig.connect();
  rig.apply();
  rig.wait(100);
  rig.sync();
  rig.apply();
  expect(look()).toMatchObject({ state: 'decided', offline: { sale: { requestId: 'a' } }, decision: { sale: { requestId: 'a' } } });
});

it('takes a refusal, and a request that was cancelled first, as decided', () => {
  const shop = bootstrapSite(event('match', 1));
  applyOne(shop, buyCommand('too-many', 2));
  applyOne(shop, { op: 'cancel', target: 'late' });
  expect(['too-many', 'late'].map(fakeLookUps(shop).lookUp)).toMatchObject([
    { state: 'decided', decision: { sale: null, stored: { result: { ok: false } } } },
    { state: 'decided', decision: { sale: { status: 'never' }, stored: null } },
  ]);
});
