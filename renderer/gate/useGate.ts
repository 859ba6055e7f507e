import { useRef, useState } from 'react';
import { hasAccess } from '../../shared/api/access';
import type { Response } from '../../shared/api/responses';
import type { KioskView } from '../../shared/api/service';
import type { AdmitRequest, ManualTicketRef } from '../../shared/commands/gate/admit.format';
import { LIST_CODE_LENGTH_MIN } from '../../shared/domain/gate/listCodes';
import { messageFields } from '../../shared/i18n/messages';
import { call, send } from '../api/call';
import { useResumedChoice } from '../api/useResumedChoice';
import { useAction } from '../features/actions/useAction';
import { TICKET_PATTERN } from '../input/scanner';
import { type ScannedCode, useGateScan, useScannerField } from '../input/useScan';
import { useChosenEvent } from './chosenEvent';
import { useGateEvents } from './GateEvents';
import { type GateMode, offersGroups, parseName, parseTicketNumber, type TicketInput } from './ManualEntry';
import { useOutcomes } from './useOutcomes';
import { listReadings } from './useRepeats';
import type { Scan } from './useScanHistory';
import { findGroup, findTicket } from './Verdict';

const INCOMPLETE_SCAN: Response = { ok: false, op: 'admit', reason: 'bad_code', ...messageFields('code_incomplete') };
const TYPED_CODE: Response = { ok: false, op: 'admit', reason: 'not_permitted', ...messageFields('code_typed') };

export type Gate = ReturnType<typeof useGate>;

/** Holds what the gate does with a ticket, and for which events. */
function useGateSettings(view: KioskView) {
  const [mode, setMode] = useState<GateMode>('in');
  const [chosenEvent, chooseEvent] = useChosenEvent(view);
  const { events, waiting } = useGateEvents(view, chosenEvent);
  const modes: readonly GateMode[] = events.some(({ reentry }) => reentry) ? ['in', 'out', 'verify'] : ['in', 'verify'];
  if (!modes.includes(mode)) setMode('in');
  useResumedChoice('gateMode', { value: mode, options: modes, restore: setMode });
  return { mode, modes, setMode, chosenEvent, chooseEvent, events, waiting };
}

/** Holds the field that takes codes and numbers. `clearResult` is called whenever its text is changed or reset. */
function useGateInput(clearResult: () => void) {
  const [text, setText] = useState('');
  /** Whether the clerk is typing a number or a name. Its matches are then shown in place of the result. */
  const [isManual, setManual] = useState(false);
  const field = useRef<HTMLInputElement>(null);
  useScannerField(field);
  /** Clears the result and resets the input field. If `number` is not null, *Number or name* opens with it. */
  const resetInput = (number: string | null) => {
    clearResult();
    setText(number ?? '');
    setManual(number !== null);
    field.current?.focus();
  };
  const editText = (value: string) => {
    setText(value);
    clearResult();
  };
  return { field, text, isManual, editText, resetInput };
}

