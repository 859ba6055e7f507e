import { describe, expect, it } from 'vitest';
import type { Enrolment } from '../../shared/domain/enrolment';
import { EPOCHS_MAX } from '../log/epochs';
import { EMPTY_KEYRING, Keyring, type LoggedKiosks, type SavedKeyring, savedKeyringSchema } from './keyring';
import { derivePublicKeys, enrolRoot, formatFingerprint, generateKeys, isSignedBy, type PrivateKeys, signEnrolment } from './keys';

const UID = 'uid00000';

interface Machine {
  readonly keys: PrivateKeys;
  readonly enrolment: Enrolment;
  readonly chain: readonly Enrolment[];
}

function makeRoot(kiosk: number, uid = UID): Machine {
  const keys = generateKeys();
  const enrolment = enrolRoot(uid, kiosk, keys);
  return { keys, enrolment, chain: [enrolment] };
}

function enrol(kiosk: number, signer: Machine, { uid = UID, by = signer.enrolment.kiosk, keys = generateKeys() } = {}): Machine {
  const enrolment = signEnrolment(uid, { kiosk, ...derivePublicKeys(keys), by }, signer.keys.signing);
  return { keys, enrolment, chain: [enrolment, ...signer.chain] };
}

// The site file pins kiosks 1 to 3. Kiosk 2 has enrolled 4, and 4 has enrolled 5.
const one = makeRoot(1);
const two = enrol(2, one);
const three = enrol(3, one);
const four = enrol(4, two);
const five = enrol(5, four);
const sitePins = [one, two, three].map(({ enrolment }) => enrolment);

function makeKeyring(saved: Partial<SavedKeyring> = {}): Keyring {
  return new Keyring(UID, sitePins, { ...EMPTY_KEYRING, ...saved });
}

/** Returns a log with one epoch, which contradicts that of a log with another `hash`. */
function makeLog(kiosks: Partial<LoggedKiosks>, hash = 'true'): LoggedKiosks {
  const empty = { enrolments: [], memberKeys: [], stolen: [], retired: [], dropped: [], fellows: [] };
  return { applied: 40, epochs: [{ slot: 40, hash }], recoveredAt: 0, isReplaying: false, ...empty, ...kiosks };
}

/** Shows a machine's key to a keyring, and returns its number and its trust, or null. */
function show(keyring: Keyring, { enrolment, chain }: Machine): string | null {
  const identity = keyring.identify(enrolment.link, chain);
  if (identity === null) return null;
  keyring.markVouched(identity);
  return `${identity.kiosk} ${keyring.trustLevel(identity.kiosk)}`;
}

describe('a key', () => {
  it('that is pinned identifies its kiosk, whatever chain comes with it', () => {
    for (const chain of [[], three.chain, five.chain]) expect(show(makeKeyring(), { ...two, chain })).toBe('2 pinned');
  });

  it('is vouched for by a chain to a pinned key, which is not saved', () => {
    const keyring = makeKeyring();
    expect(keyring.identify(five.enrolment.link, five.chain)).toEqual({ kiosk: 5, unpinnedChain: [five.enrolment, four.enrolment] });
    expect(keyring.trustLevel(5)).toBe('unknown');
    expect([show(keyring, five), keyring.trustLevel(4), show(keyring, four)]).toEqual(['5 vouched', 'vouched', '4 vouched']);
    expect(keyring.chain(5)).toEqual(five.chain);
    expect([keyring.serialize(), keyring.export().enrolments]).toEqual([EMPTY_KEYRING, sitePins]);
  });

  it.each<[string, () => Machine]>([
    ['no chain', () => ({ ...four, chain: [] })],
    ["another kiosk's chain", () => ({ ...enrol(6, two), chain: four.chain })],
    ['a root of its own', () => makeRoot(6)],
    ['a root with the number of ours', () => enrol(6, makeRoot(1))],
    ['a signature by a stranger', () => enrol(6, { ...one, keys: generateKeys() })],
    ['a forged link in the middle', () => enrol(7, { ...four, keys: generateKeys() })],
    ['a signer other than the one that it names', () => enrol(6, four, { by: 9 })],
    ['a signature for another site', () => enrol(6, one, { uid: 'uid11111' })],
    ['a gap', () => ({ ...five, chain: [five.enrolment, ...two.chain] })],
    ['a changed number', () => ({ ...four, chain: [{ ...four.enrolment, kiosk: 6 }] })],
    ['a changed signing key', () => ({ ...four, chain: [{ ...four.enrolment, signing: five.enrolment.signing }] })],
    ['the number of a pinned kiosk', () => enrol(3, two)],
    ['a signer with the number of a pinned kiosk', () => enrol(6, enrol(3, two))],
    ['a signer that is a pinned kiosk under a second number', () => enrol(7, enrol(6, one, { keys: three.keys }))],
    ['the same number twice', () => enrol(4, five)],
    [
      'a cycle',
      () => {
        const first = makeRoot(6);
        const second = enrol(7, first);
        const { enrolment } = enrol(6, second, { keys: first.keys });
        return { ...first, chain: [enrolment, second.enrolment, enrolment, second.enrolment] };
      },
    ],
  ])('with %s is unknown, and leaves nothing in the keyring', (_what, makeMachine) => {
    const keyring = makeKeyring();
    expect(show(keyring, makeMachine())).toBeNull();
    expect([1, 2, 3, 4, 5, 6, 7].flatMap((kiosk) => keyring.get(kiosk) ?? [])).toEqual(sitePins);
  });

  it('does not take the number of a vouched kiosk, unless a stolen kiosk has enrolled that one', () => {
    const keyring = makeKeyring();
    const rival = enrol(4, three);
    expect([show(keyring, four), show(keyring, rival), show(keyring, enrol(6, rival))]).toEqual(['4 vouched', null, null]);
    keyring.markStolen([2]);
    expect([show(keyring, rival), show(keyring, four)]).toEqual(['4 vouched', null]);
  });
});

