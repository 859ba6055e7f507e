import { setTimeout as sleep } from 'node:timers/promises';
import type { ShowResponse } from '../../../shared/commands/show';
import type { Processes } from '../../../e2e/harness/site';

const RETRY_MS = 50;
const PATIENCE_MS = 60_000;

/** Waits until these kiosks have the same log, and returns what the first one shows. */
export async function level(site: Processes, kiosks: readonly number[]): Promise<ShowResponse> {
  const deadline = performance.now() + PATIENCE_MS;
  for (;;) {
    const shows = await Promise.all(kiosks.map((kiosk) => site.insist<ShowResponse>(kiosk, { op: 'show' })));
    const [first] = shows;
    if (shows.every(({ state }) => state.applied === first!.state.applied && state.hash === first!.state.hash)) return first!;
    if (performance.now() > deadline)
      throw new Error(`different logs: ${shows.map(({ state }) => `${state.applied} ${state.hash}`).join(', ')}`);
    await sleep(RETRY_MS);
  }
}
