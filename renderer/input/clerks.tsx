// What all lists of clerks share: their order, their search, and where former clerks go.

import type { ClerkView } from '../../shared/domain/clerks/clerks';
import { searchByName } from '../../shared/domain/sales/search';
import { messages } from '../messages';
import { type ChoiceProps, SelectField } from '../ui/fields';
import { SearchableSelect } from '../ui/SearchableSelect';
import { ALL } from './filters';

/** A longer list of clerks gets a search. */
export const FEW_CLERKS_MAX = 8;

/** Puts the clerks whose ids are in `first` in that order, and the rest after them by name. */
export function sortClerks(clerks: readonly ClerkView[], first: readonly string[] = []): ClerkView[] {
  const rank = ({ id }: ClerkView) => (first.includes(id) ? first.indexOf(id) : first.length);
  return clerks.toSorted((a, b) => rank(a) - rank(b) || a.name.localeCompare(b.name));
}

export function searchClerks(clerks: readonly ClerkView[], search: string): readonly ClerkView[] {
  return searchByName(clerks, search, ({ name }) => name);
}

interface ClerkSelectProps extends Omit<ChoiceProps<string>, 'options'> {
  /** In the order in which they are offered, except that former clerks come last. */
  readonly clerks: readonly ClerkView[];
  /** The label of a first option with the value `ALL`. */
  readonly all?: string;
}

/** Chooses a clerk's id. Among many, it has a search, and folds the former clerks away. */
export function ClerkSelect({ clerks, all, ...props }: ClerkSelectProps) {
  const texts = messages.clerks;
  const options = clerks.filter(({ active }) => active).map(({ id, name }) => ({ value: id, label: name }));
  const former = clerks.filter(({ active }) => !active).map(({ id, name }) => ({ value: id, label: texts.formerName(name) }));
  if (all !== undefined) options.unshift({ value: ALL, label: all });
  if (clerks.length <= FEW_CLERKS_MAX) return <SelectField {...props} options={[...options, ...former]} />;
  return <SearchableSelect {...props} options={options} folded={{ title: texts.former, options: former }} />;
}
