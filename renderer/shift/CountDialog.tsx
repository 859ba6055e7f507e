import { type FormEvent, type KeyboardEvent, useRef, useState } from 'react';
import type { KioskView } from '../../shared/api/service';
import type { ShiftView } from '../../shared/domain/shifts';
import { OfflineDialog } from '../features/OfflineDialog';
import { isOffline } from '../features/offline';
import { useAction } from '../features/useAction';
import { eraseCents, NumberField, typeCents } from '../input/AmountPad';
import { Keypad } from '../input/Keypad';
import { isRepeatedTap } from '../input/touch';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { Dialog } from '../ui/Dialog';
import { useEffect } from '../ui/effects';
import { ErrorLine } from '../ui/errors';
import { formatMoney } from '../ui/format';
import { countedCents, denominations } from './cash';
import { openedText } from './ShiftReport';

interface CountDialogProps {
  readonly shift: ShiftView;
  /** Whether the drawer belongs to another clerk. */
  readonly isOther: boolean;
  readonly view: KioskView;
  readonly onDone: () => void;
  readonly onClose: () => void;
}

/**
 * Counts the drawer by notes and coins, and closes its shift. The expected amount is hidden; if the count differs, the clerk is asked to
 * count again.
 */
export function CountDialog({ shift, isOther, view, onDone, onClose }: CountDialogProps) {
  const { currency } = view.site;
  const pieces = denominations(currency);
  /** Null until something was counted. */
  const [counts, setCounts] = useState<readonly number[] | null>(null);
  const [differs, setDiffers] = useState(false);
  const counted = countedCents(pieces, counts ?? []);
  const { run, busy, error, dialog } = useAction(onClose);
  const isOver = shift.closed !== null && !busy;
  const blocked = busy || isOver || counts === null;
  const close = async () => {
    const response = await run({ op: 'shift', action: { kind: 'close', counted, shift: shift.shift } });
    if (response?.ok) onDone();
  };
  const submit = (event: FormEvent) => {
    event.preventDefault();
    if (blocked) return;
    if (differs) setDiffers(false);
    else if (counted === shift.expected) void close();
    else setDiffers(true);
  };
  const texts = messages.shift.count;
  if (isOffline(view) && counts === null) return <OfflineDialog title={texts.title} onClose={onClose} />;
  return (
    <Dialog title={isOther ? messages.shift.closeFor(shift.shift) : texts.title} onClose={onClose}>
      {isOver || differs ? (
        <p className="count-text dialog-warning" role="status">
          {isOver ? texts.over : texts.differs}
        </p>
      ) : (
        <p className="count-text">
          {isOther && `${openedText(shift, view)} `}
          {texts.text}
        </p>
      )}
      <form className="form" id="count" onSubmit={submit}>
        <CashCount
          pieces={pieces}
          currency={currency}
          counts={counts ?? []}
          onCounts={(next) => {
            setCounts(next);
            setDiffers(false);
          }}
        />
        <ErrorLine error={error} />
      </form>
      <div className="dialog-actions">
        <p className="count-total numeric">
          {messages.shift.counted} <strong>{formatMoney(counted, currency)}</strong>
        </p>
        {differs && (
          <Button kind="danger" disabled={blocked} onClick={() => void close()}>
            {texts.closeWith(formatMoney(counted, currency))}
          </Button>
        )}
        <Button onClick={onClose}>{messages.common.cancel}</Button>
        <Button
          type="submit"
          form="count"
          kind="primary"
          onClick={(click) => differs && isRepeatedTap(click) && click.preventDefault()}
          disabled={blocked}
        >
          {differs ? texts.again : texts.done}
        </Button>
      </div>
      {dialog}
    </Dialog>
  );
}

interface CashCountProps {
  readonly pieces: readonly number[];
  readonly currency: string;
  readonly counts: readonly number[];
  readonly onCounts: (counts: readonly number[] | null) => void;
}

/** How many there are of each note and coin, and another amount. The keypad types into the chosen one. */
function CashCount({ pieces, currency, counts, onCounts }: CashCountProps) {
  const [chosen, setChosen] = useState(0);
  const cells = useRef<HTMLDivElement>(null);
  const focus = (index: number) => cells.current?.querySelectorAll<HTMLElement>('[role=spinbutton]')[index]?.focus();
  useEffect(() => {
    cells.current?.querySelector<HTMLElement>('[role=spinbutton]')?.focus();
  }, []);
  const change = (index: number, to: number, restored = false) => {
    const next = [...pieces, 0].map((_, place) => (place === index ? to : (counts[place] ?? 0)));
    onCounts(restored && next.every((n) => n === 0) ? null : next);
  };
  const onKey = (index: number) => (key: KeyboardEvent<HTMLElement>) => {
    if (key.key === 'ArrowDown' || key.key === 'ArrowRight') focus(index + 1);
    else if (key.key === 'ArrowUp' || key.key === 'ArrowLeft') focus(index - 1);
    else if (key.key === 'Enter') key.currentTarget.closest('form')?.requestSubmit();
    else return;
    key.preventDefault();
  };
  return (
    <div className="count">
      <div className="count-cells" ref={cells}>
        {[...pieces, null].map((piece, index) => {
          const label = piece === null ? messages.shift.count.other : formatMoney(piece, currency);
          const n = counts[index] ?? 0;
          const value = piece === null ? formatMoney(n, currency) : `× ${n}`;
          return (
            <NumberField
              key={label}
              label={label}
              value={n}
              text={value}
              className={`count-cell flex-row numeric ${index === chosen ? 'count-chosen' : ''}`}
              onValue={(to, restored) => change(index, to, restored)}
              onKey={onKey(index)}
              onFocus={() => setChosen(index)}
            >
              <span>{label}</span>
              <strong>{value}</strong>
            </NumberField>
          );
        })}
      </div>
      <Keypad
        onDigit={(digit) => change(chosen, typeCents(counts[chosen] ?? 0, digit))}
        onErase={() => change(chosen, eraseCents(counts[chosen] ?? 0))}
        corner={{ label: messages.shift.count.next, onPress: () => focus((chosen + 1) % (pieces.length + 1)) }}
      />
    </div>
  );
}
