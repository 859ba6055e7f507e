import { z } from 'zod';
import { type KioskId, kioskIdSchema } from '../../shared/ballot';
import { KIOSK_ID_MAX } from '../../shared/constants';
import { type Enrolment, enrolmentSchema, type TrustLevel } from '../../shared/domain/enrolment';
import { listPinnedEnrolments, type SiteFile } from '../../shared/domain/site';
import { EPOCHS_MAX, type Epoch, type EpochList, epochListSchema, isBehindEpochs } from '../log/epochs';
import { verifyEnrolment } from './keys';

const theftSchema = z.object({
  kiosk: kioskIdSchema,
  /** The link key that the number had here, and the keyring's `recoveredAt`, when this kiosk learned of the theft. */
  link: enrolmentSchema.shape.link.nullable(),
  recoveredAt: z.int().min(0),
  /** Whether a manager reported it at this kiosk, or where it was enrolled. Only such a theft is proposed to a log that lacks it. */
  isReported: z.boolean(),
});
type Theft = z.infer<typeof theftSchema>;

/**
 * What a kiosk knows about the site's keys beyond what is in the site file. It is stored outside the data folder, so that it survives a
 * quarantine.
 */
export const savedKeyringSchema = z.object({
  /** The keys in the log that was copied last; see `Keyring.copyLog`. */
  enrolments: z.array(enrolmentSchema).max(KIOSK_ID_MAX),
  /** The keys from earlier site files, which came with a pairing or a restore. They count as if this kiosk's site file had them. */
  inherited: z.array(enrolmentSchema).max(KIOSK_ID_MAX).optional(),
  stolen: z.array(kioskIdSchema).max(KIOSK_ID_MAX),
  /** All reported thefts, and the last one that a log had under each number. */
  thefts: z.array(theftSchema).optional(),
  /** The link keys of all reported thefts. They stay refused after a restore, and if a recovery gives their numbers again. */
  stolenKeys: z.array(enrolmentSchema.shape.link).max(KIOSK_ID_MAX).optional(),
  /** The kiosks that were removed or withdrawn. They vouch for nobody. */
  retired: z.array(kioskIdSchema).max(KIOSK_ID_MAX).optional(),
  /** The kiosks that a recovery has removed. They vouch for nobody either. */
  dropped: z.array(kioskIdSchema).max(KIOSK_ID_MAX).optional(),
  /** When the copied log was last recovered, in ms since 1970. Its generation would not do, because a restore can set that back. */
  recoveredAt: z.int().min(0).optional(),
  epochs: epochListSchema.shape.epochs.optional(),
  /**
   * The site's kiosks from before it was restored on a new machine. Their tickets stay valid, but the kiosks are not allowed to connect.
   */
  lost: z.array(kioskIdSchema).max(KIOSK_ID_MAX),
});
export type SavedKeyring = z.infer<typeof savedKeyringSchema>;

/** A keyring in a backup. Its `enrolments` are all pins, wherever they came from. */
export const exportedKeyringSchema = savedKeyringSchema.omit({ inherited: true });
export type ExportedKeyring = z.infer<typeof exportedKeyringSchema>;

export const EMPTY_KEYRING: SavedKeyring = { enrolments: [], stolen: [], lost: [] };

/** What a log says about the site's kiosks. */
export interface LoggedKiosks extends EpochList {
  readonly recoveredAt: number;
  /** In log order. They replace the site file's keys, because a number that is spare here may have been given away elsewhere. */
  readonly enrolments: readonly Enrolment[];
  /** The keys that members were added with, or that a restore has named. They count only for numbers without other keys. */
  readonly memberKeys: readonly Enrolment[];
  readonly stolen: readonly KioskId[];
  readonly retired: readonly KioskId[];
  readonly dropped: readonly KioskId[];
  /** The kiosks that are members or joining. It is empty unless this incarnation is a member too. */
  readonly fellows: readonly KioskId[];
  /** Whether the kiosk is still replaying history. */
  readonly isReplaying: boolean;
}

/** The kiosk to which a peer's key belongs. */
export interface Identity {
  readonly kiosk: KioskId;
  /**
   * The chain of enrolments from the peer up to, but not including, a pinned kiosk. It is empty if the peer itself is pinned, or if the
   * chain leads to a lost or dropped kiosk.
   */
  readonly unpinnedChain: readonly Enrolment[];
  /** Whether the peer is from before a restore or a recovery, and must not link. `kiosk` may then be the one that has let it in. */
  readonly isFormer?: true;
}

