import { describe, expect, it } from 'vitest';
import type { Fault } from '../../../shared/domain/site/faults';
import { toEnglish } from '../../../shared/i18n/messages';
import { FaultFilter, START_GRACE_MS } from './faults';
import { describeFault } from './status';

const LATER_MS = 10 * START_GRACE_MS;

/** Observes and filters. A view may be built just before a tick, so the result must be the same then. */
function tick(filter: FaultFilter, ...measured: Parameters<FaultFilter['filter']>): readonly Fault[] {
  const before = filter.filter(...measured);
  filter.observe(...measured);
  expect(filter.filter(...measured)).toEqual(before);
  return before;
}

describe.each(['link', 'processor', 'behind'] as const)('slowness of the kind %s', (kind) => {
  const faults: readonly Fault[] = [{ kiosk: 2, kind }];

  it('of another machine is excused after its start, and reported at once later', () => {
    const filter = new FaultFilter(() => false, 0);
    expect(tick(filter, faults, [2], 1)).toEqual([]);
    expect(tick(filter, [], [2], LATER_MS - 1)).toEqual([]);
    expect(tick(filter, faults, [2], LATER_MS)).toEqual(faults);
    tick(filter, [], [], LATER_MS + 1);
    expect(tick(filter, faults, [2], LATER_MS + 2)).toEqual([]);
    expect(tick(filter, faults, [2], LATER_MS + 2 + START_GRACE_MS)).toEqual(faults);
    // A link that drops again so soon is no start.
    tick(filter, [], [], LATER_MS + 2 * START_GRACE_MS);
    expect(tick(filter, faults, [2], LATER_MS + 2 * START_GRACE_MS)).toEqual(faults);
  });

  it('on one machine is reported only if it lasts, and without advice about cables', () => {
    const filter = new FaultFilter(() => true, 0);
    tick(filter, [], [2], 0);
    expect(tick(filter, faults, [2], LATER_MS)).toEqual([]);
    const lasting = tick(filter, faults, [2], LATER_MS + START_GRACE_MS);
    expect(lasting).toHaveLength(1);
    expect(toEnglish(describeFault(lasting[0]!))).not.toMatch(/cable|Wi-Fi/);
  });
});

it.each(['silent', 'suspended', 'disk', 'disk_full', 'disk_error'] as const)('a start does not excuse the fault %s', (kind) => {
  expect(new FaultFilter(() => kind !== 'disk', 0).filter([{ kiosk: 2, kind }], [2], 1)).toEqual([{ kiosk: 2, kind }]);
  expect(toEnglish(describeFault({ kiosk: 2, kind }))).not.toMatch(/cable|Wi-Fi/);
});
