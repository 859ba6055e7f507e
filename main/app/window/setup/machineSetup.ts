import { describeError } from '../../../../shared/i18n/messages';
import { assistantFolder, dataFolder } from '../../../io/site/folders';
import {
  changeInstallation,
  type Installation,
  locateInstalledKiosk,
  readInstallation,
  readStartOverRequest,
  removeUnfinishedInstall,
  writeInstallation,
} from '../../../io/site/installation';
import { loadSite, type Result, toFailure } from '../../../io/site/load';
import { findExpectedSite } from '../../../io/site/template';
import type { JoinArguments } from '../../../maintenance/pairing/unattended';
import type { ArgumentsWithoutId } from '../../cli/kioskArguments';
import { readKioskOptions } from '../../cli/kioskOptions';
import type { KioskArguments } from '../../kiosk';
import { log } from '../../kiosk/failStop';
import { exitApp, exitWithError } from '../exit';
import { showStartFailure } from '../startFailure';
import { openWindow, relaunch } from '../window';
import { formatWindowTitle, type WindowSpec } from '../windowSpec';
import { setStartAtLogin } from './startAtLogin';

/**
 * Returns the kiosk that is installed on this machine, running the setup first if needed. On failure it ends the process and returns null.
 */
export async function resolveInstalledKiosk(
  argv: readonly string[],
  { base: baseArguments, join }: ArgumentsWithoutId,
): Promise<{ readonly args: KioskArguments; readonly installation: Installation } | null> {
  let installation = await (join === null ? setUpMachine(baseArguments.dataPath) : joinFromArguments(join, argv));
  if (installation === null) return null;
  if (readKioskOptions(argv).has('--metrics')) {
    installation = { ...installation, metrics: baseArguments.metrics };
    await writeInstallation(installation);
  }
  await setStartAtLogin(installation.startAtLogin).catch((error: Error) =>
    log(`the start at login could not be changed: ${error.message}`),
  );
  return { args: { ...baseArguments, ...locateInstalledKiosk(installation), metrics: installation.metrics }, installation };
}

/** Saves an installation whose full screen or start at login a manager has changed. @throws the system's error */
export async function saveStartup(installation: Installation): Promise<void> {
  await setStartAtLogin(installation.startAtLogin);
  await changeInstallation(installation);
  log(`a manager has changed the start: full screen ${installation.kioskMode}, at login ${installation.startAtLogin}`);
}

/**
 * Returns this machine's installation. If there is none, creates one from unattended.json or, failing that, runs the setup assistant. So
 * does a request to start over. On failure, ends the process and returns null.
 */
async function setUpMachine(data: string | null): Promise<Installation | null> {
  const request = await readStartOverRequest();
  if (request === null) {
    const result = await findInstallation();
    if (!result.ok) return waitForRepair(result).then(() => null);
    const installation = result.value ?? (await joinUnattended());
    if (installation !== null) return installation;
  }
  const { runAssistant } = await import('./firstStart');
  if (!(await runAssistant(log, request === null ? undefined : { ...request, data }))) {
    exitApp(0);
    return null;
  }
  const result = await findInstallation();
  if (result.ok && result.value !== null) return result.value;
  // *Back* has led to a damaged installation. The screen that says so needs a process of its own.
  relaunch();
  return null;
}

/** Handles `--join`. The user is at a terminal, so an error goes to stderr and ends the process. */
async function joinFromArguments(join: JoinArguments, argv: readonly string[]): Promise<Installation | null> {
  const { joinFromInstalledApp } = await import('../../../maintenance/pairing/unattended');
  const options = readKioskOptions(argv);
  const choices = {
    kioskMode: options.has('--kiosk-mode'),
    startAtLogin: options.has('--start-at-login'),
    printsAtOnce: options.has('--print-at-once'),
    language: null,
  };
  const result = await joinFromInstalledApp(join, choices, await findExpectedSite());
  if (result.ok) return result.value;
  exitWithError(result.message);
  return null;
}

/**
 * Joins a site as specified in unattended.json. Returns null if there is no such file or if joining fails, for example because the
 * invitation has expired. The caller then shows the setup assistant.
 */
async function joinUnattended(): Promise<Installation | null> {
  const { joinFromUnattendedFile } = await import('../../../maintenance/pairing/unattended');
  const result = await joinFromUnattendedFile(await findExpectedSite());
  if (result.ok) return result.value;
  log(`the unattended setup has failed: ${result.message}`);
  return null;
}

/** Shows why the installation can't be read and keeps retrying. Restarts the program once the files have been repaired. */
async function waitForRepair(firstResult: Result<Installation | null>): Promise<void> {
  const folder = assistantFolder();
  const kioskWindow = await openWindow({ folder, title: 'Quorum Kiosk', kioskMode: false });
  if (kioskWindow === null) return;
  for (let result = firstResult; !result.ok; result = await findInstallation()) await showStartFailure(kioskWindow, result, true);
  relaunch();
}

/** Reads this machine's installation. The result's value is null if the machine has to be set up first. */
function findInstallation(): Promise<Result<Installation | null>> {
  return removeUnfinishedInstall().then(
    () => readInstallation(),
    (error: unknown) => toFailure(describeError(error)),
  );
}

/** Like `peekWindowSpec`, but validates the site file. An installed kiosk gets a window even if that file is invalid. */
export async function loadWindowSpec(
  { kiosk: id, sitePath, dataPath }: KioskArguments,
  installation: Installation | null,
): Promise<Result<WindowSpec>> {
  const siteResult = await loadSite(sitePath);
  if (!siteResult.ok && installation === null) return siteResult;
  const site = siteResult.ok ? siteResult.value.site : installation!.site;
  const name = siteResult.ok ? siteResult.value.kiosks.find((other) => other.id === id)?.name : undefined;
  const kioskMode = installation?.kioskMode === true;
  return { ok: true, value: { folder: dataPath ?? dataFolder(site, id), title: formatWindowTitle(id, name ?? '', site), kioskMode } };
}
