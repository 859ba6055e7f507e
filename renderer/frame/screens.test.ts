import { describe, expect, it } from 'vitest';
import { PERMISSIONS } from '../../shared/constants';
import { SCREENS, screensFor } from './screens';

const clerk = { id: 'ann', name: 'Ann', active: true };

describe('screens', () => {
  it('are only shown if the clerk may use them', () => {
    expect(screensFor({ state: 'signed_in', clerk: { ...clerk, permissions: ['sell'] } })).toEqual([
      'sell',
      'holds',
      'sales',
      'printing',
      'shift',
    ]);
    expect(screensFor({ state: 'signed_in', clerk: { ...clerk, permissions: ['admit'] } })).toEqual(['gate']);
    expect(screensFor({ state: 'signed_in', clerk: { ...clerk, permissions: [...PERMISSIONS] } })).toEqual(SCREENS);
    expect(screensFor({ state: 'locked', clerk: { ...clerk, permissions: PERMISSIONS } })).toEqual([]);
  });
});
