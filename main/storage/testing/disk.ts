import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import path from 'node:path';
import { Readable, Writable } from 'node:stream';
import { vi } from 'vitest';
import type { Random } from '../../simulator/random';

/** Whatever is below it is on the simulated disk. */
export const MOUNT = '/simulated-disk';
const SECTOR_BYTES = 512;
const FIRST_DESCRIPTOR = 1_000_000;
const EMPTY = Buffer.alloc(0);

class File {
  /** What processes see. */
  bytes: Buffer = EMPTY;
  /** What is on the disk for certain. */
  synced: Buffer = EMPTY;
  /** What it was after each write since then. */
  unsynced: Buffer[] = [];

  constructor(readonly inode: number) {}

  set(bytes: Buffer): void {
    this.bytes = bytes;
    this.unsynced.push(bytes);
  }

  /** Makes durable what it was when the sync began. */
  sync(bytes: Buffer): void {
    const at = this.unsynced.indexOf(bytes);
    if (at === -1) return;
    this.synced = bytes;
    this.unsynced.splice(0, at + 1);
  }

  /** Any of the writes may be there, the last one in part, and its length without its last sectors. */
  losePower(random: Random): void {
    const { synced } = this;
    let bytes = random.pick([synced, ...this.unsynced]);
    if (bytes.length > synced.length && random.chance(0.5)) bytes = bytes.subarray(0, random.int(synced.length, bytes.length));
    if (bytes.length > synced.length && random.chance(0.2)) {
      const sector = random.int(Math.floor(synced.length / SECTOR_BYTES), Math.floor((bytes.length - 1) / SECTOR_BYTES)) * SECTOR_BYTES;
      bytes = Buffer.from(bytes).fill(0, Math.max(sector, synced.length));
    }
    this.bytes = bytes;
    this.synced = bytes;
    this.unsynced = [];
  }
}

class Folder {
  names = new Map<string, File | Folder>();
  private readonly synced = new Map<string, Naming>();

  constructor(readonly inode: number) {}

  sync(naming: Naming): void {
    if ((this.synced.get(naming.name)?.number ?? 0) < naming.number) this.synced.set(naming.name, naming);
  }

  losePower(random: Random): void {
    this.names = new Map([...this.synced.values()].flatMap(({ name, node }) => (node === null ? [] : [[name, node]])));
    for (const node of this.names.values()) node.losePower(random);
  }
}

/** A name that was given, or taken away (null). */
interface Naming {
  readonly number: number;
  readonly folder: Folder;
  readonly name: string;
  readonly node: File | Folder | null;
}

interface Opened {
  readonly file: string;
  readonly node: File | Folder;
  readonly appends: boolean;
}

/** The process ends, or the disk reports an error. */
export type Trouble = 'end' | 'EIO' | 'ENOSPC';

/**
 * A disk in memory under `node:fs`, for paths below MOUNT. A power cut leaves what was synced, and anything of the rest: a file
 * needs its own sync, and its name that of the folder. Trouble comes at a chosen call that changes something.
 */
export class Disk {
  private readonly root = new Folder(1);
  private numbers = 1;
  /** Not synced yet; those of one rename belong together. */
  private namings: (readonly Naming[])[] = [];
  private readonly open = new Map<number, Opened>();
  /** What was done to it, for whoever looks for a fault. */
  readonly calls: string[] = [];
  private trouble: { readonly kind: Trouble; calls: number; readonly words: string; readonly onTrouble: () => void } | null = null;
  private process = 1;
  /** The process has ended: its calls never come back. */
  private ended = false;

  constructor(private readonly random: Random) {}

  /** Resolves when the trouble has come: after so many calls that change something, at the next one that has these words. */
  plan(kind: Trouble, calls: number, words: string): Promise<void> {
    return new Promise((onTrouble) => {
      this.trouble = { kind, calls, words, onTrouble };
    });
  }

