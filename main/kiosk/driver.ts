import type { Command } from '../../shared/commands';
import type { LedgerRecord } from '../../shared/domain/reserves';
import { type Effect, type Engine, type Event, TICK_MS } from '../engine';
import type { JournalRecord } from '../log/journal';
import type { Snapshot } from '../log/snapshot';
import { CROWD, CROWD_MAX } from './timing';

export interface DriverDeps {
  /** Milliseconds of a monotonic clock. */
  readonly now: () => number;
  /** Resolves when the records are durable. After a rejection this kiosk never votes again. */
  readonly append: (records: readonly JournalRecord[]) => Promise<void>;
  /** Like `append`, and then deletes the journal records that the newest snapshot replaces. */
  readonly checkpoint: (records: readonly JournalRecord[]) => Promise<void>;
  /** Like `append`, for the ledger. */
  readonly record: (records: readonly LedgerRecord[]) => Promise<void>;
  /** Resolves when the snapshot is durable, and the history up to it. */
  readonly saveSnapshot: (snapshot: Snapshot) => Promise<void>;
  /** Carries out all effects except disk writes. */
  readonly execute: (effect: Exclude<Effect, { type: 'append' | 'record' | 'save' }>) => void;
  /** The site became quiet, or is in use again. */
  readonly onPace: () => void;
  /** Called when all effects of an event have been carried out. */
  readonly onSettled: () => void;
  /** The disk failed. The engine has stopped. */
  readonly onFault: (error: Error) => void;
  /** An invariant is broken: this process must end. */
  readonly onFatal: (error: Error) => void;
}

/** Runs the engine on a real clock and a real disk. */
export class Driver {
  private clock: NodeJS.Timeout;
  private tickMs: number;
  private ended = false;
  /** New commands that will enter the engine together. */
  private proposals: Event[] = [];
  /** Events that arrived while effects were carried out. They wait their turn. */
  private readonly queue: (readonly Event[])[] = [];
  private busy = false;

  constructor(
    private readonly engine: Engine,
    private readonly deps: DriverDeps,
  ) {
    this.tickMs = engine.tickMs;
    this.clock = this.startClock();
  }

  /** Nobody uses the site. */
  get quiet(): boolean {
    return this.tickMs > TICK_MS;
  }

  private startClock(): NodeJS.Timeout {
    return setInterval(() => this.input({ type: 'tick' }), this.tickMs);
  }

  /** Gives a client's command to the engine, together with others that arrive now. */
  propose(command: Command): void {
    if (this.proposals.push({ type: 'propose', command }) === 1) this.gather(0);
  }

  /**
   * Collects the commands of one turn of the event loop, so that they share a slot: a slot costs as much as ten commands. If there
   * are several, waits another turn for more. A single command never waits.
   */
  private gather(before: number): void {
    setImmediate(() => {
      const { length } = this.proposals;
      if (length - before >= CROWD && length < CROWD_MAX) this.gather(length);
      else if (length > 0) this.step(this.takeProposals());
    });
  }

  /** Gives an event to the engine and carries out the effects. Does nothing once ended. */
  input(event: Event): void {
    // The event may be about a command that still waits here, for example withdraw it: then the command goes first. Messages and disk
    // events are never about one.
    const mayOvertake = event.type === 'message' || event.type === 'appended' || event.type === 'saved';
    this.step(mayOvertake ? [event] : [...this.takeProposals(), event]);
  }

  /** Stops: no more events, no more effects. */
  end(): void {
    this.ended = true;
    clearInterval(this.clock);
  }

  private takeProposals(): Event[] {
    const { proposals } = this;
    this.proposals = [];
    return proposals;
  }

  private step(events: readonly Event[]): void {
    if (this.ended) return;
    this.queue.push(events);
    if (this.busy) return;
    this.busy = true;
    try {
      for (let turn = this.queue.shift(); turn !== undefined && !this.ended; turn = this.queue.shift())
        for (const effect of this.engine.step(this.deps.now(), ...turn)) this.execute(effect);
    } catch (error) {
      this.end();
      this.deps.onFatal(error as Error);
      return;
    } finally {
      this.busy = false;
    }
    if (this.engine.tickMs !== this.tickMs && !this.ended) {
      this.tickMs = this.engine.tickMs;
      clearInterval(this.clock);
      this.clock = this.startClock();
      this.deps.onPace();
    }
    this.deps.onSettled();
  }

  private execute(effect: Effect): void {
    switch (effect.type) {
      case 'append':
        void this.write(() => (effect.checkpoint ? this.deps.checkpoint(effect.records) : this.deps.append(effect.records)), 'appended');
        return;
      case 'record':
        void this.write(() => this.deps.record(effect.records), 'recorded');
        return;
      case 'save':
        void this.write(() => this.deps.saveSnapshot(effect.snapshot), 'saved');
        return;
      case 'stop':
        this.end();
    }
    this.deps.execute(effect);
  }

  private async write(work: () => Promise<void>, then: 'appended' | 'recorded' | 'saved'): Promise<void> {
    try {
      await work();
    } catch (error) {
      if (this.ended) return;
      this.end();
      this.deps.onFault(error as Error);
      return;
    }
    this.input({ type: then });
  }
}
