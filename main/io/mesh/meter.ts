import { Budget, measureMs } from '../../lib/budget';
import {
  BYTES_PER_MS,
  CONNECTION_COST_MS,
  PACE_BURST_MS,
  PACE_MS_PER_SECOND,
  PACE_STEP_MAX_MS,
  UNAUTHENTICATED_BURST_MS,
  UNAUTHENTICATED_MS_PER_SECOND,
  UNAUTHENTICATED_OVERDRAFT_MS,
} from './settings';

/**
 * The IP addresses that share a budget: those of one host and port in the address book; all that are unverified, or belong to a kiosk whose
 * key is revoked; and all others. A flood in one group leaves the other groups alone.
 */
export type AddressGroup = `${string}:${number}` | 'unverified' | 'unknown';

/** Processor time for `Meter`, in milliseconds. */
export interface WorkBudget {
  /** When it is used up, connections are closed. */
  readonly total: Budget;
  /** When it is used up, connections wait. It spreads the burst of `total` over seconds, so that sales get their turns in between. */
  readonly pace: Budget;
}

/** @param kiosks how many kiosks may have the same address */
export function createWorkBudget(kiosks = 1): WorkBudget {
  return {
    total: new Budget(kiosks * UNAUTHENTICATED_MS_PER_SECOND, kiosks * UNAUTHENTICATED_BURST_MS),
    pace: new Budget(PACE_MS_PER_SECOND, kiosks * PACE_BURST_MS),
  };
}

/**
 * Charges a budget with the processor time that one connection takes until its peer is authenticated. Counting handshakes would not be
 * enough, because the peer decides what one costs.
 */
export class Meter {
  /** Null once the peer is authenticated. */
  private spent: { total: number; pace: number } | null = { total: 0, pace: 0 };

  constructor(
    private readonly budget: WorkBudget,
    private readonly source: string,
    private readonly group: AddressGroup,
  ) {}

  /** Whether the budget allows no new connection. */
  get isExhausted(): boolean {
    return this.budget.total.balance(this.source, this.group) <= 0;
  }

  /** For how many ms the connection has to wait before its next step. It must then ask again. */
  get pauseMs(): number {
    return this.spent === null ? 0 : (-1_000 * this.budget.pace.balance(this.source, this.group)) / PACE_MS_PER_SECOND;
  }

  /** Charges for bytes that were read from the socket, even if they never get a turn. */
  chargeBytes(bytes: number): void {
    this.spend(Math.floor(bytes / BYTES_PER_MS), 0);
  }

  /** Charges for a new connection, or returns false if the budget is used up. */
  open(): boolean {
    if (this.isExhausted) return false;
    this.charge(CONNECTION_COST_MS);
    return true;
  }

  /**
   * Does a step of the connection's work, or returns false if it has to be closed instead. A connection may overdraw the budget, because
   * otherwise none would get through a flood.
   */
  run(work: () => void): boolean {
    if (this.spent === null) work();
    else if (this.budget.total.balance(this.source, this.group) < -UNAUTHENTICATED_OVERDRAFT_MS) return false;
    else this.charge(measureMs(work));
    return true;
  }

  /** Refunds the cost so far, and charges nothing from now on. */
  onAuthenticated(): void {
    if (this.spent !== null) this.spend(-this.spent.total, -this.spent.pace);
    this.spent = null;
  }

  private charge(ms: number): void {
    this.spend(ms, Math.min(ms, PACE_STEP_MAX_MS));
  }

  private spend(total: number, pace: number): void {
    if (this.spent === null) return;
    this.spent = { total: this.spent.total + total, pace: this.spent.pace + pace };
    this.budget.total.spend(total, this.source, this.group);
    this.budget.pace.spend(pace, this.source, this.group);
  }
}
