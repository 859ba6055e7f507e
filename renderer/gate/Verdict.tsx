import { CircleCheckBig, CircleX, ScanLine, TriangleAlert } from 'lucide-react';
import type { ReactNode } from 'react';
import type { Answer } from '../../shared/api/responses';
import type { KioskView } from '../../shared/api/service';
import { messages } from '../messages';
import { FaultText, refusalFault } from '../ui/Fault';
import { logTime } from '../ui/format';
import { EventLine } from './GateEvents';

type Tone = 'good' | 'bad' | 'warn' | 'wait';
const ICONS = { good: CircleCheckBig, bad: CircleX, warn: TriangleAlert, wait: ScanLine } as const;

interface VerdictProps {
  readonly tone: Tone;
  readonly title: string;
  readonly text: ReactNode;
  /** What staff has to check, in large letters. */
  readonly check?: string;
  readonly detail?: string;
}

export function Verdict({ tone, title, text, check, detail }: VerdictProps) {
  const Icon = ICONS[tone];
  return (
    <div className={`verdict verdict-${tone}`} data-testid="verdict" data-tone={tone}>
      <Icon aria-hidden="true" />
      <div className="verdict-words">
        <h2>{title}</h2>
        {check !== undefined && <p className="verdict-check">{check}</p>}
        <p>{text}</p>
        {detail !== undefined && <p className="verdict-detail">{detail}</p>}
      </div>
    </div>
  );
}

/** good: admitted; warn: unknown; bad: refused; wait: undone. */
export function toneOf(answer: Answer): Tone {
  if (answer.ok && answer.op === 'admit' && answer.action === 'undo') return 'wait';
  if (answer.ok) return answer.op === 'verify' && answer.checked === 'signature' ? 'warn' : 'good';
  return answer.reason === 'timeout' || answer.reason === 'no_majority' ? 'warn' : 'bad';
}

export function titleOf(answer: Answer): string {
  if (answer.ok) {
    if (answer.op === 'admit') return messages.gate.done[answer.action];
    return answer.op === 'verify' && answer.checked === 'signature' ? messages.gate.signatureOnly : messages.gate.good;
  }
  switch (answer.reason) {
    case 'already_used':
      return messages.gate.used;
    case 'not_inside':
      return messages.gate.notInside;
    case 'wrong_event':
      return messages.gate.wrongEvent;
    case 'already_void':
      return messages.gate.void;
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

/** Whether this scan, or the one that used the ticket before, can be undone. */
export function isUndoable(answer: Answer): boolean {
  return answer.ok ? answer.op === 'admit' && answer.action !== 'undo' : answer.reason === 'already_used';
}

export function AnswerVerdict({ answer, view }: { readonly answer: Answer; readonly view: KioskView }) {
  const tone = toneOf(answer);
  const title = titleOf(answer);
  if (answer.ok) {
    if (answer.op !== 'admit' && answer.op !== 'verify') return null;
    const event = view.events.find(({ id }) => id === answer.event)?.name ?? answer.event;
    const unknown = answer.op === 'verify' && answer.checked === 'signature' ? { detail: messages.gate.signatureText } : {};
    const detail = answer.unreported ? { detail: messages.reserve.atGate } : unknown;
    const check = answer.check === null || tone === 'wait' ? {} : { check: messages.gate.checkId(answer.check) };
    return <Verdict tone={tone} title={title} text={messages.gate.ticket(answer.number, event, answer.sale)} {...check} {...detail} />;
  }
  const other = view.events.find(({ id }) => id === answer.event);
  if (other !== undefined)
    return (
      <Verdict
        tone={tone}
        title={title}
        text={<EventLine event={other} timeZone={view.site.timeZone} />}
        detail={messages.gate.notUsedUp}
      />
    );
  const fault = refusalFault(answer);
  const told = answer.first ?? answer.undone;
  const hint = answer.op === 'admit' && answer.reason === 'no_majority' ? { detail: messages.reserve.verifyInstead } : {};
  if (told === undefined) return <Verdict tone={tone} title={title} text={<FaultText fault={fault} />} {...hint} />;
  const { at, kiosk, clerk } = told;
  const name = view.desk.clerks.find(({ id }) => id === clerk)?.name ?? clerk;
  const say = answer.first === undefined ? messages.gate.undone : messages.gate.first;
  const words = () => say(logTime(at, view.site.timeZone), kiosk, name);
  return <Verdict tone={tone} title={title} text={<FaultText fault={{ ...fault, words }} />} />;
}
