import { constants, type KeyObject } from 'node:crypto';
import { once } from 'node:events';
import { Agent } from 'node:https';
import tls, { type TLSSocket } from 'node:tls';
import { type PeerKey, readPeerKey } from '../site/peerKey';

/** The ALPN protocol that a machine requests in order to join the site. Pairing uses the same port as the links. */
export const PAIRING_PROTOCOL = 'quorum-kiosk-pairing';

/** A machine's TLS credentials: its private link key, and the self-signed certificate of that key in PEM. */
export interface LinkKeys {
  readonly link: KeyObject;
  readonly certificate: string;
}

export interface TlsTarget {
  readonly host: string;
  readonly port: number;
  readonly keys: LinkKeys;
  /** The ALPN protocol to request. If it is omitted, the remote kiosk expects HTTP. */
  readonly protocol?: typeof PAIRING_PROTOCOL;
  /** Aborting this signal destroys the socket, during the handshake or after it. */
  readonly signal: AbortSignal;
}

export interface TlsConnection {
  readonly socket: TLSSocket;
  /** The peer's key, or null if its certificate can't be read. */
  readonly peer: PeerKey | null;
}

/**
 * Returns the TLS options for both clients and servers. These options accept any certificate, so the caller must check the peer's key
 * before it sends or reads any data. Session resumption is disabled, because a resumed handshake does not prove that the peer holds its
 * key.
 */
export function tlsOptions({ link, certificate }: LinkKeys) {
  return {
    key: link.export({ type: 'pkcs8', format: 'pem' }).toString(),
    cert: certificate,
    // Pass an empty list, or Node would spend time loading its built-in certificate authorities.
    ca: [] as string[],
    minVersion: 'TLSv1.3',
    rejectUnauthorized: false,
    secureOptions: constants.SSL_OP_NO_TICKET,
  } as const;
}

/**
 * Opens a TLS connection, and resolves when the handshake is done. At that point no data has been sent, and the peer is not yet trusted.
 * Any later error closes the socket and is not thrown.
 * @throws a system or TLS error, or an AbortError
 */
export async function connectTls({ host, port, keys, protocol, signal }: TlsTarget): Promise<TlsConnection> {
  signal.throwIfAborted();
  const socket = tls.connect({ host, port, ...tlsOptions(keys), ...(protocol === undefined ? {} : { ALPNProtocols: [protocol] }) });
  const destroy = () => socket.destroy();
  signal.addEventListener('abort', destroy);
  socket.on('error', destroy).once('close', () => signal.removeEventListener('abort', destroy));
  await once(socket.setNoDelay(), 'secureConnect', { signal });
  return { socket, peer: readPeerKey(socket) };
}

/** Returns an agent that sends one HTTPS request over an open connection. */
export function createAgent(socket: TLSSocket): Agent {
  return Object.assign(new Agent(), { createConnection: () => socket });
}
