import { statSync } from 'node:fs';

/**
 * Reports whether another user owns a folder. Under `sudo`, a kiosk would miss that user's high-water marks, and set healthy data aside. Or
 * it would miss the data, and take their place with the same keys. It is false for a folder that can't be read, and on Windows.
 */
export function isFolderOfOtherUser(folder: string): boolean {
  try {
    return process.getuid !== undefined && statSync(folder).uid !== process.getuid();
  } catch {
    return false;
  }
}