describe('a theft', () => {
  it('breaks every chain through the stolen kiosk, also one that was accepted before', () => {
    for (const stolen of [2, 4]) {
      const keyring = makeKeyring();
      show(keyring, five);
      keyring.markStolen([stolen]);
      expect([keyring.trustLevel(5), show(keyring, five)]).toEqual(['unknown', null]);
    }
  });

  it('spares what the log has, and what those kiosks enrol', () => {
    const keyring = makeKeyring();
    keyring.copyLog(makeLog({ enrolments: [four.enrolment], stolen: [2] }));
    expect([two, four, five].map((machine) => show(keyring, machine))).toEqual(['2 stolen', '4 pinned', '5 vouched']);
  });

  it('of a kiosk that was never pinned still identifies it, so that it can be told', () => {
    expect(show(makeKeyring({ stolen: [4] }), four)).toBe('4 stolen');
  });

  it('is remembered after a restart', () => {
    const keyring = makeKeyring();
    keyring.copyLog(makeLog({ enrolments: [four.enrolment], stolen: [4] }));
    expect(show(makeKeyring(keyring.serialize()), four)).toBe('4 stolen');
  });
});

describe('a retirement', () => {
  it('breaks every chain through that kiosk, also after a restart, until it is added again', () => {
    const keyring = makeKeyring();
    show(keyring, five);
    keyring.copyLog(makeLog({ retired: [2] }));
    expect([keyring.trustLevel(5), show(keyring, five), show(makeKeyring(keyring.serialize()), four)]).toEqual(['unknown', null, null]);
    keyring.copyLog(makeLog({}));
    expect(show(keyring, five)).toBe('5 vouched');
  });

  it('whose pin a restore has lost leaves the kiosk known, but not the keys that it signs', () => {
    expect([four, five].map((machine) => show(makeKeyring({ retired: [4] }), machine))).toEqual(['4 vouched', null]);
  });

  it('is saved, and given to a joining kiosk, with the epochs as of which it is known', () => {
    const keyring = makeKeyring();
    const epochs = [{ slot: 40, hash: 'a' }];
    keyring.copyLog(makeLog({ retired: [2], epochs }));
    expect([makeKeyring(keyring.serialize()).epochs, keyring.exportForJoiner(3, []).epochs]).toEqual([epochs, epochs]);
  });

  it('spares the members that it has enrolled', () => {
    const keyring = makeKeyring();
    keyring.copyLog(makeLog({ retired: [2], memberKeys: [four.enrolment, enrol(3, one).enrolment] }));
    expect([three, four, five].map((machine) => show(keyring, machine))).toEqual(['3 pinned', '4 pinned', '5 vouched']);
  });
});

it('what a false log has taught is forgotten, but not a theft that was reported here', () => {
  const keyring = makeKeyring({ enrolments: [four.enrolment], stolen: [1] });
  keyring.reportStolen([2]);
  keyring.forget([4], [1, 2]);
  expect(keyring.serialize()).toEqual({
    ...EMPTY_KEYRING,
    stolen: [2],
    thefts: [{ kiosk: 2, link: two.enrolment.link, recoveredAt: 0, isReported: true }],
    stolenKeys: [two.enrolment.link],
  });
});

