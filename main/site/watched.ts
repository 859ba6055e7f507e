import { readFile, stat } from 'node:fs/promises';

/** Tells whether files have changed since the last call. Unchanged files are not read. */
export class FileWatcher {
  private lastFingerprint: string | null = null;

  constructor(private readonly files: readonly string[]) {}

  /** Reports whether any file has changed or was deleted. The first call only records their state, so make it just before reading them. */
  async changed(): Promise<boolean> {
    const fingerprints = await Promise.all(
      this.files.map((file) =>
        stat(file).then(
          ({ ino, size, mtimeMs }) => `${ino} ${size} ${mtimeMs}`,
          () => 'gone',
        ),
      ),
    );
    const fingerprint = fingerprints.join();
    const hasChanged = this.lastFingerprint !== null && this.lastFingerprint !== fingerprint;
    this.lastFingerprint = fingerprint;
    // Read the changed files asynchronously here. A caller that then reads them synchronously is unlikely to block on a hung disk.
    if (hasChanged) for (const file of this.files) await readFile(file).catch(() => undefined);
    return hasChanged;
  }
}
