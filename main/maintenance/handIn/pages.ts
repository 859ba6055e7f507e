/** A hand-in travels and is checked in pages, because parsing a season's at once would pause the receiver's sales for seconds. */
import { setImmediate } from 'node:timers/promises';
import { z } from 'zod';
import { type HandIn, handedInLogSchema, handInSchema } from './handIn';

/** How many items of each long list a page has. */
const PAGE_ITEMS = { sales: 100, admissions: 1_000, facts: 500, visits: 500, movements: 500, hashes: 5_000 } as const;
const LONG_LISTS = Object.keys(PAGE_ITEMS) as (keyof typeof PAGE_ITEMS)[];

const headSchema = z.strictObject({ head: handInSchema, pages: z.int().min(0).max(1_000_000) });
const pageSchema = handedInLogSchema
  .pick({ sales: true, admissions: true, facts: true, visits: true, movements: true, hashes: true })
  .partial();

/** Returns the messages that carry a hand-in: first all but its long lists, and then their pages. */
export function toPages({ kiosk: _, log, ...rest }: HandIn): object[] {
  const pages = LONG_LISTS.flatMap((field) => {
    const [items, size] = [log?.[field] ?? [], PAGE_ITEMS[field]];
    return Array.from({ length: Math.ceil(items.length / size) }, (_, page) => ({ [field]: items.slice(page * size, (page + 1) * size) }));
  });
  const emptied = log && { ...log, ...Object.fromEntries(LONG_LISTS.map((field) => [field, []])) };
  return [{ head: { ...rest, log: emptied }, pages: pages.length }, ...pages];
}

/** @param read returns the next message, or null if it is missing or does not fit the schema. The result is then null too */
export async function fromPages(read: <T>(schema: z.ZodType<T>) => Promise<T | null>): Promise<HandIn | null> {
  const first = await read(headSchema);
  for (let count = 0; first !== null && count < first.pages; count += 1) {
    const page = await read(pageSchema);
    if (page === null || first.head.log === null) return null;
    for (const field of LONG_LISTS) for (const item of page[field] ?? []) (first.head.log[field] as unknown[]).push(item);
    await setImmediate();
  }
  return first?.head ?? null;
}

/** Returns null unless a hand-in keeps all bounds. */
export function parseHandIn(handIn: HandIn): Promise<HandIn | null> {
  const messages = toPages(handIn).values();
  return fromPages(async (schema) => schema.safeParse(messages.next().value).data ?? null);
}
