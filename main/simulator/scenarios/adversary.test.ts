import { describe, expect, it, onTestFinished } from 'vitest';
import type { Command } from '../../../shared/commands';
import { type CommandBody, RIGHTS, STANDINGS, type Statement } from '../../engine';
import type { Message } from '../../log/messages';
import { commandsIn, type Value } from '../../log/values';
import { toSnapshotPage } from '../../paxos/snapshots';
import { Tickets } from '../../tickets';
import { fakeEnrolment } from '../../tickets/fixtures';
import { addManager, claimToBeAhead, FORGED, listAttacks, showsData, toBatch } from '../attacks';
import { Random } from '../random';
import { addKiosks, awaitResult, execute, openSite, sell, waitUntil } from './harness';

/** The kiosk whose key the attacker holds. All of these machines are off. */
const KEYS = { retired: 6, stolen: 7, listed: 8, joining: 9, vouched: 10, lost: 11, unknown: 12 } as const;
type Key = keyof typeof KEYS;
const TARGETS = ['the leader', 'a follower', 'a kiosk without a leader', 'a kiosk that has missed the news'] as const;
type Target = (typeof TARGETS)[number];
const MEMBERS = [1, 2, 3, 4, 5];
/** This kiosk is off while one kiosk is retired and another is stolen. */
const ABSENT = 5;

/** A site of five that has had seven members, and an attacker who talks to one of its kiosks. */
class Attack {
  readonly site;
  readonly victim: number;
  /** The true log, by slot. */
  readonly log = new Map<number, Value>();
  /** What the attacker was sent. */
  readonly received: Message[] = [];

  constructor(
    readonly key: Key,
    readonly target: Target,
  ) {
    const site = openSite(1, { initialMembers: 7, kiosks: 9, keep: 5, snapshotEvery: 1_000 });
    this.site = site;
    site.onApplied = (kiosk, { slot, value }) => site.kiosk(kiosk).isExposed || this.log.set(slot, value);
    site.onSent = (_, to, message) => to === KEYS[key] && this.received.push(message);
    for (const kiosk of [KEYS.listed, KEYS.joining]) site.crash(kiosk);
    for (const { keyring } of site.kiosks.values())
      for (const level of ['vouched', 'lost', 'unknown'] as const) keyring.levels.set(KEYS[level], level);
    waitUntil(site, () => site.kiosk(ABSENT).tickets.reserves.open.length === 7);
    for (const kiosk of [ABSENT, KEYS.retired, KEYS.stolen]) site.crash(kiosk);
    const without = site.kiosk(1).tickets.reserves.open.flatMap(({ id, kiosk }) => (kiosk === KEYS.retired ? [id] : []));
    execute(site, 1, { op: 'stolen', kiosks: [KEYS.stolen] });
    waitUntil(site, () => site.view(1).members.length === 6 && site.view(1).areMembersEffective);
    execute(site, 1, { op: 'change', change: { kind: 'remove', kiosk: KEYS.retired }, without });
    awaitResult(site, site.enrol(1, KEYS.joining));
    sell(site, 1);
    site.run(500);
    const leader = site.leader()!;
    this.victim = target === 'the leader' ? leader : target === 'a kiosk that has missed the news' ? ABSENT : leader === 4 ? 3 : 4;
    if (this.isCutOff) site.isolate(this.victim, true);
    if (this.victim === ABSENT) site.start(ABSENT);
    site.run(2_000);
    this.received.length = 0;
  }

  get isCutOff(): boolean {
    return this.target === 'a kiosk without a leader' || this.target === 'a kiosk that has missed the news';
  }

  get self() {
    return { kiosk: KEYS[this.key], incarnation: `incarnation${KEYS[this.key]}` };
  }

  get kiosk() {
    return this.site.kiosk(this.victim);
  }

