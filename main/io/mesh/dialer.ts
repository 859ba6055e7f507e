import net from 'node:net';
import { io, type ManagerOptions, type Socket, type SocketOptions } from 'socket.io-client';
import type { KioskId } from '../../../shared/ballot';
import { type LocalizedMessage, localized } from '../../../shared/i18n/messages';
import type { Greeting } from '../../core/formats/messages';
import { formatAddress } from './addresses';
import { admit, checkKey, type KeyCheck } from './admission';
import { peerAddress } from './connectionLimiter';
import { readGreeting, sendGreeting } from './greeting';
import { HostResolver } from './hostResolver';
import { type AddressGroup, createWorkBudget, Meter } from './meter';
import type { LinkCallbacks, LinkSocket, MeshOptions, PeerAddress } from './options';
import { describeOversizedMessage, isOversizedMessageError, sanitizeForLog } from './refusals';
import {
  CONNECT_TIMEOUT_MS,
  DIAL_TIMEOUT_MAX_MS,
  DIAL_TIMEOUT_MS,
  HELLO_EVENT,
  HIGHER_ID_DELAY_MS,
  LINK_REFUSED_EVENT,
  LONG_OUTAGE_MS,
  MESSAGE_BYTES_MAX,
  PROBE_INTERVAL_MS,
  PROBE_TIMEOUT_MS,
  PROBES_MAX,
  RECONNECT_JITTER,
  RECONNECT_MAX_MS,
  RECONNECT_MIN_MS,
  REFUSED_RETRY_MS,
  SELECT_LINK_EVENT,
} from './settings';
import { connectTls, createAgent, LINK_PROTOCOL, type TlsConnection } from './tls';
import { guardConnection, StrictWebSocket } from './transport';

const NOT_A_KIOSK_MESSAGE = 'the program that answers there is not a kiosk: correct the address, or end that program';

/** What all dialers of a mesh have in common. */
export class SharedByDialers {
  readonly resolver = new HostResolver();
  /** The processor time for connections that do not become links. */
  readonly budget = createWorkBudget();
  readonly probes = new Set<net.Socket>();
  /** The kiosk that has just answered a call for another one, by IP address and port. */
  private answers = new Map<string, { readonly kiosk: KioskId; readonly until: number }>();

  noteWrongAnswer(target: string, kiosk: KioskId): void {
    const now = performance.now();
    this.answers = new Map([...this.answers].filter(([, { until }]) => now < until));
    this.answers.set(target, { kiosk, until: now + REFUSED_RETRY_MS });
  }

  /**
   * Reports whether another kiosk has just answered there. Without this, many false addresses that lead to one kiosk would use up the
   * budgets that its true one needs, at both ends.
   */
  belongsToOther(target: string, kiosk: KioskId): boolean {
    const answer = this.answers.get(target);
    return answer !== undefined && answer.kiosk !== kiosk && performance.now() < answer.until;
  }
}

/**
 * Dials a kiosk at one address until there is a link with it. It first probes the port with plain TCP connections, which are cheap enough
 * to be repeated often, and starts the TLS handshake once a probe succeeds.
 */
export class Dialer {
  private activeSocket: Socket | null = null;
  /** Aborts the current TLS connection, whether it is still being opened or already carries `activeSocket`. */
  private attempt: AbortController | null = null;
  /** Measures what the current TLS connection costs until it becomes the link. */
  private meter: Meter | null = null;
  private readonly probes = new Set<net.Socket>();
  private probeCount = 0;
  private wasLinked = false;
  /** When the dialling began, or a probe last succeeded. */
  private answeredAt = 0;
  private timer: NodeJS.Timeout | undefined;
  private failureCount = 0;

  constructor(
    /** The mesh replaces it if the same address becomes verified or unverified. */
    public peer: PeerAddress,
    private readonly options: MeshOptions,
    private readonly callbacks: LinkCallbacks,
    private readonly shared: SharedByDialers,
  ) {}

  /** The group whose budget pays for the connections to and from this address. */
  get group(): AddressGroup {
    const { kiosk, host, port, isUnverified } = this.peer;
    return isUnverified === true || this.options.keyring.stateOf(kiosk) !== 'known' ? 'unverified' : `${host}:${port}`;
  }

  /** An error message if the peer's host name can't be resolved, and otherwise null. */
  get linkError(): LocalizedMessage | null {
    const { kiosk, host } = this.peer;
    return this.shared.resolver.isUnresolvable(host) ? localized('name_unknown', kiosk, host) : null;
  }

  /** Starts dialling. It is called when there is no link, or when the link has fallen silent. */
  start(): void {
    this.stop();
    this.failureCount = 0;
    this.answeredAt = performance.now();
    this.dialAfter(this.options.hello.kiosk < this.peer.kiosk ? 0 : HIGHER_ID_DELAY_MS);
  }

