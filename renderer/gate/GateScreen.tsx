import { ScanLine, TriangleAlert, Undo2 } from 'lucide-react';
import { type FormEvent, useRef, useState } from 'react';
import type { Response } from '../../shared/api/responses';
import type { KioskView } from '../../shared/api/service';
import type { AdmitRequest } from '../../shared/commands/admit';
import { CODE_LENGTH_MAX } from '../../shared/constants';
import { send } from '../api/call';
import { siteTime } from '../api/clock';
import { useSettings } from '../api/useSettings';
import { isGateConflict } from '../features/offline';
import { findName } from '../features/orderText';
import { playSound } from '../features/sound';
import { acknowledge, useAction, useUnwatchedActions } from '../features/useAction';
import { ignoreDoubleTap } from '../input/touch';
import { useScan, useScannerField } from '../input/useScan';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { Dialog, DialogActions } from '../ui/Dialog';
import { SegmentedControl } from '../ui/fields';
import { capitalize, formatTime, formatTimestamp } from '../ui/format';
import { ScrollRegion } from '../ui/layout';
import { GateEvents, useGateEvents } from './GateEvents';
import { isUndoable, ResponseVerdict, Verdict, verdictTitle, verdictTone } from './Verdict';

const SOUNDS = { good: 'good', warn: 'refused', bad: 'wrongTicket' } as const;
const HISTORY_LENGTH = 8;
const MODES = ['in', 'out', 'verify'] as const;
type Mode = (typeof MODES)[number];

interface Scan {
  readonly key: number;
  readonly at: number;
  readonly code: string;
  readonly response: Response;
}

