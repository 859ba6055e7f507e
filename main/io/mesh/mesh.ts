import { z } from 'zod';
import type { KioskId } from '../../../shared/ballot';
import { describeIssue } from '../../../shared/domain/site/site';
import type { LocalizedMessage } from '../../../shared/i18n/messages';
import { invariant } from '../../../shared/invariant';
import { type Hello, type Message, messageSchema } from '../../core/formats/messages';
import { findRefusal } from './admission';
import { Dialer, SharedByDialers } from './dialer';
import { Listener } from './listener';
import type { AddressGroup } from './meter';
import { type LinkCallbacks, type LinkSocket, type MeshOptions, type PeerAddress, refusalNoticeSchema } from './options';
import { createQuickCheck } from './quickCheck';
import { RefusalLog, sanitizeForLog, sanitizeTexts } from './refusals';
import { LINK_REFUSED_EVENT, MESSAGE_BYTES_MAX, MESSAGE_EVENT, RETIRED_GRACE_MS } from './settings';

const KNOWN_TYPES: ReadonlySet<string> = new Set(messageSchema.options.map((option) => option.shape.t.value));
/** The short messages that every heartbeat and every sale needs. */
const ROUTINE_TYPES: readonly Message['t'][] = ['ping', 'pong', 'accepted', 'commit'];
const [firstSchema, ...otherSchemas] = messageSchema.options.map((option) =>
  ROUTINE_TYPES.includes(option.shape.t.value) ? z.compile(option, { strict: true }) : option,
);
const compiledMessageSchema: z.ZodType<Message> = z.discriminatedUnion('t', [firstSchema!, ...otherSchemas]);
const isRefusalNotice = createQuickCheck(refusalNoticeSchema);

interface Link {
  readonly socket: LinkSocket;
  readonly hello: Hello;
  readonly key: string | null;
  isSilent: boolean;
}

/**
 * Maintains one socket.io link per pair of kiosks. Either side may dial. If both do, the kiosk with the lower id picks the connection that
 * becomes the link. Messages to an unlinked peer are dropped, because the replica resends whatever is still needed. Handlers reject bad
 * input and never throw, since an uncaught error would end the process.
 */
export class Mesh {
  private readonly links = new Map<KioskId, Link>();
  /** One for each kiosk and address, best proof first. */
  private dialers: readonly Dialer[] = [];
  private readonly listener: Listener;
  private readonly refusals = new RefusalLog((message) => {
    if (!this.closed) this.options.onRefused(message);
  });
  private readonly sharedByDialers = new SharedByDialers();
  private readonly callbacks: LinkCallbacks = {
    shouldAccept: (hello) => this.shouldAccept(hello),
    findGroup: (address) => this.findGroup(address),
    onLink: (socket, hello, address, key) => this.addLink(socket, hello, address, key),
    onUnlink: (kiosk, socket) => this.unlink(kiosk, socket),
    onGreeting: (link, greeting, address) => {
      if (!this.closed) this.options.onGreeting(link, greeting, address);
    },
    onRefused: (message, key) => this.refusals.add(message, key),
    onIncident: (incident) => {
      if (!this.closed) this.options.onIncident(incident);
    },
    onRefusedBy: (kiosk, value) => this.onRefusedBy(kiosk, value),
  };
  /** When `closeDisallowedLinks` first saw that a link is no longer allowed. The link is closed `RETIRED_GRACE_MS` later. */
  private readonly disallowedSince = new WeakMap<LinkSocket, number>();
  private closed = false;
  private closePromise: Promise<void> | undefined;

  private constructor(private readonly options: MeshOptions) {
    this.listener = new Listener(options, this.callbacks);
  }

  /**
   * Creates a mesh that listens and dials its peers until it is closed.
   * @throws Error if listening fails permanently. Its message names the port and a remedy
   */
  static async start(options: MeshOptions): Promise<Mesh> {
    const mesh = new Mesh(options);
    try {
      await mesh.listener.listen();
    } catch (error) {
      await mesh.close();
      throw error;
    }
    mesh.setPeers(options.peers);
    return mesh;
  }

  get port(): number {
    return this.listener.port;
  }

  /** The reason why links are missing: the port is in use, or a peer's host name can't be resolved. Null if neither applies. */
  get linkError(): LocalizedMessage | null {
    if (this.listener.linkError !== null) return this.listener.linkError;
    for (const kiosk of new Set(this.dialers.map(({ peer }) => peer.kiosk))) {
      const [firstError = null, ...otherErrors] = this.findDialers(kiosk).map(({ linkError }) => linkError);
      if (firstError !== null && !otherErrors.includes(null) && !this.links.has(kiosk)) return firstError;
    }
    return null;
  }

  linkedKiosks(): readonly KioskId[] {
    return [...this.links.keys()].sort((a, b) => a - b);
  }

