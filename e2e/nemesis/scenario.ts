import { setTimeout as sleep } from 'node:timers/promises';
import type { Connections } from '../harness/connections';
import type { HistoryLine } from './history';
import type { Kiosks } from './kiosks';
import type { Nemesis } from './nemesis';
import type { Operator } from './operator';
import { now, type Requester } from './requester';

const DEFAULT_TIMEOUT_MS = 60_000;
const POLL_MS = 100;

/** A running site, with everything that a scenario needs to send it requests and inject faults. */
export interface TestSite {
  readonly kiosks: Kiosks;
  readonly operator: Operator;
  readonly requester: Requester;
  readonly connections: Connections;
  readonly nemesis: Nemesis;
  readonly history: readonly HistoryLine[];
}

export interface ScenarioResult {
  readonly problems: readonly string[];
  /** Statistics about the run, or null if it ended before its check. */
  readonly figures: Readonly<Record<string, number>> | null;
}

export interface Scenario {
  /** The lines of plan.txt. */
  readonly plan: readonly string[];
  /** @throws Error if the site stops making progress */
  run(site: TestSite): Promise<ScenarioResult>;
}

/**
 * Calls `check` until it returns a truthy value, and returns that value.
 * @throws Error with `what` and the state of each kiosk, if that takes too long
 */
export async function waitUntil<T>(
  site: TestSite,
  what: string,
  check: () => T | false | Promise<T | false>,
  withinMs = DEFAULT_TIMEOUT_MS,
): Promise<T> {
  for (const deadline = now() + withinMs; ; await sleep(POLL_MS)) {
    const value = await check();
    if (value) return value;
    if (now() > deadline)
      throw new Error(`timeout after ${withinMs} ms of waiting until ${what}: ${JSON.stringify(await site.operator.statuses())}`);
  }
}
