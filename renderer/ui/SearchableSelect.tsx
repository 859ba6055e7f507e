import { ChevronDown } from 'lucide-react';
import { useState } from 'react';
import { searchByName } from '../../shared/domain/sales/search';
import { messages } from '../messages';
import { ToggleButton } from './Button';
import { Dialog, DialogActions } from './Dialog';
import { type ChoiceProps, Field, HidesLabels, type Option, TextField } from './fields';
import { EmptyState, Fold } from './layout';

interface SearchableSelectProps extends ChoiceProps<string> {
  /** Options that are rarely needed. A search finds them too. */
  readonly folded?: { readonly title: string; readonly options: readonly Option[] };
}

/** A searchable picker for a long list. The native drop-down list is too small for a finger, and can't be searched. */
export function SearchableSelect({ label, value, options, folded, onChange }: SearchableSelectProps) {
  const [search, setSearch] = useState<string | null>(null);
  const all = [...options, ...(folded?.options ?? [])];
  const matches = search ? searchByName(all, search, (option) => option.label) : options;
  const chosen = all.find((option) => option.value === value)?.label;
  const choose = (next: string) => {
    onChange(next);
    setSearch(null);
  };
  const renderOption = (option: Option) => (
    <ToggleButton key={option.value} pressed={option.value === value} onClick={() => choose(option.value)}>
      {option.label}
    </ToggleButton>
  );
  return (
    <>
      <Field label={label}>
        {(control) => (
          <button {...control} type="button" className="picker flex-row" aria-label={`${label} ${chosen}`} onClick={() => setSearch('')}>
            <span className="fill truncate">{chosen}</span>
            <ChevronDown className="chevron" />
          </button>
        )}
      </Field>
      {search !== null && (
        <Dialog title={label} onClose={() => setSearch(null)}>
          {/* The field belongs to no form, so that Enter does not submit the one around the picker. */}
          <HidesLabels.Provider value={false}>
            <TextField form="none" label={messages.assistant.search} value={search} onValue={setSearch} />
          </HidesLabels.Provider>
          <div className="options search-results scroll">
            {matches.map(renderOption)}
            {search === '' && folded !== undefined && folded.options.length > 0 && (
              <Fold title={folded.title}>
                <div className="options">{folded.options.map(renderOption)}</div>
              </Fold>
            )}
          </div>
          {matches.length === 0 && <EmptyState title={messages.events.noMatch} hint={messages.events.noMatchHint} />}
          <DialogActions />
        </Dialog>
      )}
    </>
  );
}
