import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { z } from 'zod';
import { PROVISIONING_MAX_LENGTH } from '../../shared/api/assistant';
import { settingsSchema } from '../../shared/api/settings';
import { type KioskId, kioskIdSchema } from '../../shared/ballot';
import { portSchema, type SiteFile, siteIdSchema } from '../../shared/domain/site';
import { localized } from '../../shared/i18n/messages';
import { tryParseJson } from '../json';
import { makeFolder, writeDurably } from '../storage/files';
import { homeFolder, installationFile, installedSiteFile, resolveUserPath } from './folders';
import { loadSite, type Result, refused } from './load';
import { installProvisioning, openProvisioning, type Provisioning } from './provisioning';

/** Records how this machine was set up for this user, including which kiosk to start if the command line names none. */
const installationSchema = z.object({
  version: z.literal(1),
  site: siteIdSchema,
  kiosk: kioskIdSchema,
  /** Whether the window is full screen with locked keys, and can only be left with a manager's PIN. */
  kioskMode: z.boolean(),
  startAtLogin: z.boolean(),
  language: settingsSchema.shape.language,
  /** Whether tickets are printed without a preview. It has a default, because older versions did not write this field. */
  printsAtOnce: z.boolean().default(false),
  metrics: z.strictObject({ host: z.string(), port: portSchema }).nullable(),
});
export type Installation = z.infer<typeof installationSchema>;

export type InstallationChoices = Pick<Installation, 'kioskMode' | 'startAtLogin' | 'language' | 'printsAtOnce'>;

/** The format of unattended.json, which sets a machine up without questions. Relative paths are resolved against that file's folder. */
const unattendedSchema = z.strictObject({
  provisioning: z.string().min(1),
  codeFile: z.string().min(1),
  language: settingsSchema.shape.language.default(null),
  kioskMode: z.boolean().default(true),
  startAtLogin: z.boolean().default(true),
  printsAtOnce: z.boolean().default(true),
});

const UNATTENDED_FILE =
  process.platform === 'win32'
    ? path.join(process.env.PROGRAMDATA ?? 'C:\\ProgramData', 'quorum-kiosk', 'unattended.json')
    : '/etc/quorum-kiosk/unattended.json';

const FILE_MODE = 0o600;
const FOLDER_MODE = 0o700;

/** Reads how this machine was set up. The value is null if it has not been set up yet. */
export async function readInstallation(home: string = homeFolder()): Promise<Result<Installation | null>> {
  const file = installationFile(home);
  const text = await readText(file);
  if (!text.ok) return text;
  if (text.value === null) return { ok: true, value: null };
  const parsed = installationSchema.safeParse(tryParseJson(text.value));
  if (parsed.success) return { ok: true, value: parsed.data };
  return refused(`${file} is damaged: remove it to set this kiosk up again; its data stay`);
}

/** Sets this machine up as the kiosk that a decrypted provisioning file describes. */
export async function install(
  provisioning: Provisioning,
  choices: InstallationChoices,
  home: string = homeFolder(),
): Promise<Result<Installation>> {
  const { site, kiosk } = provisioning;
  const installResult = await installProvisioning(provisioning, path.join(home, site.site));
  if (!installResult.ok) return installResult;
  const previous = await readInstallation(home);
  const metrics = previous.ok && isSameKiosk(previous.value, provisioning) ? previous.value.metrics : null;
  const installation: Installation = { version: 1, site: site.site, kiosk, ...choices, metrics };
  await makeFolder(home, FOLDER_MODE);
  await writeInstallation(installation, home);
  return { ok: true, value: installation };
}

/** Saves how this machine is set up. Changes take effect at the next start. */
export async function writeInstallation(installation: Installation, home: string = homeFolder()): Promise<void> {
  await writeDurably(installationFile(home), `${JSON.stringify(installation, null, 2)}\n`, FILE_MODE);
}

function isSameKiosk(previous: Installation | null, { site, kiosk }: Provisioning): previous is Installation {
  return previous?.site === site.site && previous.kiosk === kiosk;
}

export interface UnattendedSource {
  readonly provisioning: string;
  readonly codeFile: string;
  readonly choices: InstallationChoices;
}

/**
 * Looks for an unattended setup, first in the arguments (`--provision FILE --code-file FILE`), then in the operator's unattended.json.
 * The value is null if there is none, in which case the user has to be asked.
 */
