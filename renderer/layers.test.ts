import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';

/** The folders below the screens, lowest first. The linter checks that none of them imports a screen. */
const LAYERS = ['ui', 'api', 'input', 'features'];

it.each(LAYERS.slice(0, -1))('%s imports no higher layer', (layer) => {
  const folder = path.join(import.meta.dirname, layer);
  const higherLayerImport = new RegExp(`from '(\\.\\./)+(${LAYERS.slice(LAYERS.indexOf(layer) + 1).join('|')})/`);
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) => /\.tsx?$/.test(name));
  expect(files).not.toEqual([]);
  expect(files.filter((name) => higherLayerImport.test(readFileSync(path.join(folder, name), 'utf8')))).toEqual([]);
});
