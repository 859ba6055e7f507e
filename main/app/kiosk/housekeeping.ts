/** What a kiosk does by the clock. One that has failed only keeps up its warnings and its small files. */
import type { Parts } from './assemble';
import type { Shutdown } from './shutdown';
import { HOUSEKEEPING_INTERVAL_MS, PERIODIC_TASKS_INTERVAL_MS } from './timing';

export function startHousekeeping(parts: Parts, shutdown: Shutdown): void {
  keepHouse(parts);
  shutdown.addTimer(setInterval(() => keepHouse(parts), HOUSEKEEPING_INTERVAL_MS));
  shutdown.addTimer(setInterval(() => void runPeriodicTasks(parts), PERIODIC_TASKS_INTERVAL_MS));
}

/** Logs new warnings, asks for missing history and list keys, and enters the sales of earlier data into the log. */
function keepHouse({ status, driver, links, setAsideSales, oldLedgers }: Parts): void {
  status.tick();
  if (driver.hasFailed) return;
  links.historyExchange.tick();
  links.listKeys.tick();
  setAsideSales.tick();
  void oldLedgers.tick();
}

/**
 * Saves the PINs' back-off, the incidents and the keyring, sends this kiosk's status report if it has changed, starts a backup if one is
 * due, brings an old log to the previous release's commands, reloads any changed site files, and closes links that are no longer allowed.
 */
export async function runPeriodicTasks({ pins, incidents, files, status, driver, backups, automaticFinish, links }: Parts): Promise<void> {
  pins.tick();
  incidents.tick();
  void files.flushKeyring();
  status.announce();
  if (driver.hasFailed) return;
  backups.tick();
  void automaticFinish.tick();
  await files.tick();
  links.tick();
}
