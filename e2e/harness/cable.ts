import { connect, type Server, type Socket } from 'node:net';
import { Hosts } from './hosts';

const HOST = 1;

/**
 * The only connection between a kiosk on this machine and a private host for the other kiosks. The kiosk with the window stays here,
 * because Playwright could not reach it in another network namespace.
 */
export class Cable {
  private readonly sockets = new Set<Socket>();
  private isCut = false;

  private constructor(
    private readonly hosts: Hosts,
    private readonly server: Server,
    port: number,
  ) {
    server.on('connection', (far) => {
      this.track(far);
      if (!this.isCut) far.pipe(this.track(connect(port, '127.0.0.1')).on('error', () => far.end())).pipe(far);
    });
  }

  /** The cable to the kiosk at this port, or why it is impossible here. */
  static async to(port: number): Promise<Cable | string> {
    const hosts = await Hosts.open([HOST]);
    if (typeof hosts === 'string') return hosts;
    const listen = `const server = require('node:net').createServer().listen(${port}, '127.0.0.1', () => process.send('server', server));`;
    return new Cable(hosts, await hosts.openSocket<Server>(HOST, listen), port);
  }

  /** The beginning of a command line that runs at the other end. */
  get farEnd(): readonly string[] {
    return this.hosts.on(HOST);
  }

  /** Nothing arrives any more, and neither side is told. */
  cut(): void {
    this.isCut = true;
    for (const socket of this.sockets) socket.unpipe();
  }

  /** The old connections are lost. */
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
