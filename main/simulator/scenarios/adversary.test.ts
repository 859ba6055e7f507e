// @slow: it runs for seconds.

import { describe, expect, it } from 'vitest';
import { ZERO_BALLOT } from '../../../shared/ballot';
import type { Command } from '../../../shared/commands';
import { DEPTH, moreAtNight } from '../../../shared/testing/depth';
import type { CommandBody } from '../../core/engine';
import { CUT_OFF_MS } from '../../core/engine/health/progress';
import { exposeParts } from '../../core/engine/testing/parts';
import { FREE_EPOCHS } from '../../core/formats/epochs';
import type { Message } from '../../core/formats/messages';
import { commandsIn, type Value } from '../../core/formats/values';
import { ShopState } from '../../core/tickets';
import { fakeEnrolment } from '../../core/tickets/fixtures';
import { ALPHA } from '../../paxos';
import { addManager, claimToBeAhead, FORGED, listAttacks, toBatch } from '../attacks';
import type { Site } from '../site';
import {
  ABSENT,
  Attack,
  asThief,
  endAdditionWithoutLeader,
  KEYS,
  meetThief,
  offerFalseRecovery,
  offerSnapshotWithoutRevocation,
  passOnFalseTheft,
} from './adversary';
import { addKiosks, awaitConvergence, awaitResult, execute, openSite, restartOffline, sell, waitUntil } from './harness';

describe.each(['retired', 'stolen'] as const)('a kiosk that has missed the news learns that it has met a %s key', (key) => {
  it('keeps its data if he tells the truth, and takes nothing after the entry that revokes him', () => {
    const attack = meetThief(key);
    attack.givePages([...attack.listMissed(), toBatch(addManager(1))]);
    expect(attack.kiosk.shop.clerks.size).toBe(0);
    attack.reunite();
    expect(attack.hasStartedOver).toBe(false);
  });

  it('refuses a snapshot that has the true epochs and one of his own, but not his revocation', () => {
    expect(offerSnapshotWithoutRevocation(key)).toBe(false);
    expect(offerSnapshotWithoutRevocation(key, (epochs) => epochs.map((epoch) => ({ ...epoch, revoked: [] })))).toBe(false);
  });
});

