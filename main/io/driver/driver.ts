import { randomBytes } from 'node:crypto';
import type { KioskId } from '../../../shared/ballot';
import type { Command } from '../../../shared/commands';
import type { RequestId } from '../../../shared/domain/ids';
import type { FencesByKind } from '../../../shared/domain/site/fences';
import { describeError, type LocalizedMessage } from '../../../shared/i18n/messages';
import { type Effect, type Engine, type EngineReader, type EngineView, type Event, type Outcome, TICK_MS } from '../../core/engine';
import type { Message } from '../../core/formats/messages';
import { withTimeout } from '../../lib/timeout';
import type { History } from '../history/history';
import { type Store, writeFences } from '../storage';
import type { SlowMotion } from './slowMotion';
import type { Trace } from './trace';

/** The default timeout of `confirm`. If there is no leader, the engine gives up sooner, after `NO_MAJORITY_MS`. */
const CONFIRM_TIMEOUT_MS = 5_000;
/** If at least this many requests arrive in one turn of the event loop, the driver waits another turn to batch more of them. */
const BATCH_GROWTH_MIN = 2;
/** The driver stops waiting for more requests once the batch has this many. */
const BATCH_MAX = 256;

/** The effects that the driver does not execute itself, but passes to its listener. */
export type KioskEffect = Extract<
  Effect,
  { type: 'applied' | 'installed' | 'save-keyring' | 'refused-message' | 'logs-differ' | 'lost-votes' | 'log' | 'stop' }
>;

export interface DriverListener {
  readonly links: { send(to: KioskId, message: Message): void; readonly trace: Pick<Trace, 'onDurable'> };
  onEffect(effect: KioskEffect): void;
  onStep(): void;
  /** Called at most once, after the kiosk has failed and the engine has halted. */
  onFault(error: Error): void;
  /** Called when the engine or one of its effects throws, for example on a broken invariant. The process must then exit. */
  onFatal(error: Error): void;
}

/** Runs the engine on a real clock, disk and network, and turns its responses into promises. */
export class Driver {
  /** The engine as everybody else sees it, without `step`. */
  readonly engine: EngineReader;
  /** The callbacks of pending requests, keyed by handle. */
  private readonly requests = new Map<number, (outcome: Outcome) => void>();
  /** The callbacks of pending reads, keyed by id. */
  private readonly reads = new Map<RequestId, (confirmed: boolean) => void>();
  private readonly readPrefix = `r-${randomBytes(6).toString('hex')}`;
  private lastId = 0;
  /** New requests and reads that will enter the engine together. */
  private batch: Event[] = [];
  /** Events that arrived while effects were being executed. */
  private readonly queue: (readonly Event[])[] = [];
  private isStepping = false;
  private tickTimer: NodeJS.Timeout;
  private tickMs: number;
  private journalWrite = Promise.resolve();
  private fenceWrites = Promise.resolve();
  /** Whether the engine has stopped. It then gets no more events, except those needed to answer clients. */
  private stopped = false;
  private failed = false;
  /** Whether the engine has thrown an error, after which it gets no events at all. */
  private hasCrashed = false;

  constructor(
    private readonly machine: Engine,
    private readonly store: Pick<Store, 'append' | 'checkpoint' | 'appendToLedger' | 'saveSnapshot'>,
    private readonly history: Pick<History, 'flush' | 'readHash'>,
    private readonly listener: DriverListener,
    private readonly slowMotion?: Pick<SlowMotion, 'now' | 'isOn'>,
  ) {
    this.engine = machine;
    this.tickMs = machine.tickMs;
    this.tickTimer = this.startTickTimer();
  }

  /** Whether `fail` has been called. */
  get hasFailed(): boolean {
    return this.failed;
  }

  /** Whether the engine is in idle mode, in which it ticks more slowly. */
  get isIdle(): boolean {
    return this.tickMs > TICK_MS;
  }

