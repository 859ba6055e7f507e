import { setTimeout as sleep } from 'node:timers/promises';
import type { BuyResponse } from '../../shared/commands/sales/buy.format';
import type { Options } from './options';
import { Page } from './page';
import { measureInterleaved, type Row } from './report';
import { Site } from './site';
import { waitFor } from './system';
import { prepareSite } from './window';

const GATE = 1;
const KEY_PAUSES_MS = [5, 10, 20];
const KEYS_MAX = 40;
export const ADMITTED_SELECTOR = '[data-testid="verdict"][data-tone="good"]';
const BETWEEN_GUESTS_MS = 400;

/**
 * Measures the time from a scanner's first key to the frame that shows the verdict, for tickets that were claimed for printing. The
 * reference is a ticket without a claim, for which the gate waits for the signature.
 */
export async function measureGate(folder: string, { rounds }: Options): Promise<Row[]> {
  const site = await prepareSite(await Site.create(folder, 3));
  const page = await Page.open(site, GATE);
  const sellTicket = async (isClaimed: boolean) => {
    const { sale, tickets } = (await site.files.ask(GATE, { op: 'buy', items: [{ n: 1, event: 'cup' }] })) as BuyResponse;
    const { code } = (await page.call('tickets', sale))[0]!;
    if (isClaimed) await site.files.ask(GATE, { op: 'print', sale, tickets: [{ event: 'cup', number: tickets[0]! }] });
    return code;
  };
  await page.goToScreen('Gate');
  await page.waitFor('.gate');
  await page.evaluate(recordVerdicts, ADMITTED_SELECTOR);
  const measure = async (pauseMs: number, isClaimed: boolean) => {
    const code = await sellTicket(isClaimed);
    await sleep(BETWEEN_GUESTS_MS);
    await page.evaluate(() => performance.clearMarks());
    await typeCode(page, code, pauseMs);
    return waitFor('the verdict', () => page.evaluate(readVerdict));
  };
  for (const isClaimed of [true, false, true]) await measure(KEY_PAUSES_MS[0]!, isClaimed);
  const rows: Row[] = [];
  for (const pauseMs of KEY_PAUSES_MS) {
    const [known, unknown] = await measureInterleaved([true, false], rounds, (isClaimed) => measure(pauseMs, isClaimed));
    const reference = { name: 'whole code', samples: unknown!.map(({ ms }) => ms) };
    rows.push({ what: `first key to the verdict at ${pauseMs} ms a key`, unit: 'ms', samples: known!.map(({ ms }) => ms), reference });
    rows.push({ what: `keys until then at ${pauseMs} ms a key`, unit: 'keys', samples: known!.map(({ keys }) => keys), atMost: KEYS_MAX });
  }
  await site.kill();
  return rows;
}

/** Types a code and Enter. Like a scanner, it keeps its pace whether or not the page does. */
async function typeCode(page: Page, code: string, pauseMs: number): Promise<void> {
  const keys = [...code].map((key) => ({ key, code: `${/\d/.test(key) ? 'Digit' : 'Key'}${key}`, text: key }));
  await Promise.all(
    [...keys, { key: 'Enter', code: 'Enter', text: '\r' }].map(async (key, index) => {
      await sleep(index * pauseMs);
      const timestamp = Date.now() / 1_000;
      await Promise.all(['keyDown', 'keyUp'].map((type) => page.send('Input.dispatchKeyEvent', { type, ...key, timestamp })));
    }),
  );
}

/** Runs in the page. Marks the time at which each key was sent, and the first task after each frame in which a guest is newly admitted. */
export function recordVerdicts(selector: string): void {
  addEventListener('keydown', ({ timeStamp }) => performance.mark('key', { startTime: timeStamp }), true);
  let wasShown = false;
  new MutationObserver(() => {
    const isShown = document.querySelector(selector) !== null;
    if (isShown && !wasShown)
      requestAnimationFrame(() => {
        const { port1, port2 } = new MessageChannel();
        port1.onmessage = () => performance.mark('verdict');
        port2.postMessage(null);
      });
    wasShown = isShown;
  }).observe(document, { subtree: true, childList: true, attributes: true });
}

/** Runs in the page. Returns the time from the first key to the verdict and the keys sent until then, or null if there is no verdict yet. */
function readVerdict(): { ms: number; keys: number } | null {
  const [[verdict], keys] = [performance.getEntriesByName('verdict'), performance.getEntriesByName('key')];
  if (verdict === undefined) return null;
  return { ms: verdict.startTime - keys[0]!.startTime, keys: keys.filter(({ startTime }) => startTime <= verdict.startTime).length };
}
