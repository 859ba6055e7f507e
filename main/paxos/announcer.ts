import type { Ballot, KioskId, Slot } from '../../shared/ballot';
import type { Core } from './core';
import type { Election } from './election';

/**
 * Tells the other nodes the leader's commit index. Every Accept carries it, and a Commit for every slot would double the traffic of a
 * lightly loaded cluster. So only the nodes that wait for a slot get a Commit at once, and the others within two ticks.
 */
export class Announcer {
  /** The nodes that wait for a slot. If a slot is not listed, everybody does. */
  private readonly waiting = new Map<Slot, readonly KioskId[]>();
  /** The commit index that was last sent to each node. */
  private readonly sent = new Map<KioskId, Slot>();
  /** The nodes to which `advance` will send the commit index. */
  private readonly recipients = new Set<KioskId>();
  private lastSeenSlot: Slot;
  private commitIndexAtTick: Slot = 0;

  constructor(
    private readonly core: Core,
    private readonly election: Election,
    private readonly ballot: Ballot,
  ) {
    this.lastSeenSlot = core.log.commitIndex;
  }

  setWaiting(slot: Slot, kiosks: readonly KioskId[]): void {
    this.waiting.set(slot, kiosks);
  }

  onAcceptSent(kiosk: KioskId): void {
    this.sent.set(kiosk, this.core.log.commitIndex);
  }

  notifyAll(): void {
    for (const { peer } of this.election.allNeighbours()) this.recipients.add(peer.kiosk);
  }

  tick(): void {
    for (const { peer } of this.election.allNeighbours())
      if ((this.sent.get(peer.kiosk) ?? 0) < this.commitIndexAtTick) this.recipients.add(peer.kiosk);
    this.commitIndexAtTick = this.core.log.commitIndex;
  }

  /** Runs after every step. */
  advance(): void {
    const { log, config } = this.core;
    while (this.lastSeenSlot < log.commitIndex) {
      this.lastSeenSlot += 1;
      const waiting = this.waiting.get(this.lastSeenSlot);
      this.waiting.delete(this.lastSeenSlot);
      if (waiting === undefined) this.notifyAll();
      else for (const kiosk of waiting) if (kiosk !== config.self.kiosk) this.recipients.add(kiosk);
    }
    if (this.recipients.size === 0) return;
    // A node that this leader does not reach learns the result from its relay, which may be any peer.
    const needsRelay = [...this.recipients].some((kiosk) => !this.election.reaches(kiosk));
    for (const { peer } of this.election.allNeighbours()) if (needsRelay || this.recipients.has(peer.kiosk)) this.sendTo(peer.kiosk);
    this.recipients.clear();
  }

  /** Sends the commit index to a node, unless that node has already been sent this index. */
  sendTo(kiosk: KioskId): void {
    const { commitIndex } = this.core.log;
    if ((this.sent.get(kiosk) ?? 0) >= commitIndex) return;
    this.sent.set(kiosk, commitIndex);
    this.core.out.send(kiosk, { t: 'commit', ballot: this.ballot, chosen: commitIndex });
  }
}
