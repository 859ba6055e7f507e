import { type FileHandle, open } from 'node:fs/promises';
import { vi } from 'vitest';

/** Spies on fdatasync of all files until the test ends. */
export async function spyOnSync() {
  const handle = await open(import.meta.filename);
  await handle.close();
  return vi.spyOn(Object.getPrototypeOf(handle) as FileHandle, 'datasync');
}
