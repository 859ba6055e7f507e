import { useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { type Answers, type Filter, getAdmitting, getAllValues } from '../../../shared/guestFiles/filters';
import { messages } from '../../messages';
import { DialogForm } from '../../ui/Dialog';
import { ErrorText, messageError } from '../../ui/errors';
import { Checkbox, FieldGroup } from '../../ui/fields';
import { formatNumber } from '../../ui/format';
import { List, ListRow } from '../../ui/List';
import { Fold } from '../../ui/layout';
import { AllButton, bindTickedRows } from '../../ui/ticks';
import { formatValue, shorten } from './cells';

/** A column with more values gets a line of its own. */
const NARROW_VALUES_MAX = 5;

function formatCounted({ value, count }: Filter['values'][number]): string {
  return `${formatValue(value)} (${formatNumber(count)})`;
}

interface FilterFieldsProps {
  readonly filters: readonly Filter[];
  readonly answers: Answers;
  /** The column that keeps the manager from going on, because none of its values admits. */
  readonly unanswered?: Filter | undefined;
  readonly onChange: (answers: Answers) => void;
  readonly onSubmit: () => void;
}

/** A checkbox for each value of the columns that matter. The other columns share one question, which stays in sight below the form. */
export function FilterFields({ filters, answers, unanswered, onChange, onSubmit }: FilterFieldsProps) {
  const texts = messages.lists;
  const admitsAll = (filter: Filter) => filter.values.every(({ value }) => getAdmitting(filter, answers).has(value));
  const [opened, setOpened] = useState(() =>
    filters.filter((filter) => filter.kind !== 'other' || (answers.has(filter.name) && !admitsAll(filter))),
  );
  const others = filters.filter((filter) => !opened.includes(filter));
  const lastOpened = useRef<HTMLFieldSetElement>(null);
  const open = (filter: Filter) => {
    flushSync(() => setOpened([...opened, filter]));
    lastOpened.current?.querySelector('input')?.focus();
  };
  const answer = (some: readonly Filter[], getValues: (filter: Filter) => Iterable<string>) =>
    onChange(new Map([...answers, ...some.map((filter) => [filter.name, new Set(getValues(filter))] as const)]));
  const folded = others.filter(({ isFolded }) => isFolded);
  const renderRows = (some: readonly Filter[]) => (
    <List>
      {some.map((filter) => (
        <ListRow
          key={filter.name}
          data-wide={filter.values.length > NARROW_VALUES_MAX}
          title={shorten(filter.name)}
          detail={filter.values.map(formatCounted).join(' · ')}
          onOpen={() => open(filter)}
        />
      ))}
    </List>
  );
  return (
    <>
      <DialogForm onSubmit={onSubmit}>
        {opened.length > 0 && <p className="hint">{texts.filterHint}</p>}
        {opened.map((filter) => {
          const { name, kind, values, problem } = filter;
          const admitting = getAdmitting(filter, answers);
          const ticks = bindTickedRows(admitting, (ticked) => answer([filter], () => ticked));
          // One tap must not admit the refunded, or the guests of another day.
          const harmless = values.flatMap(({ value, meaning = 'admits' }) => (meaning === 'admits' ? value : []));
          const unknown = values.filter(({ value, meaning }) => meaning === undefined && !admitting.has(value));
          return (
            <FieldGroup
              key={name}
              ref={filter === opened.at(-1) ? lastOpened : undefined}
              className="list-values"
              label={shorten(name)}
              error={filter === unanswered ? texts.needsValue(name) : null}
            >
              {values.map((entry) => (
                <Checkbox key={entry.value} label={formatCounted(entry)} {...ticks([entry.value])} />
              ))}
              {kind !== 'date' && harmless.length > 2 && <AllButton ticks={ticks} rows={harmless} />}
              {problem !== undefined && (
                <p className="dialog-warning">
                  <ErrorText error={messageError(problem)} />
                </p>
              )}
              {problem === undefined && (kind === 'status' || admitting.size > 0) && unknown.length > 0 && (
                <p className="dialog-warning">{texts.unknownValues(unknown.map(({ value }) => formatValue(value)).join(', '))}</p>
              )}
            </FieldGroup>
          );
        })}
        {others.length > 0 && (
          <FieldGroup className="stack list-others" label={texts.otherColumns}>
            {renderRows(others.filter(({ isFolded }) => !isFolded))}
            {folded.length > 0 && (
              <Fold title={texts.foldedColumns} summary={folded.map(({ name }) => shorten(name)).join(' · ')}>
                {renderRows(folded)}
              </Fold>
            )}
          </FieldGroup>
        )}
      </DialogForm>
      {others.length > 0 && (
        <FieldGroup
          className="list-question"
          label={texts.othersQuestion}
          error={unanswered && others.includes(unanswered) ? texts.needsOthers : null}
        >
          <Checkbox
            label={texts.othersAdmit}
            checked={others.every(admitsAll)}
            onChecked={(checked) => answer(others, checked ? getAllValues : () => [])}
          />
        </FieldGroup>
      )}
    </>
  );
}
