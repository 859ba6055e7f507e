import type { LocalizedMessage } from '../../shared/i18n/messages';
import { messages } from '../messages';
import { capitalize } from './format';

/** Says what has become of the shifts of work that was entered late. */
export function ShiftNotes({ notes = [] }: { notes: readonly LocalizedMessage[] | undefined }) {
  return notes.length === 0 ? null : (
    <div className="dialog-warning stack">
      {notes.map((note, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: two notes can be equal
        <p key={index}>{`${capitalize(messages.formatMessage(note))}.`}</p>
      ))}
    </div>
  );
}