// The two keys differ only in the entry that revokes them.
describe.each(moreAtNight(['stolen'], ['retired']))('a kiosk that has missed the news meets a %s key', (key) => {
  const open = () => meetThief(key);
  const falseEpoch = (attack: Attack) =>
    toBatch({ ...asThief(attack, { op: 'stolen', kiosks: [4] }), kiosk: 1, issued: attack.site.checker.length });

  it.each<[string, (attack: Attack) => readonly Value[]]>([
    ['no-ops instead of the news', (attack) => attack.listMissed().map(() => ({ kind: 'no-op' }))],
    ['one false entry before the news', () => [toBatch(addManager(1))]],
    ['a longer log than the true one', () => Array.from({ length: 150 }, () => toBatch(addManager(1)))],
    ['an enrolment of his own', (attack) => [toBatch(asThief(attack, { op: 'enrol', ...fakeEnrolment(99, 'own', attack.self.node) }))]],
  ])('starts over after %s, and passes nothing on', (_, forge) => {
    const attack = open();
    attack.givePages(forge(attack));
    attack.site.heal();
    for (let round = 0; round < 100 && attack.kiosk.isAlive; round += 1)
      attack.send({ t: 'forward', commands: [addManager(attack.self.node)], applied: 1 });
    attack.reunite();
    attack.site.run(3_000);
    expect([attack.hasStartedOver, attack.listForgeries()]).toEqual([true, []]);
  });

  it('is shut out if he says that honest kiosks were stolen, and stops none of them', () => {
    const attack = open();
    const { site } = attack;
    attack.givePages([toBatch(asThief(attack, { op: 'stolen', kiosks: [2, 3, 4] }))]);
    site.heal();
    site.run(5_000);
    expect(site.kiosk(1).engine!.trust.standing(ABSENT)).toBe('diverged');
    expect([exposeParts(site.kiosk(3).engine!).fences.isFenced, attack.kiosk.engine!.isShutOut]).toEqual([false, true]);
  });

  it('passes no false theft on, even after it has lost its data', () => passOnFalseTheft(key));

  it('takes no true log with a false end from a key that he has planted, after he has made it set its data aside', () => {
    const attack = open();
    const { site, kiosk } = attack;
    const plant = (shop: ShopState) => {
      while (shop.applied < site.checker.length + 20) shop.apply(shop.applied + 1, { kind: 'no-op' });
      const enrol = { ...asThief(attack, { op: 'enrol', ...fakeEnrolment(KEYS.unknown, 'planted', 1) }), kiosk: 1 };
      shop.apply(shop.applied + 1, toBatch({ ...enrol, issued: shop.applied }));
      return shop;
    };
    attack.giveSnapshot(plant(new ShopState(kiosk.shop.snapshot())));
    expect(kiosk.loadKeyring().stateOf(KEYS.unknown)).toBe('known');
    site.crash(ABSENT);
    site.wipe(ABSENT, true);
    site.start(ABSENT);
    attack.key = 'unknown';
    attack.link();
    attack.giveSnapshot(new ShopState(site.kiosk(1).shop.snapshot()));
    expect(kiosk.stopped).toBe('it was deceived');
  });

  it('starts over rather than report in a promise what he proposed for a later slot', () => {
    const attack = open();
    const slot = attack.site.checker.length + 3;
    const ballot = { round: 50, priority: 0, ...attack.self };
    attack.send({ t: 'accept', ballot, commitIndex: 1, entries: [{ slot, value: toBatch(addManager(1)) }] });
    attack.reunite();
    expect([attack.hasStartedOver, attack.listForgeries()]).toEqual([true, []]);
  });

  it.each(moreAtNight([2 ** 32, Number.MAX_SAFE_INTEGER], [2 ** 20, 2 ** 33]))(
    'lets him depose nobody, and use up no rounds, with ballots up to %i',
    (max) => {
      const attack = open();
      const { site, self } = attack;
      const { ballot } = site.view(1);
      // He keeps it from catching up, by answering its heartbeats and offering a snapshot that he never sends.
      const situation = { self, members: [1], commitIndex: 1, round: 0, epochs: attack.kiosk.engine!.trust.epochs };
      const status = { ...listAttacks(situation).pong[0]!.status, claims: false, serves: false };
      site.onSent = (from, to, message) => {
        if (from === ABSENT && to === self.node && message.t === 'ping')
          site.runLater(1, () =>
            attack.kiosk.input({ type: 'message', from: self, message: { t: 'pong', heartbeatRound: message.heartbeatRound, status } }),
          );
      };
      site.run(500);
      attack.send({ t: 'log-page', entries: [], commitIndex: 1_000_000, base: 999_999 });
      site.heal();
      for (let step = 1; step <= 300; step += 1) {
        const raised = { round: Math.floor(max / 300) * step, priority: 0, ...self };
        attack.send({ t: 'prepare', ballot: raised, fromSlot: 1 });
        attack.send({ t: 'accept', ballot: raised, commitIndex: 1, entries: [{ slot: 1e15, value: { kind: 'no-op' } }] });
        if (step % 100 === 0) sell(site, 1);
      }
      expect(site.view(1).ballot).toEqual(ballot);
      attack.reunite();
      site.crash(site.awaitLeader());
      sell(site, site.awaitLeader());
      expect(attack.hasStartedOver).toBe(false);
    },
  );

  it('stops nobody with its state or its version while it is behind', () => {
    const { site, kiosk } = open();
    const leader = site.kiosk(site.leader()!);
    const { peers } = exposeParts(leader.engine!);
    const { epochs } = kiosk.engine!.trust;
    const situation = { self: kiosk.identity, members: [1], commitIndex: 1, round: 0, epochs };
    const pong = listAttacks(situation).pong[0]!;
    const status = { ...pong.status, promised: ZERO_BALLOT, commitIndex: 1 };
    leader.input({ type: 'connected', peer: { ...kiosk.member, observedVote: null }, epochs });
    expect(peers.standing(ABSENT)).toBe('behind');
    const lie = { slot: 1, hash: 'false' };
    for (const hashes of [{}, { appliedHash: lie }]) {
      const shop = { ...pong.shop!, ...hashes, version: 1_000 };
      expect(peers.receive(kiosk.identity, { ...pong, status, shop })).toMatchObject({ shop: { version: 0 } });
      expect(peers.isHashHeeded(ABSENT)).toBe(false);
    }
    expect(peers.dissenters).toEqual([ABSENT]);
  });

  it('refuses a snapshot that would stop it at every start', () => {
    const attack = open();
    const shop = new ShopState(attack.kiosk.shop.snapshot());
    shop.apply(shop.applied + 1, { kind: 'no-op' });
    shop.site.raiseVersion(1_000);
    attack.giveSnapshot(shop);
    expect(attack.received).toContainEqual(expect.objectContaining({ t: 'snapshot-request' }));
    expect(attack.kiosk.shop.applied).toBe(shop.applied - 1);
  });

  it('does not resend after a restart a request that he made in its name', () => {
    const attack = open();
    const { site, kiosk, self } = attack;
    const command = { ...asThief(attack, { op: 'change', change: { kind: 'add', kiosk: self.node } }), kiosk: ABSENT };
    const entries = [{ slot: kiosk.shop.applied + 2, value: toBatch(command) }];
    attack.send({ t: 'accept', ballot: { round: 1, priority: 9, ...self }, commitIndex: 1, entries });
    site.run(100);
    site.crash(ABSENT);
    site.start(ABSENT);
    attack.reunite();
    expect(attack.listForgeries()).toEqual([]);
  });

  describe.each([
    ['a member that was off', false],
    ['a member that has also lost its data', true],
  ] as const)('%s takes no false end of the true log, and passes none on', (_, isEmpty) => {
    it.each(['pages', 'a snapshot'] as const)('in %s', (means) => {
      const attack = new Attack(key, 'a kiosk that has missed the news');
      const { site, victim, kiosk } = attack;
      kiosk.isExposed = true;
      site.crash(victim);
      if (isEmpty) site.wipe(victim, true);
      site.isolate(victim, true);
      site.start(victim);
      site.run(CUT_OFF_MS + 1_000);
      const { records } = site.kiosk(1).disk;
      const log = new Map(
        records.flatMap((record) => (record.t === 'accept' || record.t === 'learn' ? [[record.slot, record.value]] : [])),
      );
      const values = [...log.values(), toBatch(addManager(1)), falseEpoch(attack)];
      const shop = new ShopState();
      for (const value of values) shop.apply(shop.applied + 1, value);
      attack.link();
      const epochs = claimToBeAhead(site.kiosk(1).engine!.trust.epochs);
      attack.send({ t: 'epochs', ...epochs, savedKeyCount: 0, hasLeader: true, wantsResponse: false });
      if (means === 'pages') attack.givePages(values.slice(kiosk.shop.applied));
      else attack.giveSnapshot(shop);
      expect(kiosk.shop.clerks.size).toBe(0);
      // In the morning, one member is switched on before the others.
      for (const other of [2, 3, 4]) site.crash(other);
      site.heal();
      site.run(5_000);
      for (const other of [2, 3, 4]) site.start(other);
      sell(site, 1);
      waitUntil(site, () => kiosk.shop.hash === site.kiosk(1).shop.hash);
      expect([attack.listForgeries(), site.kiosk(1).shop.clerks.size]).toEqual([[], 0]);
    });
  });
});

