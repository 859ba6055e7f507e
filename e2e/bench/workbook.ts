import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { watchPauses } from './load';
import type { Options } from './options';
import { Page } from './page';
import { compareSamples, measureInterleaved, type Row } from './report';
import { createSite, signIn } from './seasons';
import type { Site } from './site';

const KIOSK = 1;
const SITES = { 'a new site': 0, 'a season': 1, 'ten seasons': 10 };
/** For a season. It is not relative to the CSV file, which needs neither a thread nor compression. */
const SAVE_MAX_MS = 1_000;
const DELAY_MAX_MS = 100;
const SALE_INTERVAL_MS = 20;

const saveWorkbook = (page: Page) => page.time('exportWorkbook', { query: {}, drive: null });
const saveCsv = (page: Page) => page.time('exportCsv', { query: { what: 'report', query: {} }, drive: null });

/** Measures the workbook of a report over all times, next to its CSV file. */
export async function measureWorkbook(folder: string, { passes }: Options): Promise<Row[]> {
  const rows: Row[] = [];
  for (const [name, seasonCount] of Object.entries(SITES)) {
    const site = await createSite(path.join(folder, `${seasonCount}`), seasonCount);
    const results = await measureInterleaved([saveWorkbook, saveCsv], passes, (save) =>
      withReport(site, async (page) => ({ first: await save(page), second: await save(page) })),
    );
    const pick = compareSamples('its CSV file', results);
    const { result: saleMs, pauseMs } = await withReport(site, (page) => watchPauses(site.files, [KIOSK], () => sellWhileSaving(page)));
    rows.push(
      { what: `${name}: workbook`, unit: 'ms', ...pick(({ first }) => first) },
      { what: `${name}: workbook again`, unit: 'ms', ...pick(({ second }) => second) },
      { what: `${name}: longest pause by the workbook`, unit: 'ms', samples: [pauseMs], atMost: DELAY_MAX_MS },
      { what: `${name}: slowest sale during the workbook`, unit: 'ms', samples: [saleMs], atMost: DELAY_MAX_MS },
    );
    if (seasonCount === 1)
      rows.push({
        what: `${name}: wait for the first workbook`,
        unit: 'ms',
        samples: results[0]!.map(({ first }) => first),
        atMost: SAVE_MAX_MS,
      });
  }
  return rows;
}

/** Starts the kiosk anew, and loads the report as the screen does before its buttons are tapped. */
async function withReport<T>(site: Site, measure: (page: Page) => Promise<T>): Promise<T> {
  const page = await Page.open(site, KIOSK, {}, signIn);
  await page.time('report', {});
  const result = await measure(page);
  await page.app.stop();
  return result;
}

/** Sells in the window until the workbook is saved, and returns the time of the slowest sale, in ms. */
async function sellWhileSaving(page: Page): Promise<number> {
  const sell = async () => {
    const [id, start] = [crypto.randomUUID(), performance.now()];
    const response = await page.call('execute', { op: 'buy', id, items: [{ event: 'next-0', n: 1 }] });
    if (!response.ok) throw new Error(`a sale failed: ${JSON.stringify(response)}`);
    const saleMs = performance.now() - start;
    // The checkout does so too. Otherwise the page would list every sale in the Messages dialog, and be busy with that.
    await page.call('acknowledge', id);
    return saleMs;
  };
  // The first sale after a start is slower anyway.
  await sell();
  let isSaved = false;
  const saving = saveWorkbook(page).finally(() => {
    isSaved = true;
  });
  let slowestMs = 0;
  for (; !isSaved; await sleep(SALE_INTERVAL_MS)) slowestMs = Math.max(slowestMs, await sell());
  await saving;
  return slowestMs;
}
