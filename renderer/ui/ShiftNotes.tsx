import type { LocalizedMessage } from '../../shared/i18n/messages';
import { messages } from '../messages';
import { capitalize } from './format';

/** An entry that a hand-in does not enter stands below the advice for its kind, which has no values. */
const isItem = ({ code, values }: LocalizedMessage) => code.startsWith('lost_') && values.length > 0;

/** Says what has become of the shifts of work that was entered late. The notes about missing reserves have the same form. */
export function ShiftNotes({ notes = [] }: { notes: readonly LocalizedMessage[] | undefined }) {
  return notes.length === 0 ? null : (
    <div className="dialog-warning stack">
      {notes.map((note, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: two notes can be equal
        <p key={index} className={isItem(note) ? 'dialog-item' : undefined}>{`${capitalize(messages.formatMessage(note))}.`}</p>
      ))}
    </div>
  );
}
