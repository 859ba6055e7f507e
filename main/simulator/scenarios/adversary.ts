import { expect } from 'vitest';
import { ZERO_BALLOT } from '../../../shared/ballot';
import type { Command } from '../../../shared/commands';
import { type CommandBody, RIGHTS, type Statement } from '../../core/engine';
import { CUT_OFF_MS } from '../../core/engine/health/progress';
import { NO_MAJORITY_MS } from '../../core/engine/proposals/pendingRequests';
import type { Message } from '../../core/formats/messages';
import { commandsIn, type Value } from '../../core/formats/values';
import { ShopState } from '../../core/tickets';
import { fakeEnrolment, recovery } from '../../core/tickets/fixtures';
import { ALPHA } from '../../paxos';
import { toSnapshotPage } from '../../paxos/snapshots';
import { claimToBeAhead, FORGED, listAttacks, showsData, toBatch } from '../attacks';
import { Random } from '../random';
import { execute, openSite, sell, startOver, waitUntil } from './harness';

/** The kiosk whose key the attacker holds. All of these machines are off. */
export const KEYS = { retired: 6, stolen: 7, 'retired spare': 8, 'stolen spare': 9, 'left-behind': 40, unknown: 41 } as const;
export type Key = keyof typeof KEYS;
export const TARGETS = ['the leader', 'a follower', 'a kiosk without a leader', 'a kiosk that has missed the news'] as const;
export type Target = (typeof TARGETS)[number];
export const MEMBERS = [1, 2, 3, 4, 5];
/** This kiosk is off while two kiosks are retired and two are stolen. */
export const ABSENT = 5;

type Saying = Statement | 'greeting';

/** A site of five that has had seven members, and an attacker who talks to one of its kiosks. */
export class Attack {
  readonly site;
  victim: number;
  /** The true log, by slot. */
  readonly log = new Map<number, Value>();
  /** What the attacker was sent. */
  readonly received: Message[] = [];
  /** Whether the victim could not go on after the attack. */
  hasStartedOver = false;

  constructor(
    public key: Key,
    readonly target: Target,
  ) {
    const site = openSite(1, { initialMembers: 7, kiosks: 9, keep: 5, snapshotEvery: 1_000 });
    this.site = site;
    site.onApplied = (kiosk, { slot, value }) => site.kiosk(kiosk).isExposed || this.log.set(slot, value);
    site.onSent = (_, to, message) => to === KEYS[key] && this.received.push(message);
    for (const { keyring } of site.kiosks.values()) keyring.add([{ ...this.findMachine('left-behind'), state: 'left_behind' }]);
    for (const kiosk of site.kiosks.values()) kiosk.savedKeyring = kiosk.keyring.serialize();
    waitUntil(site, () => site.kiosk(ABSENT).shop.reserves.open.length === 7);
    for (const kiosk of [ABSENT, 6, 7, 8, 9]) site.crash(kiosk);
    const without = site.kiosk(1).shop.reserves.open.flatMap(({ id, kiosk }) => (kiosk === KEYS.retired ? [id] : []));
    execute(site, 1, { op: 'stolen', kiosks: [KEYS.stolen, KEYS['stolen spare']] });
    waitUntil(site, () => site.view(1).members.length === 6 && site.view(1).areMembersEffective);
    execute(site, 1, { op: 'change', change: { kind: 'retire', kiosk: KEYS.retired }, without });
    execute(site, 1, { op: 'change', change: { kind: 'retire', kiosk: KEYS['retired spare'] } });
    sell(site, 1);
    site.run(500);
    const leader = site.leader()!;
    this.victim = target === 'the leader' ? leader : target === 'a kiosk that has missed the news' ? ABSENT : leader === 4 ? 3 : 4;
    if (this.isCutOff) site.isolate(this.victim, true);
    if (this.victim === ABSENT) site.start(ABSENT);
    site.run(CUT_OFF_MS + 1_000);
    expect(this.kiosk.engine!.canPropose, 'the victim has a leader').toBe(!this.isCutOff);
    this.received.length = 0;
  }

  private findMachine(key: Key) {
    return { enrolment: fakeEnrolment(KEYS[key], `machine${KEYS[key]}`, 1).enrolment };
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
    const peer = { ...kiosk.member, ...self, observedVote };
    kiosk.input({ type: 'connected', peer, epochs: claimToBeAhead(kiosk.engine!.trust.epochs) });
  }

  send(message: Message): void {
    this.kiosk.input({ type: 'message', from: this.self, message });
    this.site.run(10);
  }

