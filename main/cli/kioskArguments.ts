import type { Command } from 'commander';
import type { KioskId } from '../../shared/ballot';
import { demoSiteFile } from '../site/folders';
import { toolCommand } from '../site/remedies';
import { type MetricsAddress, parseMetricsAddress } from '../status/metricsAddress';
import { createProgram, describeUsageError, UsageError } from './command';
import { dataOption, type PathOptions, parseKioskId, parsePath, siteOption } from './options';

export interface KioskArguments {
  readonly kiosk: KioskId;
  readonly sitePath: string;
  /** The kiosk's data folder, or null to use the default. */
  readonly dataPath: string | null;
  /** Whether to put the data in quarantine and join the site as a new kiosk. */
  readonly rejoin: boolean;
  /** The address at which metrics are served, or null to serve none. */
  readonly metrics: MetricsAddress | null;
}

export type KioskArgumentsResult =
  | { readonly ok: true; readonly value: KioskArguments }
  | {
      readonly ok: false;
      readonly message: string;
      /** The remaining arguments if only the kiosk id is missing, else null. An installed kiosk can use them, since it knows its id. */
      readonly unnamed: Omit<KioskArguments, 'kiosk' | 'sitePath'> | null;
    };

export interface KioskOptions extends PathOptions {
  readonly rejoin?: true;
  readonly metrics?: MetricsAddress | 'off';
}

const USAGE = '<kiosk_id> [--site FILE] [--data DIR] [--headless] [--rejoin] [--metrics [HOST:]PORT]';

export function addKioskOptions(command: Command): Command {
  return command
    .addOption(siteOption())
    .addOption(dataOption())
    .option('--headless', 'run without a window, on plain Node')
    .option('--metrics <[host:]port>', 'serve metrics for Prometheus at /metrics; without a host, to this machine only', parseMetrics)
    .option('--rejoin', 'set the data aside and join the site as a new kiosk. To let it vote again: change readmit <kiosk_id>');
}

function parseMetrics(text: string): MetricsAddress | 'off' {
  const address = text === 'off' ? text : parseMetricsAddress(text);
  if (address === null) throw new UsageError(`--metrics is a port, HOST:PORT or off, not "${text}"`);
  return address;
}

/** Fills in the defaults of the options that `addKioskOptions` defines. */
export function resolveKioskOptions({ site, data, rejoin, metrics = 'off' }: KioskOptions): Omit<KioskArguments, 'kiosk'> {
  return { sitePath: site ?? demoSiteFile(), dataPath: data ?? null, rejoin: rejoin === true, metrics: metrics === 'off' ? null : metrics };
}

/** Reads the app's command line. It ignores unknown switches, because they may be for Chromium or for the window. */
export function parseKioskArguments(args: readonly string[]): KioskArgumentsResult {
  const command = addKioskOptions(createProgram(toolCommand('kiosk')))
    .argument('[kiosk_id]', '', parseKioskId)
    // The setup of an installed kiosk reads this option. It is declared so that its value is not taken for a kiosk id.
    .option('--code-file <file>', '', parsePath);
  const isRecognized = (word: string) => !word.startsWith('-') || command.options.some(({ long }) => long === word.split('=')[0]);
  const usage = `use: ${command.name()} ${USAGE}`;
  try {
    command.parse(args.filter(isRecognized), { from: 'user' });
  } catch (error) {
    return { ok: false, message: `${describeUsageError(error)}; ${usage}`, unnamed: null };
  }
  const kiosk: KioskId | undefined = command.processedArgs[0];
  const { sitePath, ...otherArguments } = resolveKioskOptions(command.opts());
  if (kiosk === undefined) return { ok: false, message: `give the kiosk's number; ${usage}`, unnamed: otherArguments };
  return { ok: true, value: { kiosk, sitePath, ...otherArguments } };
}
