import { type LucideIcon, Plus, Search } from 'lucide-react';
import { type ComponentProps, createContext, type MouseEvent, type ReactNode, useContext, useId } from 'react';
import { flushSync } from 'react-dom';
import { CUSTOMER_NAME_LENGTH_MAX } from '../../shared/constants';
import { messages } from '../messages';
import { Button } from './Button';

export interface Option<V extends string = string> {
  readonly value: V;
  readonly label: string;
}

/** The attributes that tie a control to its field's label and error. */
type ControlProps = Pick<ComponentProps<'input'>, 'id' | 'aria-describedby' | 'aria-invalid'>;

export interface FieldProps {
  readonly label: string;
  /** What is wrong with this field's value. It is shown below the field, which is then outlined. */
  readonly error?: string | null | undefined;
  /** What to know before filling in the field. It is shown below it. */
  readonly hint?: string | undefined;
  readonly className?: string | undefined;
}

/** True beside a page's title. Those controls say what they are themselves, so that the titles of all pages are level. */
export const HidesLabels = createContext(false);

/** A control with its label and its own error. */
export function Field({ label, error, hint, className = '', children }: FieldProps & { children: (control: ControlProps) => ReactNode }) {
  const id = useId();
  return (
    <div className={`field ${className}`}>
      <label htmlFor={id} className={useContext(HidesLabels) ? 'visually-hidden' : undefined}>
        {label}
      </label>
      {children({
        id,
        ...(hint && { 'aria-describedby': `${id}-hint` }),
        ...(error && { 'aria-invalid': true, 'aria-describedby': `${id}-error` }),
      })}
      <FieldError id={`${id}-error`} error={error} />
      {hint && (
        <span id={`${id}-hint`} className="field-hint">
          {hint}
        </span>
      )}
    </div>
  );
}

/** Several controls that answer one question, with their common label and error. */
export function FieldGroup({ label, error, children, ...props }: Omit<FieldProps, 'hint'> & ComponentProps<'fieldset'>) {
  const id = useId();
  return (
    <fieldset aria-describedby={error ? id : undefined} {...props}>
      <legend className="label">{label}</legend>
      <FieldError id={id} error={error} />
      {children}
    </fieldset>
  );
}

/** Adds a row to the `FieldGroup` around it, and moves the focus to that row's first field, so that typing goes there. */
export function AddRowButton({ label, onAdd }: { label: string; onAdd: () => void }) {
  const addRow = ({ currentTarget }: MouseEvent) => {
    const fields = currentTarget.closest('fieldset')!.getElementsByTagName('input');
    const oldFields = new Set(fields);
    flushSync(onAdd);
    [...fields].find((field) => !oldFields.has(field))?.focus();
  };
  return (
    <div>
      <Button icon={Plus} data-opens-keyboard onClick={addRow}>
        {label}
      </Button>
    </div>
  );
}

function FieldError({ id, error }: { id: string; error: FieldProps['error'] }) {
  if (!error) return null;
  return (
    <span id={id} className="field-error" role="alert">
      {error}
    </span>
  );
}

interface TextFieldProps extends FieldProps, Omit<ComponentProps<'input'>, 'className'> {
  readonly onValue: (value: string) => void;
}

/** A text input in a `Field`. The props that are not the field's are passed to the `<input>`. */
export function TextField({ label, error, hint, className, onValue, ...props }: TextFieldProps) {
  return (
    <Field label={label} error={error} hint={hint} className={className}>
      {(control) => <input autoComplete="off" {...control} {...props} onChange={({ target }) => onValue(target.value)} />}
    </Field>
  );
}

/** The field for the name of a person, a place or an event. The on-screen keyboard capitalizes each word. */
export function NameField(props: Omit<TextFieldProps, 'label'> & { label?: string }) {
  return <TextField label={messages.common.name} autoCapitalize="words" {...props} />;
}

/** The field for a customer's name, which goes into the log. */
export function CustomerNameField(props: ComponentProps<typeof NameField>) {
  return <NameField maxLength={CUSTOMER_NAME_LENGTH_MAX} hint={messages.common.nameIsKept} {...props} />;
}

interface SearchBoxProps extends Omit<TextFieldProps, 'label' | 'error' | 'hint'> {
  /** The visible label. If you omit it, set `aria-label`. */
  readonly label?: string;
  readonly icon?: LucideIcon;
}

/** Like `TextField`, but with an icon inside the input. The default icon is a magnifying glass. */
export function SearchBox({ label, icon: Icon = Search, className = '', onValue, ...props }: SearchBoxProps) {
  const renderBox = (control?: ControlProps) => (
    <span className={`search-box ${control ? '' : className}`}>
      <Icon aria-hidden="true" />
      <input autoComplete="off" spellCheck={false} {...control} {...props} onChange={({ target }) => onValue(target.value)} />
    </span>
  );
  if (label === undefined) return renderBox();
  return (
    <Field label={label} className={className}>
      {renderBox}
    </Field>
  );
}

interface CheckboxProps {
  readonly label: string;
  readonly 'aria-label'?: string;
  readonly checked: boolean;
  readonly onChecked: (checked: boolean) => void;
}

export function Checkbox({ label, onChecked, ...props }: CheckboxProps) {
  return (
    <label className="check control flex-row">
      <input type="checkbox" {...props} onChange={({ target }) => onChecked(target.checked)} />
      <span>{label}</span>
    </label>
  );
}

export interface ChoiceProps<V extends string> {
  readonly label: string;
  readonly value: V;
  readonly options: readonly Option<V>[];
  readonly onChange: (value: V) => void;
}

export function SelectField<V extends string>({ value, options, onChange, ...field }: ChoiceProps<V> & FieldProps) {
  return (
    <Field {...field}>
      {(control) => (
        <select {...control} value={value} onChange={({ target }) => onChange(target.value as V)}>
          {options.map((option) => (
            <option key={option.value} value={option.value}>
              {option.label}
            </option>
          ))}
        </select>
      )}
    </Field>
  );
}

/** Without a `value`, no segment is chosen. */
export function SegmentedControl<V extends string>(props: Omit<ChoiceProps<V>, 'value'> & { readonly value: V | undefined }) {
  const { label, value, options, onChange } = props;
  const name = useId();
  return (
    <fieldset className="segmented cluster">
      <legend className={useContext(HidesLabels) ? 'visually-hidden' : 'label'}>{label}</legend>
      {options.map((option) => (
        <label key={option.value} className="segment">
          <input type="radio" name={name} checked={option.value === value} onChange={() => onChange(option.value)} />
          <span className="control">{option.label}</span>
        </label>
      ))}
    </fieldset>
  );
}

export function toOptions<V extends string>(values: readonly V[], labels: Readonly<Record<NoInfer<V>, string>>): readonly Option<V>[] {
  return values.map((value) => ({ value, label: labels[value] }));
}
