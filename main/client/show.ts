import type { Refusal, Response, ShowResponse } from '../../shared/api/responses';
import { SHOW_ENTRIES_MAX, type ShowRequest } from '../../shared/commands/show';
import { entryLine, showLines } from './format';

/** Entries per page of `show`. Small pages keep the kiosk responsive to sales. */
const SHOW_PAGE_SIZE = 250;

type Execute = (request: ShowRequest) => Promise<Response>;
/** A page of the log. `first` is the response to the first request, which contains the kiosk's state. */
interface Page {
  readonly first: ShowResponse;
  readonly log: ShowResponse['log'];
  /** The newest slot in the requested range. */
  readonly end: number;
}

/**
 * Yields the log page by page. The first response includes the kiosk's state, and the log is read only up to the slot of that state, even
 * if more is committed meanwhile. Only the first page has to be confirmed by a majority, because applied entries never change.
 * @returns the refusal that ended the reading early, or null
 */
async function* fetchPages(execute: Execute, request: ShowRequest): AsyncGenerator<Page, Refusal | null> {
  const { from: requestedFrom, last, ...query } = request;
  // With `--last N` alone, the range ends at the last applied slot, which is only known once the first response arrives.
  const isFromEnd = last !== undefined && requestedFrom === undefined;
  const first = await fetchPage(execute, {
    ...query,
    ...(isFromEnd ? {} : { from: requestedFrom ?? 1 }),
    last: isFromEnd ? 1 : Math.min(last ?? SHOW_PAGE_SIZE, SHOW_PAGE_SIZE),
  });
  if (!first.ok) return first;
  const { applied } = first.state;
  const from = isFromEnd ? Math.max(1, applied - last + 1) : (requestedFrom ?? 1);
  const end = Math.min(applied, last === undefined ? applied : from + last - 1);
  yield { first, end, log: isFromEnd ? [] : entriesUpTo(first, end) };
  for (let nextSlot = isFromEnd ? from : first.nextSlot; nextSlot !== undefined && nextSlot <= end; ) {
    const response = await fetchPage(execute, {
      ...query,
      from: nextSlot,
      last: Math.min(SHOW_PAGE_SIZE, end - nextSlot + 1),
      confirm: false,
    });
    if (!response.ok) return response;
    yield { first, end, log: entriesUpTo(response, end) };
    nextSlot = response.nextSlot;
  }
  return null;
}

/** Yields the lines of `show`, page by page, so that the log is never in memory as a whole. By default it starts at the first slot. */
export async function* streamShowText(
  execute: Execute,
  request: ShowRequest,
  kiosk: { readonly currency: string },
): AsyncGenerator<readonly string[], Refusal | null> {
  const pages = fetchPages(execute, request);
  let next = await pages.next();
  if (!next.done) yield [...showLines({ ...next.value.first, log: [] }, kiosk.currency)];
  for (; !next.done; next = await pages.next()) yield next.value.log.map((entry) => entryLine(entry, kiosk.currency));
  return next.value;
}

/** Collects all pages of `show` into one response. By default it covers the newest 10,000 slots. */
export async function collectShowResponse(execute: Execute, request: ShowRequest): Promise<ShowResponse | Refusal> {
  const pages = fetchPages(execute, { ...request, last: request.last ?? SHOW_ENTRIES_MAX });
  const log: ShowResponse['log'][number][] = [];
  let next = await pages.next();
  let lastPage: Page | null = null;
  for (; !next.done; next = await pages.next()) {
    lastPage = next.value;
    for (const entry of lastPage.log) log.push(entry);
  }
  if (next.value !== null || lastPage === null) return next.value!;
  const { nextSlot: _, ...first } = lastPage.first;
  return { ...first, log, ...(lastPage.end < first.state.applied ? { nextSlot: lastPage.end + 1 } : {}) };
}

async function fetchPage(execute: Execute, request: ShowRequest): Promise<ShowResponse | Refusal> {
  const response = await execute(request);
  if (!response.ok || response.op === 'show') return response;
  return { ok: false, op: 'show', reason: 'unreachable', message: `the kiosk answered ${response.op} to show: is it another version?` };
}

function entriesUpTo(response: ShowResponse, end: number): ShowResponse['log'] {
  return response.log.filter(({ slot }) => slot <= end);
}
