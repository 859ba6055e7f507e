import { type LucideIcon, Search } from 'lucide-react';
import { type ComponentProps, useId } from 'react';
import { messages } from '../messages';

export interface Option<V extends string = string> {
  readonly value: V;
  readonly label: string;
}

interface TextFieldProps extends ComponentProps<'input'> {
  readonly label: string;
  readonly onValue: (value: string) => void;
}

/** A labelled text input. `className` is applied to the wrapping `<label>`, and the remaining props are passed to the `<input>`. */
export function TextField({ label, className = '', onValue, ...props }: TextFieldProps) {
  return (
    <label className={`field ${className}`}>
      <span>{label}</span>
      <input autoComplete="off" {...props} onChange={({ target }) => onValue(target.value)} />
    </label>
  );
}

/** The field for the name of a person or an event. The on-screen keyboard capitalizes each word. */
export function NameField(props: Omit<TextFieldProps, 'label'>) {
  return <TextField label={messages.common.name} autoCapitalize="words" {...props} />;
}

interface SearchBoxProps extends Omit<TextFieldProps, 'label'> {
  /** The visible label. If you omit it, set `aria-label`. */
  readonly label?: string;
  readonly icon?: LucideIcon;
}

/** Like `TextField`, but with an icon inside the input. The default icon is a magnifying glass. */
export function SearchBox({ label, icon: Icon = Search, className = '', onValue, ...props }: SearchBoxProps) {
  const box = (
    <span className={`search-box ${label === undefined ? className : ''}`}>
      <Icon aria-hidden="true" />
      <input autoComplete="off" spellCheck={false} {...props} onChange={({ target }) => onValue(target.value)} />
    </span>
  );
  if (label === undefined) return box;
  return (
    // biome-ignore lint/a11y/noLabelWithoutControl: the input is inside `box`
    <label className={`field ${className}`}>
      <span>{label}</span>
      {box}
    </label>
  );
}

interface CheckboxProps {
  readonly label: string;
  readonly checked: boolean;
  readonly onChecked: (checked: boolean) => void;
}

export function Checkbox({ label, checked, onChecked }: CheckboxProps) {
  return (
    <label className="check control flex-row">
      <input type="checkbox" checked={checked} onChange={({ target }) => onChecked(target.checked)} />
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

export function SelectField<V extends string>({
  label,
  className = '',
  value,
  options,
  onChange,
}: ChoiceProps<V> & { className?: string }) {
  return (
    <label className={`field ${className}`}>
      <span>{label}</span>
      <select value={value} onChange={({ target }) => onChange(target.value as V)}>
        {options.map((option) => (
          <option key={option.value} value={option.value}>
            {option.label}
          </option>
        ))}
      </select>
    </label>
  );
}

export function SegmentedControl<V extends string>({ label, value, options, onChange }: ChoiceProps<V>) {
  const name = useId();
  return (
    <fieldset className="segmented cluster">
      <legend className="label">{label}</legend>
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
