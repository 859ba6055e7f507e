import { z } from 'zod';
import type { Definition } from './definition';
import { offline } from './parsing';

export const stop = {
  op: 'stop',
  permission: 'kiosks',
  request: z.strictObject({ op: z.literal('stop') }),
  help: [{ use: 'stop', does: 'hand leadership over and leave in order' }],
  parse: (words) => offline('stop', words),
  formatResponse: (_: { readonly ok: true; readonly op: 'stop' }) => 'stopping: leadership is handed over, then this kiosk leaves',
} as const satisfies Definition;
