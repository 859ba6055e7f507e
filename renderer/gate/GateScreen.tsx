import { ScanLine, Search, X } from 'lucide-react';
import type { SyntheticEvent } from 'react';
import type { KioskView } from '../../shared/api/service';
import { CODE_LENGTH_MAX } from '../../shared/constants';
import { routeQuery, useQuery } from '../api/queries';
import { ALL, EventFilter } from '../input/filters';
import { ignoreDoubleTap } from '../input/touch';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { HidesLabels, SearchBox, SegmentedControl, toOptions } from '../ui/fields';
import { capitalize } from '../ui/format';
import { ScrollRegion } from '../ui/layout';
import { listChoosableEvents } from './chosenEvent';
import { DemoCode } from './DemoCode';
import { GateActions } from './GateActions';
import { GateEvents } from './GateEvents';
import { GateWait, mustWait } from './GateWait';
import { ManualEntry, nameManualEntry, parseTicketNumber } from './ManualEntry';
import { DelayedScans, RecentScans } from './ScanLists';
import { type Gate, useGate } from './useGate';
import { findTicket, isWait, ResponseVerdict, Verdict } from './Verdict';

/** The Gate screen. It admits one person per ticket and shows the result in large type, including when and where a ticket was used. */
export function GateScreen({ view }: { view: KioskView }) {
  const gate = useGate(view);
  const { isManual, text, mode, chosenEvent, events, recentScans, choose, action } = gate;
  return (
    <div className="page gate">
      <GateForm view={view} gate={gate} />
      {isManual ? (
        <ManualEntry text={text} mode={mode} gateEventId={chosenEvent} view={view} onChoose={choose} />
      ) : (
        <div className="gate-columns">
          <section className="gate-last" aria-live="assertive" aria-label={messages.gate.last}>
            <LastResult view={view} gate={gate} />
          </section>
          <div className="gate-side">
            <GateEvents view={view} events={events} />
            <ScrollRegion className="gate-earlier stack-wide scroll">
              <GateActions view={view} gate={gate} />
              <DelayedScans view={view} />
              <RecentScans scans={recentScans} view={view} events={events} />
            </ScrollRegion>
          </div>
        </div>
      )}
      {action.approval}
    </div>
  );
}

interface PartProps {
  readonly view: KioskView;
  readonly gate: Gate;
}

/** One row with the field for a code, a number or a name, and the gate's settings. */
function GateForm({ view, gate }: PartProps) {
  const { field, text, editText, isManual, resetInput, enterTyped, mayType, mode, modes, setMode, chosenEvent, chooseEvent } = gate;
  const label = isManual ? nameManualEntry(mode) : messages.gate.code;
  const submit = (event: SyntheticEvent) => {
    event.preventDefault();
    void enterTyped({ code: text });
  };
  return (
    <form className="gate-form cluster" onSubmit={submit}>
      <SearchBox
        className="gate-code"
        aria-label={label}
        placeholder={label}
        ref={field}
        icon={isManual ? Search : ScanLine}
        data-keys="mixed"
        maxLength={CODE_LENGTH_MAX}
        value={text}
        onValue={editText}
        onKeyDown={(keyEvent) => {
          if (keyEvent.key === 'Escape') resetInput(null);
          // Scanner detection misses a scanner that types as slowly as a person, so treat a Tab after a code as Enter.
          if (keyEvent.key === 'Tab' && text.trim() !== '' && parseTicketNumber(text) === null) submit(keyEvent);
        }}
      />
      {/* The on-screen keyboard's Enter presses this. */}
      <button type="submit" hidden />
      {isManual ? (
        // As another element, it does not inherit the tap that opens the keyboard.
        <Button key="cancel" icon={X} onClick={ignoreDoubleTap(() => resetInput(null))}>
          {messages.common.cancel}
        </Button>
      ) : text.trim() === '' ? (
        mayType && (
          <Button key="manual" data-opens-keyboard="always" onClick={ignoreDoubleTap(() => resetInput(gate.mistyped))}>
            {gate.mistyped ? messages.gate.correct : nameManualEntry(mode)}
          </Button>
        )
      ) : (
        <Button kind="primary" onClick={submit}>
          {messages.gate.submit}
        </Button>
      )}
      {!isManual && (
        <div className="gate-settings cluster">
          <HidesLabels.Provider value>
            <SegmentedControl
              label={messages.gate.mode}
              value={mode}
              options={toOptions(modes, messages.gate.modes)}
              onChange={(next) => {
                setMode(next);
                field.current?.focus();
              }}
            />
          </HidesLabels.Provider>
          <EventFilter
            label={messages.gate.events}
            all={messages.gate.current}
            value={chosenEvent ?? ALL}
            events={listChoosableEvents(view)}
            timeZone={view.site.timeZone}
            onChange={(event) => chooseEvent(event === ALL ? null : event)}
          />
        </div>
      )}
    </form>
  );
}

/** Shows the verdict on the last scan, or else what the gate is waiting for. */
function LastResult({ view, gate }: PartProps) {
  const { result, events, resetInput, undo } = gate;
  const shownTicket = result && findTicket(result.response);
  const { data: category } = useQuery({
    ...routeQuery('ticketCategory', { sale: shownTicket?.sale ?? '', event: shownTicket?.event ?? '', number: shownTicket?.number ?? 0 }),
    enabled: result?.response.ok === true && shownTicket?.sale !== undefined,
  });
  if (mustWait(view) && (result === undefined || isWait(result.response)))
    return <GateWait view={view} onAnswer={() => resetInput(null)} />;
  if (result !== undefined)
    return (
      <ResponseVerdict
        response={result.response}
        view={view}
        events={events}
        isEntry={result.isEntry}
        isRepeat={result.isRepeat}
        category={category ?? undefined}
        // It could be where Check in was tapped. Undo scan is there for that case, and asks first.
        onNoId={gate.wasTapped ? undefined : () => undo(result)}
      />
    );
  const cause = view.notSellingCause;
  if (view.isGateBarred && cause !== null)
    return (
      <Verdict tone="warn" title={messages.gate.stopped}>
        <p>{capitalize(messages.notSelling(cause, view.kiosk.id))}.</p>
      </Verdict>
    );
  const [idleTitle, idleText] = describeIdleState(gate);
  return (
    <Verdict tone="wait" title={idleTitle}>
      <p>{idleText}</p>
      <DemoCode view={view} hasEvents={gate.events.length > 0} />
    </Verdict>
  );
}

/** Returns the title and text to show while there is no scan result. */
function describeIdleState({ isReading, action, events, mayType }: Gate): [title: string, text: string] {
  if (isReading) return [messages.gate.reading, messages.gate.readingText];
  if (action.busy) return [messages.actions.checking, messages.result.sellingHint];
  if (events.length === 0) return [messages.gate.none, messages.gate.noneText];
  return [messages.gate.ready, mayType ? messages.gate.readyText : messages.gate.scanOnlyText];
}
