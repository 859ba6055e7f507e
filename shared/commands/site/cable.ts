import { z } from 'zod';
import { type KioskId, kioskIdSchema } from '../../ballot';
import { type CommandDefinition, declareResponse } from '../definition';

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

export const unplug = define('unplug');
export const plug = define('plug');

export type CableRequest = z.infer<typeof unplug.requestSchema | typeof plug.requestSchema>;

function define<Op extends CableResponse['op']>(op: Op) {
  return {
    op,
    permission: 'kiosks',
    /** Without `kiosks`, the command is for all links. */
    requestSchema: z.strictObject({ op: z.literal(op), kiosks: z.array(kioskIdSchema).min(1).max(KIOSKS_MAX).optional() }),
    response: declareResponse<CableResponse>(),
  } as const satisfies CommandDefinition;
}
