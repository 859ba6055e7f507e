import { MANY_CLIENTS, sell, watchPauses } from './load';
import type { Options } from './options';
import { Page } from './page';
import { readMemoryMb } from './processes';
import { measureInterleaved, median, type Row } from './report';
import { Site } from './site';
import { logProgress } from './system';

const KIOSK = 1;
/** The memory, a search and a restart have bounds only up to this many sales, because each of them grows with the number of sales. */
const BOUNDED_SALES = 100_000;
/** The timed searches: the oldest ticket, an unsold ticket, a clerk and an event that have no sales, a sale id, and a request id. */
const QUERIES = [{ text: '1' }, { text: '999999' }, { clerk: 'nobody' }, { event: 'gala' }, { text: '50.1' }, { text: 'bench:700' }];

/** Measures a single kiosk twice: after a tenth of `count` sales, and after all of them. */
export async function measureGrowth(folder: string, { count, passes }: Options): Promise<Row[]> {
  const site = await Site.create(folder, 1);
  const rows: Row[] = [];
  for (const totalSales of [Math.ceil(count / 10), count]) {
    logProgress(`  selling up to ${totalSales}`);
    const addRow = (what: string, unit: string, samples: number[], bound: Pick<Row, 'atMost'> = {}) =>
      rows.push({ what: `${totalSales} sales: ${what}`, unit, samples, ...bound });
    const whileSmall = (atMost: number) => (totalSales <= BOUNDED_SALES ? { atMost } : {});
    const page = await Page.open(site, KIOSK);
    const sales = totalSales - (await site.countSoldTickets());
    const salesPhase = await watchPauses(site.files, [KIOSK], () => sell(site, KIOSK, MANY_CLIENTS, { sales }));
    addRow('rate on the way there', '/s', [salesPhase.result.perSecond]);
    addRow('longest pause on the way there', 'ms', [salesPhase.pauseMs], { atMost: 100 });
    addRow('memory of the main process', 'MB', [readMemoryMb(page.app.pid)], whileSmall(300));
    addRow('memory of all processes', 'MB', [page.app.readMemoryMb()]);

    const queryPhase = await watchPauses(site.files, [KIOSK], async () => ({
      searches: await measureInterleaved(QUERIES, passes, (query) => page.time('search', { ...query, limit: 50 })),
      reportMs: await page.time('report', {}),
    }));
    const slowestSearchMs = Math.max(...queryPhase.result.searches.map(median));
    addRow('slowest kind of search', 'ms', [slowestSearchMs], whileSmall(50));
    addRow('first report', 'ms', [queryPhase.result.reportMs]);
    addRow('longest pause by a search or report', 'ms', [queryPhase.pauseMs], { atMost: 100 });

    const restartsMs: number[] = [];
    while (restartsMs.length < passes) {
      await site.kill();
      const { startedAt } = await site.launch(KIOSK);
      await site.waitForLeader();
      restartsMs.push(Date.now() - startedAt);
    }
    addRow('restart until it leads, worst', 'ms', [Math.max(...restartsMs)], whileSmall(2_000));
    await site.kill();
  }
  return rows;
}
