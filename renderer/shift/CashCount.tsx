import { type KeyboardEvent, type ReactNode, useRef, useState } from 'react';
import { findDenominations } from '../features/cash/denominations';
import { createAmountKey, NumberField, TypedAmount } from '../input/AmountPad';
import { applyAmountKey, parseTypedAmount } from '../input/amount';
import { Keypad } from '../input/Keypad';
import { messages } from '../messages';
import { useEffect } from '../ui/effects';
import { formatExampleAmount, formatMoney } from '../ui/format';
import { Section } from '../ui/layout';

/** The text typed into each field of the cash count, keyed by the face value of the note or coin in cents. */
export type CashCounts = Readonly<Record<number, string>>;

/** The key in `CashCounts` for the "other" field, which takes an amount of money rather than a number of notes or coins. */
const OTHER_AMOUNT = 0;
const PIECE_COUNT_PATTERN = /^\d{0,4}$/;

/** Returns the counted total in cents. Returns null if nothing has been typed, or if the "other" field holds an invalid amount. */
export function sumCounts(counts: CashCounts, currency: string): number | null {
  const other = parseTypedAmount(counts[OTHER_AMOUNT] ?? '', currency);
  if (other === null || Object.values(counts).every((typed) => typed === '')) return null;
  return Object.entries(counts).reduce((sum, [faceValue, typed]) => sum + (Number(faceValue) * Number(typed) || 0), other);
}

interface CashCountProps {
  readonly currency: string;
  readonly counts: CashCounts;
  readonly onCountsChange: (counts: CashCounts) => void;
}

/** A form for counting cash. It has a field for each note and coin, a field for any other amount, and a keypad. */
export function CashCount({ currency, counts, onCountsChange }: CashCountProps) {
  const texts = messages.shift.count;
  const { notes = [], coins = [] } = findDenominations(currency) ?? {};
  const faceValues = [...notes, ...coins, OTHER_AMOUNT];
  const [active, setActive] = useState(faceValues[0]!);
  const root = useRef<HTMLDivElement>(null);
  const moveFocus = (step: number) =>
    root.current?.querySelectorAll<HTMLElement>('[role=spinbutton]')[faceValues.indexOf(active) + step]?.focus();
  useEffect(() => {
    root.current?.querySelector<HTMLElement>('[role=spinbutton]')?.focus();
  }, []);
  const setTyped = (faceValue: number, typed: string) => {
    if (faceValue === OTHER_AMOUNT || PIECE_COUNT_PATTERN.test(typed)) onCountsChange({ ...counts, [faceValue]: typed });
  };
  const press = (key: string) => setTyped(active, applyAmountKey(counts[active] ?? '', key)!);
  const onKey = (event: KeyboardEvent<HTMLElement>) => {
    if (event.key === 'ArrowDown' || event.key === 'ArrowRight') moveFocus(1);
    else if (event.key === 'ArrowUp' || event.key === 'ArrowLeft') moveFocus(-1);
    else if (event.key === 'Enter') event.currentTarget.closest('form')?.requestSubmit();
    else return;
    event.preventDefault();
  };
  const countPieces = (faceValue: number) => Number(counts[faceValue] ?? 0);
  const renderField = (faceValue: number, label: string, value: number, valueText: string, children: ReactNode) => (
    <NumberField
      key={faceValue}
      label={label}
      typed={counts[faceValue] ?? ''}
      value={value}
      valueText={valueText}
      className={`count-cell control numeric ${faceValue === OTHER_AMOUNT ? 'count-other' : ''} ${faceValue === active ? 'selected' : ''}`}
      onTyped={(typed) => setTyped(faceValue, typed)}
      onKey={onKey}
      onFocus={() => setActive(faceValue)}
    >
      {children}
    </NumberField>
  );
  const renderPieces = (faceValue: number) => {
    const n = countPieces(faceValue);
    return renderField(
      faceValue,
      formatMoney(faceValue, currency),
      n,
      `× ${n}`,
      <>
        <span className="count-face">{formatMoney(faceValue, currency, true)}</span>
        <span className={n > 0 ? 'count-entry' : 'count-entry quiet'}>{`×\u00a0${n}`}</span>
        {n > 0 && <span className="count-amount note">{formatMoney(faceValue * n, currency, true)}</span>}
      </>,
    );
  };
  const sumPieces = (group: readonly number[]) => group.reduce((sum, faceValue) => sum + faceValue * countPieces(faceValue), 0);
  const otherLabel = notes.length > 0 ? texts.other : messages.shift.steps.in.amount;
  const otherTyped = counts[OTHER_AMOUNT] ?? '';
  const otherCents = parseTypedAmount(otherTyped, currency);
  return (
    <div className="count" ref={root}>
      <div className="stack">
        {notes.length > 0 &&
          (['notes', 'coins'] as const).map((group) => (
            <Section key={group} title={texts[group]} note={formatMoney(sumPieces({ notes, coins }[group]), currency)}>
              <div className="count-group">{{ notes, coins }[group].map(renderPieces)}</div>
            </Section>
          ))}
        {renderField(
          OTHER_AMOUNT,
          otherLabel,
          otherCents ?? 0,
          otherCents === null ? otherTyped : formatMoney(otherCents, currency),
          <>
            <span className="count-face">
              {otherLabel}
              {notes.length > 0 && <span className="quiet">{texts.otherHint}</span>}
            </span>
            <span className="count-entry flex-row">
              <TypedAmount typed={otherTyped} currency={currency} />
            </span>
          </>,
        )}
      </div>
      <div className="count-pad">
        <p className="count-total flex-column numeric">
          <span className="label">{messages.shift.counted}</span>{' '}
          <strong>{otherCents === null ? '–' : formatMoney(sumCounts(counts, currency) ?? 0, currency)}</strong>
          <span className="note">
            {active === OTHER_AMOUNT
              ? texts.typeAmount(formatExampleAmount(currency))
              : `${countPieces(active)} × ${formatMoney(active, currency, true)} = ${formatMoney(active * countPieces(active), currency)}`}
          </span>
        </p>
        <Keypad
          onDigit={(digit) => press(String(digit))}
          onErase={() => press('Backspace')}
          cornerKey={
            active === OTHER_AMOUNT ? createAmountKey(currency, press) : { label: messages.common.next, onPress: () => moveFocus(1) }
          }
        />
      </div>
    </div>
  );
}
