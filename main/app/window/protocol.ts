import { readFile } from 'node:fs';
import path from 'node:path';
import type { Session } from 'electron';
import { app, protocol, session } from './electron';
import { CONTENT_SECURITY_POLICY, resolvePageFile, SCHEME } from './pages';
import { setupLockdown } from './security';

const ERR_FILE_NOT_FOUND = -6;

/** Returns a path in the build output. It is resolved from the app's root, because this code may be bundled into any chunk. */
export function resolveBuildPath(...names: readonly string[]): string {
  return path.join(app.getAppPath(), 'out', ...names);
}

/** Registers the app:// URL scheme. Call it before the app is ready. */
export function registerScheme(): void {
  protocol.registerSchemesAsPrivileged([
    { scheme: SCHEME, privileges: { standard: true, secure: true, supportFetchAPI: false, codeCache: true } },
  ]);
}

let isSetUp = false;

/**
 * Applies the security restrictions to the session that all windows share, and starts serving the page's files. Call it after the app is
 * ready and the profile folder is set, but before opening the first window.
 */
export function setupSession(): void {
  if (isSetUp) return;
  isSetUp = true;
  setupLockdown(session.defaultSession);
  setupProtocol(session.defaultSession, resolveBuildPath('renderer'));
}

/**
 * Serves the page's files, and nothing else, under app://kiosk/. The newer `protocol.handle` is avoided because it is slower: it streams
 * each file through the main process, which is busy starting the kiosk, and it loads an HTTP client, which takes another 35 ms.
 *
 * The files are read through Node, which keeps the app's archive open. Chromium would open it again for each file, and after an update would
 * read the new archive at the old one's offsets.
 */
function setupProtocol(session: Session, folder: string): void {
  session.protocol.registerBufferProtocol(SCHEME, (request, callback) => {
    const page = request.method === 'GET' ? resolvePageFile(request.url, folder) : null;
    if (page === null) return callback({ error: ERR_FILE_NOT_FOUND });
    const headers = { 'content-security-policy': CONTENT_SECURITY_POLICY, 'x-content-type-options': 'nosniff', 'content-type': page.type };
    readFile(page.file, (error, data) => callback(error ? { error: ERR_FILE_NOT_FOUND } : { data, headers }));
  });
}
