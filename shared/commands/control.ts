import { z } from 'zod';
import type { CommandDefinition } from './definition';
import { rejectExtraWords } from './parsing';

export const stop = {
  ...defineWithoutArguments('stop', 'hand over leadership and shut down cleanly'),
  permission: 'kiosks',
  formatResponse: (_: { readonly ok: true; readonly op: 'stop' }) => 'stopping: leadership is handed over, then this kiosk leaves',
} as const satisfies CommandDefinition;

export const exit = {
  ...defineWithoutArguments('exit', 'a hard kill, as a power cut'),
  permission: 'kiosks',
  formatResponse: (_: { readonly ok: true; readonly op: 'exit' }) => 'killed, as by a power cut',
} as const satisfies CommandDefinition;

export const help = {
  ...defineWithoutArguments('help', 'this list'),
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
