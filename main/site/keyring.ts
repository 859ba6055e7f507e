import { z } from 'zod';
import { type KioskId, kioskIdSchema } from '../../shared/ballot';
import { KIOSK_ID_MAX } from '../../shared/constants';
import { type Enrolment, enrolmentSchema } from '../../shared/domain/enrolment';
import { verifyEnrolment } from './keys';

/** What a kiosk has learned about the site's keys, beyond its site file. It is kept outside the data folder, so it survives a rejoin. */
export const savedKeyringSchema = z.strictObject({
  enrolments: z.array(enrolmentSchema).max(KIOSK_ID_MAX),
  stolen: z.array(kioskIdSchema).max(KIOSK_ID_MAX),
  /** The kiosks that the site had before it was restored on a new machine. Their tickets stay valid, but they never link again. */
  lost: z.array(kioskIdSchema).max(KIOSK_ID_MAX),
});
export type SavedKeyring = z.infer<typeof savedKeyringSchema>;

export const EMPTY_KEYRING: SavedKeyring = { enrolments: [], stolen: [], lost: [] };

/**
 * How far a kiosk's keys are trusted. `pinned` keys are in the site file or the log. `vouched` keys are in neither, but were enrolled,
 * directly or through other kiosks, by a pinned kiosk, and no kiosk in that chain is stolen or lost. `lost` keys are from before the site
 * was restored on a new machine.
 */
export type Trust = 'pinned' | 'vouched' | 'stolen' | 'lost' | 'unknown';

/** The public keys of a site's kiosks, as far as one kiosk knows them. It does no I/O. */
export class Keyring {
  private sitePins = new Map<KioskId, Enrolment>();
  private readonly logPins: Map<KioskId, Enrolment>;
  /** Enrolments from peers' TLS certificates. They are not saved, because a peer presents them again whenever it connects. */
  private readonly vouched = new Map<KioskId, Enrolment>();
  private readonly stolen: Set<KioskId>;
  private readonly lost: Set<KioskId>;

  constructor(
    readonly uid: string,
    sitePins: readonly Enrolment[],
    saved: SavedKeyring = EMPTY_KEYRING,
  ) {
    this.setSitePins(sitePins);
    this.logPins = byKiosk(saved.enrolments);
    this.stolen = new Set(saved.stolen);
    this.lost = new Set(saved.lost);
  }

  /** Returns a kiosk's enrolment, whether or not it is still trusted. */
  get(kiosk: KioskId): Enrolment | undefined {
    return this.getPinned(kiosk) ?? this.vouched.get(kiosk);
  }

  trust(kiosk: KioskId): Trust {
    if (this.stolen.has(kiosk)) return 'stolen';
    if (this.lost.has(kiosk)) return 'lost';
    if (this.getPinned(kiosk) !== undefined) return 'pinned';
    const chain = this.chain(kiosk).map((enrolment) => enrolment.kiosk);
    const anchorIndex = chain.findIndex((signer) => this.getPinned(signer) !== undefined);
    const breaksChain = (signer: KioskId) => this.stolen.has(signer) || this.lost.has(signer);
    return anchorIndex < 0 || chain.slice(0, anchorIndex + 1).some(breaksChain) ? 'unknown' : 'vouched';
  }

  /**
   * Returns a kiosk's enrolment, then that of the kiosk that signed it, and so on up to a root. The chain ends early at an unknown signer
   * or a bad signature.
   */
  chain(kiosk: KioskId): readonly Enrolment[] {
    const chain: Enrolment[] = [];
    for (let next = this.get(kiosk); next !== undefined && !chain.includes(next); next = this.findSigner(next)) chain.push(next);
    return chain;
  }

