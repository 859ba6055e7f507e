import { expect, it } from 'vitest';
import { z } from 'zod';
import { newSiteSchema } from '../../../shared/api/assistant';
import { COMMANDS } from '../../../shared/commands';
import { LATEST_TIME } from '../../../shared/constants';
import { handInSchema } from './handIn';

/** All that can bring a value into the log. */
const INPUTS: Readonly<Record<string, z.ZodType>> = {
  ...Object.fromEntries(COMMANDS.map(({ op, requestSchema }) => [`the request ${op}`, requestSchema])),
  'a hand-in': handInSchema,
  'a new site': newSiteSchema,
};

/** Reports whether a pattern matches only strings of a limited length. */
function limitsLength(pattern: string): boolean {
  const outline = pattern.replace(/\\.|\[(?:\\.|[^\]])*\]/g, 'x');
  let topLevel = outline;
  while (/\([^()]*\)/.test(topLevel)) topLevel = topLevel.replace(/\([^()]*\)/g, 'x');
  return !/[*+]|,\}/.test(outline) && topLevel.split('|').every((option) => /^\^.*\$$/.test(option));
}

/** Returns the paths of the strings, lists, objects and numbers that may have any size. No number may be larger than a time. */
function listUnbounded(schema: z.core.JSONSchema.JSONSchema, path: string): string[] {
  const { type, properties = {}, additionalProperties, items, prefixItems = [], anyOf, oneOf, maxItems, maxLength, pattern } = schema;
  const listIn = (part: unknown, name: string) => listUnbounded(part as typeof schema, `${path}${name}`);
  const options = anyOf ?? oneOf;
  if (options !== undefined) return options.flatMap((option) => listIn(option, ''));
  if ('const' in schema || 'enum' in schema || type === 'boolean' || type === 'null') return [];
  const unless = (isBounded: boolean) => (isBounded ? [] : [path]);
  const { minimum = -Infinity, maximum = schema.exclusiveMaximum ?? Infinity } = schema;
  switch (type) {
    case 'object':
      return [...unless(!additionalProperties), ...Object.entries(properties).flatMap(([key, field]) => listIn(field, `.${key}`))];
    case 'array':
      return [...unless(!items || maxItems !== undefined), ...[...prefixItems, items || []].flat().flatMap((item) => listIn(item, '[]'))];
    case 'string':
      return unless(maxLength !== undefined || (pattern !== undefined && limitsLength(pattern)));
    default:
      return unless(minimum >= -LATEST_TIME && Number(maximum) <= LATEST_TIME);
  }
}

const check = (schema: z.ZodType) => listUnbounded(z.toJSONSchema(schema, { unrepresentable: 'any' }), '');

it.for(Object.keys(INPUTS))('everything in %s has a bound', (name) => {
  // What a ledger says that its kiosk has answered is never entered.
  expect(check(INPUTS[name]!).filter((path) => path !== '.ledgers[].records[].result')).toEqual([]);
});

it('a missing bound is found, however deep it lies', () => {
  const unbounded = [
    ...[z.string(), z.string().regex(/^\d+$/), z.string().regex(/^a{2,}$/), z.string().regex(/^a|b$/), z.iso.datetime()],
    ...[z.int().min(0), z.number().max(1), z.array(z.boolean()), z.record(z.string(), z.boolean()), z.unknown()],
  ];
  for (const field of unbounded)
    expect(check(z.object({ a: z.array(z.union([z.null(), z.object({ b: field.optional() })])).max(1) }))).toEqual(['.a[].b']);
});
