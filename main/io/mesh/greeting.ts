import type { TLSSocket } from 'node:tls';
import { KEY_STATES } from '../../../shared/domain/site/keys';
import { type Greeting, LOG_ID_LENGTH } from '../../core/formats/messages';
import type { MeshOptions } from './options';

const NO_LOG = '-'.repeat(LOG_ID_LENGTH);
const GREETING_PATTERN = new RegExp(`^([0-9a-f]{${LOG_ID_LENGTH}}|${NO_LOG}) ([01]) (unknown|${KEY_STATES.join('|')})$`);

/**
 * Tells the peer which log this kiosk has, and what it holds of the peer's link key. Both ends do that right after the TLS handshake,
 * whoever the other is, because a kiosk may know a key that does not know it in return.
 */
export function sendGreeting(socket: TLSSocket, options: Pick<MeshOptions, 'keyring' | 'getLogStatus'>, link: string): void {
  const { log, hasLeader } = options.getLogStatus();
  socket.write(`${log ?? NO_LOG} ${Number(hasLeader)} ${options.keyring.findByLink(link)?.state ?? 'unknown'}`);
}

/** Reads the peer's greeting, which is one TLS record. If that is anything else, it closes the connection and does not call back. */
export function readGreeting(socket: TLSSocket, onGreeting: (greeting: Greeting) => void): void {
  socket.once('data', (record: Buffer) => {
    const [, log, hasLeader, yourKey] = GREETING_PATTERN.exec(record.toString('latin1')) ?? [];
    if (log === undefined) socket.destroy();
    else onGreeting({ log: log === NO_LOG ? null : log, hasLeader: hasLeader === '1', yourKey: yourKey as Greeting['yourKey'] });
  });
}