it.each([
  ['once it has the news', false],
  ['after a restart, even in its own name', true],
])('a kiosk that the thief has elected does not propose what he promised, %s', (_, restarts) => {
  const site = openSite(1, { kiosks: 4, snapshotEvery: 1_000 });
  const forged: number[] = [];
  site.onApplied = (_, { slot, value }) => commandsIn(value).some(({ requestId }) => requestId.startsWith(FORGED)) && forged.push(slot);
  site.crash(2);
  addKiosks(site, 1, [4]);
  execute(site, 1, { op: 'change', change: { kind: 'retire', kiosk: 3 } });
  for (const kiosk of [1, 3, 4]) site.crash(kiosk);
  site.start(2);
  const victim = site.kiosk(2);
  victim.isExposed = true;
  const thief = site.kiosk(3).identity;
  const say = (message: Message) => site.runLater(1, () => victim.input({ type: 'message', from: thief, message }));
  const { commitIndex } = site.view(2);
  const situation = { self: thief, members: [1], commitIndex, round: 50, epochs: victim.engine!.trust.epochs };
  const { status } = listAttacks(situation).pong[0]!;
  site.onSent = (from, to, message) => {
    if (from !== 2 || to !== 3) return;
    if (message.t === 'ping')
      say({
        t: 'pong',
        heartbeatRound: message.heartbeatRound,
        status: { ...status, claims: false, hasFitLeader: false, reachesMajority: false },
      });
    if (message.t !== 'prepare') return;
    const { requestId, clerk, issued, at } = addManager(2);
    const addThief: Command = { op: 'change', change: { kind: 'add', kiosk: 3 }, requestId, kiosk: 2, clerk, issued, at };
    const entries = [
      {
        slot: (restarts ? commitIndex : site.checker.length) + 2,
        ballot: status.promised,
        value: toBatch(restarts ? addThief : addManager(1)),
      },
    ];
    say({ t: 'promise', ballot: message.ballot, fromSlot: message.fromSlot, commitIndex, entries });
  };
  victim.input({ type: 'connected', peer: { ...site.kiosk(3).member, observedVote: null }, epochs: situation.epochs });
  waitUntil(site, () => site.view(2).role === 'leader');
  if (restarts) {
    site.run(200);
    say({ t: 'prepare', ballot: { round: 1_000, priority: 0, ...thief }, fromSlot: 1 });
    site.run(100);
    site.crash(2);
    site.start(2);
    expect(victim.engine!.view(victim.clock()).pending).toEqual([]);
    return;
  }
  for (const kiosk of [1, 4]) site.start(kiosk);
  for (const kiosk of [2, 1, 4]) sell(site, kiosk);
  expect(forged).toEqual([]);
});