describe.each([
  ['a first kiosk', sitePins, EMPTY_KEYRING],
  ['a paired kiosk, whose site file lacks kiosks 1 and 2', [three.enrolment], makeKeyring().exportForJoiner(3, [1, 2, 3])],
])('a false log at %s', (_, listed, saved) => {
  const trueLog = makeLog({ enrolments: [four.enrolment], memberKeys: [five.enrolment], stolen: [3], retired: [2], fellows: [1, 4, 5] });
  const forgeries = [1, 2, 3, 4, 5, 6].flatMap((kiosk) => {
    const { enrolment } = enrol(kiosk, three);
    const withTrueSignature = { ...(five.chain.find((other) => other.kiosk === kiosk) ?? enrolment), link: enrolment.link };
    return [enrolment, withTrueSignature].flatMap((key): Partial<LoggedKiosks>[] => [{ enrolments: [key] }, { memberKeys: [key] }]);
  });
  const bars = trueLog.fellows.flatMap((kiosk) => ['stolen', 'retired', 'dropped'].map((list) => ({ [list]: [kiosk] })));
  /** Restarts the kiosk after each log. */
  const copyLogs = (...logs: LoggedKiosks[]) => {
    let keyring = new Keyring(UID, listed, saved);
    for (const log of logs) {
      keyring.copyLog(log);
      keyring = new Keyring(UID, listed, keyring.serialize());
    }
    return keyring;
  };

  it('leaves nothing behind once the true log has contradicted it', () => {
    const expected = copyLogs(trueLog);
    expect([one, two, three, four, five].map(({ enrolment }) => expected.get(enrolment.kiosk))).toEqual([
      ...sitePins,
      ...five.chain.slice(0, 2).reverse(),
    ]);
    for (const forgery of forgeries)
      for (const bar of bars)
        expect(copyLogs(trueLog, makeLog({ ...forgery, ...bar }, 'false'), trueLog).serialize()).toEqual(expected.serialize());
  });

  it("never replaces the first kiosk's keys", () => {
    for (const forgery of forgeries) expect(copyLogs(makeLog(forgery)).get(1)).toEqual(one.enrolment);
  });
});

it('a joiner inherits its chain, the first members and barred kiosks, but nobody else whose enrolment a restore may lose', () => {
  const [six, seven] = [enrol(6, one), enrol(7, one)];
  const listed = [...sitePins, ...[four, six, seven].map(({ enrolment }) => enrolment)];
  const inviter = new Keyring(UID, listed, { enrolments: [four.enrolment], stolen: [6], lost: [7] });
  const joiner = new Keyring(UID, [], inviter.exportForJoiner(3, [2]));
  joiner.copyLog(makeLog({}));
  expect([1, 2, 3, 4, 6, 7].map((kiosk) => joiner.trustLevel(kiosk)).join(' ')).toBe('pinned pinned pinned unknown stolen lost');
});

describe('a key that a dropped kiosk has let in', () => {
  const recovered = makeLog({ dropped: [1, 2] });

  it('passes for that kiosk, as one that may be selling from the old log, until that one is marked as stolen', () => {
    const keyring = makeKeyring();
    keyring.copyLog(recovered);
    const identify = () => keyring.identify(five.enrolment.link, five.chain);
    expect(identify()).toEqual({ kiosk: 2, unpinnedChain: [], isFormer: true });
    keyring.reportStolen([2]);
    expect(identify()).toBeNull();
  });

  it.each([true, false])('stays vouched for until a replay ends, only if it has called before the recovery was known: %s', (hasCalled) => {
    const keyring = makeKeyring();
    if (hasCalled) keyring.markVouched(keyring.identify(five.enrolment.link, five.chain)!);
    const identifyAfter = (isReplaying: boolean) => {
      keyring.copyLog({ ...recovered, isReplaying });
      return `${keyring.identify(five.enrolment.link, five.chain)?.kiosk} ${keyring.trustLevel(5)}`;
    };
    expect([true, false].map(identifyAfter)).toEqual([hasCalled ? '5 vouched' : '2 unknown', '2 unknown']);
  });

  it('gains nothing during a replay by signing a chain that was accepted under another signer', () => {
    const keyring = makeKeyring();
    keyring.copyLog({ ...recovered, isReplaying: true });
    const middle = enrol(80, three);
    const caller = enrol(81, middle);
    expect(show(keyring, caller)).toBe('81 vouched');
    keyring.reportStolen([3]);
    const { chain } = enrol(80, four, { keys: middle.keys });
    expect(keyring.identify(caller.enrolment.link, [caller.enrolment, ...chain])).toMatchObject({ kiosk: 2, isFormer: true });
  });
});

