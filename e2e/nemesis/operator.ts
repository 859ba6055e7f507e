import { setTimeout as sleep } from 'node:timers/promises';
import type { Random } from '../../main/simulator/random';
import type { KioskId } from '../../shared/ballot';
import type { StatusResponse } from '../../shared/commands/site/status';
import type { Connections } from '../harness/connections';
import { isSettled } from './history';
import type { Requester } from './requester';

/** The operator never shrinks the site below this size, because a smaller site loses its majority when a single kiosk fails. */
const MIN_MEMBERS = 3;
const TIMEOUT_MS = 3_000;
const RETRY_MS = 150;
const TRIES_MAX = 4;
/** The timeout for a status request. It is short because a kiosk may be paused. */
const STATUS_TIMEOUT_MS = 400;

/** Reads the status of the kiosks, and changes the site's members and its leader at random. */
export class Operator {
  private idCounter = 0;
  private pendingChange: Promise<void> | null = null;

  constructor(
    private readonly kiosks: readonly KioskId[],
    private readonly connections: Connections,
    private readonly requester: Requester,
    private readonly random: Random,
  ) {}

  /** Returns the status of each kiosk that responds in time. */
  async statuses(timeoutMs = STATUS_TIMEOUT_MS): Promise<readonly StatusResponse[]> {
    const responses = await Promise.all(this.kiosks.map((kiosk) => this.status(kiosk, timeoutMs)));
    return responses.filter((response) => response !== null);
  }

  async status(kiosk: KioskId, timeoutMs = STATUS_TIMEOUT_MS): Promise<StatusResponse | null> {
    const timeout = sleep(timeoutMs, null);
    const response = await Promise.race([this.connections.ask(kiosk, { op: 'status' }), timeout]);
    return response?.ok && response.op === 'status' ? response : null;
  }

  /** Returns the leader as any kiosk reports it, or null if none knows one. */
  async findLeader(): Promise<KioskId | null> {
    const statuses = await this.statuses();
    return statuses.find(({ role }) => role === 'leader')?.kiosk ?? statuses.find(({ leader }) => leader !== null)?.leader ?? null;
  }

  /** Begins a membership change. Returns false if the previous one is still pending. */
  tryStartChange(): boolean {
    if (this.pendingChange !== null) return false;
    this.pendingChange = this.execute().finally(() => {
      this.pendingChange = null;
    });
    return true;
  }

  async waitUntilIdle(): Promise<void> {
    await this.pendingChange;
  }

  private async execute(): Promise<void> {
    const { random } = this;
    const change = await this.choose();
    if (change === null) return;
    this.idCounter += 1;
    const call = { op: 'change' as const, requestId: `operator:${this.idCounter}`, change };
    for (let tries = 0; tries < TRIES_MAX; tries += 1) {
      const attempt = await this.requester.ask('operator', random.pick(this.kiosks), call, TIMEOUT_MS);
      if (isSettled(attempt)) return;
      await sleep(RETRY_MS);
    }
  }

  /** Picks a possible membership change, or returns null if no kiosk knows the members. */
  private async choose(): Promise<string | null> {
    const { random } = this;
    const statuses = await this.statuses();
    const status = statuses.find(({ majority, members }) => majority && members.length > 0);
    if (status === undefined) return null;
    const nonMembers = this.kiosks.filter((kiosk) => !status.members.includes(kiosk));
    const candidates = [`leader ${random.pick(status.members)}`];
    if (nonMembers.length > 0) candidates.push(`add ${random.pick(nonMembers)}`);
    if (status.members.length > MIN_MEMBERS) candidates.push(`remove ${random.pick(status.members)}`);
    return random.pick(candidates);
  }
}
