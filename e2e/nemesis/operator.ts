import { setTimeout as pause } from 'node:timers/promises';
import type { Random } from '../../main/simulator/random';
import type { KioskId } from '../../shared/ballot';
import type { StatusResponse } from '../../shared/commands/status';
import type { Connections } from '../harness/connections';
import { isSettled } from './history';
import type { Requester } from './requester';

/** With fewer members, two faults at once would stop the site. */
const MIN_MEMBERS = 3;
const TIMEOUT_MS = 3_000;
const RETRY_MS = 150;
const TRIES_MAX = 4;
/** Timeout for a kiosk's status. During faults, kiosks may be paused. */
const STATUS_MS = 400;

/** The operator of the site, who changes its members, one at a time. */
export class Operator {
  private counter = 0;
  private busy: Promise<void> = Promise.resolve();
  private idle = true;

  constructor(
    private readonly kiosks: readonly KioskId[],
    private readonly connections: Connections,
    private readonly requester: Requester,
    private readonly random: Random,
  ) {}

  /** Returns the status of every kiosk that responds in time. */
  async statuses(withinMs = STATUS_MS): Promise<readonly StatusResponse[]> {
    const answers = await Promise.all(this.kiosks.map((kiosk) => this.status(kiosk, withinMs)));
    return answers.filter((answer) => answer !== null);
  }

  async status(kiosk: KioskId, withinMs = STATUS_MS): Promise<StatusResponse | null> {
    const late = pause(withinMs, null);
    const answer = await Promise.race([this.connections.ask(kiosk, { op: 'status' }), late]);
    return answer?.ok && answer.op === 'status' ? answer : null;
  }

  /** Returns the leader as any kiosk reports it, or null if none knows one. */
  async leader(): Promise<KioskId | null> {
    const statuses = await this.statuses();
    return statuses.find(({ role }) => role === 'leader')?.kiosk ?? statuses.find(({ leader }) => leader !== null)?.leader ?? null;
  }

  /** Begins a membership change. @returns false if the last one is still pending */
  change(): boolean {
    if (!this.idle) return false;
    this.idle = false;
    this.busy = this.execute().finally(() => {
      this.idle = true;
    });
    return true;
  }

  /** Resolves when no change is pending. */
  done(): Promise<void> {
    return this.busy;
  }

  private async execute(): Promise<void> {
    const { random } = this;
    const change = await this.choose();
    if (change === null) return;
    this.counter += 1;
    const call = { op: 'change' as const, requestId: `operator:${this.counter}`, change };
    for (let tries = 0; tries < TRIES_MAX; tries += 1) {
      const attempt = await this.requester.ask('operator', random.pick(this.kiosks), call, TIMEOUT_MS);
      if (isSettled(attempt)) return;
      await pause(RETRY_MS);
    }
  }

  /** Picks a possible membership change, or returns null if no kiosk knows the members. */
  private async choose(): Promise<string | null> {
    const { random } = this;
    const statuses = await this.statuses();
    const known = statuses.find(({ majority, members }) => majority && members.length > 0);
    if (known === undefined) return null;
    const others = this.kiosks.filter((kiosk) => !known.members.includes(kiosk));
    const choice = [`leader ${random.pick(known.members)}`];
    if (others.length > 0) choice.push(`add ${random.pick(others)}`);
    if (known.members.length > MIN_MEMBERS) choice.push(`remove ${random.pick(known.members)}`);
    return random.pick(choice);
  }
}
