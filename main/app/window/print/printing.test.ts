import { expect, it, onTestFinished, vi } from 'vitest';
import type { KioskView } from '../../../../shared/api/service';
import type { Spooler } from '../../../io/printing';
import { makeSavedQueue } from '../../../io/printing/testing/queue';
import { createSystemDriver, type PrintingDeps, setupPrinting } from './printing';

it('jobs that wait for a printer cost the kiosk no views, and follow it offline', async () => {
  const onlineView = { kiosk: { id: 1 }, kiosks: [], session: {}, connection: 'selling', reserve: null } as unknown as KioskView;
  const view = vi.fn(() => onlineView);
  const subscribe = vi.fn<(listener: (view: KioskView) => void) => void>();
  const printers = vi.fn(async () => []);
  const queue = setupPrinting({
    kiosk: { service: { view, subscribe, sale: () => null }, canPrintOffline: () => false },
    savedQueue: makeSavedQueue([]),
    drivers: {
      system: { spooler: { printers } },
      receipt: { spooler: { printers: async () => [], subscribe() {}, setForeignPrinters() {} } },
    },
    log: expect.unreachable,
  } as unknown as PrintingDeps);
  onTestFinished(() => queue.stop());
  view.mockClear();
  const tickets = Array.from({ length: 50 }, (_, index) => ({ event: 'match', number: index + 1 }));
  await queue.add({ sale: { sale: '2.1' } as never, clerk: 'ann', tickets, printer: 'missing', paper: 'roll80' });
  // Wait for the queue's second round of polling. Each round begins by listing the printers.
  await expect.poll(() => printers.mock.calls.length).toBeGreaterThan(1);
  expect(view).not.toHaveBeenCalled();

  for (const [listener] of subscribe.mock.calls) listener({ ...onlineView, connection: 'cut_off' });
  await expect.poll(() => queue.view().jobs.map(({ reason }) => reason)).toEqual(tickets.map(() => 'no_majority'));
});

it("on Windows, the tests' CUPS server hides the machine's printers", async () => {
  const windowsSpooler = {} as Spooler;
  vi.spyOn(process, 'platform', 'get').mockReturnValue('win32');
  const findSpooler = (server: string | undefined) => {
    vi.stubEnv('CUPS_SERVER', server);
    return createSystemDriver(() => expect.unreachable(), windowsSpooler).spooler;
  };
  expect(findSpooler(undefined)).toBe(windowsSpooler);
  expect((await findSpooler('/nowhere').printers()) ?? []).toEqual([]);
});
