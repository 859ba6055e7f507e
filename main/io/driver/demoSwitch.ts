import { existsSync, type FSWatcher, watch } from 'node:fs';
import { rm } from 'node:fs/promises';
import path from 'node:path';
import { writeDurably } from '../storage/files';

/**
 * A switch of the whole demo site, which is on while the site's folder has a file of its name. It is a file, because the demo's kiosks share
 * that folder, and it must also reach those that are cut off or start later. `npm start` deletes the files (scripts/start/demo.mjs).
 */
export class DemoSwitch {
  isOn = false;
  private watcher: FSWatcher | null = null;

  /** @param siteFolder the folder of the demo site. If it is null, the switch stays off */
  constructor(
    private readonly siteFolder: string | null,
    private readonly name: 'slow-motion' | 'split',
  ) {}

  /** Follows the file until `close` is called. `onChange` is called whenever `isOn` changes. */
  open(onChange: () => void): void {
    const { siteFolder } = this;
    if (siteFolder === null) return;
    const read = () => {
      if (existsSync(path.join(siteFolder, this.name)) === this.isOn) return;
      this.isOn = !this.isOn;
      onChange();
    };
    this.watcher = watch(siteFolder, { persistent: false }, read).on('error', () => this.close());
    read();
  }

  /** Sets the switch for all kiosks of the site. */
  async setOn(isOn: boolean): Promise<void> {
    if (this.siteFolder === null) return;
    const file = path.join(this.siteFolder, this.name);
    await (isOn ? writeDurably(file, '') : rm(file, { force: true }));
  }

  close(): void {
    this.watcher?.close();
  }
}
