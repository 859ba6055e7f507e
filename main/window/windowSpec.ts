import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { KioskId } from '../../shared/ballot';
import { isKioskId, NAME_ID } from '../../shared/constants';
import { readKioskArguments } from '../cli/kioskArguments';
import { dataFolder, installationFile, installedSiteFile } from '../site/folders';

/** What is needed to open a kiosk's window. */
export interface WindowSpec {
  /** The kiosk's data folder. */
  readonly folder: string;
  readonly title: string;
  /** Whether the window is locked to the counter: see `lockToCounter`. */
  readonly locked: boolean;
}

export function windowTitle(kiosk: KioskId, name: string, site: string): string {
  return `Kiosk ${kiosk} · ${name} · ${site}`;
}

/**
 * Finds the window for the kiosk on the command line, or for the installed one, without loading the code that validates a site.
 * It is synchronous because Chromium's profile, which is in the kiosk's folder, must be set before the app is ready.
 * @param mayBeInstalled whether to use the installed kiosk if the command line names none
 * @returns null if anything is missing or invalid; the steps that follow then report the error, or ask
 */
export function peekWindowSpec(argv: readonly string[], mayBeInstalled: boolean): WindowSpec | null {
  const args = readKioskArguments(argv);
  if (args.ok) return readWindowSpec(args.value.kiosk, args.value.sitePath, args.value.dataPath, false);
  // These options change the installation, so the saved one does not count.
  const changes = argv.some((argument) => /^--(provision|metrics)\b/.test(argument));
  if (args.unnamed === null || !mayBeInstalled || changes) return null;
  const installed = readJson(installationFile());
  const { site, kiosk, kioskMode } = installed ?? {};
  if (typeof site !== 'string' || !NAME_ID.test(site) || !isKioskId(kiosk)) return null;
  return readWindowSpec(kiosk, installedSiteFile(site), args.unnamed.dataPath, kioskMode === true);
}

function readWindowSpec(kiosk: KioskId, sitePath: string, dataPath: string | null, locked: boolean): WindowSpec | null {
  const { site, kiosks } = readJson(sitePath) ?? {};
  if (typeof site !== 'string' || !NAME_ID.test(site) || !Array.isArray(kiosks)) return null;
  const own: unknown = kiosks.find((other: unknown) => isObject(other) && other.id === kiosk);
  if (!isObject(own) || typeof own.name !== 'string') return null;
  return { folder: dataPath ?? dataFolder(site, kiosk), title: windowTitle(kiosk, own.name, site), locked };
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null;
}

function readJson(file: string): Readonly<Record<string, unknown>> | null {
  try {
    // Some editors write a byte order mark at the start.
    const value: unknown = JSON.parse(readFileSync(path.resolve(file), 'utf8').replace(/^\uFEFF/, ''));
    return isObject(value) ? value : null;
  } catch {
    return null;
  }
}
