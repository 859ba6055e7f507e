import type { HelpResponse } from '../../commands/site/control';
import type { CommandWords } from '../definition';
import { rejectExtraWords } from '../parsing';

export const stopWords = {
  ...defineWithoutArguments('stop', 'hand the leadership over and shut this kiosk down cleanly; the prompt ends too'),
  formatResponse: () => 'stopping; if this kiosk leads, it hands over first',
} as const satisfies CommandWords;

export const exitWords = {
  ...defineWithoutArguments('exit', 'kill this kiosk, as a power cut does; the prompt ends too'),
  formatResponse: () => 'killed, as by a power cut',
} as const satisfies CommandWords;

export const helpWords = {
  help: [{ usage: 'help [command]', description: 'list the commands, or explain one' }],
  // Further words are ignored, so that `help change remove` explains `change`.
  parse: ([command]) => ({ op: 'help', command }),
  formatResponse: ({ text }: HelpResponse) => text,
} as const satisfies CommandWords;

function defineWithoutArguments(op: string, description: string) {
  const parse = (words: readonly string[]) => {
    rejectExtraWords(words, `${op} stands alone`);
    return { op };
  };
  return { help: [{ usage: op, description }], parse };
}