describe('after a restore', () => {
  // The backup was made before kiosk 4 joined, so the new root has got the same number.
  const root = makeRoot(4);
  const restore = (stolen: number[] = []) =>
    new Keyring(UID, [root.enrolment], { enrolments: [], inherited: sitePins, stolen, lost: [1, 2, 3] });

  it('the former kiosks are lost, and so is every key that they have enrolled', () => {
    const keyring = restore();
    expect([three, four, five, root].map((machine) => show(keyring, machine))).toEqual(['3 lost', '2 lost', '2 lost', '4 pinned']);
    expect([keyring.get(4), keyring.get(5)]).toEqual([root.enrolment, undefined]);
  });

  it('neither a stranger nor a known thief passes for a lost kiosk, which would stop the sales', () => {
    expect(show(restore(), enrol(6, { ...one, keys: generateKeys() }))).toBeNull();
    expect([two, four].map((machine) => show(restore([2]), machine))).toEqual(['2 stolen', null]);
  });

  it.each(['stolen', 'retired'])('nor does a kiosk that joined after the backup, and is known as %s', (list) => {
    const saved = { enrolments: sitePins, stolen: [], lost: [1, 2, 3], [list]: [5] };
    expect([four, five].map((machine) => show(new Keyring(UID, [root.enrolment], saved), machine))).toEqual(['2 lost', null]);
  });
});

describe('the log', () => {
  it('pins only enrolments that their signers have signed', () => {
    const keyring = makeKeyring();
    const forgeries = [enrol(6, { ...one, keys: generateKeys() }), makeRoot(7), enrol(8, one, { uid: 'uid11111' })];
    const enrolments = [four.enrolment, five.enrolment];
    keyring.copyLog(makeLog({ enrolments: [...forgeries.map(({ enrolment }) => enrolment), ...enrolments] }));
    expect(keyring.serialize().enrolments).toEqual(enrolments);
  });

  it('overrules a vouched key, and the chains through it', () => {
    const keyring = makeKeyring();
    const rival = enrol(4, three);
    show(keyring, five);
    keyring.copyLog(makeLog({ enrolments: [rival.enrolment] }));
    expect([keyring.trustLevel(5), ...[five, four, rival].map((machine) => show(keyring, machine))]).toEqual([
      'unknown',
      null,
      null,
      '4 pinned',
    ]);
  });

  it('may give a number to other keys after a recovery, which does not let the former keys in', () => {
    const keyring = makeKeyring({ enrolments: [four.enrolment], stolen: [4] });
    const successor = enrol(4, one);
    keyring.copyLog(makeLog({ enrolments: [successor.enrolment], fellows: [1, 4] }));
    expect([show(keyring, successor), show(keyring, four)]).toEqual(['4 pinned', null]);
  });

  it('ends a theft that was reported here only while another generation has other keys under that number', () => {
    const keyring = makeKeyring();
    keyring.copyLog(makeLog({ enrolments: [four.enrolment] }));
    keyring.reportStolen([4]);
    const successor = enrol(4, one);
    const judge = ({ enrolment }: Machine, recoveredAt: number) => {
      keyring.copyLog(makeLog({ enrolments: [enrolment], fellows: [1, 4], recoveredAt }));
      return [keyring.trustLevel(4), ...keyring.reportedThefts].join(' ');
    };
    expect([judge(successor, 0), judge(successor, 2), judge(four, 2)]).toEqual(['stolen 4', 'pinned', 'stolen 4']);
  });

  it.each(['pinned', 'vouched'])('leaves only a reported %s key stolen when a recovery gives its number again', (level) => {
    const keyring = makeKeyring({ enrolments: level === 'pinned' ? [four.enrolment] : [] });
    expect(show(keyring, four)).toBe(`4 ${level}`);
    keyring.reportStolen([4]);
    const successor = enrol(4, one);
    keyring.copyLog(makeLog({ enrolments: [successor.enrolment], fellows: [1, 4], dropped: [2], recoveredAt: 2 }, 'recovered'));
    expect([successor, four, five, enrol(6, two)].map((machine) => show(keyring, machine))).toEqual(['4 pinned', null, null, '2 pinned']);
  });

  it.each(['logged', 'reported'].flatMap((how) => [0, 1, 3].map((recoveredAt) => [how, recoveredAt] as const)))(
    'ends a %s theft before this kiosk is a member, if generation %i of another log has given the number again',
    (how, recoveredAt) => {
      const keyring = makeKeyring();
      keyring.copyLog(makeLog({ enrolments: [four.enrolment], stolen: how === 'logged' ? [4] : [], recoveredAt: 2 }));
      if (how === 'reported') keyring.reportStolen([4]);
      const judge = (enrolments: readonly Enrolment[]) => {
        keyring.copyLog(makeLog({ enrolments, recoveredAt }, 'other'));
        return keyring.trustLevel(4);
      };
      expect([judge([]), judge([four.enrolment]), judge([enrol(4, one).enrolment])]).toEqual(['stolen', 'stolen', 'pinned']);
      expect(keyring.reportedThefts).toEqual([]);
    },
  );

  it.each(['logged', 'reported'])('keeps a reported theft, even if the next holder of the number was %s as stolen too', (how) => {
    const keyring = makeKeyring({ enrolments: [four.enrolment] });
    keyring.reportStolen([4]);
    keyring.copyLog(makeLog({ enrolments: [enrol(4, one).enrolment], stolen: how === 'logged' ? [4] : [], recoveredAt: 2 }, 'other'));
    if (how === 'reported') keyring.reportStolen([4]);
    keyring.copyLog(makeLog({ enrolments: [four.enrolment], fellows: [1, 4] }));
    expect([show(keyring, four), keyring.reportedThefts]).toEqual(['4 stolen', [4]]);
  });

  it('does not erase a theft merely by lacking it, as after a recovery', () => {
    const keyring = makeKeyring({ stolen: [3] });
    keyring.copyLog(makeLog({ dropped: [3], fellows: [1, 2] }));
    expect(keyring.trustLevel(3)).toBe('stolen');
  });

  it("can't keep a theft from being saved, however many epochs it has", () => {
    const keyring = makeKeyring();
    const epochs = Array.from({ length: EPOCHS_MAX + 1 }, (_, index) => ({ slot: index + 1, hash: 'false' }));
    keyring.copyLog(makeLog({ applied: epochs.length, epochs, retired: [2] }));
    keyring.reportStolen([3]);
    expect(savedKeyringSchema.parse(keyring.serialize())).toMatchObject({ retired: [2], stolen: [3] });
  });

  it('takes nothing from the keyring while it is replayed, as after a rejoin or a power cut', () => {
    const keyring = makeKeyring();
    const epochs = [10, 40].map((slot) => ({ slot, hash: 'true' }));
    keyring.copyLog(makeLog({ epochs, enrolments: [four.enrolment], stolen: [2], retired: [3] }));
    const saved = keyring.serialize();
    keyring.copyLog(makeLog({ applied: 39, epochs: epochs.slice(0, 1) }));
    expect(keyring.serialize()).toEqual(saved);
  });
});

