import net from 'node:net';
import type { PeerCertificate } from 'node:tls';
import { io, type ManagerOptions, type Socket, type SocketOptions } from 'socket.io-client';
import { certificateName } from '../../shared/domain/site';
import { type LocalizedMessage, localized } from '../../shared/i18n/messages';
import { admit, commonName, readSerial } from './admission';
import type { HostResolver } from './names';
import type { LinkCallbacks, LinkSocket, MeshOptions, PeerAddress, TlsFiles } from './options';
import {
  describeCertificateFault,
  describeOversizedMessage,
  isCertificateFault,
  isOutOfDate,
  isTooLarge,
  sanitizeForLog,
} from './refusals';
import {
  CHOSEN_EVENT,
  CONNECT_TIMEOUT_MS,
  DIAL_TIMEOUT_MAX_MS,
  DIAL_TIMEOUT_MS,
  HANG_UPS_BEFORE_LOG,
  HELLO_EVENT,
  HIGHER_ID_DELAY_MS,
  LINK_REFUSED_EVENT,
  MESSAGE_BYTES_MAX,
  PROBE_INTERVAL_MS,
  PROBE_TIMEOUT_MS,
  RECONNECT_JITTER,
  RECONNECT_MAX_MS,
  RECONNECT_MIN_MS,
  REFUSED_RETRY_MS,
} from './settings';

/** Options that engine.io passes on to the WebSocket and its TLS socket, but that are missing from its type definitions. */
interface TlsOptions {
  readonly maxPayload: number;
  readonly checkServerIdentity: (host: string, certificate: PeerCertificate) => Error | undefined;
}

/** The address belongs to a different kiosk than the one that was dialled. */
class IdentityError extends Error {}

/**
 * Dials a kiosk at one address until there is a link with it. It first probes the port with plain TCP connections, which are cheap enough
 * to be repeated often, and starts the TLS handshake once a probe succeeds.
 */
export class Dialer {
  private activeSocket: Socket | null = null;
  private readonly probes = new Set<net.Socket>();
  private probeCount = 0;
  private wasLinked = false;
  private timer: NodeJS.Timeout | undefined;
  private failureCount = 0;
  /** The number of consecutive connections that the peer closed right after the TLS handshake. */
  private hangUpCount = 0;
  /** Whether the peer's certificate has expired or is not valid yet, according to the local clock. */
  private isOutOfDate = false;

  constructor(
    private readonly peer: PeerAddress,
    private readonly options: MeshOptions,
    private readonly callbacks: LinkCallbacks,
    private readonly resolver: HostResolver,
    private readonly tls: () => TlsFiles,
  ) {}

  /** The reason why dialling fails, if it is an unknown host name or an out-of-date certificate. */
  get linkError(): LocalizedMessage | null {
    const { kiosk, host } = this.peer;
    if (this.resolver.isUnresolvable(host)) return localized('name_unknown', kiosk, host);
    return this.isOutOfDate ? localized('not_valid_now', kiosk, new Date().toISOString().slice(0, 10)) : null;
  }

  hasAddress({ host, port }: PeerAddress): boolean {
    return host === this.peer.host && port === this.peer.port;
  }

  /** Starts dialling. It is called when there is no link, or when the link has fallen silent. */
  start(): void {
    this.stop();
    this.failureCount = 0;
    this.dialAfter(this.options.hello.kiosk < this.peer.kiosk ? 0 : HIGHER_ID_DELAY_MS);
  }

  /** Stops dialling once there is a link. If that link is this dialer's own socket, the mesh takes it over and it stays open. */
  onLinked(socket: LinkSocket): void {
    if (this.activeSocket === socket) this.activeSocket = null;
    this.stop();
    this.wasLinked = true;
    this.hangUpCount = 0;
    this.isOutOfDate = false;
  }

  stop(): void {
    const { activeSocket } = this;
    clearTimeout(this.timer);
    for (const probe of this.probes) probe.destroy();
    this.probes.clear();
    this.activeSocket = null;
    activeSocket?.disconnect();
  }

