import { supports } from '../../../../shared/domain/site/features';
import type { Random } from '../../../simulator/random';
import type { CommandBody } from '../../engine';
import type { ShopState } from '../shopState';

const IDS = ['family', 'season'];

/** Generates a manager's action on a package, or a sale of packages. `pickEvent` may return an event that does not exist. */
export function drawPackageCommand(random: Random, { packages, commandsVersion }: ShopState, pickEvent: () => string): CommandBody {
  const current = [...packages.keys()];
  const pickId = () => random.pick(current.length > 0 && random.chance(0.95) ? current : IDS);
  if (current.length > 0 && random.chance(0.7)) {
    const orders = Array.from({ length: random.pick([1, 1, 1, 2]) }, () => ({
      package: pickId(),
      n: random.chance(0.03) ? 60 : random.pick([1, 1, 2]),
      ...(random.chance(0.5) && { event: pickEvent() }),
    }));
    const items = random.chance(0.3) ? [{ event: pickEvent(), category: 'adult', n: 1 }] : [];
    return { op: 'buy', items, packages: orders, ...(random.chance(0.1) && { expectsTickets: random.int(2, 4) }) };
  }
  // The name may be that of another price, or of none.
  const saved = supports({ commandsVersion }, 'priceNames') && random.chance(0.4) && { name: random.pick(['Adult', 'Child', 'Senior']) };
  const adults = { category: 'adult', n: random.chance(0.05) ? 100 : random.int(1, 2), ...saved };
  const tickets = random.chance(0.5) ? [adults] : [{ category: random.chance(0.1) ? 'vip' : 'child', n: random.int(1, 2) }, adults];
  const price = random.pick([0, 1, 1_000, 2_999, 10_001]);
  const events = [...new Set([pickEvent(), pickEvent(), pickEvent()])];
  const name = `Package ${random.int(1, 3)}`;
  if (current.length === 0 || random.chance(0.4))
    return { op: 'package', action: { kind: 'create', id: random.pick(IDS), name, price, tickets, ...(random.chance(0.6) && { events }) } };
  if (random.chance(0.2)) return { op: 'package', action: { kind: 'withdraw', id: pickId() } };
  const change = random.pick([{ name }, { price }, { tickets }, { events }, { events: null }]);
  return { op: 'package', action: { kind: 'change', id: pickId(), ...change } };
}
