import { useState } from 'react';
import { create } from 'zustand';
import type { SaleView } from '../../shared/api/service';
import type { Approval } from '../../shared/api/session';
import { describeRefused, type RefusedTicket } from '../../shared/i18n/checkInText';
import { queryClient } from '../api/queries';
import { playSound } from '../features/feedback/sound';
import { toast } from '../features/feedback/Toast';
import { listValidTickets } from '../features/sold-tickets/TicketChoice';
import { messages } from '../messages';
import { inputError, refusalError } from '../ui/errors';
import { joinFacts } from '../ui/format';
import { admitTickets, isWrongPin } from './admitTickets';

/** The check-ins made here, by sale and event. They outlast the result, which the next cart hides. */
const useCheckIns = create<Record<string, { admitted?: number[]; refused?: RefusedTicket[]; isBusy?: true }>>(() => ({}));

const toKey = (sale: SaleView, event: string) => `${sale.requestId} ${event}`;

/** Reports whether a sale's guests were checked in here for any of these events. */
export function useHasCheckedIn(sale: SaleView, events: readonly string[]): boolean {
  return useCheckIns((all) => events.some((event) => all[toKey(sale, event)]?.admitted?.length));
}

/**
 * The check-in of a sale's tickets for one event. `run` checks them in, or undoes that. If an undo needs a manager, `needsPin` is set, and
 * `run` is to be called again with the PIN.
 */
export function useCheckIn(sale: SaleView, event: string, isShown: () => boolean) {
  const key = toKey(sale, event);
  const { admitted = [], refused = [], isBusy } = useCheckIns((all) => all[key]) ?? {};
  const [needsPin, setNeedsPin] = useState(false);
  const tickets = listValidTickets(sale).filter((ticket) => ticket.event === event);
  const used = tickets.flatMap(({ isUsed, number }) => (isUsed ? number : []));
  // An entry that another gate has made is never undone from here.
  const own = admitted.filter((number) => isBusy || used.includes(number));
  const action: RefusedTicket['action'] = own.length > 0 ? 'undo' : 'in';

  const run = async (approval?: Approval) => {
    const numbers = action === 'undo' ? own : tickets.map(({ number }) => number);
    useCheckIns.setState({ [key]: { admitted: own, isBusy: true } });
    const responses = await admitTickets({ sale, event, action, approval, isShown }, numbers);
    await queryClient.invalidateQueries({ queryKey: ['sale', sale.sale] });
    const failed = responses.flatMap((response, index) => (response.ok ? [] : { ...response, action, number: numbers[index]! }));
    const unapproved = action === 'undo' && (responses.find(isWrongPin) ?? failed.find(({ needs }) => needs === 'clerks'));
    const inside = numbers.filter((_, index) => responses[index]!.ok === (action === 'in'));
    useCheckIns.setState({ [key]: { admitted: inside, refused: unapproved ? [] : failed } });
    setNeedsPin(Boolean(unapproved));
    if (action === 'in') playSound(failed.length > 0 ? 'wrongTicket' : 'good');
    if (failed.length > 0 && !isShown())
      toast(inputError(() => joinFacts(messages.result.sale(sale.sale), describeRefused(failed, messages))));
    return unapproved ? refusalError(unapproved) : null;
  };
  const isDone = action === 'undo' || used.length === tickets.length;
  return { action, used, own, refused, isBusy, isDone, run, needsPin, closePin: () => setNeedsPin(false) };
}
