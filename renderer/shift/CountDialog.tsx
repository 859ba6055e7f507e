import { type FormEvent, useState } from 'react';
import { describeCount } from '../../shared/api/commandText';
import type { KioskView } from '../../shared/api/service';
import type { BlindShiftReport, ShiftReport } from '../../shared/domain/money/shifts';
import { notify } from '../api/call';
import { OnlineDialog } from '../features/actions/OnlineDialog';
import { useAction } from '../features/actions/useAction';
import { toast } from '../features/feedback/Toast';
import { isOffline, mightBeOffline } from '../features/stock/offline';
import { isRepeatedTap } from '../input/touch';
import { messages, region } from '../messages';
import { Button } from '../ui/Button';
import { ErrorLine } from '../ui/errors';
import { formatMoney } from '../ui/format';
import { useOnChange } from '../ui/Kept';
import { CashCount, type CashCounts, sumCounts } from './CashCount';
import { CheckDialog, useTicks } from './CheckDialog';
import { formatKiosk } from './ShiftList';

interface CountDialogProps {
  readonly shift: ShiftReport | BlindShiftReport;
  readonly view: KioskView;
  /** If true, a new shift is opened at once, with the counted cash. */
  readonly isTakeover: boolean;
  readonly onClose: () => void;
}

/** Returns the request that closes the shift with the counted cents and the ticked checks, and the one that follows it in a takeover. */
export function toCountRequests(shift: number, counted: number, checks?: readonly string[]) {
  const close = { op: 'shift', action: { kind: 'close', counted, shift, ...(checks && { checks }) } } as const;
  return { close, open: { op: 'shift', action: { kind: 'open', float: counted } } as const };
}

/**
 * Lets the clerk tick off the checks and count the cash, and then closes the shift. The expected amount is not shown. If the count differs,
 * the clerk is asked to recount or confirm. Clerks who may not see the expected amount are asked to confirm every count, so that the prompt
 * does not reveal whether the count matches.
 */
export function CountDialog({ shift, view, isTakeover, onClose }: CountDialogProps) {
  const { currency } = view.site;
  const [counts, setCounts] = useState<CashCounts>({});
  const [isConfirming, setConfirming] = useState(false);
  const ticks = useTicks(shift.checks);
  const totalCents = sumCounts(counts, currency);
  const { run, busy, error, dialog } = useAction(onClose);
  const [opensDrawer] = useState(shift.kiosk === view.kiosk.id && shift.closed === null && !isOffline(view));
  useOnChange(opensDrawer, () => opensDrawer && notify('openDrawer'));
  const alreadyClosed = shift.closed !== null && !busy;
  const isDisabled = busy || alreadyClosed || totalCents === null;
  const closeShift = async () => {
    if (totalCents === null) return;
    const { close, open } = toCountRequests(shift.shift, totalCents, ticks.ticked);
    const response = await run(close);
    if (!response?.ok) return;
    // If the new shift is refused, the screen offers to open one.
    if (isTakeover) await run(open);
    onClose();
    if (!isTakeover || response.closed === undefined) return;
    const isOff = response.closed.difference !== 0;
    toast(<span className={isOff ? 'text-warn' : ''}>{describeCount(response.closed, { currency, region, messages })}</span>, {
      stays: isOff,
    });
  };
  const submit = (event: FormEvent) => {
    event.preventDefault();
    if (isDisabled) return;
    if (isConfirming) setConfirming(false);
    else if (totalCents - ticks.missingCents === shift.expected) void closeShift();
    else setConfirming(true);
  };
  const texts = messages.shift.count;
  const differsText = mightBeOffline(view, shift.kiosk) ? messages.reserve.countUncertain(shift.kiosk) : texts.differs;
  const question = shift.expected === null ? texts.confirm : differsText;
  const missingText = ticks.missingCents > 0 ? `${messages.checks.missingChecks}: ${formatMoney(ticks.missingCents, currency)}. ` : '';
  const action = messages.shift[isTakeover ? 'takeOver' : 'close'];
  const title = `${action}: ${messages.shift.owner(formatKiosk({ shift, view }), shift.shift)}`;
  if (ticks.isAsking && shift.closed === null && !busy)
    return <CheckDialog ticks={ticks} title={title} currency={currency} onClose={onClose} />;
  return (
    <OnlineDialog className="count-dialog" hasEntries={ticks.ticked !== undefined} title={title} onClose={onClose}>
      {alreadyClosed || isConfirming ? (
        <p className="count-text dialog-warning" role="status">
          {alreadyClosed ? texts.alreadyClosed : `${missingText}${question}`}
        </p>
      ) : (
        <p className="count-text">{texts.text}</p>
      )}
      <form className="form" id="count" onSubmit={submit}>
        <CashCount
          currency={currency}
          counts={counts}
          onCountsChange={(next) => {
            setCounts(next);
            setConfirming(false);
          }}
        />
        <ErrorLine error={error} />
      </form>
      <div className="dialog-actions">
        <Button onClick={onClose}>{messages.common.cancel}</Button>
        {ticks.ticked && !isConfirming && (
          <Button disabled={busy || alreadyClosed} onClick={ticks.askAgain}>
            {messages.checks.ticked(ticks.ticked.length, shift.checks.length)}
          </Button>
        )}
        {isConfirming && totalCents !== null && (
          <Button kind="danger" disabled={isDisabled} onClick={() => void closeShift()}>
            {texts.closeWith(formatMoney(totalCents, currency))}
          </Button>
        )}
        <Button
          type="submit"
          form="count"
          kind="primary"
          onClick={(click) => isConfirming && isRepeatedTap(click) && click.preventDefault()}
          disabled={isDisabled}
        >
          {isConfirming ? texts.again : isTakeover ? texts.takeOver : texts.done}
        </Button>
      </div>
      {dialog}
    </OnlineDialog>
  );
}
