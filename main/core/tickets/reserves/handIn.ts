/** What a hand-in does with reserves. The numbers that an event has lent, frozen or withheld are in the table of the events. */
import type { SubjectTable } from '../handIn/row';

export const RESERVES = {
  // The numbers of a reserve that this log lacks are withheld instead.
  reserves: 'never',
} satisfies SubjectTable;
