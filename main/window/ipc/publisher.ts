import { compare } from 'fast-json-patch';
import type { Update } from '../../../shared/api/ipc';
import type { Router } from '../../requests/routes';

/** Sends the page what has changed in the results of routes that have no argument. */
export class Publisher {
  /** The last published result of each route. */
  private readonly published = new Map<unknown, object>();

  constructor(
    private readonly router: Router,
    private readonly send: (route: string, update: Update) => void,
  ) {}

  /** Sends nothing unless the page may call this route. */
  async publish(route: string): Promise<void> {
    const reply = await this.router(route, undefined);
    if (!reply.ok) return;
    const before = this.published.get(route);
    const result = structuredClone(reply.value as object);
    this.published.set(route, result);
    this.send(route, before === undefined ? { result } : { patch: compare(before, result) });
  }

  /** Makes the next update of a route complete, because the page may not have the last one. */
  reset(route: unknown): void {
    this.published.delete(route);
  }
}
