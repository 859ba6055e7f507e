import { Budget, measureMs, startStopwatch } from '../budget';
import {
  BYTES_PER_MS,
  CONNECTION_COST_MS,
  PACE_BURST_MS,
  PACE_MS_PER_SECOND,
  PACE_STEP_MAX_MS,
  RECORD_COST_MS,
  THROTTLED_SHARE_FACTOR,
  UNAUTHENTICATED_BURST_MS,
  UNAUTHENTICATED_MS_PER_SECOND,
  UNAUTHENTICATED_OVERDRAFT_MS,
} from './settings';

/** The account that all throttled links share. */
const THROTTLED = 'throttled';

/**
 * The IP addresses that share a budget: those of one host and port in the address book; all that are unverified, or belong to a kiosk that
 * is not in good standing; and all others. A flood in one group leaves the other groups alone.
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
  /** Whether an authenticated peer gets only a small share of the thread's time. */
  private isThrottled: () => boolean = () => false;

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
    const { total, pace } = this.budget;
    if (this.spent !== null) return (-1_000 * pace.balance(this.source, this.group)) / PACE_MS_PER_SECOND;
    if (!this.isThrottled()) return 0;
    const findDebt = (budget: Budget) => -1_000 * budget.balance(THROTTLED, THROTTLED);
    return Math.max(findDebt(total) / UNAUTHENTICATED_MS_PER_SECOND, findDebt(pace) / PACE_MS_PER_SECOND);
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

  /** Charges nothing from now on. The cost so far is refunded, except to a throttled peer, which could otherwise link again and again. */
  onAuthenticated(isThrottled = this.isThrottled): void {
    this.isThrottled = isThrottled;
    if (this.spent !== null && !isThrottled()) this.spend(-this.spent.total, -this.spent.pace);
    this.spent = null;
  }

  /** Returns null unless the peer is throttled. Otherwise call the result after the work. */
  startThrottledWork(): (() => void) | null {
    if (!this.isThrottled()) return null;
    const readMs = startStopwatch();
    return () => {
      const share = (readMs() + RECORD_COST_MS) / THROTTLED_SHARE_FACTOR;
      for (const budget of [this.budget.total, this.budget.pace]) budget.spend(share, THROTTLED, THROTTLED);
    };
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
