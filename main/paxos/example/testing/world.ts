import { type Millis, type NodeId, TICK_MS } from '../../index';
import { CounterNode, type Io, type Stored } from '../counter';

const NETWORK_MS = 1;
/** Node 1 has the fastest disk, so that as the leader it has voted long before the others. */
const getWriteMs = (id: NodeId): Millis => (id === 1 ? 2 : 10);

/** A simulated clock, network and disks for counter nodes, of which 1, 2 and 3 are the initial members. It is deterministic. */
export class World {
  now: Millis = 0;
  /** The nodes that are running. */
  readonly nodes = new Map<NodeId, CounterNode>();
  readonly disks = new Map<NodeId, Stored>();
  /** What happens next, earliest first. */
  private readonly events: { readonly at: Millis; readonly run: () => void }[] = [];
  private seed = 1;

  node(id: NodeId): CounterNode {
    return this.nodes.get(id)!;
  }

  get leader(): CounterNode | undefined {
    return [...this.nodes.values()].find(({ replica }) => replica.leadership !== null);
  }

  /** Starts each node from its disk, and links it to the running ones. */
  start(...ids: NodeId[]): void {
    for (const id of ids) {
      const self = { node: id, incarnation: `incarnation${id}`, name: `node ${id}`, host: 'localhost', port: id, priority: 0 };
      if (!this.disks.has(id)) this.disks.set(id, { self, snapshot: null, journal: [] });
      const io = this.createIo(id, () => this.nodes.get(id) === node);
      const node: CounterNode = new CounterNode(io, this.disks.get(id)!, { initialMembers: [1, 2, 3], mayBootstrap: true });
      const others = [...this.nodes.values()];
      this.nodes.set(id, node);
      for (const other of others) {
        node.onConnected(other.createHello(id));
        other.onConnected(node.createHello(other.self.node));
      }
      const tick = () => {
        if (this.nodes.get(id) !== node) return;
        node.tick();
        this.schedule(TICK_MS, tick);
      };
      tick();
    }
  }

  /** Cuts the power of these nodes. Their writes in progress and their messages in transit are lost. */
  crash(...ids: NodeId[]): void {
    for (const id of ids) this.nodes.delete(id);
    for (const other of this.nodes.values()) for (const id of ids) other.onDisconnected(id);
  }

  schedule(afterMs: Millis, run: () => void): void {
    const at = this.now + afterMs;
    this.events.splice(this.events.findLastIndex((event) => event.at <= at) + 1, 0, { at, run });
  }

  /** Lets simulated time pass, but no further than until `isDone` holds. */
  async run(ms: Millis, isDone = () => false): Promise<void> {
    const end = this.now + ms;
    for (;;) {
      // Let the nodes go on with what they have awaited.
      await new Promise((resolve) => setImmediate(resolve));
      if (isDone()) return;
      if (this.events[0] === undefined || this.events[0].at > end) break;
      const { at, run } = this.events.shift()!;
      this.now = at;
      run();
    }
    this.now = end;
  }

  /**
   * Acts as a client: asks the leader until it answers with something other than false or null.
   * @throws Error if it never does
   */
  async ask<T>(request: (leader: CounterNode) => Promise<T | false | null>): Promise<T> {
    for (let attempt = 0; attempt < 20; attempt += 1) {
      await this.run(1_000, () => this.leader !== undefined);
      const answers: (T | false | null)[] = [];
      if (this.leader !== undefined) void request(this.leader).then((answer) => answers.push(answer));
      await this.run(1_000, () => answers.length > 0);
      const [answer = null] = answers;
      if (answer !== false && answer !== null) return answer;
    }
    throw new Error('no leader answers');
  }

  private createIo(id: NodeId, isRunning: () => boolean): Io {
    const write = (change: (disk: Stored) => Partial<Stored>) =>
      new Promise<void>((resolve) =>
        this.schedule(getWriteMs(id), () => {
          if (!isRunning()) return;
          const disk = this.disks.get(id)!;
          this.disks.set(id, { ...disk, ...change(disk) });
          resolve();
        }),
      );
    return {
      appendToJournal: (records) => write(({ journal }) => ({ journal: [...journal, ...records] })),
      replaceJournal: (journal) => write(() => ({ journal })),
      replaceSnapshot: (snapshot) => write(() => ({ snapshot })),
      send: (to, message) =>
        this.schedule(NETWORK_MS, () => {
          if (isRunning()) this.nodes.get(to)?.onMessage(this.node(id).self, message);
        }),
      now: () => this.now,
      // Park and Miller's generator.
      random: () => {
        this.seed = (this.seed * 48_271) % (2 ** 31 - 1);
        return this.seed / 2 ** 31;
      },
    };
  }
}