  /** For the next process. */
  async restart(power: 'cut' | 'kept'): Promise<void> {
    this.ended = true;
    // What the old process still does on its own ends here.
    await new Promise(setImmediate);
    this.calls.push(`  power ${power}`);
    if (power === 'cut') this.losePower();
    this.open.clear();
    this.trouble = null;
    this.process += 1;
    this.ended = false;
  }

  private losePower(): void {
    const kept = this.random.pick([0, 0.5, 1]);
    for (const namings of this.namings) if (this.random.chance(kept)) for (const naming of namings) naming.folder.sync(naming);
    this.namings = [];
    this.root.losePower(this.random);
  }

  /** A call by a thread of its own: several that are under way end in any order. */
  async call<T>(work: () => T): Promise<T> {
    const { process } = this;
    for (let turns = this.random.int(0, 3); turns > 0; turns -= 1) await null;
    if (this.random.chance(0.05)) await new Promise(setImmediate);
    if (this.ended || process !== this.process) return new Promise(() => {});
    const result = work();
    return this.ended ? new Promise(() => {}) : result;
  }

  /** To be called before something changes; false if the process has ended by now. @throws the disk's error */
  private changes(...words: readonly unknown[]): boolean {
    const { trouble } = this;
    const call = words.join(' ');
    this.calls.push(call.replaceAll(`${MOUNT}/`, ''));
    if (trouble === null || this.ended) return !this.ended;
    trouble.calls -= 1;
    if (trouble.calls >= 0 || !call.includes(trouble.words)) return true;
    this.trouble = null;
    this.calls.push(`  ${trouble.kind}`);
    trouble.onTrouble();
    if (trouble.kind !== 'end') throw refusal(trouble.kind);
    this.ended = true;
    return false;
  }

  private find(file: string): File | Folder | undefined {
    let node: File | Folder | undefined = this.root;
    for (const name of path.relative(MOUNT, file).split(path.sep)) {
      if (name !== '') node = node instanceof Folder ? node.names.get(name) : undefined;
    }
    return node;
  }

  private get(file: string): File | Folder {
    const node = this.find(file);
    if (node === undefined) throw refusal('ENOENT');
    return node;
  }

  private name(...changes: readonly (readonly [file: string, node: File | Folder | null])[]): void {
    if (!this.changes('name', ...changes.map(([file, node]) => (node === null ? `not ${file}` : file)))) return;
    const number = this.nextNumber();
    const namings = changes.map(([file, node]) => {
      return { number, folder: this.get(path.dirname(file)) as Folder, name: path.basename(file), node };
    });
    this.namings.push(namings);
    for (const { folder, name, node } of namings) {
      if (node === null) folder.names.delete(name);
      else folder.names.set(name, node);
    }
  }

  read(file: string): Buffer {
    const node = this.get(file);
    if (node instanceof Folder) throw refusal('EISDIR');
    return Buffer.from(node.bytes);
  }

  list(folder: string): string[] {
    return [...(this.get(folder) as Folder).names.keys()];
  }

  stat(file: string | number): fs.Stats {
    const node = typeof file === 'number' ? this.at(file).node : this.get(file);
    const size = node instanceof File ? node.bytes.length : 0;
    return { ino: node.inode, size, birthtimeNs: BigInt(node.inode), isDirectory: () => node instanceof Folder } as unknown as fs.Stats;
  }

  make(folder: string, { recursive = false } = {}): void {
    const exists = this.find(folder) !== undefined;
    if (exists && !recursive) throw refusal('EEXIST');
    if (exists) return;
    if (recursive) this.make(path.dirname(folder), { recursive });
    this.name([folder, new Folder(this.nextNumber())]);
  }

  remove(file: string, { force = false } = {}): void {
    if (this.find(file) !== undefined) this.name([file, null]);
    else if (!force) throw refusal('ENOENT');
  }

  rename(from: string, to: string): void {
    this.name([from, null], [to, this.get(from)]);
  }