  /**
   * Sends a message without queueing it. Delivery is not guaranteed.
   * @returns false if there is no link, or if the message is so large that the peer would close the link
   */
  send(to: KioskId, message: Message): boolean {
    invariant(to !== this.options.hello.kiosk, 'a kiosk sends a message to itself');
    const socket = this.links.get(to)?.socket;
    if (socket === undefined || !socket.connected) return false;
    if (isTooLarge(message)) {
      this.refusals.add(`did not send a "${message.t}" message to kiosk ${to}: it has more than ${MESSAGE_BYTES_MAX} bytes`);
      return false;
    }
    socket.emit(MESSAGE_EVENT, message);
    return true;
  }

  /** Sets the addresses to dial, best proof first. If one is repeated, the first counts. Existing links stay open. */
  setPeers(peers: readonly PeerAddress[]): void {
    if (this.closed) return;
    const toKey = ({ kiosk, host, port }: PeerAddress) => `${kiosk} ${host} ${port}`;
    const oldDialers = new Map(this.dialers.map((dialer) => [toKey(dialer.peer), dialer]));
    const dialers = new Map<string, Dialer>();
    for (const peer of peers) {
      const key = toKey(peer);
      if (dialers.has(key) || this.options.isUnpluggedFrom?.(peer.kiosk)) continue;
      const dialer = oldDialers.get(key) ?? new Dialer(peer, this.options, this.callbacks, this.sharedByDialers);
      dialer.peer = peer;
      dialers.set(key, dialer);
      const link = this.links.get(peer.kiosk);
      if (!oldDialers.delete(key) && (link === undefined || link.isSilent)) dialer.start();
    }
    for (const dialer of oldDialers.values()) dialer.stop();
    this.dialers = [...dialers.values()];
  }

  private findDialers(kiosk: KioskId): readonly Dialer[] {
    return this.dialers.filter(({ peer }) => peer.kiosk === kiosk);
  }

  /**
   * The best proof decides, because a thief can give a name both his own addresses and that of a kiosk, and then flood that name's group.
   * Nothing is remembered, so a group ends with its address or its kiosk's standing.
   */
  private findGroup(address: string): AddressGroup {
    const { resolver } = this.sharedByDialers;
    const groups = this.dialers.filter(({ peer }) => resolver.matches(peer.host, address)).map(({ group }) => group);
    return groups.find((group) => group !== 'unverified') ?? groups[0] ?? 'unknown';
  }

  /**
   * Redials each peer that has stopped responding. After a network outage, a new connection is faster than waiting for the old one, which
   * TCP's retransmission backoff can stall for seconds. The old link stays open until a new one replaces it. Only the kiosk with the lower
   * id redials, so that the two don't dial each other at once.
   */
  redialSilentPeers(isSilent: (kiosk: KioskId) => boolean): void {
    for (const [kiosk, link] of this.links) {
      if (kiosk < this.options.hello.kiosk || isSilent(kiosk) === link.isSilent) continue;
      link.isSilent = !link.isSilent;
      for (const dialer of this.findDialers(kiosk)) {
        if (link.isSilent) dialer.start();
        else dialer.stop();
      }
    }
  }

  /** Logs a line, unless it was logged within the last minute. */
  logRefusal(message: string): void {
    this.refusals.add(message);
  }

  /** Drops all links so that they are redialled. Call it when a new handshake is needed, as after a recovery. */
  relink(): void {
    for (const [kiosk, { socket }] of [...this.links]) this.dropLink(kiosk, socket);
  }

  /**
   * Closes the links that are no longer allowed: after `RETIRED_GRACE_MS` if the peer was retired, and otherwise at
   * once. Call it regularly, and whenever the keyring changes.
   */
  closeDisallowedLinks(): void {
    const now = performance.now();
    for (const [kiosk, { socket, hello, key }] of [...this.links]) {
      const refusal = findRefusal(this.options, key, hello);
      const since = this.disallowedSince.get(socket) ?? now;
      if (this.options.isUnpluggedFrom?.(kiosk)) this.dropLink(kiosk, socket);
      else if (refusal === null) this.disallowedSince.delete(socket);
      else if (refusal.reason === 'retired' && now - since < RETIRED_GRACE_MS) this.disallowedSince.set(socket, since);
      else {
        this.refusals.add(`ended a link: ${refusal.message}`);
        socket.emit(LINK_REFUSED_EVENT, refusal);
        this.dropLink(kiosk, socket);
      }
    }
  }

  private onRefusedBy(kiosk: KioskId, value: unknown): void {
    if (!this.closed && isRefusalNotice(value)) this.options.onRefusedBy(kiosk, sanitizeTexts(refusalNoticeSchema.parse(value)));
  }

