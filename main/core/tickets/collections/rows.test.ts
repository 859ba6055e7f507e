import { expect, it } from 'vitest';
import { Rows } from './rows';

it('never changes the snapshot that it was restored from, even if that was read into Buffers', () => {
  // Two chunks with one row each. A row consists of a two-byte length prefix and one byte of data.
  const chunks = [Buffer.from([0, 1, 7]), Buffer.from([0, 1, 8])];
  const rows = Rows.restore(chunks, 0);
  rows.setByte(0, 0, 1);
  rows.setByte(1, 0, 2);
  expect(rows.freeze().map((chunk) => chunk[2])).toEqual([1, 2]);
  expect(chunks.map((chunk) => chunk[2])).toEqual([7, 8]);
});