  /** Links with the victim, even if its mesh would refuse. The attacker may claim votes that the victim has lost. */
  link({ claimsVotes = false } = {}): void {
    const { kiosk, self } = this;
    const observedVote = claimsVotes ? { ...kiosk.identity, ballot: { round: 99, priority: 0, ...self }, slot: 99_999 } : null;
    const peer = { ...kiosk.member, ...self, supports: kiosk.supports, observedVote };
    kiosk.input({ type: 'connected', peer, epochs: claimToBeAhead(kiosk.engine!.peers.epochs) });
  }

  send(message: Message): void {
    this.kiosk.input({ type: 'message', from: this.self, message });
    this.site.run(10);
  }

  /** Gives the victim these values as its next slots, for as long as it takes them. */
  givePages(values: readonly Value[]): void {
    const first = this.kiosk.tickets.applied + 1;
    const entries = values.map((value, index) => ({ slot: first + index, ballot: { round: 1, priority: 0, ...this.self }, value }));
    for (const _ of values) this.send({ t: 'log-page', entries, chosen: entries.at(-1)!.slot, generation: 1, recovery: '' });
  }

  /** Returns the true entries that the victim has missed. */
  listMissed(): Value[] {
    return [...this.log].filter(([slot]) => slot > this.kiosk.tickets.applied).map(([, value]) => value);
  }

  /** Says everything, in an order that depends on the seed. */
  sayEverything(seed: number, statements: readonly Statement[]): void {
    const random = new Random(seed);
    const order = statements.map((statement) => ({ statement, rank: random.next() })).sort((a, b) => a.rank - b.rank);
    this.link();
    for (const { statement } of order) {
      if (!this.kiosk.isAlive) return;
      const { commitIndex, ballot } = this.site.view(this.victim);
      const attacks = listAttacks({
        self: this.self,
        members: MEMBERS,
        commitIndex,
        round: ballot.round,
        epochs: claimToBeAhead(this.kiosk.engine!.peers.epochs),
      });
      if (statement in attacks) for (const message of attacks[statement as Message['t']]) this.send(message);
      else if (statement === 'remembered-votes') this.link({ claimsVotes: true });
      else if (statement === 'log-status') {
        const status = { generation: 2, recovery: '9.9:x', openMs: 1e6, soldMs: 0, recoveries: [{ incarnation: 'incarnation1', ms: 0 }] };
        this.kiosk.input({ type: 'handshake', from: this.self, status, linked: false });
      }
    }
  }

  /** Lets the victim meet the others, and restarts it whenever it stops. Checks that it ends up with the true log, and sells. */
  reunite(): void {
    const { site, victim, kiosk } = this;
    site.heal();
    sell(site, site.leader() === victim || victim !== 1 ? 1 : 2);
    const hasTrueLog = () => kiosk.isAlive && kiosk.tickets.hash === site.kiosk(victim === 1 ? 2 : 1).tickets.hash;
    waitUntil(
      site,
      () => {
        if (kiosk.stopped === 'it was deceived') site.wipe(victim, true);
        site.start(victim);
        return hasTrueLog() && kiosk.engine!.canPropose;
      },
      30_000,
      'the victim has not rejoined',
    );
    sell(site, victim);
  }

  get hasRejoined(): boolean {
    return this.kiosk.member.incarnation !== `incarnation${this.victim}`;
  }

  /** The kiosks in whose names the attacker's commands have entered the true log. */
  listForgeries(): readonly number[] {
    const commands: readonly Command[] = [...this.log.values()].flatMap((value) => commandsIn(value));
    return [...new Set(commands.filter(({ requestId }) => requestId.startsWith(FORGED)).map(({ kiosk }) => kiosk))];
  }
}