  /** Stops dialling once there is a link. If the link uses this dialer's socket, the socket stays open and the mesh takes it over. */
  onLinked(socket: LinkSocket): void {
    if (this.activeSocket === socket) {
      this.meter?.onAuthenticated();
      this.activeSocket = null;
      this.attempt = null;
    }
    this.stop();
    this.wasLinked = true;
  }

  stop(): void {
    const { activeSocket, attempt } = this;
    clearTimeout(this.timer);
    for (const probe of this.probes) probe.destroy();
    this.probes.clear();
    this.activeSocket = null;
    this.attempt = null;
    // Close an open WebSocket gracefully, so that a refusal that was just sent still arrives.
    if (activeSocket?.connected !== true) attempt?.abort();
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

  /** Logs why the attempt failed, and dials again later. `cause` is null if the peer is merely unreachable, which is not logged. */
  private logAndFail(cause: string | null, retryMs?: number): void {
    const { kiosk, host, port, isUnverified } = this.peer;
    // There may be any number of unverified addresses, so log each cause for only one of them.
    if (cause !== null)
      this.callbacks.onRefused(`no link with kiosk ${kiosk} at ${host}:${port}: ${cause}`, isUnverified ? cause : undefined);
    this.fail(retryMs);
  }

  private failAfter(ms: number): void {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.fail(), ms);
  }

  private probe(): void {
    const { kiosk, host, port, isUnverified } = this.peer;
    this.dialAfter(performance.now() - this.answeredAt < LONG_OUTAGE_MS ? PROBE_INTERVAL_MS : PROBE_TIMEOUT_MS);
    // Probe with one socket at a time if the address may be forged, or if there are very many. An attacker could otherwise exhaust our file
    // descriptors.
    if (this.probes.size > 0 && ((isUnverified === true && !this.wasLinked) || this.shared.probes.size >= PROBES_MAX)) return;
    const addresses = this.shared.resolver.find(host);
    if (this.shared.resolver.isUnresolvable(host)) this.callbacks.onRefused(`no link with kiosk ${kiosk}: the name ${host} is not known`);
    // A name may have several addresses, which are tried in turn.
    this.probeCount += 1;
    const address = addresses[this.probeCount % addresses.length];
    if (address === undefined) return;
    const probe = net.connect({ host: address, port, timeout: PROBE_TIMEOUT_MS }).unref();
    this.probes.add(probe);
    this.shared.probes.add(probe);
    probe.on('timeout', () => probe.destroy());
    probe.on('close', () => {
      this.probes.delete(probe);
      this.shared.probes.delete(probe);
    });
    probe.on('error', ({ code }: NodeJS.ErrnoException) => {
      // Nothing is listening at this address, and it has never worked before, so back off. If the peer starts later, it will dial us.
      if (code === 'ECONNREFUSED' && !this.wasLinked && addresses.length === 1 && this.probes.has(probe)) this.fail();
    });
    probe.on('connect', () => {
      // The socket's form of the address is used, because an IPv6 address can be written in many ways.
      const target = `${peerAddress(probe)} ${port}`;
      this.stop();
      this.answeredAt = performance.now();
      this.failAfter(Math.min(DIAL_TIMEOUT_MAX_MS, DIAL_TIMEOUT_MS * 2 ** this.failureCount));
      void this.connect(address, target);
    });
  }

  private async connect(address: string, target: string): Promise<void> {
    const { kiosk, port } = this.peer;
    if (this.shared.belongsToOther(target, kiosk)) return this.fail(REFUSED_RETRY_MS);
    const meter = new Meter(this.shared.budget, target, this.group);
    if (meter.pauseMs > 0) return this.dialAfter(meter.pauseMs);
    if (!meter.open()) return this.fail();
    this.meter = meter;
    const attempt = new AbortController();
    this.attempt = attempt;
    const { signal } = attempt;
    const connection = await connectTls({ host: address, port, keys: this.options.keys, protocol: LINK_PROTOCOL, signal, meter }).catch(
      (error: Error) => error,
    );
    if (signal.aborted) return;
    if (connection instanceof Error) return this.logAndFail(isNonKioskError(connection) ? NOT_A_KIOSK_MESSAGE : null);
    if (!meter.run(() => this.onHandshake(connection, address, target, signal))) this.fail();
  }

  private onHandshake(connection: TlsConnection, address: string, target: string, signal: AbortSignal): void {
    const { socket, peer: key } = connection;
    const check = checkKey(this.options, key);
    if (key === null || socket.alpnProtocol !== LINK_PROTOCOL) return void this.logAndFail(NOT_A_KIOSK_MESSAGE);
    // The greeting takes another round trip, which may be slow.
    if (check.kiosk !== undefined) this.failAfter(CONNECT_TIMEOUT_MS);
    const onClose = () => signal.aborted || this.fail();
    socket.once('close', onClose);
    sendGreeting(socket, this.options, key);
    readGreeting(socket, (greeting) => {
      socket.off('close', onClose);
      if (signal.aborted) return;
      this.callbacks.onGreeting(key, greeting, address);
      this.onGreeted(connection, checkKey(this.options, key), greeting, address, target);
    });
  }

