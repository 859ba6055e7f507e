import { setTimeout as sleep } from 'node:timers/promises';
import type { KioskId } from '../../../shared/ballot';
import type { StatusResponse } from '../../../shared/commands/site/status';

/** A kiosk's own prompt says when another kiosk comes or goes, and who leads. */

const POLL_MS = 250;

export type SiteStatus = Pick<StatusResponse, 'kiosk' | 'members' | 'connected' | 'leader' | 'notSelling'>;

/** Remembers what the person at a kiosk's terminal has been told. */
export class News {
  private connected: readonly KioskId[] = [];
  private readonly everConnected = new Set<KioskId>();
  private hadMajority = false;
  private leader: KioskId | null = null;

  /** Returns one line about what has changed since the last status, or null if nothing has. */
  describe({ kiosk, members, connected, leader, notSelling }: SiteStatus): string | null {
    const gone = this.connected.filter((id) => !connected.includes(id));
    const come = connected.filter((id) => !this.connected.includes(id));
    const [back, fresh] = [true, false].map((isKnown) => come.filter((id) => this.everConnected.has(id) === isKnown));
    // The status's own `majority` also lapses while a busy machine is slow to vote, which is no news.
    const hasMajority = members.filter((id) => id === kiosk || connected.includes(id)).length > members.length / 2;
    // During an election, the status names a candidate. Without a majority, the last leader leads nobody.
    const nextLeader = hasMajority ? ((notSelling === null ? leader : null) ?? this.leader) : null;
    const parts = [
      tellOf(gone, 'has gone', 'have gone'),
      tellOf(back!, 'is back', 'are back'),
      tellOf(fresh!, 'is here', 'are here'),
      this.hadMajority && !hasMajority && 'too few are left for a majority',
      nextLeader !== null && nextLeader !== this.leader && `kiosk ${nextLeader} is the leader`,
    ].filter((part) => part !== false);
    for (const id of come) this.everConnected.add(id);
    this.connected = connected;
    this.hadMajority = hasMajority;
    this.leader = nextLeader;
    return parts.length === 0 ? null : `* ${parts.join('; ')}`;
  }

  /**
   * Prints the news until the signal. It asks the kiosk as a client does, because a kiosk with a window is another process.
   * @param readStatus resolves with null while the kiosk does not answer
   */
  async follow(readStatus: () => Promise<SiteStatus | null>, print: (line: string) => unknown, signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      const status = await readStatus();
      const line = status === null || signal.aborted ? null : this.describe(status);
      if (line !== null) await print(line);
      await sleep(POLL_MS);
    }
  }
}

function tellOf(kiosks: readonly KioskId[], ofOne: string, ofSeveral: string): string | false {
  return kiosks.length > 0 && (kiosks.length === 1 ? `kiosk ${kiosks[0]} ${ofOne}` : `kiosks ${kiosks.join(' ')} ${ofSeveral}`);
}
