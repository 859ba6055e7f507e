import { compare } from 'fast-json-patch';
import type { Update } from '../../../shared/api/ipc';
import type { Router } from '../../requests/routes';

/** Sends the page what has changed in the results of routes that have no argument. */
export class Publisher {
  private readonly published = new Map<unknown, object>();

  constructor(
    private readonly router: Router,
    private readonly send: (route: string, update: Update) => void,
  ) {}

  /** Sends the route's current result or a patch to it. It sends nothing if the page has no access to the route. */
  async publish(route: string): Promise<void> {
    const reply = await this.router(route, undefined);
    if (!reply.ok) return;
    const previous = this.published.get(route);
    const result = structuredClone(reply.value as object);
    this.published.set(route, result);
    this.send(route, previous === undefined ? { result } : { patch: compare(previous, result) });
  }

  /** Makes the next update of a route complete, because the page may not have the last one. */
  reset(route: unknown): void {
    this.published.delete(route);
  }
}
