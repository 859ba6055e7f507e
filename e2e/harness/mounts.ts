import { type ChildProcessByStdio, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import type { Readable, Writable } from 'node:stream';
import { promisify } from 'node:util';

const execute = promisify(execFile);

/** How a disk fails: the error code of the system. */
export type Failure = 'ENOSPC' | 'EIO' | 'EROFS';

/** A private mount namespace. It ends with its last process. */
export class PrivateMounts {
  private constructor(private readonly holder: ChildProcessByStdio<Writable, Readable, null>) {}

  /** The namespace, or why it is impossible here. */
  static async open(): Promise<PrivateMounts | string> {
    if (process.platform !== 'linux') return 'needs Linux: it mounts file systems in a namespace of its own';
    if (process.getuid?.() !== 0) return 'needs root: it mounts file systems of its own';
    const holder = spawn('unshare', ['--mount', '--propagation', 'private', 'sh', '-c', 'echo held; exec cat'], {
      stdio: ['pipe', 'pipe', 'ignore'],
    });
    const held = await new Promise<boolean>((resolve) => {
      holder.once('error', () => resolve(false));
      holder.once('close', () => resolve(false));
      holder.stdout.once('data', () => resolve(true));
    });
    if (!held) return 'needs mount namespaces, which this system does not give (unshare --mount)';
    return new PrivateMounts(holder);
  }

  /** The beginning of a command line that runs in the namespace. */
  inside(command: readonly string[]): readonly string[] {
    return ['nsenter', `--mount=/proc/${this.holder.pid}/ns/mnt`, ...command];
  }

  /** The path of a file in the namespace, as seen from outside. */
  seen(file: string): string {
    return path.join(`/proc/${this.holder.pid}/root`, file);
  }

  /** Runs a shell script in the namespace. It must succeed. */
  async run(script: string, ...args: readonly string[]): Promise<void> {
    const [command, ...rest] = this.inside(['bash', '-eu', '-c', script, 'bash', ...args]);
    await execute(command!, rest);
  }

  async close(): Promise<void> {
    if (this.holder.exitCode !== null || this.holder.signalCode !== null) return;
    const closed = once(this.holder, 'close');
    this.holder.stdin.end();
    await closed;
  }
}

/** Scripts that create, break and repair a disk. $1 is the folder of its image, $2 the mount point. */
interface DiskScripts {
  readonly make: string;
  readonly fail: string;
  readonly mend: string;
}

/** Fills the tmpfs, so that everything that needs a new page fails. dd itself must end with that error. */
const FILL = '! dd if=/dev/zero of=$1/filler bs=4k 2>/dev/null';
/** e2fsck -p exits with 1 if it has corrected errors. */
const CHECK = 'e2fsck -p $1/image >/dev/null || [ $? = 1 ]';
/**
 * An ext4 image of 16 MiB on a tmpfs. A file first fills the image, so that its data blocks have pages and ext4's own journal has none.
 * Once the tmpfs is full, ext4 can't commit, and fdatasync fails with EIO. If data blocks failed first, it would be ENOSPC. commit=300
 * prevents commits without fdatasync, whose errors nobody would see.
 */
const MAKE_IMAGE = `
  mount -t tmpfs -o size=32M,mode=0700 none $1
  truncate -s 16M $1/image
  mkfs.ext4 -q -b 4096 -J size=4 -E nodiscard $1/image
  mount -o loop,commit=300 $1/image $2
  ! dd if=/dev/zero of=$2/room bs=64k 2>/dev/null
  sync -f $2; rm $2/room; sync -f $2`;

export const DISKS: Readonly<Record<Failure, DiskScripts>> = {
  ENOSPC: {
    make: 'mount -t tmpfs -o size=4M,mode=0700 none $1; mkdir $1/data; mount --bind $1/data $2',
    fail: FILL,
    mend: 'rm $1/filler',
  },
  EIO: {
    make: MAKE_IMAGE,
    fail: FILL,
    // The unmount drops everything that did not reach the device.
    mend: `umount $2; rm $1/filler; ${CHECK}; mount -o loop,commit=300 $1/image $2`,
  },
  EROFS: {
    make: MAKE_IMAGE,
    // ext4 does the same after an error. An ordinary read-only remount is refused while files are open for writing.
    fail: 'mount -o remount,abort $2',
    mend: `umount $2; ${CHECK}; mount -o loop,commit=300 $1/image $2`,
  },
};
