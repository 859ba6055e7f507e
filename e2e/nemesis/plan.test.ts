import { describe, expect, it } from 'vitest';
import { Random } from '../../main/simulator/random';
import { type Capabilities, describeFault, type FaultKind, generatePlan } from './plan';

const KIOSKS = [1, 2, 3, 4, 5];
const ALL_CAPABILITIES: Capabilities = { network: true, clock: true, smallDisk: true, slowDisk: true };
const YEAR_S = 365 * 24 * 3_600;
const LENGTH_MS = 20_000;

function drawFaultKinds(capabilities: Capabilities): ReadonlySet<FaultKind> {
  const plans = Array.from({ length: 40 }, (_, seed) => generatePlan(new Random(seed), KIOSKS, capabilities, LENGTH_MS));
  return new Set(plans.flat().map(({ fault }) => fault.kind));
}

describe('the plan of a run', () => {
  it('is the same for the same seed', () => {
    const plan = generatePlan(new Random(7), KIOSKS, ALL_CAPABILITIES, LENGTH_MS);
    expect(generatePlan(new Random(7), KIOSKS, ALL_CAPABILITIES, LENGTH_MS)).toEqual(plan);
    expect(generatePlan(new Random(8), KIOSKS, ALL_CAPABILITIES, LENGTH_MS)).not.toEqual(plan);
  });

  it('has every kind of fault if all are possible', () => {
    expect([...drawFaultKinds(ALL_CAPABILITIES)].sort()).toEqual(
      [
        'blackout',
        'clock',
        'full-disk',
        'isolate',
        'kill',
        'loss',
        'members',
        'one-way',
        'pause',
        'slow',
        'split',
        'hung-disk',
        'slow-disk',
      ].sort(),
    );
  });

  it('has clocks that are years behind and a year ahead, and hung disks, each at one, two and all kiosks', () => {
    const plans = Array.from({ length: 40 }, (_, seed) => generatePlan(new Random(seed), KIOSKS, ALL_CAPABILITIES, LENGTH_MS));
    const cases = plans.flat().flatMap(({ fault }) => {
      if (fault.kind === 'hung-disk') return [`hung ${fault.targets.length}`];
      return fault.kind === 'clock' && Math.abs(fault.seconds) >= YEAR_S ? [`${Math.sign(fault.seconds)} ${fault.targets.length}`] : [];
    });
    expect(new Set(cases)).toEqual(new Set(['hung', -1, 1].flatMap((what) => [1, 2, KIOSKS.length].map((count) => `${what} ${count}`))));
  });

  it('only has possible faults', () => {
    expect([...drawFaultKinds({ network: false, clock: false, smallDisk: false, slowDisk: false })].sort()).toEqual([
      'blackout',
      'kill',
      'members',
      'pause',
    ]);
  });

  it('begins every fault within the run, in order', () => {
    const plan = generatePlan(new Random(3), KIOSKS, ALL_CAPABILITIES, LENGTH_MS);
    expect(plan.length).toBeGreaterThan(15);
    expect(plan.every(({ at, lastsMs }) => at >= 0 && at < LENGTH_MS && lastsMs >= 0)).toBe(true);
    expect(plan.map(({ at }) => at)).toEqual([...plan].map(({ at }) => at).sort((a, b) => a - b));
  });

  it('describes each fault', () => {
    expect(describeFault({ kind: 'split', side: [2, 5] })).toBe('split 2+5');
    expect(describeFault({ kind: 'loss', target: 'leader', share: 0.2 })).toBe('loss leader 0.2');
  });
});
