import type { KioskId } from '../../shared/ballot';
import { AUTHORITY_DAYS, KIOSK_DAYS, renewAuthority } from './authority';
import { changeTicketKeys, readAuthority, writeAuthority, writeBundle, writeSite } from './create';
import { issuedTo, kiosksInUse } from './issued';
import { findKiosk, loadSite, type Result, readExpiry, refused, siteFileIn } from './load';

const DAY_MS = 24 * 60 * 60 * 1000;

export interface RenewOptions {
  readonly folder: string;
  /** The kiosk whose certificate is renewed, or null for all kiosks that are not revoked. */
  readonly kiosk: KioskId | null;
  readonly days: number | null;
}

export interface Renewed {
  readonly kiosks: readonly KioskId[];
  readonly until: Date;
}

/**
 * Makes new keys and certificates for kiosks. If they would outlive the authority's certificate, that is renewed first, with the same
 * key, so that old and new bundles can still link.
 */
export async function renewSite({ folder, kiosk, days }: RenewOptions): Promise<Result<Renewed>> {
  const file = siteFileIn(folder);
  const site = await loadSite(file);
  if (!site.ok) return site;
  const loadedAuthority = await readAuthority(folder, site.value);
  if (!loadedAuthority.ok) return loadedAuthority;
  const spec = kiosk === null ? null : findKiosk(site.value, file, kiosk);
  if (spec?.ok === false) return spec;
  const lifetime = days ?? KIOSK_DAYS;
  let authority = loadedAuthority.value;
  if (readExpiry({ key: '', cert: authority.cert, ca: authority.cert }) < Date.now() + Math.min(lifetime, AUTHORITY_DAYS) * DAY_MS) {
    authority = await renewAuthority(authority, site.value.site, site.value.uid);
    await writeAuthority(folder, authority);
  }
  const inUse = await kiosksInUse(folder, site.value);
  const specs = spec === null ? site.value.kiosks.filter(({ id }) => inUse.includes(id)) : [spec.value];
  for (const { id, host } of specs) await writeBundle(folder, authority, id, host, lifetime);
  return { ok: true, value: { kiosks: specs.map(({ id }) => id), until: new Date(Date.now() + lifetime * DAY_MS) } };
}

export interface Revoked {
  /** How many certificates the kiosk has ever had. All of them are now revoked. */
  readonly certificates: number;
  readonly others: readonly KioskId[];
}

/** Revokes every certificate that the kiosk ever had. */
export async function revokeKiosk(folder: string, kiosk: KioskId): Promise<Result<Revoked>> {
  const file = siteFileIn(folder);
  const site = await loadSite(file);
  if (!site.ok) return site;
  const authority = await readAuthority(folder, site.value);
  if (!authority.ok) return authority;
  const issued = await issuedTo(folder, kiosk);
  if (issued.length === 0)
    return refused(`no certificate was ever made for kiosk ${kiosk} in ${folder}: look at the number, and at the folder`);
  const { revoked = [] } = site.value;
  const updatedSite = { ...site.value, revoked: [...new Set([...revoked, ...issued])] };
  await writeSite(file, updatedSite);
  return { ok: true, value: { certificates: issued.length, others: await kiosksInUse(folder, updatedSite) } };
}

/** Revokes a stolen kiosk's certificates, and creates a new key for signing tickets, which that kiosk does not get. */
export async function fenceStolen(folder: string, kiosk: KioskId): Promise<Result<Revoked>> {
  // Revoke first, so that the kiosk does not get the new key.
  const revoked = await revokeKiosk(folder, kiosk);
  if (!revoked.ok) return revoked;
  const rotated = await changeTicketKeys(folder, false);
  return rotated.ok ? revoked : rotated;
}
