import { randomBytes } from 'node:crypto';
import { CONFIRM_MS, NO_MAJORITY_MS } from './timing';

export interface ReadsDeps {
  readonly now: () => number;
  readonly read: (id: string) => void;
  readonly withdraw: (id: string) => void;
  /** A leader is reached. */
  readonly selling: () => boolean;
}

interface Waiting {
  readonly resolve: (confirmed: boolean) => void;
  readonly deadlineAt: number;
  readonly hopelessAt: number;
}

/** Confirmed reads of this kiosk's clients, and the age of its data if a read can't be confirmed. */
export class Reads {
  private readonly waiting = new Map<string, Waiting>();
  private readonly name = `r-${randomBytes(6).toString('hex')}`;
  private counter = 0;
  private currentAt: number;

  constructor(private readonly deps: ReadsDeps) {
    this.currentAt = deps.now();
  }

  /** Resolves to true if a majority confirms, after this call, that this kiosk is up to date. */
  confirm(timeoutMs = CONFIRM_MS): Promise<boolean> {
    this.counter += 1;
    const id = `${this.name}:${this.counter}`;
    const now = this.deps.now();
    return new Promise((resolve) => {
      this.waiting.set(id, { resolve, deadlineAt: now + timeoutMs, hopelessAt: now + NO_MAJORITY_MS });
      this.deps.read(id);
    });
  }

  onConfirmed(id: string): void {
    const waiting = this.waiting.get(id);
    if (waiting === undefined) return;
    this.waiting.delete(id);
    this.currentAt = this.deps.now();
    waiting.resolve(true);
  }

  tick(): void {
    const now = this.deps.now();
    const selling = this.deps.selling();
    if (selling) this.currentAt = now;
    for (const [id, { resolve, deadlineAt, hopelessAt }] of this.waiting) {
      if (now < deadlineAt && (selling || now < hopelessAt)) continue;
      this.waiting.delete(id);
      this.deps.withdraw(id);
      resolve(false);
    }
  }

  /** The disk failed: nothing can be confirmed any more. */
  fail(): void {
    for (const { resolve } of this.waiting.values()) resolve(false);
    this.waiting.clear();
  }

  /** Whole seconds since this kiosk last reached a serving leader. */
  ageSeconds(): number {
    return Math.max(0, Math.floor((this.deps.now() - this.currentAt) / 1_000));
  }
}
