import { expect, it, vi } from 'vitest';
import { Turns } from './turns';

it('does not look at those who already wait when another request arrives', () => {
  const turns = new Turns();
  const isWritable = vi.fn(() => true);
  const socket = {
    get writable() {
      return isWritable();
    },
    writableNeedDrain: false,
  };
  for (let count = 0; count < 100; count += 1) void turns.wait({ op: 'show', socket });
  expect(isWritable).toHaveBeenCalledTimes(100);
});
