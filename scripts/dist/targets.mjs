import { existsSync } from 'node:fs';
import { request } from '../setup/network.mjs';
import { errorMessage, SetupError } from '../setup/report.mjs';

const PROBE_TIMEOUT_MS = 8_000;
const BUILDER_TOOLS_URL = 'https://github.com/electron-userland/electron-builder-binaries/releases/';

/**
 * A package format for one operating system. `needsDownload` is true if electron-builder has to download a tool to build it.
 * @typedef {{ name: string, platform: NodeJS.Platform, needsDownload: boolean }} Target
 */
/** @type {Target[]} */
const TARGETS = [
  { name: 'dir', platform: 'linux', needsDownload: false },
  { name: 'tar.gz', platform: 'linux', needsDownload: false },
  { name: 'deb', platform: 'linux', needsDownload: false },
  { name: 'AppImage', platform: 'linux', needsDownload: true },
  { name: 'dir', platform: 'win32', needsDownload: false },
  { name: 'nsis', platform: 'win32', needsDownload: true },
  { name: 'dir', platform: 'darwin', needsDownload: false },
  { name: 'dmg', platform: 'darwin', needsDownload: true },
];
/** @type {Record<string, string>} */
const SYSTEM_NAMES = { linux: 'Linux', win32: 'Windows', darwin: 'macOS' };

/**
 * Returns the package formats to build.
 * @throws SetupError if a requested format can't be built on this system
 * @param {readonly string[]} requestedNames empty for all that this system can make
 * @param {NodeJS.Platform} platform
 * @returns {Target[]}
 */
export function chooseTargets(requestedNames, platform) {
  const availableTargets = TARGETS.filter((target) => target.platform === platform);
  if (availableTargets.length === 0) throw new SetupError(`no packages are made on ${platform}; make them on Linux, Windows or macOS`);
  if (requestedNames.length === 0) return availableTargets;
  return requestedNames.map((requestedName) => {
    const target = availableTargets.find(({ name }) => name.toLowerCase() === requestedName.toLowerCase());
    if (target !== undefined) return target;
    const foreignTarget = TARGETS.find(({ name }) => name.toLowerCase() === requestedName.toLowerCase());
    const names = availableTargets.map(({ name }) => name).join(', ');
    throw new SetupError(
      foreignTarget === undefined
        ? `there is no package "${requestedName}"; on this system there are: ${names}`
        : `${foreignTarget.name} is made on ${SYSTEM_NAMES[foreignTarget.platform]}: run npm run dist -- ${foreignTarget.name} there. Here there are: ${names}`,
    );
  });
}

/** Returns why a package can't be built now and what to do about it, or null if it can be built. @param {Target} target */
export async function whyUnbuildable(target) {
  const lacksDpkg = target.name === 'deb' && !existsSync('/usr/bin/dpkg-deb');
  if (!lacksDpkg && !target.needsDownload) return null;
  const failure = await request(new URL(BUILDER_TOOLS_URL), AbortSignal.timeout(PROBE_TIMEOUT_MS), () => null).catch(errorMessage);
  return failure && `${target.name} needs ${lacksDpkg ? 'dpkg-deb or ' : ''}a tool of electron-builder's, and ${failure}`;
}
