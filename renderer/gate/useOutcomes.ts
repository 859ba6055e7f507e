import { useRef, useState } from 'react';
import type { Response } from '../../shared/api/responses';
import { messageFields } from '../../shared/i18n/messages';
import { getSiteTime } from '../api/clock';
import { playSound } from '../features/feedback/sound';
import { isMisreadSwipe } from '../input/scanner';
import { useEffect } from '../ui/effects';
import type { TicketInput } from './ManualEntry';
import { listReadings, useRepeats } from './useRepeats';
import { dropCode, useScanHistory } from './useScanHistory';
import { findTicket, getVerdictTone, isUnmatchedExit, SOUNDS } from './Verdict';

/** How long a result is shown. A result that needs the clerk's attention, such as a refusal or an ID check, stays longer. */
const RESULT_DISPLAY_MS = { plain: 5_000, other: 10_000 };
const MISREAD_SWIPE: Response = { ok: false, op: 'admit', reason: 'bad_code', ...messageFields('card_misread') };

/** Holds the outcomes of the gate's scans. `result` is the one to show in large type; there is none while `isBusy` or a code is being read. */
export function useOutcomes(isBusy: boolean) {
  const history = useScanHistory();
  const repeats = useRepeats();
  const sequence = useRef({ started: 0, shown: 0 }).current;
  /** The key of the last scan whose result has been cleared. */
  const [clearedKey, setClearedKey] = useState(0);
  const { lastScan, recentScans } = history;
  const { isReading, noteReading, isRepeat } = repeats;
  const result = lastScan !== undefined && lastScan.key > clearedKey && !isBusy && !isReading ? lastScan : undefined;
  useEffect(() => {
    if (result === undefined) return undefined;
    const isPlain = result.response.ok && 'check' in result.response && result.response.check === null && !isUnmatchedExit(result.response);
    const timer = setTimeout(() => setClearedKey(result.key), isPlain ? RESULT_DISPLAY_MS.plain : RESULT_DISPLAY_MS.other);
    return () => clearTimeout(timer);
  }, [result]);

  const takeKey = () => {
    sequence.started += 1;
    return sequence.started;
  };
  /** Shows a scan's outcome. Outcomes are kept in scan order, so that a slow "Checked in" can't hide the next guest's refusal. */
  const show = async (ticket: TicketInput, isEntry: boolean, outcome: Promise<Response | null>) => {
    const key = takeKey();
    repeats.forgetPassage();
    const answer = await outcome;
    if (answer === null) return;
    // A misread swipe is sent all the same, because one good track may be enough.
    const isMisread = !answer.ok && answer.reason === 'bad_code' && isMisreadSwipe(listReadings(ticket, false));
    const response = isMisread ? MISREAD_SWIPE : answer;
    sequence.shown = Math.max(sequence.shown, key);
    if (key === sequence.shown) {
      repeats.notePassage(ticket, response);
      const tone = getVerdictTone(response);
      if (tone !== 'wait') playSound(SOUNDS[tone]);
    }
    const scan = { key, at: getSiteTime(), ticket, isEntry, response };
    history.add(findTicket(response) === undefined ? dropCode(scan) : scan);
  };
  /** Shows the last result again. It plays no sound, which could be taken for a second guest's. */
  const showRepeat = () => {
    repeats.countRepeat();
    sequence.shown = takeKey();
    history.markRepeat(sequence.shown);
  };
  const clearResult = () => setClearedKey(sequence.shown);
  return { result, lastScan, recentScans, isReading, noteReading, isRepeat, show, showRepeat, clearResult };
}
