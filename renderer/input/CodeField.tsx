import { useRef } from 'react';
import { formatGroupedCode } from '../../shared/domain/gate/codes';
import { type FieldProps, TextField } from '../ui/fields';

interface CodeFieldProps extends Omit<FieldProps, 'className'> {
  /** The number of characters in each dash-separated group. It should match the screen or sheet from which the user copies the code. */
  readonly groupLength: number;
  readonly value: string;
  readonly onValue: (value: string) => void;
}

/** A text field for an alphanumeric code. As the user types, it converts the code to upper case and inserts dashes between the groups. */
export function CodeField({ groupLength, onValue, ...props }: CodeFieldProps) {
  const input = useRef<HTMLInputElement>(null);
  const regroup = (typed: string) => {
    const field = input.current!;
    const caret = formatGroupedCode(typed.slice(0, field.selectionStart ?? typed.length), groupLength).length;
    // Set the value and the caret here. If React set the value, the caret would jump to the end when the user edits the middle of the code.
    field.value = formatGroupedCode(typed, groupLength);
    field.setSelectionRange(caret, caret);
    onValue(field.value);
  };
  return (
    <TextField
      ref={input}
      className="code-field"
      autoCapitalize="characters"
      spellCheck={false}
      maxLength={80}
      onValue={regroup}
      {...props}
    />
  );
}
