import { readdir, readFile } from 'node:fs/promises';
import path from 'node:path';
import { beforeEach, expect, it, vi } from 'vitest';
import { tempPath } from '../../../shared/testing/folder';
import { createDurably, makeFolder, writeDurably } from './files';
import { setAside } from './setAside';

const disk = vi.hoisted(() => ({ calls: [] as string[], busyRenames: 0 }));

vi.mock('node:fs/promises', async (importOriginal) => {
  const real = await importOriginal<typeof import('node:fs/promises')>();
  return {
    ...real,
    async rename(from: string, to: string) {
      if (disk.busyRenames-- > 0) throw Object.assign(new Error('busy'), { code: 'EPERM' });
      await real.rename(from, to);
      disk.calls.push('rename');
    },
    async open(...args: Parameters<typeof real.open>) {
      const handle = await real.open(...args);
      const sync = handle.sync.bind(handle);
      return Object.assign(handle, { sync: () => sync().then(() => disk.calls.push(`sync ${args[0]}`)) });
    },
  };
});

let file: string;
beforeEach(() => {
  file = tempPath('file');
  disk.calls = [];
});

it.skipIf(process.platform === 'win32')("syncs a new folder's name, then the contents, then the file's name", async () => {
  const keyFile = tempPath('keys', 'key');
  await makeFolder(path.dirname(keyFile));
  await writeDurably(keyFile, 'secret');
  expect(disk.calls).toEqual([`sync ${tempPath()}`, `sync ${keyFile}.new`, 'rename', `sync ${path.dirname(keyFile)}`]);
});

it('waits on Windows for a program that has the file open, and opens no folder', async () => {
  vi.spyOn(process, 'platform', 'get').mockReturnValue('win32');
  disk.busyRenames = 2;
  await writeDurably(file, 'new');
  expect(disk.calls).toEqual([`sync ${file}.new`, 'rename', `sync ${file}`]);
});

it('sets data aside on Windows while a program has one of the files open', async () => {
  await writeDurably(file, 'data');
  vi.spyOn(process, 'platform', 'get').mockReturnValue('win32');
  disk.busyRenames = 2;
  expect(await readdir(await setAside(tempPath()))).toEqual(['file']);
});

it('leaves the old file and nothing else after a failure', async () => {
  async function* failing() {
    yield Buffer.from('half');
    throw new Error('broken');
  }
  await createDurably(file, 'old');
  await expect(writeDurably(file, failing())).rejects.toThrow('broken');
  await expect(createDurably(`${file}2`, failing())).rejects.toThrow('broken');
  await expect(createDurably(file, 'new')).rejects.toMatchObject({ code: 'EEXIST' });
  expect(await readdir(tempPath())).toEqual(['file']);
  expect(await readFile(file, 'utf8')).toBe('old');
});

/** The functions that any module may import from `fs`. None of them writes to a file. */
const READ_ONLY_IMPORTS =
  /^(type .*|constants|createReadStream|watch|(access|chmod|exists|[fl]?stat|statfs|mkdir|mkdtemp|opendir|read.*|realpath|rm)(Sync)?)$/;
/** The modules that are allowed further `fs` functions, each with the functions that it may import and the reason. */
const EXCEPTIONS = {
  'service/status/logFile.ts': ['appendFile', 'appendFileSync'], // appends
  'example/disk.ts': ['open'], // appends
  'io/printing/escpos/link.ts': ['open'], // talks to a USB printer
  'io/storage/archive.ts': ['open'], // appends
  'io/storage/collection.ts': ['truncate'], // undoes a failed write
  'io/storage/dataFile.ts': ['open'], // syncs what NeDB writes
  'io/storage/highWaterMark.ts': ['open'], // overwrites a number in place
  'app/window/profile.ts': ['writeFileSync'], // probes the disk
};

it('is the only module of the product that writes whole files, or renames any', async () => {
  const mainFolder = path.join(import.meta.dirname, '../..');
  const writersByFile: Record<string, string[]> = {};
  for (const entry of await readdir(mainFolder, { recursive: true })) {
    const name = entry.replaceAll(path.sep, '/');
    if (!name.endsWith('.ts') || /\.test\.ts$|\/testing\/|fixtures\.ts$|^io\/storage\/files\.ts$/.test(name)) continue;
    const imports = (await readFile(path.join(mainFolder, name), 'utf8')).matchAll(
      /(?:import \{([^}]*)\} from )?'(?:node:)?fs(?:\/promises)?'/g,
    );
    const names = [...imports].flatMap(([, list = 'the whole module']) => list.split(',').map((specifier) => specifier.trim()));
    const writers = names.filter((specifier) => specifier !== '' && !READ_ONLY_IMPORTS.test(specifier));
    if (writers.length > 0) writersByFile[name] = writers.sort();
  }
  expect(writersByFile, 'use writeDurably, createDurably or move from io/storage/files.ts').toEqual(EXCEPTIONS);
});
