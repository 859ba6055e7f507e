import { z } from 'zod';
import { type CommandDefinition, declareResponse } from '../definition';

export interface HelpResponse {
  readonly ok: true;
  readonly op: 'help';
  readonly text: string;
}

export const stop = defineWithoutArguments('stop');
export const exit = defineWithoutArguments('exit');

export const help = {
  op: 'help',
  permission: 'clerk',
  requestSchema: z.strictObject({ op: z.literal('help'), command: z.string().max(64).optional() }),
  response: declareResponse<HelpResponse>(),
} as const satisfies CommandDefinition;

function defineWithoutArguments<Op extends string>(op: Op) {
  return {
    op,
    permission: 'kiosks',
    requestSchema: z.strictObject({ op: z.literal(op) }),
    response: declareResponse<{ readonly ok: true; readonly op: Op }>(),
  } as const satisfies CommandDefinition;
}
