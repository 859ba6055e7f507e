import { useRef, useState } from 'react';
import type { ActionState } from '../../shared/api/actions';
import { findName } from '../../shared/api/orderText';
import type { Response } from '../../shared/api/responses';
import type { EventState } from '../../shared/domain/events/events';
import { isReferencedKind } from '../../shared/domain/money/bankChecks';
import { roundToCoins } from '../../shared/domain/money/money';
import type { Payment } from '../../shared/domain/money/payment';
import { findCashPart } from '../../shared/domain/money/paymentKinds';
import { supports } from '../../shared/domain/site/features';
import { call, send } from '../api/call';
import { queryClient, useSaleView, useWholeView } from '../api/queries';
import { ApprovalDialog } from '../features/actions/ApprovalDialog';
import { newRequestId } from '../features/actions/useAction';
import { LargeAmount } from '../features/cash/LargeAmount';
import { CancelDialog } from '../features/sold-tickets/CancelDialog';
import { formatSaleTitle, listSaleContents } from '../features/sold-tickets/saleText';
import { ExcessWarning } from '../features/sold-tickets/TerminalWarning';
import { ignoreDoubleTap } from '../input/touch';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { Dialog } from '../ui/Dialog';
import { useLayoutEffect } from '../ui/effects';
import { type DisplayError, ErrorLine, refusalError, toDisplayError } from '../ui/errors';
import { describeEventDate, formatMoney, formatTimestamp, joinFacts } from '../ui/format';
import { toBuyRequest } from './cart';
import { type CardSale, findAskedCard } from './checkout/state';
import { dispatch, useCheckout } from './checkout/store';
import { CashButtons, CashDialog } from './PaymentPanel';
import { toCompletedSale } from './saleState';
import { type Tender, toPayment } from './tender';

/** The dialogs of a sale that appear on any screen: a manager's approval of comps or an invoice, and the question of a card sale. */
export function SaleDialogs() {
  const [clerk, card] = useCheckout((state) => [state.clerk!, findAskedCard(state)] as const);
  const comps = useCheckout(({ sale }) => sale.kind === 'selling' && sale.unapproved && { ...sale.pending, refusal: sale.unapproved });
  const onEnd = (response: Response | null) =>
    comps && dispatch({ type: 'response', clerk, id: comps.id, response: response ?? comps.refusal });
  return (
    <>
      {comps && <ApprovalDialog request={toBuyRequest(comps)} requiredPermission={comps.refusal.needs!} onEnd={onEnd} />}
      {card && <ChargeDialog key={card.command.requestId} sale={card} clerk={clerk} />}
    </>
  );
}

/** Returns a clerk's answers to a card sale. Each resolves with an error if it was not taken, and the question then stays. */
function createAnswers({ command: { requestId: id }, state, response: sold, card }: CardSale, clerk: string) {
  return {
    /** *Approved*, *Cash taken*, or *OK* after a refund. */
    acknowledge: () =>
      call('acknowledge', { id, taken: card.owed }).then((remaining) => {
        queryClient.setQueryData(['actions'], remaining);
        if (state !== 'refunded') dispatch({ type: 'card_paid', clerk, sold: { ...sold, payment: card.payment } });
        return null;
      }, toDisplayError),
    async payCash(payment: Payment) {
      const response = await send({ op: 'payment', sale: sold.sale, payment, id: newRequestId() });
      return response.ok ? null : refusalError(response);
    },
    async cancel() {
      dispatch({ type: 'cancel_card', id });
      const response = await send({ op: 'cancel', target: id, id: newRequestId() });
      if (response.ok) dispatch({ type: 'card_cancelled', clerk, id });
      return response.ok ? null : refusalError(response);
    },
  };
}

