import { type ReactNode, useRef } from 'react';
import { hasAccess } from '../../shared/api/access';
import { findName } from '../../shared/api/orderText';
import type { Response } from '../../shared/api/responses';
import type { KioskView } from '../../shared/api/service';
import type { EventState } from '../../shared/domain/events';
import { hasOpenDoors } from '../../shared/domain/eventTimes';
import { send } from '../api/call';
import { getSiteTime } from '../api/clock';
import { getCached } from '../api/queries';
import { currentSettings } from '../api/useSettings';
import { useAction } from '../features/actions/useAction';
import { playSound } from '../features/feedback/sound';
import { toast } from '../features/feedback/Toast';
import { type IgnoredReason, type ScannedCode, useIgnoredScan } from '../input/useScan';
import { messages } from '../messages';
import { isDialogOpen } from '../ui/Dialog';
import { inputError } from '../ui/errors';
import { joinFacts } from '../ui/format';
import { findChosenEvent } from './chosenEvent';
import { getGateSchedule } from './GateEvents';
import { findIdPrompt, findListRemedy, findTicket, formatTicket, formatVerdictTitle, getVerdictTone, SOUNDS } from './Verdict';

/**
 * Answers the scans that no screen takes. On Sell, while doors are open, it checks the code as the gate would, and offers *Check in*. The
 * scan alone admits nobody, because the guest may have come about something else.
 */
export function IgnoredScans({ isOnSell }: { readonly isOnSell: boolean }): ReactNode {
  const { run, detach } = useAction();
  const scanCount = useRef(0);

  const offer = async (scan: ScannedCode, view: KioskView, openEvents: readonly EventState[]) => {
    const count = scanCount.current;
    const isLatest = () => count === scanCount.current;
    const gate = findChosenEvent(view, currentSettings(), getSiteTime());
    const request = { ...scan, ...(gate !== null && { gate }) };
    const verdict = await send({ op: 'verify', ...request });
    const ticket = findTicket(verdict);
    const subject = joinFacts(formatTicket(ticket), verdict.ok && findName(view.events, ticket!.event));
    // The button stays, so that a second tap does not reach the keys under the message.
    const usedButton = { label: messages.gate.wholeSale.in, disabled: true };
    const show = (response: Response, action?: typeof usedButton) => {
      const tone = getVerdictTone(response);
      if (tone !== 'wait') playSound(SOUNDS[tone]);
      const text = joinFacts(formatVerdictTitle(response), subject);
      if (response.ok) return toast(<span>{text}</span>, { action });
      const remedy = findListRemedy(response, view, getGateSchedule(view, gate, getSiteTime()).events);
      const advice = tone === 'bad' ? `${messages.gate.doNotAdmit}. ${remedy ?? messages.gate.whyAtGate}` : messages.gate.otherScreen;
      toast(
        inputError(() => `${text}. ${advice}`),
        { action },
      );
    };
    const checkIn = async () => {
      toast(<span className="text-warn">{joinFacts(messages.actions.checking, subject)}</span>, { action: usedButton, stays: true });
      const response = await run({ op: 'admit', ...request });
      // Good news must not hide the next guest's offer.
      if (response !== null && (isLatest() || !response.ok)) show(response, usedButton);
    };
    if (!isLatest()) return;
    if (!verdict.ok) return show(verdict);
    if (!openEvents.some(({ id }) => id === ticket!.event)) return explain('otherScreen');
    const text = joinFacts(messages.gate.notYetIn, subject, findIdPrompt(verdict));
    toast(<span className="text-warn">{text}</span>, { action: { label: usedButton.label, onClick: checkIn }, stays: true });
  };
  useIgnoredScan((reason, scan) => {
    scanCount.current += 1;
    detach();
    const view = getCached('view')!;
    const openEvents = view.events.filter((event) => hasOpenDoors(event, getSiteTime()));
    if (!isOnSell || openEvents.length === 0 || !hasAccess(view.session, ['admit'])) explain(reason);
    else if (isDialogOpen()) explain('dialogOpen');
    else if (scan === undefined) explain('noTicket');
    else void offer(scan, view, openEvents);
  });
  return null;
}

function explain(reason: IgnoredReason): void {
  playSound('refused');
  toast(inputError(() => messages.gate[reason]));
}
