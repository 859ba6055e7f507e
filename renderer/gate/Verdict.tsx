import { CircleCheckBig, CircleX, Eye, IdCard, LogOut, ScanLine, TriangleAlert, Undo2 } from 'lucide-react';
import type { ReactNode } from 'react';
import { findName } from '../../shared/api/orderText';
import type { Refusal, Response } from '../../shared/api/responses';
import type { KioskView } from '../../shared/api/service';
import type { EventState } from '../../shared/domain/events/events';
import type { GroupOutcome, NamedGuest } from '../../shared/domain/gate/groups';
import { describeAdmission, describeIdCheck, formatNumbers } from '../../shared/i18n/checkInText';
import { ignoreDoubleTap } from '../input/touch';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { ErrorText, refusalError } from '../ui/errors';
import { joinFacts } from '../ui/format';
import { summarizeRefusal } from './refusalText';

type Tone = 'good' | 'bad' | 'warn' | 'wait';
/** Green is only for a guest who may walk in. An ID check is amber, so that it is not overlooked, and what admits nobody is blue. */
const LOOKS = {
  good: { colour: 'good', Icon: CircleCheckBig },
  bad: { colour: 'bad', Icon: CircleX },
  warn: { colour: 'warn', Icon: TriangleAlert },
  wait: { colour: 'wait', Icon: ScanLine },
  id: { colour: 'warn', Icon: IdCard },
  verify: { colour: 'info', Icon: Eye },
  out: { colour: 'info', Icon: LogOut },
} as const;
export const SOUNDS = { good: 'good', warn: 'refused', bad: 'wrongTicket' } as const;
type Look = (typeof LOOKS)[keyof typeof LOOKS];

interface VerdictProps {
  readonly tone: Tone;
  readonly title: string;
  readonly look?: Look;
  readonly children: ReactNode;
}

export function Verdict({ tone, title, look: { colour, Icon } = LOOKS[tone], children }: VerdictProps) {
  return (
    <div className={`verdict verdict-${colour}`} data-testid="verdict" data-tone={tone}>
      <Icon aria-hidden="true" />
      <div className="verdict-text stack">
        <h2>{title}</h2>
        {children}
      </div>
    </div>
  );
}

/**
 * Whether a request failed because no majority responded, which leaves its outcome unknown. The error `not_yet` (some kiosks still need an
 * update) is excluded: it also has the reason `no_majority`, but it is a definite refusal.
 */
function isUnconfirmed({ reason, said }: Refusal): boolean {
  return reason === 'timeout' || (reason === 'no_majority' && said?.code !== 'not_yet');
}

/** Returns the title for a scan that was not checked, and so says nothing about the guest, or null for any other refusal. */
function findUncheckedTitle(refusal: Refusal): string | null {
  const { reason, said } = refusal;
  if (isWait(refusal) || said?.code === 'code_typed') return messages.gate.notChecked;
  if (reason === 'cannot_check') return messages.gate.lists.cannotCheck;
  return said?.code === 'code_incomplete' || said?.code === 'card_misread' ? messages.gate.lists.incomplete : null;
}

/** Whether an exit was recorded although nobody is known to be inside with the ticket. */
export function isUnmatchedExit(response: Response): boolean {
  return response.ok && response.op === 'admit' && response.unmatched === true;
}

/** Whether the gate has not looked at the ticket, because it is loading the log or has to be told the date. */
export function isWait(response: Response): boolean {
  return !response.ok && (response.reason === 'loading' || response.reason === 'clock_jumped');
}

/** Returns `good` for admitted, `warn` for an unknown outcome, `bad` for refused, and `wait` for an undone scan. */
export function getVerdictTone(response: Response): Tone {
  if (response.ok && response.op === 'admit' && response.action === 'undo') return 'wait';
  if (isUnmatchedExit(response)) return 'warn';
  if (response.ok) return response.op === 'verify' && response.checked === 'signature' ? 'warn' : 'good';
  return isUnconfirmed(response) || findUncheckedTitle(response) !== null ? 'warn' : 'bad';
}

export function getVerdictLook(response: Response): Look {
  const tone = getVerdictTone(response);
  if (findIdPrompt(response) !== null) return LOOKS.id;
  if (tone !== 'good' || !response.ok) return LOOKS[tone];
  return response.op === 'admit' ? LOOKS[response.action === 'out' ? 'out' : 'good'] : LOOKS.verify;
}

export function formatVerdictTitle(response: Response): string {
  if (response.ok) {
    if (response.op === 'admit') return describeAdmission(response, messages);
    return response.op === 'verify' && response.checked === 'signature' ? messages.gate.signatureOnly : messages.gate.valid;
  }
  if (isUnconfirmed(response)) return messages.gate.unconfirmed;
  return findUncheckedTitle(response) ?? findRefusalTitle(response.reason) ?? messages.gate.refused;
}

/** Returns the ticket that a response refers to, or undefined if its code could not be read. */
export function findTicket(response: Response): Refusal['ticket'] {
  if (!response.ok) return response.ticket;
  if (response.op !== 'admit' && response.op !== 'verify') return undefined;
  const { sale, list, listName, event, number } = response;
  return list === undefined ? { sale, event, number } : { list, listName, event, number };
}

export function findGroup(response: Response): GroupOutcome | undefined {
  return response.ok && response.op === 'admit' ? response.group : undefined;
}

/** Names the tickets of a group, or returns undefined for any other response. */
export function formatGroup(response: Response): string | undefined {
  const group = findGroup(response);
  return group && formatNumbers(group.numbers, messages);
}

/** Names the guest of a sale that is kept for pick-up, with whose guest they are. */
export function formatGuest(guest: NamedGuest | undefined): string | undefined {
  return guest && joinFacts(guest.name, guest.host !== undefined && messages.pickUp.guestOf(guest.host));
}

