import { z } from 'zod';
import { DEFAULT_SETTINGS } from '../../../shared/api/defaults';
import type { Settings } from '../../../shared/api/settings';
import type { LocalizedMessage } from '../../../shared/i18n/messages';
import { log } from '../../kiosk/failStop';
import { createRouter, type Router, route } from '../../requests/routes';
import { leaveSite, locateInstalledKiosk, readInstallation } from '../../site/installation';
import { readSiteFiles } from '../../site/siteFiles';

export type FailureRoutes = ReturnType<typeof createFailureRoutes>;

/** The routes of an installed kiosk that can't start. They need no PIN, because no PIN can be checked. */
function createFailureRoutes(relaunch: () => void) {
  return {
    /** Returns the language that was chosen at the setup. The kiosk's own settings are in a folder that it may be unable to open. */
    settings: route('anyone', z.void(), async (): Promise<Settings> => {
      const installation = await readInstallation();
      return { ...DEFAULT_SETTINGS, language: installation.ok ? (installation.value?.language ?? null) : null };
    }),
    maySetUpAgain: route('anyone', z.void(), isBeyondRepair),
    /** Leaves the site, keeps its data, and restarts on the first screen. */
    setUpAgain: route('anyone', z.void(), async () => {
      if (!(await isBeyondRepair())) return;
      await leaveSite({ erase: false });
      setImmediate(relaunch);
    }),
  };
}

/** Returns a router that serves these routes, and answers all others with the reason why the kiosk can't start. */
export function createFailureRouter(reason: LocalizedMessage, relaunch: () => void): Router {
  const routes = createFailureRoutes(relaunch);
  const router = createRouter(routes, () => ({ state: 'signed_out', clerk: null }), log);
  return async (name, argument) =>
    typeof name === 'string' && Object.hasOwn(routes, name) ? router(name, argument) : { ok: false, error: reason };
}

/** Reports whether the files of this installation are missing or damaged. Any other fault, even a read error, may be temporary. */
async function isBeyondRepair(): Promise<boolean> {
  const installation = await readInstallation();
  if (!installation.ok) return !installation.isUnreadable;
  if (installation.value === null) return false;
  const { sitePath, kiosk } = locateInstalledKiosk(installation.value);
  const files = await readSiteFiles(sitePath, kiosk);
  return !files.ok && !files.isUnreadable;
}
