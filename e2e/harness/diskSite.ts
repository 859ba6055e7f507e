import { cp, mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { highWaterMarkFolder } from '../../main/io/site/folders';
import { scan } from '../../main/io/storage/line';
import { type Ballot, compareBallots, ZERO_BALLOT } from '../../shared/ballot';
import { DISK_SCRIPTS, type DiskFailure, POWER_CUT_SCRIPT } from './disks';
import { LiveSite } from './liveSite';
import type { Namespace } from './namespace';

/** The fields of a line in the journal that can contain a Paxos promise: `h` in the header, and `r` in a record. */
interface JournalDocument {
  readonly h?: { readonly promised: Ballot };
  readonly r?: { readonly t: string; readonly ballot?: Ballot };
}

/** A site whose disks can fail, and whose data folders can be saved, restored and read. */
export class DiskSite extends LiveSite {
  private frozenKiosk: number | null = null;

  private constructor(private readonly mounts: Namespace | null) {
    super();
    if (mounts !== null) this.wrapper = () => mounts.commandPrefix;
  }

  /**
   * Creates a site whose kiosks are all members.
   * @param mounts the namespace in which the kiosks run and their disks are mounted. The site closes it when it is removed.
   */
  static make(kiosks = 3, mounts: Namespace | null = null): Promise<DiskSite> {
    return new DiskSite(mounts).createFiles({ kiosks, members: kiosks });
  }

  /** Puts a kiosk's data folder on a disk that can fail. Returns null on success, or the reason why this machine can't do that. */
  async mount(kiosk: number, failure: DiskFailure): Promise<string | null> {
    await Promise.all([mkdir(this.backingFolder(kiosk)), mkdir(this.dataFolder(kiosk))]);
    try {
      await this.mounts!.run(DISK_SCRIPTS[failure].make, this.backingFolder(kiosk), this.dataFolder(kiosk));
      return null;
    } catch (error) {
      return `needs a small disk of its own, which can't be made here: ${(error as Error).message}`;
    }
  }

  async failDisk(kiosk: number, failure: DiskFailure): Promise<void> {
    await this.mounts!.run(DISK_SCRIPTS[failure].fail, this.backingFolder(kiosk), this.dataFolder(kiosk));
  }

  /** Makes all further writes to a kiosk's disk hang, as on a network drive whose server is down. */
  async freezeDisk(kiosk: number): Promise<void> {
    this.frozenKiosk = kiosk;
    await this.mounts!.run('fsfreeze --freeze $1', this.dataFolder(kiosk));
  }

  async thawDisk(): Promise<void> {
    if (this.frozenKiosk !== null) await this.mounts!.run('fsfreeze --unfreeze $1', this.dataFolder(this.frozenKiosk));
    this.frozenKiosk = null;
  }

  /** Undoes `failDisk`, which may involve remounting the data folder. The kiosk must not be running. */
  async repairDisk(kiosk: number, failure: DiskFailure): Promise<void> {
    await this.mounts!.run(DISK_SCRIPTS[failure].repair, this.backingFolder(kiosk), this.dataFolder(kiosk));
  }

  /** Simulates a power cut: kills the kiosk and discards all writes that had not reached its disk. The disk must be an ext4 image. */
  async cutPower(kiosk: number): Promise<void> {
    await this.kill(kiosk);
    await this.mounts!.run(POWER_CUT_SCRIPT, this.backingFolder(kiosk), this.dataFolder(kiosk));
  }

  /** Kills a kiosk, deletes its data folder, and forgets all sales that were recorded for this site. */
  async wipe(kiosk: number): Promise<void> {
    await this.kill(kiosk);
    await rm(this.dataFolder(kiosk), { recursive: true, force: true });
    const { uid } = await this.readSite();
    await rm(path.join(highWaterMarkFolder(), `sales-${uid}`), { force: true });
    this.sold.clear();
    this.unknown.clear();
  }

  /** Saves a stopped kiosk's folder and the recorded sales. The returned function restores them. */
  async save(kiosk: number): Promise<() => Promise<void>> {
    const copy = path.join(this.folder, `saved-${kiosk}`);
    // The anchor stays in place, so that the kiosk does not take the folder for a copy.
    const isCopied = (file: string) => !/\.(sock|anchor)$/.test(file);
    await cp(this.dataFolder(kiosk), copy, { recursive: true, filter: isCopied });
    const { incarnation } = JSON.parse(await readFile(path.join(copy, 'journal.exists'), 'utf8')) as { incarnation: string };
    const highWaterMark = path.join(highWaterMarkFolder(), incarnation);
    const savedMark = await readFile(highWaterMark);
    const [sold, unknown] = [[...this.sold], [...this.unknown]];
    return async () => {
      for (const name of (await readdir(this.dataFolder(kiosk))).filter(isCopied))
        await rm(path.join(this.dataFolder(kiosk), name), { recursive: true });
      await cp(copy, this.dataFolder(kiosk), { recursive: true });
      // Restore the high-water mark too. Otherwise the kiosk would notice that its data was rolled back.
      await writeFile(highWaterMark, savedMark);
      this.sold.clear();
      for (const [id, tickets] of sold) this.sold.set(id, tickets);
      this.unknown.clear();
      for (const id of unknown) this.unknown.add(id);
    };
  }

  async readPromisedBallot(kiosk: number): Promise<Ballot> {
    let highest = ZERO_BALLOT;
    for (const name of (await readdir(this.dataFolder(kiosk))).filter((file) => /^journal-\d+\.db$/.test(file))) {
      for (const payload of scan(await readFile(path.join(this.dataFolder(kiosk), name))).payloads) {
        const { h, r } = JSON.parse(payload) as JournalDocument;
        const ballot = h?.promised ?? (r?.t === 'promise' || r?.t === 'accept' ? r.ballot : undefined);
        if (ballot !== undefined && compareBallots(ballot, highest) > 0) highest = ballot;
      }
    }
    return highest;
  }

  override async remove(): Promise<void> {
    // Even SIGKILL does not end a process that waits for a frozen disk.
    await this.thawDisk();
    await this.killAll();
    await this.mounts?.close();
    await super.remove();
  }

  protected override dataForClients(kiosk: number): string {
    return this.mounts?.toHostPath(this.dataFolder(kiosk)) ?? this.dataFolder(kiosk);
  }

  private backingFolder(kiosk: number): string {
    return path.join(this.folder, `disk-${kiosk}`);
  }
}
