import { readFile, stat } from 'node:fs/promises';

/** Tells whether files have changed since the last call. Unchanged files are not read. */
export class Watched {
  private lastFingerprint: string | null = null;

  constructor(private readonly files: readonly string[]) {}

  /** Returns false at the first call, which must come right before the files are read. A deleted file counts as changed. */
  async changed(): Promise<boolean> {
    const fingerprints = await Promise.all(
      this.files.map((file) =>
        stat(file).then(
          ({ ino, size, mtimeMs }) => `${ino} ${size} ${mtimeMs}`,
          () => 'gone',
        ),
      ),
    );
    const now = fingerprints.join();
    const changed = this.lastFingerprint !== null && this.lastFingerprint !== now;
    this.lastFingerprint = now;
    // The callers read synchronously. If a file hangs, this read waits in their place, and the kiosk goes on selling.
    if (changed) for (const file of this.files) await readFile(file).catch(() => undefined);
    return changed;
  }
}
