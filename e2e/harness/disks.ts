/** How a disk fails: the error code of the system. */
export type Failure = 'ENOSPC' | 'EIO' | 'EROFS';

/** Scripts that create, break and repair a disk. $1 is the folder of its image, $2 the mount point. */
interface DiskScripts {
  readonly make: string;
  readonly fail: string;
  readonly repair: string;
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

/** Mounts a copy of the image that was made before the unmount could write anything to it. */
export const CUT_POWER = 'cp --sparse=always $1/image $1/copy; umount $2; mv $1/copy $1/image; mount -o loop,commit=300 $1/image $2';

export const DISKS: Readonly<Record<Failure, DiskScripts>> = {
  ENOSPC: {
    make: 'mount -t tmpfs -o size=4M,mode=0700 none $1; mkdir $1/data; mount --bind $1/data $2',
    fail: FILL,
    repair: 'rm $1/filler',
  },
  EIO: {
    make: MAKE_IMAGE,
    fail: FILL,
    // The unmount drops everything that did not reach the device.
    repair: `umount $2; rm $1/filler; ${CHECK}; mount -o loop,commit=300 $1/image $2`,
  },
  EROFS: {
    make: MAKE_IMAGE,
    // ext4 does the same after an error. An ordinary read-only remount is refused while files are open for writing.
    fail: 'mount -o remount,abort $2',
    repair: `umount $2; ${CHECK}; mount -o loop,commit=300 $1/image $2`,
  },
};
