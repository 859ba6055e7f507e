import { HOUR_MS, MINUTE_MS, OLDEST_RELEASE, SYSTEM_CLERK } from '../../../../shared/constants';
import { isOverdue } from '../../../../shared/domain/site/updates';
import { LINKED_COMMANDS_VERSION } from '../../../../shared/domain/site/versions';
import { listKiosksNotUpdated } from '../../../../shared/readiness/updates';
import { AUTO_ID_PREFIX } from '../../../core/engine';
import { readUpdates } from '../../../core/tickets';
import type { HandlerDeps } from '../handler';
import { backUp } from './update';

/** The pause after the first attempt. It doubles with each further one, because an attempt makes a backup. */
export const FIRST_PAUSE_MS = MINUTE_MS;
const PAUSE_MAX_MS = HOUR_MS;

type Deps = Pick<HandlerDeps, 'engine' | 'driver' | 'feed' | 'backups' | 'submitter' | 'log'>;

/**
 * Finishes the update to the previous release, if the site's log is older than that: it backs up, and asks for `LINKED_COMMANDS_VERSION`.
 * That needs no manager, because it rules out only the releases that can't link to this one. The site can still go back to the previous one.
 */
export class AutomaticFinish {
  /** The earliest time of the next attempt, by the monotonic clock. */
  private notBefore = 0;
  private pauseMs = FIRST_PAUSE_MS;
  private isAtWork = false;

  constructor(private readonly deps: Deps) {}

  /** Makes an attempt if one is due. Call it regularly. */
  async tick(): Promise<void> {
    if (this.isAtWork || performance.now() < this.notBefore || !this.mayBegin()) return;
    this.isAtWork = true;
    await this.attempt().finally(() => (this.isAtWork = false));
  }

  private async attempt(): Promise<void> {
    const { driver, submitter, log } = this.deps;
    // The log may look old only because this kiosk is behind.
    if (!(await driver.confirm()) || !this.mayBegin()) return;
    const problem = await backUp(this.deps);
    this.notBefore = performance.now() + this.pauseMs;
    this.pauseMs = Math.min(2 * this.pauseMs, PAUSE_MAX_MS);
    // A backup can take minutes, so the site is checked again after it.
    if (problem !== null || !this.mayAsk()) return;
    const base = submitter.buildBaseFields({ id: AUTO_ID_PREFIX + submitter.newRequestId(), clerk: SYSTEM_CLERK });
    const response = await submitter.submit({ op: 'update', ...base, action: { kind: 'finish', version: LINKED_COMMANDS_VERSION } });
    log(`made a backup, and asked for command version ${LINKED_COMMANDS_VERSION}${response.ok ? '' : `: ${response.message}`}`);
  }

  /**
   * Reports whether to begin with the backup. One that has failed is left to its own retries. One that is running may be that of a manager
   * who finishes the update, and this kiosk's request must not follow theirs into the log.
   */
  private mayBegin(): boolean {
    const { target, error, isRunning } = this.deps.backups.state;
    return target !== null && error === null && !isRunning && this.mayAsk();
  }

  /** Reports whether the log is too old, and the site is ready for the newer version. */
  private mayAsk(): boolean {
    const { engine, feed } = this.deps;
    const { shop } = engine;
    if (shop.applied === 0 || shop.commandsVersion >= LINKED_COMMANDS_VERSION || !engine.isOnline) return false;
    // The log keeps only the last request, so this one would replace a manager's request for a newer version.
    const { finished } = readUpdates(shop);
    const isAskedFor = finished !== undefined && finished.version >= LINKED_COMMANDS_VERSION && !isOverdue(finished, engine.siteTime);
    return !isAskedFor && listKiosksNotUpdated(feed.view, OLDEST_RELEASE).length === 0;
  }
}