/** Asks for the payment of a card sale, at the terminal, which is not connected to the kiosk, or in cash. Only an answer closes it. */
function ChargeDialog({ sale, clerk }: { readonly sale: CardSale; readonly clerk: string }) {
  const [view, answers] = [useWholeView(), createAnswers(sale, clerk)];
  const { command, response, state, card, answerRefusal } = sale;
  const { currency, timeZone } = view.site;
  const { clerks } = view.session;
  const texts = messages.payment;
  const money = (cents: number) => formatMoney(cents, currency);
  const [wantsCash, setWantsCash] = useState(false);
  const [wantsCancel, setWantsCancel] = useState(false);
  const [keypadOpen, setKeypadOpen] = useState(false);
  const [error, setError] = useState<DisplayError | null>(null);
  /** The state in which an answer was given that has no response yet. */
  const [sendingIn, setSendingIn] = useState<ActionState | null>(null);
  const isSending = sendingIn === state;
  if (sendingIn !== null && !isSending) setSendingIn(null);
  /** Gives an answer, unless another one is being saved. A change to cash has no response until the network is back. */
  const answer = async (give: () => Promise<DisplayError | null>) => {
    if (isSending) return;
    setSendingIn(state);
    setError(null);
    setError(await give());
    setSendingIn((old) => (old === state ? null : old));
    setWantsCash(false);
  };
  const due = { total: response.total, currency };
  const payCash = (tender: Tender) => void answer(() => answers.payCash(toPayment(tender, response.total)));
  const logged = useSaleView(response.sale);
  const { owed, payment } = card;
  const mayPayCash = sale.answers.includes('payment');
  // A manager may have changed the payment to a check or an invoice.
  const stepWithoutCard = isReferencedKind(payment.kind) ? 'edited' : 'cash';
  const step = state === 'refunded' ? state : state === 'asking_cash' ? stepWithoutCard : wantsCash && mayPayCash ? 'tender' : 'card';
  const isTaking = step === 'card' || step === 'cash';
  const text = useRef<HTMLParagraphElement>(null);
  // Focus the text rather than a button, so that an extra press of Enter gives no answer.
  // biome-ignore lint/correctness/useExhaustiveDependencies: each step has other buttons
  useLayoutEffect(() => {
    text.current?.focus();
  }, [step]);

  const sold = logged?.status === 'live' && logged.reversals.length > 0 ? toCompletedSale(logged) : response;
  const items = sold.items.map((item) => ({ ...item, eventName: findName(view.events, item.event) }));
  const cashDue = roundToCoins(response.total, currency);
  // If the sale has changed, the clerk gives everything back first.
  const cashPart = card.isChanged ? 0 : findCashPart(response.payment);
  const tenderHint = cashPart > 0 && <p className="bold">{texts.countCashPart(money(cashPart), money(cashDue - cashPart))}</p>;
  const titles = {
    card: texts.charge(money(owed.card)),
    tender: texts.cashDue(money(cashDue)),
    cash: texts.cashDue(money(owed.cash)),
    edited: joinFacts(money(response.total), texts.kinds[payment.kind]),
    refunded: texts.changedTitle,
  };
  return (
    <Dialog className="charge-dialog guards-taps" title={titles[step]} onClose={null}>
      <p className="charge" ref={text} tabIndex={-1} role="status">
        {card.mayBePaid && (step === 'refunded' || step === 'edited' || (isTaking && card.isChanged)) && `${texts.checkFirst} `}
        {isTaking && card.isChanged
          ? texts.changed
          : isTaking && card.mayBePaid
            ? texts.mayBePaid[step]
            : { ...texts.steps, edited: messages.checks.changedMeanwhile }[step]}
      </p>
      {step === 'cash' && payment.change > 0 && (
        <LargeAmount
          testId="cash-change"
          label={`${texts.givenAmount(money(payment.given))} · ${messages.result.changeDue}`}
          amount={money(payment.change)}
        />
      )}
      {step !== 'refunded' && (
        <EventWarning events={view.events.filter(({ id }) => items.some(({ event }) => event === id))} timeZone={timeZone} />
      )}
      {step === 'tender' && tenderHint}
      {step === 'cash' && cashPart > 0 && <p className="bold">{texts.withCashPart(money(cashPart), money(payment.given - cashPart))}</p>}
      {step === 'card' && owed.cash > 0 && <p className="bold">{texts.cashPart(money(owed.cash))}</p>}
      <ExcessWarning excess={card.excess} currency={currency} className="dialog-warning" />
      <p className="note">
        {[formatSaleTitle({ ...response, items }, command.guest), ...listSaleContents(items)].join(' · ')}
        <br />
        {messages.result.sale(response.sale)} · {formatTimestamp(command.at, timeZone)} · {findName(clerks, command.clerk)}
      </p>
      {step === 'card' && card.isChanged && !mayPayCash && <p className="note">{texts.noCashNow}</p>}
      {isTaking && sale.quote.hasHold && !supports(view.update, 'reversals') && <p className="note">{texts.holdNotRestored}</p>}
      {isTaking && logged?.unreported && <p className="note">{texts.notBackInReserve}</p>}
      {step === 'tender' && (
        <CashButtons given={undefined} {...due} isBusy={isSending} onTenderChange={payCash} onKeypad={() => setKeypadOpen(true)} />
      )}
      {step === 'tender' && keypadOpen && (
        <CashDialog kind="cash" {...due} hint={tenderHint} onConfirm={payCash} onClose={() => setKeypadOpen(false)} />
      )}
      <ErrorLine error={error ?? (step === 'card' && answerRefusal ? refusalError(answerRefusal) : null)} />
      <fieldset className="dialog-actions" key={`${step} ${owed.cash} ${owed.card}`} disabled={isSending}>
        {isTaking && (
          <Button className="charge-cancel" onClick={ignoreDoubleTap(() => setWantsCancel(true))}>
            {texts.cancel}
          </Button>
        )}
        {step === 'card' && mayPayCash && <Button onClick={ignoreDoubleTap(() => setWantsCash(true))}>{texts.cashInstead}</Button>}
        {step === 'tender' ? (
          <Button onClick={ignoreDoubleTap(() => setWantsCash(false))}>{texts.backToCard}</Button>
        ) : (
          <Button kind="primary" onClick={ignoreDoubleTap(() => void answer(answers.acknowledge))}>
            {{ card: texts.approved, cash: texts.cashTaken, edited: messages.common.ok, refunded: messages.common.ok }[step]}
          </Button>
        )}
      </fieldset>
      {isTaking && wantsCancel && (
        <CancelDialog total={owed.cash + owed.card} onCancel={() => void answer(answers.cancel)} onClose={() => setWantsCancel(false)} />
      )}
    </Dialog>
  );
}

/** Warns if an event of the sale is called off or postponed, or gets another date while the question is open. */
function EventWarning({ events, timeZone }: { readonly events: readonly EventState[]; readonly timeZone: string }) {
  const [before] = useState(events);
  const postponed = events.find((event) => event.postponed);
  const moved = events.find(({ id, starts }) => before.some((old) => old.id === id && old.starts !== starts));
  const texts = messages.payment;
  const text = events.some(({ cancelled }) => cancelled)
    ? texts.calledOff
    : postponed
      ? texts.postponed(postponed.name)
      : moved && texts.moved(moved.name, describeEventDate(moved, timeZone));
  return (
    text && (
      <p className="dialog-warning" aria-live="polite">
        {text}
      </p>
    )
  );
}
