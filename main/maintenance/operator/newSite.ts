import { readdir, rm } from 'node:fs/promises';
import path from 'node:path';
import type { BackupSummary } from '../../../shared/api/backups';
import type { KioskId } from '../../../shared/ballot';
import { KIOSK_ID_MAX } from '../../../shared/constants';
import { computeMargin } from '../../../shared/domain/reserves/unseen';
import { findKey, type KeyRecord, mergeKeys, toKnownKey } from '../../../shared/domain/site/keys';
import { toKnownTimeZone } from '../../../shared/domain/site/region';
import { type KioskSpec, pickVenueSettings, type SiteFile, siteIdSchema } from '../../../shared/domain/site/site';
import { localized } from '../../../shared/i18n/messages';
import type { ShopReader } from '../../core/tickets';
import { isLoopback } from '../../io/mesh/addresses';
import { generateBackupCode } from '../../io/site/backupCode';
import { dataFolder } from '../../io/site/folders';
import type { KioskFiles } from '../../io/site/keyFiles';
import { chooseKioskNumber } from '../../io/site/keyring';
import { enrolRoot, generateKeys } from '../../io/site/keys';
import { checkOwnFolders, loadSite, type Result, siteFilePath, toFailure } from '../../io/site/load';
import { FOLDER_MODE, makeFolder, syncFolder, writeDurably } from '../../io/storage/files';
import { escapeControls } from '../../lib/terminal';
import type { LedgerPlan, Unlogged } from '../handIn';
import { type AuditResult, auditOne } from './audit';
import type { SiteMetadata } from './historyVerifier';
import { type OtherWork, type RestoreResult, writeDataFolder } from './restore';
import { findSiteFolder, isUnfinished, openSource, openSourceWithSiteCode, RESTORE_MARKER_FILE } from './source';
import { loadTrustAnchor, NO_TRUST_ANCHOR, NO_TRUST_ANCHOR_MESSAGE, type TrustAnchor } from './trustAnchor';

/**
 * Restores a site on a machine that has none of the site's keys. The machine generates new keys, which become the root of the site's chain
 * of trust. All earlier kiosks are left behind: their tickets stay valid, but they can never link again.
 */

/** The site id to use if none can be taken from the backup, the old site file or the name of the parent folder. */
const FALLBACK_SITE = 'restored';

/** A backup or data folder whose history has passed the audit. */
export interface InspectedBackup {
  readonly summary: BackupSummary;
  readonly path: string;
  readonly code: string | null;
  readonly audit: AuditResult;
  readonly kiosk: KioskId;
  readonly offlineWork: LedgerPlan;
  readonly unlogged: Unlogged;
  /** The state after its entries and its offline work. */
  readonly shop: ShopReader;
  readonly metadata: SiteMetadata;
  /** The keys of the log and of the backup, and those that this machine knows. A backup from before a theft must not undo that theft. */
  readonly keys: readonly KeyRecord[];
}

/**
 * Verifies a backup or a data folder, and returns a summary from which the user decides whether to restore it. Without an anchor the
 * signer can't be authenticated, so the user must compare the summary's fingerprint with the one on the printed emergency sheet.
 * @param code the backup code, or null to try that of `localAnchor`
 * @param localAnchor what this machine knows. If that is about another site, only its fingerprint is used
 */
export async function inspectBackup(
  backup: string,
  code: string | null,
  localAnchor: TrustAnchor = NO_TRUST_ANCHOR,
): Promise<Result<InspectedBackup>> {
  const source = await openSourceWithSiteCode(backup, code, localAnchor.backupCode);
  if (!source.ok) return source;
  const { uid, header, kiosk } = source.value;
  const anchor = localAnchor.uid === uid ? localAnchor : { ...NO_TRUST_ANCHOR, fingerprint: localAnchor.fingerprint };
  if (anchor.problem !== null) return toFailure(anchor.problem);
  const { result, offlineWork, unlogged, shop, shiftNotes, metadata, isNewer } = await auditOne(source.value, anchor);
  if (isNewer) return toFailure(localized('data_newer', backup));
  const problem = result.finding?.what ?? result.problems.find((text) => text !== NO_TRUST_ANCHOR_MESSAGE);
  if (problem !== undefined || metadata === null) return toFailure(localized('backup_not_verified', escapeControls(problem ?? '')));

  const oldSiteFolder = findSiteFolder(backup);
  const loaded = await loadSite(siteFilePath(oldSiteFolder));
  const oldSite = loaded.ok && loaded.value.uid === uid ? loaded.value : null;
  const oldKeys = header?.keys ?? (oldSite === null ? [] : loadTrustAnchor(oldSiteFolder, oldSite).keys);
  const keys = mergeKeys(metadata.keys, [...oldKeys, ...anchor.keys]);
  // Only the key that the signature was checked with gives the fingerprint. Anybody can copy the site's public keys into a log.
  const { chain = [], fingerprint = null } = result.signer ?? {};
  const summary: BackupSummary = {
    site: siteIdSchema.safeParse(header?.site ?? oldSite?.site ?? path.basename(oldSiteFolder)).data ?? FALLBACK_SITE,
    place: metadata.venueSettings.place,
    uid,
    timeZone: metadata.venueSettings.timeZone,
    region: metadata.venueSettings.region,
    at: header?.at ?? metadata.lastBatchAt,
    fingerprint,
    chain: (fingerprint === null ? [] : chain).map((id) => ({
      kiosk: id,
      name: metadata.members.findLast((member) => member.node === id)?.name ?? `Kiosk ${id}`,
      isStolen: findKey(keys, id)?.state === 'stolen',
    })),
    sales: result.totals.sales,
    currency: result.totals.currency,
    uncertain: result.uncertain,
    ...(shiftNotes.length > 0 && { shiftNotes }),
    // A ledger that was damaged long ago stays in the folder. It is among the gaps for as long as that matters.
    isDamaged: source.value.gaps.length > 0 || offlineWork.warnings.some(({ code }) => code !== 'ledger_in_part'),
    events: result.totals.events
      .filter(({ remaining }) => remaining > 0)
      .map((event) => {
        const { lent, offSale, spec } = shop.inventory.get(event.id)!;
        return { ...event, free: event.capacity - event.sold - lent - offSale, margin: computeMargin(spec.keep, shop.members.length) };
      }),
  };
  return {
    ok: true,
    value: {
      summary,
      path: backup,
      code: code ?? localAnchor.backupCode,
      audit: result,
      kiosk,
      offlineWork,
      unlogged,
      shop,
      metadata,
      keys,
    },
  };
}

