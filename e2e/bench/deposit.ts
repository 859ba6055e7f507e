import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { MutatingRequest, Request } from '../../shared/api/requests';
import type { Options } from './options';
import { Page, PRICE_SELECTOR } from './page';
import { compareSamples, measureInterleaved, type Row } from './report';
import { createSite, signIn } from './seasons';
import type { Site } from './site';
import { time, waitFor } from './system';

const KIOSK = 1;
const SEASON_COUNT = 10;
const CHECK_COUNT = 10;
const POLL_MS = 5;
const DIALOG = 'dialog[open]';
const OPENING = 'opening Not yet deposited';
const RATIO_MAX = 1.3;
/** How long the processor time is measured after a step, to include the frames that follow. */
const SETTLE_MS = 500;

/** Measures a safe drop and a day's deposit after ten seasons, next to a new site. Each pass starts anew, so that no report is cached. */
export async function measureDeposit(folder: string, { passes }: Options): Promise<Row[]> {
  const sites = [await createSite(path.join(folder, 'old'), SEASON_COUNT), await createSite(path.join(folder, 'new'), 0)];
  const results = await measureInterleaved(sites, passes, measureDay);
  const pick = compareSamples('a new site', results);
  return Object.keys(results[0]![0]!).map((what) => ({
    what: `ten seasons: ${what}`,
    unit: 'ms',
    ...pick((result) => result[what]!),
    ...(what === OPENING && { atMost: RATIO_MAX }),
  }));
}

/** Works the open shift to its end, opens the next one, and returns the time of each step, in ms. */
async function measureDay(site: Site): Promise<Record<string, number>> {
  const page = await Page.open(site, KIOSK, {}, signIn);
  const client = await site.files.connect(KIOSK);
  const ask = async (request: Request) => {
    const response = await client.execute(request);
    if (!response.ok) throw new Error(`${request.op} failed: ${JSON.stringify(response)}`);
  };
  /** An outcome that nobody has acknowledged would open a dialog. */
  const execute = async (request: MutatingRequest) => {
    const id = crypto.randomUUID();
    await page.call('execute', { ...request, id });
    await page.call('acknowledge', id);
  };
  const dropInWindow = async () => {
    const printedBefore = site.countPrinted(KIOSK);
    await page.tap('.page-actions .button', 'Safe drop');
    await page.tap(`${DIALOG} .key`, '1');
    const confirm = await page.locate(`${DIALOG} .button`, 'Drop $1');
    return time(async () => {
      await page.tapAt(confirm);
      await waitFor('the slip', () => site.countPrinted(KIOSK) > printedBefore, POLL_MS);
    });
  };
  await page.waitFor(PRICE_SELECTOR);
  await page.goToScreen('Shift');
  // The first slip starts the process that prints.
  await dropInWindow();
  const figures: Record<string, number> = {
    'from Drop to its slip': await dropInWindow(),
    'shift drop in the client': await time(() => ask({ op: 'shift', action: { kind: 'drop', cents: 100 } })),
  };
  const checks = Array.from({ length: CHECK_COUNT }, (_, index) => `${1_001 + index}`);
  for (const reference of checks) await execute({ op: 'buy', items: [{ event: 'next-0', n: 1 }], payment: { kind: 'check', reference } });
  await ask({ op: 'shift', action: { kind: 'close', counted: 20_000, checks } });
  await execute({ op: 'shift', action: { kind: 'open', float: 20_000 } });
  figures['deposit in the client'] = await time(() => ask({ op: 'deposit' }));
  await page.goToScreen('Reports');
  await page.waitFor('[data-testid="report"]');
  const tab = await page.locate('.report-tabs > button', 'Drawers');
  const readProcessorMs = page.app.measureShortTime();
  await page.tapAt(tab);
  await page.waitFor('.deposit-amount');
  await sleep(SETTLE_MS);
  figures[OPENING] = readProcessorMs();
  await page.tap('.deposit-due .button');
  const confirm = await page.locate(`${DIALOG} .button-primary`);
  const printedBefore = site.countPrinted(KIOSK);
  figures['from Deposit to its slip'] = await time(async () => {
    await page.tapAt(confirm);
    await waitFor('the slip', () => site.countPrinted(KIOSK) > printedBefore, POLL_MS);
  });
  figures['deposits in the client'] = await time(() => ask({ op: 'deposits' }));
  client.close();
  await page.app.stop();
  return figures;
}
