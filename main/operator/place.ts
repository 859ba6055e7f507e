import { type KioskId, kioskIdSchema } from '../../shared/ballot';
import type { KioskSpec, SiteFile } from '../../shared/domain/site';
import { dataFolder, demoSiteFile, fromCaller } from '../site/folders';
import { findKiosk, loadSite, type Result } from '../site/load';

/** The kiosk that the operator's command is about. */
export interface Place {
  readonly siteFile: string;
  readonly site: SiteFile;
  readonly spec: KioskSpec;
  /** The kiosk's data folder. It may not exist. */
  readonly data: string;
}

/** Reads a kiosk's number from the command line; null if it is invalid. */
export function parseKioskId(word: string | undefined): KioskId | null {
  const kiosk = kioskIdSchema.safeParse(/^\d+$/.test(word ?? '') ? Number(word) : Number.NaN);
  return kiosk.success ? kiosk.data : null;
}

/** @param options relative paths count from the caller's folder. The defaults are the demo site and the usual data folder */
export async function findPlace(
  kiosk: KioskId,
  options: { readonly site?: string | undefined; readonly data?: string | undefined },
): Promise<Result<Place>> {
  const siteFile = options.site === undefined ? demoSiteFile() : fromCaller(options.site);
  const site = await loadSite(siteFile);
  if (!site.ok) return site;
  const spec = findKiosk(site.value, siteFile, kiosk);
  if (!spec.ok) return spec;
  const data = options.data === undefined ? dataFolder(site.value.site, kiosk) : fromCaller(options.data);
  return { ok: true, value: { siteFile, site: site.value, spec: spec.value, data } };
}
