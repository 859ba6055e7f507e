/** The disk's half of `Io`: a folder with the files `self`, `snapshot` and `journal`. Each write is one line of JSON with a checksum. */
import { randomBytes } from 'node:crypto';
import { constants, open, readFile } from 'node:fs/promises';
import path from 'node:path';
import { exists, fileSize, makeFolder, writeDurably } from '../io/storage/files';
import { encodeLines, escapeNonAscii, scan } from '../io/storage/line';
import type { Member } from '../paxos';
import type { Io, Stored } from '../paxos/example/counter';
import { fromJson, toJson } from './json';

type Disk = Pick<Io, 'appendToJournal' | 'replaceJournal' | 'replaceSnapshot'>;

/**
 * Reads a node's folder, or creates it with a new incarnation. No other process may use the folder.
 * @throws Error if a file is missing, damaged or another node's, or the system's error
 */
export async function openDisk(folder: string, member: Omit<Member, 'incarnation'>): Promise<{ disk: Disk; stored: Stored }> {
  const selfFile = path.join(folder, 'self');
  const snapshotFile = path.join(folder, 'snapshot');
  const journalFile = path.join(folder, 'journal');
  if (!(await exists(selfFile)) && !(await fileSize(journalFile))) {
    await makeFolder(folder);
    await writeDurably(journalFile, '');
    await writeDurably(snapshotFile, toLine(null));
    // This comes last, so that after a crash the folder is either whole or still new.
    await writeDurably(selfFile, toLine({ ...member, incarnation: randomBytes(8).toString('hex') }));
  }
  const [self] = (await load(selfFile, 1)) as [Member];
  if (self.node !== member.node) throw new Error(`${folder} belongs to node ${self.node}`);
  const [snapshot] = await load(snapshotFile, 1);
  const journal = (await load(journalFile, 0)).flat();
  return {
    stored: { self, snapshot, journal } as Stored,
    disk: {
      appendToJournal: (records) => append(journalFile, toLine(records)),
      replaceJournal: (records) => writeDurably(journalFile, toLine(records)),
      replaceSnapshot: (snapshot) => writeDurably(snapshotFile, toLine(snapshot)),
    },
  };
}

function toLine(data: unknown): Buffer {
  return encodeLines([escapeNonAscii(toJson(data))]);
}

/** Returns the data of each line. A torn last line was never synced, so no vote depends on it. Any other damage may have lost votes. */
async function load(file: string, linesMin: number): Promise<unknown[]> {
  const { payloads, tail } = scan(await readFile(file));
  if (tail === 'damaged' || payloads.length < linesMin) throw new Error(`${file} is damaged`);
  // This cuts off a torn line. It also syncs what a killed process has written, which can be read but may not be on disk yet.
  await writeDurably(file, encodeLines(payloads));
  return payloads.map(fromJson);
}

async function append(file: string, line: Buffer): Promise<void> {
  // Without O_CREAT, so that the node stops if its journal is deleted.
  const handle = await open(file, constants.O_WRONLY | constants.O_APPEND);
  try {
    await handle.writeFile(line);
    await handle.datasync();
  } finally {
    await handle.close();
  }
}
