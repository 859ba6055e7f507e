import { Banknote, CreditCard, Keyboard } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { roundToCoins } from '../../shared/domain/money/money';
import { findLargestBanknote } from '../features/cash/denominations';
import { AmountPad } from '../input/AmountPad';
import { ignoreDoubleTap, ignoreSlidButtons } from '../input/touch';
import { messages } from '../messages';
import { Button, ToggleButton } from '../ui/Button';
import { Dialog, DialogActions, DialogForm } from '../ui/Dialog';
import { formatMoney } from '../ui/format';
import { memo } from '../ui/select';
import { ButtonGroup } from './ButtonGroup';
import { FittedText } from './FittedText';
import { cashPart, suggestCashAmounts, type Tender } from './tender';

/** How many banknote buttons fit between the "Exact" and "Other amount" buttons, depending on the length of the longest label. */
const BANKNOTE_LAYOUTS = [
  { maxLabelLength: 6, buttonCount: 3 },
  { maxLabelLength: 8, buttonCount: 2 },
] as const;

const ICONS = { cash: <Banknote />, card: <CreditCard />, keypad: <Keyboard /> };

/** So many letters of a reference fit into the two lines of its button. */
const REFERENCE_LETTERS_SHOWN = 24;

function shorten(reference: string): string {
  const letters = [...reference];
  return letters.length <= REFERENCE_LETTERS_SHOWN ? reference : `${letters.slice(0, REFERENCE_LETTERS_SHOWN).join('')}…`;
}

interface PaymentPanelProps {
  readonly tender: Tender;
  readonly total: number;
  readonly currency: string;
  readonly onTenderChange: (tender: Tender) => void;
  /** Opens the `CashDialog`. */
  readonly onKeypad: () => void;
  /** Asks for the reference of a check or an invoice. */
  readonly onOther: () => void;
}

/**
 * Lets the clerk choose the payment method and enter the cash received. Cards are charged on a separate terminal, and only recorded here.
 */
export const PaymentPanel = memo(({ tender, total, currency, onTenderChange, onKeypad, onOther }: PaymentPanelProps) => {
  const cashCents = cashPart(tender, total);
  return (
    <div className="payment stack" onClickCapture={ignoreSlidButtons}>
      <fieldset className="payment-kinds strip" disabled={total === 0}>
        <legend className="visually-hidden">{messages.sales.payment}</legend>
        <ToggleButton
          className="payment-kind"
          pressed={tender.kind === 'cash'}
          onClick={() => onTenderChange({ kind: 'cash', given: null })}
        >
          {ICONS.cash}
          {messages.payment.kinds.cash}
        </ToggleButton>
        <ToggleButton className="payment-kind" pressed={tender.kind === 'card'} onClick={() => onTenderChange({ kind: 'card', cash: 0 })}>
          {ICONS.card}
          {messages.payment.kinds.card}
        </ToggleButton>
        <ToggleButton className="payment-kind payment-referenced" pressed={'reference' in tender} onClick={onOther}>
          {messages.checks.other}
        </ToggleButton>
      </fieldset>
      {'reference' in tender && (
        <ToggleButton className="payment-reference" disabled={total === 0} pressed onClick={onOther}>
          <span>{messages.checks.named[tender.kind](shorten(tender.reference))}</span>
        </ToggleButton>
      )}
      {tender.kind === 'cash' && (
        <CashButtons given={tender.given} total={total} currency={currency} onTenderChange={onTenderChange} onKeypad={onKeypad} />
      )}
      {tender.kind === 'card' && (
        <ButtonGroup className="payment-notes payment-parts" label={messages.payment.partInCash}>
          <ToggleButton disabled={total === 0} pressed={cashCents === 0} onClick={() => onTenderChange({ kind: 'card', cash: 0 })}>
            {messages.payment.allByCard}
          </ToggleButton>
          <ToggleButton disabled={total === 0} pressed={cashCents > 0} onClick={onKeypad}>
            {cashCents > 0 ? messages.payment.inCash(formatMoney(cashCents, currency)) : messages.payment.partInCash}
          </ToggleButton>
        </ButtonGroup>
      )}
    </div>
  );
});

interface CashButtonsProps extends Omit<PaymentPanelProps, 'tender' | 'onOther'> {
  /** The cash received in cents, null for the exact amount, or undefined if the clerk has yet to choose. */
  readonly given: number | null | undefined;
  readonly isBusy?: boolean;
}

