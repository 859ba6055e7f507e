import { z } from 'zod';
import { DEFAULT_SETTINGS } from '../../../../shared/api/defaults';
import type { Settings } from '../../../../shared/api/settings';
import type { LocalizedMessage } from '../../../../shared/i18n/messages';
import { locateInstalledKiosk, readInstallation, requestStartOver } from '../../../io/site/installation';
import { readSiteFiles } from '../../../io/site/siteFiles';
import { log } from '../../kiosk/failStop';
import { createRouter, type Router, route } from '../../routes/router';

export type FailureRoutes = ReturnType<typeof createFailureRoutes>;

/**
 * Creates the routes that are served while an installed kiosk can't start. They need no PIN, because only a running kiosk can check one.
 */
function createFailureRoutes(relaunch: () => void) {
  return {
    /**
     * Returns the default settings, with the language chosen during setup. The saved settings are in the data folder, which may be
     * unreadable.
     */
    settings: route('anyone', z.void(), async (): Promise<Settings> => {
      const installation = await readInstallation();
      return { ...DEFAULT_SETTINGS, language: installation.ok ? (installation.value?.language ?? null) : null };
    }),
    mayStartOver: route('anyone', z.void(), isInstallationDamaged),
    /** Restarts the program, which then shows the *Start over* screen. */
    startOverAfterFailure: route('anyone', z.void(), async () => {
      if (!(await isInstallationDamaged())) return;
      const installation = await readInstallation();
      await requestStartOver((installation.ok && installation.value?.language) || null);
      setImmediate(relaunch);
    }),
  };
}

/**
 * Returns a router for a kiosk that can't start. It serves the routes from `createFailureRoutes`, and fails all other calls with `reason`.
 */
export function createFailureRouter(reason: LocalizedMessage, relaunch: () => void): Router {
  const routes = createFailureRoutes(relaunch);
  const router = createRouter(routes, () => ({ state: 'signed_out', clerk: null }), log);
  return async (name, argument) =>
    typeof name === 'string' && Object.hasOwn(routes, name) ? router(name, argument) : { ok: false, error: reason };
}

/** Reports whether the files of this installation are missing or damaged. Any other fault, even a read error, may be temporary. */
async function isInstallationDamaged(): Promise<boolean> {
  const installation = await readInstallation();
  if (!installation.ok) return !installation.isUnreadable;
  if (installation.value === null) return false;
  const { sitePath, kiosk } = locateInstalledKiosk(installation.value);
  const files = await readSiteFiles(sitePath, kiosk);
  return !files.ok && !files.isUnreadable;
}
