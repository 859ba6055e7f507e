import { hashKey, keepPreviousData, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { SearchPage, SearchQuery } from '../../shared/api/reports';
import type { SaleView } from '../../shared/api/service';
import { call } from '../api/call';
import { useCall } from '../api/queries';
import { useEffect } from '../ui/effects';

/** Pause in typing before the search starts. */
const TYPING_MS = 120;
const PAGE = 60;
/** An open list grows by at most this many new sales. After that, its oldest rows are dropped. */
const GROWTH_MAX = 300;

export type SearchFilter = Omit<SearchQuery, 'before' | 'until' | 'limit'>;

/** Where a list that the clerk is reading ends, and how many rows it had then. */
interface End {
  readonly of: string;
  readonly until: number;
  readonly rows: number;
}

/** Matching sales, newest first. After `loadMore` or `keepRows`, new sales are added at the top and push no rows out. */
export function useSearch(filter: SearchFilter) {
  const [text, setText] = useState(filter.text);
  useEffect(() => {
    const timer = setTimeout(() => setText(filter.text), TYPING_MS);
    return () => clearTimeout(timer);
  }, [filter.text]);
  const query = { ...filter, text };
  const key = hashKey([query]);
  const [kept, setKept] = useState<End | null>(null);
  const end = kept?.of === key ? kept : null;
  const { data, error } = useQuery({
    queryKey: ['search', key, end],
    queryFn: async () => ({ ...(await fetchSales(query, end)), of: key }),
    placeholderData: keepPreviousData,
  });
  const older = useCall('search');
  const current = data?.of === key && text === filter.text ? data : null;
  const endAt = (next: number | null) => setKept({ of: key, until: next ?? 0, rows: (current?.sales.length ?? 0) + PAGE });
  return {
    /** Null before the first response. While the filter changes, these are the sales of the last one. */
    sales: data?.sales ?? null,
    settled: current !== null,
    more: data?.next != null,
    error: error ?? older.error,
    loadMore: () =>
      current?.next != null && older.mutate({ ...query, before: current.next, limit: PAGE }, { onSuccess: ({ next }) => endAt(next) }),
    keepRows: () => end === null && current !== null && endAt(current.next),
  };
}

/** Fetches the first page, or all pages up to the end of the list. */
async function fetchSales(filter: SearchFilter, end: End | null): Promise<Pick<SearchPage, 'sales' | 'next'>> {
  const query = { ...filter, until: end?.until, limit: PAGE };
  let { sales, next } = await call('search', query);
  while (end !== null && next !== null && next > end.until && sales.length < end.rows + GROWTH_MAX) {
    const page = await call('search', { ...query, before: next });
    sales = [...sales, ...page.sales];
    next = page.next;
  }
  return { sales, next };
}

/** The selected sale, and the search text when it was selected. */
export interface Chosen {
  readonly sale: SaleView;
  readonly text: string;
}

/** The sale that is selected automatically, because the search finds only this one. @param found null while searching */
export function singleMatch(found: readonly SaleView[] | null, text: string): SaleView | null {
  return found?.length === 1 && text !== '' ? found[0]! : null;
}

/**
 * The sale whose details are shown. After a new scan it is never the one of an earlier ticket. A sale that no longer matches the filters,
 * for example because it was just voided, stays until the search text changes.
 */
export function shownSale(chosen: Chosen | null, found: readonly SaleView[] | null, text: string): SaleView | null {
  // Prefer the sale from the latest results, which reflects recent prints and refunds.
  const newer = found?.find(({ sale }) => sale === chosen?.sale.sale);
  if (newer !== undefined) return newer;
  return chosen !== null && chosen.text === text ? chosen.sale : null;
}