  /** Closes all links without calling `onDisconnected`. The peers see closed sockets. */
  close(): Promise<void> {
    this.closed = true;
    this.closePromise ??= this.shutDown();
    return this.closePromise;
  }

  private shutDown(): Promise<void> {
    for (const dialer of this.dialers) dialer.stop();
    this.dialers = [];
    for (const { socket } of this.links.values()) socket.disconnect(true);
    this.links.clear();
    return this.listener.close();
  }

  /** Accepts a connection unless there is already a live link with the same incarnation of that kiosk. */
  private shouldAccept({ kiosk, incarnation }: Hello): boolean {
    const link = this.links.get(kiosk);
    return link === undefined || !link.socket.connected || link.hello.incarnation !== incarnation;
  }

  /** Installs a connection as the link to a kiosk. Any existing link is replaced, because it may have died without this side noticing. */
  private addLink(socket: LinkSocket, hello: Hello, address: string, key: string | null): void {
    const oldLink = this.links.get(hello.kiosk);
    if (this.closed || oldLink?.socket === socket) return;
    // The handshake may have begun before the link was cut.
    if (this.options.isUnpluggedFrom?.(hello.kiosk)) return void socket.disconnect(true);
    if (oldLink !== undefined) {
      if (oldLink.hello.incarnation !== hello.incarnation) {
        this.refusals.add(`kiosk ${hello.kiosk} runs twice, with two data folders: end one of the two`);
      }
      this.links.delete(hello.kiosk);
      this.options.onDisconnected(hello.kiosk);
      oldLink.socket.disconnect(true);
    }
    this.links.set(hello.kiosk, { socket, hello, key, isSilent: false });
    socket.on(MESSAGE_EVENT, (value) => this.receive(hello.kiosk, socket, value));
    for (const dialer of this.findDialers(hello.kiosk)) dialer.onLinked(socket);
    this.options.onConnected(hello, address);
  }

  private dropLink(kiosk: KioskId, socket: LinkSocket): void {
    this.unlink(kiosk, socket);
    socket.disconnect(true);
  }

  private unlink(kiosk: KioskId, socket: LinkSocket): void {
    if (this.closed || this.links.get(kiosk)?.socket !== socket) return;
    this.links.delete(kiosk);
    for (const dialer of this.findDialers(kiosk)) dialer.start();
    this.options.onDisconnected(kiosk);
  }

  private receive(kiosk: KioskId, socket: LinkSocket, value: unknown): void {
    const link = this.links.get(kiosk);
    if (this.closed || link?.socket !== socket) return;
    const type = messageType(value);
    if (isKnownType(type) && !this.options.believes(kiosk, type)) return;
    const parsed = tryParseMessage(value);
    if (parsed?.success) {
      const message = parsed.data;
      // The other messages carry the log, which must arrive unchanged.
      const isForDisplay = message.t === 'report' || message.t === 'addresses';
      this.options.onMessage({ kiosk, incarnation: link.hello.incarnation }, isForDisplay ? sanitizeTexts(message) : message);
      return;
    }
    this.options.onIncident({ kind: 'refused-message', reason: 'unreadable', kiosk });
    if (isKnownType(type)) {
      const issue = parsed?.error.issues[0];
      const detail = issue === undefined ? '' : `: ${sanitizeForLog(describeIssue(issue))}`;
      this.refusals.add(`ignored a malformed "${type}" message of kiosk ${kiosk}${detail}`, `malformed ${type} ${kiosk}`);
    } else {
      // The peer may run a newer version that has additional message types.
      this.refusals.add(
        `ignored a message "${type}" of kiosk ${kiosk}, which this version does not know; kiosk ${kiosk} has version ${link.hello.version}, this one ${this.options.hello.version}`,
      );
    }
  }
}

/** Bytes travel in a frame of their own, and the schema keeps them below the limit. */
export function isTooLarge(message: Message): boolean {
  if (ROUTINE_TYPES.includes(message.t)) return false;
  if (message.t === 'snapshot-page' || (message.t === 'history-page' && message.slice !== undefined)) return false;
  return Buffer.byteLength(`42${JSON.stringify([MESSAGE_EVENT, message])}`) > MESSAGE_BYTES_MAX;
}

/** Returns undefined if the schema throws, as it does for bytes in place of a read-only list, or for very many mistakes. */
function tryParseMessage(value: unknown) {
  try {
    return compiledMessageSchema.safeParse(value);
  } catch {
    return undefined;
  }
}

function isKnownType(type: string): type is Message['t'] {
  return KNOWN_TYPES.has(type);
}

/** Returns the type of an unvalidated message, for logging. It avoids `String()`, which a crafted object can cause to throw. */
function messageType(value: unknown): string {
  const type = (value as { readonly t?: unknown } | null | undefined)?.t;
  if (typeof type !== 'string') return 'without a type';
  return isKnownType(type) ? type : sanitizeForLog(type);
}