  private dialAfter(ms: number): void {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.probe(), ms);
    this.timer.unref();
  }

  private fail(retryMs = Math.min(RECONNECT_MAX_MS, RECONNECT_MIN_MS * 2 ** this.failureCount)): void {
    this.stop();
    this.failureCount += 1;
    this.dialAfter(retryMs * (1 + RECONNECT_JITTER * (2 * Math.random() - 1)));
  }

  private failAfter(ms: number): void {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.fail(), ms);
  }

  private probe(): void {
    const { kiosk, host, port, isUnverified } = this.peer;
    this.dialAfter(PROBE_INTERVAL_MS);
    // Probe an unverified address with one socket at a time. Anybody can announce addresses, and could otherwise exhaust our descriptors.
    if (isUnverified === true && !this.wasLinked && this.probes.size > 0) return;
    const addresses = this.resolver.find(host);
    if (this.resolver.isUnresolvable(host)) this.callbacks.onRefused(`no link with kiosk ${kiosk}: the name ${host} is not known`);
    if (isUnverified !== true) for (const address of addresses) this.callbacks.onFound(address);
    // A name may have several addresses, which are tried in turn.
    this.probeCount += 1;
    const address = addresses[this.probeCount % addresses.length];
    if (address === undefined) return;
    const probe = net.connect({ host: address, port, timeout: PROBE_TIMEOUT_MS }).unref();
    this.probes.add(probe);
    probe.on('timeout', () => probe.destroy());
    probe.on('close', () => this.probes.delete(probe));
    probe.on('error', ({ code }: NodeJS.ErrnoException) => {
      // Back off if the machine refuses the connection and we have never linked at this address. The peer will dial us when it starts.
      if (code === 'ECONNREFUSED' && !this.wasLinked && addresses.length === 1 && this.probes.has(probe)) this.fail();
    });
    probe.on('connect', () => {
      this.stop();
      this.failAfter(Math.min(DIAL_TIMEOUT_MAX_MS, DIAL_TIMEOUT_MS * 2 ** this.failureCount));
      this.connect(address);
    });
  }

  private connect(address: string): void {
    const { peer, options } = this;
    const { kiosk } = peer;
    /** The peer's certificate, after its authority and name were checked. */
    let certificate: PeerCertificate | null = null;
    const settings: Partial<ManagerOptions & SocketOptions> & TlsOptions = {
      transports: ['websocket'],
      forceNew: true,
      autoConnect: false,
      reconnection: false,
      ...this.tls(),
      rejectUnauthorized: true,
      // A kiosk is identified by its id in a certificate of the site, not by its address.
      checkServerIdentity: (_host, peerCertificate) => {
        const [name, expectedName] = [commonName(peerCertificate), certificateName(kiosk)];
        if (name !== expectedName)
          return new IdentityError(`${name} answers there, not ${expectedName}: correct the address of one of them`);
        certificate = peerCertificate;
        // The right kiosk has responded, so give a slow network more time.
        if (this.activeSocket === socket) this.failAfter(CONNECT_TIMEOUT_MS);
        return undefined;
      },
      auth: (done) => done({ ...options.hello, ...options.dynamicHello(kiosk) }),
      maxPayload: MESSAGE_BYTES_MAX,
    };
    const socket = io(`https://${address.includes(':') ? `[${address}]` : address}:${peer.port}`, settings);
    this.activeSocket = socket;
    socket.on('disconnect', (_reason, details) => {
      if (isTooLarge(details)) this.callbacks.onRefused(describeOversizedMessage(kiosk));
      this.callbacks.onUnlink(kiosk, socket);
      if (this.activeSocket === socket) this.fail();
    });
    socket.on('connect_error', (error) => {
      if (this.activeSocket !== socket) return;
      // socket.io deactivates a socket only if the server has rejected it explicitly, and not after a transport error.
      const wasRefused = !socket.active;
      const cause = wasRefused ? `it refused: ${sanitizeForLog(error.message)}` : this.describeFailure(error, certificate !== null);
      // Ignore the details of a refusal if the peer's certificate is revoked.
      if (wasRefused && certificate !== null && !options.isRevoked(readSerial(certificate)))
        this.callbacks.onRefusedBy(kiosk, (error as { readonly data?: unknown }).data);
      if (cause !== null) this.callbacks.onRefused(`no link with kiosk ${kiosk} at ${peer.host}:${peer.port}: ${cause}`);
      this.fail(wasRefused ? REFUSED_RETRY_MS : undefined);
    });
    // By the time a hello arrives, `checkServerIdentity` has set `certificate`.
    socket.on(HELLO_EVENT, (value: unknown) => this.onHello(socket, value, certificate ?? ({} as PeerCertificate), address));
    socket.connect();
  }

  private onHello(socket: Socket, value: unknown, certificate: PeerCertificate, address: string): void {
    if (this.activeSocket !== socket) return;
    const { options, callbacks } = this;
    const admission = admit(options.hello, value, certificate, options.isRevoked);
    const refusal = admission.ok ? options.linkRefusal(admission.hello) : admission;
    if (!admission.ok || refusal !== null) {
      socket.emit(LINK_REFUSED_EVENT, refusal);
      callbacks.onRefused(`refused a link: ${refusal?.message}`);
      this.fail(REFUSED_RETRY_MS);
      return;
    }
    if (options.hello.kiosk < this.peer.kiosk) socket.emit(CHOSEN_EVENT);
    callbacks.onLink(socket, admission.hello, address);
  }

  /** Describes a connection error for the log. Returns null if the peer is merely unreachable. */
  private describeFailure(error: Error, isIdentified: boolean): string | null {
    // Unwrap the original error of the `ws` library, which engine.io nests inside an event inside its own error.
    const { description } = error as { readonly description?: { readonly error?: NodeJS.ErrnoException } };
    const cause: NodeJS.ErrnoException = description?.error ?? error;
    const code = cause.code ?? '';
    this.isOutOfDate = isOutOfDate(code);
    if (cause instanceof IdentityError) return cause.message;
    if (isCertificateFault(code)) return describeCertificateFault(code);
    if (code.startsWith('ERR_SSL') && code.includes('ALERT')) return "it refuses this kiosk's certificate";
    if (
      code === 'EPROTO' ||
      code.startsWith('ERR_SSL') ||
      code.startsWith('HPE_') ||
      cause.message.startsWith('Unexpected server response')
    ) {
      return 'the program that answers there is not a kiosk: correct the address, or end that program';
    }
    if (isIdentified) {
      // In TLS 1.3 the peer checks our certificate after our side of the handshake is done, so a rejection looks like a lost connection.
      this.hangUpCount += 1;
      if (this.hangUpCount >= HANG_UPS_BEFORE_LOG)
        return "it closes the connection at once, perhaps because it refuses this kiosk's certificate: look at its log";
    }
    return null;
  }
}
