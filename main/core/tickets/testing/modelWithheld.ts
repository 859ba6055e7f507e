/** The part of the reference model (`model.ts`) for numbers in doubt. Which numbers fit into a bound is taken from the real result. */

import type { WithholdAction } from '../../../../shared/commands/reserves/withhold.format';
import type { CommandResult } from '../../../../shared/commands/results.format';
import type { EventRanges } from '../../../../shared/domain/reserves/withheld';
import { canonicalJson } from '../../../lib/hash';
import { assertRule } from '../../../simulator/violation';
import { expandRange } from '../collections/ranges';
import type { ModelEvent } from './modelEvent';

type Reserves = ReadonlyMap<string, { readonly kiosk: number; readonly open: boolean }>;

function listNumbers(items: readonly EventRanges[], event: string): number[] {
  return [...new Set(items.flatMap((item) => (item.event === event ? item.ranges.flatMap(expandRange) : [])))];
}

/** @param writtenOff gets the numbers that leave an ended reserve, whose kiosk may still report them */
export function checkWithhold(
  action: WithholdAction,
  actual: CommandResult,
  events: ReadonlyMap<string, ModelEvent>,
  reserves: Reserves,
  writtenOff: Set<string>,
): { ok: true } | { ok: false; reason: 'not_allowed' } {
  const result = actual.ok && actual.op === 'withhold' ? actual : { withheld: '', numbers: [] };
  if (action.kind === 'take') {
    for (const [id, event] of events)
      take(event, action, result.withheld, listNumbers(action.items, id), listNumbers(result.numbers, id), reserves);
    return { ok: true };
  }
  const listNamed = (id: string) => {
    const { numbers = [], proposed = [] } = events.get(id)?.doubts.get(action.withheld) ?? {};
    return [...numbers, ...proposed];
  };
  const chosen = action.kind === 'release' ? action.items : undefined;
  const isTypo = chosen?.some(({ event }) => listNumbers(chosen, event).some((number) => !listNamed(event).includes(number)));
  if (isTypo || [...events.keys()].flatMap(listNamed).length === 0) return { ok: false, reason: 'not_allowed' };
  for (const [id, event] of events) {
    const doubt = event.doubts.get(action.withheld);
    if (doubt === undefined) continue;
    if (action.kind === 'confirm') {
      for (const number of doubt.proposed) doubt.numbers.add(number);
      doubt.proposed.clear();
      doubt.isUnconfirmed = false;
      continue;
    }
    const released = chosen === undefined ? listNamed(id) : listNumbers(chosen, id);
    for (const number of released) {
      event.endDoubts(number, [doubt]);
      if (doubt.reason.includes('outvoted')) doubt.released.add(number);
    }
    for (const number of listNumbers(result.numbers, id)) {
      const reserve = reserves.get(event.lent.get(number) ?? '');
      const mayBeFree = released.includes(number) && !event.isInDoubt(number) && !event.sold.has(number) && !reserve?.open;
      assertRule(mayBeFree, 'no ticket twice', `ticket ${id} ${number} is released, but is sold, lent or in doubt`);
      if (reserve !== undefined) writtenOff.add(`${reserve.kiosk} ${id} ${number}`);
      event.free(number);
    }
  }
  return { ok: true };
}

function take(
  event: ModelEvent,
  { doubt }: Extract<WithholdAction, { kind: 'take' }>,
  id: string,
  named: readonly number[],
  taken: readonly number[],
  reserves: Reserves,
): void {
  const reason = canonicalJson(doubt);
  const earlier = [...event.doubts.values()];
  const known = earlier.flatMap((other) => (other.reason === reason ? [...other.numbers, ...other.proposed, ...other.released] : []));
  const fresh = named.filter((number) => !known.includes(number));
  const isUnconfirmed = doubt.kind === 'outvoted';
  const numbers = new Set(isUnconfirmed ? fresh.filter((number) => taken.includes(number)) : fresh);
  assertRule(taken.length === numbers.size, 'withheld', `${taken} are withheld as ${id}, not ${[...numbers]}`);
  if (isUnconfirmed && numbers.size > 0) {
    const before = new Set(earlier.flatMap((other) => (other.isUnconfirmed ? [...other.numbers] : [])));
    const lent = [...event.lent.values()].filter((reserve) => reserves.get(reserve)?.open).length;
    const seats = Math.max(0, event.surplus + lent) + [...before].filter((number) => !event.sold.has(number)).length;
    assertRule((before.size + numbers.size) * 10 <= seats, 'withheld', `${id} takes more than a tenth of ${seats} free seats, unasked`);
  }
  const proposed = new Set(fresh.filter((number) => !numbers.has(number)));
  if (fresh.length > 0) event.doubts.set(id, { reason, numbers, proposed, released: new Set(), isUnconfirmed });
}
