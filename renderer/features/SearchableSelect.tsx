import { ChevronDown } from 'lucide-react';
import { useState } from 'react';
import { matchesSearch } from '../../shared/domain/search';
import { messages } from '../messages';
import { ToggleButton } from '../ui/Button';
import { Dialog, DialogActions } from '../ui/Dialog';
import { type ChoiceProps, TextField } from '../ui/fields';

/** A searchable picker for a long list. The native drop-down list is too small for a finger, and can't be searched. */
export function SearchableSelect({ label, value, options, onChange }: ChoiceProps<string>) {
  const [search, setSearch] = useState<string | null>(null);
  const matches = options.filter((option) => matchesSearch(option.label, search ?? ''));
  const choose = (next: string) => {
    onChange(next);
    setSearch(null);
  };
  return (
    <>
      <button type="button" className="large-choice flex-row" onClick={() => setSearch('')}>
        <span>
          <span className="label">{label}</span>
          <span>{options.find((option) => option.value === value)?.label}</span>
        </span>
        <ChevronDown aria-hidden="true" />
      </button>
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
          <DialogActions />
        </Dialog>
      )}
    </>
  );
}