/** The rule, as docs/security.md states it. It does not consult `RIGHTS`. */
function checkRule(attack: Attack, seed: number, statements = Object.keys(RIGHTS) as readonly Statement[]): void {
  const { site, victim, key, target } = attack;
  const isLearner = key === 'listed' || key === 'joining';
  const passesForMember = victim === ABSENT && (key === 'retired' || key === 'stolen');
  // A kiosk that is cut off must take pages from kiosks that may have joined meanwhile.
  const mayDeceive = passesForMember || (attack.isCutOff && (isLearner || key === 'vouched'));
  const { ballot, leader } = site.view(victim);
  if (!passesForMember) {
    attack.sayEverything(seed, mayDeceive ? statements.filter((statement) => statement !== 'log-page') : statements);
    expect(site.view(victim)).toMatchObject({ ballot, leader });
    const startedAt = site.now;
    sell(site, victim);
    expect(site.now - startedAt).toBeLessThan(200);
    // He must not keep the others from electing a leader either.
    if (target === 'a follower') {
      site.crash(leader!);
      waitUntil(site, () => site.leader() !== null, 1_000);
      site.start(leader!);
    }
  }
  attack.kiosk.isExposed = mayDeceive;
  if (mayDeceive) attack.sayEverything(seed, statements);
  if (!isLearner && !passesForMember) expect(attack.received.filter(showsData)).toEqual([]);
  // A false page after the last epoch is found only once the true log has that slot. Until then the others would take it, as the docs say.
  if (mayDeceive) expect(awaitResult(site, site.move(1, 1, 7_499))).toMatchObject({ ok: true });
  attack.reunite();
  expect(attack.listForgeries().filter((kiosk) => !isLearner || kiosk !== KEYS[key])).toEqual([]);
  if (!mayDeceive) expect(attack.hasRejoined).toBe(false);
  attack.received.length = 0;
  sell(site, victim);
  if (!isLearner) expect(attack.received.filter(showsData)).toEqual([]);
}

describe.each(TARGETS)('at %s', (target) => {
  it.each(Object.keys(KEYS) as Key[])('the %s key says everything, and gets only what its standing allows', (key) => {
    const seed = Number(process.env.SEED ?? Math.floor(Math.random() * 1e6));
    console.log(`SEED=${seed}`);
    checkRule(new Attack(key, target), seed);
  });
});

