/** The part of `merge` about the venue's settings. */
import type { FactOf } from '../../../../../shared/domain/handIn/facts';
import type { State } from '../../handler';

export function mergeVenue({ site }: State, { value }: FactOf<'venue'>): boolean {
  site.changeVenue(value);
  return true;
}
