import { createHash } from 'node:crypto';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { canonicalJson, isSameJson, sha256 } from './hash';

function reverseKeys(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(reverseKeys);
  if (value === null || typeof value !== 'object') return value;
  return Object.fromEntries(
    Object.entries(value)
      .reverse()
      .map(([key, child]) => [key, reverseKeys(child)]),
  );
}

describe('canonicalJson', () => {
  it('sorts keys by code unit at every depth, and leaves out undefined values', () => {
    expect(canonicalJson({ b: 1, a: [{ d: 'x', c: null }], é: true, B: undefined })).toBe('{"a":[{"c":null,"d":"x"}],"b":1,"é":true}');
    expect(canonicalJson([undefined, -0, Number.NaN])).toBe('[null,0,null]');
    expect(canonicalJson(undefined)).toBe('null');
    expect(canonicalJson(JSON.parse('{"b":1,"__proto__":{"d":2,"c":3}}'))).toBe('{"__proto__":{"c":3,"d":2},"b":1}');
  });

  it('is JSON of the same value', async () => {
    await fc.assert(
      fc.property(fc.jsonValue(), (value) => {
        const text = canonicalJson(value);
        expect(JSON.parse(text)).toEqual(JSON.parse(JSON.stringify(value)));
        expect(canonicalJson(reverseKeys(JSON.parse(JSON.stringify(value))))).toBe(text);
      }),
    );
  });
});

describe('isSameJson', () => {
  it.each([
    ['{"a":[1,{"b":null}]}', '{"a":[1,{"b":null}]}', true],
    ['{"a":1,"b":2}', '{"b":2,"a":1}', true],
    ['{"a":[1,{"b":null}]}', '{"a":[1,{"b":0}]}', false],
    ['{"a":1}', '{"a":1,"b":2}', false],
    ['{"a":1}', '{"b":1}', false],
    ['[1]', '[1,2]', false],
    ['[1]', '{"0":1}', false],
    ['{}', 'null', false],
    ['1', '"1"', false],
    ['{"__proto__":{}}', '{"a":{}}', false],
  ])('of %s and %s is %s', (a, b, expected) => {
    expect(isSameJson(JSON.parse(a), JSON.parse(b))).toBe(expected);
    expect(isSameJson(JSON.parse(b), JSON.parse(a))).toBe(expected);
  });
});

describe('sha256', () => {
  it('is SHA-256 of the text in UTF-8', async () => {
    expect(sha256('')).toBe('e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855');
    await fc.assert(
      fc.property(fc.string({ unit: 'grapheme' }), (text) => {
        expect(sha256(text)).toBe(createHash('sha256').update(text, 'utf8').digest('hex'));
      }),
    );
  });
});
