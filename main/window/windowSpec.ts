import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { KioskId } from '../../shared/ballot';
import { isKioskId, NAME_ID } from '../../shared/constants';
import { readKioskArguments } from '../kiosk/arguments';
import { dataFolder, installationFile, installedSiteFile } from '../site/folders';

/** What is needed to open a window, before the site file is checked. */
export interface WindowSpec {
  /** The kiosk's data folder. */
  readonly folder: string;
  readonly title: string;
  /** The window is locked to the counter. */
  readonly locked: boolean;
}

/** Runs one of the operator's programs instead of a kiosk. */
const TOOL_SWITCH = '--tool';

/** The arguments for one of the operator's programs; null to run a kiosk. */
export function toolWords(argv: readonly string[]): readonly string[] | null {
  const at = argv.indexOf(TOOL_SWITCH);
  return at === -1 ? null : argv.slice(at + 1);
}

export function windowTitle(kiosk: KioskId, name: string, site: string): string {
  return `Kiosk ${kiosk} · ${name} · ${site}`;
}

/**
 * Finds the kiosk on the command line, or the installed one. Null if that is not certain: the full reading then reports what is wrong, or
 * asks. It runs synchronously before the app is ready, because the window's profile is in the kiosk's folder.
 * @param mayBeInstalled use the installed kiosk if the command line names none
 */
export function peekWindowSpec(argv: readonly string[], mayBeInstalled: boolean): WindowSpec | null {
  const args = readKioskArguments(argv);
  if (args.ok) return known(args.value.kiosk, args.value.sitePath, args.value.dataPath, false);
  // These change the installation.
  const changes = argv.some((argument) => /^--(provision|metrics)\b/.test(argument));
  if (args.unnamed === null || !mayBeInstalled || changes) return null;
  const installed = readJson(installationFile());
  const { site, kiosk, kioskMode } = installed ?? {};
  if (typeof site !== 'string' || !NAME_ID.test(site) || !isKioskId(kiosk)) return null;
  return known(kiosk, installedSiteFile(site), args.unnamed.dataPath, kioskMode === true);
}

function known(kiosk: KioskId, sitePath: string, dataPath: string | null, locked: boolean): WindowSpec | null {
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