  openFile(file: string, flags: string | number): number {
    const how = typeof flags === 'number' ? flags : FLAGS[flags]!;
    let node = this.find(file);
    if (node === undefined) {
      if ((how & fs.constants.O_CREAT) === 0) throw refusal('ENOENT');
      node = new File(this.nextNumber());
      this.name([file, node]);
    } else if (node instanceof File && (how & fs.constants.O_TRUNC) !== 0 && this.changes('empty', file)) node.set(EMPTY);
    const descriptor = FIRST_DESCRIPTOR + this.nextNumber();
    this.open.set(descriptor, { file, node, appends: (how & fs.constants.O_APPEND) !== 0 });
    return descriptor;
  }

  close(descriptor: number): void {
    this.open.delete(descriptor);
  }

  /** Returns how many of the bytes were written: not all, now and then, where the file grows. */
  write(descriptor: number, bytes: Buffer, position: number | null): number {
    const { file, node, appends } = this.at(descriptor);
    const before = (node as File).bytes;
    const at = appends || position === null ? before.length : position;
    const put = (length: number) => {
      (node as File).set(Buffer.concat([before.subarray(0, at), bytes.subarray(0, length), before.subarray(at + length)]));
      return length;
    };
    try {
      if (!this.changes('write', file, at, bytes.length)) return bytes.length;
    } catch (error) {
      put(this.random.int(0, bytes.length - 1));
      throw error;
    }
    const grows = at + bytes.length > before.length;
    return put(grows && this.random.chance(0.05) ? this.random.int(1, bytes.length) : bytes.length);
  }

  truncate(file: string | number, length: number): void {
    const opened = typeof file === 'number' ? this.at(file) : { file, node: this.get(file) };
    const node = opened.node as File;
    if (this.changes('truncate', opened.file, length)) node.set(node.bytes.subarray(0, length));
  }

  async sync(descriptor: number): Promise<void> {
    const { file, node } = this.at(descriptor);
    const written = node instanceof File ? node.bytes : EMPTY;
    const named = this.namings.filter((namings) => namings.some(({ folder }) => folder === node));
    await this.call(() => {
      try {
        if (!this.changes('sync', file)) return;
      } catch (error) {
        // The kernel takes the pages for clean from here on: no later sync writes them (fsyncgate).
        if (node instanceof File) node.unsynced = [];
        throw error;
      }
      if (node instanceof File) node.sync(written);
      for (const naming of named.flat()) naming.folder.sync(naming);
      this.namings = this.namings.filter((namings) => !named.includes(namings));
    });
  }

  readAt(descriptor: number, into: Buffer, position: number): number {
    return (this.at(descriptor).node as File).bytes.copy(into, 0, position);
  }

  private at(descriptor: number): Opened {
    const open = this.open.get(descriptor);
    if (open === undefined) throw refusal('EBADF');
    return open;
  }

  private nextNumber(): number {
    this.numbers += 1;
    return this.numbers;
  }
}

const FLAGS: Readonly<Record<string, number>> = {
  r: fs.constants.O_RDONLY,
  'r+': fs.constants.O_RDWR,
  w: fs.constants.O_WRONLY | fs.constants.O_CREAT | fs.constants.O_TRUNC,
  wx: fs.constants.O_WRONLY | fs.constants.O_CREAT,
  a: fs.constants.O_WRONLY | fs.constants.O_CREAT | fs.constants.O_APPEND,
};

function refusal(code: string): NodeJS.ErrnoException {
  return Object.assign(new Error(`${code}: simulated`), { code });
}

let disk: Disk;

/** From here on this disk is below MOUNT. */
export function mount(next: Disk): void {
  disk = next;
}

