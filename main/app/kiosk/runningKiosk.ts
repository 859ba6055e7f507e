import type { TicketCode } from '../../../shared/domain/gate/codes';
import type { SeenMark } from '../../../shared/domain/site/incidents';
import { appError } from '../../../shared/i18n/messages';
import { hashResetCode } from '../../io/site/backupCode';
import { buildEmergencySheet } from '../../io/site/emergencySheet';
import { signCode } from '../../service/requests/gate/codes';
import { listAddresses } from '../../service/requests/site/invite';
import { getVenueSettings } from '../../service/status/status';
import type { Parts } from './assemble';
import { openDemo } from './demo';
import type { Shutdown } from './shutdown';

export type RunningKiosk = ReturnType<typeof createRunningKiosk>;

/** Returns what the window and the command line may use of a kiosk. The engine, the driver and the store are not among it. */
export function createRunningKiosk(parts: Parts, shutdown: Shutdown) {
  const { self, files, engine, driver, incidents, feed, log } = parts;
  const { service, session, pinReset, outbox, actions, cards, shutDrawerSales, reports, unprintedSales } = parts;
  const { dataFolder, links, slowMotion, split, inviter, backups, updater, status } = parts;
  const getSite = () => ({ uid: files.site.uid, ...getVenueSettings(parts) });
  return {
    service,
    session,
    pinReset,
    outbox,
    actions,
    cards,
    shutDrawerSales,
    reports,
    unprintedSales,
    dataFolder,
    links,
    slowMotion,
    split,
    inviter,
    backups,
    updater,
    status,
    stopped: shutdown.stopped,
    stop: shutdown.stop.bind(shutdown),
    beforeStop: shutdown.beforeStop.bind(shutdown),

    /** The details that the kiosk prints in its `ready` line once it has started. */
    get readyInfo() {
      return { kiosk: self.id, pid: process.pid, port: links.port };
    },

    get site() {
      return getSite();
    },

    /** The addresses at which this kiosk listens, as host:port. */
    get addresses(): readonly string[] {
      return listAddresses(parts);
    },

    /** Builds the emergency sheet. @throws AppError if a `resetCode` is given that is not the site's, because it must not be printed */
    buildEmergencySheet(resetCode: string | null) {
      if (resetCode !== null && hashResetCode(resetCode) !== engine.shop.resetCodeHash) throw appError('reset_code_wrong');
      const { site, keyring, keys } = files;
      return buildEmergencySheet({ site: { ...site, ...getSite() }, keyring, keys }, self.id, resetCode);
    },

    /** Marks incidents as seen by a manager, here and at the other kiosks. */
    async markIncidentsSeen(marks: readonly SeenMark[], clerk: string): Promise<void> {
      log(`clerk ${clerk} marked the incidents as seen`);
      await incidents.markSeen(marks);
      status.announce();
      feed.scheduleUrgentUpdate();
    },

    /** Returns the text of a ticket's QR code. */
    encodeTicket(ticket: Omit<TicketCode, 'secret'>): string {
      return signCode(ticket, self.id, files, engine);
    },

    /** Call this when the window opens. On a demo site, it signs in the demo's clerk as soon as there is a majority. */
    onWindowOpen(): void {
      if (files.site.demo) void openDemo(parts);
    },

    /** Call this when somebody uses the window. The kiosk leaves its idle mode, so that the next request is fast. */
    onActivity(): void {
      if (driver.isIdle) driver.dispatch({ type: 'activity' });
    },

    /** Call this before and after the machine sleeps, because another kiosk may take over meanwhile. */
    onSleepOrWake(): void {
      driver.dispatch({ type: 'slept' });
    },

    setUnplugged(isUnplugged: boolean): Promise<void> {
      feed.scheduleUrgentUpdate();
      return links.setUnplugged(isUnplugged ? 'all' : []);
    },

    /** Reports whether this kiosk can print a sale without the network. */
    canPrintOffline(sale: string): boolean {
      return engine.canPrintOffline(sale);
    },

    /** Reports whether a sale belongs to another kiosk, or to an earlier incarnation of this one. This kiosk then prints only copies. */
    hasOtherOwner(id: string): boolean {
      const { shop, config } = engine;
      const sale = shop.sales.find(id);
      const owner = sale === null ? null : shop.findOwner(sale);
      return owner !== null && owner !== config.self.incarnation;
    },
  };
}
