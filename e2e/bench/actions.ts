import { mkdir } from 'node:fs/promises';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Arguments, RouteName } from '../../renderer/api/call';
import { parseLine } from '../../shared/api/commandLine';
import type { OkResponse } from '../../shared/commands';
import type { BuyResponse } from '../../shared/commands/sales/buy.format';
import type { BackupState } from '../../shared/commands/site/backups';
import { MAX_TICKETS_PER_BUY } from '../../shared/constants';
import { watchPauses } from './load';
import { Page } from './page';
import { MANAGER } from './pastSeasons';
import type { Row } from './report';
import { createSite, PIN, SEASON_COUNT, signIn } from './seasons';
import type { Site } from './site';
import { time, waitFor } from './system';

const [KIOSK, NEWCOMER] = [1, 2];
const GAME = 'next-0';
const PAUSE_MAX_MS = 100;
/** Only an action that shows its progress may take longer. */
const QUICK_MS_MAX = 2_000;
const POLL_MS = 50;
const LONG = { showsProgress: true };

/** Times the slowest actions of each screen, once each and with nothing cached, and how long they keep the kiosk from selling. */
export async function measureActions(folder: string): Promise<Row[]> {
  const rows: Row[] = [];
  for (const [name, seasonCount] of Object.entries({ 'a new site': 0, 'ten seasons': SEASON_COUNT })) {
    const site = await createSite(path.join(folder, String(seasonCount)), seasonCount, 1);
    try {
      const office = await openOffice(site);
      for (const work of [lookThingsUp, serveAndCount, runTheSite, addAndRetire]) await work(office);
      rows.push(...office.rows.map((row) => ({ ...row, what: `${name}: ${row.what}` })));
    } finally {
      await Promise.all([site.kill(), site.files.killAll()]);
    }
  }
  return rows;
}

type Office = Awaited<ReturnType<typeof openOffice>>;

async function openOffice(site: Site) {
  const page = await Page.open(site, KIOSK, {}, signIn);
  const { site: format } = await page.call('view');
  const rows: Row[] = [];
  const measure = async (what: string, action: () => Promise<unknown>, { showsProgress = false } = {}) => {
    const { result: ms, pauseMs } = await watchPauses(site.files, [KIOSK], () => time(action));
    rows.push({ what, unit: 'ms', samples: [ms], ...(!showsProgress && { atMost: QUICK_MS_MAX }) });
    rows.push({ what: `${what}, longest pause`, unit: 'ms', samples: [pauseMs], atMost: PAUSE_MAX_MS });
  };
  const type = <R extends OkResponse>(line: string) => {
    const parsed = parseLine(line, format);
    if (!parsed?.ok) throw new Error(`${line}: ${parsed?.message}`);
    return site.files.askUntilOk<R>(KIOSK, parsed.request);
  };
  return {
    site,
    page,
    rows,
    measure,
    type,
    /** Measures the call that a screen makes. */
    call: <N extends RouteName>(what: string, route: N, ...argument: Arguments<N>) => measure(what, () => page.time(route, ...argument)),
    /** Measures a command, which the window sends as the same request. */
    command: (screen: string, line: string) => measure(`${screen}, ${line}`, () => type(line)),
  };
}

async function lookThingsUp({ page, call, measure }: Office): Promise<void> {
  await call('Gate, a ticket number of any game', 'gateTickets', { ticket: { number: 1 }, action: 'in' });
  await call('Gate, a name that nobody has', 'gateGroups', { name: 'nobody' });
  await call('Gate, who has come', 'attendance', GAME);
  await call('Sales, a search that finds nothing', 'search', { text: 'nobody', limit: 50 });
  await call('Events, what a cancellation would refund', 'refundable', GAME);
  await call('Shift, the X report', 'shiftReport', 0);
  await call('Log, its oldest page', 'log', { from: 1, limit: 500 });
  await call('Kiosks, the changes of members', 'membershipChanges');
  await measure('Reports, over all times', () => page.time('report', {}), LONG);
  for (const what of ['sales', 'scans'] as const)
    await measure(`Reports, all ${what} as CSV`, () => page.time('exportCsv', { query: { what, query: {} }, drive: null }), LONG);
  await measure('Reports, all shifts as CSV', () => page.time('exportCsv', { query: { what: 'shifts' }, drive: null }), LONG);
}

async function serveAndCount({ site, page, call, command, measure, type }: Office): Promise<void> {
  const print = (what: string, start: () => Promise<unknown>) => {
    const printedBefore = site.countPrinted(KIOSK);
    return measure(what, () => start().then(() => waitFor('the PDF', () => site.countPrinted(KIOSK) > printedBefore)), LONG);
  };
  const { sale } = await type<BuyResponse>(`buy ${MAX_TICKETS_PER_BUY} ${GAME}`);
  await call(`Printing, the list of ${MAX_TICKETS_PER_BUY} previews`, 'tickets', sale);
  await print(`Printing, ${MAX_TICKETS_PER_BUY} tickets as a PDF`, () => page.time('print', { sale, printer: null, paper: 'roll80' }));
  await print('Printing, the X report', () => page.time('printShiftReport', 0));
  for (const line of [`payment ${sale} card`, `replace ${sale}`, `void ${sale} --manager`]) await command('Sales', line);
  const [{ shift } = { shift: 0 }] = await page.call('shifts', { before: null, limit: 1 });
  for (const line of ['shift in 5 --reason Coins', 'shift close 200', `recount 300 --shift ${shift} --reason Mistyped`, 'shift open 200'])
    await command('Shift', line);
}

async function runTheSite({ site, call, command, measure, type }: Office): Promise<void> {
  const approval = { clerk: MANAGER, pin: PIN };
  await call('Clerks, signing in', 'signIn', approval);
  await command('Clerks', 'clerk add sam --pin 740193');
  await call('Clerks, the emergency sheet', 'emergencySheet', { approval });
  for (const line of [`event cancel ${GAME}`, 'refunds']) await command('Events', line);
  const drive = path.join(site.files.folder, 'drive');
  await mkdir(drive);
  const backUp = async () => {
    let state = await type<OkResponse & BackupState>(`backups ${drive}`);
    for (; state.lastGoodAt === null; state = await type('backups')) {
      if (state.error !== null) throw new Error(`the backup has failed: ${JSON.stringify(state.error)}`);
      await sleep(POLL_MS);
    }
  };
  await measure('Kiosks, a backup', backUp, LONG);
  for (const line of ['invite', 'invite cancel']) await command('Kiosks', line);
}

async function addAndRetire({ site, command, measure, type }: Office): Promise<void> {
  const join = () => site.files.start(NEWCOMER).then(() => type(`add_kiosk ${NEWCOMER}`));
  await measure('Kiosks, from the start of an empty kiosk until it votes', join, LONG);
  for (const line of [`change leader ${NEWCOMER}`, `change remove ${NEWCOMER}`, `retire ${NEWCOMER}`]) await command('Kiosks', line);
}
