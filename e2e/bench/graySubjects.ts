import path from 'node:path';
import { Connections } from '../harness/connections';
import type { GrayHosts } from '../harness/grayHosts';
import { Site } from '../harness/site';
import { Etcd } from './etcd';
import type { Client } from './load';
import { waitFor } from './system';

export const NODES = [1, 2, 3];
/** Enough for all customers of a trial. */
const RESERVE_SIZE = 500;
const POLL_MS = 5;

export type SaleKind = 'online' | 'reserve';

/** Three nodes on hosts that can be half broken. */
export interface Subject {
  waitForLeader(): Promise<number>;
  /** Makes one attempt at a sale. Returns how the ticket was sold, or null if it was not. */
  sell(node: number, id: string): Promise<SaleKind | null>;
  kill(node: number): Promise<unknown>;
  close(): Promise<void>;
}

/** Three kiosks without windows, each with a reserve. */
export class KioskSite implements Subject {
  private readonly connections: Connections;
  private readonly killAll = () => void this.site.killAll();

  private constructor(private readonly site: Site) {
    this.connections = new Connections(site);
    process.prependListener('exit', this.killAll);
  }

  /** Resolves when each kiosk has its reserve, and has made a first sale. `checkout` is a built checkout of the app. */
  static async start(checkout: string, folder: string, hosts: GrayHosts): Promise<KioskSite> {
    const site = new Site(folder, path.join(checkout, 'out/main'));
    await site.createFiles({ name: 'bench', kiosks: NODES.length, events: ['cup=100000:1200'] });
    await site.editSite((file) => ({ ...file, events: file.events.map((event) => ({ ...event, keep: RESERVE_SIZE })) }));
    await site.placeOn(hosts);
    const subject = new KioskSite(site);
    await site.startAll(NODES);
    for (const kiosk of NODES) {
      await waitFor('a reserve', async () => (await site.status(kiosk)).reserve?.left[0]?.n === RESERVE_SIZE);
      await waitFor('a first sale', () => subject.sell(kiosk, `first:${kiosk}`));
    }
    return subject;
  }

  waitForLeader(kiosks: readonly number[] = NODES): Promise<number> {
    return waitFor('the kiosks to agree on a leader', async () => {
      const statuses = await Promise.all(kiosks.map((kiosk) => this.site.status(kiosk)));
      const { leader } = statuses[0]!;
      const haveAgreed = statuses.every((status) => status.leader === leader && status.notSelling === null);
      return haveAgreed && kiosks.find((kiosk) => kiosk === leader);
    });
  }

  async sell(kiosk: number, id: string): Promise<SaleKind | null> {
    const response = await this.connections.ask(kiosk, { op: 'buy', items: [{ n: 1 }], id });
    if (!response.ok || response.op !== 'buy') return null;
    return response.unreported ? 'reserve' : 'online';
  }

  /** Makes one sale after another, so that each has a slot of its own. */
  async fillSlots(kiosk: number, count: number): Promise<void> {
    for (let slot = 0; slot < count; slot += 1) await waitFor('a sale', () => this.sell(kiosk, `filler:${slot}`));
  }

  /** Starts a kiosk, and resolves as soon as it has links to both others. Returns how many slots it is then behind `other`. */
  async restart(kiosk: number, other: number): Promise<number> {
    await this.site.start(kiosk);
    const findLinkedStatus = () => this.site.status(kiosk).then((status) => status.connected.length === NODES.length - 1 && status);
    const { applied } = await waitFor('the links', findLinkedStatus, POLL_MS);
    return (await this.site.status(other)).applied - applied;
  }

  kill(kiosk: number): Promise<unknown> {
    return this.site.kill(kiosk);
  }

  async close(): Promise<void> {
    this.connections.close();
    await this.site.killAll();
    process.off('exit', this.killAll);
  }
}

export class EtcdOnHosts implements Subject {
  private constructor(
    private readonly etcd: Etcd,
    private readonly clients: readonly Client[],
  ) {}

  static async start(folder: string, hosts: GrayHosts): Promise<EtcdOnHosts> {
    const etcd = await Etcd.create(folder, hosts);
    for (const node of NODES) await etcd.start(node);
    await etcd.waitForLeader();
    return new EtcdOnHosts(etcd, await Promise.all(NODES.map((node) => etcd.openClient(node))));
  }

  waitForLeader(): Promise<number> {
    return this.etcd.waitForLeader();
  }

  async sell(node: number): Promise<SaleKind | null> {
    return (await this.clients[node - 1]!.sell()) === null ? null : 'online';
  }

  kill(node: number): Promise<void> {
    return this.etcd.program(node).kill();
  }

  async close(): Promise<void> {
    for (const client of this.clients) client.close();
    await this.etcd.kill();
  }
}