/** The Gate screen. It admits one person per ticket and shows the result in large type, including when and where a ticket was used. */
export function GateScreen({ view }: { view: KioskView }) {
  const [mode, setMode] = useState<Mode>('in');
  const [code, setCode] = useState('');
  const [scans, setScans] = useState<readonly Scan[]>([]);
  const [settings, setSettings] = useSettings();
  const events = useGateEvents(view, settings.gate);
  const action = useAction();
  const field = useRef<HTMLInputElement>(null);
  const scanSequence = useRef({ started: 0, shown: 0 });
  useScannerField(field);

  const unreportedCount = view.reserve?.scans ?? 0;
  const allowsReentry = events.some(({ reentry }) => reentry);
  if (mode === 'out' && !allowsReentry) setMode('in');
  const gateField = settings.gate === null ? {} : { gate: settings.gate };

  const submit = (event: FormEvent) => {
    event.preventDefault();
    setCode('');
    field.current?.focus();
    if (code.trim() !== '') void scan(code.trim());
  };
  /** Shows a scan's outcome. Outcomes are kept in scan order, so that a slow "Checked in" can't hide the next guest's refusal. */
  const showOutcome = async (ticketCode: string, outcome: Promise<Response | null>) => {
    const sequence = scanSequence.current;
    sequence.started += 1;
    const key = sequence.started;
    const response = await outcome;
    if (response === null) return;
    sequence.shown = Math.max(sequence.shown, key);
    const tone = verdictTone(response);
    if (tone !== 'wait' && key === sequence.shown) playSound(SOUNDS[tone]);
    setScans((old) =>
      [{ key, at: siteTime(), code: ticketCode, response }, ...old].sort((a, b) => b.key - a.key).slice(0, HISTORY_LENGTH + 1),
    );
  };
  const scan = async (ticketCode: string) => {
    if (mode === 'verify') action.detach();
    const ticket = { code: ticketCode, ...gateField };
    await showOutcome(ticketCode, mode === 'verify' ? send({ op: mode, ...ticket }) : action.run({ op: 'admit', action: mode, ...ticket }));
  };
  useScan((ticketCode) => void scan(ticketCode));
  const [lastScan, ...earlierScans] = scans;
  /** Undoes a scan. A check-out is undone by checking in again. */
  const undo = async ({ code: ticketCode, response }: Scan) => {
    const wasCheckOut = response.ok && response.op === 'admit' && response.action === 'out';
    const request: AdmitRequest = { op: 'admit', action: wasCheckOut ? 'in' : 'undo', code: ticketCode, ...gateField };
    const runAsClerkOrManager = async () => {
      const firstResponse = await action.run(request);
      return firstResponse?.ok === false && firstResponse.reason === 'too_late' ? action.run({ ...request, manager: true }) : firstResponse;
    };
    await showOutcome(ticketCode, runAsClerkOrManager());
  };

  return (
    <div className="page gate">
      <form className="gate-form" onSubmit={submit}>
        <label className="field gate-code">
          <span>{messages.gate.code}</span>
          <span className="search-box">
            <ScanLine aria-hidden="true" />
            <input
              ref={field}
              type="text"
              autoComplete="off"
              spellCheck={false}
              maxLength={CODE_LENGTH_MAX}
              value={code}
              onChange={(change) => setCode(change.target.value)}
            />
          </span>
        </label>
        <Button type="submit" kind="primary" disabled={code.trim() === ''}>
          {messages.gate.check}
        </Button>
        <SegmentedControl
          label={messages.gate.mode}
          value={mode}
          options={MODES.filter((value) => value !== 'out' || allowsReentry).map((value) => ({ value, label: messages.gate.modes[value] }))}
          onChange={(next) => {
            setMode(next);
            field.current?.focus();
          }}
        />
      </form>
      <GateEvents view={view} events={events} gate={settings.gate} onGate={(next) => setSettings({ gate: next })} />
      <div className="gate-columns">
        <section className="gate-last" aria-live="assertive" aria-label={messages.gate.last}>
          {action.busy ? (
            <Verdict tone="wait" title={messages.actions.checking} text={messages.result.sellingHint} />
          ) : lastScan === undefined ? (
            <Verdict tone="wait" title={messages.gate.ready} text={messages.gate.readyText} />
          ) : (
            <ResponseVerdict response={lastScan.response} view={view} hasEvents={events.length > 0} />
          )}
        </section>
        <ScrollRegion className="gate-earlier" aria-label={messages.gate.earlier}>
          <div className="gate-actions">
            <UndoButton scan={lastScan} view={view} busy={action.busy} onUndo={(undone) => void undo(undone)} />
            <Conflicts view={view} />
          </div>
          <DelayedScans />
          <h3>
            {messages.gate.earlier}
            {unreportedCount > 0 && <span className="gate-unreported"> · {messages.reserve.scansToReport(unreportedCount)}</span>}
          </h3>
          {earlierScans.length === 0 && <p className="empty">{messages.gate.earlierNone}</p>}
          <ul>
            {earlierScans.map(({ key, at, response }) => (
              <li key={key} className={`gate-row gate-row-${verdictTone(response)}`}>
                <span>
                  {verdictTitle(response)}
                  {'number' in response && ` · ${messages.result.numbers(String(response.number))}`}
                </span>
                <span className="gate-time">{formatTime(new Date(at), view.site.timeZone)}</span>
              </li>
            ))}
          </ul>
        </ScrollRegion>
      </div>
      {action.approval}
    </div>
  );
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
  const close = () => setScanToConfirm(null);
  return (
    <>
      <Button
        icon={Undo2}
        disabled={busy || scan === undefined || !isUndoable(scan.response)}
        onClick={() => scan && (checkIn === undefined ? onUndo(scan) : setScanToConfirm(scan))}
      >
        {checkIn === undefined ? messages.gate.undo : messages.gate.undoEarlier}
      </Button>
      {checkIn !== undefined && scanToConfirm === scan && (
        <Dialog title={messages.gate.undoEarlier} onClose={close}>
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

/** A button that opens the list of tickets that an offline gate admitted in error, if there are any. */
function Conflicts({ view }: { view: KioskView }) {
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
          {conflicts.map((text) => (
            <p key={text} className="gate-row gate-row-warn">
              {text}
            </p>
          ))}
          <DialogActions close={messages.common.close} />
        </Dialog>
      )}
    </>
  );
}

/** Lists the scans that were still unanswered when the next guest was scanned. */
function DelayedScans() {
  const scans = useUnwatchedActions().flatMap(({ command, response }) => (command.op === 'admit' ? [{ command, response }] : []));
  if (scans.length === 0) return null;
  return (
    <>
      <h3>{messages.gate.delayed}</h3>
      <ul data-testid="delayed-scans">
        {scans.map(({ command: { requestId, number }, response }) => (
          <li key={requestId} className={`gate-row gate-row-${response === null ? 'warn' : verdictTone(response)}`}>
            <span>
              {response === null ? messages.actions.checking : verdictTitle(response)} · {messages.result.numbers(String(number))}
              {response?.ok && response.op === 'admit' && response.check !== null && ` · ${messages.gate.checkId(response.check)}`}
            </span>
            {response !== null && <Button onClick={ignoreDoubleTap(() => void acknowledge(requestId))}>{messages.common.ok}</Button>}
          </li>
        ))}
      </ul>
    </>
  );
}