export interface NewSiteOptions {
  /** The new kiosk. `id` defaults to the next number that the site has never used. `name` defaults to "Kiosk N". A site whose kiosks were all on loopback ignores `host`. */
  readonly self: Pick<KioskSpec, 'host' | 'port'> & Partial<Pick<KioskSpec, 'id' | 'name'>>;
  /** Maps each event id to how many tickets may have been sold after the backup. Of the other events, only what may have happened is frozen. */
  readonly unseen: ReadonlyMap<string, number>;
  /** The offline work in the backups of other kiosks, from `compareWithOtherBackups`. */
  readonly otherWork?: readonly OtherWork[] | undefined;
  /** The folder that holds the user's sites. The data folder is created in it. */
  readonly home?: string | undefined;
  /** The data folder to use instead of the default one in `home`. It must be empty. */
  readonly data?: string;
}

/**
 * Restores a site as a single new kiosk with new keys. It writes the kiosk's data folder, and returns the site file and keys for the caller
 * to save. Until they are saved, nothing refers to the data folder, so the restore can simply be repeated after a crash or an error.
 * Existing data is never changed.
 */
export async function restoreAsNewSite(
  { summary, path: backup, code, audit, offlineWork, shop, metadata, keys: oldKeys }: InspectedBackup,
  { self, unseen, otherWork = [], home, data }: NewSiteOptions,
): Promise<Result<KioskFiles & RestoreResult>> {
  const { site: siteId, uid } = summary;
  const dataFolderFor = (kiosk: KioskId) => data ?? dataFolder(siteId, kiosk, home);
  const used = oldKeys.map(({ enrolment }) => enrolment.kiosk);
  const nextKiosk = chooseKioskNumber(used);
  let kiosk = self.id ?? nextKiosk;
  while (kiosk !== null && self.id === undefined && data === undefined && (await isInUse(dataFolderFor(kiosk)))) {
    used.push(kiosk);
    kiosk = chooseKioskNumber(used);
  }
  if (kiosk === null || nextKiosk === null) return toFailure(localized('restore_failed', `all ${KIOSK_ID_MAX} kiosk numbers are used up`));
  if (used.includes(kiosk))
    return toFailure(`kiosk ${kiosk} had other keys, and a number is never used twice: restore as kiosk ${nextKiosk}`);

  const keys = { ...generateKeys(), backupCode: generateBackupCode() };
  const root = enrolRoot(uid, kiosk, keys);
  const { kiosk: _, ...pin } = root;
  // Any other host would open the kiosk's port, and that of mDNS, on all addresses.
  const hosts = [...metadata.members, ...shop.roster.enrolledKiosks].map(({ host }) => host);
  const host = hosts.every(isLoopback) ? hosts[0]! : self.host;
  const member = { name: self.name ?? `Kiosk ${kiosk}`, host, port: self.port, priority: 0 };
  const { events } = metadata.bootstrap;
  const site: SiteFile = {
    site: siteId,
    uid,
    ...pickVenueSettings(metadata.venueSettings),
    // The log keeps its own time zone. A site file must name one that this machine knows.
    timeZone: toKnownTimeZone(metadata.venueSettings.timeZone),
    kiosks: [{ id: kiosk, ...member, keys: pin }],
    members: [kiosk],
    events,
  };

  const folder = dataFolderFor(kiosk);
  const marker = path.join(folder, RESTORE_MARKER_FILE);
  const source = checkOwnFolders(folder) ?? (await openSource(backup, code));
  if (!source.ok) return source;
  try {
    if (await isUnfinished(folder)) await rm(folder, { recursive: true });
    await makeFolder(folder, FOLDER_MODE);
    await writeDurably(marker, '');
    const generation = await writeDataFolder({
      data: folder,
      source: source.value,
      audit,
      offlineWork,
      otherWork,
      self: { node: kiosk, ...member },
      unseen,
      keys: [...oldKeys, toKnownKey(root)],
    });
    await rm(marker);
    await syncFolder(folder);
    return { ok: true, value: { ...generation, site, kiosk, keys } };
  } catch (error) {
    return toFailure(localized('restore_failed', (error as Error).message));
  }
}

async function isInUse(folder: string): Promise<boolean> {
  return (await readdir(folder).catch(() => [])).length > 0 && !(await isUnfinished(folder));
}
