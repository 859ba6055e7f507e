import type { KioskId } from '../../../shared/ballot';

/**
 * Returns the screen on which a demo window opens. Kiosk 3 leads first (scripts/start/demo.mjs), and only a leader sees all the votes.
 * Kiosk 2 shows a follower's view, and the election when the leader has crashed.
 */
export function getFirstDemoScreen(kiosk: KioskId): 'sell' | 'protocol' {
  return kiosk === 2 || kiosk === 3 ? 'protocol' : 'sell';
}
