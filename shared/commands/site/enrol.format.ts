import { z } from 'zod';
import { enrolmentSchema } from '../../domain/site/enrolment';
import { hostSchema, portSchema } from '../../domain/site/site';
import { type AppliedResult, defineLogView, type EntryDefinition } from '../definition';
import { commandFields } from '../fields.format';

/** The fields that describe a new kiosk: its keys, its name, and the address that it had when it joined. */
export const newKioskFields = { enrolment: enrolmentSchema, name: z.string().min(1).max(80), host: hostSchema, port: portSchema };

const commandSchema = z.strictObject({
  op: z.literal('enrol'),
  ...commandFields,
  ...newKioskFields,
  /** Whether the kiosk is to get a vote. */
  votes: z.boolean(),
});

export type EnrolCommand = z.infer<typeof commandSchema>;

/**
 * Records the id and the keys of a new kiosk. Users can't request this command. The inviting kiosk issues it once the new machine has
 * proved that it knows the invitation code.
 */
export const enrol = {
  op: 'enrol',
  refusalPhrase: 'changed',
  commandSchema,
  logView: defineLogView({
    command: ({ enrolment, name, host, port }: EnrolCommand) => ({ enrolled: enrolment.kiosk, name, address: `${host}:${port}` }),
    result: (_: AppliedResult<'enrol'>) => ({}),
  }),
} as const satisfies EntryDefinition;
