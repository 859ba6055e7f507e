import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { z } from 'zod';
import { FENCE_KINDS, type FencesByKind, fenceSchema } from '../../../shared/domain/site/fences';
import { localized } from '../../../shared/i18n/messages';
import { tryParseJson } from '../../lib/json';
import { hasUnknownParts, ioError } from './errors';
import { exists, writeDurably } from './files';

export const FENCES_FILE = 'fences.json';

export const fileSchema = z.partialRecord(z.enum(FENCE_KINDS), fenceSchema);

/**
 * Reads the fences (stored reasons not to sell) in a data folder. If the file is damaged or newer, that is itself returned as a fence.
 * @throws the system's error if the file can't be read
 */
export async function readFences(folder: string): Promise<FencesByKind> {
  const file = path.join(folder, FENCES_FILE);
  if (!(await exists(file))) return {};
  const { data, error } = fileSchema.safeParse(tryParseJson(await readFile(file, 'utf8')));
  return data ?? { unreadable: { reason: localized(hasUnknownParts(error) ? 'data_newer' : 'fences_unreadable', file) } };
}

/** Replaces the fences in a data folder, and resolves once they are durable. Calls must not overlap. @throws StorageError */
export async function writeFences(folder: string, fences: FencesByKind): Promise<void> {
  const file = path.join(folder, FENCES_FILE);
  await writeDurably(file, `${JSON.stringify(fences)}\n`).catch((error: unknown) => {
    throw ioError('write', file, error);
  });
}
