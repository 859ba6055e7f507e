/** The ways in which a disk can fail, named after the error code that the system returns. */
export type DiskFailure = 'ENOSPC' | 'EIO' | 'EROFS';

/** Scripts that create, break and repair a disk. $1 is the folder of its image, $2 the mount point. */
interface DiskScripts {
  readonly make: string;
  readonly fail: string;
  readonly repair: string;
}

/** Fills the tmpfs, so that every write that needs a new page fails. `!` inverts the status, because dd is meant to run out of space. */
const FILL_DISK = '! dd if=/dev/zero of=$1/filler bs=4k 2>/dev/null';
/** Repairs the image's file system. Exit status 1 is accepted, because it means that e2fsck has corrected errors. */
const CHECK_IMAGE = 'e2fsck -p $1/image >/dev/null || [ $? = 1 ]';
/**
 * Creates and mounts a sparse ext4 image of 16 MiB on a tmpfs. A temporary file fills the image once, so that the tmpfs allocates pages for
 * the data blocks but not for ext4's own journal. Once the tmpfs is full, ext4 can't commit, and fdatasync fails with EIO. (If data blocks
 * failed first, the error would be ENOSPC.) commit=300 prevents background commits, whose errors nobody would see.
 */
const MAKE_IMAGE = `
  mount -t tmpfs -o size=32M,mode=0700 none $1
  truncate -s 16M $1/image
  mkfs.ext4 -q -b 4096 -J size=4 -E nodiscard $1/image
  mount -o loop,commit=300 $1/image $2
  ! dd if=/dev/zero of=$2/room bs=64k 2>/dev/null
  sync -f $2; rm $2/room; sync -f $2`;

/** Simulates a power cut: copies the image before the unmount can flush anything to it, and then mounts the copy. */
export const POWER_CUT_SCRIPT = 'cp --sparse=always $1/image $1/copy; umount $2; mv $1/copy $1/image; mount -o loop,commit=300 $1/image $2';

export const DISK_SCRIPTS: Readonly<Record<DiskFailure, DiskScripts>> = {
  ENOSPC: {
    make: 'mount -t tmpfs -o size=4M,mode=0700 none $1; mkdir $1/data; mount --bind $1/data $2',
    fail: FILL_DISK,
    repair: 'rm $1/filler',
  },
  EIO: {
    make: MAKE_IMAGE,
    fail: FILL_DISK,
    // The unmount drops everything that did not reach the device.
    repair: `umount $2; rm $1/filler; ${CHECK_IMAGE}; mount -o loop,commit=300 $1/image $2`,
  },
  EROFS: {
    make: MAKE_IMAGE,
    // Abort the file system, as ext4 itself does after an error. A plain read-only remount is refused while files are open for writing.
    fail: 'mount -o remount,abort $2',
    repair: `umount $2; ${CHECK_IMAGE}; mount -o loop,commit=300 $1/image $2`,
  },
};