it('a chain of pins ends at a cycle', () => {
  const { enrolment } = enrol(1, two, { keys: one.keys });
  expect(new Keyring(UID, [enrolment, two.enrolment]).chain(2)).toEqual([two.enrolment, enrolment]);
});

it('a fingerprint depends on the site and on both keys of its root', () => {
  const { link, signing } = two.enrolment;
  const fingerprints = [
    formatFingerprint(UID, one.enrolment),
    formatFingerprint('uid11111', one.enrolment),
    formatFingerprint(UID, { ...one.enrolment, link }),
    formatFingerprint(UID, { ...one.enrolment, signing }),
  ];
  expect(new Set(fingerprints).size).toBe(4);
  expect(fingerprints[0]).toMatch(/^(\w{4}-){5}\w{4}$/);
});

it('a malformed key verifies nothing', () => {
  expect(isSignedBy('short', Buffer.from('message'), Buffer.alloc(64))).toBe(false);
});

it('a saved keyring can be read although a newer version has added a field', () => {
  expect(savedKeyringSchema.parse({ ...EMPTY_KEYRING, later: 1 })).toEqual(EMPTY_KEYRING);
});

it("pins no enrolment of the log on the word of a vouched signer, which the other kiosks don't know", () => {
  const keyring = makeKeyring();
  expect(show(keyring, four)).toBe('4 vouched');
  keyring.copyLog(makeLog({ enrolments: [five.enrolment] }));
  expect(keyring.trustLevel(5)).toBe('unknown');
});

it('the theft of a vouched kiosk ends all the numbers that its key can make up', () => {
  const keyring = makeKeyring();
  const aliases = [60, 61].map((kiosk) => enrol(kiosk, four, { keys: four.keys }));
  for (const machine of [four, five, aliases[0]!]) expect(show(keyring, machine)).toMatch(/vouched/);
  keyring.reportStolen([4]);
  expect(show(keyring, aliases[1]!)).toBeNull();
});
