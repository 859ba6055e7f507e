import { z } from 'zod';
import { change, kioskFields } from './change';
import type { Definition } from './definition';
import { requestFields } from './fields';
import { CHANGING_OPTIONS, kioskAndAddress, requestOptions, split } from './parsing';

const request = z.strictObject({ op: z.literal('add_kiosk'), ...kioskFields, ...requestFields });

export type AddKioskRequest = z.infer<typeof request>;

/** The same as `change add`. */
export const addKiosk = {
  op: 'add_kiosk',
  permission: 'kiosks',
  request,
  help: [
    {
      use: 'add_kiosk <kiosk_id> [host:port] [--id ID] [--timeout MS]',
      does: 'vote a running kiosk in, with progress; change remove takes it back',
    },
  ],
  parse(words): AddKioskRequest {
    const { positional, options } = split(words, CHANGING_OPTIONS);
    return { op: 'add_kiosk', ...kioskAndAddress('add_kiosk', positional), ...requestOptions(options) };
  },
  formatResponse: change.formatResponse,
} as const satisfies Definition;
