import { z } from 'zod';
import { KEYS_VERSION } from '../constants';
import { enrolmentSchema } from '../domain/enrolment';
import { hostSchema, portSchema } from '../domain/site';
import { type AppliedResult, defineLogView, type EntryDefinition } from './definition';
import { commandFields } from './fields';

/** The new kiosk: its keys, its name, and the address at which it was when it joined. */
export const newcomerFields = { enrolment: enrolmentSchema, name: z.string().min(1).max(80), host: hostSchema, port: portSchema };

const commandSchema = z.strictObject({ op: z.literal('enrol'), ...commandFields, ...newcomerFields });

export type EnrolCommand = z.infer<typeof commandSchema>;

/** Records the number and the keys of a new kiosk. There is no request for it: only a machine that has proved an invitation is enrolled. */
export const enrol = {
  op: 'enrol',
  notDone: 'changed',
  command: commandSchema,
  since: () => KEYS_VERSION,
  view: defineLogView({
    command: ({ enrolment, name, host, port }: EnrolCommand) => ({ enrolled: enrolment.kiosk, name, address: `${host}:${port}` }),
    result: (_: AppliedResult<'enrol'>) => ({}),
    commandText: ({ enrolled, name, address }) => `enrol ${enrolled} ${JSON.stringify(name)} ${address}`,
  }),
} as const satisfies EntryDefinition;
