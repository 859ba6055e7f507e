import { readFile } from 'node:fs/promises';
import path from 'node:path';
import type { KioskId } from '../../shared/ballot';
import type { Enrolment } from '../../shared/domain/enrolment';
import { type KioskSpec, listPins, type SiteFile } from '../../shared/domain/site';
import { withTimeout } from '../timeout';
import { Credentials } from './credentials';
import { type KioskKeys, readKeyring, readKeys, writeKeyring } from './keyFiles';
import { Keyring } from './keyring';
import { type Bundle, findKiosk, loadBundle, loadSite, parseSiteText, type Result } from './load';
import { FileWatcher } from './watched';

/** How long `add_kiosk` waits for the site file to be read again. */
const READ_TIMEOUT_MS = 2_000;

export interface LoadedSiteFiles {
  readonly site: SiteFile;
  readonly self: KioskSpec;
  readonly keys: KioskKeys;
  readonly keyring: Keyring;
  readonly bundle: Bundle;
}

export async function readSiteFiles(sitePath: string, kiosk: KioskId): Promise<Result<LoadedSiteFiles>> {
  const site = await loadSite(sitePath);
  if (!site.ok) return site;
  const self = findKiosk(site.value, sitePath, kiosk);
  if (!self.ok) return self;
  const folder = path.dirname(sitePath);
  // Don't check the certificates' dates, because the machine's clock may only be set later, over the network.
  const bundle = await loadBundle(folder, kiosk, site.value.uid, null);
  if (!bundle.ok) return bundle;
  const keys = readKeys(folder, kiosk);
  if (!keys.ok) return keys;
  const saved = readKeyring(folder, kiosk);
  if (!saved.ok) return saved;
  const keyring = new Keyring(site.value.uid, listPins(site.value), saved.value);
  return { ok: true, value: { site: site.value, self: self.value, keys: keys.value, keyring, bundle: bundle.value } };
}

export interface SiteFilesDeps {
  readonly onRenewed: (bundle: Bundle) => void;
  /** Called when the site file has changed and revokes additional certificates. */
  readonly onRevoked: () => void;
  /** Called when the keyring has new pins or new stolen kiosks. */
  readonly onKeyring: () => void;
  readonly onSite: (site: SiteFile) => void;
  readonly log: (line: string) => void;
}

/** The site file and the kiosk's keys. Changes are loaded while the kiosk runs. */
export class SiteFiles {
  readonly credentials: Credentials;
  private readonly siteWatcher: FileWatcher;
  private isChecking = false;
  private latestReadId = 0;
  private appliedReadId = 0;
  private keyringWrite: Promise<void> = Promise.resolve();
  private pendingRefresh: Promise<void> | null = null;

  constructor(
    private readonly sitePath: string,
    private files: LoadedSiteFiles,
    private readonly deps: SiteFilesDeps,
  ) {
    const { self, site, bundle } = files;
    this.credentials = new Credentials({ sitePath, kiosk: self.id, uid: site.uid, now: Date.now, log: deps.log }, bundle);
    this.siteWatcher = new FileWatcher([sitePath]);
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

  /** Adds to the keyring at once, and resolves when it is saved. A failed write is only logged, because the log has the same facts. */
  learnKeys(enrolments: readonly Enrolment[], stolen: readonly KioskId[]): Promise<void> {
    const { keyring, self } = this.files;
    if (![keyring.learnFromLog(enrolments), keyring.markStolen(stolen)].includes(true)) return this.keyringWrite;
    this.deps.onKeyring();
    this.keyringWrite = this.keyringWrite
      .then(() => writeKeyring(path.dirname(this.sitePath), self.id, keyring.save()))
      .catch((error: Error) => this.deps.log(`the other kiosks' keys could not be saved: ${error.message}`));
    return this.keyringWrite;
  }

  isRevoked(serial: string): boolean {
    return this.site.revoked?.includes(serial) === true;
  }

  /** Reloads any files that have changed. It is called periodically. */
  async tick(): Promise<void> {
    // Run one check at a time. If the disk hangs, overlapping checks would use up the I/O threads that the journal needs.
    if (this.isChecking) return;
    this.isChecking = true;
    await this.readChanges().finally(() => {
      this.isChecking = false;
    });
  }

  private async readChanges(): Promise<void> {
    const renewedBundle = await this.credentials.reloadIfRenewed();
    if (renewedBundle !== null) this.deps.onRenewed(renewedBundle);
    if (await this.siteWatcher.changed()) await this.readSite();
  }

  /** Reads the site file now, and waits at most READ_TIMEOUT_MS for it. Concurrent calls share one read. */
  async refreshSite(): Promise<void> {
    this.pendingRefresh ??= this.readSite().finally(() => {
      this.pendingRefresh = null;
    });
    await withTimeout(this.pendingRefresh, READ_TIMEOUT_MS, 'reading the site file').catch((error: Error) => this.deps.log(error.message));
  }

  /** Reloads the site file. An unreadable, invalid or half-copied file is ignored. */
  private async readSite(): Promise<void> {
    const readId = ++this.latestReadId;
    const siteResult = parseSiteText(this.sitePath, await readFile(this.sitePath, 'utf8').catch(() => ''));
    // A slow read must not undo a later one, which may have revoked a certificate.
    if (readId < this.appliedReadId) return;
    this.appliedReadId = readId;
    if (!siteResult.ok || siteResult.value.uid !== this.site.uid) return;
    const oldSerials = this.site.revoked ?? [];
    const site = siteResult.value;
    this.files = { ...this.files, site };
    this.keyring.setSitePins(listPins(site));
    const newlyRevoked = (site.revoked ?? []).filter((serial) => !oldSerials.includes(serial));
    if (newlyRevoked.length > 0) {
      this.deps.log(`the site file revokes ${newlyRevoked.join(', ')}: all links are renewed without it`);
      this.deps.onRevoked();
    }
    this.deps.onSite(site);
  }
}
