import { describe, expect, it, vi } from 'vitest';
import { ZERO_BALLOT } from '../../../shared/ballot';
import type { Command } from '../../../shared/commands';
import type { ChangeCommand } from '../../../shared/commands/change';
import type { CommandBody } from '../../engine';
import { Forwarder } from '../../engine/forwarder';
import { CUT_OFF_MS } from '../../engine/progress';
import { FREE_EPOCHS } from '../../log/epochs';
import type { Message } from '../../log/messages';
import { commandsIn, type Value } from '../../log/values';
import { ALPHA } from '../../paxos';
import { Tickets } from '../../tickets';
import { fakeEnrolment } from '../../tickets/fixtures';
import { addManager, claimToBeAhead, FORGED, listAttacks, showsData, toBatch } from '../attacks';
import type { Site } from '../site';
import { ABSENT, Attack, endAdditionWithoutLeader, KEYS, MEMBERS } from './adversary';
import { addKiosks, awaitConvergence, awaitResult, execute, openSite, restartOffline, sell, waitUntil } from './harness';

describe.each(['retired', 'stolen'] as const)('a kiosk that has missed the news meets a %s key', (key) => {
  const open = () => {
    const attack = new Attack(key, 'a kiosk that has missed the news');
    attack.kiosk.isExposed = true;
    attack.link();
    return attack;
  };
  const asThief = ({ self }: Attack, body: CommandBody): Command => ({
    ...body,
    requestId: FORGED,
    kiosk: self.node,
    clerk: 'operator',
    issued: 1,
    at: 0,
  });
  const falseEpoch = (attack: Attack) =>
    toBatch({ ...asThief(attack, { op: 'stolen', kiosks: [200] }), kiosk: 1, issued: attack.site.checker.length });

  it('keeps its data if he tells the truth, and takes nothing after the entry that bars him', () => {
    const attack = open();
    attack.givePages([...attack.listMissed(), toBatch(addManager(1))]);
    expect(attack.kiosk.tickets.clerks.size).toBe(0);
    attack.reunite();
    expect(attack.hasRejoined).toBe(false);
  });

  it.each<[string, (attack: Attack) => readonly Value[]]>([
    ['no-ops instead of the news', (attack) => attack.listMissed().map(() => ({ kind: 'no-op' }))],
    ['one false entry before the news', () => [toBatch(addManager(1))]],
    ['a longer log than the true one', () => Array.from({ length: 150 }, () => toBatch(addManager(1)))],
    ['an enrolment of his own', (attack) => [toBatch(asThief(attack, { op: 'enrol', ...fakeEnrolment(99, 'own', attack.self.node) }))]],
  ])('rejoins after %s, and passes nothing on', (_, forge) => {
    const attack = open();
    attack.givePages(forge(attack));
    attack.site.heal();
    for (let round = 0; round < 100 && attack.kiosk.isAlive; round += 1)
      attack.send({ t: 'forward', commands: [addManager(attack.self.node)], applied: 1 });
    attack.reunite();
    attack.site.run(3_000);
    expect([attack.hasRejoined, attack.listForgeries()]).toEqual([true, []]);
  });

  it('stays apart if he says that honest kiosks were stolen, and does not report them even after it is rejoined by hand', () => {
    const attack = open();
    const { site } = attack;
    attack.givePages([toBatch(asThief(attack, { op: 'stolen', kiosks: [3, 4] }))]);
    site.heal();
    site.run(5_000);
    expect(site.kiosk(1).engine!.peers.standing(ABSENT)).toBe('diverged');
    expect(site.kiosk(3).engine!.fences.isFenced).toBe(false);
    site.crash(ABSENT);
    site.wipe(ABSENT, true);
    site.start(ABSENT);
    site.run(5_000);
    sell(site, 3);
    expect(site.kiosk(1).tickets.roster.stolenKiosks).toEqual([KEYS.stolen]);
  });

  it('rejoins rather than report in a promise what he proposed for a later slot', () => {
    const attack = open();
    const slot = attack.site.checker.length + 3;
    const ballot = { round: 50, priority: 0, ...attack.self };
    attack.send({ t: 'accept', ballot, commitIndex: 1, entries: [{ slot, value: toBatch(addManager(1)) }] });
    attack.reunite();
    expect([attack.hasRejoined, attack.listForgeries()]).toEqual([true, []]);
  });

  it.each([2 ** 20, 2 ** 32, 2 ** 33, Number.MAX_SAFE_INTEGER])(
    'lets him depose nobody, and use up no rounds, with ballots up to %i',
    (max) => {
      const attack = open();
      const { site, self } = attack;
      const { ballot } = site.view(1);
      // He keeps it from catching up, by answering its heartbeats and offering a snapshot that he never sends.
      const situation = { self, members: [1], commitIndex: 1, round: 0, epochs: attack.kiosk.engine!.peers.epochs };
      const status = { ...listAttacks(situation).pong[0]!.status, claims: false, serves: false };
      site.onSent = (from, to, message) => {
        if (from === ABSENT && to === self.node && message.t === 'ping')
          site.runLater(1, () =>
            attack.kiosk.input({ type: 'message', from: self, message: { t: 'pong', heartbeatRound: message.heartbeatRound, status } }),
          );
      };
      site.run(500);
      attack.send({ t: 'log-page', entries: [], commitIndex: 1_000_000, base: 999_999, generation: 1, recovery: '' });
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
      expect(attack.hasRejoined).toBe(false);
    },
  );

  it('stops nobody with its state or its version while it is behind', () => {
    const { site, kiosk } = open();
    const leader = site.kiosk(site.leader()!);
    const { peers } = leader.engine!;
    const { epochs } = kiosk.engine!.peers;
    const situation = { self: kiosk.identity, members: [1], commitIndex: 1, round: 0, epochs };
    const status = { ...listAttacks(situation).pong[0]!.status!, promised: ZERO_BALLOT, commitIndex: 1, hash: { slot: 1, hash: 'false' } };
    leader.input({ type: 'connected', peer: { ...kiosk.member, supports: 1, observedVote: null }, epochs });
    expect(peers.standing(ABSENT)).toBe('behind');
    const pong = { t: 'pong', heartbeatRound: 1, status: { ...status, version: 1_000 } } as const;
    expect(peers.receive(kiosk.identity, pong)).toMatchObject({ status: { hash: undefined, version: 0 } });
  });

  it('refuses a snapshot that would stop it at every start', () => {
    const attack = open();
    const state = new Tickets(attack.kiosk.tickets.snapshot());
    state.apply(state.applied + 1, { kind: 'no-op' });
    Object.assign(state, { version: 1_000 });
    attack.giveSnapshot(state);
    expect(attack.received).toContainEqual(expect.objectContaining({ t: 'snapshot-request' }));
    expect(attack.kiosk.tickets.applied).toBe(state.applied - 1);
  });

  it('does not resend after a restart a request that he made in its name', () => {
    const attack = open();
    const { site, kiosk, self } = attack;
    const command = { ...asThief(attack, { op: 'change', change: { kind: 'add', kiosk: self.node } }), kiosk: ABSENT };
    const entries = [{ slot: kiosk.tickets.applied + 2, value: toBatch(command) }];
    attack.send({ t: 'accept', ballot: { round: 1, priority: 9, ...self }, commitIndex: 1, entries });
    site.run(100);
    site.crash(ABSENT);
    site.start(ABSENT);
    attack.reunite();
    expect(site.kiosk(site.leader()!).engine!.peers.standing(self.node)).toBe(key);
    expect(attack.listForgeries()).toEqual([]);
  });

  it.each<[string, (state: Tickets, attack: Attack) => unknown]>([
    ['and no more', () => undefined],
    ['and one of his own', (state, attack) => state.apply(state.applied + 1, falseEpoch(attack))],
    [
      'and one of his own, and denies that they bar him',
      (state, attack) => {
        state.epochs = state.epochs.map((epoch) => ({ ...epoch, barred: [] }));
        state.apply(state.applied + 1, falseEpoch(attack));
      },
    ],
  ])('refuses a snapshot that has him as a member, but shows the true epochs %s', (_, forge) => {
    const attack = open();
    const state = new Tickets(attack.site.kiosk(1).tickets.snapshot());
    Object.assign(state, { membership: attack.kiosk.tickets.memberships });
    Object.assign(state.roster, { current: { ...state.roster.state(), stolen: [] } });
    forge(state, attack);
    const { applied } = attack.kiosk.tickets;
    attack.giveSnapshot(state);
    expect(attack.received).toContainEqual(expect.objectContaining({ t: 'snapshot-request' }));
    expect(attack.kiosk.tickets.applied).toBe(applied);
  });

  describe.each([
    ['a member that was off', ABSENT, false],
    ['a member that has also lost its data', ABSENT, true],
    ['a spare kiosk from the site file', KEYS.listed, true],
  ] as const)('%s takes no false end of the true log, and passes none on', (_, victim, isEmpty) => {
    it.each(['pages', 'a snapshot', 'a snapshot from a key that he has signed and asked to add'] as const)('in %s', (means) => {
      const attack = new Attack(key, 'a kiosk that has missed the news');
      const { site } = attack;
      attack.victim = victim;
      const { kiosk } = attack;
      kiosk.isExposed = true;
      site.crash(victim);
      if (isEmpty) site.wipe(victim, victim === ABSENT);
      site.isolate(victim, true);
      site.start(victim);
      site.run(CUT_OFF_MS + 1_000);
      const { records } = site.kiosk(1).disk;
      const log = new Map(
        records.flatMap((record) => (record.t === 'accept' || record.t === 'learn' ? [[record.slot, record.value]] : [])),
      );
      const values = [...log.values(), toBatch(addManager(1)), falseEpoch(attack)];
      const state = new Tickets();
      for (const value of values) state.apply(state.applied + 1, value);
      const claimEpochs = () => {
        attack.link();
        attack.send({ t: 'epochs', ...claimToBeAhead(site.kiosk(1).engine!.peers.epochs), wantsResponse: false });
      };
      claimEpochs();
      if (means === 'pages') attack.givePages(values.slice(kiosk.tickets.applied));
      else {
        if (means !== 'a snapshot') {
          const request = asThief(attack, { op: 'change', change: { kind: 'add', kiosk: KEYS.vouched } }) as ChangeCommand;
          vi.spyOn(Forwarder.prototype, 'listAdditions').mockReturnValue([request]);
          attack.key = 'vouched';
          claimEpochs();
        }
        attack.giveSnapshot(state);
      }
      expect(kiosk.tickets.clerks.size).toBe(0);
      // In the morning, one member is switched on before the others.
      for (const other of [2, 3, 4]) site.crash(other);
      site.heal();
      site.run(5_000);
      for (const other of [2, 3, 4]) site.start(other);
      sell(site, 1);
      waitUntil(site, () => kiosk.tickets.hash === site.kiosk(1).tickets.hash);
      expect([attack.listForgeries(), site.kiosk(1).tickets.clerks.size]).toEqual([[], 0]);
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
  execute(site, 1, { op: 'change', change: { kind: 'remove', kiosk: 3 } });
  for (const kiosk of [1, 3, 4]) site.crash(kiosk);
  site.start(2);
  const victim = site.kiosk(2);
  victim.isExposed = true;
  const thief = site.kiosk(3).identity;
  const say = (message: Message) => site.runLater(1, () => victim.input({ type: 'message', from: thief, message }));
  const { commitIndex } = site.view(2);
  const situation = { self: thief, members: [1], commitIndex, round: 50, epochs: victim.engine!.peers.epochs };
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
  victim.input({ type: 'connected', peer: { ...site.kiosk(3).member, supports: 1, observedVote: null }, epochs: situation.epochs });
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

it.each([1_000, 20])('a spare kiosk joins under a leader that was once retired, with a snapshot every %i slots', (snapshotEvery) => {
  const site = openSite(1, { kiosks: 4, snapshotEvery, keep: 5 });
  site.crash(4);
  site.wipe(4);
  execute(site, 1, { op: 'change', change: { kind: 'remove', kiosk: 3 } });
  waitUntil(site, () => site.kiosk(1).keyring.isRetired(3));
  addKiosks(site, 1, [3]);
  execute(site, 1, { op: 'change', change: { kind: 'leader', kiosk: 3 } });
  waitUntil(site, () => site.leader() === 3);
  site.start(4);
  addKiosks(site, 3, [4]);
  sell(site, 4);
  expect(site.kiosk(4).engine!.peers.standing(3)).toBe('member');
});

it('a spare kiosk joins a site whose members have all been retired once, by reading their archives', () => {
  const site = openSite(1, { kiosks: 4, snapshotEvery: 20, keep: 5 });
  site.crash(4);
  site.wipe(4);
  for (const kiosk of [3, 2, 1]) {
    const other = (kiosk % 3) + 1;
    execute(site, other, { op: 'change', change: { kind: 'remove', kiosk } });
    waitUntil(site, () => site.kiosk(other).keyring.isRetired(kiosk));
    addKiosks(site, other, [kiosk]);
  }
  site.start(4);
  addKiosks(site, 1, [4]);
  sell(site, 4);
});

it('an emptied kiosk goes by its keyring, even if the thief poses as the leader of a kiosk that has missed the news', () => {
  const attack = new Attack('retired', 'a kiosk that has missed the news');
  const { site, kiosk, self } = attack;
  const emptied = site.kiosk(4);
  kiosk.isExposed = true;
  for (const other of [1, 2, 3, 4]) site.crash(other);
  site.wipe(4, true);
  site.heal();
  site.start(4);
  const { epochs } = kiosk.engine!.peers;
  const situation = { self, members: MEMBERS, commitIndex: site.view(ABSENT).commitIndex, round: 50, epochs };
  const { status } = listAttacks(situation).pong[0]!;
  site.onSent = (from, to, message) => {
    if (from === ABSENT && to === self.node && message.t === 'ping')
      site.runLater(1, () => kiosk.input({ type: 'message', from: self, message: { ...message, t: 'pong', status } }));
  };
  kiosk.input({ type: 'connected', peer: { ...kiosk.member, ...self, supports: 1, observedVote: null }, epochs });
  waitUntil(site, () => emptied.engine!.canPropose);
  expect(emptied.engine!.peers.standing(self.node)).toBe('retired');
});

it('a kiosk remembers a retirement over a power cut, even if that was the last thing that the site did', () => {
  const site = openSite(1);
  execute(site, 1, { op: 'change', change: { kind: 'remove', kiosk: 3 } });
  site.run(2_000);
  for (const kiosk of [1, 2, 3]) site.crash(kiosk);
  site.start(2);
  site.run(500);
  expect(site.kiosk(2).engine!.peers.standing(3)).toBe('retired');
});

describe.each([3, 6])('a kiosk goes by its keyring if a power cut has taken `change remove %i` from its log', (kiosk) => {
  it.each([1, 2].flatMap((at) => [0, 30, 300].map((diskMs) => [at, diskMs] as const)))(
    'at kiosk %i, whose journal takes %i ms',
    (at, diskMs) => {
      const site = openSite(1, { initialMembers: 5, kiosks: 6 });
      site.crash(6);
      awaitResult(site, site.enrol(1, 6));
      site.run(1_000);
      site.slowDisk(at, diskMs);
      execute(site, at, { op: 'change', change: { kind: 'remove', kiosk } });
      restartOffline(site, at);
      expect(site.kiosk(at).engine!.peers.standing(kiosk)).toBe('retired');
    },
  );
});

it('a member that uses up the epochs leaves a site that can still bar kiosks, and sells on', () => {
  const site = openSite(1, { initialMembers: 4, kiosks: 5 });
  awaitResult(site, site.enrol(1, 5));
  awaitConvergence(site);
  // Pretend that the site has had these epochs, and that the kiosks have told each other.
  const epochs = new Array(FREE_EPOCHS).fill(site.kiosk(1).tickets.epochs.at(-1));
  for (const kiosk of site.kiosks.values()) {
    const { applied } = kiosk.tickets;
    for (const { identity: from } of site.kiosks.values())
      kiosk.engine!.peers.receive(from, { t: 'epochs', applied, epochs, wantsResponse: false });
    kiosk.tickets.epochs = epochs;
  }
  const refusal = { ok: false, said: { code: 'too_many_changes' } };
  execute(site, 1, { op: 'stolen', kiosks: [4] });
  waitUntil(site, () => !site.view(1).members.some(({ node }) => node === 4) && site.view(1).areMembersEffective);
  execute(site, 1, { op: 'change', change: { kind: 'remove', kiosk: 3 } });
  const { length } = site.kiosk(1).tickets.epochs;
  const changes = [
    { kind: 'remove', kiosk: 3 },
    { kind: 'add', kiosk: 3 },
    { kind: 'address', kiosk: 2, host: 'elsewhere', port: 1 },
  ] as const;
  for (const change of changes) expect(awaitResult(site, site.submit(1, { op: 'change', change }))).toMatchObject(refusal);
  sell(site, 1);
  expect(site.kiosk(1).tickets.epochs).toHaveLength(length);
});

describe('a retired key reads nothing', () => {
  const askForLog = (attack: Attack) => {
    const { self, kiosk } = attack;
    const attacks = listAttacks({ self, members: [1], commitIndex: 2, round: 0, epochs: kiosk.engine!.peers.epochs });
    for (const message of [...attacks['log-request'], ...attacks['archive-request']]) attack.send(message);
    return attack.received.filter(showsData);
  };

  it.each<[string, (attack: Attack) => void]>([
    ['the minute is over', ({ site }) => site.run(60_000)],
    ['the kiosk has a leader again', (attack) => attack.reunite()],
  ])('over the link that a refused add_kiosk has given it, once %s', (_, wait) => {
    const attack = new Attack('retired', 'a kiosk that refuses to add him');
    attack.link();
    attack.site.run(2_000);
    expect(attack.kiosk.engine!.peers.standing(KEYS.retired)).toBe('vouched');
    wait(attack);
    expect(askForLog(attack)).toEqual([]);
  });

  it.each(['refused', 'in flight'])('at a kiosk that is cut off later, if an add_kiosk that was %s has been withdrawn', (state) => {
    const attack = new Attack('retired', 'a follower');
    const { site, victim, kiosk } = attack;
    site.isolate(victim, state === 'refused');
    if (state === 'refused') site.run(1_000);
    const addition = site.changeMembership(victim, 'add', KEYS.retired);
    addition.retries = false;
    site.run(2_000);
    expect(addition.failure === 'no_majority').toBe(state === 'refused');
    site.heal();
    execute(site, victim, { op: 'change', change: { kind: 'remove', kiosk: KEYS.retired } });
    site.isolate(victim, true);
    site.run(CUT_OFF_MS + 1_000);
    attack.link();
    expect(kiosk.engine!.peers.standing(KEYS.retired)).toBe('retired');
  });

  it('while a request to readmit it is in flight, unlike one to add it', () => {
    const readsAfter = (kind: 'readmit' | 'add') => {
      const attack = new Attack('retired', 'a follower');
      attack.site.isolate(attack.victim, true);
      attack.site.changeMembership(attack.victim, kind, KEYS.retired);
      attack.site.run(50);
      attack.link();
      return askForLog(attack).length > 0;
    };
    expect([readsAfter('readmit'), readsAfter('add')]).toEqual([false, true]);
  });
});

describe.each([
  ['the leader', 1],
  ['a follower', 2],
])('a request to add a retired kiosk that was made at %s', (_, asker) => {
  const THIEF = 6;
  const change = (site: Site, kiosk: number, kind: 'add' | 'remove' | 'leader', target = THIEF) =>
    execute(site, kiosk, { op: 'change', change: { kind, kiosk: target } });
  const open = () => {
    const site = openSite(1, { initialMembers: 6, kiosks: 6, snapshotEvery: 20 });
    change(site, 1, 'leader', 1);
    change(site, 1, 'remove');
    site.crash(THIEF);
    site.run(500);
    const request = site.changeMembership(asker, 'add', THIEF);
    request.retries = false;
    site.run(500);
    expect(site.kiosk(asker).engine!.peers.standing(THIEF)).toBe('invited');
    return { site, request };
  };

  it.each<[string, (site: Site) => unknown]>([
    ['nothing else', () => undefined],
    ['a second request', (site) => site.changeMembership(3, 'add', THIEF)],
    [
      'a second request that has succeeded',
      (site) => {
        site.start(THIEF);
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
    for (const kiosk of [asker, THIEF]) site.start(kiosk);
    site.run(10_000);
    for (const kiosk of [1, 2, 3, 4, 5]) expect(site.kiosk(kiosk).engine!.peers.standing(THIEF)).toBe('retired');
    expect(site.view(asker).pending).toEqual([]);
    change(site, asker, 'add');
  });

  it('does not leave him a member after a change remove that has succeeded, whenever he comes', () => {
    for (let delayMs = 0; delayMs < 400; delayMs += 25) {
      const { site } = open();
      site.start(THIEF);
      site.run(delayMs);
      const removal = site.changeMembership(1, 'remove', THIEF);
      site.run(3_000);
      expect(site.view(1).members.length, `${delayMs} ms`).toBe(removal.result!.ok ? 5 : 6);
    }
  });

  it('opens nothing once it is cancelled, even if no leader can be told', () => {
    const { site, request } = open();
    site.isolate(asker, true);
    site.run(2_000);
    site.submit(asker, { op: 'cancel', target: request.command.requestId });
    site.run(100);
    expect(site.kiosk(asker).engine!.peers.standing(THIEF)).toBe('retired');
    site.crash(asker);
    site.start(asker);
    expect(site.kiosk(asker).engine!.peers.standing(THIEF)).toBe('retired');
  });
});

it.each(['change', 'cancel', 'stolen'] as const)(
  'an addition that a cut-off leader holds behind its sales ends for good with %s',
  endAdditionWithoutLeader,
);

it.each<CommandBody>([
  { op: 'stolen', kiosks: [3] },
  { op: 'change', change: { kind: 'remove', kiosk: 3 } },
])('the leader forgets a request that a kiosk has left with it in a false name, once $op bars that kiosk', (barring) => {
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
    issued: leader.tickets.applied,
    at: 0,
  };
  leader.input({ type: 'message', from: site.kiosk(3).identity, message: { t: 'forward', commands: [command], applied: 1, origin: 2 } });
  site.run(100);
  expect(leader.engine!.peers.standing(4)).toBe('invited');
  execute(site, 1, barring);
  site.run(500);
  expect(leader.engine!.peers.standing(4)).toBe('retired');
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
  leader.keyring.reportStolen(3);
  site.run(500);
  expect([leader.tickets.venueSettings!.place, leader.tickets.clerks.size]).toEqual(['Mine', 0]);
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
  leader.keyring.levels.set(4, 'vouched');
  const blamed: number[] = [];
  site.onAlarm = (_, kiosk) => blamed.push(kiosk);
  const forward = (name: number) =>
    leader.input({ type: 'message', from: relay.identity, message: { t: 'forward', commands: [addManager(name)], applied: 1, origin: 4 } });
  forward(4);
  expect(blamed).toEqual([]);
  forward(relay.id);
  site.run(500);
  expect([blamed, leader.tickets.clerks.size]).toEqual([[relay.id], 0]);
});

describe('a kiosk that has missed a retirement refuses a snapshot', () => {
  function meetThief(initialMembers: number, isAddedAgain = false) {
    const site = openSite(1, { initialMembers, kiosks: 5, snapshotEvery: 1_000 });
    sell(site, 2);
    site.crash(2);
    if (initialMembers === 3) addKiosks(site, 1, [4]);
    execute(site, 1, { op: 'change', change: { kind: 'remove', kiosk: 3 } });
    site.run(500);
    if (isAddedAgain) addKiosks(site, 1, [3]);
    const truth = site.kiosk(1).tickets.snapshot();
    for (const kiosk of [1, 3, 4, 5]) site.crash(kiosk);
    site.start(2);
    const victim = site.kiosk(2);
    victim.isExposed = true;
    const thief = site.kiosk(3).identity;
    victim.input({
      type: 'connected',
      peer: { ...victim.member, ...thief, supports: 1, observedVote: null },
      epochs: victim.engine!.peers.epochs,
    });
    return { site, victim, engine: victim.engine!, truth };
  }

  it('that bars its sender, even if he has asked to be added again', () => {
    const { engine, truth } = meetThief(3);
    const request = {
      op: 'change',
      change: { kind: 'add', kiosk: 3 },
      requestId: FORGED,
      kiosk: 3,
      clerk: 'operator',
      issued: 1,
      at: 0,
    } as const;
    vi.spyOn(Forwarder.prototype, 'listAdditions').mockReturnValue([request]);
    expect([3, 1].map((sender) => engine.peers.acceptsSnapshot(new Tickets(truth), sender))).toEqual([false, true]);
  });

  it('that has its sender as added again, until a kiosk that was never retired has the same epochs', () => {
    const { site, victim, engine, truth } = meetThief(3, true);
    const state = new Tickets(truth);
    const acceptsAfter = (node: number, epochs: Tickets['epochs']) => {
      const peer = { ...victim.member, ...site.kiosk(node).identity, supports: 1, observedVote: null };
      victim.input({ type: 'connected', peer, epochs: { applied: epochs.at(-1)!.slot, epochs } });
      return engine.peers.acceptsSnapshot(state, 3);
    };
    const { epochs } = state;
    expect([acceptsAfter(3, epochs), acceptsAfter(1, epochs.slice(0, -1)), acceptsAfter(1, epochs)]).toEqual([false, false, true]);
  });

  it('that has another kiosk without another epoch, even if the site has had no epoch yet', () => {
    const { victim, engine } = meetThief(5);
    const state = new Tickets(victim.tickets.snapshot());
    expect([state.epochs, engine.peers.acceptsSnapshot(state, 3)]).toEqual([[], true]);
    const body = { op: 'enrol', ...fakeEnrolment(99, 'own', 3) } as const;
    state.apply(state.applied + 1, toBatch({ ...body, requestId: FORGED, kiosk: 3, clerk: 'operator', issued: state.applied, at: 0 }));
    expect(state.roster.get(99)).toBeDefined();
    state.epochs = [];
    expect(engine.peers.acceptsSnapshot(state, 3)).toBe(false);
  });
});
