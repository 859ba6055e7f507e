import { useRef, useState } from 'react';
import { create } from 'zustand';
import { hasAccess } from '../../shared/api/access';
import type { Refusal, Response } from '../../shared/api/responses';
import type { SaleView } from '../../shared/api/service';
import type { Approval } from '../../shared/api/session';
import { hasOpenDoors } from '../../shared/domain/eventTimes';
import { findReplacements } from '../../shared/domain/sales';
import { describeRefused, formatNumbers, type RefusedTicket } from '../../shared/i18n/checkInText';
import { send } from '../api/call';
import { queryClient, useSaleView } from '../api/queries';
import { PinDialog } from '../features/actions/ApprovalDialog';
import { acknowledge, newRequestId, setWatch } from '../features/actions/useAction';
import { playSound } from '../features/feedback/sound';
import { toast } from '../features/feedback/Toast';
import { listValidItems, listValidTickets } from '../features/sold-tickets/TicketChoice';
import { ignoreDoubleTap } from '../input/touch';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { inputError, refusalError } from '../ui/errors';
import { formatTime, joinFacts } from '../ui/format';
import { memo } from '../ui/select';
import { useCheckout } from './checkout/store';
import type { CompletedSale } from './saleState';

/** The check-ins made here, by sale and event. They outlast the result, which the next cart hides. */
const useCheckIns = create<Record<string, { admitted?: number[]; refused?: RefusedTicket[]; isBusy?: true }>>(() => ({}));

/** Offers *Check in* for each of a sale's events whose doors are open. */
export const CheckIn = memo(({ sold }: { readonly sold: CompletedSale }) => {
  const events = useCheckout(({ view, now }) =>
    (hasAccess(view.session, ['manual']) ? view.events : [])
      .filter((event) => sold.items.some((item) => item.event === event.id) && hasOpenDoors(event, now))
      .map(({ id, name, starts }) => ({ id, name, time: formatTime(starts!, view.site.timeZone).replace(' ', '\u00a0') })),
  );
  const sale = useSaleView(events.length > 0 ? sold.sale : null);
  // A name is long, so the time tells the events apart where it can.
  const tag = new Set(events.map(({ time }) => time)).size === events.length ? 'time' : 'name';
  const ids = events.map(({ id }) => id);
  return (
    sale &&
    events.map((event, index) => (
      <EventCheckIn key={event.id} sale={sale} event={event.id} tag={event[tag]} laterEvents={ids.slice(index + 1)} />
    ))
  );
});

interface EventCheckInProps {
  readonly sale: SaleView;
  readonly event: string;
  readonly tag: string;
  /** The ids of the events whose buttons follow. */
  readonly laterEvents: readonly string[];
}

function EventCheckIn({ sale, event, tag, laterEvents }: EventCheckInProps) {
  const [key, { gate }] = [`${sale.requestId} ${event}`, messages];
  const { admitted = [], refused = [], isBusy } = useCheckIns((all) => all[key]) ?? {};
  // There is room for one undo. It is that of the sale's last event whose guests were checked in here.
  const showsUndo = useCheckIns((all) => laterEvents.every((later) => !all[`${sale.requestId} ${later}`]?.admitted?.length));
  const [needsPin, setNeedsPin] = useState(false);
  const button = useRef<HTMLButtonElement>(null);
  const tickets = listValidTickets(sale).filter((ticket) => ticket.event === event);
  const used = tickets.flatMap(({ isUsed, number }) => (isUsed ? number : []));
  // An entry that another gate has made is never undone from here.
  const own = admitted.filter((number) => isBusy || used.includes(number));
  const action: RefusedTicket['action'] = own.length > 0 ? 'undo' : 'in';
  const label = (text: string) => joinFacts(text, sale.items.some((item) => item.event !== event) && gate.forEvent(tag));
  const idPrices = new Set(listValidItems(sale).flatMap((item) => (item.event === event && item.checkId ? item.categoryName : [])));

  const admit = async (number: number, approval?: Approval, manager = approval && (true as const)): Promise<Response> => {
    const [id, replacement] = [newRequestId(), findReplacements(sale, { event, number }).length];
    setWatch(id, id);
    const response = await send({ op: 'admit', id, action, manager, ticket: { sale: sale.sale, event, number, replacement } }, approval);
    // Once the result is gone, Messages keeps a refusal.
    if (response.ok || button.current !== null) void acknowledge(id);
    else setWatch(id, undefined);
    return !response.ok && response.reason === 'too_late' && !manager ? admit(number, approval, true) : response;
  };
  const run = async (approval?: Approval) => {
    const numbers = action === 'undo' ? own : tickets.map(({ number }) => number);
    useCheckIns.setState({ [key]: { admitted: own, isBusy: true } });
    // All go at once, so that a lock stops none. With a PIN they go one by one, so that a wrong one counts once.
    const responses = approval ? [] : await Promise.all(numbers.map((number) => admit(number)));
    const findWrongPin = () => responses.find((other): other is Refusal => !other.ok && other.reason === 'wrong_pin');
    for (const number of approval ? numbers : []) responses.push(findWrongPin() ?? (await admit(number, approval)));
    await queryClient.invalidateQueries({ queryKey: ['sale', sale.sale] });
    const failed = responses.flatMap((response, index) => (response.ok ? [] : { ...response, action, number: numbers[index]! }));
    const unapproved = action === 'undo' && (findWrongPin() ?? failed.find(({ needs }) => needs === 'clerks'));
    const inside = numbers.filter((_, index) => responses[index]!.ok === (action === 'in'));
    useCheckIns.setState({ [key]: { admitted: inside, refused: unapproved ? [] : failed } });
    setNeedsPin(Boolean(unapproved));
    if (action === 'in') playSound(failed.length > 0 ? 'wrongTicket' : 'good');
    if (failed.length > 0 && button.current === null)
      toast(inputError(() => joinFacts(messages.result.sale(sale.sale), describeRefused(failed, messages))));
    return unapproved ? refusalError(unapproved) : null;
  };
  const entries = used.length > 0 && joinFacts(gate.done.in, formatNumbers(used, messages));
  const outcome = isBusy ? messages.actions.checking : describeRefused(refused, messages) || entries;
  const isDone = action === 'undo' || used.length === tickets.length;
  const subject = <p className="approval-subject">{joinFacts(gate.wholeSale.undo, formatNumbers(own, messages))}</p>;
  return (
    <>
      {idPrices.size > 0 && action === 'in' && <p className="result-note text-warn">{label(gate.checkId([...idPrices].join(', ')))}</p>}
      {outcome && (
        <div className="result-entries flex-row">
          <p className={refused.length > 0 ? 'result-note text-bad' : 'result-note'}>{label(outcome)}</p>
          {action === 'undo' && showsUndo && (
            <Button className="guarded-longer" disabled={isBusy} onClick={ignoreDoubleTap(run)}>
              {gate.wholeSale.undo}
            </Button>
          )}
        </div>
      )}
      {/* It keeps its place when it is done, so that a second tap can't hit the undo. */}
      <Button className="result-check-in" ref={button} disabled={isBusy || isDone} onClick={ignoreDoubleTap(run)}>
        <span>{label(gate.wholeSale.in)}</span>
      </Button>
      {needsPin && <PinDialog requiredPermission="clerks" subject={subject} onSubmit={run} onClose={() => setNeedsPin(false)} />}
    </>
  );
}
