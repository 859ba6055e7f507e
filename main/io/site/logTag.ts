import { randomInt } from 'node:crypto';

/** Without vowels, no tag is a word. Without 0, 1 and l, none is misread. */
const LETTERS = 'bcdfghjkmnpqrstvwxz';
const CHARACTERS = `${LETTERS}23456789`;

/** Returns a random tag for a new log, such as k3f. There are about 14,000. */
export function generateLogTag(): string {
  return [LETTERS, CHARACTERS, CHARACTERS].map((alphabet) => alphabet[randomInt(alphabet.length)]).join('');
}
