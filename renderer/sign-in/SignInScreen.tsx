import { CircleAlert, CircleX, KeyRound, Lock } from 'lucide-react';
import { type FormEvent, useState } from 'react';
import { findName } from '../../shared/api/orderText';
import type { KioskView } from '../../shared/api/service';
import type { SignInResult } from '../../shared/api/session';
import { DEMO_CLERK, SECOND_MS } from '../../shared/constants';
import { useCall } from '../api/queries';
import { playSound } from '../features/feedback/sound';
import { FEW_CLERKS_MAX, searchClerks, sortClerks } from '../input/clerks';
import { PIN_DIGITS_MIN, PinField } from '../input/PinField';
import { useIgnoredScan } from '../input/useScan';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { useEffect } from '../ui/effects';
import { ErrorLine, ErrorText, messageError } from '../ui/errors';
import { SearchBox } from '../ui/fields';
import { Initials } from '../ui/Initials';
import { List, ListRow } from '../ui/List';
import { StatusLine } from '../ui/layout';
import { ExitButton } from './ExitButton';
import { PinResetDialog } from './PinResetDialog';

type Failure = Extract<SignInResult, { ok: false }>;

/** Lets a clerk pick their name and enter their PIN. If the screen is locked, the clerk who locked it is preselected. */
export function SignInScreen({ view }: { view: KioskView }) {
  const { session, kiosk } = view;
  const activeClerks = sortClerks(session.clerks, session.recentClerks).filter((clerk) => clerk.active);
  const [search, setSearch] = useState('');
  const matches = searchClerks(activeClerks, search);
  const lockedClerk = session.state === 'locked' ? session.clerk : null;
  const [selectedId, setSelectedId] = useState<string | null>(
    lockedClerk?.id ?? session.endedByNewPin ?? (activeClerks.length === 1 ? activeClerks[0]!.id : null),
  );
  // Each choice, even of the same name, moves the focus to the PIN. Otherwise it would be typed into the search, for all to see.
  const [choiceCount, setChoiceCount] = useState(0);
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
    setChoiceCount(choiceCount + 1);
    setPin('');
    reset();
  };
  const selectOnlyMatch = (event: FormEvent) => {
    event.preventDefault();
    if (matches.length === 1) select(matches[0]!.id);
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
        {(activeClerks.length > FEW_CLERKS_MAX || search !== '') && (
          <form onSubmit={selectOnlyMatch}>
            <SearchBox aria-label={messages.clerks.search} placeholder={messages.clerks.search} value={search} onValue={setSearch} />
          </form>
        )}
        {matches.length === 0 && <p role="status">{messages.events.noMatch}</p>}
        <List key={search} className="scroll">
          {matches.map(({ id, name }) => (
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
          <ExitButton className="button" />
        </div>
      </section>
      <form className="card sign-in-pin stack-wide scroll" onSubmit={submit}>
        <fieldset disabled={clerk === null}>
          <PinField
            key={choiceCount}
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
