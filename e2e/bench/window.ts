import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { writeSeason } from '../harness/season';
import { App, type LaunchOptions, ROOT } from './app';
import { MANY_CLIENTS, sell, sellAtRate } from './load';
import type { Options } from './options';
import { Page, PRINTED_SELECTOR, SOLD_SELECTOR } from './page';
import { compareSamples, measureInterleaved, median, quantile, type Row, sum, toBaselineRow } from './report';
import { Site } from './site';
import { waitFor } from './system';

/** The kiosk that is measured, and the kiosk at which the background sales are made. */
const [KIOSK, OTHER_KIOSK] = [1, 2];
/** How long to wait for Chromium to write its code cache, which it does some time after the page has loaded. */
const CACHE_WRITE_MS = 3_000;
/** How long to pause before measuring memory, so that V8 can release the memory that it no longer needs. */
const GC_PAUSE_MS = 20_000;
const WARM_UP_SALES = 10;
const BETWEEN_TAPS_MS = 150;
const SALES_PER_SECOND = 200;
const FRAME_MS = 1_000 / 60;
/** The ratio to the baseline up to which a figure counts as no worse. It leaves room for the noise between two runs of one build. */
const NO_WORSE = 1.05;

/**
 * Starts a site, but leaves the kiosk to be measured stopped. That kiosk is started and stopped twice beforehand, because Chromium needs
 * two starts to fill its caches.
 */
export async function prepareSite(site: Site): Promise<Site> {
  for (const kiosks of [site.nodes, [KIOSK]]) {
    await Promise.all(kiosks.map((kiosk) => site.start(kiosk)));
    await site.waitForLeader();
    await sleep(CACHE_WRITE_MS);
    await site.program(KIOSK).stop();
  }
  return site;
}

/**
 * Wraps a part of a bench so that it also measures the baseline checkout, if there is one. The baseline's rows have no bounds, because they
 * only show how fast this machine is.
 */
export function withBaseline(part: (folder: string, options: Options, checkout: string) => Promise<Row[]>) {
  return async (folder: string, options: Options): Promise<Row[]> => {
    const [rows, baselineRows = []] = await mapCheckouts(folder, options, (place, checkout) => part(place, options, checkout));
    return [...rows!, ...baselineRows.map(toBaselineRow)];
  };
}

/** Runs `task` for this checkout, and then for the baseline if there is one. Each gets a folder of its own. */
export async function mapCheckouts<T>(
  folder: string,
  { baseline }: Options,
  task: (folder: string, checkout: string) => Promise<T>,
): Promise<T[]> {
  const ours = await task(folder, ROOT);
  return baseline === undefined ? [ours] : [ours, await task(path.join(folder, 'baseline'), baseline)];
}

const startFile = (name: string) => path.join(ROOT, 'e2e', 'bench', 'start', name);

/** Has an app run a script of `start/` in its page at `url`. `readStartMs` then says when that was done. */
export function probeOptions(url: string, script: string): LaunchOptions {
  return { switches: ['-r', startFile('probe.cjs')], env: { QK_BENCH_PAGE: url, QK_BENCH_SCRIPT: script } };
}

export async function readStartMs(app: App): Promise<number> {
  const [, usableAt] = await app.waitForOutput(/^bench ([\d.]+)\n/m);
  return Number(usableAt) - app.startedAt;
}

/** Measures the time until a kiosk can sell, compared with the time until an empty Electron window is drawn, and with the baseline. */
export async function measureStart(folder: string, options: Options): Promise<Row[]> {
  const sites = await mapCheckouts(folder, options, async (place, checkout) => prepareSite(await Site.createWithGames(place, 3, checkout)));
  const kioskLaunchers = sites.map((site) => () => site.launch(KIOSK, probeOptions('app://kiosk/', 'sellable.js')));
  const launchEmpty = () =>
    App.launch([startFile('empty.cjs'), `--user-data-dir=${path.join(folder, 'empty')}`], probeOptions('file://', 'drawn.js'));
  const measure = async (launch: () => Promise<App>) => {
    const app = await launch();
    return readStartMs(app).finally(() => app.stop());
  };
  await measure(launchEmpty);
  const [empty, ours, theirs] = await measureInterleaved([launchEmpty, ...kioskLaunchers], options.rounds, measure);
  for (const site of sites) await site.kill();
  const row = { what: 'start until it can sell', unit: 'ms', samples: ours! };
  // An empty window draws nothing, reads no log and joins no site, so it is a floor and not a bound.
  const rows = [{ ...row, reference: { name: 'empty window', samples: empty! } }];
  return theirs === undefined ? rows : [...rows, { ...row, reference: { name: 'baseline', samples: theirs }, atMost: NO_WORSE }];
}

