import { execFileSync } from 'node:child_process';
import { constants, existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { installPackages } from './apt.mjs';
import { canAccess } from './paths.mjs';
import { errorMessage, log, SetupError, step } from './report.mjs';

/**
 * A Debian package, with a file or a library that shows whether it is installed. For `t64`, see `packageName`.
 * @typedef {{ name: string, file?: string, library?: string, t64?: boolean }} Package
 */

const WINDOW_LIBRARIES = [
  { name: 'libgtk-3-0', library: 'libgtk-3.so.0', t64: true },
  { name: 'libnss3', library: 'libnss3.so' },
  { name: 'libasound2', library: 'libasound.so.2', t64: true },
  { name: 'libgbm1', library: 'libgbm.so.1' },
  { name: 'libx11-xcb1', library: 'libX11-xcb.so.1' },
];
const XVFB_PACKAGES = [
  { name: 'xvfb', file: '/usr/bin/Xvfb' },
  { name: 'xauth', file: '/usr/bin/xauth' },
];

/** The packages for tests with real faults: network cuts, full, failing and slow disks, interrupted system calls, and clock jumps. */
const FAULT_TOOLS = [
  { name: 'iproute2', file: '/usr/sbin/tc' },
  { name: 'iptables', file: '/usr/sbin/iptables' },
  { name: 'util-linux', file: '/usr/bin/unshare' },
  { name: 'e2fsprogs', file: '/usr/sbin/mkfs.ext4' },
  { name: 'strace', file: '/usr/bin/strace' },
  { name: 'gcc', file: '/usr/bin/gcc' },
  { name: 'libc6-dev', file: '/usr/include/stdio.h' },
  { name: 'libfaketime', file: `/usr/lib/${process.arch === 'arm64' ? 'aarch64' : 'x86_64'}-linux-gnu/faketime/libfaketimeMT.so.1` },
];

/** The packages for the printing tests: a private print spooler, and tools to read the printed pages. */
const PRINT_TOOLS = [
  { name: 'cups-daemon', file: '/usr/sbin/cupsd' },
  { name: 'cups-client', file: '/usr/sbin/lpadmin' },
  { name: 'poppler-utils', file: '/usr/bin/pdftotext' },
  { name: 'zbar-tools', file: '/usr/bin/zbarimg' },
];

/** The packages for running Node for Windows, which comes as a zip file. The wine package pulls in wine64. */
const WINE_PACKAGES = [
  { name: 'wine', file: '/usr/bin/wine' },
  { name: 'unzip', file: '/usr/bin/unzip' },
];

/** A Wayland compositor, which can run without a screen, and a window manager for X with the tools to command and ask it. */
const DESKTOP_PACKAGES = [
  { name: 'weston', file: '/usr/bin/weston' },
  { name: 'openbox', file: '/usr/bin/openbox' },
  { name: 'wmctrl', file: '/usr/bin/wmctrl' },
  { name: 'x11-utils', file: '/usr/bin/xprop' },
];

export function hasDisplay() {
  return process.platform !== 'linux' || Boolean(process.env.DISPLAY || process.env.WAYLAND_DISPLAY);
}

/** Returns the system packages that windows need but that are missing. @param {boolean} virtualDisplay also check those for Xvfb */
export function findMissingPackages(virtualDisplay) {
  return findMissing(virtualDisplay ? [...XVFB_PACKAGES, ...WINDOW_LIBRARIES] : WINDOW_LIBRARIES);
}

/** @param {readonly Package[]} packages */
function findMissing(packages) {
  if (process.platform !== 'linux') return [];
  const libraryList = listLibraries();
  return packages
    .filter(({ file, library }) => (file === undefined ? !libraryList.includes(`${library} `) : !existsSync(file)))
    .map((entry) => packageName(entry));
}

/**
 * Returns a package's name on this system. Ubuntu 24.04 and Debian 13 added "t64" to the names of many libraries, and apt on those systems
 * refuses old names such as "libasound2".
 * @param {Package} entry
 * @param {string} statusFile dpkg's list of installed packages
 */
export function packageName({ name, t64 }, statusFile = '/var/lib/dpkg/status') {
  return t64 && existsSync(statusFile) && /^Package: lib\S+\dt64$/m.test(readFileSync(statusFile, 'utf8')) ? `${name}t64` : name;
}

function listLibraries() {
  for (const ldconfig of ['/sbin/ldconfig', 'ldconfig']) {
    try {
      return execFileSync(ldconfig, ['-p'], { encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] });
    } catch {
      // Try the next path.
    }
  }
  return '';
}

