import { z } from 'zod';
import { rejectExtraWords } from '../../terminal/parsing';
import type { CommandDefinition } from '../definition';

export const stop = {
  ...defineWithoutArguments('stop', 'hand the leadership over and shut this kiosk down cleanly; the prompt ends too'),
  permission: 'kiosks',
  formatResponse: (_: { readonly ok: true; readonly op: 'stop' }) => 'stopping; if this kiosk leads, it hands over first',
} as const satisfies CommandDefinition;

export const exit = {
  ...defineWithoutArguments('exit', 'kill this kiosk, as a power cut does; the prompt ends too'),
  permission: 'kiosks',
  formatResponse: (_: { readonly ok: true; readonly op: 'exit' }) => 'killed, as by a power cut',
} as const satisfies CommandDefinition;

export const help = {
  op: 'help',
  requestSchema: z.strictObject({ op: z.literal('help'), command: z.string().max(64).optional() }),
  help: [{ usage: 'help [command]', description: 'list the commands, or explain one' }],
  // Further words are ignored, so that `help change remove` explains `change`.
  parse: ([command]) => ({ op: 'help', command }),
  permission: 'clerk',
  formatResponse: ({ text }: { readonly ok: true; readonly op: 'help'; readonly text: string }) => text,
} as const satisfies CommandDefinition;

function defineWithoutArguments<Op extends string>(op: Op, description: string) {
  const parse = (words: readonly string[]) => {
    rejectExtraWords(words, `${op} stands alone`);
    return { op };
  };
  return { op, requestSchema: z.strictObject({ op: z.literal(op) }), help: [{ usage: op, description }], parse };
}