/** Measures the time from a tap on Sell to the result on screen, and from a tap on Print to the PDF. */
export async function measureTaps(folder: string, { rounds }: Options, checkout: string): Promise<Row[]> {
  const site = await prepareSite(await Site.createWithGames(folder, 3, checkout));
  const page = await Page.open(site, KIOSK);
  const taps = [
    { what: 'tap on Sell to the result', button: '.sell-button', text: '', result: SOLD_SELECTOR, atMost: 50 },
    {
      what: 'tap on Print to two tickets in a PDF',
      button: '.button-primary',
      text: 'Print',
      result: PRINTED_SELECTOR,
      atMost: 150,
    },
  ];
  for (const tap of taps) await page.evaluate(recordTaps, tap);
  const sales = WARM_UP_SALES + 10 * rounds;
  for (let sale = 0; sale < sales; sale += 1) await page.sellAndPrint(BETWEEN_TAPS_MS);
  site.assertPrinted(KIOSK, sales);
  await sleep(BETWEEN_TAPS_MS);
  const rows: Row[] = [];
  for (const { what, atMost } of taps) {
    const durations = await page.evaluate((name) => performance.getEntriesByName(name).map(({ duration }) => duration), what);
    if (durations.length !== sales) throw new Error(`${what}: ${durations.length} times were recorded for ${sales} sales`);
    const times = durations.slice(WARM_UP_SALES);
    rows.push({ what: `${what}, p50`, unit: 'ms', samples: [median(times)] });
    rows.push({ what: `${what}, p95`, unit: 'ms', samples: [quantile(times, 0.95)], atMost });
  }
  await site.kill();
  return rows;
}

/** Runs in the page. Records the time from each tap on a button to the first task after the frame that shows the result. */
function recordTaps({ what, button, text, result }: Record<'what' | 'button' | 'text' | 'result', string>): void {
  const onClick = ({ target, timeStamp }: Event) => {
    if (!(target as Element).closest(button)?.textContent.includes(text)) return;
    new MutationObserver((_, observer) => {
      if (document.querySelector(result) === null) return;
      observer.disconnect();
      requestAnimationFrame(() => {
        const { port1, port2 } = new MessageChannel();
        port1.onmessage = () => performance.measure(what, { start: timeStamp });
        port2.postMessage(null);
      });
    }).observe(document, { subtree: true, childList: true, attributes: true });
  };
  document.addEventListener('click', onClick, true);
}

/** Measures the memory of all processes of a kiosk that has made one sale, before and after clients make `count` sales. */
export async function measureMemory(folder: string, options: Options): Promise<Row[]> {
  const [ours, theirs] = await mapCheckouts(folder, options, async (place, checkout) => {
    // Run only one kiosk: others on this machine would share Electron's memory pages with it and lower the result.
    const site = await prepareSite(await Site.createWithGames(place, 1, checkout));
    const page = await Page.open(site, KIOSK);
    await page.sell(BETWEEN_TAPS_MS);
    await sleep(GC_PAUSE_MS);
    const before = [page.app.readMemoryMb()];
    await sell(site, KIOSK, MANY_CLIENTS, { sales: options.count });
    await sleep(GC_PAUSE_MS);
    const after = [page.app.readMemoryMb()];
    await site.kill();
    return { before, after };
  });
  const first = { what: 'memory after one sale', unit: 'MB', samples: ours!.before };
  const last = { what: `memory after ${options.count} sales`, unit: 'MB', samples: ours!.after };
  const growth = { ...last, reference: { name: 'before', samples: first.samples }, atMost: 1.3 };
  if (theirs === undefined) return [growth];
  return [
    growth,
    { ...first, reference: { name: 'baseline', samples: theirs.before }, atMost: NO_WORSE },
    { ...last, reference: { name: 'baseline', samples: theirs.after }, atMost: NO_WORSE },
  ];
}

