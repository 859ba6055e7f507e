import { constants, type KeyObject } from 'node:crypto';
import { once } from 'node:events';
import { Agent } from 'node:https';
import net from 'node:net';
import tls, { type TLSSocket } from 'node:tls';
import type { Meter } from './meter';
import { startMeteredTls } from './meteredTls';

/** The ALPN protocol that a machine requests in order to join the site. Pairing uses the same port as the links. */
export const PAIRING_PROTOCOL = 'quorum-kiosk-pairing';
/** The ALPN protocol that a kiosk requests for a link: both ends send a greeting (greeting.ts), and then speak HTTP. */
export const LINK_PROTOCOL = 'quorum-kiosk-link';
export const HTTP_PROTOCOL = 'http/1.1';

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
  readonly protocol?: typeof PAIRING_PROTOCOL | typeof LINK_PROTOCOL;
  /** Aborting this signal destroys the socket, during the handshake or after it. */
  readonly signal: AbortSignal;
  /** Is charged with the work that the peer causes. */
  readonly meter?: Meter;
}

export interface TlsConnection {
  readonly socket: TLSSocket;
  /** The peer's link key, or null if its certificate can't be read. */
  readonly peer: string | null;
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
    // Allow only what kiosks use. Otherwise a stranger could choose a key exchange that takes a hundred times as long.
    ecdhCurve: 'X25519',
    sigalgs: 'ecdsa_secp256r1_sha256',
    rejectUnauthorized: false,
    secureOptions: constants.SSL_OP_NO_TICKET,
  } as const;
}

const clientContexts = new WeakMap<LinkKeys, tls.SecureContext>();

/** A context is made once for all connections, because making one costs about as much as a handshake. */
function getClientContext(keys: LinkKeys): tls.SecureContext {
  if (!clientContexts.has(keys)) clientContexts.set(keys, tls.createSecureContext(tlsOptions(keys)));
  return clientContexts.get(keys)!;
}

/**
 * Opens a TLS connection, and resolves when the handshake is done. At that point no data has been sent, and the peer is not yet trusted.
 * Any later error closes the socket and is not thrown.
 * @throws a system or TLS error, or an AbortError
 */
export async function connectTls({ host, port, keys, protocol, signal, meter }: TlsTarget): Promise<TlsConnection> {
  signal.throwIfAborted();
  const tcpSocket = net.connect({ host, port, noDelay: true });
  const destroy = () => tcpSocket.destroy();
  signal.addEventListener('abort', destroy);
  tcpSocket.on('error', destroy).once('close', () => signal.removeEventListener('abort', destroy));
  await once(tcpSocket, 'connect', { signal });
  // A web server at a kiosk's address should get as far as showing its key.
  const ALPNProtocols = protocol === LINK_PROTOCOL ? [protocol, HTTP_PROTOCOL] : [PAIRING_PROTOCOL];
  const options = { secureContext: getClientContext(keys), rejectUnauthorized: false, ...(protocol && { ALPNProtocols }) };
  const { socket, readPeerKey } = startMeteredTls(tcpSocket, meter, (stream) => tls.connect({ ...options, socket: stream }));
  await new Promise((resolve, reject) => {
    const onClose = () => reject(signal.reason ?? Object.assign(new Error('the connection was closed'), { code: 'ECONNRESET' }));
    socket.once('secureConnect', resolve).once('error', reject).once('close', onClose);
  });
  return { socket, peer: readPeerKey() };
}

/** Returns an agent that sends one HTTPS request over an open connection. */
export function createAgent(socket: TLSSocket): Agent {
  return Object.assign(new Agent(), { createConnection: () => socket });
}
