import { describe, expect, it } from 'vitest';
import { makeSlug } from './slug';

describe('an id for a name', () => {
  it('has its plain letters and digits', () => {
    expect(makeSlug('Änne Müller-Groß', [], 'clerk')).toBe('anne-muller-gross');
    expect(makeSlug('  UCSB v. UCLA (2026) ', [], 'event')).toBe('ucsb-v-ucla-2026');
  });

  it('gets a number if it is taken, and a default if the name has no plain letters', () => {
    expect(makeSlug('Ann', ['ann', 'ann-2'], 'clerk')).toBe('ann-3');
    expect(makeSlug('李', [], 'clerk')).toBe('clerk');
    expect(makeSlug('李', ['clerk'], 'clerk')).toBe('clerk-2');
  });
});
