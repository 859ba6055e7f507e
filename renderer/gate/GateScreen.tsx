import { DoorOpen, Hash, ScanLine, TriangleAlert, Undo2, Users, X } from 'lucide-react';
import { type SyntheticEvent, useRef, useState } from 'react';
import { hasAccess } from '../../shared/api/access';
import { findName } from '../../shared/api/orderText';
import type { Response } from '../../shared/api/responses';
import type { KioskView } from '../../shared/api/service';
import type { AdmitRequest, ManualTicketRef } from '../../shared/commands/admit';
import { CODE_LENGTH_MAX } from '../../shared/constants';
import { CODE_HEAD_LENGTH } from '../../shared/domain/codes';
import { LIST_CODE_LENGTH_MIN } from '../../shared/domain/listCodes';
import { messageFields } from '../../shared/i18n/messages';
import { call, send } from '../api/call';
import { getSiteTime } from '../api/clock';
import { routeQuery, useQuery } from '../api/queries';
import { ALL, listEventOptions, Picker } from '../features/filters';
import { isGateConflict } from '../features/offline';
import { playSound } from '../features/sound';
import { acknowledge, useAction, useUnwatchedActions } from '../features/useAction';
import { useResumedChoice } from '../features/useResumedChoice';
import { isMisreadSwipe, TICKET_PATTERN } from '../input/scanner';
import { ignoreDoubleTap } from '../input/touch';
import { type ScannedCode, useGateScan, useScannerField } from '../input/useScan';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { Dialog, DialogActions } from '../ui/Dialog';
import { useEffect } from '../ui/effects';
import { SearchBox, SegmentedControl, toOptions } from '../ui/fields';
import { capitalize, formatTime, formatTimestamp } from '../ui/format';
import { useOnReturn } from '../ui/Kept';
import { List, ListRow } from '../ui/List';
import { ScrollRegion, Section } from '../ui/layout';
import { listChoosableEvents, useChosenEvent } from './chosenEvent';
import { DemoCode } from './DemoCode';
import { GateEvents, useGateEvents } from './GateEvents';
import { GateWait, mustWait } from './GateWait';
import { type GateMode, ManualEntry, parseTicketNumber, type TicketInput } from './ManualEntry';
import {
  findIdPrompt,
  findTicket,
  formatTicket,
  formatVerdictTitle,
  getVerdictLook,
  getVerdictTone,
  isUndoable,
  isUnmatchedExit,
  isWait,
  ResponseVerdict,
  Verdict,
} from './Verdict';

const SOUNDS = { good: 'good', warn: 'refused', bad: 'wrongTicket' } as const;
const ROW_TONES: Readonly<Record<string, 'waits' | 'bad'>> = { warn: 'waits', bad: 'bad' };
const HISTORY_LENGTH = 12;
/** How long a result is shown. A result that needs the clerk's attention, such as a refusal or an ID check, stays longer. */
const RESULT_DISPLAY_MS = { plain: 5_000, other: 10_000 };
/** A scanner may read a code twice. If it begins the same code within this time after a check-in or check-out, that is not sent again. */
const REPEAT_WINDOW_MS = 3_000;
/** Each repeat extends the window. Their number is limited, so that a ticket can't be handed back again and again. */
const REPEATS_MAX = 3;
const INCOMPLETE_SCAN: Response = { ok: false, op: 'admit', reason: 'bad_code', ...messageFields('code_incomplete') };
const MISREAD_SWIPE: Response = { ok: false, op: 'admit', reason: 'bad_code', ...messageFields('card_misread') };
const TYPED_CODE: Response = { ok: false, op: 'admit', reason: 'not_permitted', ...messageFields('code_typed') };

