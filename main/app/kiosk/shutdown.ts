import { setTimeout as sleep } from 'node:timers/promises';
import { TimeoutError, withTimeout } from '../../lib/timeout';
import type { Parts } from './assemble';
import { type Ending, FATAL_STATUS, HEALING } from './failStop';
import type { KioskOptions } from './options';
import {
  FINISH_BACKUP_TIMEOUT_MS,
  FINISH_WORK_TIMEOUT_MS,
  HAND_OVER_TIMEOUT_MS,
  LAST_WRITE_TIMEOUT_MS,
  RESERVE_RETURN_TIMEOUT_MS,
  STOP_POLL_MS,
  STOP_TIMEOUT_MS,
} from './timing';

interface Server {
  close(): Promise<void>;
}

/** Ends a kiosk: in order when it is asked to stop or has to heal, and at once after an internal error. */
export class Shutdown {
  /** The internal error that has ended the kiosk, if any. */
  fatalError: Error | null = null;
  private resolveStopped: (ending: Ending) => void = () => {};
  readonly stopped = new Promise<Ending>((resolve) => {
    this.resolveStopped = resolve;
  });
  private readonly timers: NodeJS.Timeout[] = [];
  private readonly servers: Server[] = [];
  private readonly writes: Promise<void>[] = [];
  private beforeStopTask: (limitMs: number) => Promise<void> = () => Promise.resolve();
  private closing: Promise<void> | null = null;
  private isStopRequested = false;

  constructor(
    private readonly parts: Parts,
    private readonly options: KioskOptions,
  ) {}

  /** Has a timer cleared once the kiosk has handed over. */
  addTimer(timer: NodeJS.Timeout): void {
    this.timers.push(timer);
  }

  /** Has a server closed once the engine has answered its last clients. */
  addServer(server: Server): void {
    this.servers.push(server);
  }

  /** Keeps the data folder open until a write has finished. */
  addWrite(write: Promise<void>): void {
    this.writes.push(write);
  }

  /** Sets a task, such as printing, that must finish before the kiosk hands over. The task receives its time limit in ms. */
  beforeStop(work: (limitMs: number) => Promise<void>): void {
    this.beforeStopTask = work;
  }

  /** Hands over leadership and stops. Resolves within `STOP_TIMEOUT_MS`, even if the printer, the network or the disk hangs. */
  stop(): Promise<void> {
    this.isStopRequested = true;
    this.options.onStopping?.();
    return this.close();
  }

  /** Closes the kiosk, once. It ends with `HEALING`, unless `stop` is called too. */
  close(): Promise<void> {
    this.closing ??= this.closeInTime();
    return this.closing;
  }

  onFatal(error: Error): void {
    const cause = error.cause instanceof Error ? `\ncaused by ${error.cause.stack}` : '';
    this.options.log(`kiosk ${this.options.kiosk} stops after an internal error: ${error.stack ?? error.message}${cause}`);
    this.fatalError = error;
    this.resolveStopped(FATAL_STATUS);
  }

  private async closeInTime(): Promise<void> {
    const logTimeout = (error: unknown) => {
      if (!(error instanceof TimeoutError)) throw error;
      this.options.log(`${error.message}; the kiosk stops anyway`);
    };
    // A kiosk that closes in order to heal has damaged data, which are not backed up.
    const backup = this.isStopRequested ? this.parts.backups.finish() : Promise.resolve();
    const backedUp = withTimeout(backup, FINISH_BACKUP_TIMEOUT_MS, 'the backup').catch(logTimeout);
    const printed = withTimeout(this.beforeStopTask(FINISH_WORK_TIMEOUT_MS), FINISH_WORK_TIMEOUT_MS, 'printing').catch(logTimeout);
    const closed = printed.then(async () => {
      await this.handOver();
      await this.disconnect();
      await this.closeData(backedUp);
      return true;
    });
    const isClosed = await withTimeout(closed, STOP_TIMEOUT_MS, 'closing the links and the data folder').catch(logTimeout);
    // Healing opens the data folder again, which this process can do only if it has closed it.
    this.resolveStopped(this.isStopRequested ? 0 : isClosed ? HEALING : FATAL_STATUS);
  }

  /** Gives the offline reserve back to the site, hands over the leadership, and saves the commit index. */
  private async handOver(): Promise<void> {
    const { driver, engine } = this.parts;
    const waitWhile = async (isBusy: () => boolean, limitMs: number) => {
      const deadline = performance.now() + limitMs;
      while (!driver.hasFailed && isBusy() && performance.now() < deadline) await sleep(STOP_POLL_MS);
    };
    driver.dispatch({ type: 'stopping' });
    await waitWhile(() => engine.canPropose && !engine.hasReturnedReserves, RESERVE_RETURN_TIMEOUT_MS);
    driver.dispatch({ type: 'leave' });
    await waitWhile(() => driver.view().role === 'leader' && driver.view().members.length > 1, HAND_OVER_TIMEOUT_MS);
    if (!driver.hasFailed) await driver.saveCommitIndex(LAST_WRITE_TIMEOUT_MS);
  }

  private async disconnect(): Promise<void> {
    for (const timer of this.timers) clearInterval(timer);
    this.parts.driver.halt();
    for (const server of this.servers) await server.close();
    await this.parts.links.close();
  }

  private async closeData(backedUp: Promise<void>): Promise<void> {
    const { history, driver, files, links, pins, incidents, backups, store, log } = this.parts;
    await history.flush();
    await Promise.all(this.writes);
    await Promise.all([driver.flushFences(), files.flushKeyring(), links.listKeys.flush(), pins.flush(), incidents.flush()]);
    await backedUp;
    await backups.abort();
    await store.close().catch(({ message }: Error) => log(message));
  }
}
