import { once } from 'node:events';
import https from 'node:https';
import net, { type AddressInfo, type Socket as TcpSocket } from 'node:net';
import type { TLSSocket } from 'node:tls';
import { Server, type Socket } from 'socket.io';
import { type LocalizedMessage, localized, toEnglish } from '../../shared/i18n/messages';
import type { Hello } from '../log/messages';
import { admit } from './admission';
import { ConnectionLimiter, peerAddress } from './connectionLimiter';
import type { LinkCallbacks, MeshOptions, TlsFiles } from './options';
import { describeCertificateFault, describeOversizedMessage, isTooLarge } from './refusals';
import {
  CHOSEN_EVENT,
  CLOSE_GRACE_MS,
  CONNECT_TIMEOUT_MS,
  FIRST_BYTE_TIMEOUT_MS,
  HELLO_EVENT,
  LINK_REFUSED_EVENT,
  LISTEN_RETRY_MS,
  MESSAGE_BYTES_MAX,
  PING_INTERVAL_MS,
  PING_TIMEOUT_MS,
  REQUEST_CHECK_MS,
  REQUEST_HEADER_BYTES_MAX,
} from './settings';

/** A permanent failure to listen, with a message for the operator. */
export class MeshError extends Error {
  override readonly name = 'MeshError';
}

/** Accepts connections from other kiosks. Each must pass the limiter, present a site certificate, and send a valid hello. */
export class Listener {
  /** Accepts TCP connections, and hands those that pass the limiter to `https`. */
  private readonly tcpServer = net.createServer({ noDelay: true }, (socket) => this.onConnection(socket));
  private readonly limiter: ConnectionLimiter;
  private readonly https: https.Server;
  private readonly server: Server;
  private readonly sockets = new Set<TcpSocket>();
  private boundPort = 0;
  private retryTimer: NodeJS.Timeout | undefined;
  private listenError: LocalizedMessage | null = null;

  constructor(
    private readonly options: MeshOptions,
    private readonly callbacks: LinkCallbacks,
  ) {
    this.limiter = new ConnectionLimiter(
      () => performance.now(),
      (address) => callbacks.onRefused(`turned away connections from ${address}: too many at once that show no certificate of this site`),
    );
    this.https = https.createServer(
      {
        ...secureContextOptions(options.tls),
        requestCert: true,
        rejectUnauthorized: true,
        handshakeTimeout: CONNECT_TIMEOUT_MS,
        maxHeaderSize: REQUEST_HEADER_BYTES_MAX,
        headersTimeout: CONNECT_TIMEOUT_MS,
        requestTimeout: CONNECT_TIMEOUT_MS,
        keepAliveTimeout: CONNECT_TIMEOUT_MS,
        connectionsCheckingInterval: REQUEST_CHECK_MS,
      },
      // Nothing is served over HTTP, but `doctor` on another kiosk reads the Date header to compare clocks.
      (_request, response) => response.writeHead(404, { connection: 'close' }).end(),
    );
    this.server = new Server(this.https, {
      transports: ['websocket'],
      allowUpgrades: false,
      serveClient: false,
      pingInterval: PING_INTERVAL_MS,
      pingTimeout: PING_TIMEOUT_MS,
      maxHttpBufferSize: MESSAGE_BYTES_MAX,
      connectTimeout: CONNECT_TIMEOUT_MS,
      perMessageDeflate: false,
    });
    this.https.on('tlsClientError', (error: NodeJS.ErrnoException, socket: TLSSocket) => this.refuseHandshake(error, socket));
    this.server.use((socket, next) => this.authorize(socket, next));
    this.server.on('connection', (socket) => this.onSocket(socket));
  }

  /** The bound port, or 0 before `listen`. It keeps its value after `close`. */
  get port(): number {
    return this.boundPort;
  }

  /** The reason why the port can't be bound at the moment. The listener keeps retrying. */
  get linkError(): LocalizedMessage | null {
    return this.listenError;
  }

  /** Resolves after the first attempt, and retries in the background if the port is in use. @throws MeshError for other errors */
  async listen(): Promise<void> {
    const { host, port } = this.options.listen;
    this.tcpServer.listen(port, host);
    const error = await once(this.tcpServer, 'listening').then(
      () => null,
      (listenError: NodeJS.ErrnoException) => listenError,
    );
    if (error === null) {
      this.listenError = null;
      this.boundPort = (this.tcpServer.address() as AddressInfo).port;
      // From now on, only accepting a connection can fail (too many open files). Logging that is enough, because the peer will dial again.
      this.tcpServer.on('error', (acceptError) => this.callbacks.onRefused(`can't accept a link: ${acceptError.message}`));
      return;
    }
    // A process that is exiting may hold the port a little longer, so retry. Any other error is a configuration error.
    if (error.code !== 'EADDRINUSE') throw new MeshError(listenErrorMessage(port, error));
    this.listenError = localized('port_taken', port);
    this.callbacks.onRefused(toEnglish(this.listenError));
    this.retryTimer = setTimeout(() => void this.listen(), LISTEN_RETRY_MS);
  }

