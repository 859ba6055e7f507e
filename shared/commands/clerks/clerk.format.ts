import { z } from 'zod';
import { clerkIdSchema, clerkNameSchema, permissionsSchema, pinSchema } from '../../domain/clerks/clerks';
import { pinHashSchema, resetCodeHashSchema } from '../../domain/clerks/pinHash';
import { type AppliedResult, declareResponse, defineLogView, type LoggedDefinition, type ResponseTo } from '../definition';
import { commandFields, requestFields } from '../fields.format';

/** Builds the schema for adding or changing a clerk. `pin` is the PIN's schema: plain text in a request, or a hash in the log. */
const buildActionSchema = <Pin extends z.ZodType>(pin: Pin) =>
  z.discriminatedUnion('kind', [
    z.strictObject({
      kind: z.literal('add'),
      target: clerkIdSchema,
      name: clerkNameSchema,
      permissions: permissionsSchema,
      pin,
      /** Set when adding the site's first clerk. The command is then refused if another kiosk has added a clerk in the meantime. */
      first: z.literal(true).optional(),
    }),
    z.strictObject({
      kind: z.literal('change'),
      target: clerkIdSchema,
      name: clerkNameSchema.optional(),
      permissions: permissionsSchema.optional(),
      pin: z.optional(pin),
      active: z.boolean().optional(),
    }),
  ]);

const opSchema = z.literal('clerk');
/** A request carries the plain PIN. The kiosk hashes it, and only the hash is written to the log. */
const requestSchema = z.strictObject({ op: opSchema, action: buildActionSchema(pinSchema), ...requestFields });
const commandSchema = z.strictObject({
  op: opSchema,
  ...commandFields,
  action: buildActionSchema(pinHashSchema),
  /** Set if the emergency sheet's reset code allows this change of a manager's PIN. No request can set it; see `PinReset`. */
  resetCodeHash: resetCodeHashSchema.optional(),
});

export type ClerkRequest = z.infer<typeof requestSchema>;
export type ClerkCommand = z.infer<typeof commandSchema>;
export type ClerkAction = ClerkCommand['action'];
export interface ClerkResult extends AppliedResult<'clerk'> {
  readonly clerk: string;
}

export const clerk = {
  op: 'clerk',
  /** Clerks may change their own PIN. */
  permission: ({ action }: ClerkRequest, context) => {
    const { kind, target, name, permissions } = action;
    const changesOwnPin =
      kind === 'change' && target === context.id && name === undefined && permissions === undefined && action.active === undefined;
    return changesOwnPin ? 'clerk' : 'clerks';
  },
  refusalPhrase: 'changed',
  requestSchema,
  commandSchema,
  response: declareResponse<ResponseTo<ClerkResult>>(),
  logView: defineLogView({
    command: ({ op, action, resetCodeHash }: ClerkCommand) => ({
      change: formatClerkAction(action),
      action: { op, action: withoutPin(action) },
      ...(resetCodeHash === undefined ? {} : { byResetCode: true }),
    }),
    result: (_: ClerkResult) => ({}),
  }),
} as const satisfies LoggedDefinition;

/** A clerk action with the PIN hash removed. `newPin` says whether the PIN changes. */
export type ClerkActionView = Pick<ClerkAction, 'kind' | 'target' | 'name' | 'permissions'> & {
  readonly active?: boolean | undefined;
  readonly newPin: boolean;
};

function withoutPin(action: ClerkAction): ClerkActionView {
  const { pin, ...rest } = action;
  return { ...rest, newPin: action.kind === 'change' && pin !== undefined };
}

function formatClerkAction(action: ClerkAction): string {
  const { kind, target, name, permissions, pin } = action;
  const parts = [
    name === undefined ? '' : `name ${name}`,
    permissions === undefined ? '' : `may ${permissions.join(' ') || 'nothing'}`,
    pin === undefined || kind === 'add' ? '' : 'new PIN',
    kind === 'add' || action.active === undefined ? '' : action.active ? 'enabled' : 'disabled',
  ];
  return `${kind} ${target}: ${parts.filter((part) => part !== '').join(', ')}`;
}
