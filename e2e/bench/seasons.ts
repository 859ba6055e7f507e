import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { SettingsFile } from '../../main/app/routes/settings';
import { hashPin } from '../../main/service/signIn/pins';
import { FOLLOW_UP_VIEW_MS, VIEW_INTERVAL_MS } from '../../main/service/status/viewFeed';
import { DEFAULT_SETTINGS } from '../../shared/api/defaults';
import { writeLog } from '../harness/season';
import { ROOT } from './app';
import { watchPauses } from './load';
import type { Options } from './options';
import { Page, PRICE_SELECTOR } from './page';
import { listComingGames, MANAGER, tellSeasons } from './pastSeasons';
import { compareSamples, measureInterleaved, type Row } from './report';
import { Site } from './site';
import { logProgress, waitFor } from './system';
import { prepareSite, probeOptions, readStartMs } from './window';

const KIOSK = 1;
export const PIN = '583914';
export const SEASON_COUNT = 10;
const RATIO_MAX = 1.3;
/** Only a site with a past has a snapshot of it to read, and closed shifts to list. `sales` bounds the start of a larger site. */
const UNBOUNDED = ['start', 'opening Shift'];
const PAUSE_MAX_MS = 100;
/** How long a measurement goes on after its step, to include the frames that follow. */
const SETTLE_MS = 500;

/** The screens, each with what it shows once it has loaded. */
const SCREENS = {
  Sales: '.sale-row',
  Shift: '.shift-list .list-row',
  Events: '[data-testid="event-next-0"]',
  Reports: '[data-testid="report"]',
  Gate: '.gate-columns',
  'Will-call': '.page',
  Printing: '.page',
  Clerks: '.list-row',
  Kiosks: '.page',
  Log: '.log-row',
};

/** Measures a kiosk that has ten past seasons, next to one that has none. Each round starts it anew, so that no report is cached. */
export async function measureSeasons(folder: string, { rounds }: Options): Promise<Row[]> {
  const sites = [await createSite(path.join(folder, 'old'), SEASON_COUNT), await createSite(path.join(folder, 'new'), 0)];
  const results = await measureInterleaved(sites, rounds, measureMorning);
  const pick = compareSamples('a new site', results);
  const rows = Object.keys(results[0]![0]!).map((what): Row => {
    const unit = what === 'memory' ? 'MB' : 'ms';
    return {
      what: `ten seasons: ${what}`,
      unit,
      ...pick((result) => result[what]!),
      ...(!UNBOUNDED.includes(what) && { atMost: RATIO_MAX }),
    };
  });
  const page = await Page.open(sites[0]!, KIOSK, {}, signIn);
  const { result: reportMs, pauseMs } = await watchPauses(sites[0]!.files, [KIOSK], () => page.time('report', {}));
  await sites[0]!.kill();
  return [
    ...rows,
    { what: 'ten seasons: first report over all times', unit: 'ms', samples: [reportMs] },
    { what: 'ten seasons: longest pause by that report', unit: 'ms', samples: [pauseMs], atMost: PAUSE_MAX_MS },
  ];
}

export async function createSite(folder: string, seasonCount: number, spares = 0): Promise<Site> {
  logProgress(`  writing ${seasonCount} seasons`);
  const site = await Site.create(folder, 1, ROOT, spares);
  const [pin, now] = [await hashPin(PIN), Date.now()];
  await site.files.editSite((file) => ({ ...file, events: listComingGames(now).slice(0, 1) }));
  await writeLog(site.files, KIOSK, (shop) => tellSeasons(shop, seasonCount, pin, now));
  await (await SettingsFile.open(site.files.dataFolder(KIOSK), console.error)).set({ ...DEFAULT_SETTINGS, printsAtOnce: true });
  return prepareSite(site);
}

export function signIn(page: Page) {
  return page.call('signIn', { clerk: MANAGER, pin: PIN });
}

/**
 * Starts the kiosk, sells, and opens each screen for the first time. Returns the time of the start and the
 * processor time of each other step, in ms, and the memory in MB.
 */
async function measureMorning(site: Site): Promise<Record<string, number>> {
  const figures: Record<string, number> = {};
  const page = await Page.open(site, KIOSK, probeOptions('app://kiosk/', 'signIn.js'), async (opened) => {
    figures.start = await readStartMs(opened.app);
    await signIn(opened);
  });
  const price = await page.locate(PRICE_SELECTOR);
  const measure = async (step: () => Promise<unknown>) => {
    const readMs = page.app.measureShortTime();
    await step();
    await sleep(SETTLE_MS);
    return readMs();
  };
  const sell = async () => {
    const printedBefore = site.countPrinted(KIOSK);
    await page.tapAt(price);
    await page.tap('.sell-button');
    await waitFor('the ticket', () => site.countPrinted(KIOSK) > printedBefore);
    await sleep(FOLLOW_UP_VIEW_MS + VIEW_INTERVAL_MS);
  };
  // The first sale starts the process that prints.
  await measure(sell);
  figures['a sale'] = await measure(sell);
  for (const [screen, selector] of Object.entries(SCREENS))
    figures[`opening ${screen}`] = await measure(() => page.goToScreen(screen).then(() => page.waitFor(selector)));
  figures.memory = page.app.readMemoryMb();
  await page.app.stop();
  return figures;
}
