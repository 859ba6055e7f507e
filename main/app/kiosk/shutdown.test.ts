import { expect, it, vi } from 'vitest';
import type { Parts } from './assemble';
import { HEALING } from './failStop';
import type { KioskOptions } from './options';
import { Shutdown } from './shutdown';

/** A leader that holds a reserve. The other kiosks take the reserve and the leadership only after it has looked a few times. */
function createLeader() {
  const steps: string[] = [];
  const note = (step: string) => async () => void steps.push(step);
  const happenLater = (step: string) => {
    let looks = 0;
    return () => {
      looks += 1;
      if (looks === 3) steps.push(step);
      return looks >= 3;
    };
  };
  const [hasReturned, hasHandedOver] = [happenLater('reserve returned'), happenLater('handed over')];
  const flushed = { flush: vi.fn() };
  const parts = {
    engine: {
      canPropose: true,
      get hasReturnedReserves() {
        return hasReturned();
      },
    },
    driver: {
      hasFailed: false,
      dispatch: ({ type }: { type: string }) => steps.push(type),
      view: () => ({ role: hasHandedOver() ? 'follower' : 'leader', members: [1, 2, 3] }),
      saveCommitIndex: note('commit index saved'),
      halt: note('halted'),
      flushFences: vi.fn(),
    },
    links: { close: note('links closed'), listKeys: flushed },
    backups: { finish: note('backup'), abort: vi.fn() },
    store: { close: note('data closed') },
    files: { flushKeyring: vi.fn() },
    history: flushed,
    pins: flushed,
    incidents: flushed,
  };
  const shutdown = new Shutdown(parts as unknown as Parts, {} as KioskOptions);
  shutdown.beforeStop(note('printed'));
  return { shutdown, steps };
}

const STEPS = [
  ...['printed', 'stopping', 'reserve returned', 'leave', 'handed over', 'commit index saved'],
  ...['halted', 'links closed', 'data closed'],
];

it('a kiosk that stops gives its reserve back while it still leads, and closes its data last', async () => {
  vi.useFakeTimers({ toFake: ['performance'] });
  const { shutdown, steps } = createLeader();
  await shutdown.stop();
  expect([steps, await shutdown.stopped]).toEqual([['backup', ...STEPS], 0]);
});

it('a kiosk that closes in order to heal does not back up its damaged data', async () => {
  vi.useFakeTimers({ toFake: ['performance'] });
  const { shutdown, steps } = createLeader();
  await shutdown.close();
  expect([steps, await shutdown.stopped]).toEqual([STEPS, HEALING]);
});
