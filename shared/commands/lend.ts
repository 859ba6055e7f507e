import { z } from 'zod';
import { RESERVES_VERSION } from '../constants';
import { reserveIdSchema } from '../domain/ids';
import { type Numbers, reserveSchema } from '../domain/reserves';
import { numbersText } from '../i18n/reserveText';
import type { Applied, EntryDefinition } from './definition';
import { logView } from './definition';
import { commandFields } from './fields';

const command = z.strictObject({
  op: z.literal('lend'),
  ...commandFields,
  incarnation: reserveSchema.shape.incarnation,
  certificate: reserveSchema.shape.certificate,
  /** The kiosk's newest reserve, or null. A delayed duplicate of the command names an older one, and so lends nothing. */
  after: reserveIdSchema.nullable(),
});

export type LendCommand = z.infer<typeof command>;

export interface LendResult extends Applied<'lend'> {
  /** Null if nothing was lent. */
  readonly reserve: string | null;
  readonly lent: readonly Numbers[];
}

/** A kiosk asks for a reserve. */
export const lend = {
  op: 'lend',
  notDone: 'changed',
  command,
  since: () => RESERVES_VERSION,
  view: logView({
    command: (_: LendCommand) => ({}),
    result: ({ reserve, lent }: LendResult) => ({ ...(reserve !== null && { reserve }), lent }),
    commandText: () => 'lend',
    resultText: ({ reserve, lent }) => (reserve === undefined ? 'nothing' : `reserve ${reserve}, ${numbersText(lent)}`),
  }),
} as const satisfies EntryDefinition;
