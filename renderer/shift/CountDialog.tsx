import { type FormEvent, type KeyboardEvent, useRef, useState } from 'react';
import type { KioskView } from '../../shared/api/service';
import type { BlindShiftReport, ShiftView } from '../../shared/domain/shifts';
import { OfflineDialog } from '../features/OfflineDialog';
import { isOffline, mightBeOffline } from '../features/offline';
import { useAction } from '../features/useAction';
import { appendDigit, dropLastDigit, NumberField } from '../input/AmountPad';
import { Keypad } from '../input/Keypad';
import { isRepeatedTap } from '../input/touch';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { Dialog } from '../ui/Dialog';
import { useEffect } from '../ui/effects';
import { ErrorLine } from '../ui/errors';
import { formatMoney } from '../ui/format';
import { countedCents, denominations } from './cash';
import { shiftOpenedText } from './ShiftReport';

interface CountDialogProps {
  readonly shift: ShiftView | BlindShiftReport;
  readonly isOtherClerk: boolean;
  readonly view: KioskView;
  readonly onClose: () => void;
}

/**
 * Lets the clerk count the drawer by notes and coins, and then closes the shift. The expected amount is hidden, and the clerk is asked to
 * count again if the counted amount differs. A clerk who may not see the expected amount is always asked, as the question would betray it.
 */
export function CountDialog({ shift, isOtherClerk, view, onClose }: CountDialogProps) {
  const { currency } = view.site;
  const faceValues = denominations(currency);
  const [counts, setCounts] = useState<readonly number[] | null>(null);
  const [hasMismatch, setMismatch] = useState(false);
  const totalCents = countedCents(faceValues, counts ?? []);
  const { run, busy, error, dialog } = useAction(onClose);
  const alreadyClosed = shift.closed !== null && !busy;
  const isDisabled = busy || alreadyClosed || counts === null;
  const closeShift = async () => {
    const response = await run({ op: 'shift', action: { kind: 'close', counted: totalCents, shift: shift.shift } });
    if (response?.ok) onClose();
  };
  const submit = (event: FormEvent) => {
    event.preventDefault();
    if (isDisabled) return;
    if (hasMismatch) setMismatch(false);
    else if (totalCents === shift.expected) void closeShift();
    else setMismatch(true);
  };
  const texts = messages.shift.count;
  const differsText = mightBeOffline(view, shift.kiosk) ? messages.reserve.countUncertain(shift.kiosk) : texts.differs;
  const mismatchText = shift.expected === null ? texts.confirm : differsText;
  if (isOffline(view) && counts === null) return <OfflineDialog title={texts.title} onClose={onClose} />;
  return (
    <Dialog title={isOtherClerk ? messages.shift.closeFor(shift.shift) : texts.title} onClose={onClose}>
      {alreadyClosed || hasMismatch ? (
        <p className="count-text dialog-warning" role="status">
          {alreadyClosed ? texts.over : mismatchText}
        </p>
      ) : (
        <p className="count-text">
          {isOtherClerk && `${shiftOpenedText(shift, view)} `}
          {texts.text}
        </p>
      )}
      <form className="form" id="count" onSubmit={submit}>
        <CashCount
          faceValues={faceValues}
          currency={currency}
          counts={counts ?? []}
          onCounts={(next) => {
            setCounts(next);
            setMismatch(false);
          }}
        />
        <ErrorLine error={error} />
      </form>
      <div className="dialog-actions">
        <p className="count-total numeric">
          {messages.shift.counted} <strong>{formatMoney(totalCents, currency)}</strong>
        </p>
        {hasMismatch && (
          <Button kind="danger" disabled={isDisabled} onClick={() => void closeShift()}>
            {texts.closeWith(formatMoney(totalCents, currency))}
          </Button>
        )}
        <Button onClick={onClose}>{messages.common.cancel}</Button>
        <Button
          type="submit"
          form="count"
          kind="primary"
          onClick={(click) => hasMismatch && isRepeatedTap(click) && click.preventDefault()}
          disabled={isDisabled}
        >
          {hasMismatch ? texts.again : texts.done}
        </Button>
      </div>
      {dialog}
    </Dialog>
  );
}

interface CashCountProps {
  readonly faceValues: readonly number[];
  readonly currency: string;
  readonly counts: readonly number[];
  readonly onCounts: (counts: readonly number[] | null) => void;
}

/** A count field for each note and coin, plus one for any other amount. The keypad types into the active field. */
function CashCount({ faceValues, currency, counts, onCounts }: CashCountProps) {
  const [activeCell, setActiveCell] = useState(0);
  const cells = useRef<HTMLDivElement>(null);
  const focus = (index: number) => cells.current?.querySelectorAll<HTMLElement>('[role=spinbutton]')[index]?.focus();
  useEffect(() => {
    cells.current?.querySelector<HTMLElement>('[role=spinbutton]')?.focus();
  }, []);
  const setCount = (index: number, count: number, restored = false) => {
    const next = [...faceValues, 0].map((_, cell) => (cell === index ? count : (counts[cell] ?? 0)));
    onCounts(restored && next.every((n) => n === 0) ? null : next);
  };
  const onKey = (index: number) => (event: KeyboardEvent<HTMLElement>) => {
    if (event.key === 'ArrowDown' || event.key === 'ArrowRight') focus(index + 1);
    else if (event.key === 'ArrowUp' || event.key === 'ArrowLeft') focus(index - 1);
    else if (event.key === 'Enter') event.currentTarget.closest('form')?.requestSubmit();
    else return;
    event.preventDefault();
  };
  return (
    <div className="count">
      <div className="count-cells" ref={cells}>
        {[...faceValues, null].map((faceValue, index) => {
          const label = faceValue === null ? messages.shift.count.other : formatMoney(faceValue, currency);
          const n = counts[index] ?? 0;
          const value = faceValue === null ? formatMoney(n, currency) : `× ${n}`;
          return (
            <NumberField
              key={label}
              label={label}
              value={n}
              text={value}
              className={`count-cell control flex-row numeric ${index === activeCell ? 'count-chosen' : ''}`}
              onValue={(count, restored) => setCount(index, count, restored)}
              onKey={onKey(index)}
              onFocus={() => setActiveCell(index)}
            >
              <span>{label}</span>
              <strong>{value}</strong>
            </NumberField>
          );
        })}
      </div>
      <Keypad
        onDigit={(digit) => setCount(activeCell, appendDigit(counts[activeCell] ?? 0, digit))}
        onErase={() => setCount(activeCell, dropLastDigit(counts[activeCell] ?? 0))}
        corner={{ label: messages.shift.count.next, onPress: () => focus((activeCell + 1) % (faceValues.length + 1)) }}
      />
    </div>
  );
}
