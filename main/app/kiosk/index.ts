import path from 'node:path';
import { describeError } from '../../../shared/i18n/messages';
import { dataFolder, highWaterMarkFolder } from '../../io/site/folders';
import { keysFolder } from '../../io/site/keyFiles';
import { checkOwnFolders, type Failure, toFailure } from '../../io/site/load';
import { checkFirstStart, readSiteFiles } from '../../io/site/siteFiles';
import type { Store } from '../../io/storage';
import { APP_VERSION } from '../../lib/version';
import { assemble, type KioskData, type Parts } from './assemble';
import { passOnEffect } from './effects';
import { Healer } from './healing';
import { startHousekeeping } from './housekeeping';
import { openConnections, startEngine } from './open';
import { openStore } from './openStore';
import type { KioskOptions } from './options';
import { createRunningKiosk, type RunningKiosk } from './runningKiosk';
import { readSavedFiles } from './savedFiles';
import { Shutdown } from './shutdown';

export type { KioskArguments } from './options';
export type { RunningKiosk } from './runningKiosk';

export interface StartOptions extends KioskOptions {
  /** Called as soon as the window can show the kiosk. At that point the kiosk has no links yet, and may still fail to start. */
  readonly onCreated?: (kiosk: Pick<RunningKiosk, 'service' | 'session' | 'updater' | 'dataFolder'>) => void;
}

/** Starts one kiosk. On failure, the result contains a one-sentence explanation for the operator. */
export async function startKiosk(options: StartOptions): Promise<{ readonly ok: true; readonly kiosk: RunningKiosk } | Failure> {
  const { kiosk: id, sitePath, log } = options;
  const files = checkOwnFolders(keysFolder(path.dirname(sitePath), id)) ?? (await readSiteFiles(sitePath, id));
  if (!files.ok) return files;
  const { site } = files.value;
  const folder = options.dataPath ?? dataFolder(site.site, id);
  let store: Store | null = null;
  try {
    const garbled = await checkFirstStart(sitePath, files.value, folder);
    if (garbled !== null) return garbled;
    const joinsLater = !site.members.includes(id);
    store = await openStore({ folder, marksFolder: highWaterMarkFolder(), kiosk: id, uid: site.uid, joinsLater }, log);
    await options.onFolderLocked(folder);
    for (const note of store.notes) log(note);
    const saved = await readSavedFiles(folder, options);
    const kiosk = await run(options, { siteFiles: files.value, dataFolder: folder, store, saved });
    log(
      `kiosk ${id} of site ${site.site} runs: version ${APP_VERSION}, incarnation ${store.incarnation}, port ${kiosk.readyInfo.port}, process ${process.pid}`,
    );
    return { ok: true, kiosk };
  } catch (error) {
    await store?.close().catch(({ message }: Error) => log(message));
    return toFailure(describeError(error));
  }
}

/** Runs a kiosk on its data. @throws if the kiosk can't apply its log, or can't listen */
async function run(options: StartOptions, data: KioskData): Promise<RunningKiosk> {
  const parts: Parts = assemble(options, data, {
    get links() {
      return parts.links;
    },
    onEffect: (effect) => passOnEffect(effect, parts, healer),
    onStep() {
      if (parts.session.areClerksUnknown && parts.engine.isOnline) parts.session.checkForClerks();
      healer.onStep();
      parts.status.onStep();
      parts.links.onStep();
    },
    onFault: (error) => healer.onFault(error),
    onFatal: (error) => shutdown.onFatal(error),
    stop: () => void shutdown.stop(),
  });
  const shutdown = new Shutdown(parts, options);
  const healer = new Healer(parts, options, shutdown);
  const kiosk = createRunningKiosk(parts, shutdown);
  options.onCreated?.(kiosk);

  startEngine(parts, shutdown);
  await openConnections(parts, options, shutdown);
  void parts.oldLedgers.load();
  startHousekeeping(parts, shutdown);
  healer.onOpen();
  return kiosk;
}
