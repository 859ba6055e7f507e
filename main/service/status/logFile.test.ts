import { mkdirSync, readdirSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { tempPath } from '../../../shared/testing/folder';
import { expectMode } from '../../../shared/testing/platform';
import { LOG_BYTES_MAX, LOG_FOLDER, LogFile, ROTATED_LOGS_MAX } from './logFile';

const folder = () => tempPath(LOG_FOLDER);
const read = (name: string) => readFileSync(path.join(folder(), name), 'utf8');
const waitForSuffix = (text: string) => expect.poll(() => read('kiosk.log').endsWith(text)).toBe(true);

describe('the log file', () => {
  it('continues the file of an earlier process, and only its owner can read it', async () => {
    new LogFile(tempPath()).write('one');
    await waitForSuffix('one\n');
    new LogFile(tempPath()).write('two 100 % %s');
    await waitForSuffix('two 100 % %s\n');
    expect(read('kiosk.log')).toBe('one\ntwo 100 % %s\n');
    expectMode(statSync(path.join(folder(), 'kiosk.log')), 0o600);
    expectMode(statSync(folder()), 0o700);
  });

  it('has the last lines of a process that ended at once', async () => {
    const file = new LogFile(tempPath());
    file.write('one');
    await waitForSuffix('one\n');
    file.write('two');
    file.write('three');
    file.flushSync();
    expect(read('kiosk.log')).toMatch(/^(one\n)+(two\n)+three\n/);
  });

  it('has the lines of a process that went on after all', async () => {
    const file = new LogFile(tempPath());
    file.write('one');
    await waitForSuffix('one\n');
    file.write('two');
    // Yield, so that `flushSync` is called while the background write is in progress.
    await new Promise(setImmediate);
    file.flushSync();
    file.write('three');
    await waitForSuffix('three\n');
    expect(read('kiosk.log')).toMatch(/^(one\n)+(two\n)+three\n$/);
  });

  it('has a limited size, and drops the oldest lines', async () => {
    const file = new LogFile(tempPath());
    const line = 'x'.repeat(64 * 1024);
    const linesPerFile = Math.ceil(LOG_BYTES_MAX / line.length);
    const lineCount = (ROTATED_LOGS_MAX + 3) * (linesPerFile + 1);
    for (let number = 0; number < lineCount; number += 1) file.write(`${number} ${line}`);
    file.write('end');
    await waitForSuffix('end\n');
    const names = readdirSync(folder()).sort();
    expect(names).toEqual(['kiosk.1.log', 'kiosk.2.log', 'kiosk.3.log', 'kiosk.4.log', 'kiosk.5.log', 'kiosk.log']);
    const numbers = ['kiosk.5.log', 'kiosk.4.log', 'kiosk.3.log', 'kiosk.2.log', 'kiosk.1.log', 'kiosk.log'].flatMap((name) =>
      read(name)
        .trim()
        .split('\n')
        .filter((text) => text !== 'end')
        .map((text) => Number(text.split(' ')[0])),
    );
    expect(numbers).toEqual(numbers.map((_, index) => numbers[0]! + index));
    expect(numbers.at(-1)).toBe(lineCount - 1);
    for (const name of names) expect(statSync(path.join(folder(), name)).size).toBeLessThan(LOG_BYTES_MAX + 2 * line.length);
  });

  it("keeps growing while the older files can't be moved", async () => {
    vi.spyOn(process.stderr, 'write').mockReturnValue(true);
    const file = new LogFile(tempPath());
    file.write('x'.repeat(LOG_BYTES_MAX + 1));
    await waitForSuffix('x\n');
    // Make the rotation fail by putting a folder where the oldest log file would be, so that it can't be deleted.
    mkdirSync(path.join(folder(), `kiosk.${ROTATED_LOGS_MAX}.log`));
    file.write('next');
    await waitForSuffix('next\n');
    expect(statSync(path.join(folder(), 'kiosk.log')).size).toBeGreaterThan(LOG_BYTES_MAX);
  });

  it("does not stop a kiosk if it can't be written, and says so once", () => {
    const stderr = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
    const file = new LogFile('/dev/null/nowhere');
    file.write('one');
    file.flushSync();
    file.flushSync();
    expect(stderr.mock.calls).toEqual([[expect.stringContaining("can't be written")]]);
  });
});
