import { readFile, stat } from 'node:fs/promises';
import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { KioskId } from '../../shared/ballot';
import { type KioskSpec, listPinnedEnrolments, type SiteFile } from '../../shared/domain/site';
import { withTimeout } from '../timeout';
import { type KioskKeys, loadKeys, writeKeyring } from './keyFiles';
import type { Keyring } from './keyring';
import { findPinnedEnrolment } from './keys';
import { locateKiosk, parseSiteText, type Result } from './load';

/** How long `add_kiosk` waits for the site file to be read again. */
const READ_TIMEOUT_MS = 2_000;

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
  private latestReadId = 0;
  private appliedReadId = 0;
  private pendingKeyringWrite: Promise<void> = Promise.resolve();
  private isKeyringWriteQueued = false;
  private pendingRefresh: Promise<void> | null = null;

  constructor(
    private readonly sitePath: string,
    private files: LoadedSiteFiles,
    private readonly deps: SiteFilesDeps,
  ) {}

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
   * Changes the keyring at once, and resolves when it is saved. A failed write is not thrown, because the change must take effect even
   * so. It is logged, and repeated by `flushKeyring`.
   */
  updateKeyring(change: (keyring: Keyring) => void): Promise<void> {
    const { keyring } = this;
    const previous = keyring.serialize();
    change(keyring);
    if (isDeepStrictEqual(keyring.serialize(), previous)) return this.pendingKeyringWrite;
    this.deps.onKeyringChange();
    return this.saveKeyring();
  }

  /** Resolves when the keyring is saved, or has failed to be saved once more. */
  flushKeyring(): Promise<void> {
    return this.isKeyringSaved ? this.pendingKeyringWrite : this.saveKeyring();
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

  /** Reads the site file now, and waits at most READ_TIMEOUT_MS for it. Concurrent calls share one read. */
  async refreshSite(): Promise<void> {
    this.pendingRefresh ??= this.readSite().finally(() => {
      this.pendingRefresh = null;
    });
    await withTimeout(this.pendingRefresh, READ_TIMEOUT_MS, 'reading the site file').catch((error: Error) => this.deps.log(error.message));
  }

  /** Changes that are made during a write share the next one. */
  private saveKeyring(): Promise<void> {
    if (this.isKeyringWriteQueued) return this.pendingKeyringWrite;
    this.isKeyringWriteQueued = true;
    this.pendingKeyringWrite = this.pendingKeyringWrite.then(async () => {
      this.isKeyringWriteQueued = false;
      try {
        await writeKeyring(path.dirname(this.sitePath), this.files.self.id, this.keyring.serialize());
        this.isKeyringSaved = true;
      } catch (error) {
        if (this.isKeyringSaved) this.deps.log(`the other kiosks' keys could not be saved: ${(error as Error).message}`);
        this.isKeyringSaved = false;
      }
    });
    return this.pendingKeyringWrite;
  }

  /** Reloads the site file. The new contents are ignored if they are unreadable, invalid or incomplete, or do not pin this kiosk's keys. */
  private async readSite(): Promise<void> {
    const readId = ++this.latestReadId;
    const siteResult = parseSiteText(this.sitePath, await readFile(this.sitePath, 'utf8').catch(() => ''));
    // Discard this result if a later read has already finished, because it would overwrite newer pins.
    if (readId < this.appliedReadId) return;
    this.appliedReadId = readId;
    if (!siteResult.ok || siteResult.value.uid !== this.site.uid || !findPinnedEnrolment(siteResult.value, this.files.self.id, this.keys))
      return;
    const site = siteResult.value;
    this.files = { ...this.files, site };
    this.keyring.setSitePins(listPinnedEnrolments(site));
    this.deps.onKeyringChange();
    this.deps.onSiteChange(site);
  }
}
