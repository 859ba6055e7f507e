import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { z } from 'zod';
import { settingsSchema } from '../../../shared/api/settings';
import type { KioskId } from '../../../shared/ballot';
import type { HandInSummary } from '../../../shared/commands/site/invite';
import { AppError, type MessageCode } from '../../../shared/i18n/messages';
import { writeKioskFiles } from '../../io/site/create';
import { appHomeFolder, installedSiteFile, joinedKioskFile, readJoinedKiosk } from '../../io/site/folders';
import { findLastInstallation, type Installation, type InstallationChoices, install, readInstallation } from '../../io/site/installation';
import type { KioskFiles } from '../../io/site/keyFiles';
import { loadSite, parseSiteText, type Result, toFailure } from '../../io/site/load';
import { toolCommand } from '../../io/site/remedies';
import { exists, FOLDER_MODE, makeFolder, writeDurably } from '../../io/storage/files';
import { readTextFile } from '../../io/storage/textFile';
import { tryParseJson } from '../../lib/json';
import { writeLines } from '../../lib/terminal';
import { type JoinOptions, joinSite } from './joiner';
import { isUnfinished, type StartOverOptions, startCheckoutKioskOver, startInstalledKioskOver } from './startOver';

/** This module joins a site without user interaction, using either `--join` on the command line or unattended.json. */

const UNATTENDED_FILE =
  process.platform === 'win32'
    ? path.join(process.env.PROGRAMDATA ?? 'C:\\ProgramData', 'quorum-kiosk', 'unattended.json')
    : '/etc/quorum-kiosk/unattended.json';

/**
 * The maximum number of attempts to join from unattended.json. Only `TRANSIENT_ERRORS` are retried. They are likely right after boot, when
 * the network may not be up yet.
 */
const JOIN_ATTEMPTS_MAX = 5;
const JOIN_RETRY_MS = 2_000;
const TRANSIENT_ERRORS: readonly MessageCode[] = ['join_unreachable', 'join_nobody_found', 'join_no_majority'];

/** The format of unattended.json. A relative `codeFile` path is resolved against the folder that contains unattended.json. */
export const unattendedSchema = z.strictObject({
  codeFile: z.string().min(1),
  /** The inviter's address. Without it, the site is found by mDNS. */
  join: z.string().nullable().default(null),
  name: z.string().nullable().default(null),
  language: settingsSchema.shape.language.default(null),
  kioskMode: z.boolean().default(true),
  startAtLogin: z.boolean().default(true),
  /** If true, a sale's tickets are printed immediately. Otherwise a preview is shown first. */
  printsAtOnce: z.boolean().default(true),
});

export interface JoinArguments extends Pick<JoinOptions, 'address' | 'name'> {
  /** The file whose first line is the code. The code is not passed on the command line, where other users could read it. */
  readonly codeFile: string;
  /** Set by `--start-over`: the old kiosk's number, `--site` and `--data`, as far as they are given. */
  readonly startOver?: { readonly kiosk: KioskId | null; readonly sitePath: string | null; readonly data: string | null };
}

/** Joins a site from the installed app, and installs the new kiosk's files. A machine that is a kiosk can only start over. */
export async function joinFromInstalledApp(
  args: JoinArguments,
  choices: InstallationChoices,
  expectedSite: string | null,
  home: string = appHomeFolder(),
): Promise<Result<Installation>> {
  if (args.startOver !== undefined) {
    // A kiosk that runs with --site is not installed. It would hand in nothing, and its sales would be missing without a warning.
    const last = await findLastInstallation(home);
    if (last.ok && last.value === null)
      return toFailure(
        'no kiosk is installed on this machine. If yours runs with a number or --site, add those; for a new kiosk, leave out --start-over',
      );
    const options = await buildStartOverOptions(args, expectedSite);
    return options.ok ? startInstalledKioskOver(options.value, choices, home) : options;
  }
  const existing = await readInstallation(home);
  if (!existing.ok) return existing;
  if (existing.value !== null) return refuseSecondJoin(existing.value, toolCommand('kiosk'), 'add --start-over');
  return joinAndSave(args, expectedSite, home, async (files) => ({ ok: true, value: await install(files, choices, { home }) }));
}

/** Sets up a new machine from unattended.json. If that file does not exist, it succeeds with a null value. */
export async function joinFromUnattendedFile(
  expectedSite: string | null,
  file: string = UNATTENDED_FILE,
  home: string = appHomeFolder(),
): Promise<Result<Installation | null>> {
  if (!(await exists(file).catch(() => false))) return { ok: true, value: null };
  const text = await readText(file);
  if (!text.ok) return text;
  const setup = unattendedSchema.safeParse(tryParseJson(text.value));
  if (!setup.success) {
    const optionalFields = Object.keys(unattendedSchema.shape).slice(1).join(', ');
    return toFailure(`${file} is invalid; it must hold {"codeFile": FILE}, and may also have: ${optionalFields}`);
  }
  const { codeFile, join: address, name, ...choices } = setup.data;
  const args = { address, name, codeFile: path.resolve(path.dirname(file), codeFile) };
  for (let attempt = 1; ; attempt++) {
    const result = await joinFromInstalledApp(args, choices, expectedSite, home);
    if (result.ok || attempt === JOIN_ATTEMPTS_MAX || !TRANSIENT_ERRORS.includes(result.said.code)) return result;
    await sleep(JOIN_RETRY_MS);
  }
}

