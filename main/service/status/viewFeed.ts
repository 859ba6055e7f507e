import { EventEmitter } from 'node:events';
import type { KioskView } from '../../../shared/api/service';

/** Screens get a new view at most this often, except for urgent changes. Nobody could read numbers that change faster. */
export const VIEW_INTERVAL_MS = 1_000;
/** The shortened interval after an urgent update, so that the peers' next heartbeats show up on screen promptly. */
export const FOLLOW_UP_VIEW_MS = 200;

/** Publishes the view to the screens. Except for urgent changes, the view is rebuilt at most once every `VIEW_INTERVAL_MS`. */
export class ViewFeed {
  private readonly emitter = new EventEmitter<{ change: [KioskView] }>();
  private timer: NodeJS.Timeout | undefined;
  /** How long the next change will wait before it is published. */
  private delayMs = 0;
  /** The last published view. Comparing it as JSON is ten times as fast as a deep comparison, which matters with years of events. */
  private lastJson = '';
  private version = 0;
  private viewOfRound: KioskView | null = null;
  /** The view that the listeners are being called with. They get it from `view` too, so that it is built only once. */
  private viewInDelivery: KioskView | null = null;

  constructor(private readonly build: () => Omit<KioskView, 'version'>) {}

  /** A freshly built view. It has the version number of the last published view, but may be more recent. */
  get view(): KioskView {
    return this.viewInDelivery ?? { version: this.version, ...this.build() };
  }

  /** Like `view`, but callers in the same round of promises share one, because a thousand requests may be refused at once. */
  get sharedView(): KioskView {
    if (this.viewOfRound === null) queueMicrotask(() => (this.viewOfRound = null));
    this.viewOfRound ??= this.view;
    return this.viewOfRound;
  }

  /** Calls the listener with each view that differs from the one before. Returns a function that unsubscribes. */
  subscribe(listener: (view: KioskView) => void): () => void {
    this.emitter.on('change', listener);
    return () => this.emitter.off('change', listener);
  }

  /** Schedules an update of the view, unless one is already scheduled. */
  scheduleUpdate(): void {
    if (this.timer === undefined && this.emitter.listenerCount('change') > 0) this.timer = setTimeout(() => this.publish(), this.delayMs);
  }

  /** Schedules an update for a change that the clerk is waiting for. The view is published within `delayMs`, or at once by default. */
  scheduleUrgentUpdate(delayMs = 0): void {
    if (this.delayMs > delayMs) {
      clearTimeout(this.timer);
      this.timer = undefined;
      this.delayMs = delayMs;
    }
    this.scheduleUpdate();
  }

  private publish(): void {
    this.timer = undefined;
    this.delayMs = this.delayMs === 0 ? FOLLOW_UP_VIEW_MS : VIEW_INTERVAL_MS;
    const view = this.build();
    const json = JSON.stringify(view);
    if (json === this.lastJson) return;
    this.lastJson = json;
    this.version += 1;
    this.viewInDelivery = { version: this.version, ...view };
    this.emitter.emit('change', this.viewInDelivery);
    this.viewInDelivery = null;
  }
}
