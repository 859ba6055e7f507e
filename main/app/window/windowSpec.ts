import { existsSync } from 'node:fs';
import type { KioskId } from '../../../shared/ballot';
import { DATA_FORMAT, isKioskId, NAME_ID_PATTERN } from '../../../shared/constants';
import { dataFolder, defaultSiteFile, installationFile, installedSiteFile, resolveUserPath, startOverFile } from '../../io/site/folders';
import { readTextFileSync } from '../../io/storage/textFile';
import { isWellFormed, readKioskOptions } from '../cli/kioskOptions';

export interface WindowSpec {
  /** The kiosk's data folder. */
  readonly folder: string;
  readonly title: string;
  /** Whether the window runs in kiosk mode: full screen and impossible to leave. See `enterKioskMode`. */
  readonly kioskMode: boolean;
}

export function formatWindowTitle(kiosk: KioskId, name: string, site: string): string {
  return `Kiosk ${kiosk} · ${name} · ${site}`;
}

/**
 * Quickly determines the window spec for the kiosk named on the command line, or for the installed kiosk. To save time, it does not load
 * the code that validates a site. It is synchronous because it finds the folder for Chromium's profile, which must be set before the app is
 * ready.
 * @param mayBeInstalled whether to use the installed kiosk if the command line names none
 * @returns null if anything is missing or invalid. The full startup code then reports the error, or runs the setup assistant.
 */
export function peekWindowSpec(argv: readonly string[], mayBeInstalled: boolean): WindowSpec | null {
  // Full validation is left to `parseKioskArguments`, which loads the commander library and would delay the window by 10 ms.
  const args = readKioskOptions(argv);
  if (!isWellFormed(argv) || args.has('--join')) return null;
  const dataPath = args.get('--data') ?? null;
  const id = args.get('operand');
  if (id !== undefined) return readWindowSpec(Number(id), args.get('--site') ?? defaultSiteFile(Number(id)), dataPath, false);
  // Give up if `--metrics` is given, because that option changes the saved installation, which only the full startup code can do.
  if (!mayBeInstalled || args.has('--site') || args.has('--metrics')) return null;
  const installation = readJson(installationFile());
  const { version, site, kiosk, kioskMode } = installation ?? {};
  if (version !== DATA_FORMAT || existsSync(startOverFile())) return null;
  if (typeof site !== 'string' || !NAME_ID_PATTERN.test(site) || !isKioskId(kiosk)) return null;
  return readWindowSpec(kiosk, installedSiteFile(site), dataPath, kioskMode === true);
}

function readWindowSpec(kiosk: KioskId, sitePath: string, dataPath: string | null, kioskMode: boolean): WindowSpec | null {
  const { site, kiosks } = readJson(sitePath) ?? {};
  if (typeof site !== 'string' || !NAME_ID_PATTERN.test(site) || !Array.isArray(kiosks)) return null;
  const entry: unknown = kiosks.find((other: unknown) => isObject(other) && other.id === kiosk);
  if (!isObject(entry) || typeof entry.name !== 'string') return null;
  const folder = dataPath === null ? dataFolder(site, kiosk) : resolveUserPath(dataPath);
  return { folder, title: formatWindowTitle(kiosk, entry.name, site), kioskMode };
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null;
}

function readJson(file: string): Readonly<Record<string, unknown>> | null {
  try {
    const value: unknown = JSON.parse(readTextFileSync(resolveUserPath(file)));
    return isObject(value) ? value : null;
  } catch {
    return null;
  }
}
