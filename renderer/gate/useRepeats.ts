import { useRef, useState } from 'react';
import type { Response } from '../../shared/api/responses';
import { CODE_HEAD_LENGTH } from '../../shared/domain/gate/codes';
import { useOnReturn } from '../ui/Kept';
import type { GateMode, TicketInput } from './ManualEntry';

/** A scanner may read a code twice. If it begins the same code within this time after a check-in or check-out, that is not sent again. */
export const REPEAT_WINDOW_MS = 3_000;
/** Each repeat extends the window. Their number is limited, so that a ticket can't be handed back again and again. */
const REPEATS_MAX = 3;

/** The last scan, if it checked a guest in or out. */
interface Passage {
  /** The code in each keyboard layout. Of a ticket it is only the head, because one reading may be the whole code and the next its head. */
  readonly readings: readonly string[];
  readonly isTicket: boolean;
  readonly action: string;
  /** When the scanner last typed this code, by `performance.now()`. */
  readAt: number;
  repeatCount: number;
}

/** Tells a scanner's second reading of a code from a second guest with the same ticket. */
export function useRepeats() {
  const lastPassage = useRef<Passage | null>(null);
  const readingStartedAt = useRef(0);
  const [isReading, setReading] = useState(false);
  useOnReturn(() => setReading(false));
  return {
    /** Whether a scanner is typing a code. */
    isReading,
    noteReading: (isNowReading: boolean) => {
      setReading(isNowReading);
      const last = lastPassage.current;
      if (isNowReading) readingStartedAt.current = performance.now();
      // A slow scanner types on for seconds after the verdict, and can't begin its second reading before that.
      else if (last !== null && last.readAt >= readingStartedAt.current) last.readAt = performance.now();
    },
    forgetPassage: () => {
      lastPassage.current = null;
    },
    /** Remembers a scan if it has checked a guest in or out. */
    notePassage: (ticket: TicketInput, response: Response) => {
      if (!response.ok || response.op !== 'admit') return;
      const isTicket = response.sale !== undefined;
      const readings = listReadings(ticket, isTicket);
      lastPassage.current = { readings, isTicket, action: response.action, readAt: performance.now(), repeatCount: 0 };
    },
    isRepeat: (ticket: TicketInput, mode: GateMode) => {
      const last = lastPassage.current;
      const isSameCode = last !== null && listReadings(ticket, last.isTicket).some((reading) => last.readings.includes(reading));
      const startedAt = isReading ? readingStartedAt.current : performance.now();
      return isSameCode && last?.action === mode && startedAt - last.readAt < REPEAT_WINDOW_MS && last.repeatCount < REPEATS_MAX;
    },
    countRepeat: () => {
      const last = lastPassage.current!;
      last.readAt = performance.now();
      last.repeatCount += 1;
    },
  };
}

/** Returns a code in each keyboard layout. Of a ticket's code, it returns only the head. */
export function listReadings({ code, otherLayout }: TicketInput, isTicket: boolean): string[] {
  const readings = [code, otherLayout].filter((text) => text !== undefined);
  if (!isTicket) return readings;
  // The wrong layout may cut all tickets down to the same few characters.
  return readings.filter(({ length }) => length >= CODE_HEAD_LENGTH).map((text) => text.slice(0, CODE_HEAD_LENGTH).toUpperCase());
}
