import type { KioskId } from '../../shared/ballot';
import { AUTHORITY_VALIDITY_DAYS, KIOSK_VALIDITY_DAYS, renewAuthority } from './authority';
import { changeTicketKeys, loadSiteWithAuthority, writeAuthority, writeBundle, writeSite } from './create';
import { kiosksInUse, readIssuedSerials } from './issued';
import { findKiosk, type Result, readExpiry, refused, siteFileIn } from './load';

const DAY_MS = 24 * 60 * 60 * 1000;

export interface RenewOptions {
  readonly folder: string;
  /** The kiosk whose certificate is renewed, or null for all kiosks that are not revoked. */
  readonly kiosk: KioskId | null;
  readonly days: number | null;
}

export interface RenewResult {
  readonly kiosks: readonly KioskId[];
  /** When the new certificates expire. */
  readonly until: Date;
}

/**
 * Makes new keys and certificates for kiosks. If they would outlive the authority's certificate, that is renewed first, with the same
 * key, so that old and new bundles can still link.
 */
export async function renewSite({ folder, kiosk, days }: RenewOptions): Promise<Result<RenewResult>> {
  const loaded = await loadSiteWithAuthority(folder);
  if (!loaded.ok) return loaded;
  const { site } = loaded.value;
  const spec = kiosk === null ? null : findKiosk(site, siteFileIn(folder), kiosk);
  if (spec?.ok === false) return spec;
  const lifetimeDays = days ?? KIOSK_VALIDITY_DAYS;
  let { authority } = loaded.value;
  if (
    readExpiry({ key: '', cert: authority.cert, ca: authority.cert }) <
    Date.now() + Math.min(lifetimeDays, AUTHORITY_VALIDITY_DAYS) * DAY_MS
  ) {
    authority = await renewAuthority(authority, site.site, site.uid);
    await writeAuthority(folder, authority);
  }
  const activeKiosks = await kiosksInUse(folder, site);
  const specs = spec === null ? site.kiosks.filter(({ id }) => activeKiosks.includes(id)) : [spec.value];
  for (const { id, host } of specs) await writeBundle(folder, authority, id, host, lifetimeDays);
  return { ok: true, value: { kiosks: specs.map(({ id }) => id), until: new Date(Date.now() + lifetimeDays * DAY_MS) } };
}

export interface RevokeResult {
  /** How many certificates the kiosk has ever had. All of them are now revoked. */
  readonly certificates: number;
  /** The kiosks that are not revoked. */
  readonly others: readonly KioskId[];
}

/** Revokes every certificate that the kiosk ever had. */
export async function revokeKiosk(folder: string, kiosk: KioskId): Promise<Result<RevokeResult>> {
  const loaded = await loadSiteWithAuthority(folder);
  if (!loaded.ok) return loaded;
  const { site } = loaded.value;
  const serials = await readIssuedSerials(folder, kiosk);
  if (serials.length === 0)
    return refused(`no certificate was ever made for kiosk ${kiosk} in ${folder}: look at the number, and at the folder`);
  const { revoked = [] } = site;
  const updatedSite = { ...site, revoked: [...new Set([...revoked, ...serials])] };
  await writeSite(siteFileIn(folder), updatedSite);
  return { ok: true, value: { certificates: serials.length, others: await kiosksInUse(folder, updatedSite) } };
}

/** Revokes a stolen kiosk's certificates, and creates a new key for signing tickets, which that kiosk does not get. */
export async function fenceStolenKiosk(folder: string, kiosk: KioskId): Promise<Result<RevokeResult>> {
  // Revoke first, so that the kiosk does not get the new key.
  const revokeResult = await revokeKiosk(folder, kiosk);
  if (!revokeResult.ok) return revokeResult;
  const rotateResult = await changeTicketKeys(folder, false);
  return rotateResult.ok ? revokeResult : rotateResult;
}
