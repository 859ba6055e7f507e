import { CircleCheckBig, CircleX, ScanLine, TriangleAlert } from 'lucide-react';
import type { ReactNode } from 'react';
import type { Refusal, Response } from '../../shared/api/responses';
import type { KioskView } from '../../shared/api/service';
import { findName } from '../features/orderText';
import { messages } from '../messages';
import { ErrorText, refusalError } from '../ui/errors';
import { formatTimestamp } from '../ui/format';
import { EventLine } from './GateEvents';

type Tone = 'good' | 'bad' | 'warn' | 'wait';
const ICONS = { good: CircleCheckBig, bad: CircleX, warn: TriangleAlert, wait: ScanLine } as const;

interface VerdictProps {
  readonly tone: Tone;
  readonly title: string;
  readonly text: ReactNode;
  /** A prompt to check the guest's ID, which is shown in large type. */
  readonly check?: string;
  readonly detail?: string;
}

export function Verdict({ tone, title, text, check, detail }: VerdictProps) {
  const Icon = ICONS[tone];
  return (
    <div className={`verdict verdict-${tone}`} data-testid="verdict" data-tone={tone}>
      <Icon aria-hidden="true" />
      <div className="verdict-text">
        <h2>{title}</h2>
        {check !== undefined && <p className="verdict-check">{check}</p>}
        <p>{text}</p>
        {detail !== undefined && <p className="verdict-detail">{detail}</p>}
      </div>
    </div>
  );
}

/** Returns `good` for admitted, `warn` for an unknown outcome, `bad` for refused, and `wait` for an undone scan. */
export function verdictTone(response: Response): Tone {
  if (response.ok && response.op === 'admit' && response.action === 'undo') return 'wait';
  if (response.ok) return response.op === 'verify' && response.checked === 'signature' ? 'warn' : 'good';
  return response.reason === 'timeout' || response.reason === 'no_majority' ? 'warn' : 'bad';
}

export function verdictTitle(response: Response): string {
  if (response.ok) {
    if (response.op === 'admit') return messages.gate.marked(messages.gate.done[response.action], response.manual);
    return response.op === 'verify' && response.checked === 'signature' ? messages.gate.signatureOnly : messages.gate.good;
  }
  return refusalTitle(response.reason);
}

export function refusalTitle(reason: Refusal['reason']): string {
  switch (reason) {
    case 'already_used':
      return messages.gate.used;
    case 'not_inside':
      return messages.gate.notInside;
    case 'wrong_event':
      return messages.gate.wrongEvent;
    case 'already_void':
      return messages.gate.void;
    case 'replaced':
      return messages.gate.replaced;
    case 'cancelled':
      return messages.gate.cancelled;
    case 'bad_code':
    case 'unknown_sale':
      return messages.gate.noTicket;
    case 'timeout':
    case 'no_majority':
      return messages.gate.unknown;
    default:
      return messages.gate.refused;
  }
}

/** Whether there is something to undo: either this scan or, if the ticket was already used, the earlier scan that used it. */
export function isUndoable(response: Response): boolean {
  return response.ok ? response.op === 'admit' && response.action !== 'undo' : response.reason === 'already_used';
}

interface ResponseVerdictProps {
  readonly response: Response;
  readonly view: KioskView;
  /** False if the gate admits today's events but there are no events today, in which case it refuses every ticket. */
  readonly hasEvents: boolean;
}

export function ResponseVerdict({ response, view, hasEvents }: ResponseVerdictProps) {
  const tone = verdictTone(response);
  const title = verdictTitle(response);
  if (response.ok) {
    if (response.op !== 'admit' && response.op !== 'verify') return null;
    const eventName = findName(view.events, response.event);
    const signatureDetail = response.op === 'verify' && response.checked === 'signature' ? { detail: messages.gate.signatureText } : {};
    const offlineDetail = response.op === 'admit' && response.offline ? { detail: messages.reserve.gateOffline } : signatureDetail;
    const detail = response.unreported ? { detail: messages.reserve.atGate } : offlineDetail;
    const check = response.check === null || tone === 'wait' ? {} : { check: messages.gate.checkId(response.check) };
    return (
      <Verdict tone={tone} title={title} text={messages.gate.ticket(response.number, eventName, response.sale)} {...check} {...detail} />
    );
  }
  const ticketEvent = view.events.find(({ id }) => id === response.event);
  if (ticketEvent !== undefined)
    return (
      <Verdict
        tone={tone}
        title={title}
        text={<EventLine event={ticketEvent} timeZone={view.site.timeZone} />}
        detail={hasEvents ? messages.gate.notUsedUp : messages.gate.chooseEvent}
      />
    );
  const error = refusalError(response);
  const stamp = response.first ?? response.undone ?? response.replaced;
  if (stamp === undefined) return <Verdict tone={tone} title={title} text={<ErrorText error={error} />} />;
  const { at, kiosk, clerk } = stamp;
  const clerkName = findName(view.session.clerks, clerk);
  const describe: typeof messages.gate.first = response.first
    ? messages.gate.first
    : response.undone
      ? messages.gate.undone
      : messages.gate.replacedText;
  const format = () => describe(formatTimestamp(at, view.site.timeZone), kiosk, clerkName, response.first?.manual);
  return <Verdict tone={tone} title={title} text={<ErrorText error={{ ...error, format }} />} />;
}