it('a site elects a leader again once the members that have used up the rounds are marked as stolen, one after the other', () => {
  const site = openSite(1, { initialMembers: 5 });
  sell(site, 1);
  const honest = [1, 2, 3];
  // Each thief bids down from the highest round, and so finds whatever the limit is.
  const rounds = [Number.MAX_SAFE_INTEGER, ...Array.from({ length: 1_024 }, (_, step) => (1_024 - step) * 2 ** 24)];
  for (const thief of [4, 5]) site.pause(thief, 600_000);
  for (const thief of [4, 5]) {
    const from = site.kiosk(thief).identity;
    for (const kiosk of honest)
      for (const round of rounds)
        site.kiosk(kiosk).input({ type: 'message', from, message: { t: 'prepare', ballot: { round, priority: 0, ...from }, fromSlot: 1 } });
    site.run(3_000);
    expect(honest.map((kiosk) => site.view(kiosk).role)).not.toContain('leader');
    for (const kiosk of honest) site.lockOut(kiosk, thief);
  }
  waitUntil(site, () => site.view(1).members.length === 3);
  for (const kiosk of honest) sell(site, kiosk);
});

it('an emptied kiosk goes by its keyring while it replays the log from before a retirement', () => {
  const { site } = new Attack('retired', 'a follower');
  const standings = new Set<string>();
  site.crash(4);
  site.wipe(4, true);
  site.onApplied = (kiosk) => kiosk === 4 && standings.add(site.kiosk(4).engine!.trust.standing(KEYS.retired));
  site.start(4);
  sell(site, 4);
  expect([...standings]).toEqual(['revoked']);
});

it.each([1, 2].flatMap((at) => [3, 6].map((kiosk) => [at, kiosk] as const)))(
  'kiosk %i goes by its keyring if a power cut has taken the retirement of kiosk %i from its log',
  (at, kiosk) => {
    const site = openSite(1, { initialMembers: 5, kiosks: 6 });
    execute(site, at, { op: 'change', change: { kind: 'retire', kiosk } });
    site.run(50);
    restartOffline(site, at);
    expect(site.kiosk(at).engine!.trust.standing(kiosk)).toBe('revoked');
  },
);

