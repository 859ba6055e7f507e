import type { LocalizedMessage } from '../../shared/i18n/messages';
import { messages } from '../messages';
import { capitalize } from './format';

/** Says what has become of the shifts of work that was entered late. */
export function ShiftNotes({ notes = [] }: { notes: readonly LocalizedMessage[] | undefined }) {
  return notes.length === 0 ? null : (
    <p className="dialog-warning">{notes.map((note) => `${capitalize(messages.formatMessage(note))}.`).join(' ')}</p>
  );
}
