// The words of a command line that are ours may be typed in any case. They are read from the commands' help, so that none can be forgotten.

import type { CommandWords } from './definition';
import { WORDS } from './table';
import { type Line, readOption, splitWords } from './words';

export const PARSEABLE_COMMANDS: readonly (CommandWords & { readonly op: string })[] = Object.entries(WORDS)
  .filter(([, words]) => 'parse' in words)
  .map(([op, words]) => ({ op, ...words }));

export const COMMAND_NAMES: readonly string[] = PARSEABLE_COMMANDS.map(({ op }) => op);

/** Splits a line into words, and spells its command, its action, its options and their keywords as `help` does. Other words stay as they are. */
export function splitCommand(line: Line): readonly string[] {
  const [op, ...rest] = spellFirst(splitWords(line), COMMAND_NAMES);
  if (op === undefined) return [];
  const words = spellFirst(rest, op === 'help' ? COMMAND_NAMES : listKeywordsAfter(op, op));
  const spellValue = (option: string, value: string) => findKeyword(value, listKeywordsAfter(op, `--${option}`)) ?? value;
  return [
    op,
    ...words.map((word, index) => {
      const [option, previous] = [readOption(word), readOption(words[index - 1] ?? '')];
      if (option !== null) return `--${option.name}${option.value === undefined ? '' : `=${spellValue(option.name, option.value)}`}`;
      return previous !== null && previous.value === undefined ? spellValue(previous.name, word) : word;
    }),
  ];
}

/** Returns the keywords that may follow a word of the command `op`, such as `create` after `event`, or `yes` after `--reentry`. */
function listKeywordsAfter(op: string, word: string): readonly string[] {
  const { help = [] } = PARSEABLE_COMMANDS.find((definition) => definition.op === op) ?? {};
  return help
    .flatMap(({ usage }) => usage.split(' ').flatMap((token, index, all) => (all[index - 1]?.replace('[', '') === word ? token : [])))
    .flatMap((token) => token.replace(/]$/, '').split('|'))
    .filter((token) => /^[a-z][a-z-]*$/.test(token));
}

/** If the first word is one of the keywords, it gets that spelling, and loses a comma after it, as in `change leader, 1`. */
function spellFirst(words: readonly string[], keywords: readonly string[]): readonly string[] {
  const [head = '', tail] = words[0]?.split(/,(.*)/s) ?? [];
  const keyword = findKeyword(head, keywords);
  return keyword === undefined ? words : [keyword, ...(tail ? [tail] : []), ...words.slice(words[1] === ',' ? 2 : 1)];
}

function findKeyword(word: string, keywords: readonly string[]): string | undefined {
  const fold = (text: string) => text.toLowerCase().replace(/(?<=[a-z])[-_](?=[a-z])/g, '');
  return keywords.find((keyword) => fold(keyword) === fold(word));
}
