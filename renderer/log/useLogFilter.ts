import { skipToken, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { Slot } from '../../shared/ballot';
import { call } from '../api/call';
import { afterRange, nextRange, type Scan, startScan } from './logFilter';

/** Most entries per request. */
const PAGE = 500;

export interface LogFilter {
  readonly scan: Scan | null;
  readonly error: Error | null;
  /** Whether more has to be loaded to have `rows` matches and reach slot `until`. */
  readonly searching: boolean;
  retry(): void;
}

/** Finds the log entries of an event, newest first, and loads only as many as are visible. */
export function useLogFilter(event: string | null, applied: Slot, firstSlot: Slot, rows: number, until: Slot): LogFilter {
  const [scan, setScan] = useState<Scan | null>(null);
  const current = event === null ? null : scan?.event === event ? scan : startScan(event, applied);
  const next = current && nextRange(current, applied, firstSlot, PAGE, rows, until);
  // The range in flight stays the same while the log grows.
  const { data, error, refetch } = useQuery({
    queryKey: ['log', event, current?.low, current?.high],
    queryFn:
      current && next
        ? async () => afterRange(current, next, (await call('log', { from: next.from, limit: next.to - next.from + 1 })).entries)
        : skipToken,
    staleTime: 'static',
  });
  if ((data ?? current) !== scan) setScan(data ?? current);
  return { scan: current, error, searching: next !== null && error === null, retry: () => void refetch() };
}
