import { connect, type Server, type Socket } from 'node:net';
import { Hosts } from './hosts';

const HOST = 1;

/**
 * A TCP relay that a test can cut. It is the only link between one kiosk on this machine and the other kiosks, which run in a network
 * namespace. The kiosk with the window stays outside, because Playwright could not reach it in the namespace.
 */
export class Cable {
  private readonly sockets = new Set<Socket>();
  private isCut = false;

  private constructor(
    private readonly hosts: Hosts,
    private readonly server: Server,
    port: number,
  ) {
    server.on('connection', (remoteSocket) => {
      this.track(remoteSocket);
      if (!this.isCut) remoteSocket.pipe(this.track(connect(port, '127.0.0.1')).on('error', () => remoteSocket.end())).pipe(remoteSocket);
    });
  }

  /**
   * Creates a host in a network namespace, and relays its connections to the kiosk at `port`. If this machine can't create the host, it
   * returns the reason as a string.
   */
  static async open(port: number): Promise<Cable | string> {
    const hosts = await Hosts.open([HOST]);
    if (typeof hosts === 'string') return hosts;
    return new Cable(hosts, await hosts.listen(HOST, port), port);
  }

  /** The command prefix that runs a program at the other end of the cable, in the network namespace. */
  get remotePrefix(): readonly string[] {
    return this.hosts.on(HOST);
  }

  /** Stops forwarding in both directions, without closing the sockets. */
  cut(): void {
    this.isCut = true;
    for (const socket of this.sockets) socket.unpipe();
  }

  /** Resumes forwarding for new connections, and destroys the old ones. */
  repair(): void {
    this.isCut = false;
    for (const socket of this.sockets) socket.destroy();
    this.sockets.clear();
  }

  async close(): Promise<void> {
    this.server.close();
    this.repair();
    await this.hosts.close();
  }

  private track(socket: Socket): Socket {
    this.sockets.add(socket);
    return socket.setNoDelay().on('error', () => undefined);
  }
}
