import { stat } from 'node:fs/promises';
import { exists, writeDurably } from './files';

/**
 * This module detects whether a data file is a copy. Each such file has an anchor, which is an empty file next to it. The anchor is never
 * modified, so its inode number and timestamps are stable, and the data file records them. Copying the two files creates a new anchor,
 * which no longer matches the recorded values.
 */

/** Creates a file's anchor if it is missing, and returns the anchor's fingerprint, to be stored in the file. @throws the system's error */
export async function ensureAnchor(file: string): Promise<string> {
  const anchor = anchorFile(file);
  if (!(await exists(anchor))) await writeDurably(anchor, '');
  return anchorFingerprint(anchor);
}

/** Reports whether a file is the original, and not a copy. `recorded` is the fingerprint stored in it. @throws the system's error */
export async function isOriginalFile(file: string, recorded: unknown): Promise<boolean> {
  const anchor = anchorFile(file);
  return (await exists(anchor)) && recorded === (await anchorFingerprint(anchor));
}

function anchorFile(file: string): string {
  return `${file}.anchor`;
}

/**
 * Returns an anchor's inode number and birth time. Both are needed: copies on macOS and Windows can keep the birth time, and Linux reuses
 * inode numbers. If there is no birth time, the ctime is used. That errs on the safe side: after a `chmod` the file looks like a copy.
 */
async function anchorFingerprint(anchor: string): Promise<string> {
  const { ino, birthtimeNs, ctimeNs } = await stat(anchor, { bigint: true });
  return `${ino}:${birthtimeNs > 0n ? birthtimeNs : ctimeNs}`;
}
