import path from 'node:path';
import { noteDataFolder } from '../../io/site/localKiosks';
import { readFences } from '../../io/storage';
import { openBackOffFile } from '../../service/signIn/pinGuard';
import { openRecentClerksFile } from '../../service/signIn/recentClerks';
import { openIncidentFile } from '../../service/status/incidents';
import type { KioskOptions } from './options';

export type SavedFiles = Awaited<ReturnType<typeof readSavedFiles>>;

/** Reads the small files that lie beside the store in a locked data folder, and notes beside the keys where that folder is. */
export async function readSavedFiles(folder: string, { kiosk, sitePath, log }: KioskOptions) {
  const [fences, backOffFile, incidentFile, recentClerksFile] = await Promise.all([
    readFences(folder),
    openBackOffFile(folder, log),
    openIncidentFile(folder, log),
    openRecentClerksFile(folder, log),
    noteDataFolder(path.dirname(sitePath), kiosk, folder).catch(({ message }: Error) =>
      log(`the data folder could not be noted: ${message}`),
    ),
  ]);
  return { fences, backOffFile, incidentFile, recentClerksFile };
}
