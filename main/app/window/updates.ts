import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { z } from 'zod';
import { pageChoicesSchema, TURN_MS } from '../../../shared/domain/site/updates';
import type { PrintQueue } from '../../io/printing';
import { openStateFile } from '../../io/storage/stateFile';
import type { RunningKiosk } from '../kiosk';
import type { UpdaterMachine } from '../kiosk/updater';
import { findReplacement, isDebianPackage } from './debianPackage';

const POLL_MS = 1_000;

/** What a kiosk that restarts for an update hands over to its next run. It is used once, and only within `TURN_MS`. */
export const handOverSchema = z
  .object({
    at: z.number(),
    choices: pageChoicesSchema,
    signIn: z.object({ clerk: z.string(), pinHash: z.string().optional(), isLocked: z.boolean() }).nullable(),
  })
  .partial();

/** Tells the updater when the `.deb` has been replaced, and keeps the clerk signed in across the restart. Other packages are not watched. */
export async function watchPackage(
  kiosk: RunningKiosk,
  queue: PrintQueue,
  restart: () => unknown,
  log: (line: string) => void,
): Promise<void> {
  if (!isDebianPackage()) return;
  const { service, session, actions, backups, updater } = kiosk;
  const file = await openStateFile(path.join(kiosk.dataFolder, 'restart.json'), handOverSchema, log);
  const { at, choices = {}, signIn = null } = file.saved ?? {};
  if (at !== undefined) {
    await file.save({});
    // Wait until the kiosk sells, because it may not know the clerk before it has applied its log.
    const resume = () => {
      if (service.view().connection !== 'selling') return;
      unsubscribe();
      if (Math.abs(Date.now() - at) > TURN_MS) return;
      session.resume(signIn);
      updater.resumedChoices = choices;
    };
    const unsubscribe = service.subscribe(resume);
    resume();
  }
  const machine: UpdaterMachine = {
    isBusy: () => queue.view().inProgressCount > 0 || backups.state.isRunning || actions.hasOpenAction,
    restart(choices) {
      log('the package has been replaced, and the kiosk restarts');
      void file.save({ at: Date.now(), choices, signIn: session.handOver() }).then(restart);
    },
  };
  for (;;) {
    updater.setInstalled(await findReplacement(), machine);
    updater.tick().catch((error: Error) => log(`could not ask for the turn to restart: ${error.message}`));
    await sleep(POLL_MS, undefined, { ref: false });
  }
}
