// @slow: it needs system tools.

import { EventEmitter, once } from 'node:events';
import { cp, readdir, readFile, rename, rm, stat, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { afterEach, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import type { PrinterState, PrintJob } from '../../../shared/api/printing';
import type { Paper } from '../../../shared/domain/sales/paper';
import { tempPath } from '../../../shared/testing/folder';
import { expectMode } from '../../../shared/testing/platform';
import { skipAllBecause } from '../../../shared/testing/skip';
import { Budget } from '../../lib/budget';
import { CupsSpooler } from './cups';
import type { QueueDeps } from './deps';
import { PAGE_TIME_MAX_MS } from './printers';
import type { PrintQueue } from './queue';
import type { Spooler, SubmitResult } from './spooler';
import { PrintQueueStore } from './store';
import { cupsSkipReason, type PrinterMode, TestCupsServer } from './testing/cups';
import { FakeLog } from './testing/fakeLog';
import { makeJob } from './testing/job';
import { EMPTY_SPOOLER, makeSavedQueue, startQueue } from './testing/queue';

const WAIT = { timeout: 30_000, interval: 20 };
const skipReason = cupsSkipReason();
const loadQueue = (dataFolder: string) => new PrintQueueStore(path.join(dataFolder, 'printing'), () => undefined).load();

let log: FakeLog;
let queue: PrintQueue;
afterEach(() => queue?.stop());

/** Makes a page of plain text. The tests' CUPS passes it on unchanged, although it is declared as a PDF. */
const toPrintout = (text: string) => ({ document: Buffer.from(text), size: { widthMm: 72, heightMm: 90 } });

/** Starts the queue from the test's folder. */
async function openQueue(deps: Partial<QueueDeps>): Promise<void> {
  queue = startQueue(log, { savedQueue: await loadQueue(tempPath()), ticketFolder: tempPath('tickets'), log: () => undefined, ...deps });
}

/** Makes the queue's timers run many times as fast. It is not for tests with CUPS, whose responses would time out. */
function speedUpClock(): void {
  const timer = setInterval(() => vi.isFakeTimers() && vi.advanceTimersByTime(50), 2);
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  onTestFinished(() => clearInterval(timer));
}

function add(printer: string | null = 'front', numbers?: readonly number[]) {
  const tickets = numbers?.map((number) => ({ event: 'match', number }));
  return queue.add({ sale: log.sale, clerk: 'ann', tickets, printer, paper: 'roll80' });
}

const jobs = () => queue.view().jobs;
const states = () => jobs().map(({ state }) => state);
const waitForStates = (...expectedStates: PrintJob['state'][]) => vi.waitFor(() => expect(states()).toEqual(expectedStates), WAIT);
const waitForPrinter = (printer: string, state: PrinterState, fields = {}) =>
  vi.waitFor(() => expect(queue.view().printers.find(({ name }) => name === printer)).toMatchObject({ state, ...fields }), WAIT);
const describeTickets = ({ tickets }: PrintJob) => tickets.map(({ number, copy }) => `ticket ${number} copy ${copy}`).join(' ');
const renderTickets = async (job: PrintJob) => toPrintout(describeTickets(job));

it('leaves no timer running when it is stopped while a spooler hangs', async () => {
  vi.useFakeTimers();
  const hangingQueue = startQueue(new FakeLog(1), { spooler: { ...EMPTY_SPOOLER, printers: () => new Promise(() => {}) } });
  await vi.advanceTimersByTimeAsync(100);
  void hangingQueue.stop();
  expect(vi.getTimerCount()).toBe(0);
});

describe('a long print queue', () => {
  it('looks up a few sales in each round, and all of them in turn', async () => {
    const jobs = Array.from({ length: 500 }, (_, index) => ({ ...makeJob(1), id: `job-${index}`, sale: `${index + 1}.1` }));
    const rounds: string[][] = [];
    const printers = async () => {
      rounds.push([]);
      queue.wake();
      return [];
    };
    const sale = (id: string) => {
      rounds.at(-1)!.push(id);
      return null;
    };
    queue = startQueue(new FakeLog(1), { savedQueue: makeSavedQueue(jobs), spooler: { ...EMPTY_SPOOLER, printers }, findSale: sale });
    await vi.waitFor(() => expect(new Set(rounds.flat()).size).toBe(500), WAIT);
    expect(Math.max(...rounds.map(({ length }) => length))).toBe(50);
  });

  it.each([false, true])('does the same work for an order, however many jobs are waiting (offline: %s)', async (offline) => {
    const measure = async (backlogSize: number) => {
      let reads = 0;
      const countReads = <T extends object>(job: T) => new Proxy(job, { get: (...args) => ++reads && Reflect.get(...args) });
      const jobs = Array.from({ length: backlogSize }, (_, index) => ({ ...makeJob(1), sale: `${index}.2`, state: 'unknown' as const }));
      const printers = vi.fn(async () => []);
      log = new FakeLog(1);
      queue = startQueue(log, {
        savedQueue: makeSavedQueue(jobs.map(countReads)),
        spooler: { ...EMPTY_SPOOLER, printers },
        findSale: () => (++reads ? log.sale : null),
        isOffline: () => offline,
      });
      const add = (id: string) => queue.add({ sale: { ...log.sale, sale: id }, clerk: 'ann', printer: 'front', paper: 'roll80' });
      await Promise.all(jobs.map((_, index) => add(`${index}.3`)));
      await vi.waitFor(() => expect(printers.mock.calls.length).toBeGreaterThan(2), WAIT);
      await queue.stop();
      reads = 0;
      await add('1.1');
      // The queue has been stopped, so no round runs except the one that is started here.
      // biome-ignore lint/complexity/useLiteralKeys: the method is private
      await queue['runRound'](queue['lanes'][0]!);
      const { jobs: listedJobs, ...counts } = queue.view();
      const blockedSaleCount = offline ? backlogSize + 1 : 0;
      expect(counts).toMatchObject({ awaitingDecisionCount: backlogSize, inProgressCount: backlogSize + 1, blockedSaleCount });
      expect(listedJobs.at(-1)!.sale).toBe('1.1');
      return { reads, listed: listedJobs.length };
    };
    expect(await measure(900)).toEqual(await measure(300));
  });
});

describe('the print queue of a kiosk that is cut off', () => {
  let ledger: FakeLog;
  let offline: boolean;
  /** The kiosk goes offline during the first request with this `op`. */
  let disconnectOnOp: string | null;
  let canRender: boolean;
  const add = ({ sale }: FakeLog) => queue.add({ sale, clerk: 'ann', printer: null, paper: 'roll80' });
  const waitUntilPrinted = (fakeLog: FakeLog) =>
    vi.waitFor(() => expect(fakeLog.item).toMatchObject({ printed: [1], confirmed: [true] }), WAIT);
  beforeEach(async () => {
    speedUpClock();
    [log, ledger, offline, disconnectOnOp, canRender] = [new FakeLog(1), new FakeLog(1), false, null, true];
    ledger.sale = { ...ledger.sale, sale: '5.1001', unreported: true };
    const logFor = (sale: string) => (sale === ledger.sale.sale ? ledger : log);
    await openQueue({
      findSale: (id) => logFor(id).sale,
      isOffline: () => offline,
      canPrintOffline: (sale) => logFor(sale) === ledger,
      execute: (request) => {
        offline ||= request.op === disconnectOnOp;
        if (offline && logFor(request.sale) === log) log.refusals.push(request.op === 'print' ? 'timeout' : 'no_majority');
        return logFor(request.sale).execute(request);
      },
      render: async (_, sale) => (canRender || 'unreported' in sale ? toPrintout('ticket') : Promise.reject(new Error('no page'))),
    });
  });

  /** Checks that a sale made offline is printed without any request to the replicated log, and then restores the network. */
  async function sellOffline() {
    await vi.waitFor(() => expect(offline).toBe(true), WAIT);
    const requestCount = log.requests.length;
    await add(ledger);
    await waitUntilPrinted(ledger);
    expect(log.requests).toHaveLength(requestCount);
    [offline, disconnectOnOp] = [false, null];
    queue.wake();
  }

  it('prints a report once, past a sale that waits, without any request to the log', async () => {
    offline = true;
    await add(log);
    const addReport = () => queue.addReport({ shift: 3, z: null }, { label: '', header: [], body: [] }, 'ann');
    const results = await Promise.allSettled([addReport(), addReport()]);
    expect(results).toMatchObject([{ status: 'fulfilled' }, { reason: { said: { code: 'report_under_way' } } }]);
    await waitForStates('queued', 'done');
    expect([jobs()[1]!.file, log.requests]).toEqual([expect.stringContaining('report-shift-3'), []]);
  });

  it('keeps a report that has failed across a restart, until it is printed again', async () => {
    canRender = false;
    const addReport = () => queue.addReport({ shift: 3, z: '1' }, { label: '', header: [], body: [] }, 'ann');
    await addReport();
    await waitForStates('failed');
    expect((await loadQueue(tempPath())).jobs).toMatchObject([{ kind: 'report', report: { shift: 3, z: '1' }, state: 'failed' }]);
    canRender = true;
    await addReport();
    await waitForStates('done');
  });

  it('prints past a queued sale of the log, which says why it waits', async () => {
    offline = true;
    await add(log);
    await vi.waitFor(() => expect(queue.view().jobs).toMatchObject([{ state: 'queued', reason: 'no_majority' }]), WAIT);
    await sellOffline();
    await waitUntilPrinted(log);
  });

  it.each(['print', 'confirm'])('prints past an unanswered %s, and finishes it later with one original', async (op) => {
    disconnectOnOp = op;
    await add(log);
    await sellOffline();
    await waitUntilPrinted(log);
  });

  it('prints past a claim that has to be taken back', async () => {
    [disconnectOnOp, canRender] = ['confirm', false];
    await add(log);
    await sellOffline();
    await vi.waitFor(() => expect(log.item.printed).toEqual([0]), WAIT);
  });
});

describe('the print queue on a system that reports nothing about its jobs', () => {
  const sentDocuments: string[] = [];
  let submitResult: SubmitResult = { kind: 'accepted' };
  let hangs = false;
  let findCalls = 0;
  let state: PrinterState = 'untold';
  let callCount = 0;
  const spooler: Spooler = {
    tracksJobs: false,
    printers: async () => {
      callCount += 1;
      return hangs ? null : [{ name: 'front', label: 'Front', isDefault: true, state, detail: null }];
    },
    submit: async ({ document }) => {
      sentDocuments.push(new TextDecoder().decode(document));
      return submitResult;
    },
    find: async () => {
      findCalls += 1;
      return new Map();
    },
    cancel: async () => undefined,
  };
  const open = () => openQueue({ spooler, render: renderTickets });
  beforeEach(async () => {
    speedUpClock();
    log = new FakeLog(2);
    sentDocuments.length = 0;
    submitResult = { kind: 'accepted' };
    hangs = false;
    state = 'untold';
    await open();
  });

  it('prints a ticket once, however often the order names it', async () => {
    await add('front', [1, 1, 1]);
    await waitForStates('unknown');
    expect(log.item.printed).toEqual([1, 0]);
  });

  const replaceFirstTicket = () => {
    log.sale = { ...log.sale, replacements: [{ event: 'match', number: 1, copy: 1, slot: 9, at: 0, kiosk: 2, clerk: 'bob' }] };
  };

  it('prints nothing for a claim from before a replacement', async () => {
    log.beforeNextRequest = replaceFirstTicket;
    await add();
    await waitForStates('unknown');
    expect(sentDocuments).toEqual(['ticket 2 copy 0']);
  });

  it('no longer asks about a page with an old code', async () => {
    await add();
    await waitForStates('unknown', 'unknown');
    replaceFirstTicket();
    queue.wake();
    await waitForStates('unknown');
    expect(jobs().map(describeTickets)).toEqual(['ticket 2 copy 0']);
  });

  it('asks the clerk about each page, also after a restart, and never assumes that it was printed', async () => {
    await add();
    await waitForStates('unknown', 'unknown');
    expect(jobs().map(({ reason }) => reason)).toEqual(['not_told', 'not_told']);
    expect(log.item).toMatchObject({ printed: [1, 1], confirmed: [false, false] });
    await queue.stop();
    await open();
    await waitForStates('unknown', 'unknown');
    await queue.executeDecision(jobs().find(({ tickets }) => tickets[0]!.number === 1)!.id, 'printed');
    await vi.waitFor(() => expect(log.item.confirmed).toEqual([true, false]), WAIT);
    // The other page did not come out.
    await queue.executeDecision(jobs().find(({ state }) => state === 'unknown')!.id, 'copy');
    await vi.waitFor(() => expect(sentDocuments).toHaveLength(3), WAIT);
    expect(sentDocuments).toEqual(['ticket 1 copy 0', 'ticket 2 copy 0', 'ticket 2 copy 1']);
    await vi.waitFor(() => expect(states().sort()).toEqual(['done', 'unknown']), WAIT);
    await queue.executeDecision(jobs().find(({ state }) => state === 'unknown')!.id, 'printed');
    await vi.waitFor(() => expect(log.item.confirmed).toEqual([true, true]), WAIT);
  });

  it("keeps the order of a sale's pages after a restart", async () => {
    hangs = true;
    log.sale = new FakeLog(12).sale;
    await add();
    await queue.stop();
    await open();
    expect(jobs().flatMap(({ tickets }) => tickets.map(({ number }) => number))).toEqual(log.item.tickets);
  });

  it('does not ask a hanging system again in the same round, so that timeouts do not add up', async () => {
    await add('front', [1]);
    await waitForStates('unknown');
    hangs = true;
    await add('front', [2]);
    await vi.waitFor(() => expect(queue.view().printers[0]?.state).toBe('unreachable'), WAIT);
    findCalls = 0;
    queue.wake();
    await queue.stop();
    expect([findCalls, sentDocuments.length, log.item.printed]).toEqual([0, 1, [1, 0]]);
    hangs = false;
    await open();
    await vi.waitFor(() => expect(queue.view().choice.printer).toBe('front'), WAIT);
    await queue.executeDecision(jobs().find(({ state }) => state === 'failed')!.id, 'copy');
    await waitForStates('unknown', 'unknown');
    expect(sentDocuments).toEqual(['ticket 1 copy 0', 'ticket 2 copy 0']);
  });

  it.each(['stopped', 'none'] as const)('claims nothing for a printer in state %s, however often it checks', async (printerState) => {
    state = printerState;
    await add();
    const callsBefore = callCount;
    await vi.waitFor(() => expect(callCount).toBeGreaterThan(callsBefore + 2), WAIT);
    expect([log.requests, jobs().map((job) => job.state)]).toEqual([[], ['queued', 'queued']]);
  });

  it('of two simultaneous orders for one ticket, the second hears that it is already being printed', async () => {
    const orderTicket = () => add('front', [1]);
    const [first, second] = await Promise.allSettled([orderTicket(), orderTicket()]);
    expect(first.status).toBe('fulfilled');
    expect(second).toMatchObject({ status: 'rejected', reason: { message: expect.stringMatching(/already being printed/) as string } });
    await waitForStates('unknown');
    expect(sentDocuments).toEqual(['ticket 1 copy 0']);
    // Once the job is no longer in progress, the same ticket may be ordered again.
    await orderTicket();
    await vi.waitFor(() => expect(sentDocuments).toEqual(['ticket 1 copy 0', 'ticket 1 copy 1']), WAIT);
  });

  it.each(['tickets', 'receipt'] as const)('tapping twice on %s that did not come out prints one original', async (kind) => {
    submitResult = { kind: 'refused', detail: 'no' };
    const content = kind === 'receipt' ? { receipt: true } : { tickets: [{ event: 'match', number: 1 }] };
    const [id = ''] = await queue.add({ sale: log.sale, clerk: 'ann', ...content, printer: 'front', paper: 'roll80' });
    await waitForStates('failed');
    submitResult = { kind: 'accepted' };
    sentDocuments.length = 0;
    await queue.setChoice({ printer: 'front', paper: 'roll80' });
    await Promise.all([queue.executeDecision(id, 'copy'), queue.executeDecision(id, 'copy')]);
    await waitForStates('unknown');
    expect(sentDocuments).toHaveLength(1);
    expect(kind === 'receipt' ? jobs()[0]!.copy : jobs()[0]!.tickets[0]!.copy).toBe(0);
  });

  it('two simultaneous answers, about a job or the printer, are both saved', async () => {
    await Promise.all([queue.setChoice({ printer: 'front', paper: 'sheet' }), queue.setChoice({ printer: 'front', paper: 'roll80' })]);
    await add();
    await waitForStates('unknown', 'unknown');
    const [{ id }] = jobs() as [PrintJob];
    await Promise.all([queue.executeDecision(id, 'printed'), queue.executeDecision(id, 'printed')]);
    await queue.stop();
    await open();
    expect(queue.view().choice.paper).toBe('roll80');
  });

  it('a job removed while it is being claimed stays removed, also after a restart', async () => {
    let droppedId = '';
    const dropDecision = new Promise((resolve, reject) => {
      queue.subscribe(({ jobs: [first, second] }) => {
        if (droppedId !== '' || first?.state !== 'rendering' || second?.state !== 'queued') return;
        droppedId = second.id;
        queue.executeDecision(droppedId, 'drop').then(resolve, reject);
      });
    });
    await add();
    await dropDecision;
    await waitForStates('unknown');
    await queue.stop();
    await open();
    expect(jobs().map(({ id }) => id)).not.toContain(droppedId);
    expect([sentDocuments, log.item.printed]).toEqual([['ticket 1 copy 0'], [1, 0]]);
  });

  it.each([
    ['before', 'front'],
    ['while', 'front'],
    ['before', null],
    ['while', null],
    ['after', 'front'],
    ['after', null],
  ])('prints the other tickets if one was refunded %s they were claimed (printer %s)', async (when, printer) => {
    if (when === 'before') log.refund(1);
    else if (when === 'while') log.beforeNextRequest = () => log.refund(1);
    else {
      // The claim takes effect but times out. The ticket is refunded just before the retry, which gets the original response.
      log.refusals.push('timeout');
      log.beforeNextRequest = () =>
        queueMicrotask(() => {
          log.beforeNextRequest = () => log.refund(1);
        });
    }
    await add(printer);
    await waitForStates(printer === null ? 'done' : 'unknown');
    expect(jobs()[0]!.tickets).toEqual([{ event: 'match', number: 2, copy: 0 }]);
  });

  it('confirms the other tickets of a page if one has lost its offline claim to a refund', async () => {
    await add('front');
    await waitForStates('unknown', 'unknown');
    log.refund(1);
    await log.execute({ op: 'confirm', sale: log.sale.sale, tickets: [{ event: 'match', number: 1 }], missing: [0] });
    const { length } = log.requests;
    for (const { id } of jobs()) await queue.executeDecision(id, 'printed');
    await vi.waitFor(() => expect(log.requests.slice(length)).toMatchObject([{ op: 'confirm', tickets: [{ number: 2 }] }]), WAIT);
  });

  it('without a majority nothing is printed, and a claim without an answer is repeated with the same id', async () => {
    log.refusals.push('no_majority', 'timeout', 'timeout');
    await add('front', [1]);
    await waitForStates('unknown');
    expect(sentDocuments).toEqual(['ticket 1 copy 0']);
    expect(log.requests.map(({ id }) => id)).toEqual(Array(4).fill(log.requests[0]!.id));
    expect(log.item.printed).toEqual([1, 0]);
  });

  it('takes an order although another claim of the sale has become unused during a release', async () => {
    await queue.stop();
    const unusedJob = { ...makeJob(1), sale: log.sale.sale, state: 'rendering' as const };
    const gate = new EventEmitter();
    const savedQueue = makeSavedQueue([
      unusedJob,
      { ...makeJob(2), sale: log.sale.sale, state: 'submitted', tickets: [{ event: 'match', number: 2, copy: log.claim(2) }] },
    ]);
    const isOpen = once(gate, 'open');
    const find: Spooler['find'] = async () => new Map([[makeJob(2).id, { state: 'failed', reason: 'not_sent', detail: null }]]);
    const execute: QueueDeps['execute'] = (request) => isOpen.then(() => log.execute(request));
    queue = startQueue(log, { savedQueue, spooler: { ...spooler, find }, render: renderTickets, execute });
    const order = add();
    await waitForStates('failed', 'failed');
    gate.emit('open');
    await order;
    await waitForStates('unknown', 'unknown');
    expect(sentDocuments).toEqual(['ticket 1 copy 0', 'ticket 2 copy 0']);
  });

  it('a voided sale is not printed, and the clerk is no longer asked about it', async () => {
    log.refund(1, 2);
    await add('front', [1]);
    await waitForStates();
    expect(sentDocuments).toEqual([]);
  });

  it('jobs for a missing printer wait, and can go to the folder', async () => {
    await add('nowhere', [1]);
    await waitForPrinter('nowhere', 'none');
    expect(log.item.printed).toEqual([0, 0]);
    await queue.executeDecision(jobs()[0]!.id, 'drop');
    await add(null);
    await waitForStates('done');
    expect(await readdir(tempPath('tickets'))).toEqual([expect.stringMatching(/^match-sale-7\.1-qk-1-\w+\.pdf$/)]);
    // Only the owner may read the PDFs and the queue's files. Retry, because a file may disappear between `readdir` and `stat`.
    await vi.waitFor(async () => {
      for (const entry of await readdir(tempPath(), { recursive: true, withFileTypes: true }))
        if (entry.isFile()) expectMode(await stat(path.join(entry.parentPath, entry.name)), 0o600);
    }, WAIT);
    expect(jobs()[0]!.tickets).toHaveLength(2);
  });

  it('a folder that can’t be written to is reported', async () => {
    await writeFile(tempPath('tickets'), 'a file');
    await add(null);
    await waitForStates('failed');
    expect(jobs()[0]).toMatchObject({ reason: 'not_written', detail: expect.stringMatching(/^E[A-Z]+$/) });
    // Nothing was written, so the next print is still the original.
    await rm(tempPath('tickets'));
    await queue.setChoice({ printer: null, paper: 'roll80' });
    await queue.executeDecision(jobs()[0]!.id, 'copy');
    await vi.waitFor(() => expect(jobs().every(({ state }) => state === 'done')).toBe(true), WAIT);
    expect(jobs().flatMap(({ tickets }) => tickets.map(({ copy }) => copy))).not.toContain(1);
  });

  it('asks the clerk if the page may have been taken, and reports a failure if it certainly was not', async () => {
    submitResult = { kind: 'unknown' };
    await add('front', [1]);
    await waitForStates('unknown');
    submitResult = { kind: 'refused', detail: 'Invalid deviceName provided' };
    await add('front', [2]);
    await waitForStates('unknown', 'failed');
    expect(jobs()[1]).toMatchObject({ reason: 'not_taken', detail: 'Invalid deviceName provided' });
  });
});

describe('the print queue with a real CUPS', () => {
  skipAllBecause(skipReason);
  let cups: TestCupsServer;

  beforeAll(async () => {
    if (skipReason !== null) return;
    cups = await TestCupsServer.start();
    return () => cups.stop();
  });
  beforeEach(async () => {
    vi.stubEnv('CUPS_SERVER', cups.socket);
    log = new FakeLog(3);
    await cups.setMode('ok');
    await cups.admin('lpadmin', '-p', 'front', '-E', '-o', 'printer-error-policy=stop-printer', '-o', 'printer-op-policy=default');
    for (const page of await cups.printedPages()) await rm(page);
  });

  const open = (render = renderTickets) => openQueue({ spooler: new CupsSpooler(), render });
  /** Opens the queue while the printers are in this mode, and orders the first ticket. */
  const orderFirstTicket = async (mode: PrinterMode, printer = 'front') => {
    await cups.setMode(mode);
    await open();
    await add(printer, [1]);
  };
  const printedTexts = async () => (await Promise.all((await cups.printedPages()).map((page) => readFile(page, 'utf8')))).sort();
  /** Reads the saved jobs from a copy of the queue's folder, because loading rewrites the file. */
  const loadSavedJobs = async () => {
    await cp(tempPath('printing'), tempPath('copy/printing'), { recursive: true });
    return (await loadQueue(tempPath('copy'))).jobs;
  };

  it('prints each ticket as its own job, claimed before and confirmed afterwards', async () => {
    // Stop the clock, because the queue confirms the pages separately if they come out seconds apart.
    vi.spyOn(performance, 'now').mockReturnValue(performance.now());
    await open();
    const ids = await add();
    expect(ids).toHaveLength(3);
    await waitForStates('done', 'done', 'done');
    expect(await printedTexts()).toEqual(['ticket 1 copy 0', 'ticket 2 copy 0', 'ticket 3 copy 0']);
    const names = (await cups.printedPages()).map((page) => /-(qk-1-\w+-\d+)\.pdf$/.exec(page)![1]);
    expect(names.sort()).toEqual([...ids].sort());
    await vi.waitFor(() => expect(log.item.confirmed).toEqual([true, true, true]), WAIT);
    expect(log.requests.map(({ op }) => op)).toEqual(['print', 'print', 'print', 'confirm']);
    // No job is left on disk.
    await vi.waitFor(async () => expect(await loadSavedJobs()).toEqual([]), WAIT);
  });

  it('never prints a ticket twice by itself', async () => {
    await cups.setMode('paper');
    await open();
    await add();
    await expect(add('front', [2])).rejects.toThrow(/already being printed/);
    await cups.setMode('ok');
    await waitForStates('done', 'done', 'done');
    await add('front', [2]);
    await vi.waitFor(
      async () => expect(await printedTexts()).toEqual(['ticket 1 copy 0', 'ticket 2 copy 0', 'ticket 2 copy 1', 'ticket 3 copy 0']),
      WAIT,
    );
  });

  it('out of paper: some pages wait, the others stay unclaimed and could be printed elsewhere', async () => {
    log = new FakeLog(8);
    await cups.setMode('paper');
    await open();
    await add();
    await waitForPrinter('front', 'out_of_paper');
    expect(log.item.printed.filter((claims) => claims > 0).length).toBeLessThanOrEqual(5);
    expect(states().at(-1)).toBe('queued');
    await cups.setMode('ok');
    await waitForStates(...Array<'done'>(8).fill('done'));
    expect(await printedTexts()).toHaveLength(8);
  });

  it('stopped: nothing is claimed until the queue runs again, and the waiting page is then printed', async () => {
    await orderFirstTicket('stop');
    await waitForPrinter('front', 'stopped', { detail: 'the cover is open' });
    await add('front', [2]);
    await waitForStates('submitted', 'queued');
    expect(log.item.printed).toEqual([1, 0, 0]);
    await cups.setMode('ok');
    await cups.enablePrinter('front');
    await waitForStates('done', 'done');
    expect(await printedTexts()).toEqual(['ticket 1 copy 0', 'ticket 2 copy 0']);
  });

  it('failed or cancelled: the clerk is asked, and a page printed again is a copy', async () => {
    await orderFirstTicket('fail', 'back');
    await waitForStates('failed');
    const [failedJob] = jobs();
    expect(failedJob).toMatchObject({ reason: 'aborted', detail: expect.stringContaining('fire') });
    await cups.setMode('cancel');
    await add('front', [2]);
    await waitForStates('failed', 'failed');
    await cups.setMode('ok');
    await queue.setChoice({ printer: 'front', paper: 'roll80' });
    await queue.executeDecision(failedJob!.id, 'copy');
    await vi.waitFor(async () => expect(await printedTexts()).toEqual(['ticket 1 copy 1']), WAIT);
    // The clerk sees that the other page came out before it was cancelled.
    const cancelledJob = jobs().find(({ reason }) => reason === 'cancelled')!;
    expect(cancelledJob.detail).toBeNull();
    await queue.executeDecision(cancelledJob.id, 'printed');
    await vi.waitFor(() => expect(log.item.confirmed).toEqual([true, true, false]), WAIT);
  });

  /** CUPS keeps the filter's message or its own, whichever comes last. */
  const FILTER_ERROR = expect.stringMatching(/^(Filter failed|the driver is broken)$/);
  const listCupsJobs = () => cups.admin('lpstat', '-o');
  const frontState = () => queue.view().printers.find(({ name }) => name === 'front')?.state;

  it('a driver that fails during a sale: its jobs are cancelled, and the printer is faulty until a page succeeds', async () => {
    log = new FakeLog(7);
    await orderFirstTicket('ok');
    await waitForStates('done');
    await cups.setMode('filter');
    await add('front', [2, 3, 4, 5, 6]);
    await waitForStates('done', ...Array<'failed'>(5).fill('failed'));
    expect(jobs()[1]).toMatchObject({ reason: 'aborted', detail: FILTER_ERROR });
    expect([frontState(), await listCupsJobs()]).toEqual(['faulty', '']);
    await queue.stop();
    await open();
    await waitForPrinter('front', 'faulty', { detail: FILTER_ERROR });
    await cups.setMode('ok');
    await add('front', [7]);
    await waitForPrinter('front', 'ready');
    await queue.stop();
    await open();
    await waitForPrinter('front', 'ready');
    await queue.executeDecision(jobs().find(({ state }) => state === 'failed')!.id, 'copy');
    await vi.waitFor(async () => expect(await printedTexts()).toEqual(['ticket 1 copy 0', 'ticket 2 copy 1', 'ticket 7 copy 0']), WAIT);
  });

  it.each([
    ['exit 1', 'retry-job', 'faulty'],
    ['exit 1', 'abort-job', 'faulty'],
    ['exit 2', 'stop-printer', 'faulty'],
    ['exit 3', 'stop-printer', 'faulty'],
    ['exit 5', 'stop-printer', 'faulty'],
    ['exit 6', 'stop-printer', 'faulty'],
    ['cancel', 'stop-printer', 'untold'],
  ] as const)('%s under %s: the job leaves CUPS, and the printer is %s until it is answered', async (mode, policy, state) => {
    await cups.setOptions('front', `printer-error-policy=${policy}`);
    await orderFirstTicket(mode);
    await waitForStates('failed');
    expect([jobs()[0]!.detail, frontState(), await listCupsJobs()]).toEqual([mode === 'cancel' ? null : 'the backend gave up', state, '']);
    await queue.executeDecision(jobs()[0]!.id, 'printed');
    expect(frontState()).toBe('ready');
    await cups.setOptions('front', 'auth-info-required=none');
  });

  it.each([
    ['cancel JOB', 'failed', 'untold'],
    ['lp -i JOB -H hold', 'failed', 'faulty'],
    ['cupsreject extra', 'printing', 'stopped'],
    ['cupsdisable extra', 'submitted', 'stopped'],
    ['lpadmin -x extra', 'unknown', 'none'],
  ] as const)('after "%s", a page at the printer is %s, and the printer is %s', async (command, jobState, printerState) => {
    await cups.addPrinter('extra', null);
    await orderFirstTicket('state cups-waiting-for-job-completed', 'extra');
    await waitForStates('printing');
    const [program, ...args] = command.replace('JOB', (await listCupsJobs()).split(' ')[0]!).split(' ');
    await cups.admin(program!, ...args);
    await waitForStates(jobState);
    queue.wake();
    await waitForPrinter('extra', printerState);
    if (printerState !== 'none') await cups.removePrinter('extra');
  });

  it('a receipt and a report that have stopped while the kiosk and CUPS were down fail too', async () => {
    // The first page keeps the printer busy without a fault, so that the others reach CUPS too.
    await cups.setMode('state cups-waiting-for-job-completed');
    await open(async ({ kind }) => toPrintout(kind));
    await add('front', [1]);
    await waitForStates('printing');
    await queue.add({ sale: log.sale, clerk: 'ann', receipt: true, printer: 'front', paper: 'roll80' });
    await queue.addReport({ shift: 3, z: '1' }, { label: '', header: [], body: [] }, 'ann');
    await vi.waitFor(async () => expect((await listCupsJobs()).trim().split('\n')).toHaveLength(3), WAIT);
    await queue.stop();
    await cups.setMode('filter');
    await vi.waitFor(async () => expect(await cups.admin('lpstat', '-l', '-o')).toContain('job-completed-with-errors'), WAIT);
    await cups.kill();
    await cups.run();
    await open(async ({ kind }) => toPrintout(kind));
    await waitForStates('done', 'failed', 'failed');
    await vi.waitFor(() => expect(jobs().map(({ detail }) => detail)).toEqual([null, FILTER_ERROR, FILTER_ERROR]), WAIT);
    expect([frontState(), await listCupsJobs()]).toEqual(['faulty', '']);
  });

  it('a stopped job that CUPS refuses to cancel is unknown and holds up nothing, until CUPS confirms', async () => {
    await cups.setOptions('front', 'printer-op-policy=no-cancel');
    await orderFirstTicket('filter');
    await waitForStates('unknown');
    expect([jobs()[0]!.detail, frontState()]).toEqual([FILTER_ERROR, 'faulty']);
    await cups.setMode('ok');
    await add('front', [2]);
    await waitForStates('unknown', 'done');
    await cups.setOptions('front', 'printer-op-policy=default');
    queue.wake();
    await waitForStates('failed', 'done');
    expect(await listCupsJobs()).toBe('');
  });

  it('a job that CUPS tries again for lack of paper keeps waiting, and is then the original', async () => {
    await orderFirstTicket('retry');
    await vi.waitFor(async () => expect(await cups.admin('lpstat', '-l', '-o')).toContain('resources-are-not-ready'), WAIT);
    await queue.stop();
    await open();
    await waitForPrinter('front', 'out_of_paper');
    await waitForStates('submitted');
    await cups.setMode('ok');
    // CUPS looks at its held jobs only every ten seconds.
    await cups.admin('lp', '-i', (await listCupsJobs()).split(' ')[0]!, '-H', 'resume');
    await waitForStates('done');
    expect(await printedTexts()).toEqual(['ticket 1 copy 0']);
  });

  /** Returns a function that moves the clock on by as long as a page may take. */
  function controlClock(): () => void {
    const now = performance.now.bind(performance);
    let skippedMs = 0;
    // The budget for parsing outlives the test, so it must not see this clock.
    for (const method of ['balance', 'spend'] as const) vi.spyOn(Budget.prototype, method).mockReturnValue(0);
    vi.spyOn(performance, 'now').mockImplementation(() => now() + skippedMs);
    return () => {
      skippedMs += PAGE_TIME_MAX_MS;
    };
  }

  it.each(['media-empty-warning', 'media-empty-report'])('a printer with %s is out of paper only while a page is stuck', async (reason) => {
    const skipPageTime = controlClock();
    await orderFirstTicket(`state ${reason}`);
    await vi.waitFor(() => expect(queue.view().printers.find(({ name }) => name === 'front')?.hasEmptyTray).toBe(true), WAIT);
    expect(frontState()).toBe('ready');
    skipPageTime();
    await waitForPrinter('front', 'out_of_paper');
    await cups.setMode('exit 7');
    await waitForPrinter('front', 'ready');
    await cups.setMode('ok');
    await waitForStates('done');
  });

  it('a printer is faulty while CUPS tries a page for ever, but not after a long wait for paper', async () => {
    const skipPageTime = controlClock();
    await orderFirstTicket('paper');
    await waitForPrinter('front', 'out_of_paper');
    skipPageTime();
    await cups.setMode('exit 7');
    await waitForPrinter('front', 'ready');
    skipPageTime();
    await waitForPrinter('front', 'faulty');
    await cups.setMode('ok');
    await waitForStates('done');
    expect([frontState(), await printedTexts()]).toEqual(['ready', ['ticket 1 copy 0']]);
  });

  it('a printer that fails half-way prints the whole page once when it is back', async () => {
    await orderFirstTicket('half');
    await waitForPrinter('front', 'stopped');
    expect(await printedTexts()).toEqual([]);
    await cups.setMode('ok');
    await cups.enablePrinter('front');
    await waitForStates('done');
    expect(await printedTexts()).toEqual(['ticket 1 copy 0']);
  });

  it('if the kiosk dies while its pages are at the printer, it finds them by name and sends nothing again', async () => {
    await orderFirstTicket('paper');
    await waitForStates('printing');
    await queue.stop();
    await cups.setMode('ok');
    await open();
    await waitForStates('done');
    expect(await printedTexts()).toEqual(['ticket 1 copy 0']);
    await vi.waitFor(() => expect(log.item.confirmed[0]).toBe(true), WAIT);
    expect(log.requests.map(({ op }) => op)).toEqual(['print', 'confirm']);
  });

  it('if both die and the spooler has forgotten the page, only a clerk can print it again', async () => {
    await orderFirstTicket('paper');
    await waitForStates('printing');
    await queue.stop();
    await cups.kill();
    // Simulate a power cut that struck before the spooler had saved its jobs.
    await cups.clearJobs();
    await open();
    // The spooler is down, so the job's outcome can't be determined yet.
    await waitForPrinter('front', 'unreachable');
    expect(states()).toEqual(['printing']);
    await cups.setMode('ok');
    await cups.run();
    await waitForStates('unknown');
    const [job] = jobs();
    expect(job).toMatchObject({ reason: 'vanished' });
    await expect(queue.executeDecision(job!.id, 'drop')).rejects.toThrow(/unknown whether these tickets were printed/);
    expect(await printedTexts()).toEqual([]);
    await queue.setChoice({ printer: 'front', paper: 'roll80' });
    await queue.executeDecision(job!.id, 'copy');
    await waitForStates('done');
    expect(await printedTexts()).toEqual(['ticket 1 copy 1']);
  });

  it('if the kiosk dies before it sent a page, nothing is printed by itself, and its next print is no copy', async () => {
    let failRender = (_reason: Error): void => undefined;
    await new Promise<void>((onRendering) => {
      void open(
        () =>
          new Promise((_, reject) => {
            failRender = reject;
            onRendering();
          }),
      ).then(() => add('front', [1]));
    });
    // Copy the queue's files as a power cut at this moment would leave them.
    const diskCopy = tempPath('left');
    await cp(tempPath('printing'), diskCopy, { recursive: true });
    failRender(new Error('the renderer is gone'));
    await queue.stop();
    await rm(tempPath('printing'), { recursive: true });
    await rename(diskCopy, tempPath('printing'));
    await open();
    await waitForStates('failed');
    expect(jobs()[0]).toMatchObject({ reason: 'restarted' });
    await queue.setChoice({ printer: 'front', paper: 'roll80' });
    await queue.executeDecision(jobs()[0]!.id, 'copy');
    await waitForStates('done');
    expect(await printedTexts()).toEqual(['ticket 1 copy 0']);
  });

  it('a receipt is claimed too: the first is the original and later ones are copies, at every kiosk', async () => {
    await open(async (job) => toPrintout(`${job.kind} copy ${job.copy}`));
    const printReceipt = () => queue.add({ sale: log.sale, clerk: 'ann', receipt: true, printer: 'front', paper: 'roll80' });
    await printReceipt();
    await expect(printReceipt()).rejects.toThrow(/receipt of sale 7.1 is already being printed/);
    await waitForStates('done');
    await printReceipt();
    await waitForStates('done', 'done');
    expect(await printedTexts()).toEqual(['receipt copy 0', 'receipt copy 1']);
    // A receipt claims and confirms no tickets, and its job is deleted from disk once it has been printed.
    expect(log.requests.map(({ op }) => op)).toEqual(['print', 'print']);
    expect(log.item.printed).toEqual([0, 0, 0]);
    await vi.waitFor(async () => expect(await loadSavedJobs()).toEqual([]), WAIT);
    await cups.setMode('fail');
    await queue.add({ sale: log.sale, clerk: 'ann', receipt: true, printer: 'back', paper: 'roll80' });
    await waitForStates('done', 'done', 'failed');
    await cups.setMode('ok');
    await queue.setChoice({ printer: 'front', paper: 'roll80' });
    await queue.executeDecision(jobs().at(-1)!.id, 'copy');
    await waitForStates('done', 'done', 'done');
    expect(await printedTexts()).toContain('receipt copy 3');
  });

  it('the clerk is no longer asked about tickets that another kiosk has printed', async () => {
    await orderFirstTicket('fail', 'back');
    await waitForStates('failed');
    log.claim(1);
    log.change({ confirmed: [true, false, false] });
    queue.wake();
    await waitForStates();
  });

  it("starts with the default printer's own paper, but the demo with PDF, and keeps what a person has chosen", async () => {
    await cups.addPrinter('office', ['Letter', 612, 792]);
    await cups.admin('lpadmin', '-d', 'office');
    onTestFinished(() => cups.admin('lpadmin', '-d', 'front').then(() => cups.removePrinter('office')));
    const render = vi.fn<QueueDeps['render']>(async ({ kind }) => toPrintout(kind));
    /** Starts the queue again, and returns its choice and the size of sheet that a receipt gets. */
    const restart = async (deps: Partial<QueueDeps> = {}) => {
      await queue.stop();
      await openQueue({ spooler: new CupsSpooler(), render, ...deps });
      await waitForPrinter('office', 'ready');
      await queue.add({ sale: log.sale, clerk: 'ann', receipt: true, ...queue.choice });
      await waitForStates('done');
      return [queue.choice.printer, queue.choice.paper, render.mock.lastCall![2]];
    };
    await open();
    expect(await restart()).toEqual(['office', 'sheet', 'letter']);
    expect(await restart({ isDemo: true, savedQueue: makeSavedQueue([]) })).toEqual([null, 'roll80', undefined]);
    await queue.setChoice({ printer: 'office', paper: 'sheet' });
    expect(await restart({ isDemo: true })).toEqual(['office', 'sheet', 'letter']);
    // A sheet that was saved without `usesPrinterSheet` has the site's size.
    const saveOld = (paper: Paper) => ({ savedQueue: { ...makeSavedQueue([]), choice: { printer: 'office', paper } } });
    expect(await restart(saveOld('sheet'))).toEqual(['office', 'sheet', undefined]);
    expect((await restart(saveOld('roll80')))[1]).toBe('roll80');
  });

  it('stays with a default printer that is deleted, also after a restart, and prints there once it is added again', async () => {
    await cups.addPrinter('office', ['Letter', 612, 792]);
    onTestFinished(() => cups.admin('lpadmin', '-d', 'front').then(() => cups.removePrinter('office')));
    await open();
    await waitForPrinter('front', 'ready');
    await cups.admin('lpadmin', '-d', 'office');
    queue.wake();
    const choice = { printer: 'office', paper: 'sheet' } as const;
    await vi.waitFor(() => expect(queue.choice).toEqual(choice), WAIT);
    await queue.stop();
    await cups.removePrinter('office');
    await open();
    await waitForPrinter('office', 'none');
    await queue.add({ sale: log.sale, clerk: 'ann', ...queue.choice });
    await cups.addPrinter('office', ['Letter', 612, 792]);
    await waitForStates('done');
    expect([queue.choice, await printedTexts()]).toEqual([choice, [expect.stringContaining('ticket 1 copy 0')]]);
  });

  it('waits for pages on their way when the kiosk is stopped', async () => {
    await open();
    await add();
    await queue.drainAndStop(30_000);
    expect(await printedTexts()).toHaveLength(3);
  });
});
