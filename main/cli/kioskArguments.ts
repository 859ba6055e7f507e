import type { KioskId } from '../../shared/ballot';
import { KIOSK_ID_MAX } from '../../shared/constants';
import { demoSiteFile, fromCaller } from '../site/folders';
import { ownCommand } from '../site/remedies';
import { type MetricsAddress, readMetricsAddress } from '../status/metricsAddress';

export interface KioskArguments {
  readonly kiosk: KioskId;
  readonly sitePath: string;
  readonly dataPath: string | null;
  /** Set the data aside and join as a new kiosk. */
  readonly rejoin: boolean;
  /** Where metrics are served; null for nowhere. */
  readonly metrics: MetricsAddress | null;
}

export type KioskArgumentsResult =
  | { readonly ok: true; readonly value: KioskArguments }
  | {
      readonly ok: false;
      readonly message: string;
      /** The other arguments, if only the kiosk id is missing: an installed kiosk knows its own. */
      readonly unnamed: Omit<KioskArguments, 'kiosk' | 'sitePath'> | null;
    };

const KIOSK_USAGE = `${ownCommand('kiosk')} <kiosk_id> [--site FILE] [--data DIR] [--headless] [--rejoin] [--metrics [HOST:]PORT]`;

const METRICS_OFF = 'off';

/** Switches with a value. The last two set up an installed kiosk. */
const VALUED = ['--site', '--data', '--metrics', '--provision', '--code-file'];

/** Reads the arguments and ignores unknown switches, which are for Electron or the window. */
export function readKioskArguments(args: readonly string[]): KioskArgumentsResult {
  let kiosk: KioskId | null = null;
  const values = new Map<string, string>();
  for (let index = 0; index < args.length; index += 1) {
    const [word = '', inline] = args[index]!.split(/=(.*)/s);
    if (VALUED.includes(word)) {
      if (inline === undefined) index += 1;
      const value = inline ?? args[index];
      if (value === undefined || value === '') return { ok: false, message: `${word} needs a value; use: ${KIOSK_USAGE}`, unnamed: null };
      values.set(word, word === '--metrics' ? value : fromCaller(value));
    } else if (!word.startsWith('-')) {
      const id = /^\d+$/.test(word) ? Number(word) : Number.NaN;
      if (!(id >= 1 && id <= KIOSK_ID_MAX) || kiosk !== null)
        return {
          ok: false,
          message: `a kiosk id is a whole number from 1 to ${KIOSK_ID_MAX}, not "${word}"; use: ${KIOSK_USAGE}`,
          unnamed: null,
        };
      kiosk = id;
    }
  }
  const served = values.get('--metrics');
  const metrics = served === undefined || served === METRICS_OFF ? null : readMetricsAddress(served);
  if (served !== undefined && served !== METRICS_OFF && metrics === null)
    return { ok: false, message: `--metrics is a port, HOST:PORT or ${METRICS_OFF}, not "${served}"; use: ${KIOSK_USAGE}`, unnamed: null };
  const others = { dataPath: values.get('--data') ?? null, rejoin: args.includes('--rejoin'), metrics };
  if (kiosk === null) return { ok: false, message: `give the kiosk's number; use: ${KIOSK_USAGE}`, unnamed: others };
  return { ok: true, value: { kiosk, sitePath: values.get('--site') ?? demoSiteFile(), ...others } };
}
