import { beforeEach, describe, expect, it } from 'vitest';
import { byDepth, DEPTH } from '../../../shared/testing/depth';
import { slowIt } from '../../../shared/testing/slow';
import { Random } from '../../simulator/random';
import { loadPatched, type Patch, patch } from '../../simulator/red/patch';
import { FakeLog } from './testing/fakeLog';
import { FAULTS, type Fault, Order, type Plan, type Setting } from './testing/order';
import { EMPTY_SPOOLER, startQueue } from './testing/queue';
import { advanceBy, drawTicket, installFakeClock, NAME } from './testing/station';

const USUAL: Setting = { printer: 'escpos#1', ticketCount: 3, syncMs: 15, roundTripMs: 90, renderMs: 60, pageMs: 500 };
const SLOW_DISK: Setting = { ...USUAL, syncMs: 80, roundTripMs: 20, pageMs: 100 };
const OTHER_OWNER: Setting = { ...USUAL, hasOtherOwner: true };
const SETTINGS = Object.entries<Setting>({
  'a receipt printer': USUAL,
  'a disk that is slower than the network and the printer': SLOW_DISK,
  'a sale of another kiosk': OTHER_OWNER,
  'sheets on a system printer': { ...USUAL, printer: 'office', ticketCount: 6 },
});

beforeEach(installFakeClock);

async function strikeAtEveryStep(Subject: typeof Order, setting: Setting, faults: readonly Fault[]): Promise<void> {
  const { stepCount } = await new Subject(setting).play();
  for (let step = 0; step < stepCount; step += 1)
    await new Subject(
      setting,
      faults.map((fault) => [step, fault]),
    ).play();
}

it('lets the printer wait for two syncs between tickets, and for no round trip or rendering', async () => {
  // The units are far apart, so that a time says what it consists of.
  const setting = { ...USUAL, ticketCount: 8, syncMs: 30, roundTripMs: 300, renderMs: 900, pageMs: 3_000 };
  const startedAt = performance.now();
  const { pages } = await new Order(setting).play();
  const [first, ...pauses] = pages.map(({ at }, index) => at - (index === 0 ? startedAt : pages[index - 1]!.at + setting.pageMs));
  const countSyncs = (ms: number) => Math.round(ms / setting.syncMs);
  expect(countSyncs(first! - setting.roundTripMs - setting.renderMs)).toBe(2);
  expect(pauses.map(countSyncs)).toEqual(Array(7).fill(2));
});

it.each([
  [2, [[1, 1], [0]]],
  [1, [[1], [0]]],
])('while a ticket of %i prints, only the next of the same sale is claimed, so another sale can be cancelled', async (count, claims) => {
  const [first, second] = [new FakeLog(count), new FakeLog(1)];
  second.sale = { ...second.sale, sale: '8.1' };
  const findLog = (sale: string) => (sale === first.sale.sale ? first : second);
  const queue = startQueue(first, {
    receiptSpooler: {
      ...EMPTY_SPOOLER,
      tracksJobs: true,
      printers: async () => [{ name: NAME, label: NAME, isDefault: false, state: 'ready', detail: null }],
      submit: async () => ({ kind: 'accepted' }),
      find: async (_, names) => new Map(names.map((name) => [name, { state: 'submitted' }])),
    },
    findSale: (sale) => findLog(sale).sale,
    canPrintOffline: () => true,
    execute: (request) => findLog(request.sale).execute(request),
    render: async ({ paper }) => drawTicket(1, 0, paper),
  });
  await advanceBy(1_000);
  for (const { sale } of [first, second]) await queue.add({ sale, clerk: 'ann', printer: NAME, paper: 'roll80' });
  await advanceBy(1_000);
  expect([first.item.printed, second.item.printed]).toEqual(claims);
});

describe.each(SETTINGS)('the rules of printing hold for %s', (_, setting) => {
  // By day the usual setting gets every fault. Each of the others gets the power cut, and every third of the rest.
  const turn = SETTINGS.findIndex(([, other]) => other === setting) % 3;
  const getsAll = DEPTH === 'nightly' || setting === USUAL;
  for (const fault of FAULTS.filter((fault, index) => getsAll || fault === 'power cut' || index % 3 === turn))
    slowIt(`with this fault at every step: ${fault}`, () => strikeAtEveryStep(Order, setting, [fault]));

  it('with three faults at random steps', async () => {
    const { stepCount } = await new Order(setting).play();
    for (let seed = 1; seed <= byDepth({ quick: 5, all: 20, nightly: 3_000 }); seed += 1) {
      const random = new Random(seed);
      const step = random.int(0, stepCount);
      const plan: Plan = [0, 1, 2].map(() => [step + random.int(0, 24), random.pick(FAULTS)]);
      await new Order(setting, plan).play();
    }
  });
});

const inFile = (name: string, find: string, replace: string) => patch(`main/io/printing/${name}.ts`, find, replace);
const RED_VARIANTS: readonly [string, Patch, Setting, readonly Fault[], RegExp][] = [
  ['claims ahead before the disk knows', inFile('claims', 'if (isAhead) await saved;', ''), SLOW_DISK, ['power cut'], /is a copy/],
  ['forgets a claim in flight', inFile('claims', 'of deps.savedQueue.jobs', 'of []'), USUAL, ['power cut'], /is a copy/],
  [
    'drops a job with its claim',
    inFile('queue', 'await this.claims.releaseUnused(job.sale)', 'true'),
    USUAL,
    ['other printer'],
    /is a copy/,
  ],
  ['prints before the release', inFile('queue', "throw appError('print_unreleased')", ''), USUAL, ['outage', 'cancel'], /is a copy/],
  [
    'trusts a damaged file',
    patch('shared/api/printing.ts', "job.state === 'rendering'", '$& && isClaimed(job)'),
    USUAL,
    ['power cut that loses the last line'],
    /printed twice/,
  ],
  ['takes back a page that is sent', inFile('jobs', 'current?.state !== job.state', '!current'), USUAL, ['cancel'], /two tickets/],
  ['does not look again after the sync', inFile('sender', '!this.isRendered(renderedJob)', 'false'), USUAL, ['refund'], /refunded/],
  [
    'keeps a page for another roll',
    inFile('sender', '?.job, { ...job, ...this.printers.withLoadedPaper(job) }', '?.job.id, job.id'),
    USUAL,
    ['other roll'],
    /fit the roll/,
  ],
  ['sends ahead', inFile('sender', 'if (!this.printers.hasRoom(printer)) return false;', ''), USUAL, [], /two tickets/],
  ['claims ahead for another kiosk', inFile('sender', 'this.deps.canPrintOffline(job.sale)', 'true'), OTHER_OWNER, [], /used up ahead/],
];

for (const [name, change, setting, faults, caughtBy] of RED_VARIANTS)
  slowIt(`a red variant is caught: it ${name}`, async () => {
    const broken = await loadPatched<{ Order: typeof Order }>([change], 'main/io/printing/testing/order.ts');
    await expect(strikeAtEveryStep(broken.Order, setting, faults)).rejects.toThrow(caughtBy);
  });
