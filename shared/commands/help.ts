import { z } from 'zod';
import type { Definition } from './definition';
import { offline } from './parsing';

export const help = {
  op: 'help',
  permission: 'clerk',
  request: z.strictObject({ op: z.literal('help') }),
  help: [{ use: 'help', does: 'this list' }],
  parse: (words) => offline('help', words),
  formatResponse: ({ text }: { readonly ok: true; readonly op: 'help'; readonly text: string }) => text,
} as const satisfies Definition;
