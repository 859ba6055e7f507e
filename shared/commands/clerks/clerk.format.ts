import { z } from 'zod';
import { DEFAULT_PERMISSIONS, PERMISSIONS, type Permission } from '../../constants';
import { clerkIdSchema, clerkNameSchema, permissionsSchema, pinSchema } from '../../domain/clerks/clerks';
import { pinHashSchema, resetCodeHashSchema } from '../../domain/clerks/pinHash';
import {
  formatUnexpectedWord,
  idToDisplayName,
  NAME_LENGTH_MAX,
  ParseError,
  parseOptional,
  parseRequestOptions,
  REQUEST_OPTIONS,
  requireOneArgument,
  splitOptions,
} from '../../terminal/parsing';
import { quote } from '../../terminal/typedText';
import { type AppliedResult, defineLogView, type LoggedDefinition, type ResponseTo } from '../definition';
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
  help: [
    {
      usage: `clerk add <id> --pin PIN [--may all|PERMISSION,...] [--name TEXT]`,
      description: `somebody who sells at the windows; permissions: ${PERMISSIONS.join(', ')}`,
    },
    { usage: 'clerk change <id> [--pin PIN] [--may ...] [--name TEXT]', description: 'a new PIN, permissions or name' },
    { usage: 'clerk disable|enable <id>', description: 'forbid or allow signing in' },
  ],
  parse([kind, ...words]): ClerkRequest {
    const { positional, options } = splitOptions(words, [...REQUEST_OPTIONS, 'pin', 'may'], { texts: { name: NAME_LENGTH_MAX } });
    const text = options.get('name');
    const pin = options.get('pin');
    const permissionList = options.get('may');
    if (pin !== undefined && !pinSchema.safeParse(pin).success) throw new ParseError('--pin is 4 to 12 digits');
    const requestOptions = parseRequestOptions(options);
    switch (kind) {
      case 'add': {
        const target = parseClerkId(positional, kind);
        if (pin === undefined) throw new ParseError('say a PIN of 4 to 12 digits: --pin PIN');
        const permissions = permissionList === undefined ? [...DEFAULT_PERMISSIONS] : parsePermissions(permissionList);
        return { op: 'clerk', action: { kind, target, name: text ?? idToDisplayName(target), permissions, pin }, ...requestOptions };
      }
      case 'change': {
        const target = parseClerkId(positional, kind);
        if (pin === undefined && permissionList === undefined && text === undefined)
          throw new ParseError('say what is to be changed: --pin, --may or --name');
        const permissions = parseOptional(permissionList, parsePermissions);
        return { op: 'clerk', action: { kind, target, name: text, permissions, pin }, ...requestOptions };
      }
      case 'disable':
      case 'enable': {
        const target = parseClerkId(positional, kind);
        if (pin !== undefined || permissionList !== undefined || text !== undefined)
          throw new ParseError(`clerk ${kind} takes a clerk alone; change the rest with: clerk change ${target}`);
        return { op: 'clerk', action: { kind: 'change', target, active: kind === 'enable' }, ...requestOptions };
      }
      default:
        throw new ParseError(`say what to do with which clerk: clerk add|change|disable|enable <id>${formatUnexpectedWord(kind)}`);
    }
  },
  formatResponse: ({ clerk: id }: ResponseTo<ClerkResult>) => `clerk ${id}: done`,
  logView: defineLogView({
    command: ({ op, action, resetCodeHash }: ClerkCommand) => ({
      change: formatClerkAction(action),
      action: { op, action: withoutPin(action) },
      ...(resetCodeHash === undefined ? {} : { byResetCode: true }),
    }),
    result: (_: ClerkResult) => ({}),
  }),
} as const satisfies LoggedDefinition;

function parseClerkId(positional: readonly string[], kind: string): string {
  const id = requireOneArgument(positional, `say which clerk: clerk ${kind} <id>`);
  if (!clerkIdSchema.safeParse(id).success)
    throw new ParseError(`${quote(id)} is not a valid clerk id: 1 to 64 letters, digits, dots, dashes and underscores, and not "operator"`);
  return id;
}

function parsePermissions(text: string): Permission[] {
  if (text === 'all') return [...PERMISSIONS];
  return text.split(',').map((word) => {
    const permission = PERMISSIONS.find((candidate) => candidate === word.toLowerCase());
    if (permission === undefined)
      throw new ParseError(`there is no permission ${quote(word)}; permissions: all, or some of ${PERMISSIONS.join(',')}`);
    return permission;
  });
}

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
