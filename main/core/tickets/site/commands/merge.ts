/** The part of `merge` about the venue's settings. */
import type { FactOf } from '../../../../../shared/domain/handIn/facts';
import type { State } from '../../handler';

export function mergeVenue({ site }: State, fact: FactOf<'venue' | 'ticketLine'>): boolean {
  site.changeVenue(fact.kind === 'venue' ? fact.value : { ticketLine: fact.value ?? '' });
  return true;
}
