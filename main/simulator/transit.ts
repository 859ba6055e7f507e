/** What the contract in `main/paxos/README.md` lets a network do, and what the nodes must not do to the network. */
import type { Faults } from './faults';
import type { Random } from './random';
import type { Scheduler } from './schedule';
import { assertRule } from './violation';

/** How many of a link's newest messages are kept for the next link, and how many older ones. */
const STALE_MESSAGES_MAX = 8;
/** The probability that a message is kept as an older one. */
const KEEP_CHANCE = 0.02;
/** After a link has opened, stale messages arrive within one of these times. */
const STALE_WITHIN_MS = [0, 30, 3_000];
/**
 * How many messages one node may send to another in a second, for each copy that the network makes of a message. A transfer in tiny pages
 * over the fastest link needs 500.
 */
const MESSAGES_PER_SECOND_MAX = 1_000;

interface Link {
  readonly newest: (() => void)[];
  readonly older: (() => void)[];
  second: number;
  sentCount: number;
}

/** Loses, repeats and delays messages, and delivers those of closed links and earlier runs on a new link. */
export class Transit {
  /** A scenario that floods the nodes itself sets this. */
  allowsFloods = false;
  private readonly links = new Map<number, Link>();

  constructor(
    private readonly random: Random,
    private readonly schedule: Scheduler,
  ) {}

  /**
   * Takes a message, and returns the delay of each copy of it that arrives.
   * @param deliver delivers the message once more, on a later link
   * @throws Violation if the sender floods the link
   */
  send(from: number, to: number, faults: Faults, deliver: () => void): number[] {
    const { random } = this;
    const link = this.findLink(from, to);
    const second = Math.floor(this.schedule.now / 1_000);
    link.sentCount = second === link.second ? link.sentCount + 1 : 1;
    link.second = second;
    if (!this.allowsFloods && link.sentCount > MESSAGES_PER_SECOND_MAX * faults.copiesMax)
      assertRule(false, 'no flood', `node ${from} sends node ${to} over ${link.sentCount - 1} messages in a second`);
    if (faults.staleChance > 0) {
      if (link.newest.push(deliver) > STALE_MESSAGES_MAX) link.newest.shift();
      if (random.chance(KEEP_CHANCE)) link.older[random.int(0, STALE_MESSAGES_MAX - 1)] = deliver;
    }
    const delays = [];
    for (let copies = random.chance(faults.duplication) ? random.int(2, faults.copiesMax) : 1; copies > 0; copies -= 1) {
      if (random.chance(faults.loss)) continue;
      const lateMs = random.chance(faults.lateChance) ? random.int(0, faults.lateMax) : 0;
      delays.push(random.int(faults.delayMin, faults.delayMax) + lateMs);
    }
    return delays;
  }

  /** Call this when `to` has opened its end of a link. */
  onConnected(from: number, to: number, faults: Faults): void {
    if (faults.staleChance === 0) return;
    const { random } = this;
    const { newest, older } = this.findLink(from, to);
    const withinMs = random.pick(STALE_WITHIN_MS);
    for (const deliver of [...newest, ...older])
      if (deliver !== undefined && random.chance(faults.staleChance)) this.schedule.after(random.int(0, withinMs), deliver);
  }

  private findLink(from: number, to: number): Link {
    const key = from * 1_000 + to;
    return this.links.get(key) ?? this.links.set(key, { newest: [], older: [], second: 0, sentCount: 0 }).get(key)!;
  }
}