  /** Gives the victim these values as its next slots, for as long as it takes them. */
  givePages(values: readonly Value[]): void {
    const first = this.kiosk.shop.applied + 1;
    const entries = values.map((value, index) => ({ slot: first + index, ballot: { round: 1, priority: 0, ...this.self }, value }));
    for (const _ of values) this.send({ t: 'log-page', entries, commitIndex: entries.at(-1)!.slot });
  }

  /** Offers the victim a snapshot of this state, and sends all its parts. */
  giveSnapshot(shop: ShopState): void {
    const snapshot = shop.snapshot();
    this.send({ t: 'log-page', entries: [], commitIndex: snapshot.slot, base: snapshot.slot });
    for (const [part, { bytes }] of snapshot.parts.entries()) this.send(toSnapshotPage(snapshot, part, 0, bytes.length) as Message);
    this.site.run(200);
  }

  /** Returns the true entries that the victim has missed. */
  listMissed(): Value[] {
    return [...this.log].filter(([slot]) => slot > this.kiosk.shop.applied).map(([, value]) => value);
  }

  /** Says everything, in an order that depends on the seed. */
  sayEverything(seed: number, statements: readonly Saying[]): void {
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
        epochs: claimToBeAhead(this.kiosk.engine!.trust.epochs),
      });
      if (statement in attacks) for (const message of attacks[statement as Message['t']]) this.send(message);
      else if (statement === 'remembered-votes') this.link({ claimsVotes: true });
      else if (statement === 'greeting') {
        const greeting = { log: 'badbadbadbadbad0', hasLeader: true, yourKey: 'stolen' } as const;
        this.kiosk.input({ type: 'greeting', link: this.findMachine(this.key).enrolment.link, greeting, address: 'thief' });
      }
    }
  }

  /** Lets the victim meet the others. It must end up with the true log and sell, or else be told to start over, which it then does. */
  reunite(): void {
    const { site, victim, kiosk } = this;
    const honest = victim === 1 ? 2 : 1;
    site.heal();
    sell(site, honest);
    const mustStartOver = () => kiosk.stopped === 'it was deceived';
    const isBack = () => {
      if (kiosk.stopped !== null && !mustStartOver()) site.wipe(victim, true);
      if (!mustStartOver()) site.start(victim);
      return kiosk.engine?.canPropose === true && kiosk.shop.hash === site.kiosk(honest).shop.hash;
    };
    if (site.runUntil(() => isBack() || mustStartOver(), 20_000) && !mustStartOver()) {
      // It may lead now, and so be the first to apply the sale. The checker must see that.
      kiosk.isExposed = false;
      sell(site, victim);
      return;
    }
    const isAdvised = () => kiosk.engine!.isShutOut || kiosk.engine!.hearsStrangers;
    expect(mustStartOver() || isAdvised(), 'the victim is told to start over').toBe(true);
    this.hasStartedOver = true;
    site.crash(victim);
    execute(site, honest, { op: 'change', change: { kind: 'retire', kiosk: victim } });
    [this.victim] = startOver(site, honest, [victim]) as [number];
    sell(site, this.victim);
  }

  /** The kiosks in whose names the attacker's commands have entered the true log. */
  listForgeries(): readonly number[] {
    const commands: readonly Command[] = [...this.log.values()].flatMap((value) => commandsIn(value));
    return [...new Set(commands.filter(({ requestId }) => requestId.startsWith(FORGED)).map(({ kiosk }) => kiosk))];
  }
}

/** The promises of docs/security.md about revoked and unknown keys. This does not consult `RIGHTS`. */
export function checkRule(attack: Attack, seed: number, statements = [...Object.keys(RIGHTS), 'greeting'] as readonly Saying[]): void {
  const { site, victim, key, target } = attack;
  const mayDeceive = victim === ABSENT && key !== 'left-behind' && key !== 'unknown';
  const { ballot, leader } = site.view(victim);
  attack.kiosk.isExposed = mayDeceive;
  // A key that is left behind, or still known, may stop the sales by reporting another log.
  const mayStopSales = mayDeceive || key === 'left-behind';
  attack.sayEverything(
    seed,
    statements.filter((statement) => !mayStopSales || statement !== 'greeting'),
  );
  if (!mayDeceive) {
    expect(site.view(victim)).toMatchObject({ ballot, leader });
    site.run(NO_MAJORITY_MS);
    const startedAt = site.now;
    sell(site, victim);
    expect(site.now - startedAt).toBeLessThan(200);
    expect(attack.received.filter(showsData)).toEqual([]);
  }
  // He must not keep the others from electing a leader either.
  if (target === 'a follower') {
    site.crash(leader!);
    waitUntil(site, () => site.leader() !== null, 1_000);
    site.start(leader!);
  }
  attack.reunite();
  expect(attack.listForgeries()).toEqual([]);
  if (!mayDeceive) expect(attack.kiosk.member.incarnation).toBe(`incarnation${victim}`);
  attack.received.length = 0;
  sell(site, attack.victim);
  expect(attack.received.filter(showsData)).toEqual([]);
}

