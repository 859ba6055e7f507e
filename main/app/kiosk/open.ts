import { AppError } from '../../../shared/i18n/messages';
import { startEndpoint } from '../../io/client/endpoint';
import { startMetrics } from '../../service/status/metrics';
import type { Parts } from './assemble';
import { followSplit } from './demo';
import { runPeriodicTasks } from './housekeeping';
import type { KioskOptions } from './options';
import type { Shutdown } from './shutdown';

/** Gives the engine its first tick, in which it applies its log. The links must not open before. @throws AppError if that fails */
export function startEngine(parts: Parts, shutdown: Shutdown): void {
  parts.driver.dispatch({ type: 'tick' });
  // An entry that can't be applied fails every start. An installed kiosk shows this error in its window until a newer package is installed.
  if (shutdown.fatalError instanceof AppError) throw shutdown.fatalError;
  void runPeriodicTasks(parts);
  parts.status.onOpen();
}

/** Opens the links to other kiosks, the socket for local clients, and the metrics server. @throws if the kiosk can't listen */
export async function openConnections(parts: Parts, { metrics }: KioskOptions, shutdown: Shutdown): Promise<void> {
  const { driver, slowMotion, split, links, feed, requests, log } = parts;
  try {
    slowMotion.open(() => {
      driver.dispatch({ type: 'activity' });
      feed.scheduleUrgentUpdate();
    });
    split.open(() => followSplit(parts));
    shutdown.addServer({ close: async () => split.close() });
    await links.open();
    shutdown.addServer(await startEndpoint(parts.dataFolder, parts.service));
  } catch (error) {
    driver.halt();
    await links.close();
    throw error;
  }
  if (metrics === null) return;
  shutdown.addServer(await startMetrics(metrics, () => requests.metrics.render(feed.view, process.memoryUsage.rss()), log));
}
