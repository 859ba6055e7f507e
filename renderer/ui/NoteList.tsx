import { TriangleAlert } from 'lucide-react';
import type { LocalizedMessage } from '../../shared/i18n/messages';
import { messages } from '../messages';
import { capitalize } from './format';

export type Note = LocalizedMessage | string | false | null | undefined;

/** An entry that a hand-in does not enter stands below the advice for its kind, which has no values. */
const isItem = ({ code, values }: LocalizedMessage) => code.startsWith('lost_') && values.length > 0;

/** Lists what needs a manager's attention after a hand-in, an import or a restore. */
export function NoteList({ notes }: { notes: readonly Note[] }) {
  const rows: { readonly text: string; readonly items: string[] }[] = [];
  let heading: (typeof rows)[number] | undefined;
  for (const note of notes) {
    if (!note) continue;
    const text = typeof note === 'string' ? note : `${capitalize(messages.formatMessage(note))}.`;
    if (heading !== undefined && typeof note !== 'string' && isItem(note)) heading.items.push(text);
    else {
      rows.push({ text, items: [] });
      heading = typeof note !== 'string' && note.values.length === 0 ? rows.at(-1) : undefined;
    }
  }
  return rows.length === 0 ? null : (
    <ul className="dialog-notes" data-testid="notes">
      {rows.map(({ text, items }, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: two notes can be equal
        <li key={index}>
          <TriangleAlert aria-hidden />
          <div>
            <p>{text}</p>
            <Bullets items={items} />
          </div>
        </li>
      ))}
    </ul>
  );
}

export function Bullets({ items }: { items: readonly string[] }) {
  return items.length === 0 ? null : (
    <ul className="dialog-bullets">
      {items.map((item, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: two items can be equal
        <li key={index}>{item}</li>
      ))}
    </ul>
  );
}
