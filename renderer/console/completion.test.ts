import { describe, expect, it } from 'vitest';
import { COMMAND_OPTIONS } from '../../shared/api/commandLine';
import { complete, type Vocabulary } from './completion';

const vocabulary: Vocabulary = {
  commands: ['buy', 'cancel', 'change', 'show', 'status', 'stop'],
  argumentWords: { change: ['add', 'address', 'remove'], buy: ['match', 'match/adult', 'final'] },
  options: { buy: ['--id', '--timeout'], event: COMMAND_OPTIONS.event! },
};

describe('completion in the console', () => {
  it('completes a word if only one matches, and adds a space', () => {
    expect(complete('b', vocabulary)).toEqual({ line: 'buy ', choices: [] });
    expect(complete('change r', vocabulary)).toEqual({ line: 'change remove ', choices: [] });
    expect(complete('buy 2 match/adult --t', vocabulary)).toEqual({ line: 'buy 2 match/adult --timeout ', choices: [] });
  });

  it('completes the common beginning of several words, and lists them', () => {
    expect(complete('c', vocabulary)).toEqual({ line: 'c', choices: ['cancel', 'change'] });
    expect(complete('change a', vocabulary)).toEqual({ line: 'change add', choices: ['add', 'address'] });
    expect(complete('', vocabulary)?.choices).toEqual(vocabulary.commands);
  });

  it('offers only the command’s own options', () => {
    expect(complete('event create cup --ca', vocabulary)).toEqual({ line: 'event create cup --capacity ', choices: [] });
    expect(complete('show --', vocabulary)).toBeNull();
    for (const [command, options] of [
      ['buy', ['--pay', '--given', '--expects', '--id', '--timeout', '--clerk']],
      ['event', ['--capacity', '--price', '--starts', '--name', '--id']],
      ['clerk', ['--pin', '--may', '--name']],
      ['shift', ['--shift', '--reason']],
      ['status', ['--watch']],
    ] as const)
      expect(COMMAND_OPTIONS[command]).toEqual(expect.arrayContaining([...options]));
    expect(COMMAND_OPTIONS.show).toEqual(['--all', '--from', '--last']);
  });

  it('offers categories only after the slash', () => {
    const seasonVocabulary: Vocabulary = {
      ...vocabulary,
      argumentWords: { buy: ['cup', 'cup/adult', 'cup/child', 'gala', 'gala/all', 'open'] },
    };
    expect(complete('buy ', seasonVocabulary)?.choices).toEqual(['cup', 'gala', 'open']);
    expect(complete('buy c', seasonVocabulary)).toEqual({ line: 'buy cup', choices: [] });
    expect(complete('buy cup', seasonVocabulary)).toEqual({ line: 'buy cup/', choices: ['cup/adult', 'cup/child'] });
    expect(complete('buy cup/c', seasonVocabulary)).toEqual({ line: 'buy cup/child ', choices: [] });
    expect(complete('buy o', seasonVocabulary)).toEqual({ line: 'buy open ', choices: [] });
  });

  it('does nothing if nothing matches', () => {
    expect(complete('x', vocabulary)).toBeNull();
    expect(complete('show f', vocabulary)).toBeNull();
    expect(complete('buy 2 final', vocabulary)).toBeNull();
  });
});
