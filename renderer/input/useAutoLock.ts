import { MINUTE_MS } from '../../shared/constants';
import { notify } from '../api/call';
import { useEffect } from '../ui/effects';

/** How often the idle time is checked. A single long timeout would not work, because timers stop while the machine sleeps. */
const POLL_MS = 1_000;
export const INPUT_EVENTS = ['pointerdown', 'keydown', 'wheel'] as const;

/** The idle time that locks the screen, and when it began. It is null while the screen does not lock by itself. */
let idle: { readonly limitMs: number; readonly since: ClockReading } | null = null;

/** Returns the time until the screen locks unless there is input, or infinity. Whatever ends with the lock must not promise more. */
export function getMsUntilLock(): number {
  return idle === null ? Number.POSITIVE_INFINITY : idle.limitMs - getElapsedMs(idle.since, now());
}

/** Locks the screen after `minutes` minutes without input, counting any time that the machine was asleep. A value of 0 disables locking. */
export function useAutoLock(minutes: number, signedIn: boolean): void {
  useEffect(() => {
    if (!signedIn || minutes === 0) return undefined;
    const limitMs = minutes * MINUTE_MS;
    idle = { limitMs, since: now() };
    /** Locks the screen if the idle time is up, and returns true in that case. */
    const lockIfIdle = () => {
      const isIdle = getMsUntilLock() <= 0;
      if (isIdle) notify('lock');
      return isIdle;
    };
    // Input resets the idle time, unless the time is already up (for example after sleep), in which case the screen locks.
    const onInput = () => {
      if (!lockIfIdle()) idle = { limitMs, since: now() };
    };
    const timer = setInterval(lockIfIdle, POLL_MS);
    for (const name of INPUT_EVENTS) document.addEventListener(name, onInput, { capture: true, passive: true });
    return () => {
      idle = null;
      clearInterval(timer);
      for (const name of INPUT_EVENTS) document.removeEventListener(name, onInput, { capture: true });
    };
  }, [minutes, signedIn]);
}

function now(): ClockReading {
  return { wallMs: Date.now(), monotonicMs: performance.now() };
}

/** A point in time on both the wall clock and the monotonic clock, in ms. */
interface ClockReading {
  readonly wallMs: number;
  readonly monotonicMs: number;
}

/**
 * Returns the time elapsed between two readings, using whichever clock has advanced more. Neither clock is reliable alone: the monotonic
 * clock stops during sleep, and the wall clock can be set back.
 */
export function getElapsedMs(since: ClockReading, now: ClockReading): number {
  return Math.max(now.wallMs - since.wallMs, now.monotonicMs - since.monotonicMs);
}