export function findGuest(response: Response): NamedGuest | undefined {
  return !response.ok ? response.ticket?.guest : response.op === 'admit' ? response.guest : undefined;
}

/** Names a ticket by its number, and a code of a guest list by its list, because the number of such a code means nothing to people. */
export function formatTicket(ticket?: {
  readonly number?: number | undefined;
  readonly listName?: string | undefined;
}): string | undefined {
  return ticket?.listName ?? (ticket?.number === undefined ? undefined : messages.result.numbers(String(ticket.number)));
}

/** Returns the text that tells the clerk to check the guest's ID, or null if no check is needed. */
export function findIdPrompt(response: Response): string | null {
  const isEntry = response.ok && (response.op === 'verify' || (response.op === 'admit' && response.action === 'in'));
  return isEntry ? describeIdCheck(response, messages) : null;
}

/** Returns the title for a refused ticket, or null if `reason` is a technical error that says nothing about the ticket. */
export function findRefusalTitle(reason: Refusal['reason']): string | null {
  const titles: Partial<Record<Refusal['reason'], string>> = messages.gate.refusals;
  return titles[reason === 'unknown_sale' ? 'bad_code' : reason] ?? null;
}

/** Whether a refusal is about the ticket or its scan. Any other has a technical cause, whose message is shown in full. */
function isAboutTicket(refusal: Refusal): boolean {
  return (findUncheckedTitle(refusal) ?? findRefusalTitle(refusal.reason)) !== null;
}

/** Whether there is something to undo: either this scan or, if the ticket was already used, the earlier scan that used it. */
export function isUndoable(response: Response): boolean {
  // An exit is undone by an entry, which would use up a ticket that nobody has used.
  if (isUnmatchedExit(response)) return false;
  return response.ok ? response.op === 'admit' && response.action !== 'undo' : response.reason === 'already_used';
}

interface ResponseVerdictProps {
  readonly response: Response;
  readonly view: KioskView;
  /** The events that the gate admits to. There are none if it follows the clock and there is no event today. */
  readonly events: readonly EventState[];
  /** False if the clerk was checking a guest out or undoing a scan. */
  readonly isEntry: boolean;
  /** True if the scanner has read the code again, right after this response. */
  readonly isRepeat?: boolean | undefined;
  /** The name of the ticket's category, if it is known. */
  readonly category?: string | undefined;
  /** Undoes the entry, because the guest has no ID. Without it, there is no such button. */
  readonly onNoId?: (() => void) | undefined;
}

/** Shows the result of a scan. A refusal has a few large words and one line. Any other has an instruction, the ticket's number and the details. */
export function ResponseVerdict({ response, view, events, isEntry, isRepeat, category, onNoId }: ResponseVerdictProps) {
  const title = isRepeat ? messages.gate.repeated[isEntry ? 'in' : 'out'] : formatVerdictTitle(response);
  if (!response.ok)
    return (
      <Verdict tone={getVerdictTone(response)} title={title}>
        {isEntry && findRefusalTitle(response.reason) !== null && findUncheckedTitle(response) === null && (
          <p className="verdict-order">{messages.gate.doNotAdmit}</p>
        )}
        <p>{isAboutTicket(response) ? summarizeRefusal(response, view, events) : <ErrorText error={refusalError(response)} />}</p>
      </Verdict>
    );
  const idPrompt = findIdPrompt(response);
  const ticket = findTicket(response);
  const group = findGroup(response);
  const guest = formatGuest(findGuest(response));
  const guestLine = guest !== undefined && <p className="semibold">{guest}</p>;
  if (group !== undefined)
    return (
      <Verdict tone={getVerdictTone(response)} title={title} look={getVerdictLook(response)}>
        {idPrompt !== null && <p className="verdict-ticket">{idPrompt}</p>}
        {guestLine}
        <p className="semibold">{joinFacts(formatGroup(response), Boolean(group.left) && messages.gate.group.left(group.left!))}</p>
        <AdmissionDetails response={response} view={view} />
      </Verdict>
    );
  return (
    <Verdict tone={getVerdictTone(response)} title={idPrompt ?? title} look={getVerdictLook(response)}>
      {isRepeat && isEntry && <p className="verdict-ticket">{messages.gate.oneGuest}</p>}
      {ticket !== undefined && (
        <p className="verdict-ticket">
          {formatTicket(ticket)}
          {idPrompt === null ? category !== undefined && ` · ${category}` : ` · ${title}`}
        </p>
      )}
      {guestLine}
      <AdmissionDetails response={response} view={view} />
      {idPrompt !== null && response.op === 'admit' && onNoId && (
        <Button icon={Undo2} onClick={ignoreDoubleTap(onNoId)}>
          {messages.gate.noId}
        </Button>
      )}
    </Verdict>
  );
}

function AdmissionDetails({ response, view }: Pick<ResponseVerdictProps, 'response' | 'view'>) {
  if (!response.ok || (response.op !== 'admit' && response.op !== 'verify')) return null;
  const signatureNote = response.op === 'verify' && response.checked === 'signature' && messages.gate.signatureText;
  const offlineNote = response.op === 'admit' && response.offline ? messages.reserve.gateOffline : signatureNote;
  const note = response.unreported ? messages.reserve.unknownAtGate : offlineNote;
  return (
    <>
      <p>
        {findName(view.events, response.event)}
        {response.sale !== undefined && ` · ${messages.result.sale(response.sale)}`}
      </p>
      {isUnmatchedExit(response) && <p>{messages.gate.lists.unmatched}</p>}
      {note && <p className="verdict-detail">{note}</p>}
    </>
  );
}
