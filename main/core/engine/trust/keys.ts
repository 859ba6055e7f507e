import type { KioskId } from '../../../../shared/ballot';
import type { KeyRecord } from '../../../../shared/domain/site/keys';
import { isMember } from '../../../paxos';
import { compareEpochs, countCommonEpochs, markLog } from '../../formats/epochs';
import type { EngineDeps } from '../effects';

/**
 * Copies the log's keys into the keyring, and tracks which kiosks have them on disk. Voters must know each other even after all have been
 * off, or a majority could be running and unable to link.
 */
export class Keys {
  /** Whether the log has reached the epochs that the keyring was copied from. Until then this kiosk is replaying history. */
  isLogCurrent = false;
  /** How many of the log's first keys this kiosk has on disk. It is 0 until the log is current, because the keyring may be false. */
  savedCount = 0;
  /** The same for the other kiosks, as they have last reported it. */
  private readonly savedCounts = new Map<KioskId, number>();
  private copied: { readonly keys: readonly KeyRecord[]; readonly epochCount: number } | null = null;

  constructor(private readonly deps: Pick<EngineDeps, 'config' | 'shop' | 'emit'>) {}

  /** Whether the keyring comes from a log that contradicts this one. That outlasts a loss of the data, so false keys are never passed on. */
  get isKeyringFalse(): boolean {
    const { log } = this.deps.config.keyring;
    if (this.isLogCurrent || log === null) return false;
    return compareEpochs(this.deps.shop(), { applied: log.epochs.at(-1)?.slot ?? 0, epochs: log.epochs }).kind === 'diverged';
  }

  /** Call this whenever entries may have been applied. */
  update(): void {
    const { keyring } = this.deps.config;
    const shop = this.deps.shop();
    const { keys } = shop.roster;
    if (this.copied?.keys !== keys || this.copied.epochCount !== shop.epochs.length) {
      this.copied = { keys, epochCount: shop.epochs.length };
      this.isLogCurrent ||= this.hasReachedKeyring;
      keyring.add(keys);
      if (this.isLogCurrent) keyring.log = markLog(shop);
      this.deps.emit({ type: 'save-keyring' });
    }
    const isSaved = ({ enrolment }: KeyRecord) => keyring.keys.indexOf(keyring.findByLink(enrolment.link)!) < keyring.savedCount;
    while (this.isLogCurrent && this.savedCount < keys.length && isSaved(keys[this.savedCount]!)) this.savedCount += 1;
  }

  onReported(kiosk: KioskId, savedCount: number): void {
    this.savedCounts.set(kiosk, savedCount);
  }

  /** Reports whether a kiosk is known to have all the log's keys on disk. */
  hasAll(kiosk: KioskId): boolean {
    return this.countSaved(kiosk) >= this.deps.shop().roster.keys.length;
  }

  /**
   * Returns the voters that must save a kiosk's key before it gets its first vote. Later votes wait for nobody, because whoever has become a
   * voter since then had all keys. Neither do the keys of the site file, which everybody has from the start.
   */
  listVotersWithoutKey(kiosk: KioskId): KioskId[] {
    const shop = this.deps.shop();
    const { roster, members } = shop;
    if (roster.get(kiosk) === undefined || shop.wasEverMember(kiosk)) return [];
    const index = roster.keys.findIndex(({ enrolment }) => enrolment.kiosk === kiosk);
    return members.map(({ node }) => node).filter((voter) => this.countSaved(voter) <= index);
  }

  private countSaved(kiosk: KioskId): number {
    return kiosk === this.deps.config.self.node ? this.savedCount : (this.savedCounts.get(kiosk) ?? 0);
  }

  /** A recovery at this kiosk may have given up the entries that the keyring was copied from. */
  private get hasReachedKeyring(): boolean {
    const { keyring, self } = this.deps.config;
    const { epochs, memberships } = this.deps.shop();
    const { log } = keyring;
    if (log === null || countCommonEpochs({ epochs }, log) === log.epochs.length) return true;
    return memberships.some(({ kind, members }) => kind === 'recovery' && isMember(members, self));
  }
}