/** Takes the tickets that are scanned or typed at the gate, sends them to the kiosk, and holds their outcomes. */
export function useGate(view: KioskView) {
  const settings = useGateSettings(view);
  const action = useAction();
  const outcomes = useOutcomes(action.busy);
  const input = useGateInput(outcomes.clearResult);
  const { mode, chosenEvent } = settings;
  const { field, isManual, resetInput } = input;
  const [lastTyped, setLastTyped] = useState<{ response: Response | null; code: string }>();
  const [tappedTicket, setTappedTicket] = useState<TicketInput>();
  const mayType = hasAccess(view.session, ['manual']);
  const gateField = chosenEvent === null ? {} : { gate: chosenEvent };

  const showOutcome: typeof outcomes.show = (...args) => {
    resetInput(null);
    return outcomes.show(...args);
  };
  const scan = (ticket: TicketInput, scanMode = mode, scope = gateField) => {
    if (outcomes.isRepeat(ticket, mode)) {
      resetInput(null);
      return outcomes.showRepeat();
    }
    if (scanMode === 'verify') action.detach();
    const fields = { ...ticket, ...scope };
    const outcome = scanMode === 'verify' ? send({ op: scanMode, ...fields }) : action.run({ op: 'admit', action: scanMode, ...fields });
    void showOutcome(ticket, scanMode !== 'out', outcome);
    // What was typed at *Number or name* and not found can be corrected there.
    if (isManual && ticket.manual && ticket.code) void outcome.then((response) => setLastTyped({ response, code: ticket.code! }));
  };
  /** Like `scan`, for a button. */
  const choose: typeof scan = (ticket, ...rest) => {
    setTappedTicket(ticket);
    scan(ticket, ...rest);
  };
  /** Whether a number that is as long as a code is meant for *Number or name*: it has tickets, and is a sale's or was typed there. */
  const isListedNumber = async (ticket: ManualTicketRef) => {
    if (!mayType || (!isManual && ticket.sale === undefined)) return false;
    return (await call('gateTickets', { ticket, action: mode === 'out' ? mode : 'in', ...gateField }).catch(() => [])).length > 0;
  };
  /** Whether text that was typed at *Number or name* is a name with sales, which are then listed. */
  const isListedName = async (name: string) => (await call('gateGroups', { name, ...gateField }).catch(() => [])).length > 0;
  /** Takes what a person has typed, or a reader that is as slow. */
  const enterTyped = async (typed: ScannedCode) => {
    const code = typed.code.trim();
    const number = parseTicketNumber(code);
    // The next guest's keys must replace this text.
    field.current?.select();
    if (number !== null && (code.length < LIST_CODE_LENGTH_MIN || (await isListedNumber(number)))) return resetInput(code);
    if (code === '') return;
    const name = isManual && mayType && offersGroups(mode) ? parseName(code) : undefined;
    if (name !== undefined && (view.lists.length === 0 ? !TICKET_PATTERN.test(code) : await isListedName(name))) return resetInput(code);
    // A ticket's code proves itself, however slowly it was typed. Without guest lists, nothing else can admit anybody.
    const isByHand = view.lists.length > 0 && !listReadings(typed, false).some((reading) => TICKET_PATTERN.test(reading));
    // Asking for a manager's PIN would make the next guest's card a wrong PIN.
    if (isByHand && !mayType && mode !== 'verify') void showOutcome({}, false, Promise.resolve(TYPED_CODE));
    else scan({ ...typed, code, ...(isByHand && { manual: true }) });
  };
  /** Undoes a scan. A check-out is undone by checking in again. */
  const undo = ({ ticket, response }: Scan) => {
    const wasCheckOut = response.ok && response.op === 'admit' && response.action === 'out';
    // A list's code may admit to several events.
    const found = findTicket(response);
    const scope = found?.list === undefined ? gateField : { gate: found.event };
    const group = findGroup(response);
    const request: AdmitRequest = {
      op: 'admit',
      action: wasCheckOut ? 'in' : 'undo',
      ...ticket,
      ...scope,
      ...(group && { count: group.numbers.length }),
    };
    const runAsClerkOrManager = async () => {
      const firstResponse = await action.run(request);
      return firstResponse?.ok === false && firstResponse.reason === 'too_late' ? action.run({ ...request, manager: true }) : firstResponse;
    };
    void showOutcome(ticket, false, runAsClerkOrManager());
  };
  useGateScan(
    (code) => (code === null ? void showOutcome({}, false, Promise.resolve(INCOMPLETE_SCAN)) : scan(code)),
    (isNowReading) => {
      outcomes.noteReading(isNowReading);
      if (isNowReading) resetInput(null);
    },
    (typed) => void enterTyped(typed),
  );
  const { result, lastScan, recentScans, isReading } = outcomes;
  const isMistyped = result?.response.ok === false && result.response.reason === 'bad_code' && result.response === lastTyped?.response;
  const mistyped = isMistyped ? lastTyped.code : '';
  const wasTapped = lastScan?.ticket === tappedTicket;
  return {
    ...settings,
    ...input,
    mistyped,
    result,
    lastScan,
    wasTapped,
    recentScans,
    isReading,
    action,
    mayType,
    choose,
    enterTyped,
    undo,
  };
}
