import { type Command, Option } from 'commander';
import type { KioskId } from '../../../shared/ballot';
import { defaultSiteFile, readJoinedKiosk } from '../../io/site/folders';
import type { Result } from '../../io/site/load';
import { quotePath, toolCommand } from '../../io/site/remedies';
import type { JoinArguments } from '../../maintenance/pairing/unattended';
import { type MetricsAddress, parseMetricsAddress } from '../../service/status/metricsAddress';
import type { KioskArguments } from '../kiosk';
import { createProgram, describeUsageError, printError, UsageError } from './command';
import { CHOICE_FLAGS, KIOSK_OPTION_NAMES, KIOSK_OPTIONS, KIOSK_USAGE, type KioskOptionName, splitKioskArguments } from './kioskOptions';
import { createDataOption, createSiteOption, type PathOptions, parseKioskId, parsePath, requireOnlyKiosk } from './options';

/** The arguments of a command line without a kiosk id. Such a command runs this machine's own kiosk, or joins a site as a new kiosk. */
export interface ArgumentsWithoutId {
  readonly base: Omit<KioskArguments, 'kiosk' | 'sitePath'>;
  readonly join: JoinArguments | null;
}

export interface KioskOptions extends PathOptions {
  readonly metrics?: MetricsAddress | 'off';
  readonly join?: string;
  readonly codeFile?: string;
  readonly name?: string;
  readonly startOver?: true;
}

/** Adds the kiosk id argument and the options for running a kiosk. Pass the parsed values to `resolveKioskOptions` to validate them. */
export function addKioskOptions(command: Command): Command {
  for (const name of KIOSK_OPTION_NAMES) if (!CHOICE_FLAGS.includes(name)) command.addOption(createOption(name));
  const help = "the kiosk's number (default: the only one of --site, or the one that has joined with --join)";
  return command.argument('[kiosk_id]', help, parseKioskId);
}

function createOption(name: KioskOptionName): Option {
  if (name === '--site') return createSiteOption();
  if (name === '--data') return createDataOption();
  const { value, help } = KIOSK_OPTIONS[name];
  const option = new Option(value === undefined ? name : `${name} <${value}>`, help);
  if (name === '--code-file') return option.argParser(parsePath);
  return name === '--metrics' ? option.argParser(parseMetrics) : option;
}

function parseMetrics(text: string): MetricsAddress | 'off' {
  const address = text === 'off' ? text : parseMetricsAddress(text);
  if (address === null) throw new UsageError(`--metrics is a port, HOST:PORT or off, not "${text}"`);
  return address;
}

/** Checks the values of the options that `addKioskOptions` defines, and fills in their defaults. @throws UsageError */
export function resolveKioskOptions(kiosk: KioskId | undefined, options: KioskOptions): KioskArguments | ArgumentsWithoutId {
  const { site, data = null, metrics = 'off', join, codeFile, name = null } = options;
  const base = { dataPath: data, metrics: metrics === 'off' ? null : metrics };
  if (join !== undefined || codeFile !== undefined || name !== null || options.startOver) {
    if (join === undefined || codeFile === undefined) throw new UsageError('to join a site, give both --join and --code-file');
    if (options.startOver)
      return { base, join: { address: join, codeFile, name, startOver: { kiosk: kiosk ?? null, sitePath: site ?? null, data } } };
    if (kiosk !== undefined || site !== undefined)
      throw new UsageError('--join takes no kiosk id and no --site: the site provides both. If this machine is a kiosk, add --start-over');
    return { base, join: { address: join, codeFile, name } };
  }
  if (kiosk !== undefined) return { kiosk, sitePath: site ?? defaultSiteFile(kiosk), ...base };
  if (site !== undefined) return { kiosk: requireOnlyKiosk(site), sitePath: site, ...base };
  return { base, join: null };
}

/**
 * Determines which kiosk to run when the app is started from a source checkout without a kiosk id. With `--join`, this machine first joins
 * the site as a new kiosk. Otherwise the kiosk from an earlier `--join` is used, and the result is null if there is none.
 */
export async function findJoinedKiosk({ base, join }: ArgumentsWithoutId): Promise<Result<KioskArguments> | null> {
  const result = join === null ? null : await (await import('../../maintenance/pairing/unattended')).joinFromCheckout(join);
  if (result?.ok === false) return result;
  if (result !== null && join?.startOver !== undefined) {
    const command = `${toolCommand('kiosk')} ${result.value}${base.dataPath === null ? '' : ` --data ${quotePath(base.dataPath)}`}`;
    printError(`This machine is kiosk ${result.value} now. From now on, start it with: ${command}`);
  }
  const kiosk = readJoinedKiosk()?.kiosk;
  return kiosk === undefined ? null : { ok: true, value: { kiosk, sitePath: defaultSiteFile(kiosk), ...base } };
}

/** Reads the app's command line. It ignores unknown switches, because they may be for Chromium or for the window. */
export function parseKioskArguments(
  args: readonly string[],
): { readonly ok: true; readonly value: KioskArguments | ArgumentsWithoutId } | { readonly ok: false; readonly message: string } {
  const command = addKioskOptions(createProgram(toolCommand('kiosk')));
  const words = splitKioskArguments(args).flatMap(({ name, words }) =>
    name === 'foreign' || CHOICE_FLAGS.some((flag) => flag === name) ? [] : words,
  );
  try {
    command.parse(words, { from: 'user' });
    return { ok: true, value: resolveKioskOptions(command.processedArgs[0], command.opts()) };
  } catch (error) {
    return { ok: false, message: withUsage(describeUsageError(error)) };
  }
}

/** Appends the usage line of the kiosk command to an error message. */
export function withUsage(message: string): string {
  return `${message}; use: ${toolCommand('kiosk')} ${KIOSK_USAGE}`;
}
