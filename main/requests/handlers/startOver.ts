import type { KioskId } from '../../../shared/ballot';
import type { ChangeCommand } from '../../../shared/commands/change';
import { CHANGE_TIMEOUT_MS } from '../../../shared/commands/fields';
import type { StartedOver } from '../../../shared/commands/invite';
import { isMember, isOnline } from '../../../shared/readiness/members';
import { type HandIn, summarizeHandIn } from '../../handIn';
import type { FormerKiosk, RefusalReason } from '../../pairing/inviter';
import type { HandInScope } from '../../pairing/protocol';
import { deriveReserveId, type Tickets } from '../../tickets';
import type { Submitter } from '../outbox';
import type { CommandBase, HandlerDeps } from './handler';
import { acceptHandIn } from './import';

type Authorization = Pick<CommandBase, 'clerk' | 'approver'>;

/**
 * Takes the data of a machine that starts over, and then retires its old key. Each step does nothing if it is repeated, so the machine can
 * come again after any failure. Call it only after a majority has confirmed this kiosk's log.
 * @returns null if the machine comes from another site, which is none of this site's business
 */
export async function closeFormerKiosk(
  old: FormerKiosk,
  authorization: Authorization,
  submitter: Submitter,
  deps: HandlerDeps,
): Promise<StartedOver | RefusalReason | null> {
  if (old.uid !== deps.files.site.uid) return null;
  const kiosk = findOwnKiosk(old, deps);
  if (kiosk !== undefined && isNeeded(kiosk, deps)) return 'needed';
  const outcome = isStolen(old, deps) ? ({ handIn: 'stolen' } as const) : await takeHandIn(old, kiosk, authorization, submitter, deps);
  if (outcome === null) return 'not_handed_in';
  // The hand-in may have brought the key.
  const retiring = findOwnKiosk(old, deps);
  if (retiring !== undefined) {
    // A manager may have taken minutes to answer.
    if (isNeeded(retiring, deps)) return 'needed';
    if (!(await retire(retiring, authorization, submitter, deps))) return 'not_retired';
  }
  return { kiosk: old.kiosk, ...outcome };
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

/** A machine was deceived if its log has an epoch that the site's lacks, although no recovery lies between the two. */
function chooseScope({ log }: FormerKiosk, { files, engine }: HandlerDeps): HandInScope {
  if (log === null || log.id !== (files.keyring.log?.id ?? '')) return 'all';
  return engine.tickets.epochs.some(({ slot, hash }) => slot === log.epoch.slot && hash === log.epoch.hash) ? 'all' : 'ledgers';
}

/**
 * Returns null if the data have not arrived, no manager has answered, or the log has taken only some of them.
 * @param kiosk the number that the machine's key has at this site, if any
 */
async function takeHandIn(
  old: FormerKiosk,
  kiosk: KioskId | undefined,
  authorization: Authorization,
  submitter: Submitter,
  deps: HandlerDeps,
): Promise<Omit<StartedOver, 'kiosk'> | null> {
  const scope = chooseScope(old, deps);
  const received = await old.fetchHandIn(scope);
  if (received === null) return null;
  const handIn = scope === 'all' ? received : { ...received, log: null };
  const { sales, cents, refunded, used } = await summarizeHandIn(handIn, deps);
  const isNew = sales + refunded + used > 0;
  const isAccepted = !isNew || (await old.ask({ sales, cents, refunded, used }));
  if (isAccepted === null) return null;
  if (!isAccepted) {
    deps.log(`a manager has declined the data of kiosk ${old.kiosk}; sales in them that the log lacks: ${sales}`);
    return { handIn: 'declined' };
  }
  const report = await acceptHandIn(handIn, authorization, submitter, deps);
  deps.log(`the data of kiosk ${old.kiosk}: ${report.ok ? `new sales: ${report.sales.length}` : report.message}`);
  if (!report.ok) return null;
  // What could not be read may hold later sales.
  const isWhole = report.warnings.length === 0 && handIn.ledgers.length > 0;
  return {
    handIn: isNew ? 'accepted' : 'none',
    ...(report.differences !== null && { differences: report.differences }),
    ...(isWhole && kiosk !== undefined && { lastSold: listLastSold(handIn, kiosk, deps.engine.tickets) }),
  };
}

/** Returns the highest numbers that a hand-in has from each of a kiosk's open reserves. A write-off wants 0 for none. */
function listLastSold({ log, ledgers }: HandIn, kiosk: KioskId, { reserves }: Tickets): NonNullable<StartedOver['lastSold']> {
  const offlineSales = ledgers.flatMap(({ records }) => records.flatMap((record) => (record.t === 'sale' ? record.sale : [])));
  const sales = [...(log?.sales.map(({ sale }) => sale) ?? []), ...offlineSales];
  return reserves.open
    .filter((reserve) => reserve.kiosk === kiosk)
    .flatMap(({ id, items }) => {
      const sold = sales.filter(({ sale }) => deriveReserveId(sale) === id).flatMap((sale) => sale.items);
      return items.map(({ event, first }) => {
        const numbers = sold.flatMap((item) => (item.event === event ? item.tickets : []));
        return { reserve: id, event, upTo: Math.max(0, ...numbers.filter((number) => number >= first)) };
      });
    });
}

/** Returns false if the kiosk's key may still be in use. */
async function retire(kiosk: KioskId, { clerk, approver }: Authorization, submitter: Submitter, deps: HandlerDeps): Promise<boolean> {
  if (['retired', 'stolen'].includes(deps.engine.tickets.roster.stateOf(kiosk))) return true;
  const command: ChangeCommand = { op: 'change', ...submitter.buildBaseFields({ clerk }, approver), change: { kind: 'retire', kiosk } };
  const outcome = await deps.driver.request(command, CHANGE_TIMEOUT_MS);
  await deps.files.saveKeyring();
  return outcome.kind === 'applied' && outcome.result.ok;
}