it('a member that uses up the epochs leaves a site that can still revoke keys, and sells on', () => {
  const site = openSite(1, { initialMembers: 4, kiosks: 5 });
  execute(site, 1, { op: 'change', change: { kind: 'remove', kiosk: 5 } });
  awaitConvergence(site);
  // Pretend that the site has had these epochs, and that the kiosks have told each other.
  const epochs = new Array(FREE_EPOCHS).fill(site.kiosk(1).shop.epochs.at(-1));
  for (const kiosk of site.kiosks.values()) {
    const { applied } = kiosk.shop;
    for (const { identity: from } of site.kiosks.values())
      exposeParts(kiosk.engine!).peers.receive(from, {
        t: 'epochs',
        applied,
        epochs,
        savedKeyCount: 5,
        hasLeader: true,
        wantsResponse: false,
      });
    kiosk.shop.site.epochs = epochs;
  }
  const refusal = { ok: false, said: { code: 'too_many_changes' } };
  execute(site, 1, { op: 'stolen', kiosks: [4] });
  waitUntil(site, () => !site.view(1).members.some(({ node }) => node === 4) && site.view(1).areMembersEffective);
  execute(site, 1, { op: 'change', change: { kind: 'retire', kiosk: 3 } });
  const { length } = site.kiosk(1).shop.epochs;
  const changes = [
    { kind: 'remove', kiosk: 5 },
    { kind: 'add', kiosk: 5 },
    { kind: 'address', kiosk: 2, host: 'elsewhere', port: 1 },
  ] as const;
  for (const change of changes) expect(awaitResult(site, site.submit(1, { op: 'change', change }))).toMatchObject(refusal);
  execute(site, 1, { op: 'change', change: { kind: 'retire', kiosk: 3 } });
  sell(site, 1);
  expect(site.kiosk(1).shop.epochs).toHaveLength(length);
});

describe.each([
  ['the leader', 1],
  ['a follower', 2],
])('a request to give a vote that was made at %s', (_, asker) => {
  const SPARE = 6;
  const change = (site: Site, kiosk: number, kind: 'add' | 'remove' | 'leader', target = SPARE) =>
    execute(site, kiosk, { op: 'change', change: { kind, kiosk: target } });
  const open = () => {
    const site = openSite(1, { initialMembers: 6, kiosks: 6, snapshotEvery: 20 });
    change(site, 1, 'leader', 1);
    change(site, 1, 'remove');
    site.crash(SPARE);
    site.run(500);
    const request = site.changeMembership(asker, 'add', SPARE);
    request.retries = false;
    site.run(500);
    return { site };
  };

  it.each<[string, (site: Site) => unknown]>([
    ['nothing else', () => undefined],
    ['a second request', (site) => site.changeMembership(3, 'add', SPARE)],
    [
      'a second request that has succeeded',
      (site) => {
        site.start(SPARE);
        change(site, 3, 'add');
      },
    ],
  ])('ends with change remove, even if its kiosk is off then and the next leader has seen %s', (_, act) => {
    const { site } = open();
    site.crash(asker);
    change(site, 3, 'leader', 3);
    act(site);
    site.run(500);
    change(site, 4, 'remove');
    for (let sale = 0; sale < 50; sale += 1) sell(site, 3);
    for (const kiosk of [asker, SPARE]) site.start(kiosk);
    site.run(10_000);
    expect(site.checker.members).toHaveLength(5);
    expect(site.view(asker).pending).toEqual([]);
    change(site, asker, 'add');
  });

  it('leaves no vote after a change remove that has succeeded, whenever the kiosk comes', () => {
    for (let delayMs = 0; delayMs < 400; delayMs += DEPTH === 'nightly' ? 25 : 125) {
      const { site } = open();
      site.start(SPARE);
      site.run(delayMs);
      const removal = site.changeMembership(1, 'remove', SPARE);
      site.run(3_000);
      expect(site.view(1).members.length, `${delayMs} ms`).toBe(removal.result!.ok ? 5 : 6);
    }
  });
});

it.each(['change', 'cancel', 'stolen'] as const)(
  'an addition that a cut-off leader holds behind its sales ends for good with %s',
  endAdditionWithoutLeader,
);

