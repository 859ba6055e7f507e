import type { Command } from '../../../../shared/commands';
import type { CategorySpec } from '../../../../shared/domain/site/site';
import type { Outcome } from '../../../core/engine';
import { fakeLookUps } from '../../../core/engine/testing/lookUps';
import type { ShopState } from '../../../core/tickets';
import { batch, bootstrapSite, event } from '../../../core/tickets/fixtures';
import type { HandlerDeps } from '../handler';
import { Submitter } from '../submitter';

export const COMP_PRICE = { id: 'guest', name: 'Guest', price: 0, comp: true };

/** Returns a site whose events `match` and `gala` have comps. */
export function createPassSite(capacity = 100, ...comps: CategorySpec[]): ShopState {
  const games = ['match', 'gala'].map((id) => event(id, capacity));
  return bootstrapSite(...games.map((game) => ({ ...game, categories: [...game.categories, COMP_PRICE, ...comps] })));
}

interface Network {
  /** Decides when, and whether, a command reaches the log. */
  readonly carry?: (apply: () => Outcome) => Promise<Outcome>;
  readonly hasMajority?: boolean;
  readonly reachesReserves?: boolean;
}

/** Returns what a pass list needs of a kiosk. Its log is `shop`. */
export function createPassKiosk(shop: ShopState, id = 1, network: Network = {}): HandlerDeps {
  const { carry = async (apply) => apply(), hasMajority = true, reachesReserves = true } = network;
  const request = (command: Command) =>
    carry(() => {
      const result = shop.apply(shop.applied + 1, batch(command))[0]!;
      return { kind: 'applied', result, slot: shop.applied, own: !result.duplicate } as Outcome;
    });
  const engine = { shop, siteTime: 0, problem: null, ...fakeLookUps(shop), isHolderReachable: () => reachesReserves };
  const parts = { self: { id }, engine, driver: { request, confirm: async () => hasMajority } } as unknown as HandlerDeps;
  return { ...parts, submitter: new Submitter(parts) };
}