function handleOf(descriptor: number): object {
  let fd = descriptor;
  const call = <T>(work: () => T) => disk.call(work);
  return {
    get fd() {
      return fd;
    },
    async close() {
      disk.close(fd);
      fd = -1;
    },
    sync: () => disk.sync(fd),
    datasync: () => disk.sync(fd),
    stat: () => call(() => disk.stat(fd)),
    truncate: (length: number) => call(() => disk.truncate(fd, length)),
    read: (into: Buffer, offset: number, length: number, position: number) =>
      call(() => ({ bytesRead: disk.readAt(fd, into.subarray(offset, offset + length), position) })),
    write: (bytes: Buffer, offset: number, length: number, position: number | null) =>
      call(() => ({ bytesWritten: disk.write(fd, bytes.subarray(offset, offset + length), position) })),
    writeFile: (data: string | Uint8Array) => call(() => writeAll(fd, Buffer.from(data as Uint8Array))),
  };
}

function writeAll(descriptor: number, bytes: Buffer): void {
  for (let at = 0; at < bytes.length; ) at += disk.write(descriptor, bytes.subarray(at), null);
}

async function writeFile(flags: string, file: string, data: string | Uint8Array): Promise<void> {
  const descriptor = await disk.call(() => disk.openFile(file, flags));
  await disk.call(() => writeAll(descriptor, Buffer.from(data as Uint8Array)));
  disk.close(descriptor);
}

function createWriteStream(file: string): Writable {
  let descriptor = 0;
  const step = (work: () => void, done: (error?: Error) => void) => void disk.call(work).then(() => done(), done);
  const stream = new Writable({
    construct: (done) =>
      step(() => {
        descriptor = disk.openFile(file, 'w');
      }, done),
    write: (chunk: Buffer, _encoding, done) => step(() => writeAll(descriptor, chunk), done),
  });
  return Object.assign(stream, { close: (done: () => void) => stream.end(done) });
}

/** Calls for our paths and descriptors go to the simulated disk. NeDB's too: so it is done to Node's own object, and before NeDB takes them from there. */
function divert(target: object, calls: Readonly<Record<string, (...given: never[]) => unknown>>): void {
  for (const [name, simulated] of Object.entries(calls)) {
    const real = Reflect.get(target, name) as (...given: unknown[]) => unknown;
    Reflect.set(target, name, (...given: unknown[]) => {
      const [file] = given;
      const ours = typeof file === 'number' ? file >= FIRST_DESCRIPTOR : String(file).startsWith(MOUNT);
      return ours ? simulated(...(given as never[])) : real.apply(target, given);
    });
  }
}

divert(fs, {
  accessSync: () => {},
  createReadStream: (file: string) =>
    Readable.from(
      (async function* () {
        yield await disk.call(() => disk.read(file));
      })(),
      { encoding: 'utf8', objectMode: false },
    ),
  createWriteStream,
  statSync: (file: string) => disk.stat(file),
});
divert(fs.promises, {
  access: (file: string) => disk.call(() => void disk.stat(file)),
  appendFile: writeFile.bind(null, 'a'),
  chmod: () => disk.call(() => {}),
  mkdir: (folder: string, options?: { recursive?: boolean }) => disk.call(() => disk.make(folder, options)),
  open: (file: string, flags: string | number) => disk.call(() => handleOf(disk.openFile(file, flags))),
  readdir: (folder: string) => disk.call(() => disk.list(folder)),
  readFile: (file: string, encoding?: BufferEncoding) =>
    disk.call(() => (encoding === undefined ? disk.read(file) : disk.read(file).toString(encoding))),
  realpath: (file: string) => disk.call(() => file),
  rename: (from: string, to: string) => disk.call(() => disk.rename(from, to)),
  rm: (file: string, options?: { force?: boolean }) => disk.call(() => disk.remove(file, options)),
  stat: (file: string) => disk.call(() => disk.stat(file)),
  truncate: (file: string, length: number) => disk.call(() => disk.truncate(file, length)),
  unlink: (file: string) => disk.call(() => disk.remove(file)),
  writeFile: writeFile.bind(null, 'w'),
});
syncBuiltinESMExports();

// A process that ended has no lock any more; those here end within one.
vi.doMock('../lock', () => ({ lockFolder: async () => ({ add: async () => {}, release: async () => {} }) }));

const { Store } = await import('../store');
/** The real one, on the simulated disk. */
export const openStore = Store.open;
