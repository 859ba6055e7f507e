import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { run } from '../setup/command.mjs';
import { builtProgramPath } from '../setup/paths.mjs';

/**
 * Writes the site template to include in a site-specific package. Returns the template's path and the output folder for the site's
 * packages.
 * @param {string} source a site's folder, a site file or a template
 * @param {string} releaseFolder the folder of all packages
 * @throws SetupError if the source is invalid
 */
export async function prepareSite(source, releaseFolder) {
  // `site template` also checks that the site's id is a plain name, so the id is safe to use in a path.
  const text = await run(process.execPath, [builtProgramPath('cli'), 'site', 'template', source]);
  const template = path.join(releaseFolder, '.made', 'template.json');
  mkdirSync(path.dirname(template), { recursive: true });
  writeFileSync(template, text);
  return { template, output: path.join(releaseFolder, JSON.parse(text).site) };
}

/**
 * Returns the revision number for a package that is built at `time`, such as 20261128190000. The revision is part of the Debian package's
 * version, so apt installs every newer build over an older one, even if only the site template differs.
 * @param {Date} time
 */
export function formatRevision(time) {
  return time.toISOString().replace(/\D|\d{3}Z/g, '');
}
