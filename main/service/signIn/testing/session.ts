import { scryptSync } from 'node:crypto';
import type { PinHash } from '../../../../shared/domain/clerks/clerks';
import { isTrivialPin } from '../../../../shared/domain/clerks/trivialPin';
import type { ShopState } from '../../../core/tickets';
import { PinGuard } from '../pinGuard';
import { ClerkSession, type ClerkSessionDeps } from '../session';

/** Hashes a PIN at the lowest cost that the log allows, so that verifying it takes a sixteenth of the usual time. */
export function hashTestPin(pin: string): PinHash {
  const [cost, salt] = [10, Buffer.alloc(16)];
  return {
    cost,
    salt: salt.toString('hex'),
    key: scryptSync(pin, salt, 32, { N: 2 ** cost }).toString('hex'),
    ...(isTrivialPin(pin) ? { isTrivial: true } : {}),
  };
}

/** Returns a guard that saves nothing. */
export function createPinGuard(now: () => number, onWrongPin = async (_clerk: string) => {}): PinGuard {
  return new PinGuard({ file: { saved: null, save: async () => {} }, now, onWrongPin });
}

/** Returns the session of kiosk 1. By default the kiosk reaches a majority, and its clock stands still. */
export function createSession(shop: ShopState, overrides: Partial<ClerkSessionDeps> = {}): ClerkSession {
  return new ClerkSession({
    isDemo: false,
    engine: { shop, siteTime: shop.now, isTimeInDoubt: false, findOpenShift: () => shop.shifts.findOpen(1) },
    findPendingCommand: () => null,
    driver: { confirm: async () => true },
    pins: createPinGuard(() => 0),
    pinReset: { findPendingPin: () => undefined },
    recentClerksFile: { saved: null, save: async () => {} },
    feed: { scheduleUrgentUpdate: () => {} },
    ...overrides,
  });
}
