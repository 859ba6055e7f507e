import type { LocalizedMessage } from '../../shared/i18n/messages';
import { messages, withNames } from '../messages';
import { capitalize } from './format';

/** Splits a message after its first clause, which says what is the matter. The rest begins with the punctuation between them. */
export function splitFirstClause(message: LocalizedMessage): readonly [clause: string, rest: string] {
  const text = capitalize(messages.formatMessage(message));
  // A name such as "Cup: final" must not end the clause.
  const values = withNames(message).values.map((value) => (typeof value === 'string' ? value.replaceAll(' ', '_') : value));
  const end = new RegExp(messages.state.endOfClause).exec(messages.formatMessage({ ...message, values }))?.index ?? text.length;
  return [text.slice(0, end), text.slice(end)];
}
