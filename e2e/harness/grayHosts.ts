import path from 'node:path';
import { FakeClock, findClockLibrary } from './clock';
import type { Command } from './process';
import { SlowDisk } from './slowDisk';
import { type LinkQuality, SlowNetwork } from './slowNetwork';

/** What is wrong with a host. Whatever is left out is healthy. */
export interface GrayFaults {
  /** How long each fsync takes, or `HANGS`. */
  readonly syncMs?: number;
  /** The quality of each direction of the host's link. */
  readonly link?: LinkQuality;
  /** How far the wall clock is ahead, or behind if negative. A change takes up to a second to show. */
  readonly clockOffsetS?: number;
}

/**
 * Hosts that can be half broken while their programs run (gray failures): the disk, the link and the clock of each can be changed at any
 * time. `Site.placeOn` puts kiosks on them, and `Site.kill` gives a dead kiosk. If its link loses everything first, it dies without a word,
 * as in a power cut.
 */
export class GrayHosts {
  private constructor(
    private readonly network: SlowNetwork,
    private readonly disks: ReadonlyMap<number, SlowDisk>,
    private readonly clocks: ReadonlyMap<number, FakeClock>,
  ) {}

  /** Returns a healthy host for each id, or the reason why this machine can't create them. Their files are put into `folder`. */
  static async open(folder: string, ids: readonly number[]): Promise<GrayHosts | string> {
    const clockLibrary = findClockLibrary();
    if (clockLibrary === null) return 'libfaketime is not installed';
    const clocks = new Map<number, FakeClock>();
    for (const id of ids) clocks.set(id, await FakeClock.create(clockLibrary, path.join(folder, `clock-${id}`)));
    const disks = await SlowDisk.createAll(folder, ids);
    if (typeof disks === 'string') return disks;
    const network = await SlowNetwork.open(ids);
    return typeof network === 'string' ? network : new GrayHosts(network, disks, clocks);
  }

  address(id: number): string {
    return this.network.address(id);
  }

  /** Returns the command prefix that runs a program on a host. */
  on(id: number): Command {
    const variables = Object.entries(this.clocks.get(id)!.environment).map(([name, value]) => `${name}=${value}`);
    return [...this.network.on(id), ...this.disks.get(id)!.commandPrefix, 'env', ...variables];
  }

  /** Replaces the faults of a host. `{}` repairs it. */
  async setFaults(id: number, { syncMs = 0, link = {}, clockOffsetS = 0 }: GrayFaults): Promise<void> {
    this.network.setQuality(id, link);
    await Promise.all([this.disks.get(id)!.setDelay(syncMs), this.clocks.get(id)!.setOffset(clockOffsetS)]);
  }

  close(): Promise<void> {
    return this.network.close();
  }
}