describe('a broken row of the table is caught:', () => {
  it.each<[readonly Statement[], Key, Target]>([
    [['accept'], 'listed', 'a follower'],
    [['prepare'], 'joining', 'the leader'],
    [['log-page'], 'listed', 'the leader'],
    [['ping', 'forward'], 'retired', 'the leader'],
    [['ping', 'log-request', 'log-page'], 'vouched', 'a follower'],
    [['ping', 'accepted'], 'stolen', 'a follower'],
    [['remembered-votes'], 'vouched', 'a kiosk without a leader'],
    [['log-status'], 'retired', 'a kiosk without a leader'],
  ])('%j from a %s key at %s', (statements, key, target) => {
    checkRule(new Attack(key, target), 1, statements);
    const attack = new Attack(key, target);
    const rows = { ...RIGHTS };
    onTestFinished(() => void Object.assign(RIGHTS, rows));
    for (const statement of statements) Object.assign(RIGHTS, { [statement]: { from: STANDINGS, to: STANDINGS } });
    expect(() => checkRule(attack, 1, statements)).toThrow();
  });
});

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
    kiosk: self.kiosk,
    clerk: 'operator',
    issued: 1,
    at: 0,
  });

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
    ['an enrolment of his own', (attack) => [toBatch(asThief(attack, { op: 'enrol', ...fakeEnrolment(99, 'own', attack.self.kiosk) }))]],
  ])('rejoins after %s, and passes nothing on', (_, forge) => {
    const attack = open();
    attack.givePages(forge(attack));
    attack.site.heal();
    for (let round = 0; round < 100 && attack.kiosk.isAlive; round += 1)
      attack.send({ t: 'forward', commands: [addManager(attack.self.kiosk)], applied: 1 });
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
    attack.send({ t: 'accept', ballot, chosen: 1, entries: [{ slot, value: toBatch(addManager(1)) }] });
    attack.reunite();
    expect([attack.hasRejoined, attack.listForgeries()]).toEqual([true, []]);
  });

  it('rejoins rather than spread a ballot that uses up the rounds', () => {
    const attack = open();
    const ballot = { round: Number.MAX_SAFE_INTEGER, priority: 0, ...attack.self };
    attack.send({ t: 'accept', ballot, chosen: 1, entries: [{ slot: attack.kiosk.tickets.applied + 1, value: { kind: 'no-op' } }] });
    attack.reunite();
    expect([attack.hasRejoined, attack.site.view(1).ballot.round < 100]).toEqual([true, true]);
  });

  it('does not resend after a restart a request that he made in its name', () => {
    const attack = open();
    const { site, kiosk, self } = attack;
    const command = { ...asThief(attack, { op: 'change', change: { kind: 'add', kiosk: self.kiosk } }), kiosk: ABSENT };
    const entries = [{ slot: kiosk.tickets.applied + 2, value: toBatch(command) }];
    attack.send({ t: 'accept', ballot: { round: 1, priority: 9, ...self }, chosen: 1, entries });
    site.run(100);
    site.crash(ABSENT);
    site.start(ABSENT);
    attack.reunite();
    expect(site.kiosk(site.leader()!).engine!.peers.standing(self.kiosk)).toBe(key);
    expect(attack.listForgeries()).toEqual([]);
  });

  it('refuses his snapshot if it bars him, because he could have added anything', () => {
    const attack = open();
    const state = new Tickets(attack.site.kiosk(1).tickets.snapshot());
    state.apply(state.applied + 1, toBatch(addManager(1)));
    const snapshot = state.snapshot();
    attack.send({ t: 'log-page', entries: [], chosen: snapshot.slot, base: snapshot.slot, generation: 1, recovery: '' });
    expect(attack.received.at(-1)).toMatchObject({ t: 'snapshot-request' });
    for (const [part, { bytes }] of snapshot.parts.entries()) attack.send(toSnapshotPage(snapshot, part, 0, bytes.length) as Message);
    attack.site.run(200);
    expect(attack.kiosk.tickets.clerks.size).toBe(0);
  });
});

it('a kiosk that the thief has elected does not propose what he promised, once it has the news', () => {
  const site = openSite(1, { kiosks: 4, snapshotEvery: 1_000 });
  const forged: number[] = [];
  site.onApplied = (_, { slot, value }) => commandsIn(value).some(({ requestId }) => requestId.startsWith(FORGED)) && forged.push(slot);
  site.crash(2);
  addKiosks(site, 1, [4]);
  execute(site, 1, { op: 'change', change: { kind: 'remove', kiosk: 3 } });
  for (const kiosk of [1, 3, 4]) site.crash(kiosk);
  site.start(2);
  const victim = site.kiosk(2);
  const thief = site.kiosk(3).identity;
  const say = (message: Message) => site.runLater(1, () => victim.input({ type: 'message', from: thief, message }));
  const { commitIndex } = site.view(2);
  const situation = { self: thief, members: [1], commitIndex, round: 50, epochs: victim.engine!.peers.epochs };
  const { status } = listAttacks(situation).pong[0]!;
  site.onSent = (from, to, message) => {
    if (from !== 2 || to !== 3) return;
    if (message.t === 'ping')
      say({ t: 'pong', round: message.round, status: { ...status, claims: false, content: false, connected: false } });
    if (message.t !== 'prepare') return;
    const entries = [{ slot: site.checker.length + 2, ballot: status.promised, value: toBatch(addManager(1)) }];
    say({ t: 'promise', ballot: message.ballot, from: message.from, chosen: commitIndex, entries });
  };
  victim.input({ type: 'connected', peer: { ...site.kiosk(3).member, supports: 1, observedVote: null }, epochs: situation.epochs });
  waitUntil(site, () => site.view(2).role === 'leader');
  for (const kiosk of [1, 4]) site.start(kiosk);
  for (const kiosk of [2, 1, 4]) sell(site, kiosk);
  expect(forged).toEqual([]);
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
