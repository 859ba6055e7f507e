import { useRef, useState } from 'react';
import { findName } from '../../shared/api/orderText';
import type { KioskView } from '../../shared/api/service';
import { roundToCoins } from '../../shared/domain/money';
import { computeTakings, usesCard } from '../../shared/domain/takings';
import { useSaleView } from '../api/queries';
import { formatSaleTitle, listSaleContents } from '../features/saleText';
import { ignoreDoubleTap } from '../input/touch';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { Dialog } from '../ui/Dialog';
import { useLayoutEffect } from '../ui/effects';
import { type DisplayError, ErrorLine } from '../ui/errors';
import { formatMoney, formatTimestamp } from '../ui/format';
import { CashButtons } from './PaymentPanel';
import { toPayment } from './tender';
import type { CardAnswers, CardSale } from './useCardSale';

interface ChargeDialogProps {
  readonly sale: CardSale;
  readonly answers: CardAnswers;
  readonly view: KioskView;
}

/** Asks whether the terminal, which is not connected to the kiosk, has approved the card for a sale. Only an answer closes it. */
export function ChargeDialog({ sale, answers, view }: ChargeDialogProps) {
  const { command, response, state } = sale;
  const { currency, timeZone } = view.site;
  const { clerks } = view.session;
  const texts = messages.payment;
  const money = (cents: number) => formatMoney(cents, currency);
  const [wantsCash, setWantsCash] = useState(false);
  const [error, setError] = useState<DisplayError | null>(null);
  const isSending = useRef(false);
  /** Gives an answer, unless another one is being saved. A change to cash that the log holds up can still be cancelled. */
  const answer = async (send: () => Promise<DisplayError | null>) => {
    if (isSending.current && state === 'asking') return;
    isSending.current = true;
    setError(null);
    setError(await send());
    isSending.current = false;
    setWantsCash(false);
  };
  const logged = useSaleView(response.sale);
  const isChangedElsewhere = state === 'asking' && logged !== null && (logged.reversals.length > 0 || !usesCard(logged.payment));
  const { cash, card } = computeTakings(
    logged !== null && usesCard(logged.payment) ? logged.payment : response.payment,
    response.total,
    currency,
  );
  const step = isChangedElsewhere && !isSending.current ? 'changed' : state === 'changing' ? 'changing' : wantsCash ? 'cash' : 'card';
  const text = useRef<HTMLParagraphElement>(null);
  // Focus the text rather than a button, so that an extra press of Enter gives no answer.
  // biome-ignore lint/correctness/useExhaustiveDependencies: each step has other buttons
  useLayoutEffect(() => {
    text.current?.focus();
  }, [step]);

  const items = response.items.map((item) => ({ ...item, eventName: findName(view.events, item.event) }));
  const isOnline = view.connection === 'selling';
  const cancelButton = (
    <Button className="charge-cancel" onClick={ignoreDoubleTap(() => void answer(() => answers.cancel(sale)))}>
      {texts.cancel}
    </Button>
  );
  const cashTitle = texts.cashDue(money(roundToCoins(response.total, currency)));
  const titles = { card: texts.charge(money(card)), cash: cashTitle, changing: cashTitle, changed: texts.changedTitle };
  return (
    <Dialog className="charge-dialog" title={titles[step]} onClose={null}>
      <p className="charge" ref={text} tabIndex={-1} role="status">
        {texts.steps[step]}
      </p>
      {step === 'card' && logged?.items.some(({ cancelled }) => cancelled) && <p className="dialog-warning">{texts.calledOff}</p>}
      {step === 'card' && cash > 0 && <p className="bold">{texts.cashPart(money(cash))}</p>}
      <p className="note">
        {[formatSaleTitle({ ...response, items }, command.guest), ...listSaleContents(items)].join(' · ')}
        <br />
        {messages.result.sale(response.sale)} · {formatTimestamp(command.at, timeZone)} · {findName(clerks, command.clerk)}
      </p>
      {step === 'card' && sale.quote.hasHold && <p className="note">{texts.holdNotRestored}</p>}
      {step === 'card' && response.unreported && <p className="note">{texts.notBackInReserve}</p>}
      {step === 'card' && !isOnline && <p className="note">{texts.cashNeedsNetwork}</p>}
      {step === 'cash' && (
        <CashButtons
          given={undefined}
          total={response.total}
          currency={currency}
          onTenderChange={(tender) => void answer(() => answers.payCash(sale, toPayment(tender, response.total)))}
        />
      )}
      <ErrorLine error={error} />
      <div className="dialog-actions" key={step}>
        {step === 'cash' && <Button onClick={ignoreDoubleTap(() => setWantsCash(false))}>{texts.backToCard}</Button>}
        {step === 'changed' && (
          <Button onClick={ignoreDoubleTap(() => void answer(() => answers.dismiss(sale)))}>{messages.common.ok}</Button>
        )}
        {(step === 'card' || step === 'changing') && cancelButton}
        {step === 'card' && (
          <>
            <Button disabled={!isOnline} onClick={ignoreDoubleTap(() => setWantsCash(true))}>
              {texts.cashInstead}
            </Button>
            <Button kind="primary" onClick={ignoreDoubleTap(() => void answer(() => answers.approve(sale)))}>
              {texts.approved}
            </Button>
          </>
        )}
      </div>
    </Dialog>
  );
}
