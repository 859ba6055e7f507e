import { type Request, requestSchema } from '../../../shared/api/requests';
import { SYSTEM_CLERK } from '../../../shared/constants';
import { OPERATOR } from '../../../shared/domain/clerks/clerks';
import { findById } from '../../../shared/terminal/typedText';
import type { ShopReader } from '../../core/tickets';
import { expandHome } from '../../io/site/folders';

interface Site {
  readonly engine: { readonly shop: ShopReader };
  readonly files: { readonly site: { readonly site: string } };
}

/** Returns what a typed text stands for. `event` is the event that the text belongs to, if the request names one. */
type Resolver = (text: string, event: string | undefined) => string;

/**
 * Gives the ids in a typed request the case that they have at the site, and expands `~` in its paths. The id of something new stays as it
 * is, and so does one that fits nothing or several things, which is then refused as unknown.
 */
export function resolveTyped<R extends Request>(request: R, { engine: { shop }, files }: Site): R {
  const among = (listIds: () => Iterable<string>) => (text: string) =>
    findById(
      Array.from(listIds(), (id) => ({ id })),
      text,
    )?.id ?? text;
  const toEvent = among(() => shop.inventory.ids);
  const event = (text: string) => (shop.inventory.get(text) === undefined ? toEvent(text) : text);
  const toPackage = among(() => shop.packages.keys());
  const clerk = among(() => new Set([OPERATOR, SYSTEM_CLERK, ...shop.clerks.keys()]));
  const category: Resolver = (text, eventId) => {
    const pools = eventId === undefined ? shop.inventory.pools : [shop.inventory.get(eventId) ?? []].flat();
    // The repeat of a sale may name a price that was removed since.
    if (pools.some(({ spec }) => spec.categories.some(({ id }) => id === text))) return text;
    const categories = pools.flatMap((pool) => pool.categories);
    // The window shows only a price's name, which may have left its id behind.
    const named = categories.map(({ id, name }) => ({ id: name, category: id }));
    return findById(categories, text)?.id ?? findById(named, text)?.category ?? text;
  };
  const { op } = request;
  const kind = 'action' in request && typeof request.action === 'object' ? request.action.kind : undefined;
  /** By the name of the field, wherever it is in the request. */
  const resolvers: Partial<Record<string, Resolver>> = {
    event,
    events: event,
    gate: event,
    category,
    idChecks: category,
    package: toPackage,
    clerk,
    ...(op === 'clerk' && kind !== 'add' && { target: clerk }),
    ...(op === 'recover' && { site: among(() => [files.site.site]) }),
    ...(op === 'import' && { file: expandHome, codeFile: expandHome }),
    ...(op === 'backups' && { target: expandHome }),
  };
  let hasChanged = false;
  const replace = (text: string, meant = text) => {
    hasChanged ||= meant !== text;
    return meant;
  };
  const resolve = (value: unknown, field: string, eventId: string | undefined): unknown => {
    if (typeof value === 'string') return replace(value, resolvers[field]?.(value, eventId));
    if (typeof value !== 'object' || value === null) return value;
    if (Array.isArray(value)) return value.map((item) => resolve(item, field, eventId));
    const ownEvent = 'event' in value && typeof value.event === 'string' ? event(value.event) : eventId;
    return Object.fromEntries(Object.entries(value).map(([name, item]) => [name, resolve(item, name, ownEvent)]));
  };
  let resolved = resolve(request, '', undefined) as R;
  if (resolved.op === 'package' && kind !== 'create')
    resolved = { ...resolved, action: { ...resolved.action, id: replace(resolved.action.id, toPackage(resolved.action.id)) } };
  // In `match,MATCH`, two ids have become one, which a list may forbid.
  return hasChanged && requestSchema.safeParse(resolved).success ? resolved : request;
}
