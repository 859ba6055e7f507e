import type { KioskReport } from '../api/kioskReport';

/** The report of a kiosk without any fault. */
export const GOOD_REPORT: KioskReport = {
  version: '1.9.0',
  awaitsRestart: false,
  isSelling: true,
  hasHistory: true,
  clockOffMs: 0,
  isClockInDoubt: false,
  timeZoneMismatch: null,
  disk: 50_000,
  failure: null,
  printer: { label: 'Office', state: 'ready' },
  expectsReserve: false,
  unreported: 0,
  lists: [],
  backup: null,
};