it.each<CommandBody>([
  { op: 'stolen', kiosks: [3] },
  { op: 'change', change: { kind: 'retire', kiosk: 3 } },
])('the leader forgets a request that a kiosk has left with it in a false name, once $op revokes that kiosk', (revoking) => {
  const site = openSite(1, { initialMembers: 4, kiosks: 4 });
  execute(site, 1, { op: 'change', change: { kind: 'leader', kiosk: 1 } });
  site.crash(4);
  execute(site, 1, { op: 'change', change: { kind: 'remove', kiosk: 4 } });
  site.run(500);
  const leader = site.kiosk(1);
  const command: Command = {
    op: 'change',
    change: { kind: 'add', kiosk: 4 },
    requestId: FORGED,
    kiosk: 2,
    clerk: 'operator',
    issued: leader.shop.applied,
    at: 0,
  };
  leader.input({ type: 'message', from: site.kiosk(3).identity, message: { t: 'forward', commands: [command], applied: 1, origin: 2 } });
  site.run(100);
  execute(site, 1, revoking);
  site.start(4);
  site.run(3_000);
  expect(leader.shop.members.map(({ node }) => node)).toEqual([1, 2]);
});

it('the leader proposes nothing that a thief has queued, once it knows of the theft', () => {
  const site = openSite(1);
  execute(site, 1, { op: 'change', change: { kind: 'leader', kiosk: 1 } });
  site.run(500);
  const leader = site.kiosk(1);
  const send = (command: Command) =>
    leader.input({ type: 'message', from: site.kiosk(3).identity, message: { t: 'forward', commands: [command], applied: 1, origin: 2 } });
  // He fills the pipeline first, so that the last command has to wait.
  for (let index = 0; index < ALPHA; index += 1)
    send({ op: 'site', place: 'Mine', requestId: `filler-${index}`, kiosk: 2, clerk: 'operator', issued: 1, at: 0 });
  send(addManager(2));
  leader.markStolen(3);
  site.run(500);
  expect([leader.shop.venueSettings!.place, leader.shop.clerks.size]).toEqual(['Mine', 0]);
});

it('a follower does not relay commands back to the leader that sent them before its election', () => {
  const site = openSite(1);
  const leader = site.awaitLeader();
  const follower = (leader % 3) + 1;
  const relayed: Message[] = [];
  site.onSent = (from, _, message) => from === follower && message.t === 'forward' && message.origin !== undefined && relayed.push(message);
  for (const origin of [leader, 6 - leader - follower]) {
    const message: Message = { t: 'forward', commands: [addManager(origin)], applied: 1 };
    site.kiosk(follower).input({ type: 'message', from: site.kiosk(origin).identity, message });
  }
  expect(relayed).toMatchObject([{ origin: 6 - leader - follower }]);
});

it('the leader blames a relay for a command in a false name, but not for an origin that it does not believe', () => {
  const site = openSite(1, { kiosks: 4 });
  const leader = site.kiosk(site.awaitLeader());
  const relay = site.kiosk((leader.id % 3) + 1);
  leader.keyring.markStolen([4]);
  const blamed: number[] = [];
  site.onAlarm = (_, kiosk) => blamed.push(kiosk);
  const forward = (name: number) =>
    leader.input({ type: 'message', from: relay.identity, message: { t: 'forward', commands: [addManager(name)], applied: 1, origin: 4 } });
  forward(4);
  expect(blamed).toEqual([]);
  forward(relay.id);
  site.run(500);
  expect([blamed, leader.shop.clerks.size]).toEqual([[relay.id], 0]);
});

it('a kiosk refuses a snapshot that has another kiosk without another epoch, even if the site has had no epoch yet', () => {
  const site = openSite(1);
  sell(site, 2);
  const { shop, engine } = site.kiosk(2);
  const state = new ShopState(shop.snapshot());
  expect([state.epochs, exposeParts(engine!).peers.acceptsSnapshot(state, 3)]).toEqual([[], true]);
  const body = { op: 'enrol', ...fakeEnrolment(99, 'own', 3) } as const;
  state.apply(state.applied + 1, toBatch({ ...body, requestId: FORGED, kiosk: 3, clerk: 'operator', issued: state.applied, at: 0 }));
  expect(state.roster.get(99)).toBeDefined();
  state.site.epochs = [];
  expect(exposeParts(engine!).peers.acceptsSnapshot(state, 3)).toBe(false);
});

it('a kiosk that has missed a theft takes no recovery from the thief, because it would then stop the others by reporting another log', () => {
  expect(offerFalseRecovery()).toBe(false);
});
