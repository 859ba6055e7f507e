import type { KioskId } from '../../shared/ballot';
import type { KioskSpec, SiteFile } from '../../shared/domain/site';
import { dataFolder, defaultSiteFile } from '../site/folders';
import { findKiosk, loadSite, type Result } from '../site/load';

export interface KioskLocation {
  readonly siteFile: string;
  readonly site: SiteFile;
  readonly spec: KioskSpec;
  /** The kiosk's data folder. It may not exist. */
  readonly data: string;
}

/** Looks up a kiosk in its site file. `paths` overrides the defaults, which are `defaultSiteFile` and the standard data folder. */
export async function locateKiosk(
  kiosk: KioskId,
  paths: { readonly site?: string; readonly data?: string },
): Promise<Result<KioskLocation>> {
  const siteFile = paths.site ?? defaultSiteFile(kiosk);
  const site = await loadSite(siteFile);
  if (!site.ok) return site;
  const spec = findKiosk(site.value, siteFile, kiosk);
  if (!spec.ok) return spec;
  return { ok: true, value: { siteFile, site: site.value, spec: spec.value, data: paths.data ?? dataFolder(site.value.site, kiosk) } };
}
