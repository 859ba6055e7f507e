// The rule for every form that changes what is saved: a field that was not edited follows the saved value (`useEdits`), and an edit
// overwrites a colleague's change only after that was shown (`useOverwriteCheck`).

import { useReducer, useState } from 'react';
import { messages } from '../../messages';
import { Dialog, DialogActions } from '../../ui/Dialog';
import { ScrollRegion } from '../../ui/layout';

/** Returns a form's `entries`: the latest `saved` values, except for its `edits`. `edit` ignores the values that it has already. */
export function useEdits<Form extends object>(saved: Form) {
  const [edits, setEdits] = useState<Partial<Form>>({});
  const entries: Form = { ...saved, ...edits };
  const edit = (patch: Partial<Form>) => {
    const changed = { ...patch };
    for (const key in patch) if (patch[key] === entries[key]) delete changed[key];
    setEdits((old) => ({ ...old, ...changed }));
  };
  return { entries, saved, edits, edit };
}

/** Returns entries that follow nothing that is saved, and a function that changes some of them. */
export function useEntries<Form extends object>(getFirst: () => Form) {
  return useReducer((entries: Form, patch: Partial<Form>) => ({ ...entries, ...patch }), undefined, getFirst);
}

type Shown = string | boolean | undefined | readonly string[];

/** The label of every field, and how its value is shown, unless it can be shown as it is. Values that look the same count as equal. */
export type FieldTexts<Form> = {
  readonly [K in keyof Form]-?: readonly [label: string, show: (value: Form[K]) => Shown] | (Form[K] extends Shown ? string : never);
};

const VERSIONS = ['before', 'now', 'yours'] as const;

/**
 * Returns `submit`, which calls `save`, but first asks if the edits would overwrite what has changed since the form opened. The caller
 * must render `dialog`, outside of any form.
 * @param saved the latest saved values; null while they are loading, and for something new
 */
export function useOverwriteCheck<Form extends object>(
  saved: Form | null,
  fields: NoInfer<FieldTexts<Form>>,
  save: (edits: Partial<Form>) => unknown,
) {
  const [seen, setSeen] = useState(saved);
  if (seen === null && saved !== null) setSeen(saved);
  const [asked, setAsked] = useState<Partial<Form> | null>(null);
  // A form may stay open after saving. What it has saved itself is no colleague's change.
  const [sent, setSent] = useState<Partial<Form> | null>(null);
  const check = (edits: Partial<Form> | null) =>
    edits && seen && saved ? listConflicts([seen, saved, { ...saved, ...edits }, { ...seen, ...sent }], fields) : [];
  const proceed = (edits: Partial<Form>) => {
    setSeen(saved);
    setSent(edits);
    setAsked(null);
    save(edits);
  };
  const conflicts = check(asked);
  if (asked !== null && conflicts.length === 0) setAsked(null);
  const texts = messages.common.overwrite;
  const dialog = asked !== null && (
    <Dialog title={texts.title} onClose={() => setAsked(null)}>
      <ScrollRegion className="scroll stack-wide" aria-label={texts.title}>
        {conflicts.map(({ key, label, values }) => (
          <div key={key} className="conflict">
            <strong>{label}</strong>
            {VERSIONS.map((version, index) => (
              <p key={version} className={version === 'now' ? 'dialog-warning' : undefined}>
                <span>{texts[version]}</span>
                <span>{values[index] || texts.nothing}</span>
              </p>
            ))}
          </div>
        ))}
      </ScrollRegion>
      <DialogActions focusClose danger close={messages.common.back} confirm={texts.confirm} onConfirm={() => proceed(asked)} />
    </Dialog>
  );
  return { submit: (edits: Partial<Form>) => (check(edits).length > 0 ? setAsked(edits) : proceed(edits)), dialog };
}

/** `forms` and `values` are in the order of `VERSIONS`, and then what was sent. Lines that all share are left out. */
function listConflicts<Form extends object>(forms: readonly Form[], fields: FieldTexts<Form>) {
  return (Object.keys(fields) as (keyof Form & string)[]).flatMap((key) => {
    const field: string | readonly [string, (value: Form[typeof key]) => Shown] = fields[key];
    const [label, show] = typeof field === 'string' ? [field, (value: unknown) => value as Shown] : field;
    const versions = forms.map((form) => toLines(show(form[key])));
    const values = versions.map((lines) => lines.filter((line) => !versions.every((other) => other.includes(line))).join('\n'));
    const [before, now, yours, sent] = values;
    return [before, yours, sent].includes(now) ? [] : [{ key, label, values }];
  });
}

function toLines(value: Shown = []): readonly string[] {
  return typeof value === 'boolean' ? [messages.common.overwrite[value ? 'yes' : 'no']] : [value].flat();
}
