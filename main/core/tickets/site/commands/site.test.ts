import { expect, it } from 'vitest';
import { commandSchema } from '../../../../../shared/commands';
import { applyOne, bootstrap, bootstrapSite, event } from '../../fixtures';
import { commandFingerprint } from '../../index';
import { ShopState } from '../../shopState';

const toCommand = (fields: object) =>
  commandSchema.parse({ op: 'site', requestId: 'r', kiosk: 1, clerk: 'operator', issued: 1, at: 0, ...fields });

it('the line on tickets outlasts other changes and a snapshot, until an empty one replaces it', () => {
  const shop = bootstrapSite(event('match', 10));
  applyOne(shop, { op: 'site', ticketLine: 'No refunds' });
  applyOne(shop, { op: 'site', place: 'Hall' });
  const restored = new ShopState(shop.snapshot());
  expect(restored.venueSettings).toMatchObject({ place: 'Hall', ticketLine: 'No refunds' });
  expect(restored.snapshot()).toEqual(shop.snapshot());
  applyOne(restored, { op: 'site', ticketLine: '' });
  expect(restored.venueSettings).toMatchObject({ place: 'Hall', ticketLine: '' });
});

it('a line waits for command version 5, and a command without one keeps its fingerprint', () => {
  const shop = new ShopState();
  shop.apply(1, { ...bootstrap(event('match', 10)), version: 4 });
  const commands = [{ place: 'Hall' }, { ticketLine: '' }, { ticketLine: 'No refunds' }].map(toCommand);
  expect(commands.map((command) => shop.requiresNewerVersion(command))).toEqual([false, true, true]);
  expect(commands.map(commandFingerprint)).toEqual([
    '["site","Hall",null,null]',
    '["site",null,null,null,""]',
    '["site",null,null,null,"No refunds"]',
  ]);
});
