import path from 'node:path';
import { z } from 'zod';
import { openStateFile, type StateFile } from '../../io/storage/stateFile';

/** See `SessionView.recentClerks`. */
export const recentClerksSchema = z.array(z.string());
export type RecentClerksFile = StateFile<readonly string[]>;

export function openRecentClerksFile(folder: string, log: (line: string) => void): Promise<RecentClerksFile> {
  return openStateFile<readonly string[]>(path.join(folder, 'recent-clerks.json'), recentClerksSchema, log);
}
