import { expect, it, vi } from 'vitest';
import { StorageError } from '../../io/storage';
import { ioError } from '../../io/storage/errors';
import type { Parts } from './assemble';
import { Healer } from './healing';
import type { KioskOptions } from './options';
import type { Shutdown } from './shutdown';

const DAMAGED = new StorageError('damaged', 'a line is damaged');
const failWith = (code: string) => ioError('write', 'journal', { code });

/** Lets an open kiosk fail, and returns what it then does. */
async function fail(error: Error, healCount = 0): Promise<string[]> {
  const steps: string[] = [];
  const parts = {
    store: { condemn: async () => steps.push('condemn') },
    driver: { halt: ({ code }: { code: string }) => steps.push(code) },
    status: { onFault: vi.fn() },
    links: { onFault: vi.fn() },
    feed: { scheduleUrgentUpdate: vi.fn() },
    log: vi.fn(),
  };
  const shutdown = { close: async () => steps.push('close') };
  const healer = new Healer(parts as unknown as Parts, { kiosk: 1, healCount } as KioskOptions, shutdown as unknown as Shutdown);
  vi.useFakeTimers();
  healer.onOpen();
  healer.onFault(error);
  await vi.runAllTimersAsync();
  return steps;
}

it.each([
  ['damaged data are given up, and the kiosk heals', DAMAGED, ['condemn', 'healing', 'close']],
  ['a missing file does not give up the data, which may be the only copy', failWith('ENOENT'), ['healing', 'close']],
  ['a full disk leaves the data alone, and the kiosk open', failWith('ENOSPC'), []],
])('%s', async (_, error, steps) => {
  expect(await fail(error)).toEqual(steps);
});

it('a process heals its kiosk three times, and then stays stopped', async () => {
  expect(await fail(DAMAGED, 2)).toEqual(['condemn', 'healing', 'close']);
  expect(await fail(DAMAGED, 3)).toEqual(['condemn', 'keeps_losing_data']);
});