export async function findUnattendedSetup(
  args: readonly string[],
  file: string = UNATTENDED_FILE,
): Promise<Result<UnattendedSource | null>> {
  const readOption = (name: string) => {
    const index = args.findIndex((word) => word === name || word.startsWith(`${name}=`));
    if (index < 0) return null;
    const word = args[index]!;
    return word === name ? (args[index + 1] ?? '') : word.slice(name.length + 1);
  };
  const provision = readOption('--provision');
  const codeFile = readOption('--code-file');
  if (provision !== null || codeFile !== null) {
    if (!provision || !codeFile) return refused('--provision FILE and --code-file FILE belong together: name both files');
    const choices = {
      kioskMode: args.includes('--kiosk-mode'),
      startAtLogin: args.includes('--start-at-login'),
      language: null,
      printsAtOnce: args.includes('--print-at-once'),
    };
    return { ok: true, value: { provisioning: resolveUserPath(provision), codeFile: resolveUserPath(codeFile), choices } };
  }
  const text = await readText(file);
  if (!text.ok) return text;
  if (text.value === null) return { ok: true, value: null };
  const setup = unattendedSchema.safeParse(tryParseJson(text.value));
  if (!setup.success)
    return refused(
      `${file} is invalid. It should hold {"provisioning": FILE, "codeFile": FILE} and, if wanted, "language", "kioskMode", "startAtLogin", "printsAtOnce"`,
    );
  const { provisioning, codeFile: relativeCodeFile, ...choices } = setup.data;
  const resolvePath = (name: string) => path.resolve(path.dirname(file), name);
  return {
    ok: true,
    value: { provisioning: resolvePath(provisioning), codeFile: resolvePath(relativeCodeFile), choices },
  };
}

/** Returns the site that this app was packaged for (`npm run dist -- --site`), or null if it may be used for any site. */
export async function loadPackagedSite(resources: string | undefined = process.resourcesPath): Promise<SiteFile | null> {
  if (resources === undefined) return null;
  const siteResult = await loadSite(path.join(resources, 'site', 'site.json'));
  return siteResult.ok ? siteResult.value : null;
}

/** Decrypts a provisioning file with its code. If this app was packaged for one site (`packagedSite`), files for other sites are refused. */
export async function openProvisioningForApp(text: string, code: string, packagedSite: SiteFile | null): Promise<Result<Provisioning>> {
  const openResult = await openProvisioning(text, code);
  if (!openResult.ok || packagedSite === null || openResult.value.site.uid === packagedSite.uid) return openResult;
  return refused(localized('packed_for_other_site', openResult.value.site.site, packagedSite.site));
}

export async function installUnattended(
  { provisioning, codeFile, choices }: UnattendedSource,
  home?: string,
  resources?: string,
): Promise<Result<Installation>> {
  const [text, code] = [await readText(provisioning), await readText(codeFile)];
  if (!text.ok) return text;
  if (!code.ok) return code;
  if (text.value === null) return refused(`there is no provisioning file ${provisioning}`);
  if (code.value === null) return refused(`there is no file ${codeFile} with the code of the provisioning file`);
  const openResult = await openProvisioningForApp(text.value, code.value.split('\n')[0] ?? '', await loadPackagedSite(resources));
  if (!openResult.ok) return openResult;
  const previous = await readInstallation(home);
  return install(openResult.value, previous.ok ? mergeChoices(previous.value, openResult.value, choices) : choices, home);
}

/** Merges setup choices. When the same kiosk is provisioned again, options that were on stay on, and the language stays unless given. */
function mergeChoices(previous: Installation | null, provisioning: Provisioning, choices: InstallationChoices): InstallationChoices {
  if (!isSameKiosk(previous, provisioning)) return choices;
  return {
    kioskMode: choices.kioskMode || previous.kioskMode,
    startAtLogin: choices.startAtLogin || previous.startAtLogin,
    language: choices.language ?? previous.language,
    printsAtOnce: choices.printsAtOnce || previous.printsAtOnce,
  };
}

export function locateKiosk({ site, kiosk }: Installation, home?: string): { readonly kiosk: KioskId; readonly sitePath: string } {
  return { kiosk, sitePath: installedSiteFile(site, home) };
}

async function readText(file: string): Promise<Result<string | null>> {
  try {
    const text = await readFile(file, 'utf8');
    return text.length > PROVISIONING_MAX_LENGTH ? refused(`${file} is too long: it is the wrong file`) : { ok: true, value: text };
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT' || code === 'ENOTDIR') return { ok: true, value: null };
    return refused(`${file} can't be read (${code ?? String(error)}): give this user the right to read it`);
  }
}