/** The public keys of a site's kiosks, as known to one kiosk. This class does no I/O. */
export class Keyring {
  private sitePins = new Map<KioskId, Enrolment>();
  private readonly inherited: readonly Enrolment[];
  private logPins: Map<KioskId, Enrolment>;
  /** Enrolments from the chains that peers have sent. They are not saved, because a peer presents them again whenever it connects. */
  private readonly vouched = new Map<KioskId, Enrolment>();
  /** The signer against which each enrolment has been verified. Every status follows all chains, and must not verify them again. */
  private readonly verifiedSigners = new WeakMap<Enrolment, Enrolment>();
  readonly stolen: Set<KioskId>;
  private readonly lost: Set<KioskId>;
  private thefts: readonly Theft[];
  private stolenKeys: readonly string[];
  retired: readonly KioskId[];
  private dropped: readonly KioskId[];
  /** Whether this kiosk has set its data aside, or is new, and has not yet caught up with the site. */
  private isReplaying = false;
  recoveredAt: number;
  /** The epochs of the log that was copied. */
  epochs: readonly Epoch[];

  constructor(
    readonly uid: string,
    sitePins: readonly Enrolment[],
    saved: SavedKeyring = EMPTY_KEYRING,
  ) {
    this.inherited = saved.inherited ?? [];
    this.setSitePins(sitePins);
    this.logPins = indexByKiosk(saved.enrolments);
    this.stolen = new Set(saved.stolen);
    this.lost = new Set(saved.lost);
    this.thefts = saved.thefts ?? [];
    this.stolenKeys = saved.stolenKeys ?? [];
    this.retired = saved.retired ?? [];
    this.dropped = saved.dropped ?? [];
    this.recoveredAt = saved.recoveredAt ?? 0;
    this.epochs = saved.epochs ?? [];
  }

  /** The thefts that a manager reported at this kiosk. The log may not have them yet. */
  get reportedThefts(): readonly KioskId[] {
    return [...new Set(this.currentThefts.flatMap(({ kiosk, isReported }) => (isReported ? kiosk : [])))];
  }

  isRetired(kiosk: KioskId): boolean {
    return this.retired.includes(kiosk);
  }

  /** Reports whether a recovery has left a kiosk out, as of the log that was copied. */
  isDropped(kiosk: KioskId): boolean {
    return this.dropped.includes(kiosk);
  }

  /** Reports whether the site has or had a kiosk with this number. A restore can lose the keys of one that has left. */
  isNumberUsed(kiosk: KioskId): boolean {
    return this.trustLevel(kiosk) !== 'unknown' || this.isRetired(kiosk) || this.isDropped(kiosk);
  }

  /** Reports whether a kiosk's signature is enough by itself: its key is pinned, and it is not retired, dropped, lost or stolen. */
  isInGoodStanding(kiosk: KioskId): boolean {
    return this.trustLevel(kiosk) === 'pinned' && !this.isRetired(kiosk) && !this.isDropped(kiosk);
  }

  /** Returns a kiosk's enrolment, whether or not it is still trusted. */
  get(kiosk: KioskId): Enrolment | undefined {
    return this.getPinned(kiosk) ?? this.vouched.get(kiosk);
  }

  /** Returns the current trust level of a kiosk's keys. */
  trustLevel(kiosk: KioskId): TrustLevel {
    if (this.stolen.has(kiosk)) return 'stolen';
    if (this.lost.has(kiosk)) return 'lost';
    if (this.getPinned(kiosk) !== undefined) return 'pinned';
    const chain = this.chain(kiosk);
    const anchorIndex = chain.findIndex((enrolment) => this.getPinned(enrolment.kiosk) !== undefined);
    const breaksChain = (enrolment: Enrolment) =>
      this.stolen.has(enrolment.by!) || this.lost.has(enrolment.by!) || this.hasSignerLeft(enrolment);
    // Only the signers count. A retired kiosk whose pin a restore has lost must still be recognized, so that it can be added again.
    return anchorIndex < 0 || chain.slice(0, anchorIndex).some(breaksChain) ? 'unknown' : 'vouched';
  }

