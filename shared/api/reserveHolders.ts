import type { KioskView } from './service';

/** Whether another kiosk has an open reserve and can't be reached, so that it might be selling offline. */
export function isHolderAway(view: KioskView, kiosk: number): boolean {
  const hasOpenReserve = view.reserves.some((reserve) => reserve.kiosk === kiosk && reserve.state === 'open');
  return hasOpenReserve && !view.kiosks.some(({ id, commitIndex }) => id === kiosk && commitIndex !== null);
}
