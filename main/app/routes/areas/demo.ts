import { z } from 'zod';
import type { RouteTable } from '../../../../shared/api/ipc';
import { kioskIdSchema } from '../../../../shared/ballot';
import { isMember } from '../../../../shared/readiness/members';
import { isKioskRunning } from '../../../io/client/connection';
import { dataFolder } from '../../../io/site/folders';
import { writeLines } from '../../../lib/terminal';
import type { RouteDeps } from '../deps';
import { noArgument, route } from '../router';

/** The routes that only the demo uses. */
export function createDemoRoutes({ kiosk, guide, mode }: RouteDeps) {
  const { service } = kiosk;
  /** scripts/start.mjs reads the kiosk's stdout, and acts on such a line. */
  const askScript = (line: string) => {
    if (mode === 'demo') writeLines(process.stdout, line);
  };
  return {
    /** In the demo, simulates unplugging this kiosk's network cable, or plugging it back in. */
    setCable: route(['kiosks'], z.enum(['in', 'out']), async (cable) => {
      if (mode === 'demo') await kiosk.setUnplugged(cable === 'out');
    }),
    /** In the demo, switches slow motion on or off for all kiosks. */
    setSlowMotion: route(['kiosks'], z.enum(['on', 'off']), (state) => kiosk.slowMotion.setOn(state === 'on')),
    /** In the demo, splits the network in two, or mends it. */
    setSplit: route(['kiosks'], z.enum(['on', 'off']), (state) => kiosk.split.setOn(state === 'on')),
    /** In the demo, returns the members that are not running. The links can't tell them from those that are only unplugged. */
    stoppedKiosks: route(['kiosks'], noArgument, async () => {
      if (mode !== 'demo') return [];
      const { kiosks, site } = service.view();
      const ids = kiosks.filter((other) => isMember(other) && !other.isConnected).map(({ id }) => id);
      const areRunning = await Promise.all(ids.map((id) => isKioskRunning(dataFolder(site.id, id))));
      return ids.filter((_, index) => !areRunning[index]);
    }),
    /** Returns the state of the demo's guide, or null outside the demo. */
    guide: route(['kiosks'], noArgument, () => guide?.view() ?? null),
    setGuide: route(['kiosks'], z.enum(['shown', 'hidden']), (state) => guide?.setHidden(state === 'hidden')),
    /** Tells the guide that *Buy* was pressed without a majority. A sale that the page refuses never reaches the kiosk. */
    noteSaleAttempt: route(['sell'], noArgument, () => guide?.onSaleAttempt(service.view())),
    noteShownLog: route(['kiosks'], noArgument, () => guide?.onShownLog()),
    /** In the demo, starts another kiosk. */
    startKiosk: route(['kiosks'], kioskIdSchema, (id) => askScript(`start ${id}`)),
    /** In the demo, adds the season, or deletes the site and opens a new one. */
    changeDemo: route(['kiosks'], z.enum(['season', 'afresh']), askScript),
  } satisfies RouteTable;
}
