import { stat } from 'node:fs/promises';
import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { KioskId } from '../../../shared/ballot';
import type { KioskSpec, SiteFile } from '../../../shared/domain/site/site';
import { exists } from '../storage/files';
import { MARKER_FILE } from '../storage/format';
import { readTextFile } from '../storage/textFile';
import { type KioskKeys, loadKeys, writeKeyring } from './keyFiles';
import type { Keyring, SavedKeyring } from './keyring';
import { findPinnedEnrolment } from './keys';
import { checkNames, type Failure, locateKiosk, parseSiteText, type Result } from './load';

export interface LoadedSiteFiles {
  readonly site: SiteFile;
  readonly self: KioskSpec;
  readonly keys: KioskKeys;
  readonly keyring: Keyring;
}

/** Reads and checks the site file, the kiosk's keys and its keyring. The error names the faulty file. */
export async function readSiteFiles(sitePath: string, kiosk: KioskId): Promise<Result<LoadedSiteFiles>> {
  const location = await locateKiosk(kiosk, { site: sitePath });
  if (!location.ok) return location;
  const { site, spec: self } = location.value;
  const keys = loadKeys(path.dirname(sitePath), site, kiosk);
  return keys.ok ? { ok: true, value: { site, self, ...keys.value } } : keys;
}

/** Returns a failure if this kiosk would open the site with a garbled name. Later the names come from the log, so the file's don't matter. */
export async function checkFirstStart(sitePath: string, { site, self }: LoadedSiteFiles, dataFolder: string): Promise<Failure | null> {
  const failure = site.members.includes(self.id) ? checkNames(sitePath, site) : null;
  return failure === null || (await exists(path.join(dataFolder, MARKER_FILE))) ? null : failure;
}

export interface SiteFilesDeps {
  /** Called when the keyring has changed. */
  readonly onKeyringChange: () => void;
  readonly onSiteChange: (site: SiteFile) => void;
  readonly log: (line: string) => void;
}

/** Holds the site file, the kiosk's keys and its keyring, and reloads the site file when it changes. */
export class SiteFiles {
  /** It is false while the last write of the keyring has failed. */
  isKeyringSaved = true;
  /** The site file's inode, size and mtime at the last check. It starts empty, so that the first check always reloads the file. */
  private lastFileState = '';
  private isChecking = false;
  /** The keyring as it was when it was last seen to have changed. */
  private lastKeyring: SavedKeyring;
  private pendingKeyringWrite: Promise<void> = Promise.resolve();
  private isKeyringWriteQueued = false;

  constructor(
    private readonly sitePath: string,
    private files: LoadedSiteFiles,
    private readonly deps: SiteFilesDeps,
  ) {
    this.lastKeyring = files.keyring.serialize();
  }

  get site(): SiteFile {
    return this.files.site;
  }

  get keys(): KioskKeys {
    return this.files.keys;
  }

  get keyring(): Keyring {
    return this.files.keyring;
  }

  /**
   * Call this after the keyring may have changed. It resolves when the keyring is saved. A failed write is not thrown, because the change
   * must take effect even so. It is logged, and repeated by `flushKeyring`.
   */
  saveKeyring(): Promise<void> {
    const keyring = this.keyring.serialize();
    if (isDeepStrictEqual(keyring, this.lastKeyring)) return this.pendingKeyringWrite;
    this.lastKeyring = keyring;
    this.deps.onKeyringChange();
    return this.writeKeyring();
  }

  /** Resolves when the keyring is saved, or has failed to be saved once more. */
  flushKeyring(): Promise<void> {
    return this.isKeyringSaved ? this.pendingKeyringWrite : this.writeKeyring();
  }

  /** Reloads the site file if it has changed. It is called periodically. */
  async tick(): Promise<void> {
    // Run one check at a time. If the disk hangs, overlapping checks would use up the I/O threads that the journal needs.
    if (this.isChecking) return;
    this.isChecking = true;
    try {
      const stats = await stat(this.sitePath).catch(() => null);
      const fileState = stats === null ? '' : `${stats.ino} ${stats.size} ${stats.mtimeMs}`;
      if (fileState !== this.lastFileState) await this.readSite();
      this.lastFileState = fileState;
    } finally {
      this.isChecking = false;
    }
  }

  /** Changes that are made during a write share the next one. */
  private writeKeyring(): Promise<void> {
    if (this.isKeyringWriteQueued) return this.pendingKeyringWrite;
    this.isKeyringWriteQueued = true;
    this.pendingKeyringWrite = this.pendingKeyringWrite.then(async () => {
      this.isKeyringWriteQueued = false;
      try {
        const saved = this.keyring.serialize();
        await writeKeyring(path.dirname(this.sitePath), this.files.self.id, saved);
        this.keyring.savedCount = saved.keys.length;
        this.isKeyringSaved = true;
      } catch (error) {
        if (this.isKeyringSaved) this.deps.log(`the other kiosks' keys could not be saved: ${(error as Error).message}`);
        this.isKeyringSaved = false;
      }
    });
    return this.pendingKeyringWrite;
  }

  /** Reloads the site file for its addresses. It is ignored if it is unreadable, invalid or incomplete, or does not pin this kiosk's keys. */
  private async readSite(): Promise<void> {
    const siteResult = parseSiteText(this.sitePath, await readTextFile(this.sitePath).catch(() => ''));
    if (!siteResult.ok || siteResult.value.uid !== this.site.uid || !findPinnedEnrolment(siteResult.value, this.files.self.id, this.keys))
      return;
    const site = siteResult.value;
    this.files = { ...this.files, site };
    this.deps.onSiteChange(site);
  }
}
