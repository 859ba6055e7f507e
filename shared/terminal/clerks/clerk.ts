import type { ClerkRequest, ClerkResult } from '../../commands/clerks/clerk.format';
import type { ResponseTo } from '../../commands/definition';
import { DEFAULT_PERMISSIONS, PERMISSIONS, type Permission } from '../../constants';
import { clerkIdSchema, pinSchema } from '../../domain/clerks/clerks';
import type { CommandWords } from '../definition';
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
} from '../parsing';
import { quote } from '../typedText';

export const clerkWords = {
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
} as const satisfies CommandWords;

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
