import { useRef } from 'react';
import { groupCode } from '../../shared/domain/codes';
import { TextField } from '../ui/fields';

interface CodeFieldProps {
  readonly label: string;
  /** The number of characters between two dashes, as on the screen or sheet from which the code is copied. */
  readonly groupLength: number;
  readonly value: string;
  readonly onValue: (value: string) => void;
}

/** A field for a code of letters and digits, which it shows in capitals and in groups as the code is typed. */
export function CodeField({ groupLength, onValue, ...props }: CodeFieldProps) {
  const input = useRef<HTMLInputElement>(null);
  const regroup = (typed: string) => {
    const field = input.current!;
    const caret = groupCode(typed.slice(0, field.selectionStart ?? typed.length), groupLength).length;
    // Write the value before React does, which would move the caret to the end during a correction.
    field.value = groupCode(typed, groupLength);
    field.setSelectionRange(caret, caret);
    onValue(field.value);
  };
  return (
    <TextField
      ref={input}
      className="assistant-code"
      autoCapitalize="characters"
      spellCheck={false}
      maxLength={80}
      onValue={regroup}
      {...props}
    />
  );
}
