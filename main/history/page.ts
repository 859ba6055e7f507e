import { z } from 'zod';
import type { CommandResult } from '../../shared/api/responses';
import { ballotSchema, slotSchema } from '../../shared/ballot';
import type { AppliedEntry } from '../log/appliedEntry';
import type { Message } from '../log/messages';
import { valueSchema } from '../log/values';

const entrySchema = z.strictObject({
  slot: slotSchema,
  ballot: ballotSchema,
  value: valueSchema,
  /** Only the outline is checked here. The caller checks the chain of hashes, which covers the results. */
  results: z.array(z.looseObject({ ok: z.boolean(), op: z.string() })),
  hash: z.string().length(64),
});

/** The entries of a page if they are valid and consecutive; otherwise null. */
export function readHistoryPage(message: Extract<Message, { t: 'history-page' }>): readonly AppliedEntry[] | null {
  const parsed = z.array(entrySchema).safeParse(message.entries);
  if (!parsed.success) return null;
  const [first] = parsed.data;
  if (first === undefined || !parsed.data.every(({ slot }, index) => slot === first.slot + index)) return null;
  return parsed.data.map((entry) => ({ ...entry, results: entry.results as unknown as CommandResult[] }));
}
