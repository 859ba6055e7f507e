import { useRef, useState } from 'react';
import type { ActionState } from '../../shared/api/actions';
import { findName } from '../../shared/api/orderText';
import type { KioskView } from '../../shared/api/service';
import { roundToCoins } from '../../shared/domain/money';
import { useSaleView } from '../api/queries';
import { LargeAmount } from '../features/cash/LargeAmount';
import { formatSaleTitle, listSaleContents } from '../features/sold-tickets/saleText';
import { ExcessWarning } from '../features/sold-tickets/TerminalWarning';
import { ignoreDoubleTap } from '../input/touch';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { Dialog } from '../ui/Dialog';
import { useLayoutEffect } from '../ui/effects';
import { type DisplayError, ErrorLine, refusalError } from '../ui/errors';
import { formatMoney, formatTimestamp } from '../ui/format';
import { CashButtons } from './PaymentPanel';
import { toPayment } from './tender';
import type { CardAnswers, CardSale } from './useCardSale';
import { toCompletedSale } from './useSale';

interface ChargeDialogProps {
  readonly sale: CardSale;
  readonly answers: CardAnswers;
  readonly view: KioskView;
}

/** Asks for the payment of a card sale, at the terminal, which is not connected to the kiosk, or in cash. Only an answer closes it. */
export function ChargeDialog({ sale, answers, view }: ChargeDialogProps) {
  const { command, response, state, card, answerRefusal } = sale;
  const { currency, timeZone } = view.site;
  const { clerks } = view.session;
  const texts = messages.payment;
  const money = (cents: number) => formatMoney(cents, currency);
  const [wantsCash, setWantsCash] = useState(false);
  const [error, setError] = useState<DisplayError | null>(null);
  /** The state in which an answer was given that has no response yet. */
  const sendingIn = useRef<ActionState>(null);
  if (sendingIn.current !== state) sendingIn.current = null;
  /** Gives an answer, unless another one is being saved. A change to cash has no response until the network is back. */
  const answer = async (send: () => Promise<DisplayError | null>) => {
    if (sendingIn.current === state) return;
    sendingIn.current = state;
    setError(null);
    setError(await send());
    if (sendingIn.current === state) sendingIn.current = null;
    setWantsCash(false);
  };
  const logged = useSaleView(response.sale);
  const { owed, payment } = card;
  const mayPayCash = sale.answers.includes('payment');
  const step = state === 'refunded' ? state : state === 'asking_cash' ? 'cash' : wantsCash && mayPayCash ? 'tender' : 'card';
  const isTaking = step === 'card' || step === 'cash';
  const text = useRef<HTMLParagraphElement>(null);
  // Focus the text rather than a button, so that an extra press of Enter gives no answer.
  // biome-ignore lint/correctness/useExhaustiveDependencies: each step has other buttons
  useLayoutEffect(() => {
    text.current?.focus();
  }, [step]);

  const sold = logged?.status === 'live' && logged.reversals.length > 0 ? toCompletedSale(logged) : response;
  const items = sold.items.map((item) => ({ ...item, eventName: findName(view.events, item.event) }));
  const titles = {
    card: texts.charge(money(owed.card)),
    tender: texts.cashDue(money(roundToCoins(response.total, currency))),
    cash: texts.cashDue(money(owed.cash)),
    refunded: texts.changedTitle,
  };
  return (
    <Dialog className="charge-dialog" title={titles[step]} onClose={null}>
      <p className="charge" ref={text} tabIndex={-1} role="status">
        {card.mayBePaid && (step === 'refunded' || (isTaking && card.isChanged)) && `${texts.checkFirst} `}
        {isTaking && card.isChanged ? texts.changed : isTaking && card.mayBePaid ? texts.mayBePaid[step] : texts.steps[step]}
      </p>
      {step === 'cash' && payment.change > 0 && (
        <LargeAmount
          testId="cash-change"
          label={`${texts.givenAmount(money(payment.given))} · ${messages.result.changeDue}`}
          amount={money(payment.change)}
        />
      )}
      {isTaking && logged?.items.some(({ cancelled }) => cancelled) && <p className="dialog-warning">{texts.calledOff}</p>}
      {step === 'card' && owed.cash > 0 && <p className="bold">{texts.cashPart(money(owed.cash))}</p>}
      <ExcessWarning excess={card.excess} currency={currency} className="dialog-warning" />
      <p className="note">
        {[formatSaleTitle({ ...response, items }, command.guest), ...listSaleContents(items)].join(' · ')}
        <br />
        {messages.result.sale(response.sale)} · {formatTimestamp(command.at, timeZone)} · {findName(clerks, command.clerk)}
      </p>
      {step === 'card' && card.isChanged && !mayPayCash && <p className="note">{texts.noCashNow}</p>}
      {isTaking && sale.quote.hasHold && <p className="note">{texts.holdNotRestored}</p>}
      {isTaking && logged?.unreported && <p className="note">{texts.notBackInReserve}</p>}
      {step === 'tender' && (
        <CashButtons
          given={undefined}
          total={response.total}
          currency={currency}
          onTenderChange={(tender) => void answer(() => answers.payCash(sale, toPayment(tender, response.total)))}
        />
      )}
      <ErrorLine error={error ?? (step === 'card' && answerRefusal ? refusalError(answerRefusal) : null)} />
      <div className="dialog-actions" key={`${step} ${owed.cash} ${owed.card}`}>
        {isTaking && (
          <Button className="charge-cancel" onClick={ignoreDoubleTap(() => void answer(() => answers.cancel(sale)))}>
            {texts.cancel}
          </Button>
        )}
        {step === 'card' && mayPayCash && <Button onClick={ignoreDoubleTap(() => setWantsCash(true))}>{texts.cashInstead}</Button>}
        {step === 'tender' ? (
          <Button onClick={ignoreDoubleTap(() => setWantsCash(false))}>{texts.backToCard}</Button>
        ) : (
          <Button kind="primary" onClick={ignoreDoubleTap(() => void answer(() => answers.acknowledge(sale)))}>
            {{ card: texts.approved, cash: texts.cashTaken, refunded: messages.common.ok }[step]}
          </Button>
        )}
      </div>
    </Dialog>
  );
}