interface Scan {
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

/** Keeps the list of recent scans, without their codes, while the clerk is on another screen or the kiosk is locked. */
let keptScans: readonly Scan[] = [];

/** The Gate screen. It admits one person per ticket and shows the result in large type, including when and where a ticket was used. */
export function GateScreen({ view }: { view: KioskView }) {
  const [mode, setMode] = useState<GateMode>('in');
  const [text, setText] = useState('');
  /** Whether the clerk is entering a ticket number by hand. The keypad is then shown in place of the result. */
  const [isManual, setManual] = useState(false);
  const [isReading, setReading] = useState(false);
  const [scans, setScans] = useState<readonly Scan[]>([]);
  const [earlierScans, setEarlierScans] = useState(keptScans);
  useOnReturn(() => {
    setEarlierScans(keptScans);
    setScans([]);
    setReading(false);
  });
  const recentScans = [...scans, ...earlierScans].slice(0, HISTORY_LENGTH);
  useEffect(() => {
    keptScans = recentScans.map(dropCode);
  });
  /** The key of the last scan whose result has been cleared. */
  const [clearedKey, setClearedKey] = useState(0);
  const [chosenEvent, chooseEvent] = useChosenEvent(view);
  const mayType = hasAccess(view.session, ['manual']);
  const { events, waiting } = useGateEvents(view, chosenEvent);
  const action = useAction();
  const field = useRef<HTMLInputElement>(null);
  const scanSequence = useRef({ started: 0, shown: 0 });
  const lastPassage = useRef<Passage | null>(null);
  const readingStartedAt = useRef(0);
  useScannerField(field);

  const modes: readonly GateMode[] = events.some(({ reentry }) => reentry) ? ['in', 'out', 'verify'] : ['in', 'verify'];
  if (!modes.includes(mode)) setMode('in');
  useResumedChoice(view, 'gateMode', { value: mode, options: modes, restore: setMode });
  const gateField = chosenEvent === null ? {} : { gate: chosenEvent };

  const [lastScan] = scans;
  const result = lastScan !== undefined && lastScan.key > clearedKey && !action.busy && !isReading ? lastScan : undefined;
  const shownTicket = result && findTicket(result.response);
  const { data: category } = useQuery({
    ...routeQuery('ticketCategory', { sale: shownTicket?.sale ?? '', event: shownTicket?.event ?? '', number: shownTicket?.number ?? 0 }),
    enabled: shownTicket?.sale !== undefined,
  });
  const clearResult = () => setClearedKey(scanSequence.current.shown);
  useEffect(() => {
    if (result === undefined) return undefined;
    const isPlain = result.response.ok && 'check' in result.response && result.response.check === null && !isUnmatchedExit(result.response);
    const timer = setTimeout(() => setClearedKey(result.key), isPlain ? RESULT_DISPLAY_MS.plain : RESULT_DISPLAY_MS.other);
    return () => clearTimeout(timer);
  }, [result]);

  /** Clears the result and resets the input field. If `number` is not null, the keypad opens, prefilled with `number`. */
  const resetInput = (number: string | null) => {
    clearResult();
    setText(number ?? '');
    setManual(number !== null);
    field.current?.focus();
  };
  /** Shows a scan's outcome. Outcomes are kept in scan order, so that a slow "Checked in" can't hide the next guest's refusal. */
  const showOutcome = async (ticket: TicketInput, isEntry: boolean, outcome: Promise<Response | null>) => {
    const sequence = scanSequence.current;
    sequence.started += 1;
    const key = sequence.started;
    lastPassage.current = null;
    resetInput(null);
    const answer = await outcome;
    if (answer === null) return;
    // A misread swipe is sent all the same, because one good track may be enough.
    const isMisread = !answer.ok && answer.reason === 'bad_code' && isMisreadSwipe(listReadings(ticket, false));
    const response = isMisread ? MISREAD_SWIPE : answer;
    sequence.shown = Math.max(sequence.shown, key);
    if (key === sequence.shown && response.ok && response.op === 'admit') {
      const isTicket = response.sale !== undefined;
      const readings = listReadings(ticket, isTicket);
      lastPassage.current = { readings, isTicket, action: response.action, readAt: performance.now(), repeatCount: 0 };
    }
    const tone = getVerdictTone(response);
    if (tone !== 'wait' && key === sequence.shown) playSound(SOUNDS[tone]);
    const newScan = { key, at: getSiteTime(), ticket, isEntry, response };
    const keptScan = findTicket(response) === undefined ? dropCode(newScan) : newScan;
    setScans((old) => [keptScan, ...old].sort((a, b) => b.key - a.key).slice(0, HISTORY_LENGTH));
  };
  const isRepeat = (ticket: TicketInput) => {
    const last = lastPassage.current;
    const isSameCode = last !== null && listReadings(ticket, last.isTicket).some((reading) => last.readings.includes(reading));
    const startedAt = isReading ? readingStartedAt.current : performance.now();
    return isSameCode && last?.action === mode && startedAt - last.readAt < REPEAT_WINDOW_MS && last.repeatCount < REPEATS_MAX;
  };
  /** Shows the last result again. It plays no sound, which could be taken for a second guest's. */
  const showRepeat = () => {
    const sequence = scanSequence.current;
    const last = lastPassage.current!;
    last.readAt = performance.now();
    last.repeatCount += 1;
    resetInput(null);
    sequence.started += 1;
    const key = sequence.started;
    sequence.shown = key;
    setScans((old) => old.map((last, index) => (index === 0 ? { ...last, key, isRepeat: true } : last)));
  };
  const scan = (ticket: TicketInput, scanMode = mode, scope = gateField) => {
    if (isRepeat(ticket)) return showRepeat();
    if (scanMode === 'verify') action.detach();
    const { manual, ...fields } = { ...ticket, ...scope };
    const outcome =
      scanMode === 'verify'
        ? send({ op: scanMode, ...fields })
        : action.run({ op: 'admit', action: scanMode, ...fields, ...(manual && { manual }) });
    void showOutcome(ticket, scanMode !== 'out', outcome);
  };
  /** Whether a number that is as long as a code is meant for *By number*: it has tickets, and is a sale's or was typed there. */
  const isForKeypad = async (ticket: ManualTicketRef) => {
    if (!mayType || (!isManual && ticket.sale === undefined)) return false;
    return (await call('gateTickets', { ticket, action: mode === 'out' ? mode : 'in', ...gateField }).catch(() => [])).length > 0;
  };
  /** Takes what a person has typed, or a reader that is as slow. */
  const enterTyped = async (typed: ScannedCode) => {
    const code = typed.code.trim();
    const number = parseTicketNumber(code);
    // The next guest's keys must replace this text.
    field.current?.select();
    if (number !== null && (code.length < LIST_CODE_LENGTH_MIN || (await isForKeypad(number)))) return resetInput(code);
    if (code === '') return;
    // A ticket's code proves itself, however slowly it was typed. Without guest lists, nothing else can admit anybody.
    const isByHand = view.lists.length > 0 && !listReadings(typed, false).some((reading) => TICKET_PATTERN.test(reading));
    // Asking for a manager's PIN would make the next guest's card a wrong PIN.
    if (isByHand && !mayType && mode !== 'verify') void showOutcome({}, false, Promise.resolve(TYPED_CODE));
    else scan({ ...typed, code, ...(isByHand && { manual: true }) });
  };
  const submit = (event: SyntheticEvent) => {
    event.preventDefault();
    void enterTyped({ code: text });
  };
  useGateScan(
    (code) => (code === null ? void showOutcome({}, false, Promise.resolve(INCOMPLETE_SCAN)) : scan(code)),
    (isNowReading) => {
      setReading(isNowReading);
      const last = lastPassage.current;
      if (isNowReading) {
        readingStartedAt.current = performance.now();
        resetInput(null);
      } else if (last !== null && last.readAt >= readingStartedAt.current) {
        // A slow scanner types on for seconds after the verdict, and can't begin its second reading before that.
        last.readAt = performance.now();
      }
    },
    (typed) => void enterTyped(typed),
  );
  /** Undoes a scan. A check-out is undone by checking in again. */
  const undo = ({ ticket, response }: Scan) => {
    const wasCheckOut = response.ok && response.op === 'admit' && response.action === 'out';
    // A list's code may admit to several events.
    const found = findTicket(response);
    const scope = found?.list === undefined ? gateField : { gate: found.event };
    const request: AdmitRequest = { op: 'admit', action: wasCheckOut ? 'in' : 'undo', ...ticket, ...scope };
    const runAsClerkOrManager = async () => {
      const firstResponse = await action.run(request);
      return firstResponse?.ok === false && firstResponse.reason === 'too_late' ? action.run({ ...request, manager: true }) : firstResponse;
    };
    void showOutcome(ticket, false, runAsClerkOrManager());
  };
  const [idleTitle, idleText] = describeIdleState(isReading, action.busy, mayType);
  const refusedEvent = lastScan?.response.ok === false ? lastScan.response.event : undefined;
  const waitingEvent = mode === 'in' ? waiting.find(({ id }) => id === refusedEvent) : undefined;
  const lastManualSale = lastScan?.ticket.ticket?.sale;

  return (
    <div className="page gate">
      <form className="gate-form cluster" onSubmit={submit}>
        <SearchBox
          className="gate-code"
          label={isManual ? messages.gate.manual.label : messages.gate.code}
          ref={field}
          icon={isManual ? Hash : ScanLine}
          inputMode="decimal"
          maxLength={CODE_LENGTH_MAX}
          value={text}
          onValue={(value) => {
            setText(value);
            clearResult();
          }}
          onKeyDown={(keyEvent) => {
            if (keyEvent.key === 'Escape') resetInput(null);
            // Scanner detection misses a scanner that types as slowly as a person, so treat a Tab after a code as Enter.
            if (keyEvent.key === 'Tab' && text.trim() !== '' && parseTicketNumber(text) === null) submit(keyEvent);
          }}
        />

        {isManual ? (
          <Button icon={X} onClick={ignoreDoubleTap(() => resetInput(null))}>
            {messages.common.cancel}
          </Button>
        ) : text.trim() === '' ? (
          mayType && (
            <Button icon={Hash} onClick={ignoreDoubleTap(() => resetInput(''))}>
              {messages.gate.byNumber}
            </Button>
          )
        ) : (
          <Button kind="primary" onClick={submit}>
            {messages.gate.submit}
          </Button>
        )}
        {!isManual && (
          <div className="gate-settings cluster">
            <SegmentedControl
              label={messages.gate.mode}
              value={mode}
              options={toOptions(modes, messages.gate.modes)}
              onChange={(next) => {
                setMode(next);
                field.current?.focus();
              }}
            />
            <Picker
              label={messages.gate.events}
              all={messages.gate.current}
              value={chosenEvent ?? ALL}
              options={listEventOptions(listChoosableEvents(view), view.site.timeZone)}
              onChange={(event) => chooseEvent(event === ALL ? null : event)}
            />
          </div>
        )}
      </form>
      {isManual ? (
        <ManualEntry text={text} onTextChange={setText} mode={mode} gateEventId={chosenEvent} view={view} onChoose={scan} />
      ) : (
        <div className="gate-columns">
          <section className="gate-last" aria-live="assertive" aria-label={messages.gate.last}>
            {mustWait(view) && (result === undefined || isWait(result.response)) ? (
              <GateWait view={view} onAnswer={() => resetInput(null)} />
            ) : result !== undefined ? (
              <ResponseVerdict
                response={result.response}
                view={view}
                hasEvents={events.length > 0}
                isEntry={result.isEntry}
                isRepeat={result.isRepeat}
                category={category ?? undefined}
                onNoId={() => undo(result)}
              />
            ) : (
              <Verdict tone="wait" title={idleTitle}>
                <p>{idleText}</p>
                <DemoCode view={view} hasEvents={events.length > 0} />
              </Verdict>
            )}
          </section>
          <div className="gate-side">
            <GateEvents view={view} events={events} />
            <ScrollRegion className="gate-earlier stack-wide scroll" aria-label={messages.gate.recentScans}>
              <div className="gate-actions">
                {lastScan !== undefined && waitingEvent !== undefined ? (
                  <Button
                    icon={DoorOpen}
                    className="gate-undo gate-override"
                    disabled={action.busy}
                    onClick={ignoreDoubleTap(() => scan(lastScan.ticket, 'in', { gate: waitingEvent.id }))}
                  >
                    {messages.gate.admitAnyway}
                  </Button>
                ) : (
                  <UndoButton scan={lastScan} view={view} busy={action.busy} onUndo={undo} />
                )}
                {lastManualSale !== undefined && mayType && (
                  <Button icon={Users} onClick={ignoreDoubleTap(() => resetInput(lastManualSale))}>
                    {messages.gate.restOfSale(lastManualSale)}
                  </Button>
                )}
                <ConflictsButton view={view} />
              </div>
              <DelayedScans view={view} />
              <RecentScans scans={recentScans} view={view} />
            </ScrollRegion>
          </div>
        </div>
      )}
      {action.approval}
    </div>
  );
}

function dropCode(scan: Scan): Scan {
  const { code: _, otherLayout: __, ...ticket } = scan.ticket;
  return { ...scan, ticket };
}

function listReadings({ code, otherLayout }: TicketInput, isTicket: boolean): string[] {
  const readings = [code, otherLayout].filter((text) => text !== undefined);
  if (!isTicket) return readings;
  // The wrong layout may cut all tickets down to the same few characters.
  return readings.filter(({ length }) => length >= CODE_HEAD_LENGTH).map((text) => text.slice(0, CODE_HEAD_LENGTH).toUpperCase());
}

/** Returns the title and text to show while there is no scan result. */
function describeIdleState(isReading: boolean, isBusy: boolean, mayType: boolean): [title: string, text: string] {
  if (isReading) return [messages.gate.reading, messages.gate.readingText];
  if (isBusy) return [messages.actions.checking, messages.result.sellingHint];
  return [messages.gate.ready, mayType ? messages.gate.readyText : messages.gate.scanOnlyText];
}

interface UndoButtonProps {
  readonly scan: Scan | undefined;
  readonly view: KioskView;
  readonly busy: boolean;
  readonly onUndo: (scan: Scan) => void;
}

/**
 * A button that undoes the last scan. If that scan was refused because the ticket was already used, the button asks for confirmation and
 * undoes the earlier check-in instead.
 */
function UndoButton({ scan, view, busy, onUndo }: UndoButtonProps) {
  const [scanToConfirm, setScanToConfirm] = useState<Scan | null>(null);
  const checkIn = scan?.response.ok === false ? scan.response.first : undefined;
  const ticket = scan && findTicket(scan.response);
  const earlierLabel = ticket?.sale === undefined ? messages.gate.lists.undoEarlier : messages.gate.undoEarlier(ticket.number);
  const label = checkIn === undefined ? messages.gate.undo : earlierLabel;
  const close = () => setScanToConfirm(null);
  return (
    <>
      <Button
        icon={checkIn === undefined ? Undo2 : TriangleAlert}
        className={checkIn === undefined ? 'gate-undo' : 'gate-undo gate-override'}
        disabled={busy || scan === undefined || !isUndoable(scan.response)}
        // This button appears where the "Check in" button just was. Ignore a double tap, which would undo the admission.
        onClick={ignoreDoubleTap(() => scan && (checkIn === undefined ? onUndo(scan) : setScanToConfirm(scan)))}
      >
        {checkIn === undefined ? label : `${label}\u00a0…`}
      </Button>
      {checkIn !== undefined && scanToConfirm === scan && (
        <Dialog title={label} onClose={close}>
          <p>
            {messages.gate.undoEarlierText(
              formatTimestamp(checkIn.at, view.site.timeZone),
              checkIn.kiosk,
              findName(view.session.clerks, checkIn.clerk),
            )}
          </p>
          <DialogActions
            focusClose
            danger
            confirm={messages.gate.undo}
            onConfirm={() => {
              close();
              onUndo(scanToConfirm);
            }}
          />
        </Dialog>
      )}
    </>
  );
}

/** A button that opens the list of tickets wrongly admitted by an offline gate. It is hidden if there are none. */
function ConflictsButton({ view }: { view: KioskView }) {
  const [isOpen, setOpen] = useState(false);
  const conflicts = view.warnings.filter(isGateConflict).map((warning) => capitalize(messages.formatMessage(warning)));
  if (conflicts.length === 0) return null;
  return (
    <>
      <Button icon={TriangleAlert} kind="danger" onClick={() => setOpen(true)}>
        {messages.reserve.conflictCount(conflicts.length)}
      </Button>
      {isOpen && (
        <Dialog title={messages.reserve.conflicts} onClose={() => setOpen(false)}>
          <List className="scroll">
            {conflicts.map((text) => (
              <ListRow key={text} title={text} tone="waits" />
            ))}
          </List>
          <DialogActions close={messages.common.close} />
        </Dialog>
      )}
    </>
  );
}

function RecentScans({ scans, view }: { scans: readonly Scan[]; view: KioskView }) {
  const unreportedCount = view.reserve?.scans ?? 0;
  return (
    <Section
      title={messages.gate.recentScans}
      note={unreportedCount > 0 && <span className="text-warn">{messages.reserve.scansToReport(unreportedCount)}</span>}
    >
      {scans.length === 0 && <p className="hint">{messages.gate.noScans}</p>}
      <List>
        {scans.map(({ key, at, ticket, response }) => {
          const isManualRefusal = !response.ok && (ticket.ticket ?? ticket.manual) !== undefined;
          const idPrompt = findIdPrompt(response);
          return (
            <ListRow
              key={`${at} ${key}`}
              className="gate-row"
              tone={ROW_TONES[getVerdictLook(response).colour]}
              title={messages.gate.markManual(formatVerdictTitle(response), isManualRefusal)}
              detail={[formatTicket(findTicket(response) ?? ticket.ticket), idPrompt].filter(Boolean).join(' · ')}
              value={<span className="quiet">{formatTime(at, view.site.timeZone)}</span>}
            />
          );
        })}
      </List>
    </Section>
  );
}

/** Lists the scans that were still waiting for a response when the next ticket was scanned. */
function DelayedScans({ view }: { view: KioskView }) {
  const scans = useUnwatchedActions().flatMap(({ command, response }) => (command.op === 'admit' ? [{ command, response }] : []));
  if (scans.length === 0) return null;
  const lists = view.events.flatMap((event) => event.lists ?? []);
  return (
    <Section title={messages.gate.delayed}>
      <List data-testid="delayed-scans">
        {scans.map(({ command: { requestId, number, list }, response }) => {
          const outcome = response === null ? messages.actions.checking : formatVerdictTitle(response);
          const ok = { label: messages.common.ok, onClick: ignoreDoubleTap(() => void acknowledge(requestId)) };
          return (
            <ListRow
              key={requestId}
              tone={response === null ? 'waits' : ROW_TONES[getVerdictLook(response).colour]}
              title={[outcome, formatTicket({ number, listName: list && findName(lists, list) })].filter(Boolean).join(' · ')}
              detail={response?.ok && response.op === 'admit' && response.check !== null && messages.gate.checkId(response.check)}
              action={response === null ? undefined : ok}
            />
          );
        })}
      </List>
    </Section>
  );
}
