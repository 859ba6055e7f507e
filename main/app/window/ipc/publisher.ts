import { compare } from 'fast-json-patch';
import type { RouteUpdate } from '../../../../shared/api/ipc';
import type { Router } from '../../routes/router';

/** Pushes updates to the page as JSON patches. It works for routes that take no argument, such as `view`. */
export class Publisher {
  private readonly lastResults = new Map<unknown, object>();

  constructor(
    private readonly router: Router,
    private readonly send: (route: string, update: RouteUpdate) => void,
  ) {}

  /** Sends the route's current result to the page, in full or as a patch. Nothing is sent if the page has no access to the route. */
  async publish(route: string): Promise<void> {
    const reply = await this.router(route, undefined);
    if (!reply.ok) return;
    const previous = this.lastResults.get(route);
    const result = structuredClone(reply.value as object);
    this.lastResults.set(route, result);
    this.send(route, previous === undefined ? { result } : { patch: compare(previous, result) });
  }

  /** Makes the next update of a route carry the full result rather than a patch, because the page may lack the previous result. */
  reset(route: unknown): void {
    this.lastResults.delete(route);
  }
}
