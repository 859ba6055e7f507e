import { z } from 'zod';
import { getLinesVersion } from '../../domain/events/packagePrices';
import { namesakeFields, packageSchema } from '../../domain/events/packageSpec';
import { FEATURES } from '../../domain/site/features';
import { type AppliedResult, declareResponse, defineLogView, type LoggedDefinition, type ResponseTo } from '../definition';
import { commandFields, requestFields } from '../fields.format';

const { id, name, price, tickets, events } = packageSchema.shape;
export const packageActionSchema = z.discriminatedUnion('kind', [
  packageSchema.extend({ kind: z.literal('create') }),
  /** Changes the fields that are given. With `events: null`, the package is for any one event. Sales keep what they were sold with. */
  z.strictObject({
    kind: z.literal('change'),
    id,
    name: name.optional(),
    price: price.optional(),
    tickets: tickets.optional(),
    events: events.nullable(),
  }),
  /** Removes the package. Its sold tickets stay valid. */
  z.strictObject({ kind: z.literal('withdraw'), id }),
]);

const fields = { op: z.literal('package'), action: packageActionSchema };
const requestSchema = z.strictObject({ ...fields, ...requestFields });
const commandSchema = z.strictObject({ ...fields, ...commandFields, ...namesakeFields });

export type PackageAction = z.infer<typeof packageActionSchema>;
export type PackageRequest = z.infer<typeof requestSchema>;
export type PackageCommand = z.infer<typeof commandSchema>;
export interface PackageResult extends AppliedResult<'package'> {
  readonly kind: PackageAction['kind'];
  /** The package's id. */
  readonly package: string;
  readonly name: string;
}

export const ticketPackage = {
  op: 'package',
  permission: 'events',
  refusalPhrase: 'changed',
  getMinVersion: ({ action, namesakes }: PackageCommand) =>
    Math.max(
      namesakes === undefined ? 1 : FEATURES.namesakes,
      getLinesVersion(namesakes),
      getLinesVersion('tickets' in action ? action.tickets : []),
    ),
  requestSchema,
  commandSchema,
  response: declareResponse<ResponseTo<PackageResult>>(),
  logView: defineLogView({
    command: ({ op, action }: PackageCommand) => ({ action: { op, action } }),
    result: (result: PackageResult) => ({ package: result.package }),
  }),
} as const satisfies LoggedDefinition;
