import { stat } from 'node:fs/promises';
import { listPinnedEnrolments } from '../../../shared/domain/site/site';
import { exists, isAccessibleToOthers } from '../storage/files';
import { keysFile, keysFolder, loadKeys } from './keyFiles';
import { verifyEnrolment } from './keys';
import { checkNames, loadSite, type Result, siteFilePath } from './load';

export interface SiteCheck {
  /** One message per problem. The list is empty if everything is fine. */
  readonly problems: readonly string[];
  /** The number of kiosks whose keys are in the folder. An installed kiosk has only its own. */
  readonly kiosks: number;
}

/**
 * Checks a site's folder: the site file, the signatures of the public keys that it pins, and all private keys in the folder. At least one
 * kiosk must have its keys there.
 */
export async function checkSite(folder: string): Promise<Result<SiteCheck>> {
  const file = siteFilePath(folder);
  const loaded = await loadSite(file);
  if (!loaded.ok) return loaded;
  const site = loaded.value;
  const pins = listPinnedEnrolments(site);
  const problems = [checkNames(file, site)?.message ?? []].flat();
  for (const pin of pins) {
    // Skip the check if the site file does not list the signer. That is normal for a kiosk that joined by pairing.
    const signer = pins.find(({ kiosk }) => kiosk === (pin.by ?? pin.kiosk));
    if (signer !== undefined && !verifyEnrolment(site.uid, pin, signer))
      problems.push(`the keys of kiosk ${pin.kiosk} in ${file} were not signed for this site: bring back the file's original uid and keys`);
  }
  let kiosks = 0;
  for (const { id } of site.kiosks) {
    if (!(await exists(keysFolder(folder, id)))) continue;
    kiosks += 1;
    const keys = loadKeys(folder, site, id);
    const keyFile = keysFile(folder, id);
    if (!keys.ok) problems.push(keys.message);
    else if (isAccessibleToOthers(await stat(keyFile))) problems.push(`the keys in ${keyFile} can be read by others: chmod 600 it`);
  }
  if (kiosks === 0) problems.push(`there are no kiosk's keys in ${folder}: it holds a template, or only a copy of site.json`);
  return { ok: true, value: { problems, kiosks } };
}
