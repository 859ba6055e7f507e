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
 * How far a kiosk's keys are trusted. `pinned` keys are in the site file or the log. `vouched` keys are not, but a chain of enrolments
 * leads from them to a pinned key, and none of its kiosks is stolen or lost.
 */
export type Trust = 'pinned' | 'vouched' | 'stolen' | 'lost' | 'unknown';

/** The public keys of a site's kiosks, as far as one kiosk knows them. It does no I/O. */
export class Keyring {
  private sitePins = new Map<KioskId, Enrolment>();
  private readonly logPins: Map<KioskId, Enrolment>;
  /** The enrolments that peers have shown. They are not saved, because a peer shows them again whenever it connects. */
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

  /** Returns a kiosk's enrolment, then its signer's, and so on up to a root. It ends early at an unknown signer or a bad signature. */
  chain(kiosk: KioskId): readonly Enrolment[] {
    const chain: Enrolment[] = [];
    for (let next = this.get(kiosk); next !== undefined && !chain.includes(next); next = this.findSigner(next)) chain.push(next);
    return chain;
  }

  /**
   * Returns the kiosk that has a link key, or null if the key is not one of the site's. The caller must still check `trust`.
   * A key that a lost kiosk has vouched for counts as that kiosk's, because its own number may have been given out again.
   * @param chain the enrolments that the peer shows, its own first. Those that lead to a pinned key are remembered, but replace no pin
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
   * Pins the log's enrolments, in the order of the log, and returns whether any was new. One that its signer did not sign is skipped.
   * After a recovery the log may give a number to other keys than a lost part of it did. Then the log wins.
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

  /** Refuses the keys of these kiosks from now on, and returns whether any of them was not known as stolen. */
  markStolen(kiosks: readonly KioskId[]): boolean {
    const previousCount = this.stolen.size;
    for (const kiosk of kiosks) this.stolen.add(kiosk);
    return this.stolen.size > previousCount;
  }

  /** Returns what this kiosk must remember. The pins of the site file are left out. */
  save(): SavedKeyring {
    return { enrolments: [...this.logPins.values()], stolen: [...this.stolen], lost: [...this.lost] };
  }

  /** Returns all that another machine needs to know: a joiner, or the reader of a backup. */
  export(): SavedKeyring {
    return { ...this.save(), enrolments: [...this.pinned()] };
  }

  private getPinned(kiosk: KioskId | null): Enrolment | undefined {
    return kiosk === null ? undefined : (this.logPins.get(kiosk) ?? this.sitePins.get(kiosk));
  }

  /** Reports whether other keys have an enrolment's number. Vouched keys keep it only as long as their chain is trusted. */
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
