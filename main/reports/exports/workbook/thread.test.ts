import { writeFile } from 'node:fs/promises';
import { expect, it } from 'vitest';
import { tempPath } from '../../../../shared/testing/folder';
import { createWorkbookWriter } from './thread';

/** Answers with the number of its workbooks, and fails at a sheet that is named so. */
const THREAD = `const port = require('node:worker_threads').parentPort;
  let count = 0;
  port.on('message', async (part) => {
    if (part === null) port.postMessage(Uint8Array.of(++count));
    else if (part.sheet === 'fails') throw new Error('no memory');
  });`;

async function* listParts(sheet: string, error?: Error) {
  yield { sheet, rows: [] };
  if (error) throw error;
}

it('workbooks take turns in one thread, and an error fails only its own export', async () => {
  await writeFile(tempPath('thread.cjs'), THREAD);
  const write = createWorkbookWriter(tempPath('thread.cjs'));
  expect(await Promise.all([write(listParts('Games')), write(listParts('Games'))])).toEqual([Uint8Array.of(1), Uint8Array.of(2)]);
  await expect(write(listParts('fails'))).rejects.toThrow('no memory');
  expect(await write(listParts('Games'))).toEqual(Uint8Array.of(1));
  await expect(write(listParts('Games', new Error('no history')))).rejects.toThrow('no history');
  expect(await write(listParts('Games'))).toEqual(Uint8Array.of(1));
  // This ends the thread.
  await expect(write(listParts('fails'))).rejects.toThrow();
});
