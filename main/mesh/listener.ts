import { once } from 'node:events';
import http from 'node:http';
import net, { type AddressInfo, type Socket as TcpSocket } from 'node:net';
import tls, { type TLSSocket } from 'node:tls';
import { Server, type Socket } from 'socket.io';
import { type LocalizedMessage, localized, toEnglish } from '../../shared/i18n/messages';
import type { Hello } from '../log/messages';
import { readPeerKey } from '../site/peerKey';
import { admit, checkKey, findKeyRefusal } from './admission';
import { ConnectionLimiter, peerAddress } from './connectionLimiter';
import type { LinkCallbacks, LinkRefusal, MeshOptions } from './options';
import { describeOversizedMessage, isOversizedMessageError } from './refusals';
import {
  CLOSE_GRACE_MS,
  CONNECT_TIMEOUT_MS,
  FIRST_BYTE_TIMEOUT_MS,
  HELLO_EVENT,
  LINK_REFUSED_EVENT,
  LISTEN_RETRY_MS,
  MESSAGE_BYTES_MAX,
  PING_INTERVAL_MS,
  PING_TIMEOUT_MS,
  REQUEST_HEADER_BYTES_MAX,
  SELECT_LINK_EVENT,
} from './settings';
import { PAIRING_PROTOCOL, tlsOptions } from './tls';

/**
 * Accepts connections from other kiosks. A peer must pass the connection limiter, authenticate with a known key, and send a valid hello.
 */
export class Listener {
  /** Accepts TCP connections, and hands those that pass the limiter to `tlsServer`. */
  private readonly tcpServer = net.createServer({ noDelay: true }, (socket) => this.onConnection(socket));
  private readonly limiter: ConnectionLimiter;
  /** Performs the TLS handshakes, and hands the connections of the site's kiosks to `http`. */
  private readonly tlsServer: tls.Server;
  private readonly http: http.Server;
  private readonly socketIoServer: Server;
  private readonly sockets = new Set<TcpSocket>();
  private boundPort = 0;
  private retryTimer: NodeJS.Timeout | undefined;
  private listenError: LocalizedMessage | null = null;

  constructor(
    private readonly options: MeshOptions,
    private readonly callbacks: LinkCallbacks,
  ) {
    this.limiter = new ConnectionLimiter((address) => {
      callbacks.onRefused(`turned away connections from ${address}: too many at once that show no key of this site`);
      callbacks.onIncident({ kind: 'refused-link', reason: 'too-many-connections', address });
    });
    this.tlsServer = tls.createServer(
      {
        ...tlsOptions(options.keys),
        requestCert: true,
        ALPNProtocols: ['http/1.1', PAIRING_PROTOCOL],
        handshakeTimeout: CONNECT_TIMEOUT_MS,
      },
      (socket) => this.onSecureConnection(socket),
    );
    this.http = http.createServer(
      { maxHeaderSize: REQUEST_HEADER_BYTES_MAX },
      // Nothing is served over HTTP, but `doctor` on another kiosk reads the Date header to compare clocks.
      (_request, response) => response.writeHead(404, { connection: 'close' }).end(),
    );
    this.socketIoServer = new Server(this.http, {
      transports: ['websocket'],
      allowUpgrades: false,
      serveClient: false,
      pingInterval: PING_INTERVAL_MS,
      pingTimeout: PING_TIMEOUT_MS,
      maxHttpBufferSize: MESSAGE_BYTES_MAX,
      connectTimeout: CONNECT_TIMEOUT_MS,
      perMessageDeflate: false,
    });
    this.tlsServer.on('tlsClientError', (error: NodeJS.ErrnoException, socket: TLSSocket) => this.onHandshakeError(error, socket));
    this.socketIoServer.use((socket, next) => this.authorize(socket, next));
    this.socketIoServer.on('connection', (socket) => this.onSocket(socket));
  }

  /** The bound port, or 0 before `listen`. It keeps its value after `close`. */
  get port(): number {
    return this.boundPort;
  }

  /** The reason why the port can't be bound at the moment. The listener keeps retrying. */
  get linkError(): LocalizedMessage | null {
    return this.listenError;
  }

