import { expect, it } from 'vitest';
import { reportProgress } from './progress';
import { getProgress, runTask } from './tasks';

it('reports the innermost task, and none once all have ended or failed', async () => {
  const work = runTask('file', async () => {
    await runTask('sales', async (advance) => {
      advance(1, 4);
      expect(getProgress()).toEqual({ task: 'sales', fraction: 0.25 });
    });
    expect(getProgress()).toEqual({ task: 'file', fraction: null });
    reportProgress(3, 4);
    expect(getProgress()).toEqual({ task: 'file', fraction: 0.75 });
    throw new Error('the disk is full');
  });
  await expect(work).rejects.toThrow('the disk is full');
  expect(getProgress()).toBeNull();
});
