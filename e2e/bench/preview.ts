import { setTimeout as sleep } from 'node:timers/promises';
import type { Options } from './options';
import { Page } from './page';
import { compareSamples, measureInterleaved, type Row } from './report';
import { Site } from './site';
import { waitFor } from './system';

const KIOSK = 1;
const TICKET_COUNTS = [97, 3];
/** The page counts as done once it takes less than a tenth of this time. */
const IDLE_MS = 500;

/** Measures the processor time of all of a kiosk's processes, from the tap on Sell until the previews are drawn. */
export async function measurePreview(folder: string, { passes }: Options, checkout: string): Promise<Row[]> {
  const site = await Site.create(folder, 1, checkout);
  const page = await Page.open(site, KIOSK);
  // The first preview starts the process that prints.
  await preview(page, 1);
  const times = await measureInterleaved(TICKET_COUNTS, passes, (count) => preview(page, count));
  await site.kill();
  const [many, few] = TICKET_COUNTS;
  return [{ what: `a sale and preview of ${many} tickets`, unit: 'ms', ...compareSamples(`${few} tickets`, times)((ms) => ms) }];
}

async function preview(page: Page, count: number): Promise<number> {
  const waitUntilIdle = () =>
    waitFor('the kiosk to be idle', async () => {
      const readMs = page.app.measureShortTime();
      await sleep(IDLE_MS);
      return readMs() < IDLE_MS / 10;
    });
  await page.tapPrice();
  await page.tap('.quantity .key-quiet');
  await waitUntilIdle();
  for (const digit of String(count)) await page.tap('.quantity-dialog .key', digit);
  await page.tap('.quantity-dialog .button-primary');
  await waitUntilIdle();
  const readMs = page.app.measureShortTime();
  await page.tap('.sell-button');
  await page.waitFor(`.preview:nth-child(${count}):last-child`);
  await page.waitFor('.preview img');
  await waitUntilIdle();
  const ms = readMs();
  await page.tap('dialog[open] button', 'Later');
  await waitUntilIdle();
  return ms;
}
