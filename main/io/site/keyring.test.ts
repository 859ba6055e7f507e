import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { KIOSK_ID_MAX } from '../../../shared/constants';
import { KEY_STATES, type KeyRecord, listKiosksIn, mergeKeys } from '../../../shared/domain/site/keys';
import { EPOCHS_MAX, markLog } from '../../core/formats/epochs';
import { fakeKey } from '../../core/tickets/fixtures';
import { chooseKioskNumber, EMPTY_KEYRING, Keyring, savedKeyringSchema } from './keyring';
import { derivePublicKeys, enrolRoot, formatFingerprint, generateKeys, signEnrolment, verifyEnrolment } from './keys';

const UID = 'uid00000';
const KEYS = [1, 2, 3].map(() => generateKeys());
const ROOT = enrolRoot(UID, 1, KEYS[0]!);
const enrol = (kiosk: number, by: number, signer = by) =>
  signEnrolment(UID, { kiosk, ...derivePublicKeys(KEYS[kiosk - 1]!), by }, KEYS[signer - 1]!.signing);

const rank = ({ state }: KeyRecord) => KEY_STATES.indexOf(state);
const kiosks = fc.integer({ min: 1, max: 4 });
/** Each number has two keys, as after a recovery that has missed a pairing. */
const keyLists = fc.array(
  fc
    .tuple(kiosks, fc.constantFrom(...KEY_STATES), fc.constantFrom('site', 'other'))
    .map(([kiosk, state, machine]) => fakeKey(kiosk, state, `${machine}${kiosk}`)),
  { maxLength: 3 },
);

it('a keyring never goes back, whatever it learns in whichever order, and however often it is restarted', async () => {
  const pins = [fakeKey(1).enrolment, fakeKey(2).enrolment];
  await fc.assert(
    fc.property(fc.array(fc.oneof(keyLists, kiosks, fc.constant('restart' as const)), { maxLength: 20 }), (events) => {
      let keyring = new Keyring(UID, pins);
      /** The furthest state that each link key has been given. */
      const ranks = new Map(pins.map(({ link }) => [link, 0]));
      for (const event of events) {
        const before = keyring.keys;
        if (event === 'restart')
          keyring = new Keyring(UID, pins, savedKeyringSchema.parse(JSON.parse(JSON.stringify(keyring.serialize()))));
        else if (typeof event === 'number') {
          keyring.markStolen([event]);
          const key = before.find(({ enrolment }) => enrolment.kiosk === event);
          if (key !== undefined) ranks.set(key.enrolment.link, KEY_STATES.indexOf('stolen'));
        } else {
          keyring.add(event);
          for (const key of event) ranks.set(key.enrolment.link, Math.max(ranks.get(key.enrolment.link) ?? 0, rank(key)));
          expect(mergeKeys(keyring.keys, event), 'a repetition changes nothing').toBe(keyring.keys);
        }
        const { keys } = keyring;
        const isFirst = (key: KeyRecord) => keys.find(({ enrolment }) => enrolment.kiosk === key.enrolment.kiosk) === key;
        const expected = keys.map((key) => Math.max(ranks.get(key.enrolment.link)!, isFirst(key) ? 0 : KEY_STATES.indexOf('retired')));
        expect([keys.map(({ enrolment }) => enrolment.link), keys.map(rank)]).toEqual([[...ranks.keys()], expected]);
        for (const state of KEY_STATES)
          expect(listKiosksIn(keys, state).sort()).toEqual([1, 2, 3, 4].filter((kiosk) => keyring.stateOf(kiosk) === state));
      }
    }),
  );
});

it('a chain of enrolments leads to the root, and ends at a bad signature, an unknown signer or a cycle', () => {
  const listChain = (...pins: (typeof ROOT)[]) => new Keyring(UID, pins).chain(3).map(({ kiosk }) => kiosk);
  expect(listChain(ROOT, enrol(2, 1), enrol(3, 2))).toEqual([3, 2, 1]);
  expect(listChain(ROOT, enrol(2, 1, 2), enrol(3, 2))).toEqual([3, 2]);
  expect(listChain(ROOT, enrol(3, 2))).toEqual([3]);
  expect(listChain(enrol(2, 3), enrol(3, 2))).toEqual([3, 2]);
});

it('a new kiosk gets the number after all that were used, or the first gap if a thief has used the last', () => {
  const all = Array.from({ length: KIOSK_ID_MAX }, (_, index) => index + 1);
  expect([[], [1, 5], [1, 2, KIOSK_ID_MAX], all].map(chooseKioskNumber)).toEqual([1, 6, 3, null]);
});

it('a fingerprint depends on the site and on both keys of its root', () => {
  const other = derivePublicKeys(KEYS[1]!);
  const roots = [ROOT, { ...ROOT, link: other.link }, { ...ROOT, signing: other.signing }];
  expect(new Set([...roots.map((root) => formatFingerprint(UID, root)), formatFingerprint('uid11111', ROOT)]).size).toBe(4);
});

it('a malformed key verifies nothing', () => {
  expect(verifyEnrolment(UID, enrol(2, 1), { ...ROOT, signing: 'malformed' })).toBe(false);
});

it('a keyring can be saved however many epochs a false log has, so that it forgets no theft', () => {
  const log = markLog({ epochs: Array(EPOCHS_MAX + 1).fill({ slot: 1, hash: '' }), memberships: [] });
  expect(savedKeyringSchema.safeParse({ keys: [], log }).success).toBe(true);
});

it('a saved keyring can be read although a newer version has added a field', () => {
  expect(savedKeyringSchema.parse({ ...EMPTY_KEYRING, newer: 1 })).toEqual(EMPTY_KEYRING);
});
