import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { PROGRESS_DELAY_MS, reportProgress, withProgress } from './progress';
import { writeLines } from './terminal';

const ERASE = '\r\x1b[J';
const STREAMS = [process.stdout, process.stderr];
const WERE_TERMINALS = STREAMS.map(({ isTTY }) => isTTY);
let written = '';

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubEnv('TERM', 'xterm');
  for (const stream of STREAMS) stream.isTTY = true;
  written = '';
  vi.spyOn(process.stderr, 'write').mockImplementation((text) => {
    written += text;
    return true;
  });
});

afterEach(() => {
  for (const [index, stream] of STREAMS.entries()) stream.isTTY = WERE_TERMINALS[index]!;
});

it('shows the time and the share that is done, below what is printed, and leaves nothing behind', async () => {
  const result = await withProgress('checking', async () => {
    vi.advanceTimersByTime(PROGRESS_DELAY_MS);
    reportProgress(1, 3);
    vi.advanceTimersByTime(500);
    writeLines(process.stderr, 'a note');
    return 7;
  });
  vi.advanceTimersByTime(PROGRESS_DELAY_MS);
  expect(result).toBe(7);
  expect(written.split(ERASE)).toEqual(['', 'checking: 2 s', 'checking: 33 %, 2 s', 'a note\n', 'checking: 33 %, 2 s', '']);
});

it('erases its line if the work fails, and forgets the share of an earlier step', async () => {
  reportProgress(1, 1);
  const failing = withProgress('restoring', async () => {
    vi.advanceTimersByTime(PROGRESS_DELAY_MS);
    throw new Error('the disk is full');
  });
  await expect(failing).rejects.toThrow('the disk is full');
  expect(written.split(ERASE)).toEqual(['', 'restoring: 2 s', '']);
});

it.each([
  ['for a quick step', PROGRESS_DELAY_MS - 1, true, 'xterm'],
  ['if standard error is no terminal', PROGRESS_DELAY_MS, false, 'xterm'],
  ["at a terminal that can't erase", PROGRESS_DELAY_MS, true, 'dumb'],
])('writes nothing %s', async (_, ms, isTerminal, kind) => {
  process.stderr.isTTY = isTerminal;
  vi.stubEnv('TERM', kind);
  await withProgress('checking', async () => vi.advanceTimersByTime(ms));
  expect(written).toBe('');
});
