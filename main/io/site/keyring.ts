import { z } from 'zod';
import type { KioskId } from '../../../shared/ballot';
import { KIOSK_ID_MAX } from '../../../shared/constants';
import type { Enrolment } from '../../../shared/domain/site/enrolment';
import { findKey, type KeyRecord, type KeyState, keyListSchema, mergeKeys, toKnownKey } from '../../../shared/domain/site/keys';
import { listPinnedEnrolments, type SiteFile } from '../../../shared/domain/site/site';
import { type LogMark, logMarkSchema } from '../../core/formats/epochs';
import { verifyEnrolment } from './keys';

/** A keyring on disk. It is stored outside the data folder, so that it survives the loss of the data. */
export const savedKeyringSchema = z.object({ keys: keyListSchema, log: logMarkSchema.nullable() });
export type SavedKeyring = z.infer<typeof savedKeyringSchema>;

export const EMPTY_KEYRING: SavedKeyring = { keys: [], log: null };

/**
 * The keys that one kiosk knows, and those that it knows to be revoked. They come from the site file, the welcome of a pairing and the log,
 * and a manager at this kiosk can mark them as stolen. Nothing is ever taken back. This class does no I/O.
 */
export class Keyring {
  private records: readonly KeyRecord[];
  /** How many of the first `keys` are on disk. Whoever saves the keyring keeps this up to date. */
  savedCount: number;
  /** How far the log had come whose keys were copied last. It is null until the site's kiosks have changed for the first time. */
  log: LogMark | null;

  /** @param pins the keys in the site file */
  constructor(
    readonly uid: string,
    pins: readonly Enrolment[],
    saved: SavedKeyring = EMPTY_KEYRING,
  ) {
    this.records = mergeKeys(saved.keys, pins.map(toKnownKey));
    this.savedCount = this.records.length;
    this.log = saved.log;
  }

  /** Oldest first. A change replaces the list. */
  get keys(): readonly KeyRecord[] {
    return this.records;
  }

  /** Returns a kiosk's enrolment, whether or not it is revoked. */
  get(kiosk: KioskId): Enrolment | undefined {
    return findKey(this.records, kiosk)?.enrolment;
  }

  stateOf(kiosk: KioskId): KeyState | 'unknown' {
    return findKey(this.records, kiosk)?.state ?? 'unknown';
  }

  findByLink(link: string): KeyRecord | undefined {
    return this.records.find(({ enrolment }) => enrolment.link === link);
  }

  add(keys: readonly KeyRecord[]): void {
    this.records = mergeKeys(this.records, keys);
  }

  /** Ignores the numbers that have no key. */
  markStolen(kiosks: readonly KioskId[]): void {
    this.add(kiosks.flatMap((kiosk) => this.get(kiosk) ?? []).map((enrolment) => ({ enrolment, state: 'stolen' })));
  }

  /**
   * Returns a kiosk's chain of enrolments: its own, then its signer's, and so on up to a self-signed root. The chain ends early at an
   * unknown signer or a bad signature. It gives the site's fingerprint, and has no say in who may link.
   */
  chain(kiosk: KioskId): readonly Enrolment[] {
    const chain: Enrolment[] = [];
    for (let next = this.get(kiosk); next !== undefined && !chain.includes(next); next = this.findSigner(next)) chain.push(next);
    return chain;
  }

  serialize(): SavedKeyring {
    return { keys: this.records, log: this.log };
  }

  private findSigner(enrolment: Enrolment): Enrolment | undefined {
    const signer = enrolment.by === null ? undefined : this.get(enrolment.by);
    return signer !== undefined && verifyEnrolment(this.uid, enrolment, signer) ? signer : undefined;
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
