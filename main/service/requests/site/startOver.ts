import type { KioskId } from '../../../../shared/ballot';
import { CHANGE_TIMEOUT_MS } from '../../../../shared/commands/fields.format';
import { handInSummarySchema, type StartedOver } from '../../../../shared/commands/site/invite';
import { findKey, toKnownKey } from '../../../../shared/domain/site/keys';
import { isMember, isOnline, listStranded } from '../../../../shared/readiness/members';
import { deriveReserveId, type ShopReader } from '../../../core/tickets';
import {
  countNews,
  describeMissingReserves,
  findMissingReserves,
  findOwnLog,
  type HandIn,
  type HandInSummary,
  type MissingReserve,
  summarizeHandIn,
  wouldFreeMissing,
} from '../../../maintenance/handIn';
import type { FormerKiosk, RefusalReason } from '../../../maintenance/pairing/inviter';
import { findVotingIncarnation, isFromLostData } from '../../status/reserveViews';
import { acceptHandIn } from '../handIn/import';
import type { Author, HandlerDeps } from '../handler';

interface Fetched extends Pick<StartedOver, 'distrusted'> {
  readonly handIn: HandIn;
  readonly summary: HandInSummary;
  /** All that the machine has sent, even if its log is left out of `handIn`. */
  readonly whole: HandIn;
}

/**
 * Takes the data of a machine that starts over, and then retires its old key. Each step does nothing if it is repeated, so the machine can
 * come again after any failure. Call it only after a majority has confirmed this kiosk's log.
 * @returns null if the machine comes from another site, which is none of this site's business
 */
export async function closeFormerKiosk(old: FormerKiosk, author: Author, deps: HandlerDeps): Promise<StartedOver | RefusalReason | null> {
  if (old.uid !== deps.files.site.uid) return null;
  const kiosk = findOwnKiosk(old, deps);
  if (kiosk !== undefined && isNeeded(kiosk, deps)) return 'needed';
  const outcome = isStolen(old, deps) ? ({ handIn: 'stolen' } as const) : await takeHandIn(old, kiosk, author, deps);
  if (outcome === null) return 'not_handed_in';
  // The hand-in may have brought the key.
  const retiring = findOwnKiosk(old, deps);
  if (retiring !== undefined) {
    // A manager may have taken minutes to answer.
    if (isNeeded(retiring, deps)) return 'needed';
    if (!(await retire(retiring, author, deps))) return 'not_retired';
  }
  const stranded = retiring === undefined ? [] : listStranded(deps.feed.view.kiosks, retiring);
  return { kiosk: old.kiosk, ...outcome, ...(stranded.length > 0 && { stranded }) };
}

/**
 * Returns the kiosk that has the machine's key. The number alone says nothing, because a recovery may have given it to another. A clone of
 * this kiosk is nobody, or a site with one voter could never take it back.
 */
function findOwnKiosk({ kiosk, key }: FormerKiosk, { self, files }: HandlerDeps): KioskId | undefined {
  return kiosk !== self.id && key !== null && files.keyring.get(kiosk)?.signing === key.signing ? kiosk : undefined;
}

/** Reports whether the members that would remain lack a majority. That happens if a clone of the machine votes with its key. */
function isNeeded(kiosk: KioskId, { feed }: HandlerDeps): boolean {
  const members = feed.view.kiosks.filter(isMember);
  const others = members.filter(({ id }) => id !== kiosk);
  const voters = others.filter((other) => other.membership !== 'lost' && isOnline(other));
  return others.length < members.length && 2 * voters.length <= others.length;
}

/** A machine without its keys is judged by the number that it names. */
function isStolen({ key, kiosk }: FormerKiosk, { files: { keyring } }: HandlerDeps): boolean {
  if (key === null) return keyring.stateOf(kiosk) === 'stolen';
  return keyring.keys.some(({ enrolment, state }) => enrolment.signing === key.signing && state === 'stolen');
}

/**
 * Reports whether a machine's log may be false.
 * - If no recovery lies between it and the site's, it is false if it has an epoch that the site's lacks, and may be if it lacks another
 *   kiosk's revocation. An honest one has nothing that the site lacks, unless the machine is a clone.
 * - Across a recovery, honest logs differ too. It may be false if a theft follows the last epoch that the two have in common.
 */
