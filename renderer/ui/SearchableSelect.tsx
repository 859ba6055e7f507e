import { ChevronDown } from 'lucide-react';
import { useState } from 'react';
import { matchesSearch } from '../../shared/domain/search';
import { messages } from '../messages';
import { ToggleButton } from './Button';
import { Dialog, DialogActions } from './Dialog';
import { type ChoiceProps, Field, TextField } from './fields';
import { EmptyState } from './layout';

/** A searchable picker for a long list. The native drop-down list is too small for a finger, and can't be searched. */
export function SearchableSelect({ label, value, options, onChange }: ChoiceProps<string>) {
  const [search, setSearch] = useState<string | null>(null);
  const matches = options.filter((option) => matchesSearch(option.label, search ?? ''));
  const chosen = options.find((option) => option.value === value)?.label;
  const choose = (next: string) => {
    onChange(next);
    setSearch(null);
  };
  return (
    <>
      <Field label={label}>
        {(control) => (
          <button {...control} type="button" className="picker flex-row" aria-label={`${label} ${chosen}`} onClick={() => setSearch('')}>
            <span className="fill">{chosen}</span>
            <ChevronDown className="chevron" />
          </button>
        )}
      </Field>
      {search !== null && (
        <Dialog title={label} onClose={() => setSearch(null)}>
          {/* The field belongs to no form, so that Enter does not submit the one around the picker. */}
          <TextField form="none" label={messages.assistant.search} value={search} onValue={setSearch} />
          <div className="options search-results scroll">
            {matches.map((option) => (
              <ToggleButton key={option.value} pressed={option.value === value} onClick={() => choose(option.value)}>
                {option.label}
              </ToggleButton>
            ))}
          </div>
          {matches.length === 0 && <EmptyState title={messages.events.noMatch} hint={messages.events.noMatchHint} />}
          <DialogActions />
        </Dialog>
      )}
    </>
  );
}
