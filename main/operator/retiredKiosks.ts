import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { z } from 'zod';
import { type KioskId, kioskIdSchema } from '../../shared/ballot';
import { tryParseJson } from '../json';
import { keysFolder } from '../site/keyFiles';
import { writeDurably } from '../storage/files';
import { listRetiredKiosks, type Tickets } from '../tickets';

/**
 * A kiosk notes beside its keys which kiosks its log has retired. `audit`, `restore` and `verify` need that, and are given only the site's
 * folder.
 */

const NOTE_FILE = 'retired.json';

const noteSchema = z.strictObject({
  kiosks: z.array(kioskIdSchema),
  /** The position in the log at which the list was made. */
  generation: z.int(),
  slot: z.int(),
  /** The data folder with that log, relative to the site's folder. */
  data: z.string(),
});
type Note = z.infer<typeof noteSchema>;

export interface RetiredKiosks {
  readonly kiosks: readonly KioskId[];
  /** The data folders of this machine's other kiosks. Their logs show what the retired ones did. */
  readonly dataFolders: readonly string[];
}

/** Returns the kiosks that have a folder for their keys in the site's folder. */
export function listLocalKiosks(siteFolder: string): readonly KioskId[] {
  try {
    return readdirSync(path.join(siteFolder, 'keys')).flatMap((name) => /^kiosk-(\d+)$/.exec(name)?.slice(1).map(Number) ?? []);
  } catch {
    return [];
  }
}

/** Returns the retired kiosks according to the newest note in the site's folder. */
export function readRetiredKiosks(siteFolder: string): RetiredKiosks {
  const notes = listLocalKiosks(siteFolder).flatMap((kiosk) => {
    const note = readNote(siteFolder, kiosk);
    return note === null ? [] : [{ ...note, author: kiosk }];
  });
  const kiosks = notes.sort((a, b) => b.generation - a.generation || b.slot - a.slot)[0]?.kiosks ?? [];
  return { kiosks, dataFolders: notes.filter(({ author }) => !kiosks.includes(author)).map(({ data }) => path.resolve(siteFolder, data)) };
}

/** Keeps a running kiosk's note up to date. */
export class RetiredKiosksNote {
  private saved: Pick<Note, 'kiosks' | 'data'>;
  private readonly data: string;
  private pendingWrite: Promise<void> = Promise.resolve();

  constructor(
    private readonly siteFolder: string,
    private readonly self: { readonly kiosk: KioskId; readonly incarnation: string },
    dataFolder: string,
    private readonly log: (line: string) => void,
  ) {
    this.data = path.relative(siteFolder, dataFolder);
    this.saved = readNote(siteFolder, self.kiosk) ?? { kiosks: [], data: this.data };
  }

  /** Saves the list if it has changed. A failed write is logged, and repeated at the next start. */
  update(tickets: Tickets): void {
    // A kiosk that has lost its data replays an old part of the log first, and must not forget a retirement meanwhile.
    if (!tickets.isMember(this.self.incarnation)) return;
    const { data, siteFolder, self } = this;
    const kiosks = listRetiredKiosks(tickets);
    if (kiosks.join() === this.saved.kiosks.join() && data === this.saved.data) return;
    const note: Note = { kiosks, generation: tickets.memberships.at(-1)!.generation, slot: tickets.applied, data };
    this.saved = note;
    this.pendingWrite = this.pendingWrite
      .then(() => writeDurably(noteFile(siteFolder, self.kiosk), JSON.stringify(note)))
      .catch((error: Error) => this.log(`the list of retired kiosks could not be saved: ${error.message}`));
  }

  /** Resolves when the last update is on disk. */
  flush(): Promise<void> {
    return this.pendingWrite;
  }
}

function noteFile(siteFolder: string, kiosk: KioskId): string {
  return path.join(keysFolder(siteFolder, kiosk), NOTE_FILE);
}

/** Returns null if the note is missing or damaged. Its kiosk then writes it again when it starts. */
function readNote(siteFolder: string, kiosk: KioskId): Note | null {
  try {
    return noteSchema.parse(tryParseJson(readFileSync(noteFile(siteFolder, kiosk), 'utf8')));
  } catch {
    return null;
  }
}