/**
 * Joins a site from a source checkout, and returns the new kiosk's number. Unlike `install`, it never moves an existing site folder aside,
 * because other kiosks of the site may keep their files in that folder.
 */
export async function joinFromCheckout(args: JoinArguments, home: string = appHomeFolder()): Promise<Result<KioskId>> {
  if (args.startOver !== undefined) {
    const options = await buildStartOverOptions(args, null);
    return options.ok ? startCheckoutKioskOver(args.startOver, options.value, home) : options;
  }
  const otherHome = 'set QUORUM_HOME to another folder';
  const joined = readJoinedKiosk(home);
  if (joined !== null && !(await isUnfinished(joined, home)))
    return refuseSecondJoin(joined, `${toolCommand('kiosk')} ${joined.kiosk}`, `add --start-over. For a second kiosk, ${otherHome}`);
  return joinAndSave(args, null, home, async (files) => {
    const { site: siteId, uid, kiosks } = files.site;
    const sitePath = installedSiteFile(siteId, home);
    const shared = (await exists(sitePath)) ? await loadSite(sitePath) : null;
    if (shared !== null && !(shared.ok && shared.value.uid === uid))
      return toFailure(`${sitePath} belongs to another site of the same name; ${otherHome}, and join with a new code`);
    const self = kiosks.filter(({ id }) => id === files.kiosk);
    const site = shared?.ok ? { ...shared.value, kiosks: [...shared.value.kiosks, ...self] } : files.site;
    // Other kiosks on this machine may share the site file, so validate the new contents before writing them.
    const parsed = parseSiteText(sitePath, JSON.stringify(site));
    if (!parsed.ok) return toFailure(`this kiosk can't be added to ${sitePath}; ${otherHome}, and join with a new code`);
    // The site file is written last. Until it names the kiosk, joining can be repeated.
    await writeDurably(joinedKioskFile(home), `${JSON.stringify({ site: siteId, kiosk: files.kiosk })}\n`);
    await writeKioskFiles(path.dirname(sitePath), { ...files, site });
    return { ok: true, value: files.kiosk };
  });
}

async function buildStartOverOptions(
  { codeFile, address, name, startOver }: JoinArguments,
  expectedSite: string | null,
): Promise<Result<StartOverOptions>> {
  const text = await readText(codeFile);
  if (!text.ok) return text;
  const onAsking = ({ sales }: HandInSummary) =>
    writeLines(
      process.stderr,
      `The site lacks data of this machine${sales === 0 ? '' : ` (sales: ${sales})`}. Answer at the kiosk that gave the code: in "Add kiosk", or with invite show.`,
    );
  return { ok: true, value: { code: text.value.split('\n')[0]!, address, name, expectedSite, data: startOver?.data ?? null, onAsking } };
}

function refuseSecondJoin({ site, kiosk }: Pick<Installation, 'site' | 'kiosk'>, startCommand: string, remedy: string): Result<never> {
  return toFailure(
    `this machine is kiosk ${kiosk} of site ${site} already; start it without --join and --code-file: ${startCommand}\nTo join anew, ${remedy}`,
  );
}

async function joinAndSave<T>(
  { codeFile, address, name }: JoinArguments,
  expectedSite: string | null,
  home: string,
  save: (files: KioskFiles) => Promise<Result<T>>,
): Promise<Result<T>> {
  const text = await readText(codeFile);
  if (!text.ok) return text;
  try {
    // Create the folder first, so that the one-time code is not wasted if this user can't write there.
    await makeFolder(home, FOLDER_MODE);
    const files = await joinSite({ code: text.value.split('\n')[0]!, address, name, expectedSite });
    return files.ok ? await save(files.value) : files;
  } catch (error) {
    const { code, syscall } = error as NodeJS.ErrnoException;
    if (syscall === undefined) throw error;
    return toFailure(`this kiosk's files can't be written to ${home} (${code}); correct that, and join with a new code`);
  }
}

function readText(file: string): Promise<Result<string>> {
  return readTextFile(file).then(
    (text) => ({ ok: true, value: text.trim() }),
    (error: NodeJS.ErrnoException) =>
      toFailure(error instanceof AppError ? error.said : `${file} can't be read (${error.code}); check its name and its permissions`),
  );
}
