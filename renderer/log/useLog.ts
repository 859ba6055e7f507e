import { useCallback, useRef, useState } from 'react';
import type { LogEntryView } from '../../shared/answers';
import type { Slot } from '../../shared/ballot';
import { bridge, unwrap } from '../common/bridge';
import { useEffect } from '../common/effects';
import { type Fault, faultOf } from '../common/Fault';
import { type Folds, withNoOps } from './folds';

/** Entries per page. Committed entries never change, so full pages are kept. */
const PAGE = 100;
/** Most pages kept. Older ones are loaded again when needed. */
const PAGES_MAX = 60;

interface Page {
  readonly entries: readonly LogEntryView[];
  /** The applied slot at the time of the request. */
  readonly asOf: Slot;
}

export interface Log {
  /** An entry, or null while it is loading. */
  entryAt(slot: Slot): LogEntryView | null;
  /** First slot of this kiosk's log. */
  readonly firstSlot: Slot;
  /** The no-ops of all pages loaded so far. */
  readonly folds: Folds;
  /** Why pages are missing. */
  readonly error: Fault | null;
  retry(): void;
}

/** The committed log up to slot `applied`, loaded by page when visible. */
export function useLog(applied: Slot): Log {
  const pages = useRef(new Map<number, Page>());
  const asked = useRef(new Set<number>());
  const [, setLoads] = useState(0);
  const [firstSlot, setFirstSlot] = useState<Slot>(1);
  const [folds, setFolds] = useState<Folds>([]);
  const [error, setError] = useState<Fault | null>(null);
  const wanted = useRef(new Set<number>());

  const fetchPage = useCallback((page: number, asOf: Slot) => {
    if (asked.current.has(page)) return;
    asked.current.add(page);
    unwrap(bridge.log({ from: page * PAGE + 1, limit: PAGE }))
      .then(
        (log) => {
          // A map keeps its order, so the first page is the oldest.
          pages.current.delete(page);
          pages.current.set(page, { entries: log.entries, asOf });
          if (pages.current.size > PAGES_MAX) pages.current.delete(pages.current.keys().next().value!);
          setFirstSlot(log.firstSlot);
          setFolds((old) => withNoOps(old, log.entries));
          setError(null);
        },
        (cause: unknown) => setError(faultOf(cause)),
      )
      .finally(() => {
        asked.current.delete(page);
        setLoads((n) => n + 1);
      });
  }, []);

  // Load the pages that the last drawing missed. After an error nothing is loaded until the user tries again.
  useEffect(() => {
    if (error === null) for (const page of wanted.current) fetchPage(page, applied);
  });

  wanted.current = new Set();
  const entryAt = (slot: Slot): LogEntryView | null => {
    const page = Math.floor((slot - 1) / PAGE);
    const held = pages.current.get(page);
    const entry = held?.entries[slot - (held.entries[0]?.slot ?? slot)] ?? null;
    // Only the newest page can grow.
    if (entry === null && (held === undefined || held.asOf < applied)) wanted.current.add(page);
    return entry;
  };
  return { entryAt, firstSlot, folds, error, retry: () => setError(null) };
}
