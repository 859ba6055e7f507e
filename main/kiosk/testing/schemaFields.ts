import type { z } from 'zod';

/** Lists the paths of a schema's fields, such as `void.tickets`, and their enum and literal values, such as `shift.action.kind=open`. */
export function schemaFieldPaths(schema: z.core.$ZodType, path: string): readonly string[] {
  const { def } = (schema as z.core.$ZodTypes)._zod;
  switch (def.type) {
    case 'object':
      return Object.entries(def.shape).flatMap(([key, field]) => [`${path}.${key}`, ...schemaFieldPaths(field, `${path}.${key}`)]);
    case 'union':
      return def.options.flatMap((option) => schemaFieldPaths(option, path));
    case 'array':
      return schemaFieldPaths(def.element, path);
    case 'optional':
    case 'nullable':
      return schemaFieldPaths(def.innerType, path);
    case 'enum':
      return Object.values(def.entries).map((value) => `${path}=${value}`);
    case 'literal':
      return def.values.map((value) => `${path}=${String(value)}`);
    default:
      return [];
  }
}

/** Like `schemaFieldPaths`, but lists the fields that are present in a value. */
export function valueFieldPaths(value: unknown, path: string): readonly string[] {
  if (Array.isArray(value)) return value.flatMap((item) => valueFieldPaths(item, path));
  if (typeof value !== 'object' || value === null) return [`${path}=${String(value)}`];
  return Object.entries(value).flatMap(([key, field]) => [`${path}.${key}`, ...valueFieldPaths(field, `${path}.${key}`)]);
}
