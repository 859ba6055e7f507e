import { findEndpoint } from '../../main/client/address';
import { Connection } from '../../main/client/connection';
import type { Request } from '../../shared/api/requests';
import type { Response } from '../../shared/api/responses';
import type { KioskId } from '../../shared/ballot';

/** One connection to each kiosk's local socket. It is opened again after the kiosk has restarted. */
export class Links {
  private readonly opened = new Map<KioskId, Promise<Connection | null>>();

  constructor(private readonly dataOf: (kiosk: KioskId) => string) {}

  /** The kiosk's answer; `unreachable` if it is not running, so that nothing was sent. */
  async ask(kiosk: KioskId, request: Request): Promise<Response> {
    const connection = await this.connection(kiosk);
    if (connection === null) return { ok: false, op: request.op, reason: 'unreachable', message: `no process of kiosk ${kiosk} answers` };
    return connection.execute(request);
  }

  close(): void {
    for (const opened of this.opened.values()) void opened.then((connection) => connection?.close());
    this.opened.clear();
  }

  private async connection(kiosk: KioskId): Promise<Connection | null> {
    const opened = this.opened.get(kiosk) ?? this.open(kiosk);
    const connection = await opened;
    if (connection !== null && !connection.closed) return connection;
    if (this.opened.get(kiosk) === opened) this.opened.delete(kiosk);
    return connection === null ? null : this.connection(kiosk);
  }

  private open(kiosk: KioskId): Promise<Connection | null> {
    const opened = findEndpoint(this.dataOf(kiosk))
      .then(Connection.open)
      .catch(() => null);
    this.opened.set(kiosk, opened);
    return opened;
  }
}
