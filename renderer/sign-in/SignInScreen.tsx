import { CircleAlert, CircleX, KeyRound, Lock } from 'lucide-react';
import { type FormEvent, useState } from 'react';
import { findName } from '../../shared/api/orderText';
import type { KioskView } from '../../shared/api/service';
import type { SignInResult } from '../../shared/api/session';
import { DEMO_CLERK, SECOND_MS } from '../../shared/constants';
import { useCall } from '../api/queries';
import { playSound } from '../features/feedback/sound';
import { PIN_DIGITS_MIN, PinField } from '../input/PinField';
import { useIgnoredScan } from '../input/useScan';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { useEffect } from '../ui/effects';
import { ErrorLine, ErrorText, messageError } from '../ui/errors';
import { Initials } from '../ui/Initials';
import { List, ListRow } from '../ui/List';
import { StatusLine } from '../ui/layout';
import { ExitButton } from './ExitButton';
import { PinResetDialog } from './PinResetDialog';

type Failure = Extract<SignInResult, { ok: false }>;

/** Lets a clerk pick their name and enter their PIN. If the screen is locked, the clerk who locked it is preselected. */
export function SignInScreen({ view }: { view: KioskView }) {
  const { session, kiosk } = view;
  const activeClerks = session.clerks.filter((clerk) => clerk.active).toSorted((a, b) => a.name.localeCompare(b.name));
  const lockedClerk = session.state === 'locked' ? session.clerk : null;
  const [selectedId, setSelectedId] = useState<string | null>(
    lockedClerk?.id ?? session.endedByNewPin ?? (activeClerks.length === 1 ? activeClerks[0]!.id : null),
  );
  const [pin, setPin] = useState('');
  const { mutate, reset, data, error, isPending: busy } = useCall('signIn');
  const clerk = activeClerks.find(({ id }) => id === selectedId) ?? null;
  const [hasMissedScan, setMissedScan] = useState(false);
  const [isResetting, setResetting] = useState(false);
  useIgnoredScan(() => {
    playSound('wrongTicket');
    setMissedScan(true);
  });

  const select = (id: string) => {
    setSelectedId(id);
    setPin('');
    reset();
  };
  const endReset = () => {
    setResetting(false);
    // A new PIN need not wait for the back-off of the old one.
    reset();
  };
  const submit = (event: FormEvent) => {
    event.preventDefault();
    if (clerk === null || busy || pin.length < PIN_DIGITS_MIN) return;
    mutate({ clerk: clerk.id, pin }, { onSettled: () => setPin('') });
  };

  return (
    <div className="sign-in">
      <section className="sign-in-clerks stack">
        <h2>{lockedClerk === null ? messages.signIn.title : messages.signIn.locked}</h2>
        <p className="hint">
          {lockedClerk === null ? messages.signIn.hint(kiosk.name) : messages.signIn.lockedHint(lockedClerk.name)}
          {session.demo && ` ${messages.signIn.demo(DEMO_CLERK.pin)}`}
        </p>
        {session.endedByNewPin !== undefined && (
          <StatusLine tone="good" icon={KeyRound} text={messages.signIn.newPin(findName(session.clerks, session.endedByNewPin))} />
        )}
        {hasMissedScan && (
          <div className="sign-in-missed flex-row" role="alert">
            <CircleX aria-hidden="true" />
            <p>
              <strong>{messages.gate.notChecked}</strong> {messages.gate.signedOut}
            </p>
          </div>
        )}
        <List className="scroll">
          {activeClerks.map(({ id, name }) => (
            <ListRow
              key={id}
              lead={id === lockedClerk?.id ? <Lock /> : <Initials name={name} />}
              title={name}
              selected={id === selectedId}
              onOpen={() => select(id)}
            />
          ))}
        </List>
        <div className="sign-in-actions cluster">
          <Button icon={KeyRound} onClick={() => setResetting(true)}>
            {messages.pinReset.open}
          </Button>
          <ExitButton session={view.session} className="button" />
        </div>
      </section>
      <form className="card sign-in-pin stack-wide scroll" onSubmit={submit}>
        <fieldset disabled={clerk === null}>
          <PinField
            key={clerk?.id}
            label={clerk === null ? messages.signIn.choose : messages.signIn.pin(clerk.name)}
            pin={pin}
            onPinChange={setPin}
            disabled={busy}
            focused={clerk !== null}
          />
          <Button type="submit" kind="primary" className="button-large" disabled={busy || pin.length < PIN_DIGITS_MIN}>
            {busy ? messages.common.wait : lockedClerk?.id === selectedId ? messages.signIn.unlock : messages.signIn.enter}
          </Button>
          <FailureLine failure={data?.ok === false ? data : null} />
          <ErrorLine error={error} />
        </fieldset>
      </form>
      {isResetting && <PinResetDialog session={session} selectedId={selectedId} onClose={endReset} />}
    </div>
  );
}

function FailureLine({ failure }: { failure: Failure | null }) {
  const [countdown, setCountdown] = useState<{ readonly of: Failure; readonly seconds: number } | null>(null);
  useEffect(() => {
    if (failure?.waitMs === undefined) return undefined;
    const deadline = performance.now() + failure.waitMs;
    const tick = () => setCountdown({ of: failure, seconds: Math.ceil((deadline - performance.now()) / SECOND_MS) });
    const timer = setInterval(tick, SECOND_MS);
    return () => clearInterval(timer);
  }, [failure]);
  if (failure === null) return null;
  const secondsLeft = countdown?.of === failure ? countdown.seconds : Math.ceil((failure.waitMs ?? 0) / SECOND_MS);
  if (failure.waitMs !== undefined && secondsLeft <= 0)
    return (
      <p className="note" role="status" data-testid="sign-in-failure">
        {messages.signIn.waitIsOver}
      </p>
    );
  const text = failure.waitMs === undefined ? messages.signIn.failures[failure.reason] : messages.signIn.wait(secondsLeft);
  return (
    <StatusLine tone="bad" icon={CircleAlert} data-testid="sign-in-failure">
      <ErrorText error={{ ...messageError(failure.said), format: () => text }} />
    </StatusLine>
  );
}
