import { expect, it, vi } from 'vitest';
import { GOOD_REPORT } from '../../../shared/testing/kioskReport';
import { KioskReports } from './kioskReports';

function createReports() {
  const send = vi.fn();
  const onChange = vi.fn();
  return { reports: new KioskReports({ self: 1, linkedKiosks: () => [2, 3], send, onChange }), send, onChange };
}

const MESSAGE = { t: 'report', report: GOOD_REPORT } as const;

it('sends its report to all kiosks after a change, and to each new link', () => {
  const { reports, send, onChange } = createReports();
  reports.onConnected(2);
  expect(send).not.toHaveBeenCalled();
  reports.announce(GOOD_REPORT);
  reports.announce(structuredClone(GOOD_REPORT));
  reports.onConnected(4);
  expect(send.mock.calls).toEqual([2, 3, 4].map((kiosk) => [kiosk, MESSAGE]));
  expect(onChange).toHaveBeenCalledTimes(1);
  expect(reports.get(1)).toEqual(GOOD_REPORT);
});

it('keeps the latest report of each other kiosk', () => {
  const { reports, onChange } = createReports();
  expect(reports.onMessage(2, { t: 'log-request', fromSlot: 1, bytes: 1_000 })).toBe(false);
  expect([reports.onMessage(2, MESSAGE), reports.onMessage(2, MESSAGE)]).toEqual([true, true]);
  expect(onChange).toHaveBeenCalledTimes(1);
  reports.onMessage(2, { t: 'report', report: { ...GOOD_REPORT, disk: 'silent' } });
  expect([reports.get(2)?.disk, reports.get(3)]).toEqual(['silent', null]);
  expect(onChange).toHaveBeenCalledTimes(2);
});

it('keeps incidents out of the reports that every clerk sees, and lists only those of the given kiosks', () => {
  const { reports } = createReports();
  const incidents = { rows: [], marks: [{ at: 1, serial: 7 }] };
  for (const kiosk of [2, 99]) reports.onMessage(kiosk, { t: 'report', report: { ...GOOD_REPORT, incidents } });
  expect(reports.get(2)).toEqual(GOOD_REPORT);
  expect([...reports.listIncidents([2, 3])]).toEqual([[2, incidents]]);
});
