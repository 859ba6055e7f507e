import { type ReactNode, useRef } from 'react';
import { hasAccess } from '../../shared/api/access';
import { findName } from '../../shared/api/orderText';
import type { Response } from '../../shared/api/responses';
import type { KioskView } from '../../shared/api/service';
import type { EventState } from '../../shared/domain/events/events';
import { hasOpenDoors } from '../../shared/domain/events/eventTimes';
import { send } from '../api/call';
import { getSiteTime } from '../api/clock';
import { getCached } from '../api/queries';
import { currentSettings } from '../api/useSettings';
import { useAction } from '../features/actions/useAction';
import { playSound } from '../features/feedback/sound';
import { hasOpenOffer, hideToast, toast } from '../features/feedback/Toast';
import { type IgnoredReason, type ScannedCode, useIgnoredScan } from '../input/useScan';
import { messages } from '../messages';
import { isDialogOpen } from '../ui/Dialog';
import { inputError } from '../ui/errors';
import { joinFacts } from '../ui/format';
import type { RowAction } from '../ui/List';
import { findChosenEvent } from './chosenEvent';
import { getGateSchedule } from './GateEvents';
import { findListRemedy } from './refusalText';
import { REPEAT_WINDOW_MS } from './useRepeats';
import { findIdPrompt, findTicket, formatTicket, formatVerdictTitle, getVerdictTone, SOUNDS } from './Verdict';

/** The check-in of a code. It is kept until a moment after its response, because a scanner may read the code again. */
interface CheckIn {
  readonly subject: string;
  isDone: boolean;
}

/** Every message has this button at least, so that a tap which was meant for Check in does not dismiss a refusal. */
const getIdleButton = () => ({ label: messages.gate.wholeSale.in, disabled: true });

/** Returns what a new message must add if it replaces the offer for another guest, or null. */
function describeSkipped(): string | null {
  return hasOpenOffer() ? messages.gate.skipped : null;
}

function showError(text: string, action?: RowAction): void {
  const whole = [text, describeSkipped()].filter(Boolean).join(' ');
  const error = inputError(() => whole);
  toast(error, { action });
}

function showOpen(text: string, action: RowAction = getIdleButton()): void {
  toast(<span className="text-warn">{text}</span>, { action, stays: true });
}

/**
 * Answers the scans that no screen takes. On Sell, while doors are open, it checks the code as the gate would, and offers *Check in*. The
 * scan alone admits nobody, because the guest may have come about something else.
 */
export function IgnoredScans({ isOnSell }: { readonly isOnSell: boolean }): ReactNode {
  const { run, detach } = useAction();
  const checkIns = useRef(new Map<string, CheckIn>()).current;
  const offeredCode = useRef('');
  /** Stands for the latest scan. */
  const latest = useRef<object>(null);

  const offer = async (scan: ScannedCode, view: KioskView, openEvents: readonly EventState[]) => {
    const thisScan = latest.current;
    const gate = findChosenEvent(view, currentSettings(), getSiteTime());
    const request = { ...scan, ...(gate !== null && { gate }) };
    const verdict = await send({ op: 'verify', ...request });
    const ticket = findTicket(verdict);
    const subject = joinFacts(formatTicket(ticket), verdict.ok && findName(view.events, ticket!.event));
    const show = (response: Response) => {
      const [tone, action] = [getVerdictTone(response), getIdleButton()];
      if (tone !== 'wait') playSound(SOUNDS[tone]);
      const text = joinFacts(formatVerdictTitle(response), subject);
      if (response.ok) return toast(text, { action });
      const remedy = findListRemedy(response, view, getGateSchedule(view, gate, getSiteTime()).events);
      const advice = tone === 'bad' ? `${messages.gate.doNotAdmit}. ${remedy ?? messages.gate.whyAtGate}` : messages.gate.otherScreen;
      showError(`${text}. ${advice}`, action);
    };
    const onClick = async () => {
      const checkIn = { subject, isDone: false };
      checkIns.set(scan.code, checkIn);
      latest.current = checkIn;
      showOpen(joinFacts(messages.actions.checking, subject));
      const response = await run({ op: 'admit', ...request });
      checkIn.isDone = true;
      if (response?.ok) setTimeout(() => checkIns.delete(scan.code), REPEAT_WINDOW_MS);
      else checkIns.delete(scan.code);
      // Without a response, Messages has the outcome. Good news must not hide the next guest's offer.
      if (response === null) return latest.current === checkIn && hideToast();
      if (latest.current === checkIn || !response.ok) show(response);
    };
    if (latest.current !== thisScan) return;
    if (!verdict.ok) return show(verdict);
    if (!openEvents.some(({ id }) => id === ticket!.event)) return explain('otherScreen', getIdleButton());
    const text = joinFacts(messages.gate.notYetIn, subject, findIdPrompt(verdict), offeredCode.current !== scan.code && describeSkipped());
    offeredCode.current = scan.code;
    showOpen(text, { label: messages.gate.wholeSale.in, onClick });
  };
  useIgnoredScan((reason, scan) => {
    const [view, { gate, actions }] = [getCached('view')!, messages];
    const earlier = scan && checkIns.get(scan.code);
    latest.current = earlier ?? {};
    if (earlier === undefined) detach();
    const openEvents = view.events.filter((event) => hasOpenDoors(event, getSiteTime()));
    if (!hasAccess(view.session, ['admit'])) explain(reason === 'otherScreen' ? 'notSteward' : reason);
    else if (!isOnSell || openEvents.length === 0) explain(reason);
    else if (isDialogOpen()) explain('dialogOpen');
    else if (scan === undefined) explain('noTicket', getIdleButton());
    else if (earlier?.isDone) toast(joinFacts(gate.repeated.in, earlier.subject, gate.oneGuest), { action: getIdleButton() });
    else if (earlier !== undefined) showOpen(joinFacts(actions.checking, earlier.subject));
    else void offer(scan, view, openEvents);
  });
  return null;
}

function explain(reason: IgnoredReason | 'notSteward', action?: RowAction): void {
  playSound('refused');
  showError(messages.gate[reason], action);
}
