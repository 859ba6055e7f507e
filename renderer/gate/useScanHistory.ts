import { createContext, type RefObject, useContext, useState } from 'react';
import type { Response } from '../../shared/api/responses';
import { useEffect } from '../ui/effects';
import { useOnReturn } from '../ui/Kept';
import type { TicketInput } from './ManualEntry';

const HISTORY_LENGTH = 12;

export interface Scan {
  readonly key: number;
  readonly at: number;
  /** It has no code unless the kiosk has found that code. Anything else may be a bank card. */
  readonly ticket: TicketInput;
  /** False for a check-out or an undo. */
  readonly isEntry: boolean;
  readonly response: Response;
  /** Set if the scanner has read the code again. */
  readonly isRepeat?: true;
}

/** Keeps the list of recent scans, without their codes, while the clerk is on another screen or the kiosk is locked. */
export const KeptScansContext = createContext<RefObject<readonly Scan[]> | null>(null);

/** Holds the gate's recent scans, newest first. `lastScan` is the newest since the clerk came to this screen. */
export function useScanHistory() {
  const kept = useContext(KeptScansContext)!;
  const [scans, setScans] = useState<readonly Scan[]>([]);
  const [earlierScans, setEarlierScans] = useState(kept.current);
  useOnReturn(() => {
    setEarlierScans(kept.current);
    setScans([]);
  });
  const recentScans = [...scans, ...earlierScans].slice(0, HISTORY_LENGTH);
  useEffect(() => {
    kept.current = recentScans.map(dropCode);
  });
  return {
    lastScan: scans.at(0),
    recentScans,
    add: (scan: Scan) => setScans((old) => [scan, ...old].sort((a, b) => b.key - a.key).slice(0, HISTORY_LENGTH)),
    /** Marks the last scan as read again, and gives it a new key. */
    markRepeat: (key: number) => setScans((old) => old.map((scan, index) => (index === 0 ? { ...scan, key, isRepeat: true } : scan))),
  };
}

export function dropCode(scan: Scan): Scan {
  const { code: _, otherLayout: __, ...ticket } = scan.ticket;
  return { ...scan, ticket };
}