/** Counts the extra frames that each screen drops while another kiosk is selling, compared with an idle site. */
export async function measureFrames(folder: string, { seconds }: Options, checkout: string): Promise<Row[]> {
  const site = await prepareSite(await Site.createWithGames(folder, 3, checkout));
  const page = await Page.open(site, KIOSK);
  const countDropped = async () => {
    await sleep(1_000);
    const intervals = await page.evaluate(recordFrames, seconds, null);
    return sum(intervals.map((ms) => Math.max(0, Math.round(ms / FRAME_MS) - 1)));
  };
  const rows: Row[] = [];
  for (const screen of ['Sell', 'Sales', 'Reports', 'Kiosks', 'Log']) {
    await page.goToScreen(screen);
    const droppedWhenIdle = await countDropped();
    const [droppedWhenBusy] = await Promise.all([countDropped(), sellAtRate(site, OTHER_KIOSK, SALES_PER_SECOND, seconds + 2)]);
    const what = `${screen}: dropped at ${SALES_PER_SECOND} sales per second`;
    rows.push({ what, unit: 'frames', samples: [Math.max(0, droppedWhenBusy - droppedWhenIdle)] });
  }
  await site.kill();
  return rows;
}

/** Measures sales while the leader, which has the most messages to draw, shows the Protocol screen, and while it shows Sell. */
export async function measureWatching(folder: string, { passes, seconds }: Options): Promise<Row[]> {
  const site = await prepareSite(await Site.create(folder, 3));
  const page = await Page.open(site, KIOSK);
  const measure = async (screen: string) => {
    await waitFor(`kiosk ${KIOSK} to lead`, async () => {
      if ((await site.waitForLeader()) === KIOSK) return true;
      await site.files.ask(KIOSK, { op: 'change', change: 'leader', kiosk: KIOSK });
      return false;
    });
    await page.goToScreen(screen);
    await page.waitFor(screen === 'Protocol' ? '.diagram-row' : '.sell-button');
    await sleep(1_000);
    return sellAtRate(site, OTHER_KIOSK, SALES_PER_SECOND, seconds);
  };
  const screens = ['Protocol', 'Sell'];
  // The first pass only warms up.
  await measureInterleaved(screens, 1, measure);
  const pickSamples = compareSamples('closed', await measureInterleaved(screens, passes, measure));
  await site.kill();
  const what = `a sale with Protocol open, at ${SALES_PER_SECOND} per second`;
  return [
    { what: `${what}, p50`, unit: 'ms', ...pickSamples(median), atMost: 1.2 },
    { what: `${what}, p99`, unit: 'ms', ...pickSamples((latencies) => quantile(latencies, 0.99)), atMost: 1.5 },
  ];
}

/** Measures a fast scroll through a log of `count` entries. The page's work per frame must allow 60 frames per second. */
export async function measureScrolling(folder: string, { count, seconds }: Options): Promise<Row[]> {
  const site = await Site.create(folder, 1);
  await writeSeason(site.files, KIOSK, count);
  const page = await Page.open(site, KIOSK);
  await page.goToScreen('Log');
  await page.waitFor('.log-row');
  await page.send('Performance.enable', { timeDomain: 'threadTicks' });
  const readBusyMs = async () => {
    const { metrics } = await page.send<{ metrics: { name: string; value: number }[] }>('Performance.getMetrics');
    return 1_000 * metrics.find(({ name }) => name === 'TaskDuration')!.value;
  };
  const busyMsBefore = await readBusyMs();
  const intervals = await page.evaluate(recordFrames, seconds, '.log-list');
  const workMs = ((await readBusyMs()) - busyMsBefore) / intervals.length;
  await site.kill();
  return [
    { what: `scrolling ${count} log entries, work per frame`, unit: 'ms', samples: [workMs], atMost: FRAME_MS },
    { what: `scrolling ${count} log entries, frames`, unit: '/s', samples: [(1_000 * intervals.length) / sum(intervals)] },
  ];
}

/** Runs in the page. Returns the ms between frames. Unless `listSelector` is null, the list that it selects scrolls 1,440 px per frame. */
async function recordFrames(seconds: number, listSelector: string | null): Promise<number[]> {
  const times = [await new Promise(requestAnimationFrame)];
  while (times.at(-1)! - times[0]! < 1_000 * seconds) {
    if (listSelector !== null) document.querySelector(listSelector)!.scrollTop += 1_440;
    times.push(await new Promise(requestAnimationFrame));
  }
  return times.slice(1).map((time, index) => time - times[index]!);
}
