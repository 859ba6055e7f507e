import { z } from 'zod';
import type { Definition } from './definition';
import { offline } from './parsing';

export const exit = {
  op: 'exit',
  permission: 'kiosks',
  request: z.strictObject({ op: z.literal('exit') }),
  help: [{ use: 'exit', does: 'a hard kill, as a power cut' }],
  parse: (words) => offline('exit', words),
  formatResponse: (_: { readonly ok: true; readonly op: 'exit' }) => 'killed, as by a power cut',
} as const satisfies Definition;
