import { z } from 'zod';
import type { Definition } from './definition';
import { alone } from './parsing';

export const help = {
  op: 'help',
  permission: 'clerk',
  request: z.strictObject({ op: z.literal('help') }),
  help: [{ use: 'help', does: 'this list' }],
  parse: (words) => alone('help', words),
  answerText: ({ text }: { readonly ok: true; readonly op: 'help'; readonly text: string }) => text,
} as const satisfies Definition;