  /**
   * Returns a kiosk's chain of enrolments: its own, then its signer's, and so on up to a self-signed root. The chain ends early at an
   * unknown signer or a bad signature.
   */
  chain(kiosk: KioskId): readonly Enrolment[] {
    const chain: Enrolment[] = [];
    for (let next = this.get(kiosk); next !== undefined && !chain.includes(next); next = this.findSigner(next)) chain.push(next);
    return chain;
  }

  /**
   * Returns the kiosk that owns the link key `link`, or null if the key does not belong to the site. It does not modify the keyring. The
   * caller should pass the result to `markVouched`, and then check `trustLevel`.
   * @param chain the enrolments that the peer has sent, starting with its own
   */
  identify(link: string, chain: readonly Enrolment[]): Identity | null {
    const pinned = this.listPinned().find((enrolment) => enrolment.link === link);
    if (pinned !== undefined)
      return { kiosk: pinned.kiosk, unpinnedChain: [], ...(this.trustLevel(pinned.kiosk) === 'lost' ? { isFormer: true } : {}) };

    const [own] = chain;
    if (own?.link !== link) return null;
    const unpinned = this.traceToPinned(chain);
    // If two pairings race for a number, the loser keeps a valid enrolment under that number too. It must not be a second identity.
    if (unpinned === null || unpinned.some(({ signing }) => this.listPinned().some((other) => other.signing === signing))) return null;

    const signers = unpinned.map(({ by }) => by!);
    if (unpinned.some((enrolment) => this.stolenKeys.includes(enrolment.link)) || signers.some((signer) => this.stolen.has(signer)))
      return null;
    // If the chain leads to a lost or dropped kiosk, identify the peer as that kiosk. The peer's own number can't be used, because it may
    // have been given to another kiosk since.
    const pinnedSigner = signers.at(-1)!;
    // The number of a kiosk that is known as stolen or retired is never given again.
    const isBarred = unpinned.some(({ kiosk }) => this.stolen.has(kiosk) || this.isRetired(kiosk));
    if (this.lost.has(pinnedSigner) || this.isSignerDropped(unpinned.at(-1)!))
      return isBarred ? null : { kiosk: pinnedSigner, unpinnedChain: [], isFormer: true };

    const repeatsNumber = indexByKiosk(unpinned).size < unpinned.length;
    if (repeatsNumber || unpinned.some((enrolment) => this.hasSignerLeft(enrolment) || this.isNumberTaken(enrolment))) return null;
    return { kiosk: own.kiosk, unpinnedChain: unpinned };
  }

  /** Remembers the unpinned enrolments of a peer that `identify` has just accepted. They become `vouched`. */
  markVouched({ unpinnedChain }: Identity): void {
    for (const enrolment of unpinnedChain) this.vouched.set(enrolment.kiosk, enrolment);
  }

  /** Returns all pinned enrolments, including those of stolen and lost kiosks. */
  listPinned(): readonly Enrolment[] {
    return [...new Map([...this.sitePins, ...this.logPins]).values()];
  }

  setSitePins(enrolments: readonly Enrolment[]): void {
    this.sitePins = indexByKiosk([...this.inherited, ...enrolments]);
  }

  /**
   * Replaces the keys and retirements of the log that was copied before, unless this log is only an earlier part of that one. They are not
   * merged, because that log may have been a thief's, or a recovery may have discarded its end. A recovery may also have missed a true
   * theft, so a theft stays unless its number is among the `fellows`, or has been given again.
   */
  copyLog(log: LoggedKiosks): void {
    this.isReplaying = log.isReplaying;
    // A false log without an epoch contradicts nothing, so the true one could follow it, with the false keys still pinned.
    if (log.epochs.length === 0 || isBehindEpochs(log, this.epochs)) return;
    const previous = this.logPins;
    this.logPins = new Map();
    for (const enrolment of log.memberKeys)
      if (isSameEnrolment(this.getPinned(enrolment.kiosk) ?? enrolment, enrolment)) this.logPins.set(enrolment.kiosk, enrolment);
    for (const enrolment of log.enrolments) {
      // A vouched signer is not enough, because only the kiosks that it has called know it.
      const isVerified =
        isSameEnrolment(previous.get(enrolment.kiosk), enrolment) || this.hasValidSignature(enrolment, this.getPinned(enrolment.by));
      if (isVerified && !this.isRoot(enrolment.kiosk)) this.logPins.set(enrolment.kiosk, enrolment);
    }
    this.retired = log.retired;
    this.dropped = log.dropped;
    this.recoveredAt = log.recoveredAt;
    // A false log can have more. The keyring could then not be saved, and a restart would forget its thefts.
    this.epochs = log.epochs.slice(0, EPOCHS_MAX);
    for (const { kiosk } of this.thefts) this.stolen.delete(kiosk);
    this.forget([], log.fellows);
    this.addThefts(log.stolen, false);
  }

