import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { ROOT } from './setup/paths.mjs';

function readSources(folder: string): string {
  return readdirSync(path.join(ROOT, folder), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.ts') && !name.endsWith('.test.ts'))
    .map((name) => readFileSync(path.join(ROOT, folder, name), 'utf8'))
    .join('\n');
}

/** Ignores what the program changes as it shows a text, and the line breaks of a page. */
const normalize = (text: string) => text.toLowerCase().replaceAll('’', "'").replace(/\s+/g, ' ');
const sourceText = normalize(['shared', 'main'].map(readSources).join('\n'));

it.each(['operator.md', 'routine.md'])('%s quotes messages and buttons as the program has them', (name) => {
  const page = normalize(readFileSync(path.join(ROOT, 'docs', name), 'utf8')).replaceAll('**', '');
  // Placeholders for names and numbers are not compared.
  const quotations = [...page.matchAll(/"([^"]+)"/g)].flatMap(([, text]) => text!.split(/\.\.\.|\d+/)).map((part) => part.trim());
  const buttons = [...page.matchAll(/\*([^*]+)\*/g)].map(([, label]) => label!);
  expect(Math.min(quotations.length, buttons.length)).toBeGreaterThan(5);
  expect([...quotations, ...buttons].filter((part) => !sourceText.includes(part))).toEqual([]);
});
