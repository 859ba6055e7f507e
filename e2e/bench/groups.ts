import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { AdmitRequest } from '../../shared/commands/gate/admit.format';
import type { BuyResponse } from '../../shared/commands/sales/buy.format';
import { MAX_CAPACITY, MAX_TICKETS_PER_BUY } from '../../shared/constants';
import { formatId } from '../../shared/i18n/ticketText';
import { ADMITTED_SELECTOR, recordVerdicts } from './gate';
import type { Options } from './options';
import { Page } from './page';
import { measureInterleaved, type Row } from './report';
import { createSite, SEASON_COUNT, signIn } from './seasons';
import type { Site } from './site';
import { waitFor } from './system';

const GATE = 1;
const EVENT = 'school-day';
const RATIO_MAX = 3;
const WARM_UP_ROUNDS = 5;
/** Lets the work of the last step end, and is longer than a double tap. */
const BETWEEN_STEPS_MS = 600;

/** Measures the check-in of the largest group next to one scan, at a new site and after ten seasons. */
export async function measureGroups(folder: string, { rounds }: Options): Promise<Row[]> {
  const rows: Row[] = [];
  for (const [name, seasonCount] of Object.entries({ 'a new site': 0, 'ten seasons': SEASON_COUNT }))
    rows.push(...(await measureSite(await createSite(path.join(folder, String(seasonCount)), seasonCount), name, rounds)));
  return rows;
}

async function measureSite(site: Site, name: string, rounds: number): Promise<Row[]> {
  const page = await Page.open(site, GATE, {}, signIn);
  const event = { id: EVENT, name: 'School day', capacity: MAX_CAPACITY, categories: [{ id: 'pupil', name: 'Pupil', price: 100 }] };
  await site.files.askUntilOk(GATE, { op: 'event', action: { kind: 'create', event } });
  /** Returns the sale of a group, or the code of a single ticket. */
  const sell = async (isGroup: boolean) => {
    const items = [{ n: isGroup ? MAX_TICKETS_PER_BUY : 1, event: EVENT }];
    const { sale } = (await site.files.askUntilOk(GATE, { op: 'buy', items })) as BuyResponse;
    return isGroup ? sale : (await page.call('tickets', sale))[0]!.code;
  };
  const withClient = async (isGroup: boolean) => {
    const sold = await sell(isGroup);
    const request: AdmitRequest = { op: 'admit', ...(isGroup ? { ticket: { sale: sold } } : { code: sold }) };
    await sleep(BETWEEN_STEPS_MS);
    const startedAt = performance.now();
    const response = await site.files.ask(GATE, request);
    if (!response.ok) throw new Error(response.message);
    return performance.now() - startedAt;
  };
  const inWindow = async (isGroup: boolean) => {
    const sold = await sell(isGroup);
    if (isGroup) await page.tap('.gate-form > .button');
    await page.send('Input.insertText', { text: formatId(sold) });
    const button = await page.locate(isGroup ? '.gate-group-buttons .button' : '.gate-form > .button');
    await sleep(BETWEEN_STEPS_MS);
    await page.evaluate(() => {
      performance.clearMarks();
      addEventListener('click', ({ timeStamp }) => performance.mark('tap', { startTime: timeStamp }), { capture: true, once: true });
    });
    await page.tapAt(button);
    const ms = await waitFor('the verdict', () => page.evaluate(readVerdictMs));
    await sleep(BETWEEN_STEPS_MS);
    return ms;
  };
  await page.goToScreen('Gate');
  await page.waitFor('.gate');
  await page.evaluate(recordVerdicts, ADMITTED_SELECTOR);
  const rows: Row[] = [];
  for (const [way, measure] of Object.entries({ 'with the client': withClient, 'from the tap to the verdict': inWindow })) {
    await measureInterleaved([true, false], WARM_UP_ROUNDS, measure);
    const [samples, scans] = await measureInterleaved([true, false], rounds, measure);
    const what = `${name}: a group of ${MAX_TICKETS_PER_BUY} ${way}`;
    rows.push({ what, unit: 'ms', samples: samples!, reference: { name: 'one scan', samples: scans! }, atMost: RATIO_MAX });
  }
  await site.kill();
  return rows;
}

/** Runs in the page. Returns null if there is no verdict yet. */
function readVerdictMs(): number | null {
  const [[verdict], [tap]] = [performance.getEntriesByName('verdict'), performance.getEntriesByName('tap')];
  return verdict === undefined || tap === undefined ? null : verdict.startTime - tap.startTime;
}
