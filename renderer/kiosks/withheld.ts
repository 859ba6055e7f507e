import { findName } from '../../shared/api/orderText';
import type { KioskView } from '../../shared/api/service';
import type { EventRanges } from '../../shared/domain/reserves/withheld';
import { describeDoubt, formatRanges, type WithheldGroup } from '../../shared/i18n/withheldText';
import { messages } from '../messages';

/** Returns the lines that say why numbers are in doubt, and which. */
export function describeWithheld({ doubt, numbers, proposed }: WithheldGroup, { events }: KioskView): string[] {
  const texts = messages.withheld;
  const list = (items: readonly EventRanges[]) =>
    items.map(({ event, ranges }) => `${findName(events, event)} ${messages.result.numbers(formatRanges(ranges))}`).join('; ');
  return [
    texts.why(describeDoubt(doubt, texts)),
    ...(numbers.length === 0 ? [] : [texts.offSale(list(numbers))]),
    ...(proposed.length === 0 ? [] : [texts.proposed(list(proposed))]),
  ];
}
