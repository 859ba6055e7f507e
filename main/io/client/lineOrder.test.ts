import { setImmediate } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { createLineScheduler } from './lineOrder';

const LINES = ['status --watch', 'buy 7', 'show', ' cancel a', 'exit'];

it.each([
  ['a pipe', { json: false, isTerminal: false }, ['status --watch', 'buy 7']],
  ['a terminal', { json: false, isTerminal: true }, [' cancel a', 'exit', 'status --watch', 'buy 7']],
  ['JSON', { json: true, isTerminal: false }, LINES],
])('starts the right lines of %s while a sale is open, and the rest in order after it', async (_, input, expected) => {
  const schedule = createLineScheduler(input);
  const started: string[] = [];
  const finishers = new Map<string, () => void>();
  for (const line of LINES)
    void schedule(line, async () => {
      started.push(line);
      if (line === 'buy 7' || line === 'status --watch') await new Promise<void>((resolve) => finishers.set(line, resolve));
    });
  await setImmediate();
  expect(started).toEqual(expected);
  finishers.get('buy 7')!();
  await setImmediate();
  expect(started.slice(expected.length)).toEqual(LINES.filter((line) => !expected.includes(line)));
});
