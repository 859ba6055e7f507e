import type { KioskView } from '../../shared/api/service';
import type { ClockRequest } from '../../shared/commands/site/clock';
import { send } from '../api/call';
import { useNow } from '../api/clock';
import { ignoreDoubleTap } from '../input/touch';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { formatFullDate } from '../ui/format';
import { Verdict } from './Verdict';

const CLOCK_INTERVAL_MS = 10_000;

/** Reports whether the gate can't decide an entry now. */
export function mustWait({ isLogOutdated, clockJumpMs }: KioskView): boolean {
  return isLogOutdated || clockJumpMs !== null;
}

/** Says why the gate can't decide an entry: it loads the log, or it has to be told the date. `onAnswer` is called when the clerk has told it. */
export function GateWait({ view, onAnswer }: { readonly view: KioskView; readonly onAnswer: () => void }) {
  const { isLogOutdated, clockJumpMs, notSellingCause: cause, site } = view;
  const texts = messages.gate.wait;
  const now = useNow(CLOCK_INTERVAL_MS);
  if (isLogOutdated || clockJumpMs === null)
    return (
      <Verdict tone="warn" title={texts.title}>
        <p>{texts.loading}</p>
        {cause?.kind === 'fetching' && <p aria-live="off">{texts.percent(Math.floor((100 * cause.have) / cause.of))}</p>}
      </Verdict>
    );
  const renderChoice = (right: ClockRequest['right'], time: number) => (
    <Button onClick={ignoreDoubleTap(() => void send({ op: 'clock', right }).then(onAnswer))}>
      {formatFullDate(new Date(time).toISOString(), site.timeZone)}
    </Button>
  );
  return (
    <Verdict tone="warn" title={texts.whichDay}>
      <p>{texts.clockJumped}</p>
      {renderChoice('machine', now + clockJumpMs)}
      {renderChoice('site', now)}
    </Verdict>
  );
}
