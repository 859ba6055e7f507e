import path from 'node:path';
import type { CertificateView } from '../../shared/api/service';
import type { KioskId } from '../../shared/ballot';
import { EXPIRY_WARNING_MS } from '../../shared/constants';
import { type LocalizedMessage, localized } from '../../shared/i18n/messages';
import { BUNDLE_FILES, type Bundle, bundleFolder, loadBundle, readExpiry, readValidFrom } from './load';
import { renewalInstructions } from './remedies';
import { FileWatcher } from './watched';

/** How often the log warns about a certificate that expires soon. */
const WARNING_INTERVAL_MS = 24 * 60 * 60 * 1000;

export interface CredentialsOptions {
  readonly sitePath: string;
  readonly kiosk: KioskId;
  readonly uid: string;
  /** Returns the wall-clock time in ms since 1970. */
  readonly now: () => number;
  readonly log: (line: string) => void;
}

/** Holds the kiosk's key and certificate, tracks their validity period, and loads renewed ones from disk. */
export class Credentials {
  private warnedAt = Number.NEGATIVE_INFINITY;

  private readonly watcher: FileWatcher;
  private validFrom: number;
  private expiresAt: number;

  constructor(
    private readonly options: CredentialsOptions,
    private currentBundle: Bundle,
  ) {
    this.validFrom = readValidFrom(currentBundle);
    this.expiresAt = readExpiry(currentBundle);
    const folder = bundleFolder(path.dirname(options.sitePath), options.kiosk);
    this.watcher = new FileWatcher(Object.values(BUNDLE_FILES).map((name) => path.join(folder, name)));
  }

  get bundle(): Bundle {
    return this.currentBundle;
  }

  /** Whether the certificate is not valid yet, which means that this machine's clock is wrong. */
  get isNotYetValid(): boolean {
    return this.options.now() < this.validFrom;
  }

  /** The error to show if other kiosks refuse this one because its certificate is expired or not yet valid. Null while it is valid. */
  get linkError(): LocalizedMessage | null {
    const { kiosk, now } = this.options;
    if (!this.isNotYetValid && now() < this.expiresAt) return null;
    return localized('not_valid_now', kiosk, new Date(now()).toISOString().slice(0, 10));
  }

  get view(): CertificateView {
    const { expiresAt } = this;
    const remainingMs = expiresAt - this.options.now();
    return { expiresAt, state: remainingMs <= 0 ? 'expired' : remainingMs < EXPIRY_WARNING_MS ? 'soon' : 'good' };
  }

  /** Returns the new bundle if it was renewed on disk since the last call, else null. Invalid and half-copied files are ignored. */
  async reloadIfRenewed(): Promise<Bundle | null> {
    const { sitePath, kiosk, uid, log } = this.options;
    this.warn();
    if (!(await this.watcher.changed())) return null;
    const bundleResult = await loadBundle(path.dirname(sitePath), kiosk, uid);
    if (bundleResult.ok && (bundleResult.value.cert !== this.currentBundle.cert || bundleResult.value.ca !== this.currentBundle.ca)) {
      this.currentBundle = bundleResult.value;
      this.validFrom = readValidFrom(bundleResult.value);
      this.expiresAt = readExpiry(bundleResult.value);
      this.warnedAt = Number.NEGATIVE_INFINITY;
      log(`the certificate of kiosk ${kiosk} was renewed: it is good until ${new Date(this.view.expiresAt).toISOString()}`);
      return bundleResult.value;
    }
    return null;
  }

  private warn(): void {
    const { kiosk, now, log } = this.options;
    const { state, expiresAt } = this.view;
    if (state === 'good' || now() - this.warnedAt < WARNING_INTERVAL_MS) return;
    this.warnedAt = now();
    log(
      `the certificate of kiosk ${kiosk} ${state === 'soon' ? 'expires' : 'expired'} on ${new Date(expiresAt).toISOString().slice(0, 10)}, and no kiosk links with it after that: renew it ${renewalInstructions(kiosk)}`,
    );
  }
}
