/**
 * A separate Debian for installing the package: the folder in QK_ROOT, made with `debootstrap --variant=minbase bookworm <folder>`. It
 * only has Debian's base system, so missing dependencies are noticed. Without it, the package is installed on this machine.
 */
export const CLEAN_ROOT: string | null = process.env.QK_ROOT || null;

/** A script that runs a command in `CLEAN_ROOT`. It uses pivot_root, as chroot breaks the user namespaces of Chromium's sandbox. */
const ENTER_SCRIPT = `set -e
root=$1; shared=$2; shift 2
mount --rbind "$root" "$root"
for folder in proc sys dev; do mount --rbind "/$folder" "$root/$folder"; done
for file in $shared; do [ -e "$root$file" ] || : > "$root$file"; mount --bind "$file" "$root$file"; done
mount --bind /tmp "$root/tmp"
cd "$root"
mkdir -p .outside
pivot_root . .outside
umount -l .outside
exec "$@"`;

const ACCOUNT_FILES = '/etc/passwd /etc/group';
const RESOLVER_FILE = '/etc/resolv.conf';

function enterRoot(sharedFiles: string, command: readonly string[]): readonly string[] {
  if (CLEAN_ROOT === null) return command;
  return ['unshare', '--mount', '--propagation', 'private', 'sh', '-c', ENTER_SCRIPT, 'sh', CLEAN_ROOT, sharedFiles, ...command];
}

/** Wraps a command to run as root in the system where the package is installed. */
export function asRoot(...command: readonly string[]): readonly string[] {
  return enterRoot(RESOLVER_FILE, command);
}

/** Like `asRoot`, but also shares this machine's user accounts with that system. */
export function withUsers(command: readonly string[]): readonly string[] {
  return enterRoot(`${ACCOUNT_FILES} ${RESOLVER_FILE}`, command);
}

/** Translates a path in the system where the package is installed to the path on this machine. */
export function toHostPath(file: string): string {
  return CLEAN_ROOT === null ? file : `${CLEAN_ROOT}${file}`;
}
