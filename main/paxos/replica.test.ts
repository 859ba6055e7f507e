import { describe, expect, it } from 'vitest';
import { ZERO_BALLOT } from '../../shared/ballot';
import { buy, cancel, member, PAGE_BYTES } from './fixtures';
import { type Input, type Peer, Replica, type ReplicaConfig } from './index';
import type { StateHash } from './io';
import type { JournalRecord } from './journal';
import type { Message } from './messages';
import type { ChangeCommand, Command, Value } from './values';

function peer(kiosk: number): Peer {
  return { ...member(kiosk), supports: 1, remembers: null };
}

function config(kiosk: number, initialMembers: readonly number[]): ReplicaConfig {
  return {
    self: member(kiosk),
    initialMembers,
    firstRound: 0,
    random: () => 0.5,
    cancels: (command) => ('target' in command ? String(command.target) : null),
    notifiesOriginOnly: ({ op }) => op === 'buy',
    discardsOnRecovery: ({ op }) => op === 'buy',
  };
}

/** A small site with a perfect network and instant disks. The simulator tests the rest. */
class Site {
  now = 0;
  readonly replicas = new Map<number, Replica>();
  readonly journals = new Map<number, JournalRecord[]>();
  readonly applied = new Map<number, Value[]>();
  readonly reads: string[] = [];
  readonly queue: { from: number; to: number; message: Message }[] = [];
  private readonly cuts = new Set<string>();
  /** The state hash that a kiosk reports for a slot. */
  hash: (kiosk: number, slot: number) => string = (_kiosk, slot) => `state ${slot}`;
  readonly stopped = new Map<number, StateHash>();

  constructor(
    readonly initialMembers: readonly number[],
    kiosks = initialMembers,
  ) {
    for (const kiosk of kiosks) this.start(kiosk);
  }

  start(kiosk: number): void {
    const journal = this.journals.get(kiosk) ?? [];
    this.journals.set(kiosk, journal);
    this.applied.set(kiosk, []);
    this.replicas.set(
      kiosk,
      new Replica(config(kiosk, this.initialMembers), { snapshot: null, promised: ZERO_BALLOT, records: [...journal] }),
    );
    for (const other of this.replicas.keys()) {
      if (other === kiosk) continue;
      this.step(kiosk, { type: 'connected', peer: peer(other) });
      this.step(other, { type: 'connected', peer: peer(kiosk) });
    }
  }

  stop(kiosk: number): void {
    this.replicas.delete(kiosk);
    for (const other of this.replicas.keys()) this.step(other, { type: 'disconnected', kiosk });
  }

  cut(a: number, b: number): void {
    this.cuts.add(`${a}-${b}`).add(`${b}-${a}`);
  }

  step(kiosk: number, input: Input): void {
    const replica = this.replicas.get(kiosk)!;
    replica.step(this.now, input);
    for (;;) {
      const ready = replica.take();
      if (ready.divergence !== null) this.stopped.set(kiosk, ready.divergence);
      this.journals.get(kiosk)!.push(...ready.writes.map(({ record }) => record));
      for (const { to, message } of ready.messages) this.queue.push({ from: kiosk, to, message });
      for (const { id } of ready.reads) this.reads.push(id);
      for (const { value } of ready.committed) this.applied.get(kiosk)!.push(value);
      if (ready.writes.length > 0) replica.step(this.now, { type: 'durable', lsn: ready.writes.at(-1)!.lsn });
      for (const { slot } of ready.committed) replica.step(this.now, { type: 'applied', slot, hash: this.hash(kiosk, slot) });
      if (ready.writes.length === 0 && ready.committed.length === 0 && ready.messages.length === 0) return;
    }
  }

