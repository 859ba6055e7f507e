import { notify } from '../api/call';
import { useEffect } from '../ui/effects';

const MS_PER_MINUTE = 60_000;
/** Timers stop while the machine sleeps, so the time is checked regularly. */
const POLL_MS = 1_000;
const TOUCHES = ['pointerdown', 'keydown', 'wheel'] as const;

/** Locks the screen after this many minutes without a touch, including sleep. The cart stays. 0 for never. */
export function useAutoLock(minutes: number, signedIn: boolean): void {
  useEffect(() => {
    if (!signedIn || minutes === 0) return undefined;
    let touched = now();
    /** Locks the screen if the idle time is up, and returns whether it was. */
    const lockIfIdle = () => {
      const over = idleMs(touched, now()) >= minutes * MS_PER_MINUTE;
      if (over) notify('lock');
      return over;
    };
    // If the lock is due, the touch only locks the screen.
    const touch = () => {
      if (!lockIfIdle()) touched = now();
    };
    const timer = setInterval(lockIfIdle, POLL_MS);
    for (const name of TOUCHES) document.addEventListener(name, touch, { capture: true, passive: true });
    return () => {
      clearInterval(timer);
      for (const name of TOUCHES) document.removeEventListener(name, touch, { capture: true });
    };
  }, [minutes, signedIn]);
}

function now(): Moment {
  return { wall: Date.now(), steady: performance.now() };
}

/** A moment on two clocks, in ms: the machine's, which includes sleep, and the page's, which nobody can change. */
interface Moment {
  readonly wall: number;
  readonly steady: number;
}

/** Returns the idle time by whichever clock has advanced more: sleep stops the page's clock, and the machine's clock can be set back. */
export function idleMs(since: Moment, now: Moment): number {
  return Math.max(now.wall - since.wall, now.steady - since.steady);
}
