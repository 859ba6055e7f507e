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

it("quotes messages in the operator's manual as the program says them", () => {
  const manual = readFileSync(path.join(ROOT, 'docs', 'operator.md'), 'utf8');
  const sourceText = ['shared', 'main'].map(readSources).join('\n');
  // Placeholders for names and numbers are not compared.
  const quotations = [...manual.matchAll(/"([^"]+)"/g)]
    .filter(([, text]) => /^[a-z.]/.test(text!))
    .flatMap(([, text]) => text!.split(/\.\.\.|\d+/));
  const parts = quotations.map((part) => part.trim()).filter((part) => part.length > 5);
  expect(parts.length).toBeGreaterThan(10);
  expect(parts.filter((part) => !sourceText.includes(part))).toEqual([]);
});
