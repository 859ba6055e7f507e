import { expect, it } from 'vitest';
import type { KioskView } from '../../shared/api/service';
import { describeStep } from './steps';

/** Returns the view of kiosk 2, in a site of three that kiosk 3 leads. */
function viewWithout(missing: readonly number[], isUnplugged = false): KioskView {
  const kiosks = [1, 2, 3].map((id) => {
    const isConnected = !missing.includes(id);
    return { id, membership: 'member', isSelf: id === 2, isConnected, isLeader: id === 3 && isConnected };
  });
  return { kiosk: { id: 2 }, kiosks, isUnplugged } as unknown as KioskView;
}

it.each(['buy', 'rescue', 'majority', 'restart', 'grow'] as const)('names a button that helps when %s lacks a majority', (step) => {
  expect(describeStep(step, viewWithout([1, 3]), true)).toMatch(/press Restart/i);
  expect(describeStep(step, viewWithout([1, 3]), false)).toBe('Kiosk 1 is not connected. If it is unplugged, press Plug in there.');
  expect(describeStep(step, viewWithout([1, 3], true), false)).toMatch(/^This kiosk is unplugged/);
  expect(describeStep(step, viewWithout([]), false)).not.toMatch(/Restart|Plug in/);
});

it('says "too" only if a kiosk is gone already', () => {
  expect(describeStep('majority', viewWithout([]), false)).toMatch(/^Crash kiosks 1, 3\. /);
  expect(describeStep('majority', viewWithout([3]), true)).toMatch(/^Crash kiosk 1 too\. /);
});
