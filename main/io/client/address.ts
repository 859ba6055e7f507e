import { lstat, mkdir, readFile } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { sha256 } from '../../lib/hash';
import { FOLDER_MODE, isAccessibleToOthers, writeDurably } from '../storage/files';

/** The maximum length of a local socket's path. The operating system silently truncates longer paths. */
const PATH_BYTES_MAX = 100;
const SOCKET_FILE = 'client.sock';
/** The file that records the socket's path when the socket is outside the data folder. */
const ADDRESS_FILE = 'endpoint';
const HASH_DIGITS = 24;

function hashFolder(folder: string): string {
  return sha256(path.resolve(folder)).slice(0, HASH_DIGITS);
}

function fitsSocketPath(file: string): boolean {
  return Buffer.byteLength(file) <= PATH_BYTES_MAX;
}

/**
 * Returns the path of the socket on which the kiosk listens for local clients. The socket is normally in the data folder. If that path
 * would be too long, the socket goes in a private temporary folder, and its path is recorded in `<data>/endpoint`.
 * @throws Error with a message for the operator if the temporary folder's path is also too long, or the folder is not private
 */
export async function prepareEndpoint(dataFolder: string): Promise<string> {
  if (process.platform === 'win32') return pipeName(dataFolder);
  const socketPath = path.join(dataFolder, SOCKET_FILE);
  if (fitsSocketPath(socketPath)) return socketPath;
  const folder = path.join(os.tmpdir(), `quorum-kiosk-${process.getuid?.() ?? 'user'}`);
  const file = path.join(folder, `${hashFolder(dataFolder)}.sock`);
  if (!fitsSocketPath(file))
    throw new Error(
      `the paths ${socketPath} and ${file} are both too long for a local socket (${PATH_BYTES_MAX} bytes): use a data folder with a shorter path`,
    );
  await mkdir(folder, { recursive: true, mode: FOLDER_MODE });
  // Other users can write to the parent folder, so one of them may have created this folder, or a symbolic link in its place.
  const stats = await lstat(folder);
  if (!stats.isDirectory() || stats.uid !== process.getuid?.() || isAccessibleToOthers(stats))
    throw new Error(
      `the folder ${folder} is open to others or belongs to another user: remove it, or use a data folder with a shorter path`,
    );
  await writeDurably(path.join(dataFolder, ADDRESS_FILE), `${file}\n`);
  return file;
}

/**
 * Returns the path of the socket on which the kiosk with this data folder listens.
 * @throws ENOENT if the socket has to be outside the data folder, and no kiosk has recorded its path yet
 */
export async function findEndpoint(dataFolder: string): Promise<string> {
  if (process.platform === 'win32') return pipeName(dataFolder);
  const socketPath = path.join(dataFolder, SOCKET_FILE);
  return fitsSocketPath(socketPath) ? socketPath : (await readFile(path.join(dataFolder, ADDRESS_FILE), 'utf8')).trim();
}

/** Returns the Windows named pipe for a data folder. The path is lowercased first, because Windows ignores case in paths. */
function pipeName(dataFolder: string): string {
  return `\\\\.\\pipe\\quorum-kiosk-client-${hashFolder(path.resolve(dataFolder).toLowerCase())}`;
}
