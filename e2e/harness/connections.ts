import type { Connection } from '../../main/io/client/connection';
import type { Request } from '../../shared/api/requests';
import type { Response } from '../../shared/api/responses';
import type { Site } from './site';

/** Keeps one connection to each kiosk's local socket, and opens a new one after the kiosk has restarted. */
export class Connections {
  private readonly pending = new Map<number, Promise<Connection | null>>();

  constructor(private readonly site: Pick<Site, 'connect'>) {}

  /** Returns the kiosk's response. If the kiosk is not running, nothing is sent, and the response has the reason `unreachable`. */
  async ask(kiosk: number, request: Request): Promise<Response> {
    const connection = await this.connect(kiosk);
    if (connection === null) return { ok: false, op: request.op, reason: 'unreachable', message: `no process of kiosk ${kiosk} answers` };
    return connection.execute(request);
  }

  close(): void {
    for (const pending of this.pending.values()) void pending.then((connection) => connection?.close());
    this.pending.clear();
  }

  private async connect(kiosk: number): Promise<Connection | null> {
    const pending = this.pending.get(kiosk) ?? this.site.connect(kiosk).catch(() => null);
    this.pending.set(kiosk, pending);
    const connection = await pending;
    if (connection !== null && !connection.closed) return connection;
    if (this.pending.get(kiosk) === pending) this.pending.delete(kiosk);
    return connection === null ? null : this.connect(kiosk);
  }
}
