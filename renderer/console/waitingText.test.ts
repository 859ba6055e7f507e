import { expect, it } from 'vitest';
import type { KioskView } from '../../shared/api/service';
import { getWaitingText } from './waitingText';

const kiosks = [
  { id: 4, isConnected: false },
  { id: 5, isConnected: true },
];
const view = { kiosks, site: { currency: 'USD', region: 'US' } } as unknown as KioskView;

it.each(['add_kiosk 4', 'add_kiosk --id a 4', 'change add 4'])('says to start the kiosk that `%s` waits for', (line) => {
  expect(getWaitingText(line, view)).toBe('Waiting for kiosk 4. If it isn’t running, start it first.');
});

it.each(['add_kiosk 5', 'change remove 4', 'retire 4', 'buy 4', 'add_kiosk'])('says nothing of the kind for `%s`', (line) => {
  expect(getWaitingText(line, view)).toBe('…');
});
