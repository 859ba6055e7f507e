// @slow: it needs system tools.

import { beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { skipAllBecause } from '../../../shared/testing/skip';
import { Budget } from '../../lib/budget';
import { CupsSpooler } from './cups';
import { type Drivers, printPage } from './drivers';
import * as ipp from './ipp';
import { PAGE_TIME_MAX_MS } from './printers';
import { layOutTestPage } from './singlePages';
import type { SpooledState } from './spooler';
import { cupsSkipReason, TestCupsServer } from './testing/cups';

const skipReason = cupsSkipReason();
const PAGE = { size: { widthMm: 72, heightMm: 90 }, document: Buffer.from('%PDF') };

describe('a real CUPS', () => {
  skipAllBecause(skipReason);
  let cups: TestCupsServer;
  const spooler = new CupsSpooler();
  let jobCount = 0;

  beforeAll(async () => {
    if (skipReason !== null) return;
    cups = await TestCupsServer.start();
    return () => cups.stop();
  });
  beforeEach(async () => {
    vi.stubEnv('CUPS_SERVER', cups.socket);
    await cups.setMode('ok');
    await cups.enablePrinter('front');
    await vi.waitFor(async () => expect((await findPrinter('front'))?.state).toBe('ready'), WAIT);
  });

  const WAIT = { timeout: 20_000, interval: 50 };

  async function findPrinter(name: string) {
    return (await spooler.printers())?.find((view) => view.name === name);
  }

  async function submit(): Promise<string> {
    jobCount += 1;
    const name = `test-${jobCount}`;
    expect(await spooler.submit({ name, printer: 'front', ...PAGE })).toEqual({ kind: 'accepted' });
    return name;
  }

  async function waitForJobState(name: string, state: SpooledState): Promise<void> {
    await vi.waitFor(async () => expect((await spooler.find('front', [name]))?.get(name)).toEqual(state), WAIT);
  }

  it('lists printers by name, with the default one', async () => {
    expect(await spooler.printers()).toEqual([
      { name: 'back', label: 'The back printer', isDefault: false, state: 'ready', detail: null, paper: 'roll80' },
      { name: 'front', label: 'The front printer', isDefault: true, state: 'ready', detail: null, paper: 'roll80' },
    ]);
  });

  it.each([
    [['Letter', 612, 792], 'sheet', 'letter'],
    [['A4', 595, 842], 'sheet', 'a4'],
    [['RP72x297', 204, 842], 'roll80', undefined],
    [['X58MM', 164, 842], 'roll58', undefined],
    [['X48MMY210MM', 136, 595], 'roll58', undefined],
    [['w288h432', 288, 432], undefined, undefined],
    [null, undefined, undefined],
  ] as const)('takes the default paper %j for %s', async (ppdPaper, paper, sheet) => {
    await cups.addPrinter('new', ppdPaper);
    const printer = await findPrinter('new');
    await cups.removePrinter('new');
    expect([printer!.paper, printer!.sheet]).toEqual([paper, sheet]);
  });

  it('refuses a job for an unknown printer, with a reason', async () => {
    expect(await spooler.submit({ name: 'x', printer: 'gone', size: { widthMm: 210, heightMm: 297 }, document: PAGE.document })).toEqual({
      kind: 'refused',
      // Expect a message from CUPS, which contains spaces, rather than the bare status code that is used as a fallback.
      detail: expect.stringContaining(' '),
    });
  });

  it('cancels a job by its name', async () => {
    await cups.setMode('paper');
    const name = await submit();
    await waitForJobState(name, { state: 'printing' });
    await spooler.cancel('front', name);
    await waitForJobState(name, { state: 'failed', reason: 'cancelled', detail: null });
  });

  it.each([
    ['media-jam-error', 'faulty'],
    ['toner-empty', 'faulty'],
    ['cups-missing-filter-warning', 'faulty'],
    ['cups-remote-stopped', 'stopped'],
    ['hold-new-jobs', 'stopped'],
    ['fuser-over-temp-warning', 'untold'],
    ['media-low-report,toner-low-warning,cups-waiting-for-job-completed', 'paper_low'],
  ] as const)('calls a printer with the reason %s %s', async (reason, state) => {
    await cups.setMode(`state ${reason}`);
    const name = await submit();
    await vi.waitFor(async () => expect((await findPrinter('front'))?.state).toBe(state), WAIT);
    await cups.setMode('ok');
    await waitForJobState(name, { state: 'done' });
  });

  it('does not call a stopped job failed if it has ended just before it is cancelled', async () => {
    await cups.setMode('filter');
    const name = await submit();
    await vi.waitFor(async () => expect(await cups.admin('lpstat', '-l', '-o')).toContain('job-completed-with-errors'), WAIT);
    await cups.setMode('ok');
    const { sendRequest } = ipp;
    vi.spyOn(ipp, 'sendRequest').mockImplementation(async (operation, target, attributes) => {
      if (operation === 'Cancel-Job') {
        await cups.admin('lp', '-i', String(attributes['job-id']), '-H', 'restart');
        await vi.waitFor(async () => expect(await cups.admin('lpstat', '-o')).toBe(''), WAIT);
      }
      return sendRequest(operation, target, attributes);
    });
    for (const state of ['submitted', 'done']) expect((await spooler.find('front', [name]))?.get(name)).toEqual({ state });
  });

  it('reports a page outside the queue, such as the test page, only once it is finished, and leaves none behind', async () => {
    const drivers = { system: { spooler, render: async () => PAGE.document } } as unknown as Drivers;
    const print = () => printPage(drivers, 'front', layOutTestPage('en'), { paper: 'roll80', sheet: 'a4', language: 'en' });
    await print();
    await cups.setMode('filter');
    await expect(print()).rejects.toThrow(/refused the page: (Filter failed|the driver is broken)/);
    await cups.setMode('paper');
    const waiting = print();
    await vi.waitFor(async () => expect((await findPrinter('front'))?.state).toBe('out_of_paper'), WAIT);
    // The budget for parsing outlives the test, so it must not see this clock.
    for (const method of ['balance', 'spend'] as const) vi.spyOn(Budget.prototype, method).mockReturnValue(0);
    vi.spyOn(performance, 'now').mockReturnValue(performance.now() + PAGE_TIME_MAX_MS);
    await expect(waiting).rejects.toThrow('is not ready');
    await cups.admin('cupsdisable', 'front');
    await expect(print()).rejects.toThrow('is not ready');
    await vi.waitFor(async () => expect(await cups.admin('lpstat', '-o')).toBe(''), WAIT);
  });

  it('does not answer when it is dead, and may have forgotten a job after a restart', async () => {
    await cups.kill();
    expect(await spooler.printers()).toBeNull();
    expect(await spooler.find('front', ['test-1'])).toBeNull();
    expect(await spooler.submit({ name: 'late', printer: 'front', ...PAGE })).toMatchObject({ kind: 'refused' });
    await cups.run();
    await vi.waitFor(async () => expect(await findPrinter('front')).toBeDefined(), WAIT);
    expect(await spooler.find('front', ['late'])).toEqual(new Map());
  });
});
