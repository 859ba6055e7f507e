import type { KioskId } from '../../shared/ballot';
import type { KioskSpec, SiteFile } from '../../shared/domain/site';
import { dataFolder, demoSiteFile } from '../site/folders';
import { findKiosk, loadSite, type Result } from '../site/load';

/** A kiosk, and where its files are on this machine. */
export interface KioskLocation {
  readonly siteFile: string;
  readonly site: SiteFile;
  readonly spec: KioskSpec;
  /** The kiosk's data folder. It may not exist. */
  readonly data: string;
}

/** Looks a kiosk up in its site file. @param paths the site file and the data folder; by default the demo site and the usual folder */
export async function locateKiosk(
  kiosk: KioskId,
  paths: { readonly site?: string; readonly data?: string },
): Promise<Result<KioskLocation>> {
  const siteFile = paths.site ?? demoSiteFile();
  const site = await loadSite(siteFile);
  if (!site.ok) return site;
  const spec = findKiosk(site.value, siteFile, kiosk);
  if (!spec.ok) return spec;
  return { ok: true, value: { siteFile, site: site.value, spec: spec.value, data: paths.data ?? dataFolder(site.value.site, kiosk) } };
}
