/** The life of a kiosk's keys. A log and a keyring both keep a list of `KeyRecord`s, which only ever moves forward. */
import { z } from 'zod';
import type { KioskId } from '../../ballot';
import { type Enrolment, enrolmentSchema } from './enrolment';

/** The most keys that may be known at once, and so the most kiosks that a site can have. */
export const KNOWN_KEYS_MAX = 32;

/** A key moves only towards the end of this list. All states but `known` are *revoked*. */
export const KEY_STATES = ['known', 'left_behind', 'retired', 'stolen'] as const;
export type KeyState = (typeof KEY_STATES)[number];
export type Revocation = Exclude<KeyState, 'known'>;

export const keyRecordSchema = z.strictObject({ enrolment: enrolmentSchema, state: z.enum(KEY_STATES) });
export type KeyRecord = Readonly<z.infer<typeof keyRecordSchema>>;
export const keyListSchema = z.array(keyRecordSchema).readonly();

export function toKnownKey(enrolment: Enrolment): KeyRecord {
  return { enrolment, state: 'known' };
}

/** Returns the record in `state`, unless it is further already. */
export function advanceKey(record: KeyRecord, state: KeyState): KeyRecord {
  return KEY_STATES.indexOf(state) > KEY_STATES.indexOf(record.state) ? { ...record, state } : record;
}

/** Returns the key that a number stands for, which is the first that had it. */
export function findKey(keys: readonly KeyRecord[], kiosk: KioskId): KeyRecord | undefined {
  return keys.find(({ enrolment }) => enrolment.kiosk === kiosk);
}

/**
 * Adds keys at the end of a list, and advances those that it has. Returns the same list if nothing has changed.
 *
 * A recovery may miss a pairing, and give that number again. If the other key turns up later, it is retired from the start, so a number
 * never stands for two keys that could link or stop the sales.
 */
export function mergeKeys(keys: readonly KeyRecord[], added: readonly KeyRecord[]): readonly KeyRecord[] {
  const merged = [...keys];
  for (const record of added) {
    const { kiosk, link } = record.enrolment;
    const index = merged.findIndex(({ enrolment }) => enrolment.link === link);
    if (index !== -1) merged[index] = advanceKey(merged[index]!, record.state);
    else merged.push(findKey(merged, kiosk) === undefined ? record : advanceKey(record, 'retired'));
  }
  return merged.every((record, index) => record === keys[index]) ? keys : merged;
}

/** Returns the numbers whose keys are in one of these states, in the order in which they were added. */
export function listKiosksIn(keys: readonly KeyRecord[], ...states: readonly KeyState[]): KioskId[] {
  return keys.flatMap((record) => {
    const { kiosk } = record.enrolment;
    return states.includes(record.state) && findKey(keys, kiosk) === record ? kiosk : [];
  });
}
