import { describe, expect, it } from 'vitest';
import { applyPatch, patch, readPatched } from './patch';
import seeds from './seeds.json';
import { RED_VARIANTS } from './variants';

describe('a patch', () => {
  const apply = (source: string, find = 'max(a, b)', replace = '-$&') => applyPatch(source, patch('sample.ts', find, replace));

  it.each([
    'x = max(a, b);',
    'x = max(\n  a,\n  b,\n);',
    'x = max(a, /* größer, 😀 */ b); // max(a, b)',
    'x = max(a, b) + minmax(a, b) + max(a, bb);',
  ])('finds its code, however it is wrapped or commented: %j', (source) => {
    expect(apply(source).replace(/\s/g, '')).toMatch(/^x=-max\(a,b,?\)[^-]*$/);
  });

  it('fails unless its code occurs exactly once', () => {
    expect(() => apply('x = max(b, a); // max(a, b)')).toThrow('occurs 0 times');
    expect(() => apply('x = max(a, b) + max(a, b);')).toThrow('occurs 2 times');
  });

  it('fails if it breaks the syntax', () => {
    expect(() => apply('x = max(a, b);', 'max(', '')).toThrow('breaks the syntax');
  });
});

describe('the red variants', () => {
  it.each(RED_VARIANTS.map(({ name, patches }) => [name, patches] as const))('%s: still applies', (_name, patches) => {
    expect(readPatched(patches).size).toBeGreaterThan(0);
  });

  it('have different names, and no seed is left over', () => {
    const names = RED_VARIANTS.map(({ name }) => name);
    expect(names).toEqual([...new Set(names)]);
    expect(Object.keys(seeds).filter((name) => !names.includes(name))).toEqual([]);
  });
});
