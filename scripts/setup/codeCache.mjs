import { rmSync, statSync } from 'node:fs';
import { enableCompileCache } from 'node:module';
import path from 'node:path';
import { ROOT } from './paths.mjs';

/** The compiled code of the built programs. Node adds to it when a program ends, and ignores what does not match its source. */
const CODE_CACHE = path.join(ROOT, 'node_modules', '.code-cache');

/** Only a checkout gets a cache, and only from its owner, who could not delete the files that a run with sudo leaves. */
function isOwnCheckout() {
  const owner = statSync(path.join(ROOT, 'main'), { throwIfNoEntry: false })?.uid;
  return owner !== undefined && owner === (process.getuid?.() ?? owner);
}

/** Spares the next run of a built program most of its compiling. It does nothing if the cache can't be written. */
export function enableCodeCache() {
  if (isOwnCheckout()) enableCompileCache(CODE_CACHE);
}

/** Each build gives its files new names, so the cache would only grow. */
export function clearCodeCache() {
  if (isOwnCheckout()) rmSync(CODE_CACHE, { recursive: true, force: true, maxRetries: 3 });
}