  private onGreeted(connection: TlsConnection, check: KeyCheck, { yourKey }: Greeting, address: string, target: string): void {
    const { kiosk } = this.peer;
    if (check.ok && check.kiosk !== kiosk) this.shared.noteWrongAnswer(target, check.kiosk);
    if (!check.ok) this.logAndFail(check.message, check.kiosk === undefined ? undefined : REFUSED_RETRY_MS);
    // This kiosk's own number is dialled only to see whether a clone, or a key from before a restore, answers.
    else if (kiosk === this.options.hello.kiosk) this.fail(REFUSED_RETRY_MS);
    // It gets no link, or a stranger at the address of a kiosk that is off could pass the call on, and then slow that link.
    else if (check.kiosk !== kiosk)
      this.logAndFail(`kiosk ${check.kiosk} answers there, so one of the two has moved or has a wrong address`);
    // A kiosk that was off during this one's pairing gets the key with the log.
    else if (yourKey === 'unknown') this.logAndFail("it does not know this kiosk's key yet");
    else if (yourKey !== 'known') this.logAndFail(`it holds this kiosk's key as ${yourKey.replace('_', ' ')}`, REFUSED_RETRY_MS);
    else {
      // The expected kiosk has answered, so extend the timeout in case the network is slow.
      this.failAfter(CONNECT_TIMEOUT_MS);
      this.sendHello(connection, address);
    }
  }

  /** Opens a WebSocket over the authenticated TLS connection, and sends the hello. */
  private sendHello(connection: TlsConnection, address: string): void {
    const { socket: tlsSocket, peer: key } = connection;
    const { peer, options } = this;
    const { kiosk } = peer;
    // engine.io passes `agent`, `perMessageDeflate` and `maxPayload` on to the WebSocket, but its types do not allow these values.
    const settings: Partial<ManagerOptions & SocketOptions> & { readonly maxPayload: number } = {
      transports: [StrictWebSocket],
      perMessageDeflate: false as never,
      forceNew: true,
      autoConnect: false,
      reconnection: false,
      agent: createAgent(tlsSocket) as never,
      auth: (done) => done({ ...options.hello, ...options.buildDynamicHello(kiosk) }),
      maxPayload: MESSAGE_BYTES_MAX,
    };
    const socket = io(`https://${formatAddress({ host: address, port: peer.port })}`, settings);
    this.activeSocket = socket;
    socket.on('disconnect', (_reason, details) => {
      if (isOversizedMessageError(details)) this.callbacks.onRefused(describeOversizedMessage(kiosk));
      this.callbacks.onUnlink(kiosk, socket);
      if (this.activeSocket === socket) this.fail();
    });
    socket.on('connect_error', (error) => {
      if (this.activeSocket !== socket) return;
      // socket.io deactivates a socket only if the server has rejected it explicitly, and not after a transport error.
      if (socket.active) return this.logAndFail(this.describeFailure(error));
      // Check the key again, because it may have been revoked since the handshake.
      if (checkKey(options, key).ok) this.callbacks.onRefusedBy(kiosk, (error as { readonly data?: unknown }).data);
      this.logAndFail(`it refused: ${sanitizeForLog(error.message)}`, REFUSED_RETRY_MS);
    });
    socket.on(HELLO_EVENT, (value: unknown) => this.onHello(socket, value, connection, address));
    socket.connect();
  }

  private onHello(socket: Socket, value: unknown, { socket: tlsSocket, peer: key }: TlsConnection, address: string): void {
    if (this.activeSocket !== socket) return;
    const { options, callbacks } = this;
    const admission = admit(options, value, checkKey(options, key));
    const refusal = admission.ok ? options.findLinkRefusal(admission.hello) : admission;
    if (!admission.ok || refusal !== null) {
      socket.emit(LINK_REFUSED_EVENT, refusal);
      callbacks.onRefused(`refused a link: ${refusal?.message}`);
      if (refusal !== null) callbacks.onIncident({ kind: 'refused-link', reason: refusal.reason, kiosk: this.peer.kiosk, address });
      this.fail(REFUSED_RETRY_MS);
      return;
    }
    guardConnection(socket, socket.io.engine, tlsSocket);
    if (options.hello.kiosk < this.peer.kiosk) socket.emit(SELECT_LINK_EVENT);
    callbacks.onLink(socket, admission.hello, address, key);
  }

  /** Returns a log message for an error that occurred after the TLS handshake, or null if the connection was merely lost. */
  private describeFailure(error: Error): string | null {
    // engine.io wraps errors from the `ws` library. The original error is in `description.error`.
    const { description } = error as { readonly description?: { readonly error?: Error } };
    return isNonKioskError(description?.error ?? error) ? NOT_A_KIOSK_MESSAGE : null;
  }
}

function isNonKioskError({ code = '', message }: NodeJS.ErrnoException): boolean {
  return /^(EPROTO|ERR_SSL|HPE_)/.test(code) || message.startsWith('Unexpected server response');
}
