import type { WithholdAction } from '../../shared/commands/reserves/withhold.format';
import type { Doubt } from '../../shared/domain/reserves/withheld';
import type { Random } from './random';
import type { Site } from './site';

/** The probability in one step of the run. */
const CHANCE = 0.02;

/** One run with reserves in five has numbers in doubt. They make every kiosk renew its reserve, which would hide the faults of quiet ones. */
export function hasDoubts(seed: number): boolean {
  return seed % 5 === 0;
}

/** Withholds numbers near those that are sold and lent, also beyond the capacity, and lets a manager decide on some. */
export function injectDoubts(site: Site, random: Random, ids: readonly number[]): void {
  if (!random.chance(CHANCE)) return;
  const kiosk = random.pick(ids);
  const event = site.kiosk(kiosk).isAlive ? site.kiosk(kiosk).shop.inventory.get('demo')?.view() : undefined;
  if (event === undefined) return;
  const first = random.int(1, random.chance(0.8) ? event.sold + (event.lent ?? 0) + 10 : event.capacity);
  const items = [{ event: event.id, ranges: [[first, random.pick([1, 3, 12, 40])] as const] }];
  const doubt = random.pick<Doubt>([
    { kind: 'uncertain', kiosk },
    { kind: 'outvoted', kiosk, log: '0'.repeat(16) },
  ]);
  const decisions = (event.withheld ?? []).slice(-1).flatMap(({ id: withheld, numbers }): WithholdAction[] => [
    { kind: random.pick(['confirm', 'release'] as const), withheld },
    { kind: 'release', withheld, items: [{ event: event.id, ranges: [[numbers[0]?.[0] ?? first, 1]] }] },
  ]);
  const take = { kind: 'take', doubt, items } as const;
  site.submit(kiosk, { op: 'withhold', action: random.pick([take, take, ...decisions]) });
}
