import path from 'node:path';
import { findFreePorts } from '../scripts/ports.mjs';
import { EtcdClient } from './etcdClient';
import type { Client, Cluster } from './load';
import { Program } from './processes';
import { ensureInstalled, logProgress, run, waitFor } from './system';

const ETCD_PATH = '/usr/bin/etcd';
/** The shortest timeouts that etcd recommends, which give it its fastest failover on one machine. */
const TIMING_ARGS = ['--heartbeat-interval', '50', '--election-timeout', '500'];
/** A value of the same size as a sale's command in the log. */
const VALUE = 'x'.repeat(200);

interface Status {
  readonly header?: { readonly member_id: string };
  readonly leader?: string;
  readonly raftIndex?: string;
}

/** A three-node etcd cluster on this machine, with fsync and without TLS. */
export class Etcd implements Cluster {
  readonly nodes = [1, 2, 3];
  private readonly programs = new Map<number, Program>();
  private requestCount = 0;

  private constructor(
    private readonly folder: string,
    private readonly ports: readonly number[],
  ) {}

  static async create(folder: string): Promise<Etcd> {
    ensureInstalled('etcd', 'etcd-server');
    logProgress(`  ${run(ETCD_PATH, '--version').split('\n')[0]}`);
    return new Etcd(folder, await findFreePorts(6));
  }

  program(node: number): Program {
    return this.programs.get(node)!;
  }

  async start(node: number): Promise<void> {
    const peerUrl = (other: number) => this.url(this.nodes.length + other);
    const args = [
      ...['--name', `n${node}`, '--data-dir', path.join(this.folder, `etcd-${node}`), '--log-level', 'error'],
      ...['--listen-client-urls', this.url(node), '--advertise-client-urls', this.url(node)],
      ...['--listen-peer-urls', peerUrl(node), '--initial-advertise-peer-urls', peerUrl(node)],
      ...['--initial-cluster', this.nodes.map((other) => `n${other}=${peerUrl(other)}`).join(',')],
    ];
    this.programs.set(node, new Program([ETCD_PATH, ...args, ...TIMING_ARGS], { stdio: 'ignore' }));
  }

  waitForLeader(): Promise<number> {
    return waitFor('etcd to agree on a leader', async () => {
      const statuses = await Promise.all(this.nodes.map((node) => this.fetchStatus(node)));
      const first = statuses[0]!;
      const haveAgreed = statuses.every(
        ({ leader, raftIndex }) => leader === first.leader && Math.abs(Number(raftIndex) - Number(first.raftIndex)) <= 2,
      );
      return haveAgreed && this.nodes.find((_, index) => statuses[index]!.header?.member_id === first.leader);
    });
  }

  async openClient(node: number): Promise<Client> {
    const client = new EtcdClient(this.url(node));
    // This first write opens the connection before anything is measured.
    await client.put('hello', VALUE);
    return {
      sell: async () => {
        this.requestCount += 1;
        const key = `sale-${this.requestCount}`;
        return (await client.put(key, VALUE)) ? key : null;
      },
      close: () => client.close(),
    };
  }

  async kill(): Promise<void> {
    for (const program of this.programs.values()) await program.kill();
  }

  private url(node: number): string {
    return `http://127.0.0.1:${this.ports[node - 1]}`;
  }

  /** Returns a node's status, or an empty object if it does not respond. */
  private fetchStatus(node: number): Promise<Status> {
    return fetch(`${this.url(node)}/v3/maintenance/status`, { method: 'POST', body: '{}', signal: AbortSignal.timeout(1_000) })
      .then((response) => response.json())
      .catch(() => ({}));
  }
}