function mayBeDeceived({ log, kiosk: own }: FormerKiosk, { files, engine }: HandlerDeps): boolean {
  const { epochs, roster } = engine.shop;
  const isSameLog = (log?.id ?? '') === (files.keyring.log?.id ?? '');
  const theirs = log === null ? [] : [...log.earlier, log.epoch];
  const common = theirs.findLast((epoch) => epochs.some(({ slot, hash }) => slot === epoch.slot && hash === epoch.hash));
  if (isSameLog && common !== log?.epoch) return true;
  return roster.keys.some(
    ({ enrolment: { kiosk }, state }) =>
      kiosk !== own && (isSameLog || state === 'stolen') && (roster.findRevocationSlot(kiosk) ?? 0) > (common?.slot ?? 0),
  );
}

/** Fetches what may be entered, and compares it with the log. Returns null if the data have not arrived. */
async function fetchHandIn(old: FormerKiosk, deps: HandlerDeps): Promise<Fetched | null> {
  const sent = await old.fetchHandIn('all');
  if (sent === null) return null;
  const whole = { ...sent, kiosk: old.kiosk };
  const all = await summarizeHandIn(whole, deps);
  if (!mayBeDeceived(old, deps)) return { handIn: whole, summary: all, whole };
  // The first hand-in has left out of the ledgers what its log claims to have.
  const ledgers = await old.fetchHandIn('ledgers');
  if (ledgers === null) return null;
  const handIn = { ...ledgers, kiosk: old.kiosk, log: null, keys: ledgers.keys.map(({ enrolment }) => toKnownKey(enrolment)) };
  const summary = await summarizeHandIn(handIn, deps);
  const countLeftOut = (field: 'sales' | 'cents') => Math.max(0, all[field] + all.lost[field] - summary[field] - summary.lost[field]);
  const distrusted = { sales: countLeftOut('sales'), cents: countLeftOut('cents') };
  const hasMore = countNews(all) > countNews(summary) || whole.unread.length > ledgers.unread.length;
  return { handIn, summary, whole, ...(hasMore && { distrusted }) };
}

/**
 * Returns null if the data have not arrived, no manager has answered, or the log has taken only some of them.
 * @param kiosk the number that the machine's key has at this site, if any
 */
async function takeHandIn(
  old: FormerKiosk,
  kiosk: KioskId | undefined,
  author: Author,
  deps: HandlerDeps,
): Promise<Omit<StartedOver, 'kiosk'> | null> {
  const fetched = await fetchHandIn(old, deps);
  if (fetched === null) return null;
  const { handIn, summary, whole, ...leftOut } = fetched;
  // A log that is declined, or may be false, withholds nothing. Its reserves are named all the same.
  const findMissing = () => findMissingReserves(deps.engine.shop, findOwnLog(whole, deps));
  const notes = toReserveNotes(await findMissing());
  const isNew = countNews(summary) > 0;
  // The machine's own key is retired in the next step.
  const ownKey = handIn.keys.find(({ enrolment }) => enrolment.signing === old.key?.signing);
  const leftBehind = summary.leftBehind.filter((other) => other !== old.kiosk || ownKey?.enrolment.kiosk !== other);
  const { shiftNotes, reserveNotes, changes, awaitsUpdate } = summary;
  const question = {
    ...handInSummarySchema.parse({ ...summary, leftBehind }),
    ...(shiftNotes && { shiftNotes }),
    ...(changes && { changes }),
    ...(awaitsUpdate && { awaitsUpdate }),
    ...(reserveNotes ? { reserveNotes } : notes),
  };
  const answer = isNew ? await old.ask(question) : 'unanswered';
  if (answer === null) return null;
  if (answer === false) {
    deps.log(`a manager has declined the data of kiosk ${old.kiosk}; sales in them that the log lacks: ${summary.sales}`);
    return { handIn: 'declined', ...leftOut, ...notes };
  }
  const report = await acceptHandIn(handIn, answer, author, deps);
  deps.log(`the data of kiosk ${old.kiosk}: ${report.ok ? `new sales: ${report.sales.length}` : report.message}`);
  if (!report.ok) return null;
  const missing = await findMissing();
  // What was lost, could not be read, or may have happened, may hold later sales.
  const { reserves } = deps.engine.shop;
  const needsLedger = handIn.log === null || reserves.all.some((reserve) => reserve.kiosk === kiosk);
  const voted = findVotingIncarnation(deps.engine.shop, old.kiosk);
  const isWhole =
    (voted === undefined || voted === old.incarnation) &&
    report.warnings.length === 0 &&
    !report.uncertain?.sales &&
    (reserves.frozen.view().length === 0 || accountsForFrozen(whole.keys, deps.engine.shop)) &&
    leftOut.distrusted === undefined &&
    !wouldFreeMissing(deps.engine.shop, old.kiosk, missing) &&
    (handIn.ledgers.length > 0 || !needsLedger);
  return {
    handIn: isNew ? 'accepted' : 'none',
    ...leftOut,
    ...(report.warnings.length > 0 && { isDamaged: true }),
    ...(report.lost.sales > 0 && { lost: report.lost }),
    ...(report.uncertain && { uncertain: report.uncertain }),
    ...(report.refundedTwice && { refundedTwice: report.refundedTwice }),
    ...(report.shiftNotes && { shiftNotes: report.shiftNotes }),
    ...(report.awaitsUpdate && { awaitsUpdate: true }),
    ...(handIn.log === null ? toReserveNotes(missing) : report.reserveNotes && { reserveNotes: report.reserveNotes }),
    ...(report.differences !== null && { differences: report.differences }),
    ...(isWhole && kiosk !== undefined && { lastSold: listLastSold(handIn, kiosk, deps.engine.shop) }),
  };
}

