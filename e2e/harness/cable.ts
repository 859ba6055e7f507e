import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { connect, type Server, type Socket } from 'node:net';
import { PrivateHosts } from './hosts';

const HOST = 1;

/** Listens on another host and passes the server to this process. */
const LISTEN = `
  const server = require('node:net').createServer();
  server.listen(Number(process.argv[1]), '127.0.0.1', () => process.send('server', server));
`;

/**
 * The only connection between a kiosk on this machine and a private host for the other kiosks. The kiosk with the window stays here,
 * because Playwright could not reach it in another network namespace.
 */
export class Cable {
  private readonly sockets = new Set<Socket>();
  private isCut = false;

  private constructor(
    private readonly hosts: PrivateHosts,
    private readonly server: Server,
    port: number,
  ) {
    server.on('connection', (far) => {
      this.hold(far);
      if (!this.isCut) far.pipe(this.hold(connect(port, '127.0.0.1')).on('error', () => far.end())).pipe(far);
    });
  }

  /** The cable to the kiosk at this port, or why it is impossible here. */
  static async to(port: number): Promise<Cable | string> {
    const hosts = await PrivateHosts.open([HOST]);
    if (typeof hosts === 'string') return hosts;
    const [program = '', ...words] = [...hosts.on(HOST), process.execPath, '-e', LISTEN, String(port)];
    const listener = spawn(program, words, { stdio: ['ignore', 'ignore', 'inherit', 'ipc'] });
    const [, server] = (await once(listener, 'message')) as [unknown, Server];
    listener.kill('SIGKILL');
    await once(listener, 'exit');
    return new Cable(hosts, server, port);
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
  mend(): void {
    this.isCut = false;
    for (const socket of this.sockets) socket.destroy();
    this.sockets.clear();
  }

  async close(): Promise<void> {
    this.server.close();
    this.mend();
    await this.hosts.close();
  }

  private hold(socket: Socket): Socket {
    this.sockets.add(socket);
    return socket.setNoDelay().on('error', () => undefined);
  }
}