  /** Returns the current time in milliseconds, on the monotonic clock that the engine uses. */
  now(): number {
    return (this.slowMotion ?? performance).now();
  }

  view(): EngineView {
    const view = this.engine.view(this.now());
    // In slow motion the engine can't measure speed, and would remember a slow moment from before it for ten minutes.
    return this.slowMotion?.isOn ? { ...view, faults: view.faults.filter(({ kind }) => kind !== 'link' && kind !== 'processor') } : view;
  }

  /**
   * Gives a client's command to the engine, and resolves with its outcome. Never rejects. A theft or a retirement succeeds only once the commit
   * index is durable here, because after a power cut this kiosk would otherwise believe the revoked key again.
   */
  request(command: Command, timeoutMs: number, isRepeat = false): Promise<Outcome> {
    const response = this.submit(command, timeoutMs, isRepeat);
    const revokesKey = command.op === 'stolen' || (command.op === 'change' && command.change.kind === 'retire');
    if (!revokesKey) return response;
    return response.then(async (outcome) =>
      outcome.kind === 'applied' && outcome.result.ok && !(await this.saveCommitIndex(timeoutMs)) ? { kind: 'timeout' } : outcome,
    );
  }

  /** Resolves to true once the commit index is durable, and to false if the engine stops or the time is up first. Never rejects. */
  saveCommitIndex(timeoutMs: number): Promise<boolean> {
    this.dispatch({ type: 'save-commit-index', slot: this.engine.shop.applied });
    const flushJournal = async () => {
      // Each write starts the next one before it resolves.
      for (let count = this.engine.pendingAppendCount; count > 0; count -= 1) await this.journalWrite;
      return !this.stopped;
    };
    return withTimeout(flushJournal(), timeoutMs, 'saving the commit index').catch(() => false);
  }

  private submit(command: Command, timeoutMs: number, isRepeat: boolean): Promise<Outcome> {
    this.lastId += 1;
    const handle = this.lastId;
    return new Promise((resolve) => {
      this.requests.set(handle, resolve);
      this.addToBatch({ type: 'request', handle, command, timeoutMs, isRepeat });
      // A cancel is submitted without waiting for a batch to fill, because it must stop its sale from being printed right away.
      if (command.op === 'cancel') this.step(this.takeBatch());
    });
  }

  /**
   * Performs a linearizable read. Resolves to true if this kiosk has applied every entry that was chosen before the call, and to false if
   * that can't be confirmed in time. Never rejects.
   */
  confirm(timeoutMs = CONFIRM_TIMEOUT_MS): Promise<boolean> {
    this.lastId += 1;
    const id = `${this.readPrefix}:${this.lastId}`;
    return new Promise((resolve) => {
      this.reads.set(id, resolve);
      this.addToBatch({ type: 'read', id, timeoutMs });
    });
  }

  /** Gives an event to the engine and executes the effects. Does nothing once the engine has stopped. */
  dispatch(event: Event): void {
    if (this.stopped) return;
    // Most events must enter the engine after the batched requests. Otherwise a tick, for example, could time out a request whose retry is
    // still in the batch. Messages and disk events can't cause a timeout, so they may overtake the batch.
    const mayOvertake = event.type === 'message' || event.type === 'appended' || event.type === 'snapshot-saved';
    this.step(mayOvertake ? [event] : [...this.takeBatch(), event]);
  }

  /** Resolves once all pending writes of the fence file have finished. It never rejects, because a failed write calls `fail` instead. */
  flushFences(): Promise<void> {
    return this.fenceWrites;
  }

  /** Puts the kiosk into the failed state. It does not vote again until it is restarted, but keeps running to report the error. */
  fail(error: Error): void {
    if (this.failed) return;
    this.failed = true;
    this.halt(describeError(error));
    this.listener.onFault(error);
  }

  /** Stops the engine and answers all waiting clients. `failure` is the reason, or null for an orderly shutdown. */
  halt(failure: LocalizedMessage | null = null): void {
    this.stop();
    this.step([{ type: 'halt', failure }, ...this.takeBatch()]);
  }

