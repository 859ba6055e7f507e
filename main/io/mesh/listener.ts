import { once } from 'node:events';
import { createServer, type Server as HttpServer } from 'node:http';
import net, { type AddressInfo, type Socket as TcpSocket } from 'node:net';
import tls, { type TLSSocket } from 'node:tls';
import { Server, type Socket } from 'socket.io';
import type { KioskId } from '../../../shared/ballot';
import { type LocalizedMessage, localized, toEnglish } from '../../../shared/i18n/messages';
import type { Greeting, Hello } from '../../core/formats/messages';
import { admit, checkKey, findRefusal } from './admission';
import { ConnectionLimiter, peerAddress } from './connectionLimiter';
import { readGreeting, sendGreeting } from './greeting';
import type { Meter } from './meter';
import { HANDSHAKE_RECORD, type MeteredTls, startMeteredTls } from './meteredTls';
import type { LinkCallbacks, LinkRefusal, MeshOptions } from './options';
import { describeOversizedMessage, isOversizedMessageError } from './refusals';
import {
  CLOSE_GRACE_MS,
  CONNECT_TIMEOUT_MS,
  HELLO_EVENT,
  LINK_REFUSED_EVENT,
  LISTEN_RETRY_MS,
  MESSAGE_BYTES_MAX,
  PING_INTERVAL_MS,
  PING_TIMEOUT_MS,
  REQUEST_HEADER_BYTES_MAX,
  SELECT_LINK_EVENT,
} from './settings';
import { HTTP_PROTOCOL, LINK_PROTOCOL, PAIRING_PROTOCOL, tlsOptions } from './tls';
import { guardConnection } from './transport';

/** All refusals of strangers share this key, so a flood gets one line in the log, whatever it sends and wherever it comes from. */
const STRANGER = 'stranger';

/** A connection whose key is known. */
interface Caller {
  readonly key: string;
  readonly tcpSocket: TcpSocket;
  hasSentHello: boolean;
}

/**
 * Accepts connections from other kiosks. A peer must pass the connection limiter, authenticate with a known key, and send a valid hello.
 */
export class Listener {
  /** Accepts TCP connections, and hands them to the limiter. */
  private readonly tcpServer = net.createServer({ noDelay: true }, (socket) => this.onConnection(socket));
  private readonly limiter: ConnectionLimiter;
  private readonly secureContext: tls.SecureContext;
  /** Gets the connections of the site's kiosks after their TLS handshake. */
  private readonly http: HttpServer;
  private readonly socketIoServer: Server;
  private readonly sockets = new Set<TcpSocket>();
  private readonly callers = new WeakMap<TLSSocket, Caller>();
  private boundPort = 0;
  private retryTimer: NodeJS.Timeout | undefined;
  private listenError: LocalizedMessage | null = null;