  /**
   * Starts listening, and resolves after the first attempt. If the port is in use, it keeps retrying in the background.
   * @throws Error with advice for the operator if listening fails for any other reason
   */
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
      // From now on, the only errors are failures to accept a connection, for example because too many files are open. Just log them,
      // because the peer will redial.
      this.tcpServer.on('error', (acceptError) => this.callbacks.onRefused(`can't accept a link: ${acceptError.message}`));
      return;
    }
    // Retry if the port is in use, because an exiting process may still hold it. Any other error is a configuration error.
    if (error.code !== 'EADDRINUSE') throw new Error(listenErrorMessage(port, error));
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
    await this.socketIoServer.close();
    await tcpClosed;
    clearTimeout(forceCloseTimer);
  }

  addKioskAddress(address: string): void {
    this.limiter.addKioskAddress(address);
  }

  private onConnection(socket: TcpSocket): void {
    socket.on('error', () => socket.destroy());
    this.limiter.admit(socket);
    this.sockets.add(socket);
    // Node enforces its request timeouts only after `listen()`, which is never called on `this.http`, so we set our own.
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
      else if (this.limiter.startHandshake(socket)) this.tlsServer.emit('connection', socket);
    });
  }

  private onHandshakeError({ code }: NodeJS.ErrnoException, socket: TLSSocket): void {
    // Log only TLS protocol errors. Any other error just means that the connection was lost.
    if (code?.startsWith('ERR_SSL')) this.refuse(socket, { reason: 'no-key', message: `it is not a kiosk: it shows no key (${code})` });
    else socket.destroy();
  }

  private onSecureConnection(socket: TLSSocket): void {
    socket.on('error', () => socket.destroy());
    const peer = readPeerKey(socket);
    if (peer !== null && socket.alpnProtocol === PAIRING_PROTOCOL) {
      this.options.onPairing(socket, peer, () => this.limiter.markAuthenticated(socket));
      return;
    }
    const check = checkKey(this.options, peer);
    if (check.ok) this.http.emit('connection', socket);
    else this.refuse(socket, check);
  }

  private refuse(socket: TLSSocket, { reason, message }: LinkRefusal): void {
    const address = peerAddress(socket);
    this.callbacks.onRefused(`refused a link from ${address}: ${message}`);
    this.callbacks.onIncident({ kind: 'refused-link', reason, address });
    socket.destroy();
  }

  private authorize(socket: Socket, next: (error?: Error) => void): void {
    // Check the key again, because the keyring may have changed since the handshake.
    const tlsSocket = socket.request.socket as TLSSocket;
    const check = checkKey(this.options, readPeerKey(tlsSocket));
    const admission = admit(this.options, socket.handshake.auth, check);
    const refusal = admission.ok ? this.options.findLinkRefusal(admission.hello) : admission;
    if (admission.ok) socket.data = admission.hello;
    if (refusal === null) next();
    else {
      this.callbacks.onRefused(`refused a link: ${refusal.message}`);
      const kiosk = check.ok ? check.kiosk : undefined;
      this.callbacks.onIncident({ kind: 'refused-link', reason: refusal.reason, kiosk, address: peerAddress(tlsSocket) });
      next(Object.assign(new Error(refusal.message), { data: refusal }));
    }
  }

  private onSocket(socket: Socket): void {
    const hello = socket.data as Hello;
    const { hello: ownHello, buildDynamicHello } = this.options;
    const isDecider = ownHello.kiosk < hello.kiosk;
    if (isDecider && !this.callbacks.shouldAccept(hello)) {
      socket.disconnect(true);
      return;
    }
    socket.on('disconnect', (_reason, details) => {
      if (isOversizedMessageError(details)) this.callbacks.onRefused(describeOversizedMessage(hello.kiosk));
      this.callbacks.onUnlink(hello.kiosk, socket);
    });
    const tlsSocket = socket.request.socket as TLSSocket;
    const key = readPeerKey(tlsSocket);
    // A peer can leave this connection pending for a while before choosing it as the link, and may be marked as stolen meanwhile. The mesh
    // does not close pending connections, so check the key again before acting on anything that the peer sends.
    const ifStillTrusted = (act: (value: unknown) => void) => (value?: unknown) => {
      if (findKeyRefusal(checkKey(this.options, key)) === null) act(value);
      else socket.disconnect(true);
    };
    socket.on(
      LINK_REFUSED_EVENT,
      ifStillTrusted((refusal) => this.callbacks.onRefusedBy(hello.kiosk, refusal)),
    );
    socket.emit(HELLO_EVENT, { ...ownHello, ...buildDynamicHello(hello.kiosk) });
    const link = () => {
      this.limiter.markAuthenticated(tlsSocket);
      this.callbacks.onLink(socket, hello, peerAddress(tlsSocket), key);
    };
    if (isDecider) link();
    else socket.once(SELECT_LINK_EVENT, ifStillTrusted(link));
  }
}

function listenErrorMessage(port: number, { code, message }: NodeJS.ErrnoException): string {
  if (code === 'EACCES') return `can't listen on port ${port}: this user may not use it; choose one from 1024 on in the site file`;
  return `can't listen on port ${port} (${code ?? message}); correct this kiosk's port in the site file`;
}