  private stop(): void {
    this.stopped = true;
    clearInterval(this.tickTimer);
  }

  private startTickTimer(): NodeJS.Timeout {
    return setInterval(() => this.dispatch({ type: 'tick' }), this.tickMs);
  }

  private addToBatch(event: Event): void {
    if (this.batch.push(event) === 1) this.collectBatch(0);
  }

  /**
   * Batches the requests that arrive in one turn of the event loop, so that they share a log slot, whose overhead equals about ten
   * commands. If several requests arrived in this turn, the driver waits another turn for more. It does not wait after a single request.
   */
  private collectBatch(previousLength: number): void {
    setImmediate(() => {
      const { length } = this.batch;
      if (length - previousLength >= BATCH_GROWTH_MIN && length < BATCH_MAX) this.collectBatch(length);
      else if (length > 0) this.step(this.takeBatch());
    });
  }

  private takeBatch(): Event[] {
    const { batch } = this;
    this.batch = [];
    return batch;
  }

  private step(events: readonly Event[]): void {
    if (this.hasCrashed) return;
    this.queue.push(events);
    if (this.isStepping) return;
    this.isStepping = true;
    try {
      for (let nextEvents = this.queue.shift(); nextEvents !== undefined; nextEvents = this.queue.shift())
        for (const effect of this.machine.step(this.now(), ...nextEvents)) this.execute(effect);
    } catch (error) {
      this.hasCrashed = true;
      this.stop();
      this.listener.onFatal(error as Error);
    } finally {
      this.isStepping = false;
    }
    if (this.stopped) return;
    if (this.engine.tickMs !== this.tickMs) {
      this.tickMs = this.engine.tickMs;
      clearInterval(this.tickTimer);
      this.tickTimer = this.startTickTimer();
    }
    this.listener.onStep();
  }

  private execute(effect: Effect): void {
    const { store } = this;
    switch (effect.type) {
      case 'send':
        this.listener.links.send(effect.to, effect.message);
        return;
      case 'response':
        this.requests.get(effect.handle)!(effect.outcome);
        this.requests.delete(effect.handle);
        return;
      case 'read-response':
        this.reads.get(effect.id)!(effect.confirmed);
        this.reads.delete(effect.id);
        return;
      case 'append':
        this.journalWrite = this.write(async () => {
          await (effect.checkpoint ? store.checkpoint(effect.records) : store.append(effect.records));
          this.listener.links.trace.onDurable(effect.records);
        }, 'appended');
        return;
      case 'append-ledger':
        void this.write(() => store.appendToLedger(effect.records), 'ledger-appended');
        return;
      case 'save-snapshot':
        // Flush the history to the archive first, because the journal entries that a snapshot covers will be deleted.
        void this.write(() => this.history.flush().then(() => store.saveSnapshot(effect.snapshot)), 'snapshot-saved');
        return;
      case 'read-hash':
        void this.history.readHash(effect.slot).then((hash) => this.dispatch({ type: 'hash-read', slot: effect.slot, hash }));
        return;
      case 'save-fences':
        this.saveFences(effect.fences);
        return;
      case 'stop':
        this.stop();
    }
    this.listener.onEffect(effect);
  }

  private async write(work: () => Promise<void>, doneEvent: 'appended' | 'ledger-appended' | 'snapshot-saved'): Promise<void> {
    try {
      await work();
    } catch (error) {
      if (!this.stopped) this.fail(error as Error);
      else if (!this.failed) this.listener.onEffect({ type: 'log', line: (error as Error).message });
      return;
    }
    this.dispatch({ type: doneEvent });
  }

  private saveFences(fences: FencesByKind): void {
    this.fenceWrites = this.fenceWrites
      .then(() => writeFences(this.engine.config.dataFolder, fences))
      .then(
        () => this.dispatch({ type: 'fences-saved', fences }),
        (error: Error) => this.fail(error),
      );
  }
}
