import { execFile } from 'node:child_process';
import path from 'node:path';
import { promisify } from 'node:util';
import { ROOT, readJson } from './setup/paths.mjs';
import { resolveCommand } from './setup/processes.mjs';
import { log } from './setup/report.mjs';

/** The licences allowed for packages that ship in this MIT-licensed app. Any other licence has to be reviewed first. */
const SHIPPED_LICENCES = ['MIT', 'ISC', 'BSD-2-Clause', 'BSD-3-Clause', 'Apache-2.0', '0BSD', 'BlueOak-1.0.0', 'Python-2.0', 'OFL-1.1'];
/** Licences that are allowed for development tools, which don't ship. */
const TOOL_LICENCES = [...SHIPPED_LICENCES, 'MPL-2.0', 'CC-BY-4.0', 'WTFPL'];
/**
 * Shipped packages whose licence has been reviewed. MPL-2.0 does not extend to this app's own code as long as the package's files are
 * unchanged.
 */
const REVIEWED_PACKAGES = ['ical.js'];
/** Licences of packages without a valid licence field, taken by hand from their LICENSE files. @type {Record<string, string>} */
const LICENCE_OVERRIDES = { '@seald-io/binary-search-tree': 'MIT', 'xmlhttprequest-ssl': 'MIT' };
const AUDIT_TIMEOUT_MS = 30_000;
const AUDIT_BYTES_MAX = 64 * 1024 * 1024;
const execute = promisify(execFile);

/**
 * Reports whether an SPDX licence expression can be satisfied with the allowed licences.
 * @param {unknown} licence
 * @param {readonly string[]} allowed
 */
export function isLicenceAllowed(licence, allowed) {
  const text = String(licence ?? '').replace(/[()]/g, '');
  return text.split(' OR ').some((choice) => choice.split(' AND ').every((part) => allowed.includes(part.trim())));
}

/**
 * Checks the dependencies' versions, checksums, install scripts and licences, and returns one message per problem.
 * @param {{ dependencies?: object, devDependencies?: object, optionalDependencies?: object, allowScripts?: Record<string, boolean> }} manifest
 * @param {{ lockfileVersion: number, packages: Record<string, any> }} lock package-lock.json
 * @param {(folder: string) => string | undefined} findLicence returns the licence of an installed package, where the lock file has none
 */
export function findProblems(manifest, lock, findLicence) {
  const problems = [];
  const declaredVersions = { ...manifest.dependencies, ...manifest.devDependencies, ...manifest.optionalDependencies };
  for (const [name, version] of Object.entries(declaredVersions)) {
    if (!/^\d+\.\d+\.\d+$/.test(version)) problems.push(`package.json: ${name} is "${version}", and has to name one version`);
    const lockedVersion = lock.packages[`node_modules/${name}`]?.version;
    if (lockedVersion !== version)
      problems.push(`${name} is ${version} in package.json and ${lockedVersion} in the lock file: run npm install`);
  }
  for (const [folder, entry] of Object.entries(lock.packages)) {
    if (folder === '') continue;
    const name = entry.name ?? folder.slice(folder.lastIndexOf('node_modules/') + 'node_modules/'.length);
    if (entry.link) problems.push(`${folder} is a link to somewhere else`);
    if (!/^sha512-[A-Za-z0-9+/]{86}==$/.test(entry.integrity ?? '')) problems.push(`${folder} has no SHA-512 in the lock file`);
    if (entry.resolved !== undefined && !/^https:/.test(entry.resolved)) problems.push(`${folder} comes from ${entry.resolved}`);
    if (entry.hasInstallScript && manifest.allowScripts?.[name] !== false)
      problems.push(`${folder} runs a script when it is installed: look at it, and say in allowScripts that it must not`);
    const licence = entry.license ?? findLicence(folder) ?? LICENCE_OVERRIDES[name];
    const allowed = entry.dev || entry.devOptional || REVIEWED_PACKAGES.includes(name) ? TOOL_LICENCES : SHIPPED_LICENCES;
    if (!isLicenceAllowed(licence, allowed))
      problems.push(`${folder} has the licence ${licence ?? 'that it does not name'}: it is not on the list of scripts/dependencies.mjs`);
  }
  return problems;
}

/** Returns the licence that an installed package declares, if any. @param {string} folder */
export function readInstalledLicence(folder) {
  try {
    return readJson(path.join(ROOT, folder, 'package.json')).license;
  } catch {
    return undefined;
  }
}

/** Electron ships with the app, although package.json lists it as a development dependency. */
const RUNTIME_PACKAGE = 'electron';
const FAILING_SEVERITIES = ['high', 'critical'];

/**
 * An entry of `npm audit --json`.
 * @typedef {{ name: string, severity: string, range: string, nodes: string[], via: (string | { title: string, url: string })[] }} Vulnerability
 */

/**
 * Returns one message for each serious known vulnerability in a package that ships, or null if the registry does not answer.
 * Minor vulnerabilities, and those in development tools, are only printed.
 * @param {{ packages: Record<string, any> }} lock package-lock.json
 * @param {string} [registry] default: npm's own setting
 */
export async function findVulnerabilities(lock, registry) {
  const args = ['audit', '--json', ...(registry === undefined ? [] : ['--registry', registry])];
  // npm exits with status 1 if it finds any vulnerability, so take the output from the error in that case.
  const { stdout } = await execute(...resolveCommand('npm', args), {
    cwd: ROOT,
    timeout: AUDIT_TIMEOUT_MS,
    maxBuffer: AUDIT_BYTES_MAX,
  }).catch((error) => error);
  /** @type {Record<string, Vulnerability> | undefined} */
  const vulnerabilities = parseJson(stdout)?.vulnerabilities;
  if (vulnerabilities === undefined) return null;
  const problems = [];
  for (const { name, severity, range, nodes, via } of Object.values(vulnerabilities)) {
    const isShipped =
      name === RUNTIME_PACKAGE || nodes.some((folder) => !lock.packages[folder]?.dev && !lock.packages[folder]?.devOptional);
    const causes = via.map((cause) => (typeof cause === 'string' ? `by ${cause}` : `${cause.title}, ${cause.url}`)).join('; ');
    const text = `${[name, range].filter(Boolean).join(' ')} has a vulnerability (${severity}: ${causes})`;
    if (isShipped && FAILING_SEVERITIES.includes(severity)) problems.push(`${text}: take a version that has none`);
    else log(`${text}; ${isShipped ? 'it ships, but is not serious' : 'it does not ship'}`);
  }
  return problems;
}

/** @param {string} text */
function parseJson(text) {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

async function main() {
  const lock = readJson(path.join(ROOT, 'package-lock.json'));
  const problems = findProblems(readJson(path.join(ROOT, 'package.json')), lock, readInstalledLicence);
  const vulnerabilityProblems = await findVulnerabilities(lock);
  if (vulnerabilityProblems === null) log('npm audit does not answer, so known vulnerabilities were not checked');
  else problems.push(...vulnerabilityProblems);
  for (const problem of problems) log(problem);
  if (problems.length === 0) log('every dependency is pinned, has a checksum and an allowed licence, and runs no script');
  return problems.length === 0 ? 0 : 1;
}

if (process.argv[1] === import.meta.filename) process.exitCode = await main();