  /**
   * Returns the kiosk that owns the link key `link`, or null if the key does not belong to the site. The caller must still check `trust`.
   * If an unpinned key was enrolled by a lost kiosk, the lost kiosk's number is returned, because the number in the enrolment may have been
   * reassigned since the restore.
   * @param chain the enrolments in the peer's certificate, starting with its own. If they lead to a pinned key, they are remembered as
   * `vouched`. They never replace a pinned key
   */
  identify(link: string, chain: readonly Enrolment[]): KioskId | null {
    const pinned = this.pinned().find((enrolment) => enrolment.link === link);
    if (pinned !== undefined) return pinned.kiosk;
    const [own] = chain;
    if (own?.link !== link) return null;
    const anchorIndex = chain.findIndex((enrolment) => this.isSigned(enrolment, this.getPinned(enrolment.by)));
    const shown = chain.slice(0, anchorIndex + 1);
    if (shown.length === 0 || !shown.slice(1).every((signer, index) => this.isSigned(shown[index]!, signer))) return null;
    if (shown.some(({ by }) => this.stolen.has(by!))) return null;
    const anchor = shown.at(-1)!.by!;
    if (this.lost.has(anchor)) return anchor;
    if (byKiosk(shown).size < shown.length || shown.some((enrolment) => this.isTakenByOthers(enrolment))) return null;
    for (const enrolment of shown) this.vouched.set(enrolment.kiosk, enrolment);
    return own.kiosk;
  }

  /** Returns all pinned enrolments, including those of stolen and lost kiosks. */
  pinned(): readonly Enrolment[] {
    return [...new Map([...this.sitePins, ...this.logPins]).values()];
  }

  setSitePins(enrolments: readonly Enrolment[]): void {
    this.sitePins = byKiosk(enrolments);
  }

  /**
   * Pins the enrolments from the log, which must be in log order, and returns whether any was new. An enrolment without a valid signature
   * is skipped. A new enrolment replaces an earlier one with the same kiosk number, which can happen after a recovery has discarded part of
   * the log. A theft that was recorded for that number is then forgotten, because it concerned the earlier keys, which are no longer pinned.
   */
  learnFromLog(enrolments: readonly Enrolment[]): boolean {
    let hasChanged = false;
    for (const enrolment of enrolments) {
      const previous = this.logPins.get(enrolment.kiosk);
      if (previous?.signature === enrolment.signature || this.findSigner(enrolment) === undefined) continue;
      this.logPins.set(enrolment.kiosk, enrolment);
      if (previous !== undefined) this.stolen.delete(enrolment.kiosk);
      hasChanged = true;
    }
    return hasChanged;
  }

  /** Refuses the keys of these kiosks from now on, and returns whether any of them is newly marked. */
  markStolen(kiosks: readonly KioskId[]): boolean {
    const previousCount = this.stolen.size;
    for (const kiosk of kiosks) this.stolen.add(kiosk);
    return this.stolen.size > previousCount;
  }

  /** Returns what this kiosk must remember. The pins of the site file are left out. */
  save(): SavedKeyring {
    return { enrolments: [...this.logPins.values()], stolen: [...this.stolen], lost: [...this.lost] };
  }

  /** Like `save`, but includes the pins of the site file. The result is for another machine: a joiner, or the reader of a backup. */
  export(): SavedKeyring {
    return { ...this.save(), enrolments: [...this.pinned()] };
  }

  private getPinned(kiosk: KioskId | null): Enrolment | undefined {
    return kiosk === null ? undefined : (this.logPins.get(kiosk) ?? this.sitePins.get(kiosk));
  }

  /**
   * Reports whether an enrolment's kiosk number is already taken: by a pinned or lost kiosk, or by different keys that are still `vouched`.
   */
  private isTakenByOthers({ kiosk, signature }: Enrolment): boolean {
    if (this.getPinned(kiosk) !== undefined || this.lost.has(kiosk)) return true;
    return this.trust(kiosk) === 'vouched' && this.vouched.get(kiosk)!.signature !== signature;
  }

  private isSigned(enrolment: Enrolment, signer: Enrolment | undefined): boolean {
    return signer?.kiosk === enrolment.by && verifyEnrolment(this.uid, enrolment, signer);
  }

  private findSigner(enrolment: Enrolment): Enrolment | undefined {
    const signer = enrolment.by === null ? undefined : this.get(enrolment.by);
    return this.isSigned(enrolment, signer) ? signer : undefined;
  }
}

function byKiosk(enrolments: readonly Enrolment[]): Map<KioskId, Enrolment> {
  return new Map(enrolments.map((enrolment) => [enrolment.kiosk, enrolment]));
}
