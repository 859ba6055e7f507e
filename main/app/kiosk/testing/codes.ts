import { readdir, readFile } from 'node:fs/promises';
import path from 'node:path';
import type { Site } from '../../../../e2e/harness/site';
import type { TicketCode } from '../../../../shared/domain/gate/codes';
import { readKeys } from '../../../io/site/keyFiles';
import { signTicketCode } from '../../../io/site/ticketCode';

const WRITE_TIMEOUT_MS = 30_000;

/**
 * Returns the secret that goes into a sale's ticket codes. Only the log has it, so this searches the kiosk's data files.
 * @param slot the sale's slot. It is needed if the request may have been repeated, because each attempt has a secret of its own
 */
export async function readSaleSecret(site: Site, kiosk: number, requestId: string, slot?: number): Promise<number> {
  const pattern = new RegExp(`${slot === undefined ? '' : `"slot":${slot},"ballot".*?`}"requestId":"${requestId}".*?"secret":(\\d+)`);
  // A kiosk can respond before its own write has ended, if the others form a majority.
  const deadline = performance.now() + WRITE_TIMEOUT_MS;
  while (performance.now() < deadline) {
    const texts = await readAllFiles(site.dataFolder(kiosk));
    const match = pattern.exec(texts.join('\n'));
    if (match !== null) return Number(match[1]);
  }
  throw new Error(`kiosk ${kiosk} has not written request ${requestId}`);
}

/** Reads all files in a folder. It retries on errors, because a running kiosk may rename a file meanwhile. */
async function readAllFiles(folder: string, triesLeft = 10): Promise<readonly string[]> {
  const files = (await readdir(folder, { recursive: true, withFileTypes: true })).filter((entry) => entry.isFile());
  try {
    return await Promise.all(files.map((file) => readFile(path.join(file.parentPath, file.name), 'latin1')));
  } catch (error) {
    if (triesLeft === 0) throw error;
    return readAllFiles(folder, triesLeft - 1);
  }
}

/** Returns the code that a kiosk would print on a ticket. */
export async function encodeTicket(site: Site, ticket: TicketCode, kiosk = 1): Promise<string> {
  const { uid } = await site.readSite();
  const keys = readKeys(site.siteFolderOf(kiosk), kiosk);
  if (!keys.ok) throw new Error(keys.message);
  return signTicketCode(ticket, { uid, kiosk, key: keys.value.signing });
}
