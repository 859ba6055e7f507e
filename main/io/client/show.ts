import type { LogEntryView } from '../../../shared/api/log';
import type { Refusal, Response, ShowResponse } from '../../../shared/api/responses';
import { SHOW_ENTRIES_MAX, type ShowRequest } from '../../../shared/commands/site/show';
import { reportProgress } from '../../lib/progress';

/** The number of entries per page of `show`. Small pages keep the kiosk responsive to sales. */
const SHOW_PAGE_SIZE = 250;

type Execute = (request: ShowRequest) => Promise<Response>;

/** The response to a `show` request. The log is fetched one page at a time, so that it does not have to fit in memory. */
interface PagedShowResponse {
  readonly ok: true;
  /** The response to the first request, which contains the kiosk's state. */
  readonly firstResponse: ShowResponse;
  /** The newest slot in the requested range. */
  readonly lastSlot: number;
  /** All pages of the log. If one can't be read, its refusal is the last item. */
  readonly pages: AsyncIterable<ShowResponse | Refusal>;
}

/**
 * Fetches the kiosk's state and returns it with an iterator over the pages of the log. By default the pages start at slot 1. They end no
 * later than the last slot that the state includes, even if more entries are committed meanwhile. Only the first request has to be
 * confirmed by a majority, because applied entries never change.
 */
export async function startShow(execute: Execute, request: ShowRequest): Promise<PagedShowResponse | Refusal> {
  const { from: requestedFrom, last, all: _, ...query } = request;
  // With `--last N` alone, the range ends at the last applied slot, which is only known once the first response arrives.
  const isFromEnd = last !== undefined && requestedFrom === undefined;
  const firstRange = isFromEnd ? { last: 1 } : { from: requestedFrom ?? 1, last: Math.min(last ?? SHOW_PAGE_SIZE, SHOW_PAGE_SIZE) };
  const first = await fetchPage(execute, { ...query, ...firstRange });
  if (!first.ok) return first;
  const { applied } = first.state;
  const from = isFromEnd ? Math.max(1, applied - last + 1) : (requestedFrom ?? 1);
  const end = Math.min(applied, last === undefined ? applied : from + last - 1);
  const fetchFrom = (slot: number) =>
    fetchPage(execute, { ...query, from: slot, last: Math.min(SHOW_PAGE_SIZE, end - slot + 1), confirm: false });
  async function* readPages(page: ShowResponse | Refusal): AsyncGenerator<ShowResponse | Refusal> {
    while (page.ok) {
      const { log, nextSlot } = page;
      reportProgress((nextSlot ?? end + 1) - from, end + 1 - from);
      const current = { ...page, log: log.filter(({ slot }) => slot <= end) };
      if (nextSlot === undefined || nextSlot > end) return yield current;
      // The kiosk reads the next page while the caller prints this one. If a paused terminal blocks that, the request times out here.
      const next = fetchFrom(nextSlot);
      yield current;
      const early = await next;
      const fetched = early.ok ? early : await fetchFrom(nextSlot);
      page = fetched.ok ? fetched : early;
    }
    yield page;
  }
  return { ok: true, firstResponse: first, lastSlot: end, pages: readPages(isFromEnd ? { ...first, log: [], nextSlot: from } : first) };
}

/** Collects all pages of `show` into one response. By default it covers the newest 10,000 slots. */
export async function collectShowResponse(execute: Execute, request: ShowRequest): Promise<ShowResponse | Refusal> {
  const show = await startShow(execute, { ...request, last: request.last ?? SHOW_ENTRIES_MAX });
  if (!show.ok) return show;
  const log: LogEntryView[] = [];
  for await (const page of show.pages) {
    if (!page.ok) return page;
    log.push(...page.log);
  }
  const { nextSlot: _, ...first } = show.firstResponse;
  return { ...first, log, ...(show.lastSlot < first.state.applied ? { nextSlot: show.lastSlot + 1 } : {}) };
}

async function fetchPage(execute: Execute, request: ShowRequest): Promise<ShowResponse | Refusal> {
  const response = await execute(request);
  if (!response.ok || response.op === 'show') return response;
  return { ok: false, op: 'show', reason: 'unreachable', message: `the kiosk answered ${response.op} to show: is it another version?` };
}