/** The buttons for the cash received: the exact amount, likely banknotes, and a keypad. */
export function CashButtons({ given: givenCents, total, currency, isBusy = false, onTenderChange, onKeypad }: CashButtonsProps) {
  const disabled = isBusy || total === 0;
  const due = roundToCoins(total, currency);
  // For an empty cart, suggest the smallest banknotes, so that the row of buttons has no gaps.
  const suggestions = suggestCashAmounts(Math.max(due, 1), currency, BANKNOTE_LAYOUTS[0].buttonCount);
  const labelLength = Math.max(...suggestions.map((note) => formatMoney(note, currency, true).length));
  const buttonCount = BANKNOTE_LAYOUTS.find((layout) => labelLength <= layout.maxLabelLength)?.buttonCount ?? 1;
  const cashAmounts = suggestions.slice(0, buttonCount);
  const isCustomAmount = typeof givenCents === 'number' && !cashAmounts.includes(givenCents);
  const choose = (given: number | null) => {
    const onTap = () => onTenderChange({ kind: 'cash', given });
    // Buttons that have just appeared may be under the finger.
    return givenCents === undefined ? ignoreDoubleTap(onTap) : onTap;
  };
  return (
    <ButtonGroup className="payment-notes" label={messages.payment.given} data-room={buttonCount}>
      <ToggleButton disabled={disabled} pressed={givenCents === null} onClick={choose(null)}>
        <FittedText text={messages.payment.exact} />
      </ToggleButton>
      {cashAmounts.map((note, index) => (
        <ToggleButton
          key={note}
          disabled={disabled}
          className={`payment-note-${index + 1}`}
          pressed={givenCents === note}
          aria-label={messages.payment.givenAmount(formatMoney(note, currency))}
          onClick={choose(note)}
        >
          <FittedText text={formatMoney(note, currency, true)} longest={formatMoney(cashAmounts.at(-1)!, currency, true)} />
        </ToggleButton>
      ))}
      <ToggleButton
        className="payment-other"
        disabled={disabled}
        pressed={isCustomAmount}
        aria-label={messages.payment.other}
        onClick={onKeypad}
      >
        {isCustomAmount ? (
          <FittedText text={formatMoney(givenCents, currency, true)} />
        ) : (
          <>
            {ICONS.keypad}
            {messages.payment.otherShort}
          </>
        )}
      </ToggleButton>
    </ButtonGroup>
  );
}

interface CashDialogProps {
  readonly kind: Tender['kind'];
  /** Whether it offers to pay the rest by card. */
  readonly allowsSplit?: boolean;
  readonly hint?: ReactNode;
  readonly total: number;
  readonly currency: string;
  readonly onConfirm: (tender: Tender) => void;
  readonly onClose: () => void;
}

/** Asks for a cash amount. For a cash payment, this is the amount received. For a card payment, it is the part paid in cash. */
export function CashDialog({ kind, allowsSplit, hint, total: price, currency, onConfirm, onClose }: CashDialogProps) {
  const total = kind === 'cash' ? roundToCoins(price, currency) : price;
  const [typedCents, setCents] = useState<number | null>(0);
  const cents = typedCents ?? 0;
  const { given, partInCash, missing, change, charge } = messages.payment;
  const title = kind === 'cash' ? given : partInCash;
  const isPart = cents > 0 && cents < total && roundToCoins(cents, currency) === cents;
  const isValid = kind === 'cash' ? cents >= total : isPart;
  const split: Tender = { kind: 'card', cash: cents };
  const remainder = formatMoney(Math.max(0, total - cents), currency);
  const changeText = isValid ? change(formatMoney(cents - total, currency)) : missing(remainder);
  const confirm = (tender: Tender) => {
    onConfirm(tender);
    onClose();
  };
  return (
    <Dialog title={title} onClose={onClose}>
      <p className="given-total">
        {messages.common.total} <strong>{formatMoney(total, currency)}</strong>
      </p>
      <DialogForm className="form-beside" onSubmit={() => isValid && confirm(kind === 'cash' ? { kind, given: cents } : split)}>
        <AmountPad label={title} currency={currency} maxPlausibleCents={total + findLargestBanknote(currency)} onAmountChange={setCents} />
        <p className="given-change bold">{kind === 'cash' ? changeText : charge(remainder)}</p>
        {hint}
      </DialogForm>
      <DialogActions confirm={messages.payment.apply} disabled={!isValid}>
        {allowsSplit && (
          <Button disabled={!isPart} onClick={() => confirm(split)}>
            {messages.payment.restByCard}
          </Button>
        )}
      </DialogActions>
    </Dialog>
  );
}
