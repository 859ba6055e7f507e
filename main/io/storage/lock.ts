import { once } from 'node:events';
import { realpath, rm } from 'node:fs/promises';
import net from 'node:net';
import path from 'node:path';
import type { Incarnation } from '../../../shared/ballot';
import { localized } from '../../../shared/i18n/messages';
import { sha256 } from '../../lib/hash';
import { StorageError } from './errors';
import { isFolderOfOtherUser } from './owner';

export interface Lock {
  /**
   * Also locks the incarnation, so that a copy of the data folder can't be opened on this machine at the same time and vote twice.
   * @throws StorageError if the incarnation is already locked
   */
  add(incarnation: Incarnation): Promise<void>;
  release(): Promise<void>;
}

/** @throws StorageError if another user owns the data folder */
export function requireOwnFolder(folder: string): void {
  if (isFolderOfOtherUser(folder)) throw new StorageError('foreign', localized('folder_of_other_user', folder));
}

/**
 * Locks a data folder for this process. The lock is a listening socket, so it is released when the process dies. On Linux it is in the
 * abstract namespace, and on Windows it is a named pipe. Elsewhere it is a socket file, which is probed first because a killed process
 * leaves it behind.
 * @throws StorageError `locked` if another process holds the lock, or `foreign` if another user owns the folder
 */
export async function lockFolder(folder: string): Promise<Lock> {
  requireOwnFolder(folder);
  const servers = [await acquireLock(await realpath(folder), `the data folder ${folder}`)];
  return {
    add: async (incarnation) => {
      servers.push(await acquireLock(incarnation, `a copy of the data folder ${folder}`));
    },
    release: async () => {
      await Promise.all(servers.splice(0).map((server) => new Promise((done) => server.close(done))));
    },
  };
}

async function acquireLock(key: string, description: string): Promise<net.Server> {
  const lockedError = () =>
    new StorageError('locked', `another process already uses ${description}; if this kiosk is running already, use that one or end it`);
  const address = lockAddress(`quorum-kiosk-${sha256(key).slice(0, 32)}`);
  if (address.startsWith('/')) {
    if (await isListening(address)) throw lockedError();
    await rm(address, { force: true });
  }
  return new Promise((resolve, reject) => {
    const server = net.createServer((socket) => socket.destroy());
    server.once('error', (error: NodeJS.ErrnoException) => reject(error.code === 'EADDRINUSE' ? lockedError() : error));
    server.listen(address, () => {
      server.unref();
      resolve(server);
    });
  });
}

/** Returns the address at which the holder of a lock listens on this system. */
export function lockAddress(name: string): string {
  if (process.platform === 'linux') return `\0${name}`;
  return process.platform === 'win32' ? `\\\\.\\pipe\\${name}` : path.join('/tmp', name);
}

async function isListening(file: string): Promise<boolean> {
  const socket = net.connect(file);
  const connection = await once(socket, 'connect').catch(() => null);
  socket.destroy();
  return connection !== null;
}