  /** Marks kiosks as stolen on the word of a manager at this kiosk. */
  reportStolen(kiosks: readonly KioskId[]): void {
    this.addThefts(kiosks, true);
    this.refuseKeys(kiosks.flatMap((kiosk) => this.get(kiosk)?.link ?? []));
  }

  /** Refuses these link keys, and all that they have let in, unless they are pinned. */
  refuseKeys(links: readonly string[]): void {
    this.stolenKeys = [...new Set([...this.stolenKeys, ...links])].slice(-KIOSK_ID_MAX);
  }

  /** Forgets enrolments and thefts that came from a false log. A theft that was reported at this kiosk stays. */
  forget(enrolments: readonly KioskId[], thefts: readonly KioskId[]): void {
    for (const kiosk of enrolments) this.logPins.delete(kiosk);
    for (const kiosk of thefts) this.stolen.delete(kiosk);
    this.thefts = this.thefts.filter(({ kiosk, isReported }) => isReported || !thefts.includes(kiosk));
    this.markStolen(this.currentThefts.map(({ kiosk }) => kiosk));
  }

  /** Marks kiosks as stolen, so that their keys are refused from now on. */
  markStolen(kiosks: readonly KioskId[]): void {
    for (const kiosk of kiosks) this.stolen.add(kiosk);
  }

  /** Returns the state to persist. It leaves out the site file's pins. */
  serialize(): SavedKeyring {
    const { inherited, thefts, stolenKeys, retired, dropped, recoveredAt, epochs } = this;
    return {
      enrolments: [...this.logPins.values()],
      stolen: [...this.stolen],
      lost: [...this.lost],
      ...(inherited.length === 0 ? {} : { inherited: [...inherited] }),
      ...(thefts.length === 0 ? {} : { thefts: [...thefts] }),
      ...(stolenKeys.length === 0 ? {} : { stolenKeys: [...stolenKeys] }),
      ...(retired.length === 0 ? {} : { retired: [...retired] }),
      ...(dropped.length === 0 ? {} : { dropped: [...dropped] }),
      ...(recoveredAt === 0 ? {} : { recoveredAt }),
      ...(epochs.length === 0 ? {} : { epochs }),
    };
  }

  /** Like `serialize`, but with all pins in one list. The result is stored in a backup. */
  export(): ExportedKeyring {
    const { inherited: _, ...saved } = this.serialize();
    return { ...saved, enrolments: [...this.listPinned()] };
  }

  /**
   * Returns the keyring of a joining kiosk. The operator can't take an inherited key out of the site file, so it inherits only the keys of
   * its own chain, and those that can't become a learner's.
   */
  exportForJoiner(joiner: KioskId, firstMembers: readonly KioskId[]): SavedKeyring {
    const needed = [...this.chain(joiner).map(({ kiosk }) => kiosk), ...firstMembers, ...this.lost, ...this.stolen];
    return { ...this.serialize(), inherited: [...this.sitePins.values()].filter(({ kiosk }) => needed.includes(kiosk)) };
  }

  private addThefts(kiosks: readonly KioskId[], isReported: boolean): void {
    const { recoveredAt, currentThefts } = this;
    const isKnown = (kiosk: KioskId) => currentThefts.some((theft) => theft.kiosk === kiosk && (theft.isReported || !isReported));
    const added = [...new Set(kiosks)].filter((kiosk) => !isKnown(kiosk));
    this.thefts = [
      ...this.thefts.filter((theft) => theft.isReported || !added.includes(theft.kiosk)),
      ...added.map((kiosk) => ({ kiosk, link: this.get(kiosk)?.link ?? null, recoveredAt, isReported })),
    ];
    this.markStolen(kiosks);
  }

