import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { importPasses } from '../../main/io/client/passListImport';
import { PASSES_MAX } from '../../shared/domain/sales/passList';
import { watchPauses } from './load';
import type { Options } from './options';
import { Page } from './page';
import { compareSamples, measureInterleaved, type Row } from './report';
import { createSite, signIn } from './seasons';
import type { Site } from './site';
import { time } from './system';

const KIOSK = 1;
const SEASON_COUNT = 10;
/** The guests of two teams. */
const GUEST_COUNT = 200;
/** A pass takes two of the 30 coming games, and the last two are for the pauses. */
const PASS_COUNT_MAX = 14;
const RATIO_MAX = 1.3;
const PAUSE_MAX_MS = 100;
const POLL_MS = 5;

/** Measures the import of a pass list at a kiosk that has ten past seasons, next to one that has none. */
export async function measurePassList(folder: string, { passes }: Options): Promise<Row[]> {
  const [usual, longest] = [await writeList(folder, GUEST_COUNT), await writeList(folder, PASSES_MAX)];
  const sites = [await createSite(path.join(folder, 'old'), SEASON_COUNT), await createSite(path.join(folder, 'new'), 0)];
  const games = new Map(sites.map((site) => [site, Array.from({ length: 2 * PASS_COUNT_MAX }, (_, index) => `next-${index}`)]));
  const results = await measureInterleaved(sites, Math.min(passes, PASS_COUNT_MAX), async (site) => {
    const [first, second] = games.get(site)!.splice(0, 2);
    const page = await Page.open(site, KIOSK, {}, signIn);
    const figures = {
      ...(await importInWindow(page, usual, first!)),
      'imported with the client': await importWithClient(site, usual, second!),
      'again, with nothing new': await importWithClient(site, usual, second!),
    };
    await page.app.stop();
    return figures as Record<string, number>;
  });
  const pick = compareSamples('a new site', results);
  const [old] = sites as [Site];
  await Page.open(old, KIOSK, {}, signIn);
  const pauseRows: Row[] = [];
  // A list is compared with the log in one step, so that no sale comes in between. That step grows with the list.
  for (const [guestCount, file, game, bound] of [
    [GUEST_COUNT, usual, 'next-28', { atMost: PAUSE_MAX_MS }],
    [PASSES_MAX, longest, 'next-29', {}],
  ] as const)
    for (const attempt of ['imported', 'again']) {
      const { result, pauseMs } = await watchPauses(old.files, [KIOSK], () => importWithClient(old, file, game));
      const what = `ten seasons, a pass list of ${guestCount}: ${attempt}`;
      pauseRows.push({ what, unit: 'ms', samples: [result] }, { what: `${what}, longest pause`, unit: 'ms', samples: [pauseMs], ...bound });
    }
  await old.kill();
  return [
    ...Object.keys(results[0]![0]!).map((what) => ({
      what: `ten seasons, a pass list of ${GUEST_COUNT}: ${what}`,
      unit: 'ms',
      ...pick((result) => result[what]!),
      atMost: RATIO_MAX,
    })),
    ...pauseRows,
  ];
}

async function writeList(folder: string, guestCount: number): Promise<string> {
  const file = path.join(folder, `${guestCount}.csv`);
  const rows = Array.from({ length: guestCount }, (_, index) => `Guest Müller ${index},2,Player ${index % 50}`);
  await writeFile(file, ['Guest,Tickets,Player', ...rows].join('\n'));
  return file;
}

async function importWithClient(site: Site, file: string, event: string): Promise<number> {
  const connection = await site.files.connect(KIOSK);
  const ms = await time(async () => {
    const response = await importPasses(`"${file}" --event ${event}`, (request) => connection.execute(request));
    if (!response.ok) throw new Error(`the pass list was refused: ${response.message}`);
  });
  connection.close();
  return ms;
}

/** Returns the ms from each tap until the next step. */
async function importInWindow(page: Page, file: string, event: string) {
  const waitForDialog = (selector: string) => page.waitFor(`dialog[open] ${selector}`, POLL_MS);
  const tapPrimary = () => page.tap('dialog[open] .button-primary', '', POLL_MS);
  // Until the tabs are there, `goToScreen` would look in the menu.
  await page.waitFor('.tab[data-screen]');
  await page.goToScreen('Will-call');
  await page.tap('.page button', 'Pass list');
  await waitForDialog('input[type=file]');
  const { result } = await page.send<{ result: { objectId: string } }>('Runtime.evaluate', {
    expression: "document.querySelector('dialog[open] input[type=file]')",
  });
  const read = await time(async () => {
    await page.send('DOM.setFileInputFiles', { files: [file], objectId: result.objectId });
    await waitForDialog('select');
  });
  await page.evaluate((id) => {
    const select = document.querySelector<HTMLSelectElement>('dialog[open] select')!;
    select.value = id;
    select.dispatchEvent(new Event('change', { bubbles: true }));
  }, event);
  await page.locate('dialog[open] .button-primary');
  const shown = await time(() => tapPrimary().then(() => waitForDialog('.list-row')));
  await page.locate('dialog[open] .button-primary', 'Add');
  const imported = await time(() => tapPrimary().then(() => page.waitFor('body:not(:has(dialog[open]))', POLL_MS)));
  return { 'read in the window': read, 'its difference shown': shown, 'imported in the window': imported };
}
