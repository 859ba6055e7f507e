import { copyFileSync, existsSync, mkdirSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { run } from '../setup/command.mjs';
import { builtProgramPath, readJson } from '../setup/paths.mjs';

/**
 * Validates a site and prepares its files in a working folder: the public files for the packages (`publicFiles`), and the provisioning
 * files with their codes. The provisioning files and codes of an earlier run are not replaced until `publish` is called.
 * @param {string} folder the site's folder
 * @param {string} releaseFolder the folder of all packages
 * @throws SetupError if the site file or a kiosk's bundle is invalid
 */
export async function prepareSite(folder, releaseFolder) {
  const publicFiles = path.join(releaseFolder, '.made', 'site');
  const stagingFolder = path.join(releaseFolder, '.made', 'provisioning');
  for (const workFolder of [publicFiles, stagingFolder]) rmSync(workFolder, { recursive: true, force: true });
  mkdirSync(publicFiles, { recursive: true });
  // This also checks that the site's id is a plain name, so it must come before the id is used in a path.
  const codeList = await run(process.execPath, [builtProgramPath('cli'), 'site', 'provision', folder, '--to', stagingFolder]);
  const { site } = readJson(path.join(folder, 'site.json'));
  // Copy only these files, so that no secret from the site's folder gets into a package.
  for (const name of ['site.json', 'tickets.pub'])
    if (existsSync(path.join(folder, name))) copyFileSync(path.join(folder, name), path.join(publicFiles, name));

  const output = path.join(releaseFolder, site);
  const provisioning = path.join(output, 'provisioning');
  const codes = path.join(output, 'codes.txt');
  writeFileSync(path.join(stagingFolder, 'codes.txt'), codeList.split(stagingFolder).join(provisioning), { mode: 0o600, flush: true });
  const publish = () => {
    mkdirSync(provisioning, { recursive: true, mode: 0o700 });
    const names = provisioningFiles(stagingFolder);
    for (const name of names) renameSync(path.join(stagingFolder, name), path.join(provisioning, name));
    renameSync(path.join(stagingFolder, 'codes.txt'), codes);
    for (const name of provisioningFiles(provisioning)) if (!names.includes(name)) rmSync(path.join(provisioning, name));
  };
  return { output, publicFiles, provisioning, codes, publish };
}

/** @param {string} folder */
function provisioningFiles(folder) {
  return readdirSync(folder).filter((name) => name.endsWith('.provision'));
}
