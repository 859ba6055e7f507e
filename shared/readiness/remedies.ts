import type { KioskView } from '../api/service';
import type { Remedy } from '../domain/site/remedy';
import type { MessageCode, NotSelling } from '../i18n/messages';

/**
 * The one remedy for each message, and for each reason not to sell that has no message code. `status` and the window's buttons both use it.
 * For `write_off` the message's first value must be the reserve.
 */
export const REMEDIES: Partial<Record<MessageCode | NotSelling['kind'], Remedy>> = {
  no_sales: 'restore',
  removed: 'start_over',
  stolen: 'start_over',
  own_certificate_revoked: 'start_over',
  own_key_retired: 'start_over',
  own_vote_replaced: 'start_over',
  start_over_unfinished: 'start_over',
  shut_out: 'start_over',
  strangers_sell: 'start_over',
  deceived: 'start_over',
  runs_twice: 'start_over',
  other_log_sells: 'start_over',
  states_differ: 'start_over',
  keeps_losing_data: 'start_over',
  reserve_lost: 'write_off',
  reserve_without_vote: 'write_off',
  reserve_left: 'write_off',
  reserve_handed_in: 'write_off',
  own_reserve_lost: 'write_off',
};

const FORK_CODES: readonly MessageCode[] = ['states_differ', 'logs_differ_here', 'logs_differed', 'logs_differ_elsewhere'];

/** Reports whether a kiosk does not sell because logs differ. Nothing may then blame the network. */
export function isStoppedByFork({ notSellingCause: cause }: Pick<KioskView, 'notSellingCause'>): boolean {
  return cause !== null && 'said' in cause && FORK_CODES.includes(cause.said.code);
}

type Standing = Pick<KioskView, 'connection' | 'problem' | 'role' | 'reachableMemberCount' | 'memberCount'>;

/** Returns what could get a kiosk selling again. It is null if the kiosk sells, or if no guided flow can help. */
export function findRemedy(view: Standing & Pick<KioskView, 'notSellingCause'>): Remedy | null {
  const cause = view.notSellingCause;
  const remedy = cause === null ? undefined : REMEDIES['said' in cause ? cause.said.code : cause.kind];
  // Until new members are in force, the old ones decide, so counting the new ones is not enough.
  const mayBeStranded = cause?.kind === 'linkError' && cause.said.code === 'may_be_stranded';
  const isToldSo = (cause?.kind === 'no_majority' || mayBeStranded) && view.connection !== 'starting';
  return remedy ?? (isToldSo || lacksMajority(view) ? 'recover' : null);
}

/** Reports whether this kiosk is healthy, but can't reach a majority. Only such a kiosk can recover the site. */
function lacksMajority({ connection, problem, role, reachableMemberCount, memberCount }: Standing): boolean {
  if (connection === 'selling' || connection === 'starting' || problem !== null || role === 'removed') return false;
  return memberCount > 0 && 2 * reachableMemberCount <= memberCount;
}
