import path from 'node:path';
import { z } from 'zod';
import { appError, describeError, localized, toEnglish } from '../../../shared/i18n/messages';
import type { StopReason } from '../../core/engine';
import { keysFolder } from '../../io/site/keyFiles';
import { isMissingFile, StorageError } from '../../io/storage';
import { findNextSetAsideFolder } from '../../io/storage/setAside';
import { openStateFile } from '../../io/storage/stateFile';
import type { Parts } from './assemble';
import type { KioskOptions } from './options';
import type { Shutdown } from './shutdown';

/** A process heals its kiosk at most this often, so that it does not go on for ever on a disk that damages everything. */
const HEAL_COUNT_MAX = 3;

/**
 * Deals with a kiosk that fails while it runs. Every such kiosk stops voting and says why. One whose data are damaged or gone also heals: it
 * closes with `HEALING`, its program starts it again, and `Store.open` treats the data like any damage that it finds at a start.
 */
export class Healer {
  private hasSeenLog = false;
  private resolveOpened = () => {};
  private readonly opened = new Promise<void>((resolve) => {
    this.resolveOpened = resolve;
  });

  constructor(
    private readonly parts: Parts,
    private readonly options: KioskOptions,
    private readonly shutdown: Shutdown,
  ) {}

  /** Call this once the kiosk has started. Healing waits for it, because a shutdown closes only what is open by then. */
  onOpen(): void {
    this.resolveOpened();
  }

  onStep(): void {
    if (this.hasSeenLog || this.parts.engine.shop.applied === 0) return;
    this.hasSeenLog = true;
    this.shutdown.addWrite(this.noteIncarnation());
  }

  /** Turns the engine's reason to stop into a failure, which the driver reports to `onFault`. */
  async onEngineStopped(stop: StopReason): Promise<void> {
    const { driver, incidents, dataFolder, log } = this.parts;
    switch (stop.kind) {
      case 'amnesia':
      case 'divergence':
        // The incident is saved first. After a crash in between, sales would otherwise be set aside and no manager would be told.
        await findNextSetAsideFolder(path.resolve(dataFolder)).then(
          (folder) => incidents.onLostData({ folder, ...(stop.kind === 'divergence' && { logsDiffer: true }) }),
          ({ message }: Error) => log(message),
        );
        return driver.fail(new StorageError('damaged', stop.why));
      case 'deceived':
        return driver.fail(appError('deceived'));
      case 'too_old':
        return driver.fail(appError('too_old', stop.version));
    }
  }

  onFault(error: Error): void {
    const { status, links, feed, log } = this.parts;
    log(`kiosk ${this.options.kiosk} has stopped voting: ${error.message}`);
    status.onFault(error);
    links.onFault();
    feed.scheduleUrgentUpdate();
    if (error instanceof StorageError && (error.fault === 'damaged' || isMissingFile(error))) void this.heal(error);
  }

  private async heal(error: StorageError): Promise<void> {
    const { driver, store, feed, log } = this.parts;
    try {
      // A missing file does not condemn the data, which may be the only copy. `Store.open` decides whether that file matters.
      if (error.fault === 'damaged') await store.condemn(error.message);
    } catch (writeError) {
      log((writeError as Error).message);
      return driver.halt(describeError(writeError));
    }
    const mayHeal = this.options.healCount < HEAL_COUNT_MAX;
    const news = localized(mayHeal ? 'healing' : 'keeps_losing_data');
    log(toEnglish(news));
    driver.halt(news);
    feed.scheduleUrgentUpdate();
    if (!mayHeal) return;
    await this.opened;
    await this.shutdown.close();
  }

  /** Raises an incident if another incarnation has had the log before. The note is beside the keys, so it outlasts a deleted folder. */
  private async noteIncarnation(): Promise<void> {
    const { store, incidents, status } = this.parts;
    const { sitePath, kiosk, log } = this.options;
    const note = await openStateFile(path.join(keysFolder(path.dirname(sitePath), kiosk), 'incarnation.json'), z.string(), log);
    if (note.saved === store.incarnation) return;
    if (note.saved !== null) await incidents.onLostData().then(() => status.announce());
    await note.save(store.incarnation);
  }
}