  /** A theft does not count while another generation has other keys under its number. That log lacks the stolen kiosk. */
  private get currentThefts(): readonly Theft[] {
    const isNumberReused = ({ kiosk, link, recoveredAt }: Theft) =>
      recoveredAt !== this.recoveredAt && link !== null && (this.getPinned(kiosk)?.link ?? link) !== link;
    return this.thefts.filter((theft) => !isNumberReused(theft));
  }

  /** The keys at which the chains end never come from a log, so no log may change them. */
  private isRoot(kiosk: KioskId): boolean {
    return this.getPinned(kiosk)?.by === null;
  }

  private hasSignerLeft(enrolment: Enrolment): boolean {
    return this.isRetired(enrolment.by!) || this.isSignerDropped(enrolment);
  }

  /**
   * A replay must not cut off the kiosk that it reads from, whose key the log may pin only later. So an enrolment that was accepted before
   * its signer was known as dropped counts until the replay ends.
   */
  private isSignerDropped(enrolment: Enrolment): boolean {
    return this.isDropped(enrolment.by!) && !(this.isReplaying && isSameEnrolment(this.vouched.get(enrolment.kiosk), enrolment));
  }

  private getPinned(kiosk: KioskId | null): Enrolment | undefined {
    return kiosk === null ? undefined : (this.logPins.get(kiosk) ?? this.sitePins.get(kiosk));
  }

  /**
   * Follows a chain until it reaches an enrolment signed by a pinned kiosk, and returns the chain up to and including that enrolment.
   * Returns null if there is no such enrolment, or if a signature on the way is invalid.
   */
  private traceToPinned(chain: readonly Enrolment[]): readonly Enrolment[] | null {
    for (const [index, enrolment] of chain.entries()) {
      if (this.hasValidSignature(enrolment, this.getPinned(enrolment.by))) return chain.slice(0, index + 1);
      if (!this.hasValidSignature(enrolment, chain[index + 1])) return null;
    }
    return null;
  }

  /** Reports whether an enrolment's number belongs to a pinned or lost kiosk, or to a `vouched` kiosk with different keys. */
  private isNumberTaken(enrolment: Enrolment): boolean {
    const { kiosk } = enrolment;
    if (this.getPinned(kiosk) !== undefined || this.lost.has(kiosk)) return true;
    return this.trustLevel(kiosk) === 'vouched' && !isSameEnrolment(this.vouched.get(kiosk), enrolment);
  }

  private hasValidSignature(enrolment: Enrolment, signer: Enrolment | undefined): boolean {
    if (signer?.kiosk !== enrolment.by) return false;
    if (this.verifiedSigners.get(enrolment) !== signer && !verifyEnrolment(this.uid, enrolment, signer)) return false;
    this.verifiedSigners.set(enrolment, signer);
    return true;
  }

  private findSigner(enrolment: Enrolment): Enrolment | undefined {
    const signer = enrolment.by === null ? undefined : this.get(enrolment.by);
    return this.hasValidSignature(enrolment, signer) ? signer : undefined;
  }
}

/** Returns a keyring with the keys that a site file pins, and with what a kiosk has saved. */
export function buildKeyring(site: SiteFile, saved?: SavedKeyring): Keyring {
  return new Keyring(site.uid, listPinnedEnrolments(site), saved);
}

/** Returns the number after all `used` ones or, if a thief has used the last one, the first gap. It is null if there is none. */
export function chooseKioskNumber(used: readonly KioskId[]): KioskId | null {
  const next = Math.max(0, ...used) + 1;
  if (next <= KIOSK_ID_MAX) return next;
  return Array.from({ length: KIOSK_ID_MAX }, (_, index) => index + 1).find((kiosk) => !used.includes(kiosk)) ?? null;
}

export function indexByKiosk<Item extends { readonly kiosk: KioskId }>(items: readonly Item[]): Map<KioskId, Item> {
  return new Map(items.map((item) => [item.kiosk, item]));
}

/** The signature alone is not enough, because a false log can pin other keys with a copy of it. */
function isSameEnrolment(a: Enrolment | undefined, b: Enrolment): boolean {
  return (['kiosk', 'link', 'signing', 'by', 'signature'] as const).every((field) => a?.[field] === b[field]);
}
