import type { KioskId, Slot } from '../../shared/ballot';
import type { Hello, LogStatus, Message } from '../log/messages';

/** Where a kiosk listens. The id is its identity; the address may change. */
export interface PeerAddress {
  readonly kiosk: KioskId;
  readonly host: string;
  readonly port: number;
  /** Heard on the network from an unknown sender. */
  readonly isHearsay?: boolean;
}

/** A kiosk's key and certificates, as PEM. */
export interface TlsFiles {
  readonly key: string;
  readonly cert: string;
  readonly ca: string;
}

/** Why a kiosk of the site is refused a link; sent to it. */
export interface LinkRefusal {
  readonly message: string;
  /** It was removed from the site, from this slot on. */
  readonly removedFrom?: Slot;
  /** The certificate that it has shown is revoked. */
  readonly isRevoked?: boolean;
  /** Another machine has links as this kiosk. */
  readonly isDouble?: boolean;
  /** The two kiosks have different logs of the site; this describes the log of the refusing kiosk. */
  readonly standing?: LogStatus;
}

/** Options and callbacks of a mesh. No callback is called after `close`, and none may throw. */
export interface MeshOptions {
  /** What this kiosk says about itself on every link. */
  readonly hello: Omit<Hello, keyof LogStatus | 'remembers'>;
  /** The part of the hello that changes with time and peer. */
  news(to: KioskId): LogStatus & Pick<Hello, 'remembers'>;
  /** Why a kiosk of this site must not be linked now; null if it may. */
  linkRefusal(hello: Hello): LinkRefusal | null;
  /** Whether the certificate with this serial number is revoked. */
  isRevoked(serial: string): boolean;
  /** Another kiosk says that this one was removed from the site at a slot. */
  onRemoved(slot: Slot): void;
  /** Another kiosk says that this one's certificate is revoked. */
  onRevoked(): void;
  /** Another kiosk says that another machine has links as this one. */
  onDouble(): void;
  /** Another kiosk has a different log. It may have been removed since. */
  onOtherLog(kiosk: KioskId, status: LogStatus): void;
  /** Port 0 takes a free one. Without a host, listens on all addresses. */
  readonly listen: { readonly host?: string; readonly port: number };
  /** Certificates for links until `renew`. */
  readonly tls: TlsFiles;
  /** The other kiosks, each with one or more addresses. Kiosks that are not listed may dial us. */
  readonly peers: readonly PeerAddress[];
  /** There is a new link. `address` is the IP address of its other end. */
  onConnected(peer: Hello, address: string): void;
  onDisconnected(kiosk: KioskId): void;
  /** Messages of one peer arrive in order, each at most once. */
  onMessage(from: { readonly kiosk: KioskId; readonly incarnation: string }, message: Message): void;
  /** A link or message was refused, here or by the peer. The same sentence comes at most once a minute. */
  onRefused(message: string): void;
}

/** One end of a link: a client or server socket of socket.io. */
export interface Wire {
  readonly connected: boolean;
  emit(event: string, value: unknown): unknown;
  on(event: string, listener: (value: unknown) => void): unknown;
  disconnect(close?: boolean): unknown;
}

/** Callbacks of listener and dialer. */
export interface LinkPorts {
  /** Whether this connection should become the link. Asked only on the side that decides. */
  wants(hello: Hello): boolean;
  /** A kiosk of the site is at this IP address. */
  onFound(address: string): void;
  onLink(wire: Wire, hello: Hello, address: string): void;
  onUnlink(kiosk: KioskId, wire: Wire): void;
  onRefused(message: string): void;
  /** The other side refused the link; `value` is its reason. */
  onRefusedBy(kiosk: KioskId, value: unknown): void;
}
