import type { Server } from 'node:net';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { SettingsFile } from '../../main/app/routes/settings';
import { ReceiptPrinter } from '../../main/io/printing/testing/receiptPrinter';
import { DEFAULT_SETTINGS } from '../../shared/api/defaults';
import { MAX_RESERVE_PER_EVENT } from '../../shared/constants';
import { DOTS_PER_MM } from '../../shared/domain/sales/paper';
import { SlowDisk } from '../harness/slowDisk';
import { SlowNetwork } from '../harness/slowNetwork';
import { assertDelayed, sell } from './load';
import { Page } from './page';
import { sum } from './report';
import { Site } from './site';
import { logProgress, waitFor } from './system';

const KIOSK = 3;
/** These have no windows. At a real site, their drawing would not take the processor from the measured kiosk either. */
const OTHER_KIOSKS = [1, 2];
const PRINTER_PORT = 9_100;
const BETWEEN_TAPS_MS = 150;
/** On a busy machine, an order may meet an election or be sold from the reserve. It then does not count. */
const ATTEMPTS_MAX = 3;

export interface Conditions {
  /** What is added to each sync of every kiosk. */
  readonly syncMs: number;
  /** What is added to a round trip between two kiosks. The link to the printer has no delay. */
  readonly roundTripMs: number;
  readonly paperMmPerSecond: number;
}

export interface OrderTimes {
  /** From the tap until the printer begins the first ticket. */
  readonly firstMs: number;
  /** From the tap until it cuts the last one. */
  readonly lastMs: number;
  /** How long it stands still between two tickets, on average. NaN for one ticket. */
  readonly gapMs: number;
  /** How long this much paper takes at its speed. */
  readonly printerMs: number;
}

/** A follower with its window, a reserve and an emulated receipt printer, at a site of three kiosks whose disks and links can be slow. */
export class PaperCounter {
  private readonly printer = new ReceiptPrinter();
  private isCutOff = false;

  private constructor(
    private readonly site: Site,
    private readonly page: Page,
    private readonly network: SlowNetwork,
    private readonly disks: readonly SlowDisk[],
    private readonly printerServer: Server,
  ) {
    printerServer.on('connection', (socket) => this.printer.attach(socket.setNoDelay()));
  }

  /** `checkout` is a built checkout of the app. Throws if this machine can't slow down disks or links. */
  static async open(folder: string, checkout: string): Promise<PaperCounter> {
    const site = await Site.create(folder, 3, checkout);
    const { files, nodes } = site;
    const [disks, network] = [await SlowDisk.createAll(folder, nodes), await SlowNetwork.open(nodes)];
    if (typeof disks === 'string') throw new Error(disks);
    if (typeof network === 'string') throw new Error(network);
    await files.placeOn({ address: (id) => network.address(id), on: (id) => [...network.on(id), ...disks.get(id)!.commandPrefix] });
    await files.editSite((file) => ({ ...file, events: file.events.map((event) => ({ ...event, keep: MAX_RESERVE_PER_EVENT })) }));
    await (await SettingsFile.open(files.dataFolder(KIOSK), console.error)).set({ ...DEFAULT_SETTINGS, printsAtOnce: true });
    files.programs = path.join(checkout, 'out/main');
    process.prependListener('exit', () => void files.killAll());
    await files.startAll(OTHER_KIOSKS);
    const page = await Page.open(site, KIOSK);
    const counter = new PaperCounter(site, page, network, [...disks.values()], await network.hosts.listen(KIOSK, PRINTER_PORT));
    const form = { name: null, label: 'Bench', address: `127.0.0.1:${PRINTER_PORT}`, paper: 'roll80', hasDrawer: true } as const;
    const name = await page.call('saveReceiptPrinter', form);
    await page.call('testReceiptPrinter', { name, language: 'en' });
    await page.call('printChoice', { printer: name, paper: form.paper });
    await page.evaluate(() => addEventListener('click', ({ timeStamp }) => performance.mark('tap', { startTime: timeStamp }), true));
    await waitFor('a reserve', async () => (await files.status(KIOSK)).reserve?.left.length);
    return counter;
  }

