import type { PackageCommand } from '../../../../../shared/commands/events/package.format';
import type { BuyCommand, PackageOrder } from '../../../../../shared/commands/sales/buy.format';
import { MAX_PACKAGES, MAX_TICKETS_PER_BUY } from '../../../../../shared/constants';
import { findMissingLine, type PricedEvent } from '../../../../../shared/domain/events/packagePrices';
import type { Namesake, PackageSpec } from '../../../../../shared/domain/events/packageSpec';
import { countPackageTickets, isStillToCome } from '../../../../../shared/domain/events/packages';
import type { CommandHandler, StateReader } from '../../handler';
import { checkOnSale, type Refused, refuse, refuseUnknownEvent } from '../../refusals';
import type { PoolReader } from '../pool';

/** Creates, changes or withdraws a package. `buy` sells it. */
export const ticketPackage: CommandHandler<PackageCommand> = {
  // The fingerprint omits the names of the prices, because the kiosk fills them in, and a price may be renamed before a retry.
  fingerprint: ({ action }) => [
    action.kind === 'withdraw' || action.tickets === undefined
      ? action
      : { ...action, tickets: action.tickets.map(({ name: _, ...line }) => line) },
  ],

  apply(state, { action, namesakes }, slot) {
    const { packages } = state;
    const { kind, id } = action;
    const current = packages.get(id);
    if (kind === 'create' && current !== undefined) return refuse('package', 'not_allowed', 'package_exists', id);
    if (kind === 'create' && packages.size >= MAX_PACKAGES) return refuse('package', 'not_allowed', 'packages_full', MAX_PACKAGES);
    if (kind !== 'create' && current === undefined) return refuse('package', 'unknown_package', 'unknown_package', id);
    if (action.kind === 'withdraw') {
      packages.delete(id);
      return { ok: true, op: 'package', kind, package: id, name: current!.name, slot };
    }
    const { name = current!.name, price = current!.price, tickets = current!.tickets, events = current?.events } = action;
    const spec = { id, name, price, tickets, ...(events && { events }) };
    const refusal = checkPackage(state, spec, namesakes);
    if (refusal !== null) return refusal;
    packages.set(id, spec);
    return { ok: true, op: 'package', kind, package: id, name, slot };
  },
};

/** Returns a refusal if a package does not fit into one sale, or if its events don't have its tickets. */
function checkPackage(state: StateReader, spec: PackageSpec, namesakes?: readonly Namesake[]): Refused | null {
  const { inventory } = state;
  const size = countPackageTickets(spec);
  if (size > MAX_TICKETS_PER_BUY) return refuse('package', 'not_allowed', 'package_too_large', size, MAX_TICKETS_PER_BUY);
  if (spec.events === undefined)
    return inventory.pools.some((pool) => findMissingLine(spec, toPricedEvent(pool), namesakes) === undefined)
      ? null
      : refuse('package', 'unknown_category', 'package_fits_no_event', spec.name);
  const unknownId = spec.events.find((id) => inventory.get(id) === undefined);
  if (unknownId !== undefined) return refuseUnknownEvent('package', unknownId, inventory.ids);
  return checkCategories(state, { op: 'package', namesakes }, spec, listPoolsToCome(state, spec.events));
}

export function toPricedEvent({ spec, categories }: PoolReader): PricedEvent {
  return { id: spec.id, categories };
}

type Checked = { readonly op: 'package' | 'buy'; readonly namesakes?: readonly Namesake[] | undefined };

function checkCategories(
  { inventory }: StateReader,
  { op, namesakes }: Checked,
  spec: PackageSpec,
  pools: readonly PoolReader[],
): Refused | null {
  for (const pool of pools) {
    const missing = findMissingLine(spec, toPricedEvent(pool), namesakes);
    if (missing === undefined) continue;
    const { category } = missing;
    const name =
      missing.name ?? inventory.pools.flatMap(({ categories }) => categories).findLast(({ id }) => id === category)?.name ?? category;
    return refuse(op, 'unknown_category', 'package_price_missing', spec.name, name, pool.spec.name);
  }
  return null;
}

function listPoolsToCome({ inventory, now }: StateReader, events: readonly string[]): PoolReader[] {
  return events
    .map((id) => inventory.get(id)!)
    .filter(({ spec, isOnSale: open, isCancelled: cancelled, isPostponed }) =>
      isStillToCome({ ...spec, open, cancelled, ...(isPostponed && { postponed: true }) }, now),
    );
}

/**
 * Finds an ordered package, and the events that it is sold for now. At least one of them must be on sale. The others may be postponed,
 * because whoever pays for a season is owed those too.
 */
export function resolvePackage(
  state: StateReader,
  command: BuyCommand,
  order: PackageOrder,
): { readonly spec: PackageSpec; readonly pools: readonly PoolReader[] } | Refused {
  const { inventory } = state;
  const spec = state.packages.get(order.package);
  if (spec === undefined) return refuse('buy', 'unknown_package', 'unknown_package', order.package);
  const named = order.event === undefined ? undefined : inventory.get(order.event);
  if (order.event !== undefined && named === undefined) return refuseUnknownEvent('buy', order.event, inventory.ids);
  // A site that has a package has an event.
  const defaultPool = inventory.findHold(command.hold ?? '')?.pool ?? inventory.findDefaultPool(state.now);
  const pools = spec.events === undefined ? [named ?? defaultPool!] : listPoolsToCome(state, spec.events);
  if (pools.length === 0) return refuse('buy', 'closed', 'package_over', spec.name);
  if (named !== undefined && !pools.includes(named))
    return checkOnSale('buy', named) ?? refuse('buy', 'not_allowed', 'package_not_for_event', spec.name, named.spec.name);
  const isAnyOnSale = pools.some(({ isOnSale }) => isOnSale);
  const closed = pools.find(({ isOnSale, isPostponed }) => !isOnSale && !(isPostponed && isAnyOnSale));
  return (closed && checkOnSale('buy', closed)) ?? checkCategories(state, command, spec, pools) ?? { spec, pools };
}
