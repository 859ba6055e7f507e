import { TextField } from '../ui/fields';

/** A field for a code of letters and digits. Case and dashes don't matter. */
export function CodeField(props: { label: string; value: string; onValue: (value: string) => void }) {
  return <TextField className="assistant-code" autoCapitalize="characters" spellCheck={false} maxLength={60} {...props} />;
}
