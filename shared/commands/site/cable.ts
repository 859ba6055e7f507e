import { z } from 'zod';
import { type KioskId, kioskIdSchema } from '../../ballot';
import { parseKioskAndAddress, splitList, splitOptions } from '../../terminal/parsing';
import type { CommandDefinition } from '../definition';

/** As many as there are kiosk ids. */
const KIOSKS_MAX = 255;

/** The kiosks from which a kiosk of the demo is unplugged. `all` is a pulled cable, and so includes those that come later. */
export type Unplugged = readonly KioskId[] | 'all';

export interface CableResponse {
  readonly ok: true;
  readonly op: 'unplug' | 'plug';
  /** The state after the command. */
  readonly unplugged: Unplugged;
}

export const unplug = define('unplug', 'in the demo: cut all links of this kiosk, or those to these kiosks; a restart plugs it in');
export const plug = define('plug', 'in the demo: undo unplug, for all links or for those to these kiosks');

export type CableRequest = z.infer<typeof unplug.requestSchema | typeof plug.requestSchema>;

function define<Op extends CableResponse['op']>(op: Op, description: string) {
  return {
    op,
    permission: 'kiosks',
    /** Without `kiosks`, the command is for all links. */
    requestSchema: z.strictObject({ op: z.literal(op), kiosks: z.array(kioskIdSchema).min(1).max(KIOSKS_MAX).optional() }),
    help: [{ usage: `${op} [kiosk_id ...]`, description }],
    parse(words: readonly string[]) {
      const kiosks = splitList(splitOptions(words, []).positional).map((word) => parseKioskAndAddress(op, [word]).kiosk);
      return { op, kiosks: kiosks.length === 0 ? undefined : kiosks };
    },
    formatResponse({ unplugged }: CableResponse): string {
      if (unplugged === 'all') return 'unplugged from all kiosks';
      return unplugged.length === 0 ? 'plugged in' : `unplugged from kiosk${unplugged.length === 1 ? '' : 's'} ${unplugged.join(' ')}`;
    },
  } as const satisfies CommandDefinition;
}
