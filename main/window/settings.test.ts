import { mkdtemp, rm, stat, writeFile } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { DEFAULT_SETTINGS } from '../../shared/constants';
import { expectMode } from '../../shared/testing/platform';
import { SettingsFile } from './settings';

let folder: string;
beforeEach(async () => {
  folder = await mkdtemp(path.join(os.tmpdir(), 'qk-settings-'));
});
afterEach(() => rm(folder, { recursive: true, force: true }));

describe('settings of the window', () => {
  it('begin with the defaults, and are saved when changed', async () => {
    const file = path.join(folder, 'window.json');
    const first = new SettingsFile(file, () => undefined);
    expect(first.get()).toEqual(DEFAULT_SETTINGS);
    const chosen = { ...DEFAULT_SETTINGS, printsAtOnce: true };
    expect(new SettingsFile(file, () => undefined, chosen).get()).toEqual(chosen);
    await Promise.all([
      first.set({ ...DEFAULT_SETTINGS, theme: 'dark' }),
      first.set({ language: 'de', theme: 'contrast', lockMinutes: 9, printsAtOnce: false, sound: true, gate: null }),
    ]);
    expect(new SettingsFile(file, () => undefined).get()).toEqual({
      language: 'de',
      theme: 'contrast',
      lockMinutes: 9,
      printsAtOnce: false,
      sound: true,
      gate: null,
    });
    expectMode(await stat(file), 0o600);
  });

  it('are read from the file of an older program', async () => {
    const file = path.join(folder, 'window.json');
    const { sound: _, ...older } = { ...DEFAULT_SETTINGS, language: 'de' };
    await writeFile(file, JSON.stringify(older));
    expect(new SettingsFile(file, () => undefined).get()).toEqual({ ...DEFAULT_SETTINGS, language: 'de' });
  });

  it('fall back to the defaults if the file is invalid or the folder is missing', async () => {
    const file = path.join(folder, 'window.json');
    await writeFile(file, '{"language":"fr"}');
    const said: string[] = [];
    const settings = new SettingsFile(file, (line) => said.push(line));
    expect(settings.get()).toEqual(DEFAULT_SETTINGS);
    expect(said.join()).toContain('holds no settings');
    await rm(folder, { recursive: true });
    await settings.set({ ...DEFAULT_SETTINGS, language: 'de' });
    expect(settings.get().language).toBe('de');
    expect(said.join()).toContain('could not write the settings');
  });
});
