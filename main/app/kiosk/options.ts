import type { KioskId } from '../../../shared/ballot';
import type { WindowParts } from '../../service/requests/windowParts';
import type { MetricsAddress } from '../../service/status/metricsAddress';

/** What the command line or the installation says about the kiosk to run. */
export interface KioskArguments {
  readonly kiosk: KioskId;
  /** Path of site.json. The kiosk's keys are beside it. */
  readonly sitePath: string;
  /** The data folder, or null for the default. */
  readonly dataPath: string | null;
  /** The address at which to serve metrics, or null to disable them. */
  readonly metrics: MetricsAddress | null;
}

/** What the program that runs a kiosk gives to all of its parts. */
export interface KioskOptions extends KioskArguments {
  /** How often this process has already started the kiosk again, because it had stopped with `HEALING`. */
  readonly healCount: number;
  readonly log: (line: string) => void;
  /** Called once the data folder is locked and it is safe to open files in it. If the callback returns a promise, startup waits for it. */
  readonly onFolderLocked: (folder: string) => unknown;
  readonly onStopping?: () => void;
  /** It is absent if the kiosk runs without a window. */
  readonly window?: WindowParts;
}
