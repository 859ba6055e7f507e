import { useCallback, useRef, useState } from 'react';
import type { SearchPage, SearchQuery } from '../../shared/reports';
import type { SaleView } from '../../shared/service';
import { bridge, unwrap } from '../common/bridge';
import { useEffect } from '../common/effects';
import { type Fault, faultOf } from '../common/Fault';

/** Pause in typing before the search starts. */
const TYPING_MS = 120;
const PAGE = 60;

export interface Search {
  /** Null before the first answer. */
  readonly sales: readonly SaleView[] | null;
  /** Whether these sales belong to the current search. */
  readonly settled: boolean;
  readonly more: boolean;
  readonly error: Fault | null;
  loadMore(): void;
}

export type SearchFilter = Omit<SearchQuery, 'before' | 'limit'>;

/** Matching sales, newest first. The search is repeated when the filters, the log or the number of unreported sales change. */
export function useSearch(filter: SearchFilter, applied: number, unreported = 0): Search {
  const [pages, setPages] = useState<(SearchPage & { readonly of: string }) | null>(null);
  const [error, setError] = useState<Fault | null>(null);
  const latest = useRef(0);
  const asked = useRef<string | null>(null);
  const key = JSON.stringify(filter);

  // biome-ignore lint/correctness/useExhaustiveDependencies: what was applied since may fit
  useEffect(() => {
    latest.current += 1;
    const turn = latest.current;
    // Only typing waits for a pause.
    const wait = asked.current === null || asked.current === key ? 0 : TYPING_MS;
    asked.current = key;
    const timer = setTimeout(() => {
      unwrap(bridge.search({ ...(JSON.parse(key) as SearchFilter), limit: PAGE })).then(
        (page) => {
          if (turn !== latest.current) return;
          setPages({ ...page, of: key });
          setError(null);
        },
        (cause: unknown) => turn === latest.current && setError(faultOf(cause)),
      );
    }, wait);
    return () => clearTimeout(timer);
  }, [key, applied, unreported]);

  const loadMore = useCallback(() => {
    if (pages?.next == null) return;
    const turn = latest.current;
    unwrap(bridge.search({ ...filter, before: pages.next, limit: PAGE })).then(
      (page) => turn === latest.current && setPages({ ...page, of: pages.of, sales: [...pages.sales, ...page.sales] }),
      (cause: unknown) => setError(faultOf(cause)),
    );
  }, [filter, pages]);
  return { sales: pages?.sales ?? null, settled: pages?.of === key, more: pages?.next != null, error, loadMore };
}