  constructor(
    private readonly options: MeshOptions,
    private readonly callbacks: LinkCallbacks,
  ) {
    const onFlood = (address: string) => {
      callbacks.onRefused(`turned away connections from ${address}: too many at once that show no key of this site`, STRANGER);
      callbacks.onIncident({ kind: 'refused-link', reason: 'too-many-connections', address });
    };
    this.limiter = new ConnectionLimiter(onFlood, callbacks.findGroup);
    this.secureContext = tls.createSecureContext({ ...tlsOptions(options.keys), sessionIdContext: PAIRING_PROTOCOL });
    this.http = createServer(
      { maxHeaderSize: REQUEST_HEADER_BYTES_MAX },
      // Nothing is served over HTTP, but the response tells `doctor` on another kiosk that its key is accepted.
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
    // Despite `allowUpgrades`, a request with a session's id would move that session to a connection that is not the one being guarded.
    this.socketIoServer.engine.use(({ _query }: { readonly _query: object }, _response: unknown, next: (error?: Error) => void) =>
      next('sid' in _query ? new Error('no upgrades') : undefined),
    );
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

  private onConnection(socket: TcpSocket): void {
    this.sockets.add(socket);
    socket.once('close', () => this.sockets.delete(socket));
    this.limiter.admit(socket, (meter) => this.startHandshake(socket, meter));
  }

  private startHandshake(socket: TcpSocket, meter: Meter): void {
    const refuse = (cause: string) => this.refuse(socket, { reason: 'no-key', message: `it is not a kiosk: it shows no key (${cause})` });
    const firstBytes: Buffer = socket.read();
    if (firstBytes[0] !== HANDSHAKE_RECORD) return void refuse('no TLS');
    socket.unshift(firstBytes);
    const connection = startMeteredTls(
      socket,
      meter,
      (stream) =>
        new tls.TLSSocket(stream as TcpSocket, {
          isServer: true,
          secureContext: this.secureContext,
          requestCert: true,
          rejectUnauthorized: false,
          ALPNProtocols: [LINK_PROTOCOL, HTTP_PROTOCOL, PAIRING_PROTOCOL],
        }),
    );
    const onHandshakeError = ({ code }: NodeJS.ErrnoException) => {
      // Log only TLS protocol errors. Any other error just means that the connection was lost.
      if (code?.startsWith('ERR_SSL')) refuse(code);
    };
    connection.socket.once('error', onHandshakeError).once('secure', () => {
      connection.socket.off('error', onHandshakeError);
      this.onSecureConnection(connection, socket);
    });
  }

  private onSecureConnection({ socket, readPeerKey }: MeteredTls, tcpSocket: TcpSocket): void {
    const key = readPeerKey();
    if (key !== null && socket.alpnProtocol === PAIRING_PROTOCOL) {
      this.options.onPairing(socket, key, () => this.limiter.markAuthenticated(tcpSocket));
      return;
    }
    const serve = (greeting?: Greeting) => {
      const check = checkKey(this.options, key);
      if (check.ok) {
        this.callers.set(socket, { key: key!, tcpSocket, hasSentHello: false });
        this.http.emit('connection', socket);
      }
      // A kiosk that was paired while this one was off is no incident. Its key comes with the log.
      else if (check.reason === 'unknown-key' && greeting?.yourKey === 'known') socket.destroySoon();
      else this.refuse(socket, check);
    };
    if (key === null || socket.alpnProtocol !== LINK_PROTOCOL) return void serve();
    const { kiosk } = checkKey(this.options, key);
    if (kiosk !== undefined && this.options.isUnpluggedFrom?.(kiosk)) return void tcpSocket.destroy();
    sendGreeting(socket, this.options, key);
    readGreeting(socket, (greeting) => {
      this.callbacks.onGreeting(key, greeting, peerAddress(socket));
      serve(greeting);
    });
  }

  private refuse(socket: TcpSocket, { reason, message, kiosk }: LinkRefusal & { readonly kiosk?: KioskId }): void {
    const address = peerAddress(socket);
    this.callbacks.onRefused(`refused a link from ${address}: ${message}`, kiosk === undefined ? STRANGER : message);
    this.callbacks.onIncident({ kind: 'refused-link', reason, kiosk, address });
    // The greeting may still have to go out.
    socket.destroySoon();
  }

  private authorize(socket: Socket, next: (error?: Error) => void): void {
    const tlsSocket = socket.request.socket as TLSSocket;
    // socket.io would take any number of hellos on one connection, and the meter does not see the work that they cause here.
    const caller = this.callers.get(tlsSocket)!;
    if (caller.hasSentHello) return void tlsSocket.destroy();
    caller.hasSentHello = true;
    // Check the key again, because the keyring may have changed since the handshake.
    const check = checkKey(this.options, caller.key);
    const admission = admit(this.options, socket.handshake.auth, check);
    const refusal = admission.ok ? this.options.findLinkRefusal(admission.hello) : admission;
    if (admission.ok) socket.data = admission.hello;
    if (refusal === null) next();
    else {
      this.callbacks.onRefused(`refused a link: ${refusal.message}`);
      const { kiosk } = check;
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
    const { key, tcpSocket } = this.callers.get(tlsSocket)!;
    // A peer can leave this connection pending for a while before choosing it as the link, and may be marked as stolen meanwhile. The mesh
    // does not close pending connections, so check the key again before acting on anything that the peer sends.
    socket.once(LINK_REFUSED_EVENT, (refusal) => {
      if (checkKey(this.options, key).ok) this.callbacks.onRefusedBy(hello.kiosk, refusal);
    });
    socket.emit(HELLO_EVENT, { ...ownHello, ...buildDynamicHello(hello.kiosk) });
    const link = () => {
      guardConnection(socket, socket.conn, tlsSocket);
      this.limiter.markAuthenticated(tcpSocket);
      this.callbacks.onLink(socket, hello, peerAddress(tlsSocket), key);
    };
    if (isDecider) link();
    else socket.once(SELECT_LINK_EVENT, () => (findRefusal(this.options, key, hello) === null ? link() : socket.disconnect(true)));
  }
}

function listenErrorMessage(port: number, { code, message }: NodeJS.ErrnoException): string {
  if (code === 'EACCES') return `can't listen on port ${port}: this user may not use it; choose one from 1024 on in the site file`;
  return `can't listen on port ${port} (${code ?? message}); correct this kiosk's port in the site file`;
}