  run(ms: number): void {
    for (const end = this.now + ms; this.now < end; this.now += 25) {
      for (const kiosk of this.replicas.keys()) this.step(kiosk, { type: 'tick' });
      for (let hops = 0; this.queue.length > 0 && hops < 100_000; hops += 1) {
        const { from, to, message } = this.queue.shift()!;
        if (!this.replicas.has(to) || this.cuts.has(`${from}-${to}`)) continue;
        this.step(to, { type: 'message', from: member(from), message });
      }
    }
  }

  leader(): number | undefined {
    return [...this.replicas].find(([, replica]) => replica.view(this.now).role === 'leader')?.[0];
  }

  sold(kiosk: number): string[] {
    return this.applied.get(kiosk)!.flatMap((value) => (value.kind === 'batch' ? value.commands.map(({ requestId }) => requestId) : []));
  }
}

describe('a replica', () => {
  it('bootstraps a site of three, elects one leader and sells from every kiosk', () => {
    const site = new Site([1, 2, 3]);
    site.run(500);
    expect(site.leader()).toBeDefined();
    for (const kiosk of [1, 2, 3]) site.step(kiosk, { type: 'propose', command: buy(`r${kiosk}`, kiosk) });
    site.run(500);
    for (const kiosk of [1, 2, 3]) expect(site.sold(kiosk).sort()).toEqual(['r1', 'r2', 'r3']);
    expect(site.applied.get(1)).toEqual(site.applied.get(2));
    expect(site.replicas.get(1)!.view(site.now).bootstrap).toBeNull();
  });

  it('serves applied entries in a page of the log', () => {
    const site = new Site([1, 2, 3]);
    site.run(500);
    site.step(1, { type: 'propose', command: buy('r1') });
    site.run(500);
    for (const [kiosk, replica] of site.replicas) {
      replica.step(site.now, { type: 'message', from: member(kiosk === 1 ? 2 : 1), message: { t: 'log-request', from: 1, bytes: 2_000 } });
      const [page] = replica.take().messages.flatMap(({ message }) => (message.t === 'log-page' ? [message] : []));
      const applied = site.applied.get(kiosk)!;
      expect(page!.entries.map(({ value }) => value)).toEqual(applied);
    }
  });

  it('keeps selling when the leader dies; after a restart the old leader catches up', () => {
    const site = new Site([1, 2, 3]);
    site.run(500);
    const leader = site.leader()!;
    site.step(leader, { type: 'propose', command: buy('before', leader) });
    site.run(100);
    site.stop(leader);
    const other = [1, 2, 3].find((kiosk) => kiosk !== leader)!;
    site.step(other, { type: 'propose', command: buy('after', other) });
    site.run(1_000);
    expect(site.sold(other)).toEqual(['before', 'after']);
    site.start(leader);
    site.run(1_000);
    expect(site.sold(leader)).toEqual(['before', 'after']);
  });

  it('that slept stops leading, though its clock did not move, and sells again after a round with a majority', () => {
    const site = new Site([1, 2, 3]);
    site.run(500);
    const leader = site.leader()!;
    const before = site.replicas.get(leader)!.view(site.now);
    expect(before).toMatchObject({ canPropose: true, majority: true });
    site.now += 100;
    site.step(leader, { type: 'tick' });
    const asked = site.queue.splice(0);
    site.step(leader, { type: 'slept' });
    expect(site.replicas.get(leader)!.view(site.now)).toMatchObject({
      role: 'candidate',
      canPropose: false,
      majority: false,
      leader: null,
    });
    // Answers to its earlier rounds still arrive, and prove nothing now.
    for (const { to, message } of asked)
      if (message.t === 'ping') site.step(leader, { type: 'message', from: member(to), message: { ...message, t: 'pong' } });
    expect(site.replicas.get(leader)!.view(site.now)).toMatchObject({ canPropose: false, majority: false });
    site.step(leader, { type: 'propose', command: buy('awake', leader) });
    site.run(500);
    expect(site.leader()).toBeDefined();
    expect(site.sold(leader)).toEqual(['awake']);
    expect(site.replicas.get(site.leader()!)!.view(site.now).ballot.round).toBeGreaterThan(before.ballot.round);
  });

  it('ignores an answer that took too long, so that it never waits that long for a dead leader', () => {
    const site = new Site([1, 2]);
    const { message } = site.queue.splice(0).find(({ from, message }) => from === 1 && message.t === 'ping')!;
    site.now += 10_000;
    site.step(1, { type: 'tick' });
    site.step(1, { type: 'message', from: member(2), message: { ...message, t: 'pong' } as Message });
    expect(site.replicas.get(1)!.responseMs(2)).toBe(0);
  });

  it('sends long entries in pages, and marks a promise that continues', () => {
    const site = new Site([1, 2, 3]);
    site.run(500);
    const leader = site.leader()!;
    const [follower, other] = [1, 2, 3].filter((kiosk) => kiosk !== leader) as [number, number];
    const slots = [0, 1, 2].map((index) => site.replicas.get(leader)!.view(site.now).commitIndex + 1 + index);
    for (const slot of slots) site.step(leader, { type: 'propose', command: buy(`long${slot}`, leader, 'x'.repeat(PAGE_BYTES)) });
    site.queue.splice(0);
    site.step(leader, { type: 'connected', peer: peer(follower) });
    const accepts = site.queue.flatMap(({ message }) => (message.t === 'accept' ? [message] : []));
    expect(accepts.map(({ entries }) => entries.map(({ slot }) => slot))).toEqual(slots.map((slot) => [slot]));
    for (const message of accepts) site.step(follower, { type: 'message', from: member(leader), message });
    site.queue.splice(0);
    const ballot = { ...accepts[0]!.ballot, round: 9, kiosk: other, incarnation: `incarnation${other}` };
    for (const from of slots) site.step(follower, { type: 'message', from: member(other), message: { t: 'prepare', ballot, from } });
    const promises = site.queue.flatMap(({ message }) => (message.t === 'promise' ? [message] : []));
    expect(promises.map(({ entries, more }) => [entries.map(({ slot }) => slot), more])).toEqual([
      [[slots[0]], slots[1]],
      [[slots[1]], slots[2]],
      [[slots[2]], undefined],
    ]);
    // A follower follows a candidate from its first Prepare on.
    expect(site.replicas.get(follower)!.view(site.now)).toMatchObject({ role: 'follower', leader: other });
  });

  it('expects answers as slow as the slow ones, even if every other one is fast', () => {
    const site = new Site([1, 2]);
    const wait = (ms: number) => {
      for (const end = site.now + ms; site.now < end; site.now += 25) site.step(1, { type: 'tick' });
    };
    for (let round = 0; round <= 40; round += 1) {
      wait(200);
      const { message } = site.queue.splice(0).findLast(({ from, message }) => from === 1 && message.t === 'ping')!;
      wait(round % 2 === 0 ? 25 : 300);
      site.step(1, { type: 'message', from: member(2), message: { ...message, t: 'pong' } as Message });
    }
    expect(site.replicas.get(1)!.responseMs(2)).toBeGreaterThan(300);
  });

  it('leads again without touching a slot that was chosen early, and does not resend one that it learned by a page', () => {
    const site = new Site([1, 2]);
    site.run(500);
    const { ballot, commitIndex } = site.replicas.get(1)!.view(site.now);
    expect(site.leader()).toBe(1);
    const accepts = () => site.queue.splice(0).flatMap(({ to, message }) => (to === 2 && message.t === 'accept' ? [message] : []));
    for (const id of ['first', 'second']) site.step(1, { type: 'propose', command: buy(id) });
    const [first, second] = accepts();
    site.step(2, { type: 'message', from: member(1), message: second! });
    site.step(1, { type: 'message', from: member(2), message: { t: 'accepted', ballot, slots: [commitIndex + 2] } });
    site.step(1, { type: 'slept' });
    site.run(500);
    expect(site.leader()).toBe(1);
    expect([site.sold(1), site.stopped.size]).toEqual([['first', 'second'], 0]);
    expect(first!.entries[0]!.slot).toBe(commitIndex + 1);
    site.step(1, { type: 'propose', command: buy('third') });
    const [third] = accepts();
    const entries = third!.entries.map((entry) => ({ ...entry, ballot: third!.ballot }));
    site.step(1, {
      type: 'message',
      from: member(2),
      message: { t: 'log-page', generation: 1, recovery: '', entries, chosen: commitIndex + 3 },
    });
    accepts();
    site.now += 200;
    site.step(1, { type: 'tick' });
    expect([site.sold(1), accepts()]).toEqual([['first', 'second', 'third'], []]);
  });

  it('acknowledges a barrier only once its slot is committed here', () => {
    const site = new Site([1, 2]);
    site.run(500);
    const { ballot, commitIndex } = site.replicas.get(2)!.view(site.now);
    for (const slot of [commitIndex + 1, commitIndex])
      site.step(2, { type: 'message', from: member(1), message: { t: 'hold', ballot, slot } });
    expect(site.queue.flatMap(({ message }) => (message.t === 'held' ? [message.slot] : []))).toEqual([commitIndex]);
  });

  it('saves the votes heard from peers once a second, whatever the traffic', () => {
    const site = new Site([1, 2]);
    site.run(500);
    const heard = () => site.journals.get(1)!.filter(({ t }) => t === 'peer').length;
    const before = heard();
    for (let n = 0; n < 40; n += 1) {
      site.step(1, { type: 'propose', command: buy(`r${n}`) });
      site.run(25);
    }
    expect(heard() - before).toBe(1);
  });

  it('slows down after a minute without use, even if the disk still works', () => {
    const site = new Site([1]);
    site.run(61_000);
    const replica = site.replicas.get(1)!;
    const { tickMs } = replica;
    site.step(1, { type: 'history', firstSlot: 1 });
    site.step(1, { type: 'snapshot', snapshot: { slot: 1, hash: '', parts: [] } });
    expect(replica.tickMs).toBe(tickMs);
    site.step(1, { type: 'activity' });
    expect(replica.tickMs).toBeLessThan(tickMs);
  });

  it('that learned a slot by a page ignores a late Accept from a replaced leader', () => {
    const site = new Site([1, 2, 3], [1, 2, 3, 4]);
    site.run(500);
    const leader = site.leader()!;
    const { ballot, commitIndex } = site.replicas.get(4)!.view(site.now);
    const older = site.replicas.get(leader)!.view(site.now).ballot;
    expect(ballot).toEqual(ZERO_BALLOT);
    const slot = commitIndex + 1;
    const newer = { ...older, round: older.round + 5, kiosk: 2, incarnation: 'incarnation2' };
    const entry = { slot, ballot: newer, value: { kind: 'batch' as const, at: 0, commands: [buy('newer')] } };
    site.step(4, {
      type: 'message',
      from: member(2),
      message: { t: 'log-page', generation: 1, recovery: '', entries: [entry], chosen: slot },
    });
    expect(site.sold(4)).toEqual(['newer']);
    // The old leader was cut off when it was replaced, and still proposes its own value.
    const late = [{ slot, value: { kind: 'batch' as const, at: 0, commands: [buy('older')] } }];
    site.step(4, { type: 'message', from: member(leader), message: { t: 'accept', ballot: older, chosen: commitIndex, entries: late } });
    expect(site.queue.filter(({ from, message }) => from === 4 && message.t === 'accepted')).toEqual([]);
    expect(site.sold(4)).toEqual(['newer']);
  });

  it('knows the outcome of every chosen command after a restart, even without a majority', () => {
    const site = new Site([1, 2, 3]);
    site.run(500);
    const leader = site.leader()!;
    const undo = cancel('undoes', leader, 'undone');
    for (const command of [buy('old', leader), buy('undone', leader), undo, buy('printed', leader)]) {
      site.step(leader, { type: 'propose', command });
      site.run(100);
    }
    // This one reaches only its own journal.
    site.step(leader, { type: 'propose', command: buy('dark', leader) });
    const replica = new Replica(config(leader, site.initialMembers), {
      snapshot: null,
      promised: ZERO_BALLOT,
      // At a follower, the commands of its clients are journaled before the log has them.
      records: [
        ...(['old', 'undone', 'never answered'] as const).map((id): JournalRecord => ({ t: 'pending', command: buy(id, leader) })),
        ...site.journals.get(leader)!,
      ],
    });
    // The application has not applied anything yet.
    const waiting = replica.view(0).pending.map(({ requestId }) => requestId);
    expect(waiting.sort()).toEqual(['dark', 'never answered']);
  });

  it.each([false, true])('leaves out of a recovery what it sold alone and told nobody, restarted before: %s', (restarted) => {
    const site = new Site([1, 2, 3]);
    site.run(500);
    const leader = site.leader()!;
    site.step(leader, { type: 'propose', command: buy('answered', leader) });
    site.run(100);
    site.step(leader, { type: 'propose', command: buy('dark', leader) });
    site.queue.splice(0);
    for (const other of [1, 2, 3]) if (other !== leader) site.stop(other);
    site.step(leader, { type: 'withdraw', requestId: 'dark' });
    if (restarted) site.start(leader);
    site.step(leader, { type: 'recover', at: 1 });
    expect(site.sold(leader)).toEqual(['answered']);
  });

  it('stops waiting for a withdrawn buy once another kiosk has cancelled it', () => {
    const site = new Site([1, 2, 3]);
    site.run(500);
    const leader = site.leader()!;
    const follower = [1, 2, 3].find((kiosk) => kiosk !== leader)!;
    const waiting = () =>
      site.replicas
        .get(follower)!
        .view(site.now)
        .pending.map(({ requestId }) => requestId);
    site.step(follower, { type: 'propose', command: buy('given-up', follower) });
    // The message is lost, and its clerk's request times out.
    site.queue.splice(0);
    site.step(follower, { type: 'withdraw', requestId: 'given-up' });
    expect(waiting()).toEqual(['given-up']);
    const undo = cancel('undo', leader, 'given-up');
    site.step(leader, { type: 'propose', command: undo });
    site.run(500);
    expect(site.sold(follower)).toEqual(['undo']);
    expect(waiting()).toEqual([]);
  });

  it('journals a forwarded buy with its Accept or at the next tick, and a cancel at once', () => {
    const site = new Site([1, 2, 3]);
    site.run(500);
    const leader = site.leader()!;
    const follower = [1, 2, 3].find((kiosk) => kiosk !== leader)!;
    const journal = site.journals.get(follower)!;
    const propose = (command: Command) => {
      const before = journal.length;
      site.step(follower, { type: 'propose', command });
      return journal.slice(before);
    };
    const pass = (from: number) => {
      const index = site.queue.findIndex((sent) => sent.from === from && ['forward', 'accept'].includes(sent.message.t));
      const [{ to, message }] = site.queue.splice(index, 1) as [(typeof site.queue)[number]];
      site.step(to, { type: 'message', from: member(from), message });
    };
    expect(propose(buy('sold', follower))).toEqual([]);
    pass(follower);
    site.queue.splice(0, site.queue.length, ...site.queue.filter(({ to, message }) => message.t !== 'accept' || to === follower));
    const before = journal.length;
    pass(leader);
    expect(journal.slice(before).map(({ t }) => t)).toEqual(['pending', 'accept']);
    // The leader is cut off.
    site.cut(leader, follower);
    expect(propose(buy('unanswered', follower))).toEqual([]);
    site.step(follower, { type: 'tick' });
    expect(journal.at(-1)).toMatchObject({ t: 'pending', command: { requestId: 'unanswered' } });
    const undo = cancel('undo', follower, 'unanswered');
    expect(propose(undo)).toMatchObject([{ t: 'pending', command: { requestId: 'undo' } }]);
  });

  it('hears of a sale elsewhere with the next Accept or soon after, and of a cancel at once', () => {
    const site = new Site([1, 2, 3]);
    site.run(500);
    const leader = site.leader()!;
    const others = [1, 2, 3].filter((kiosk) => kiosk !== leader);
    const marks = () => site.queue.filter(({ message }) => message.t === 'commit').map(({ to }) => to);
    /** Delivers everything but heartbeats at once. Returns the kiosks that were sent a commit message. */
    const arrive = () => {
      const told = new Set<number>();
      while (site.queue.length > 0) {
        for (const to of marks()) told.add(to);
        const { from, to, message } = site.queue.shift()!;
        if (message.t !== 'ping' && message.t !== 'pong') site.step(to, { type: 'message', from: member(from), message });
      }
      return [...told].sort();
    };
    const [other, third] = others as [number, number];
    site.step(other, { type: 'propose', command: buy('a', other) });
    expect(arrive()).toEqual([other]);
    expect([site.sold(other), site.sold(third)]).toEqual([['a'], []]);
    site.step(leader, { type: 'propose', command: buy('b', leader) });
    expect(arrive()).toEqual([]);
    expect([site.sold(leader), site.sold(other), site.sold(third)]).toEqual([['a', 'b'], ['a'], ['a']]);
    site.step(third, {
      type: 'propose',
      command: cancel('c', third, 'a'),
    });
    expect(arrive()).toEqual(others);
    expect(site.sold(other)).toEqual(['a', 'b', 'c']);
    site.step(leader, { type: 'propose', command: buy('d', leader) });
    expect(arrive()).toEqual([]);
    site.run(100);
    for (const kiosk of others) expect(site.sold(kiosk)).toEqual(['a', 'b', 'c', 'd']);
  });

  it('confirms a read only with a majority', () => {
    const site = new Site([1, 2, 3]);
    site.run(500);
    for (const kiosk of [1, 2, 3]) site.step(kiosk, { type: 'read', id: `read${kiosk}` });
    site.run(300);
    expect(site.reads.sort()).toEqual(['read1', 'read2', 'read3']);
    const leader = site.leader()!;
    for (const kiosk of [1, 2, 3]) if (kiosk !== leader) site.cut(leader, kiosk);
    site.step(leader, { type: 'read', id: 'alone' });
    site.run(2_000);
    expect(site.reads).not.toContain('alone');
    expect(site.replicas.get(leader)!.view(site.now).canPropose).toBe(false);
    expect(site.leader()).not.toBe(leader);
  });

  it('adds kiosks 4 and 5 while it sells, and removes the leader', () => {
    const site = new Site([1, 2, 3], [1, 2, 3, 4, 5]);
    site.run(500);
    for (const kiosk of [4, 5]) {
      const command: ChangeCommand = {
        op: 'change',
        requestId: `add${kiosk}`,
        kiosk: 1,
        change: { kind: 'add', kiosk },
      };
      site.step(1, { type: 'propose', command });
      site.step(2, { type: 'propose', command: buy(`with${kiosk}`, 2) });
      site.run(1_000);
      expect(site.replicas.get(2)!.view(site.now)).toMatchObject({ inForce: true });
    }
    expect(
      site.replicas
        .get(3)!
        .view(site.now)
        .members.map(({ kiosk }) => kiosk),
    ).toEqual([1, 2, 3, 4, 5]);
    const leader = site.leader()!;
    const command: ChangeCommand = {
      op: 'change',
      requestId: 'remove',
      kiosk: 4,
      change: { kind: 'remove', kiosk: leader },
    };
    site.step(4, { type: 'propose', command });
    site.run(2_000);
    expect(site.replicas.get(leader)!.view(site.now).role).toBe('removed');
    expect(site.leader()).not.toBe(leader);
    site.stop(leader);
    site.step(5, { type: 'propose', command: buy('last', 5) });
    site.run(1_000);
    expect(site.sold(4)).toEqual(['with4', 'with5', 'last']);
    expect(site.replicas.get(4)!.view(site.now)).toMatchObject({ inForce: true, canPropose: true });
  });

  it('shrinks to one kiosk, which still sells after a restart', () => {
    const site = new Site([1, 2, 3]);
    site.run(500);
    for (const kiosk of [1, 2]) {
      const command: ChangeCommand = {
        op: 'change',
        requestId: `remove${kiosk}`,
        kiosk: 3,
        change: { kind: 'remove', kiosk },
      };
      site.step(3, { type: 'propose', command });
      site.run(2_000);
    }
    expect(site.leader()).toBe(3);
    for (const kiosk of [1, 2, 3]) site.stop(kiosk);
    site.start(3);
    site.step(3, { type: 'propose', command: buy('alone', 3) });
    site.run(1_000);
    expect(site.sold(3)).toEqual(['alone']);
  });

  it('that joins a recovered site keeps to that log after an early crash', () => {
    const site = new Site([1], [1]);
    site.run(500);
    site.step(1, { type: 'propose', command: buy('before') });
    site.run(500);
    site.step(1, { type: 'recover', at: 0 });
    site.run(500);
    site.step(1, { type: 'propose', command: buy('after') });
    site.run(500);
    site.start(4);
    site.run(1_000);
    const { generation, recovery } = site.replicas.get(1)!.view(site.now);
    expect(generation).toBe(2);
    const journal = site.journals.get(4)!;
    site.stop(4);
    journal.splice(journal.findIndex((record) => record.t === 'learn') + 1);
    site.start(4);
    expect(site.replicas.get(4)!.view(site.now)).toMatchObject({ commitIndex: 1, generation, recovery });
    site.run(1_000);
    expect(site.sold(4)).toEqual(['before', 'after']);
  });

  describe('whose state differs', () => {
    function sellPast64(site: Site): void {
      site.run(500);
      for (let sale = 0; sale < 70; sale += 1) {
        site.step(1, { type: 'propose', command: buy(`r${sale}`) });
        site.run(25);
      }
      site.run(1_000);
    }

    it('stops if a majority has another state; the others continue', () => {
      const site = new Site([1, 2, 3]);
      site.hash = (kiosk, slot) => (kiosk === 2 ? 'rotten' : `state ${slot}`);
      sellPast64(site);
      expect([...site.stopped.keys()]).toEqual([2]);
      expect(site.stopped.get(2)).toEqual({ slot: 64, hash: 'rotten' });
    });

    it('sells nothing while neither side has a majority', () => {
      const site = new Site([1, 2, 3]);
      site.hash = (kiosk, slot) => (kiosk === 1 ? 'rotten' : `state ${slot}`);
      site.run(500);
      site.stop(3);
      sellPast64(site);
      const { length } = site.sold(2);
      expect(length).toBeGreaterThan(60);
      site.step(2, { type: 'propose', command: buy('disputed', 2) });
      site.run(1_000);
      expect(site.sold(2)).toHaveLength(length);
      expect(site.stopped.size).toBe(0);
      site.stop(1);
      site.start(3);
      site.run(1_500);
      expect(site.sold(3)).toEqual([...site.sold(2)]);
      expect(site.sold(3)).toContain('disputed');
    });

    it('continues while all agree', () => {
      const site = new Site([1, 2, 3]);
      sellPast64(site);
      expect(site.stopped.size).toBe(0);
      expect(site.sold(3)).toHaveLength(70);
    });
  });
});
