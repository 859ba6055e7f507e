import { z } from 'zod';
import type { CommandDefinition } from './definition';
import { rejectExtraWords } from './parsing';

export const stop = {
  op: 'stop',
  permission: 'kiosks',
  requestSchema: z.strictObject({ op: z.literal('stop') }),
  help: [{ usage: 'stop', description: 'hand over leadership and shut down cleanly' }],
  parse: (words) => parseWithoutArguments('stop', words),
  formatResponse: (_: { readonly ok: true; readonly op: 'stop' }) => 'stopping: leadership is handed over, then this kiosk leaves',
} as const satisfies CommandDefinition;

export const exit = {
  op: 'exit',
  permission: 'kiosks',
  requestSchema: z.strictObject({ op: z.literal('exit') }),
  help: [{ usage: 'exit', description: 'a hard kill, as a power cut' }],
  parse: (words) => parseWithoutArguments('exit', words),
  formatResponse: (_: { readonly ok: true; readonly op: 'exit' }) => 'killed, as by a power cut',
} as const satisfies CommandDefinition;

export const help = {
  op: 'help',
  permission: 'clerk',
  requestSchema: z.strictObject({ op: z.literal('help') }),
  help: [{ usage: 'help', description: 'this list' }],
  parse: (words) => parseWithoutArguments('help', words),
  formatResponse: ({ text }: { readonly ok: true; readonly op: 'help'; readonly text: string }) => text,
} as const satisfies CommandDefinition;

function parseWithoutArguments<Op extends string>(op: Op, words: readonly string[]): { op: Op } {
  rejectExtraWords(words, `${op} stands alone`);
  return { op };
}
