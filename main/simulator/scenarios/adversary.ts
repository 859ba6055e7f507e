import { expect } from 'vitest';
import type { Command } from '../../../shared/commands';
import { type CommandBody, RIGHTS, type Statement } from '../../engine';
import { NO_MAJORITY_MS } from '../../engine/pendingRequests';
import { CUT_OFF_MS } from '../../engine/progress';
import type { Message } from '../../log/messages';
import { commandsIn, type Value } from '../../log/values';
import { ALPHA } from '../../paxos';
import { toSnapshotPage } from '../../paxos/snapshots';
import type { Tickets } from '../../tickets';
import { claimToBeAhead, FORGED, listAttacks, showsData } from '../attacks';
import { Random } from '../random';
import { awaitResult, execute, openSite, sell, waitUntil } from './harness';

/** The kiosk whose key the attacker holds. All of these machines are off. */
export const KEYS = { retired: 6, stolen: 7, listed: 8, joining: 9, vouched: 10, lost: 11, unknown: 12 } as const;
export type Key = keyof typeof KEYS;
export const TARGETS = [
  'the leader',
  'a follower',
  'a kiosk without a leader',
  'a kiosk that refuses to add him',
  'a kiosk that has missed the news',
] as const;
export type Target = (typeof TARGETS)[number];
export const MEMBERS = [1, 2, 3, 4, 5];
/** This kiosk is off while one kiosk is retired and another is stolen. */
export const ABSENT = 5;

/** A site of five that has had seven members, and an attacker who talks to one of its kiosks. */
export class Attack {
  readonly site;
  victim: number;
  /** The true log, by slot. */
  readonly log = new Map<number, Value>();
  /** What the attacker was sent. */
  readonly received: Message[] = [];

  constructor(
    public key: Key,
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
    site.run(CUT_OFF_MS + 1_000);
    const { peers } = this.kiosk.engine!;
    expect(peers.believes(KEYS.vouched, 'hello', claimToBeAhead(peers.epochs)), 'the victim is cut off').toBe(this.isCutOff);
    this.received.length = 0;
    // He attacks while the request waits for a majority, and after it has been refused.
    if (target === 'a kiosk that refuses to add him') site.changeMembership(this.victim, 'add', KEYS[key]).retries = false;
  }

  get isCutOff(): boolean {
    return this.target !== 'the leader' && this.target !== 'a follower';
  }

  get self() {
    return { node: KEYS[this.key], incarnation: `incarnation${KEYS[this.key]}` };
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
    if (message.t === 'archive-request') this.site.serveArchive(this.kiosk, this.self.node, message.fromSlot);
    else this.kiosk.input({ type: 'message', from: this.self, message });
    this.site.run(10);
  }

  /** Gives the victim these values as its next slots, for as long as it takes them. */
  givePages(values: readonly Value[]): void {
    const first = this.kiosk.tickets.applied + 1;
    const entries = values.map((value, index) => ({ slot: first + index, ballot: { round: 1, priority: 0, ...this.self }, value }));
    for (const _ of values) this.send({ t: 'log-page', entries, commitIndex: entries.at(-1)!.slot, generation: 1, recovery: '' });
  }

  /** Offers the victim a snapshot of this state, and sends all its parts. */
  giveSnapshot(state: Tickets): void {
    const snapshot = state.snapshot();
    this.send({ t: 'log-page', entries: [], commitIndex: snapshot.slot, base: snapshot.slot, generation: 1, recovery: '' });
    for (const [part, { bytes }] of snapshot.parts.entries()) this.send(toSnapshotPage(snapshot, part, 0, bytes.length) as Message);
    this.site.run(200);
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
      else if (statement === 'log-status')
        this.kiosk.input({ type: 'log-status', kiosk: this.self.node, status: { log: 'badbadbadbadbad0', hasLeader: true } });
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
    // It may lead now, and so be the first to apply the sale. The checker must see that.
    kiosk.isExposed = false;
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
export function checkRule(attack: Attack, seed: number, statements = Object.keys(RIGHTS) as readonly Statement[]): void {
  const { site, victim, key, target } = attack;
  const isLearner = key === 'listed' || key === 'joining';
  const passesForMember = victim === ABSENT && (key === 'retired' || key === 'stolen');
  // A kiosk that is cut off must take pages from kiosks that may have joined meanwhile.
  const mayHaveJoined = isLearner || key === 'vouched' || (key === 'retired' && target === 'a kiosk that refuses to add him');
  const mayDeceive = passesForMember || (attack.isCutOff && mayHaveJoined);
  const { ballot, leader } = site.view(victim);
  if (!passesForMember) {
    // A known or left-behind key may stop the sales by reporting another log.
    const isAllowed = (statement: Statement) =>
      (mayDeceive && statement === 'log-page') || ((isLearner || key === 'lost') && statement === 'log-status');
    attack.sayEverything(
      seed,
      statements.filter((statement) => !isAllowed(statement)),
    );
    expect(site.view(victim)).toMatchObject({ ballot, leader });
    site.run(NO_MAJORITY_MS);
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
  // A kiosk that is told of another log sells nothing for a while, so it can't be deceived into selling.
  if (mayDeceive)
    attack.sayEverything(
      seed,
      statements.filter((statement) => statement !== 'log-status'),
    );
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

/** A leader is cut off while it could add a retired kiosk. The others end that request with `op`, and then the old leader returns. */
export function endAdditionWithoutLeader(op: 'change' | 'cancel' | 'stolen'): void {
  const site = openSite(1, { initialMembers: 4, kiosks: 4, snapshotEvery: 1_000 });
  execute(site, 1, { op: 'change', change: { kind: 'leader', kiosk: 1 } });
  execute(site, 1, { op: 'change', change: { kind: 'remove', kiosk: 4 } });
  site.crash(4);
  site.run(500);
  const leader = site.kiosk(1);
  const addition = site.changeMembership(1, 'add', 4);
  addition.retries = false;
  site.run(500);
  site.isolate(1, true);
  for (let sale = 0; sale < 8; sale += 1) {
    site.buy(1).retries = false;
    site.run(1);
  }
  // The thief claims to have caught up.
  const { member, identity } = site.kiosk(4);
  const { epochs } = leader.engine!.peers;
  const situation = { self: identity, members: [1], commitIndex: epochs.applied, round: 0, epochs };
  const { status } = listAttacks(situation).pong[0]!;
  site.onSent = (from, to, message) => {
    if (from === 1 && to === 4 && message.t === 'ping')
      site.runLater(1, () => leader.input({ type: 'message', from: identity, message: { ...message, t: 'pong', status } }));
  };
  leader.input({ type: 'connected', peer: { ...member, supports: 1, observedVote: null }, epochs });
  site.run(200);
  site.onSent = () => undefined;
  site.crash(1);
  site.heal();
  const endings: readonly CommandBody[] = [
    { op: 'change', change: { kind: 'remove', kiosk: 4 } },
    { op: 'cancel', target: addition.command.requestId },
    { op: 'stolen', kiosks: [4] },
  ];
  execute(site, 2, endings.find((ending) => ending.op === op)!);
  // The next election needs the old leader's promise.
  site.crash(site.awaitLeader());
  site.start(1);
  for (let sale = 0; sale < ALPHA; sale += 1) site.buy(1);
  site.run(3_000);
  expect(leader.engine!.peers.standing(4)).toBe(op === 'stolen' ? 'stolen' : 'retired');
  expect(leader.tickets.memberships.map(({ members }) => members.length)).toEqual([4, 3]);
  sell(site, 1);
}
