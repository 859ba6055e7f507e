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
import { syncKeyringWithLog } from './roster';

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
  // A recovery may have given the machine's number to another, so only the key says who it is.
  const kiosk = deps.files.keyring.listPinned().find(({ signing }) => signing === old.key?.signing)?.kiosk;
  if (kiosk === deps.self.id) return 'same_key';
  if (kiosk !== undefined && isNeeded(kiosk, deps)) return 'needed';
  const outcome = isStolen(old, kiosk, deps)
    ? ({ handIn: 'stolen' } as const)
    : await takeHandIn(old, kiosk, authorization, submitter, deps);
  if (outcome === null) return 'not_handed_in';
  if (kiosk !== undefined) {
    // A manager may have taken minutes to answer.
    if (isNeeded(kiosk, deps)) return 'needed';
    if (!(await retire(kiosk, authorization, submitter, deps))) return 'not_retired';
  }
  return { kiosk: old.kiosk, ...outcome };
}

/** Reports whether the members that would remain lack a majority. That happens if a clone of the machine votes with its key. */
function isNeeded(kiosk: KioskId, { feed }: HandlerDeps): boolean {
  const members = feed.view.kiosks.filter(isMember);
  const others = members.filter(({ id }) => id !== kiosk);
  const voters = others.filter((other) => other.membership !== 'lost' && isOnline(other));
  return others.length < members.length && 2 * voters.length <= others.length;
}

/** A machine without its keys is judged by the number that it names. */
function isStolen({ key, kiosk: named }: FormerKiosk, kiosk: KioskId | undefined, { files, engine }: HandlerDeps): boolean {
  const id = key === null ? named : kiosk;
  if (id === undefined) return files.keyring.serialize().stolenKeys?.includes(key!.link) ?? false;
  return files.keyring.trustLevel(id) === 'stolen' || engine.tickets.roster.isStolen(id);
}

/** A machine was deceived if its log has an epoch that the site's lacks, although no recovery lies between the two. */
function chooseScope({ log }: FormerKiosk, { files, engine }: HandlerDeps): HandInScope {
  if (log === null || log.recoveredAt !== files.keyring.recoveredAt) return 'all';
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

/** Returns false if the kiosk may still be a member, or may still become one. */
async function retire(kiosk: KioskId, { clerk, approver }: Authorization, submitter: Submitter, deps: HandlerDeps): Promise<boolean> {
  const { members, roster } = deps.engine.tickets;
  if (!members.some(({ node }) => node === kiosk) && !roster.isJoining(kiosk) && !roster.isDropped(kiosk)) return true;
  const command: ChangeCommand = { op: 'change', ...submitter.buildBaseFields({ clerk }, approver), change: { kind: 'remove', kiosk } };
  const outcome = await deps.driver.request(command, CHANGE_TIMEOUT_MS);
  await syncKeyringWithLog(deps);
  return outcome.kind === 'applied' && outcome.result.ok;
}