function toReserveNotes(missing: readonly MissingReserve[]): Pick<StartedOver, 'reserveNotes'> {
  return missing.length === 0 ? {} : { reserveNotes: describeMissingReserves(missing) };
}

/**
 * Reports whether a hand-in tells all that its kiosk has known of the entries that a recovery has lost. It does not if it names a
 * kiosk whose hand-in the site will not wait for. Keys enter the log only with a sale.
 */
function accountsForFrozen(keys: HandIn['keys'], shop: ShopReader): boolean {
  const isKnownHere = (kiosk: KioskId) => findKey(keys, kiosk)?.enrolment.link === findKey(shop.roster.keys, kiosk)?.enrolment.link;
  return keys.every(({ enrolment }) => isKnownHere(enrolment.kiosk));
}

/** Returns the highest numbers that a hand-in has from each of a kiosk's open reserves. A write-off wants 0 for none. */
function listLastSold({ log, ledgers }: HandIn, kiosk: KioskId, shop: ShopReader): NonNullable<StartedOver['lastSold']> {
  const offlineSales = ledgers.flatMap(({ records }) => records.flatMap((record) => (record.t === 'sale' ? record.sale : [])));
  const sales = [...(log?.sales.map(({ sale }) => sale) ?? []), ...offlineSales];
  return shop.reserves.open
    .filter((reserve) => reserve.kiosk === kiosk && !isFromLostData(shop, reserve))
    .flatMap(({ id, items }) => {
      const sold = sales.filter(({ sale }) => deriveReserveId(sale) === id).flatMap((sale) => sale.items);
      return items.map(({ event, first }) => {
        const numbers = sold.flatMap((item) => (item.event === event ? item.tickets : []));
        return { reserve: id, event, upTo: numbers.reduce((last, number) => (number >= first ? Math.max(last, number) : last), 0) };
      });
    });
}

/** Returns false if the kiosk's key may still be in use. */
async function retire(kiosk: KioskId, { clerk, approver }: Author, deps: HandlerDeps): Promise<boolean> {
  if (['retired', 'stolen'].includes(deps.engine.shop.roster.stateOf(kiosk))) return true;
  const base = deps.submitter.buildBaseFields({ clerk }, approver);
  const outcome = await deps.driver.request({ op: 'change', ...base, change: { kind: 'retire', kiosk } }, CHANGE_TIMEOUT_MS);
  await deps.files.saveKeyring();
  return outcome.kind === 'applied' && outcome.result.ok;
}
