import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { ROOT } from '../../scripts/setup/paths.mjs';
import { escapeLines } from './terminal';

it('leaves no control character but the newline, and keeps the meaning of JSON', () => {
  const text = String.fromCharCode(...Array.from({ length: 0x3000 }, (_, code) => code));
  expect(escapeLines(text).match(/[\p{Cc}\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069]/gu)).toEqual(['\n']);
  expect(JSON.parse(escapeLines(JSON.stringify(text)))).toBe(text);
  expect(escapeLines('Größe\n12 €')).toBe('Größe\n12 €');
});

it('is the only way in which the product writes to the terminal', () => {
  const writers = readdirSync(path.join(ROOT, 'main'), { recursive: true, encoding: 'utf8' })
    .map((name) => `main/${name.replaceAll(path.sep, '/')}`)
    .filter((name) => name.endsWith('.ts') && !/\.test\.ts$|\/testing\/|^main\/(simulator|example)\//.test(name))
    .filter((name) => /\b(stdout|stderr|output)\.write\(|\bconsole\.\w+\(/.test(readFileSync(path.join(ROOT, name), 'utf8')));
  expect(writers).toEqual(['main/lib/terminal.ts']);
});
