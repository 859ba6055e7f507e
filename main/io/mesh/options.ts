import type { TLSSocket } from 'node:tls';
import { z } from 'zod';
import type { KioskId } from '../../../shared/ballot';
import type { LinkReason, MeshIncident } from '../../../shared/domain/site/incidents';
import type { EpochList } from '../../core/formats/epochs';
import type { Greeting, Hello, LogStatus, Message } from '../../core/formats/messages';
import type { Keyring } from '../site/keyring';
import type { AddressGroup } from './meter';
import type { LinkKeys } from './tls';

export interface Address {
  readonly host: string;
  readonly port: number;
}

/** An address at which a kiosk listens. A kiosk is identified by its id, because its address may change. */
export interface PeerAddress extends Address {
  readonly kiosk: KioskId;
  /** True if the address is only hearsay, as from mDNS or another kiosk. */
  readonly isUnverified?: boolean;
}

/**
 * Handles a connection from a machine that wants to join the site. `link` is its link key. Nothing has been read from the socket yet. Until the handler calls
 * `onAuthenticated`, the connection counts against the limits on unauthenticated connections, and is closed after `CONNECT_TIMEOUT_MS`.
 */
export type PairingHandler = (socket: TLSSocket, link: string, onAuthenticated: () => void) => void;

/** What a refusal can tell the refused kiosk about itself. */
export const refusalNoticeSchema = z.object({
  /** True if the refused kiosk's vote has gone to another incarnation. */
  isReplaced: z.boolean().optional(),
  /** True if another machine is already linked under the refused kiosk's id. */
  isDouble: z.boolean().optional(),
});
export type RefusalNotice = z.infer<typeof refusalNoticeSchema>;

/** The reason for refusing a link, as it is sent to the refused kiosk. */
export interface LinkRefusal extends RefusalNotice {
  readonly reason: LinkReason;
  readonly message: string;
}

export type DynamicHello = EpochList & Pick<Hello, 'log' | 'remembers'>;

/** Options and callbacks of a mesh. No callback is called after `close`, and none may throw. */
export interface MeshOptions {
  /** The fields of this kiosk's handshake message (`Hello`) that never change. */
  readonly hello: Omit<Hello, keyof DynamicHello>;
  /** Returns the remaining fields of the handshake message, which change over time or depend on the peer. */
  buildDynamicHello(to: KioskId): DynamicHello;
  /** Returns the reason to refuse a link with this peer, or null to accept it. */
  findLinkRefusal(hello: Hello): LinkRefusal | null;
  /** Reports whether the demo has cut the link to a kiosk. The mesh then neither dials nor answers it, and reports no incident. */
  isUnpluggedFrom?(kiosk: KioskId): boolean;
  /** Reports whether a linked peer's messages of this type are believed. The others are dropped before they are validated. */
  believes(kiosk: KioskId, type: Message['t']): boolean;
  getLogStatus(): LogStatus;
  /** Called after each TLS handshake for a link, even if the link key is revoked or unknown. `address` is the peer's IP address. */
  onGreeting(link: string, greeting: Greeting, address: string): void;
  readonly onPairing: PairingHandler;
  /** Called when a peer refuses a link. Its key is known. */
  onRefusedBy(kiosk: KioskId, notice: RefusalNotice): void;
  /** The address to listen on. Port 0 picks a free port. Without a host, the mesh listens on all interfaces. */
  readonly listen: { readonly host: string | undefined; readonly port: number };
  readonly keys: LinkKeys;
  readonly keyring: Keyring;
  /** The addresses to dial, best proof first. A kiosk that is not listed can still connect to this one. */
  readonly peers: readonly PeerAddress[];
  /** Called when a link comes up. `address` is the peer's IP address. */
  onConnected(peer: Hello, address: string): void;
  onDisconnected(kiosk: KioskId): void;
  /** Called for each incoming message. Messages from one peer arrive in order, each at most once. */
  onMessage(from: { readonly kiosk: KioskId; readonly incarnation: string }, message: Message): void;
  /** Called with a log line when either side refuses a link or a message. Identical lines are reported at most once a minute. */
  onRefused(message: string): void;
  /** Called for every incident, however often it repeats, so it must be cheap. */
  onIncident(incident: MeshIncident): void;
}

/** One end of a link: a client or server socket of socket.io. */
export interface LinkSocket {
  readonly connected: boolean;
  emit(event: string, value: unknown): unknown;
  on(event: string, listener: (value: unknown) => void): unknown;
  disconnect(close?: boolean): unknown;
}

/** The callbacks through which the listener and the dialers report to their mesh. */
export interface LinkCallbacks {
  /** Reports whether this connection should become the link. Only the kiosk with the lower id decides that. */
  shouldAccept(hello: Hello): boolean;
  /** Returns the group whose budget pays for the connections from an IP address. */
  readonly findGroup: (address: string) => AddressGroup;
  onLink(socket: LinkSocket, hello: Hello, address: string, key: string | null): void;
  onUnlink(kiosk: KioskId, socket: LinkSocket): void;
  onGreeting(link: string, greeting: Greeting, address: string): void;
  /** Messages with the same `key` are logged once a minute. By default the key is the message. */
  onRefused(message: string, key?: string): void;
  onIncident(incident: MeshIncident): void;
  /** Called when the peer refuses the link. `value` is the `LinkRefusal` that it sent, not yet validated. */
  onRefusedBy(kiosk: KioskId, value: unknown): void;
}