  async close(): Promise<void> {
    clearTimeout(this.retryTimer);
    const forceCloseTimer = setTimeout(() => {
      for (const socket of this.sockets) socket.destroy();
    }, CLOSE_GRACE_MS);
    // Wait for the TCP server only if it is listening, because otherwise there is nothing to close.
    const tcpClosed = this.tcpServer.listening ? new Promise((resolve) => this.tcpServer.close(resolve)) : Promise.resolve();
    await this.server.close();
    this.https.closeIdleConnections();
    await tcpClosed;
    clearTimeout(forceCloseTimer);
  }

  /** Uses this certificate for new connections. Existing ones are not affected. */
  setCertificate(tls: TlsFiles): void {
    this.https.setSecureContext(secureContextOptions(tls));
  }

  reserve(address: string): void {
    this.limiter.reserve(address);
  }

  private onConnection(socket: TcpSocket): void {
    socket.on('error', () => socket.destroy());
    this.limiter.admit(socket);
    this.sockets.add(socket);
    // Node enforces its request timeouts only after `listen()`, which is never called on `this.https`, so we set our own.
    const idleTimer = setTimeout(() => socket.destroy(), FIRST_BYTE_TIMEOUT_MS);
    const authTimer = setTimeout(() => {
      if (this.limiter.isUnauthenticated(socket)) socket.destroy();
    }, CONNECT_TIMEOUT_MS);
    socket.once('close', () => {
      clearTimeout(idleTimer);
      clearTimeout(authTimer);
      this.sockets.delete(socket);
    });
    // `readable` also fires, with no data, when the peer closes the connection without sending anything.
    socket.once('readable', () => {
      clearTimeout(idleTimer);
      if (socket.readableLength === 0) socket.destroy();
      else if (this.limiter.startHandshake(socket)) this.https.emit('connection', socket);
    });
  }

  private refuseHandshake(error: NodeJS.ErrnoException, socket: TLSSocket): void {
    // When Node rejects a client certificate, it closes the socket itself and records the reason only in `authorizationError`.
    const code: unknown = socket.authorizationError;
    const fromClause = socket.remoteAddress === undefined ? '' : ` from ${socket.remoteAddress}`;
    if (code !== null && code !== undefined) {
      this.callbacks.onRefused(`refused a link${fromClause}: ${describeCertificateFault(String(code))}`);
    } else if (error.code?.startsWith('ERR_SSL')) {
      this.callbacks.onRefused(
        `refused a link${fromClause}: the caller is not a kiosk, it shows no certificate of this site (${error.code})`,
      );
    }
    // Otherwise the connection was lost, or the peer refused our certificate and logs that itself.
  }

  private authorize(socket: Socket, next: (error?: Error) => void): void {
    const { hello } = this.options;
    const admission = admit(
      hello,
      socket.handshake.auth,
      (socket.request.socket as TLSSocket).getPeerCertificate(),
      this.options.isRevoked,
    );
    const refusal = admission.ok ? this.options.linkRefusal(admission.hello) : admission;
    if (admission.ok) socket.data = admission.hello;
    if (refusal === null) next();
    else {
      this.callbacks.onRefused(`refused a link: ${refusal.message}`);
      next(Object.assign(new Error(refusal.message), { data: refusal }));
    }
  }

  private onSocket(socket: Socket): void {
    const hello = socket.data as Hello;
    const { hello: ownHello, dynamicHello } = this.options;
    const isDecider = ownHello.kiosk < hello.kiosk;
    if (isDecider && !this.callbacks.shouldAccept(hello)) {
      socket.disconnect(true);
      return;
    }
    socket.on('disconnect', (_reason, details) => {
      if (isTooLarge(details)) this.callbacks.onRefused(describeOversizedMessage(hello.kiosk));
      this.callbacks.onUnlink(hello.kiosk, socket);
    });
    socket.on(LINK_REFUSED_EVENT, (value: unknown) => this.callbacks.onRefusedBy(hello.kiosk, value));
    socket.emit(HELLO_EVENT, { ...ownHello, ...dynamicHello(hello.kiosk) });
    const link = () => {
      this.limiter.markAuthenticated(socket.request.socket);
      this.callbacks.onLink(socket, hello, peerAddress(socket.request.socket));
    };
    if (isDecider) link();
    else socket.once(CHOSEN_EVENT, link);
  }
}

function secureContextOptions({ key, cert, ca }: TlsFiles) {
  return { key, cert, ca, minVersion: 'TLSv1.3' as const };
}

function listenErrorMessage(port: number, { code, message }: NodeJS.ErrnoException): string {
  if (code === 'EACCES') return `can't listen on port ${port}: this user may not use it; choose one from 1024 on in the site file`;
  return `can't listen on port ${port} (${code ?? message}); correct this kiosk's port in the site file`;
}
