import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Request } from '../../shared/api/requests';
import type { Options } from './options';
import { Page } from './page';
import { measureInterleaved, type Row } from './report';
import { createSite, signIn } from './seasons';
import type { Site } from './site';
import { waitFor } from './system';

const KIOSK = 1;
const SEASON_COUNT = 10;
const RATIO_MAX = 1.5;
const WARM_UP_ROUNDS = 3;
/** Lets the work of the last step end, and is longer than a double tap. */
const BETWEEN_STEPS_MS = 600;

/** Measures a sale by check next to one in cash, at a new site and after ten seasons. */
export async function measureChecks(folder: string, { rounds }: Options): Promise<Row[]> {
  const rows: Row[] = [];
  for (const [name, seasonCount] of Object.entries({ 'a new site': 0, 'ten seasons': SEASON_COUNT }))
    rows.push(...(await measureSite(await createSite(path.join(folder, String(seasonCount)), seasonCount), name, rounds)));
  return rows;
}

async function measureSite(site: Site, name: string, rounds: number): Promise<Row[]> {
  const page = await Page.open(site, KIOSK, {}, signIn);
  const withClient = async (isCheck: boolean) => {
    const request: Request = { op: 'buy', items: [{ n: 1 }], payment: isCheck ? { kind: 'check', reference: '1042' } : { kind: 'cash' } };
    await sleep(BETWEEN_STEPS_MS);
    const startedAt = performance.now();
    const response = await site.files.ask(KIOSK, request);
    if (!response.ok) throw new Error(response.message);
    return performance.now() - startedAt;
  };
  const inWindow = async (isCheck: boolean) => {
    const printedBefore = site.countPrinted(KIOSK);
    await page.tapPrice();
    if (isCheck) {
      await page.tap('.payment-referenced');
      await sleep(BETWEEN_STEPS_MS);
      await page.tap('dialog input:not([type=radio])');
      await page.send('Input.insertText', { text: '1042' });
      await page.tap('dialog .button-primary');
      await page.waitFor('.payment-reference');
    }
    const button = await page.locate('.sell-button');
    await sleep(BETWEEN_STEPS_MS);
    await page.evaluate(recordNextSale);
    await page.tapAt(button);
    const ms = await waitFor('the result', () => page.evaluate(() => performance.getEntriesByName('sale')[0]?.duration ?? null));
    await waitFor('the ticket', () => site.countPrinted(KIOSK) > printedBefore);
    await sleep(BETWEEN_STEPS_MS);
    return ms;
  };
  const rows: Row[] = [];
  for (const [way, measure] of Object.entries({ 'with the client': withClient, 'from the tap on Sell to the result': inWindow })) {
    await measureInterleaved([true, false], WARM_UP_ROUNDS, measure);
    const [samples, cash] = await measureInterleaved([true, false], rounds, measure);
    const what = `${name}: a sale by check ${way}`;
    rows.push({ what, unit: 'ms', samples: samples!, reference: { name: 'in cash', samples: cash! }, atMost: RATIO_MAX });
  }
  await site.kill();
  return rows;
}

/** Runs in the page. Measures from the next click to the first task after the frame that shows the sale. */
function recordNextSale(): void {
  performance.clearMeasures();
  const onClick = ({ timeStamp: start }: Event) => {
    const observer = new MutationObserver(() => {
      if (document.querySelector('[data-testid=result][data-state=sold]') === null) return;
      observer.disconnect();
      requestAnimationFrame(() => setTimeout(() => performance.measure('sale', { start })));
    });
    observer.observe(document, { subtree: true, childList: true, attributes: true });
  };
  addEventListener('click', onClick, { capture: true, once: true });
}
