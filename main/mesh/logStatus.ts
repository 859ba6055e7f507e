import type { TLSSocket } from 'node:tls';
import { LOG_ID_LENGTH, type LogStatus } from '../log/messages';

const NO_LOG = '-'.repeat(LOG_ID_LENGTH);
const STATUS_PATTERN = new RegExp(`^([0-9a-f]{${LOG_ID_LENGTH}}|${NO_LOG}) ([01])$`);

/**
 * Tells the peer which log this kiosk has. Both ends do that right after the TLS handshake, whoever the other is, because a kiosk may know
 * a key that does not know it in return.
 */
export function sendLogStatus(socket: TLSSocket, { log, hasLeader }: LogStatus): void {
  socket.write(`${log ?? NO_LOG} ${Number(hasLeader)}`);
}

/** Reads the peer's status, which is one TLS record. If that is anything else, it closes the connection and does not call back. */
export function readLogStatus(socket: TLSSocket, onStatus: (status: LogStatus) => void): void {
  socket.once('data', (record: Buffer) => {
    const [, log, hasLeader] = STATUS_PATTERN.exec(record.toString('latin1')) ?? [];
    if (log === undefined) socket.destroy();
    else onStatus({ log: log === NO_LOG ? null : log, hasLeader: hasLeader === '1' });
  });
}
