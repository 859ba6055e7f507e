/** The network's half of `Io`: one TCP connection to each peer, with a line of JSON for each message. Nobody is authenticated. */
import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import { z } from 'zod';
import { ballotSchema, createMessageSchema, type Member, type Message, memberSchema, type NodeId } from '../paxos';
import { type Counter, type CounterNode, commandSchema } from '../paxos/example/counter';
import { fromJson, toJson } from './json';

export const HOST = '127.0.0.1';
const REDIAL_MS = 200;
/** Peers exchange heartbeats, so a connection that is idle for this long is of no use. */
const IDLE_TIMEOUT_MS = 10_000;
/** The limit of a line, and of what waits to be sent to a peer. */
const BUFFER_BYTES_MAX = 4 * 1024 * 1024;

const members = z.array(memberSchema);
const bootstrap = z.object({ kind: z.literal('bootstrap'), uid: z.string(), members });
const value = z.discriminatedUnion('kind', [
  commandSchema,
  bootstrap,
  z.object({ kind: z.literal('configuration'), members }),
  z.object({ kind: z.literal('no-op') }),
]);
const messageSchema = createMessageSchema<Counter>({ value, bootstrap, readId: z.string(), partKind: z.string() }, BUFFER_BYTES_MAX);
const helloSchema = z.object({
  cluster: z.string(),
  self: memberSchema,
  observedVotes: z.array(z.object({ node: z.int(), incarnation: z.string(), ballot: ballotSchema, slot: z.int() })),
});

export class Links {
  /** The connections whose handshake is complete. */
  private readonly sockets = new Map<NodeId, Socket>();
  private node: CounterNode | null = null;

  /** @param cluster any text that differs from cluster to cluster. It keeps two logs apart that meet by mistake */
  constructor(
    private readonly cluster: string,
    private readonly ports: ReadonlyMap<NodeId, number>,
  ) {}

  /** Takes a node's port. Peers are turned away until `start`. @throws the system's error: EADDRINUSE if the port is taken */
  async listen(id: NodeId): Promise<void> {
    const server = createServer((socket) => (this.node === null ? socket.destroy() : this.serve(this.node, socket, null)));
    await once(server.listen(this.ports.get(id), HOST), 'listening');
  }

  /** Keeps the node linked from now on. Of any two nodes, the one with the lower id dials. */
  start(node: CounterNode): void {
    this.node = node;
    for (const id of this.ports.keys()) if (id > node.self.node) this.dial(node, id);
  }

  /** Drops the message if there is no link, or if the peer has stopped reading. */
  send(to: NodeId, message: Message<Counter>): void {
    const socket = this.sockets.get(to);
    if (socket !== undefined && socket.writableLength < BUFFER_BYTES_MAX) writeLine(socket, message);
  }

  private dial(node: CounterNode, id: NodeId): void {
    const socket = connect(this.ports.get(id)!, HOST, () => this.sendHello(node, socket, id));
    socket.on('close', () => setTimeout(() => this.dial(node, id), REDIAL_MS));
    this.serve(node, socket, id);
  }

  private sendHello(node: CounterNode, socket: Socket, to: NodeId): void {
    writeLine(socket, { ...node.createHello(to), cluster: this.cluster });
  }

  /**
   * Reads a hello and then messages, and closes the connection on anything else.
   * @param dialled null at the listener, which learns from the hello who has called, and only then can answer
   */
  private serve(node: CounterNode, socket: Socket, dialled: NodeId | null): void {
    let peer: Member | null = null;
    const isExpected = (id: NodeId) => (dialled === null ? id < node.self.node : id === dialled);
    const onHello = (data: unknown) => {
      const hello = helloSchema.safeParse(data).data;
      if (hello?.cluster !== this.cluster || !isExpected(hello.self.node)) return void socket.destroy();
      peer = hello.self;
      this.unlink(node, peer.node);
      if (dialled === null) this.sendHello(node, socket, peer.node);
      this.sockets.set(peer.node, socket);
      node.onConnected(hello);
    };
    readLines(socket, (data) => {
      if (peer === null) return onHello(data);
      const message = messageSchema.safeParse(data).data;
      if (message === undefined) socket.destroy();
      else node.onMessage(peer, message);
    });
    socket.setNoDelay().setTimeout(IDLE_TIMEOUT_MS, () => socket.destroy());
    // Every error is followed by `close`.
    socket.on('error', () => undefined);
    socket.on('close', () => {
      if (peer !== null && this.sockets.get(peer.node) === socket) this.unlink(node, peer.node);
    });
  }

  private unlink(node: CounterNode, id: NodeId): void {
    this.sockets.get(id)?.destroy();
    if (this.sockets.delete(id)) node.onDisconnected(id);
  }
}

function writeLine(socket: Socket, data: unknown): void {
  socket.write(`${toJson(data)}\n`);
}

function readLines(socket: Socket, onLine: (data: unknown) => void): void {
  let rest = '';
  socket.setEncoding('utf8').on('data', (text: string) => {
    const lines = (rest + text).split('\n');
    rest = lines.pop()!;
    for (const line of lines) if (!socket.destroyed) onLine(fromJson(line));
    if (rest.length > BUFFER_BYTES_MAX) socket.destroy();
  });
}