function isDebian() {
  try {
    return /^ID(_LIKE)?=.*(debian|ubuntu)/m.test(readFileSync('/etc/os-release', 'utf8'));
  } catch {
    return false;
  }
}

/** Reports whether this process runs as root on Debian or Ubuntu. Only then can the set-up install everything that the tests need. */
export function isDebianRoot() {
  return isDebian() && process.getuid?.() === 0;
}

/** Installs the libraries that Electron needs or, if this user can't, throws an error that lists them. @param {boolean} virtualDisplay */
export async function installLibraries(virtualDisplay) {
  const missing = findMissingPackages(virtualDisplay);
  if (missing.length === 0) return;
  if (!isDebian())
    throw new SetupError(
      `The windows need system libraries that are missing here. On Debian their packages are: ${missing.join(' ')}. Install them and try again.`,
    );
  if (!isDebianRoot())
    throw new SetupError(
      `The windows need system libraries that only root may install. Run this, then try again:\n\n    sudo ${installCommand(missing)}\n`,
    );
  log(`Installing missing system libraries with apt-get: ${missing.join(' ')}`);
  await step('system libraries', () => installPackages(missing));
  const stillMissing = findMissingPackages(virtualDisplay);
  if (stillMissing.length > 0) throw new SetupError(`These system libraries are still missing: ${stillMissing.join(' ')}`);
}

/** Installs the tools for tests with real faults if this user may do so. Without them, those tests are skipped. */
export function installFaultTools() {
  return installTools(findMissing(FAULT_TOOLS), 'the tests of faults', "Some faults can't be tested");
}

export function installPrintTools() {
  return installTools(findMissing(PRINT_TOOLS), 'the tests of printing', "Printing can't be tested");
}

export function installDesktops() {
  return installTools(findMissing(DESKTOP_PACKAGES), 'the tests of desktops', "Wayland and kiosk mode can't be tested");
}

export function installWine() {
  return installTools(findMissing(WINE_PACKAGES), 'the tests of Windows', "Windows can't be tested");
}

/**
 * Installs a current browser for the tests unless there is one, because the fallback runtime has an old Chromium. It installs the headless
 * build, which is a third faster.
 */
export function installBrowser() {
  return installTools(
    findChromium() === null ? [HEADLESS_CHROMIUM] : [],
    'the tests of windows',
    "The page can't be tested in a current browser",
  );
}

/** The name of Debian's package for headless Chromium, which is also the name of the executable. */
const HEADLESS_CHROMIUM = 'chromium-headless-shell';

/** Returns the absolute path of a Chromium or Chrome on PATH, or null if there is none. */
export function findChromium() {
  return findProgram(HEADLESS_CHROMIUM, 'chromium', 'chromium-browser', 'google-chrome');
}

/** Returns the absolute path of the first of these programs that is on PATH, or null. @param {string[]} names */
export function findProgram(...names) {
  const folders = (process.env.PATH ?? '').split(path.delimiter);
  const files = names.flatMap((name) => folders.map((folder) => path.resolve(folder, name)));
  return files.find((file) => canAccess(file, constants.X_OK)) ?? null;
}

/**
 * Installs packages. A failure is not fatal: the tests that need them are skipped with a reason.
 * @param {readonly string[]} missing
 * @param {string} purpose
 * @param {string} consequence
 */
async function installTools(missing, purpose, consequence) {
  if (missing.length === 0) return;
  if (!isDebianRoot()) {
    log(`${consequence} without ${missing.join(', ')}. On Debian: sudo ${installCommand(missing)}`);
    return;
  }
  try {
    await step(`tools for ${purpose}: ${missing.join(' ')}`, () => installPackages(missing));
  } catch (error) {
    log(`${consequence}: ${/^E: .*/m.exec(errorMessage(error))?.[0] ?? errorMessage(error).split('\n')[0]}`);
  }
}

/** @param {readonly string[]} packages */
function installCommand(packages) {
  return `apt-get install -y --no-install-recommends ${packages.join(' ')}`;
}
