import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { BuyResponse } from '../../shared/commands/sales/buy.format';
import type { Options } from './options';
import { Page } from './page';
import { compareSamples, measureInterleaved, type Row } from './report';
import { createSite, signIn } from './seasons';
import type { Site } from './site';
import { waitFor } from './system';

const KIOSK = 1;
const SEASON_COUNT = 10;
const WAITING_SALES = 2_000;
const SALES_AT_ONCE = 100;
const SEARCH_MAX_MS = 50;
/** A print's confirmation and its views are over after this time. */
const SETTLE_MS = 500;
const FIRST_NAMES = ['Zoë', 'José', 'Ann', 'Łukasz', 'Mary-Jane', 'Wei', 'Émile'];

const nameGuest = (index: number) => `${FIRST_NAMES[index % FIRST_NAMES.length]} Müller${String(index).padStart(4, '0')}`;

/** Measures will-call with 2,000 waiting sales for one game, after ten seasons and at a new site. */
export async function measureWillCall(folder: string, { rounds }: Options): Promise<Row[]> {
  const sites = [await createSite(path.join(folder, 'old'), SEASON_COUNT), await createSite(path.join(folder, 'new'), 0)];
  const counters = [];
  for (const site of sites) counters.push(await openCounter(site));
  const results = await measureInterleaved(counters, rounds, ({ measure }) => measure());
  await Promise.all(sites.map((site) => site.kill()));
  const pick = compareSamples('a new site', results);
  const searches = ['window', 'client'] as const;
  return [
    ...searches.flatMap((way) =>
      ['after ten seasons', 'at a new site'].map((when, index): Row => {
        const samples = results[index]!.map((result) => result[way]);
        return { what: `will-call: a name among 2,000 in the ${way}, ${when}`, unit: 'ms', samples, atMost: SEARCH_MAX_MS };
      }),
    ),
    { what: 'will-call: a sale for pick-up, after ten seasons', unit: 'ms', ...pick(({ sale }) => sale) },
    { what: 'will-call: a hand-over until its claim, after ten seasons', unit: 'ms', ...pick(({ handOver }) => handOver) },
    { what: 'will-call: reading the 2,000 names once, after ten seasons', unit: 'ms', samples: [counters[0]!.firstMs] },
  ];
}

async function openCounter(site: Site) {
  const page = await Page.open(site, KIOSK, {}, signIn);
  const client = await site.files.connect(KIOSK);
  const time = async (request: Parameters<typeof client.execute>[0]) => {
    const start = performance.now();
    const response = await client.execute(request);
    if (!response.ok) throw new Error(response.message);
    return { ms: performance.now() - start, response };
  };
  const keep = (index: number) => time({ op: 'buy', items: [{ n: 1, event: 'next-0' }], pickUp: nameGuest(index), id: `keep-${index}` });
  for (let first = 0; first < WAITING_SALES; first += SALES_AT_ONCE)
    await Promise.all(Array.from({ length: SALES_AT_ONCE }, (_, index) => keep(first + index)));
  const firstMs = await page.time('willCall', { text: '', limit: 1 });
  await page.goToScreen('Will-call');
  await page.waitFor('.pick-up');
  let round = 0;
  const measure = async () => {
    round += 1;
    const index = (round * 397) % WAITING_SALES;
    const text = `muller${String(index).padStart(4, '0')}`;
    const window = await page.evaluate(timeSearch, text, nameGuest(index));
    const { ms: clientMs } = await time({ op: 'will-call', name: text });
    const sold = await keep(WAITING_SALES + round);
    const handedOver = await time({ op: 'pick-up', sale: (sold.response as BuyResponse).sale });
    await waitFor('the ticket', () => site.countPrinted(KIOSK) >= round);
    await sleep(SETTLE_MS);
    return { window, client: clientMs, sale: sold.ms, handOver: handedOver.ms };
  };
  return { firstMs, measure };
}

/** Runs in the page. Returns the time from the text's entry into the search to the first task after the frame that shows only its row. */
async function timeSearch(text: string, name: string): Promise<number> {
  const input = document.querySelector<HTMLInputElement>('.search-box input')!;
  input.focus();
  input.select();
  const start = performance.now();
  await new Promise<void>((resolve) => {
    const observer = new MutationObserver(() => {
      const rows = document.querySelectorAll('.pick-up strong');
      if (rows.length !== 1 || rows[0]!.textContent !== name) return;
      observer.disconnect();
      requestAnimationFrame(() => setTimeout(resolve));
    });
    observer.observe(document, { subtree: true, childList: true });
    document.execCommand('insertText', false, text);
  });
  return performance.now() - start;
}