  /** Cuts the kiosk's link for good, and waits until it sells from its reserve. */
  async cutOff(): Promise<void> {
    this.isCutOff = true;
    await this.network.hosts.unplug(KIOSK);
    await waitFor('the kiosk to be alone', async () => (await this.site.files.status(KIOSK)).reserve?.alone);
  }

  /** Sells an order in the window. Throws if the delays don't apply, or if it can't be sold as intended: at a follower, or cut off. */
  async serve(tickets: number, conditions: Conditions, attempt = 1): Promise<OrderTimes> {
    const { page, printer, site, isCutOff } = this;
    await this.prepare(conditions);
    const before = await site.files.status(KIOSK);
    const probe = await sell(site, KIOSK, 1, { sales: 1 });
    const printedBefore = printer.pieces.length;
    for (let ticket = 0; ticket < tickets; ticket += 1) await page.tapPrice();
    await sleep(BETWEEN_TAPS_MS);
    await page.tap('.sell-button');
    await waitFor(`${tickets} tickets`, () => printer.pieces.length >= printedBefore + tickets);
    // Let the kiosk confirm the tickets and remove their jobs, so that the next customer does not wait for that.
    await sleep(BETWEEN_TAPS_MS + (tickets + 4) * conditions.syncMs + 2 * conditions.roundTripMs);
    const pieces = printer.pieces.slice(printedBefore);
    if (pieces.length !== tickets) throw new Error(`${pieces.length} pieces were printed for ${tickets} tickets`);
    const { leader, reserve } = await site.files.status(KIOSK);
    const hasUsedReserve = reserve!.unreported.length > 0 || !isDeepStrictEqual(reserve!.reported, before.reserve!.reported);
    if (isCutOff ? !reserve!.alone : hasUsedReserve || leader !== before.leader) {
      const problem = `the kiosk did not stay ${isCutOff ? 'cut off' : 'online with one leader'} during an order`;
      if (attempt === ATTEMPTS_MAX) throw new Error(problem);
      logProgress(`  ${problem}; repeating it`);
      return this.serve(tickets, conditions, attempt + 1);
    }
    assertDelayed(probe.latencies, conditions.syncMs + (isCutOff ? 0 : conditions.roundTripMs));
    const tappedAt = await page.evaluate(() => performance.timeOrigin + performance.getEntriesByName('tap').at(-1)!.startTime);
    return {
      firstMs: pieces[0]!.startedAt! - tappedAt,
      lastMs: pieces.at(-1)!.cutAt - tappedAt,
      gapMs: sum(pieces.slice(1).map(({ startedAt }, index) => startedAt! - pieces[index]!.cutAt)) / (tickets - 1),
      printerMs: (1_000 * sum(pieces.map(({ rows }) => rows.length))) / printer.model.rowsPerSecond!,
    };
  }

  /** Throws if the printer has received anything wrong. */
  async close(): Promise<void> {
    await Promise.all([this.site.kill(), this.site.files.killAll()]);
    this.printerServer.close();
    await Promise.all([this.network.close(), this.printer.close()]);
  }

  private async prepare({ syncMs, roundTripMs, paperMmPerSecond }: Conditions): Promise<void> {
    const { site, isCutOff } = this;
    await waitFor(`kiosk ${KIOSK} to follow`, async () => {
      if (isCutOff || (await site.waitForLeader()) !== KIOSK) return true;
      await site.files.ask(KIOSK, { op: 'change', change: 'leader', kiosk: OTHER_KIOSKS[0]! });
      return false;
    });
    this.printer.model.rowsPerSecond = paperMmPerSecond * DOTS_PER_MM;
    this.network.setRoundTrip(roundTripMs);
    await Promise.all(this.disks.map((disk) => disk.setDelay(syncMs)));
  }
}