/** Returns a command of the attacker in his own name. */
export function asThief({ self }: Attack, body: CommandBody): Command {
  return { ...body, requestId: FORGED, kiosk: self.node, clerk: 'operator', issued: 1, at: 0 };
}

/** Lets a kiosk that has missed the news meet a key that it takes for known. */
export function meetThief(key: Key): Attack {
  const attack = new Attack(key, 'a kiosk that has missed the news');
  attack.kiosk.isExposed = true;
  attack.link();
  return attack;
}

/** The thief says that an honest kiosk was stolen. The victim then loses its data, but keeps that keyring, and meets the others. */
export function passOnFalseTheft(key: Key): void {
  const attack = meetThief(key);
  const { site } = attack;
  attack.givePages([toBatch(asThief(attack, { op: 'stolen', kiosks: [3] }))]);
  site.run(100);
  site.crash(ABSENT);
  site.wipe(ABSENT, true);
  site.heal();
  site.start(ABSENT);
  site.run(10_000);
  expect(site.kiosk(1).shop.roster.isStolen(3), 'a false theft is passed on').toBe(false);
  expect(attack.kiosk.stopped).toBe('it was deceived');
}

/** The thief offers the true epochs and one of his own, with a state in which he was never revoked. Returns whether that is taken. */
export function offerSnapshotWithoutRevocation(
  key: Key,
  alterEpochs: (epochs: ShopState['epochs']) => ShopState['epochs'] = (all) => all,
): boolean {
  const attack = meetThief(key);
  const shop = new ShopState(attack.site.kiosk(1).shop.snapshot());
  Object.assign(shop.site, { memberships: [...attack.kiosk.shop.memberships], epochs: alterEpochs(shop.epochs) });
  Object.assign(shop.roster, { current: structuredClone(attack.kiosk.shop.roster.state()) });
  shop.apply(shop.applied + 1, toBatch({ ...asThief(attack, { op: 'stolen', kiosks: [4] }), issued: shop.applied }));
  const { applied } = attack.kiosk.shop;
  attack.giveSnapshot(shop);
  expect(attack.received).toContainEqual(expect.objectContaining({ t: 'snapshot-request' }));
  return attack.kiosk.shop.applied > applied;
}

/** Offers a kiosk that has missed a theft a recovery by the thief, in a page and in a snapshot. Returns whether it has taken either. */
export function offerFalseRecovery(): boolean {
  const attack = meetThief('stolen');
  const { kiosk, self } = attack;
  const value = { ...recovery(), members: [{ ...kiosk.member, ...self }] };
  const shop = new ShopState(kiosk.shop.snapshot());
  shop.apply(shop.applied + 1, value);
  // Otherwise the snapshot would be refused because it revokes its sender.
  expect(shop.roster.stateOf(self.node)).toBe('known');
  attack.givePages([value]);
  attack.giveSnapshot(shop);
  return kiosk.shop.memberships.some(({ kind }) => kind === 'recovery');
}

/** A leader is cut off while it could give a kiosk its vote back. The others end that request with `op`, and then the old leader returns. */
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
  site.isolate(1);
  for (let sale = 0; sale < 8; sale += 1) {
    site.buy(1).retries = false;
    site.run(1);
  }
  // The kiosk seems to have caught up.
  const { member, identity } = site.kiosk(4);
  const { epochs } = leader.engine!.trust;
  const situation = { self: identity, members: [1], commitIndex: epochs.applied, round: 0, epochs };
  const attack = listAttacks(situation).pong[0]!;
  const pong = { ...attack, shop: { ...attack.shop!, supports: leader.supports } };
  const status = { ...pong.status, promised: ZERO_BALLOT, claims: false, serves: false };
  site.onSent = (from, to, message) => {
    if (from === 1 && to === 4 && message.t === 'ping')
      site.runLater(1, () =>
        leader.input({ type: 'message', from: identity, message: { ...pong, heartbeatRound: message.heartbeatRound, status } }),
      );
  };
  leader.input({ type: 'connected', peer: { ...member, observedVote: null }, epochs });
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
  site.start(4);
  site.run(3_000);
  expect(
    leader.shop.memberships.map(({ members }) => members.length),
    'the votes',
  ).toEqual([4, 3]);
  sell(site, 1);
}
