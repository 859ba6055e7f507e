import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Hosts } from '../harness/hosts';
import type { Options } from './options';
import { Page, PRINTED_SELECTOR } from './page';
import { quantile, type Row } from './report';
import { Site } from './site';
import { logProgress, waitFor } from './system';

const RESERVE_SIZE = 10;
const ARRIVAL_INTERVAL_MS = 2_000;
const PRINT_DELAY_MS = 1_000;
const SERVED_WITHIN_MS = 3_000;
const DOWN_MS = 5_000;
const UP_MS = [2_000, 3_000, 2_500];
const POLL_MS = 25;

/** The fault patterns. Each says whose packets are dropped, and in which iptables chains. */
const PATTERNS = {
  "a follower's link": ['follower', ['INPUT', 'OUTPUT']],
  'packets to a follower': ['follower', ['INPUT']],
  'packets from a follower': ['follower', ['OUTPUT']],
  "the leader's link": ['leader', ['INPUT', 'OUTPUT']],
  'all links': ['all', ['INPUT', 'OUTPUT']],
} as const;

/** Drops the packets of real kiosks for five seconds at a time, while a clerk at each of them sells and prints in the window. */
export async function measureFlapping(folder: string, { rounds }: Options): Promise<Row[]> {
  const site = await Site.create(path.join(folder, 'site'), 3);
  const hosts = await Hosts.open(site.nodes);
  if (typeof hosts === 'string') throw new Error(hosts);
  await site.files.placeOn(hosts);
  await site.files.editSite((file) => ({ ...file, events: file.events.map((event) => ({ ...event, keep: RESERVE_SIZE })) }));
  const pages = await Promise.all(site.nodes.map((kiosk) => Page.open(site, kiosk)));
  // Make one unmeasured sale at each kiosk, because the first sale loads the printing code.
  await Promise.all(pages.map(serve));
  const rows: Row[] = [];
  for (const [name, pattern] of Object.entries(PATTERNS)) {
    logProgress(`dropping ${name}`);
    const end = performance.now() + rounds * ARRIVAL_INTERVAL_MS;
    const [resumeMs, ...waitsMs] = await Promise.all([
      flap(site, hosts, pattern, end),
      ...pages.map((page, index) => serveQueue(page, rounds, (index * ARRIVAL_INTERVAL_MS) / pages.length)),
    ]);
    const servedPercents = waitsMs.map((kioskWaits) => (100 * kioskWaits.filter((ms) => ms <= SERVED_WITHIN_MS).length) / rounds);
    rows.push(
      { what: `${name}: customers served in 3 s, worst kiosk`, unit: '%', samples: [Math.min(...servedPercents)], atLeast: 95 },
      { what: '  longest wait for a printed ticket', unit: 'ms', samples: [quantile(waitsMs.flat(), 1)] },
      { what: '  from the return of the link until a leader is reached', unit: 'ms', samples: resumeMs, atMost: 500 },
    );
  }
  for (const kiosk of site.nodes) site.assertPrinted(kiosk, 1 + rounds * Object.keys(PATTERNS).length);
  await site.kill();
  await hosts.close();
  return rows;
}

/**
 * Repeatedly cuts and restores links until the time `end`. Returns one duration per restoration: how many ms the affected kiosks took to
 * reach a leader again.
 */
async function flap(site: Site, hosts: Hosts, [target, chains]: (typeof PATTERNS)[keyof typeof PATTERNS], end: number): Promise<number[]> {
  const resumeMs: number[] = [];
  let leader = await site.waitForLeader();
  const follower = site.nodes.findLast((kiosk) => kiosk !== leader)!;
  while (performance.now() < end) {
    const kiosks = target === 'all' ? site.nodes : [target === 'leader' ? leader : follower];
    const runIptables = (action: string) =>
      Promise.all(kiosks.map((id) => hosts.run(id, chains.map((chain) => `iptables -w ${action} ${chain} -j DROP`).join('; '))));
    await runIptables('-A');
    await sleep(DOWN_MS);
    await runIptables('-D');
    const upAt = performance.now();
    const upTimeElapsed = sleep(UP_MS[resumeMs.length % UP_MS.length]);
    const findLeader = async () => {
      const statuses = await Promise.all(kiosks.map((kiosk) => site.files.status(kiosk)));
      return statuses.every(({ notSelling }) => notSelling === null) && statuses[0]!.leader;
    };
    leader = await waitFor('the link to be used', findLeader, POLL_MS);
    resumeMs.push(performance.now() - upAt);
    await upTimeElapsed;
  }
  return resumeMs;
}

/** Returns how long each customer waited for the printed ticket, including the time in the queue. */
async function serveQueue(page: Page, customerCount: number, firstArrivalMs: number): Promise<number[]> {
  const start = performance.now() + firstArrivalMs;
  const waitsMs: number[] = [];
  for (let index = 0; index < customerCount; index += 1) {
    const arrivedAt = start + index * ARRIVAL_INTERVAL_MS;
    await sleep(Math.max(0, arrivedAt - performance.now()));
    waitsMs.push((await serve(page)) - arrivedAt);
  }
  return waitsMs;
}

/** Sells one ticket and prints it. Returns the time at which the window reported the ticket as printed. */
async function serve(page: Page): Promise<number> {
  await page.tapPrice(POLL_MS);
  await page.tap('.sell-button', '', POLL_MS);
  await page.waitFor('dialog[open]', POLL_MS);
  await sleep(PRINT_DELAY_MS);
  await page.tap('dialog[open] .button-primary', 'Print', POLL_MS);
  await page.waitFor(PRINTED_SELECTOR, POLL_MS);
  const printedAt = performance.now();
  await page.tap('dialog[open] button', 'Done', POLL_MS);
  return printedAt;
}
