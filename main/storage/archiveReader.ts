import { readdir } from 'node:fs/promises';
import path from 'node:path';
import type { Slot } from '../../shared/ballot';
import type { AppliedEntry } from '../log/appliedEntry';
import { ARCHIVE_FOLDER, OPEN_NAME, SEALED_NAME } from './archive';
import { readWhole } from './files';
import { scan } from './line';

/** Why `readArchive` stopped. */
export type ArchiveEnd =
  /** Everything was read. */
  | { readonly kind: 'end' }
  /** Slots up to `last` are missing; later ones exist. */
  | { readonly kind: 'gap'; readonly last: Slot }
  /** A file has a corrupt line, or fewer entries than its name says. `slot` is the first missing slot. */
  | { readonly kind: 'damaged'; readonly file: string; readonly slot: Slot };

interface ArchiveFile {
  readonly name: string;
  readonly first: Slot;
  /** Null for the file being written. */
  readonly last: Slot | null;
}

/**
 * Reads the archive of a data folder from slot 1. It changes nothing, so the kiosk may be running: a file that is renamed meanwhile is
 * found again, and entries appended after the newest file was read are left out.
 * @returns the reason why it stopped
 * @throws the system's error
 */
export async function* readArchive(data: string): AsyncGenerator<AppliedEntry, ArchiveEnd> {
  const folder = path.join(data, ARCHIVE_FOLDER);
  let next: Slot = 1;
  for (;;) {
    const files = await listFiles(folder);
    const file = files.find(({ first, last }) => first <= next && (last === null || last >= next));
    if (file === undefined) {
      const later = files.map(({ first }) => first).filter((first) => first > next);
      return later.length === 0 ? { kind: 'end' } : { kind: 'gap', last: Math.min(...later) - 1 };
    }
    const bytes = await readWhole(path.join(folder, file.name)).catch((error: NodeJS.ErrnoException) => {
      if (error.code === 'ENOENT') return null;
      throw error;
    });
    // It was renamed, or replaced by a peer's copy.
    if (bytes === null) continue;
    let at = file.first;
    const { payloads, tail } = scan(bytes);
    for (const payload of payloads) {
      const entry = JSON.parse(payload) as AppliedEntry;
      if (entry.slot !== at) break;
      at += 1;
      if (entry.slot < next) continue;
      next += 1;
      yield entry;
    }
    // The file being written may end within a line.
    const whole = file.last === null ? tail !== 'damaged' && at === file.first + payloads.length : at > file.last;
    if (!whole) return { kind: 'damaged', file: path.join(folder, file.name), slot: at };
    if (file.last === null) return { kind: 'end' };
  }
}

async function listFiles(folder: string): Promise<readonly ArchiveFile[]> {
  const files = (await readdir(folder)).flatMap((name): ArchiveFile[] => {
    const [, first, last] = SEALED_NAME.exec(name) ?? OPEN_NAME.exec(name) ?? [];
    return first === undefined ? [] : [{ name, first: Number(first), last: last === undefined ? null : Number(last) }];
  });
  // If two files hold a slot, prefer the one that reaches further; the file being written comes last.
  return files.sort((a, b) => (b.last ?? 0) - (a.last ?? 0));
}
