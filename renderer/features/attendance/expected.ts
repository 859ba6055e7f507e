import type { EventState } from '../../../shared/domain/events/events';
import { messages } from '../../messages';
import { formatNumber } from '../../ui/format';

type Issued = Pick<EventState, 'sold' | 'lists'>;

function countListed({ lists = [] }: Issued): number {
  return lists.reduce((sum, { count }) => sum + count, 0);
}

/** Counts the tickets and the codes of guest lists that admit to an event. */
export function countTickets(event: Issued): number {
  return event.sold + countListed(event);
}

/** Says how many may come, to stand beside how many are inside. Without the guest lists, more could be inside than were sold. */
export function describeTickets(event: Issued): string {
  const [sold, listed] = [formatNumber(event.sold), countListed(event)];
  return listed === 0 ? messages.events.sold(sold) : messages.gate.soldAndListed(sold, formatNumber(listed));
}
