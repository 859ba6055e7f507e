import { existsSync, readdirSync } from 'node:fs';
import path from 'node:path';
import { DAY_MS, HOUR_MS } from '../../shared/constants';
import { Site as SiteFiles } from '../harness/site';
import { App, type LaunchOptions, ROOT } from './app';
import type { Client, Cluster } from './load';
import { waitFor } from './system';

/** An event has at most a million tickets, so the clients alternate between two events to avoid selling out. */
const EVENTS = ['cup', 'league'];
const GAME_COUNT = 30;
export const PRICES = [
  { id: 'adult', name: 'Adult', price: 1_200 },
  { id: 'student', name: 'Student', price: 800 },
  { id: 'senior', name: 'Senior', price: 700 },
  { id: 'child', name: 'Child', price: 500 },
];

/** The kiosks of one site on this machine. Each is the Electron app with its window open. */
export class Site implements Cluster {
  readonly files: SiteFiles;
  private readonly apps = new Map<number, App>();
  private requestCount = 0;

  /** `folder` must have been filled by `create`. `checkout` is a built checkout of the app. */
  constructor(
    folder: string,
    readonly nodes: readonly number[],
    readonly checkout = ROOT,
  ) {
    this.files = new SiteFiles(folder, path.join(ROOT, 'out/main'));
  }

  /** Creates the files of a site with this many kiosks, and with the keys of `spares` more that are no members. It starts none of them. */
  static async create(folder: string, kiosks: number, checkout = ROOT, spares = 0): Promise<Site> {
    const nodes = Array.from({ length: kiosks }, (_, index) => index + 1);
    const site = new Site(folder, nodes, checkout);
    const events = EVENTS.map((event) => `${event}=1000000:1200`);
    // Let a baseline checkout create the site with its own program, because it may not understand the files that this version writes.
    const baselineCommand = checkout === ROOT ? undefined : [process.execPath, path.join(checkout, 'scripts/run.mjs'), 'site'];
    await site.files.createFiles({ name: 'bench', kiosks: kiosks + spares, members: kiosks, events }, baselineCommand);
    return site;
  }

  /** Like `create`, with a season of weekly games at four prices. The first game starts in an hour. */
  static async createWithGames(folder: string, kiosks: number, checkout: string): Promise<Site> {
    const site = await Site.create(folder, kiosks, checkout);
    const events = Array.from({ length: GAME_COUNT }, (_, index) => ({
      id: EVENTS[index] ?? `game-${index + 1}`,
      name: `Home game ${index + 1}`,
      starts: new Date(Date.now() + HOUR_MS + 7 * index * DAY_MS).toISOString(),
      capacity: index < EVENTS.length ? 1_000_000 : 5_000,
      categories: PRICES,
    }));
    await site.files.editSite((file) => ({ ...file, events }));
    return site;
  }

  program(kiosk: number): App {
    return this.apps.get(kiosk)!;
  }

  /** Starts a kiosk, and resolves when it responds to clients. Its window may still be loading. */
  async launch(kiosk: number, options: LaunchOptions = {}): Promise<App> {
    const app = await App.launch([this.checkout, ...this.files.kioskArgs(kiosk)], { wrapper: this.files.wrapper(kiosk), ...options });
    this.apps.set(kiosk, app);
    await app.waitForOutput(/^ready /m);
    return app;
  }

  async start(kiosk: number, options?: LaunchOptions): Promise<App> {
    const app = await this.launch(kiosk, options);
    await app.waitForWindow();
    return app;
  }

  waitForLeader(): Promise<number> {
    return waitFor('the kiosks to agree on a leader', async () => {
      const responses = await Promise.all(this.nodes.map((kiosk) => this.files.ask(kiosk, { op: 'status' })));
      const statuses = responses.flatMap((response) => (response.ok && response.op === 'status' ? [response] : []));
      if (statuses.length < this.nodes.length) return false;
      const first = statuses[0]!;
      const areLinked = statuses.every(({ connected, majority }) => majority && connected.length === statuses.length - 1);
      const haveAgreed = statuses.every(
        ({ leader, applied }) => leader === first.leader && applied > 0 && Math.abs(applied - first.applied) <= 2,
      );
      return areLinked && haveAgreed && first.leader;
    });
  }

  async openClient(kiosk: number): Promise<Client> {
    const connection = await this.files.connect(kiosk);
    return {
      sell: async () => {
        this.requestCount += 1;
        const id = `bench:${this.requestCount}`;
        const { ok } = await connection.execute({ op: 'buy', items: [{ n: 1, event: EVENTS[this.requestCount % EVENTS.length]! }], id });
        return ok ? id : null;
      },
      close: () => connection.close(),
    };
  }

  async countSoldTickets(): Promise<number> {
    const response = await this.files.ask(await this.waitForLeader(), { op: 'show', last: 1 });
    return response.ok && response.op === 'show' ? response.state.events.reduce((total, { sold }) => total + sold, 0) : 0;
  }

  /** Counts the PDF files that the kiosk has printed. */
  countPrinted(kiosk: number): number {
    const folder = path.join(this.files.dataFolder(kiosk), 'tickets');
    return existsSync(folder) ? readdirSync(folder).filter((name) => name.endsWith('.pdf')).length : 0;
  }

  /** @throws Error unless the kiosk has printed exactly this many PDF files */
  assertPrinted(kiosk: number, expectedCount: number): void {
    const count = this.countPrinted(kiosk);
    if (count !== expectedCount) throw new Error(`kiosk ${kiosk} made ${expectedCount} sales, but printed ${count} files`);
  }

  async kill(): Promise<void> {
    await Promise.all([...this.apps.values()].map((app) => app.kill()));
  }
}
