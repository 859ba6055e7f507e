import type { KioskSummary, KioskView } from '../../../shared/api/service';
import type { KioskId } from '../../../shared/ballot';
import type { ReserveView } from '../../../shared/domain/reserves/reserves';
import type { Remedy } from '../../../shared/domain/site/remedy';
import type { LocalizedMessage } from '../../../shared/i18n/messages';
import { findVoteObstacle, isKnown, isOnline } from '../../../shared/readiness/members';
import { REMEDIES } from '../../../shared/readiness/remedies';
import { messages } from '../../messages';
import type { JoinProgress } from '../useMembershipChange';

/**
 * A guided flow: a step-by-step dialog for a maintenance task, shown by `FlowHost`. The kind `menu` lists the flows for one kiosk. Where
 * possible, a flow derives its current step from the `KioskView`, so that it can be closed and resumed, even at another kiosk.
 */
export type Flow =
  | { readonly kind: 'add' | 'recover' | 'restore' | 'startOver' | 'venue' | 'restart' | 'finishUpdate' }
  | { readonly kind: 'menu' | 'replace' | 'stolen' | 'address'; readonly kiosk: KioskId }
  | { readonly kind: 'retire'; readonly kiosk: KioskId; readonly isStolen?: true }
  | { readonly kind: 'writeOff'; readonly reserve: string }
  | { readonly kind: 'withheld'; readonly id: string }
  | { readonly kind: 'enterFolder'; readonly folder: string }
  | { readonly kind: 'backups' };

/** Returns the guided flow that fixes the problem described by a message, or null if there is none. */
export function findFlowForMessage({ code, values }: LocalizedMessage): Flow | null {
  if (code === 'withheld_unconfirmed') return { kind: 'withheld', id: values[0] as string };
  if (code === 'folder_not_imported') return { kind: 'enterFolder', folder: values[0] as string };
  return toFlow(REMEDIES[code] ?? null, values);
}

/** Returns a flow that could get this kiosk selling again, or null if there is none. */
export function findRemedyFlow({ remedy, notSellingCause }: KioskView): Flow | null {
  return toFlow(remedy, notSellingCause !== null && 'said' in notSellingCause ? notSellingCause.said.values : []);
}

function toFlow(remedy: Remedy | null, [subject]: LocalizedMessage['values']): Flow | null {
  switch (remedy) {
    case null:
      return null;
    case 'start_over':
      return { kind: 'startOver' };
    case 'write_off':
      return { kind: 'writeOff', reserve: subject as string };
    default:
      return { kind: remedy };
  }
}

/** Returns the label of the button that opens a flow from a notice. */
export function getFlowButtonLabel({ kind }: Flow): string {
  if (kind === 'recover') return messages.flows.recover.offer;
  if (kind === 'backups') return messages.backups.title;
  if (kind === 'withheld') return messages.withheld.open;
  if (kind === 'enterFolder') return messages.withheld.folder.open;
  return kind === 'add' || kind === 'menu' || kind === 'venue' ? messages.common.open : messages.flows[kind].open;
}

/** Reports whether the site is selling now, but would lose its majority without the kiosks in `ids`. */
export function isMajorityDependentOn({ connection, kiosks, memberCount }: KioskView, ids: readonly KioskId[]): boolean {
  const otherVoters = kiosks.filter((kiosk) => !ids.includes(kiosk.id) && kiosk.membership === 'member' && isOnline(kiosk));
  return connection === 'selling' && !isMajority(otherVoters.length, memberCount);
}

/**
 * Returns the connected kiosk at which a recovery loses the least, unless that is this one. Of two equally long logs, a voter's is better,
 * because it may also have accepted sales that are not committed yet.
 */
export function findKioskWithLongerLog({ kiosks }: KioskView): KioskSummary | undefined {
  const rank = ({ commitIndex, membership }: KioskSummary) => 2 * (commitIndex ?? 0) + Number(membership === 'member');
  const ownRank = rank(kiosks.find(({ isSelf }) => isSelf)!);
  return kiosks.filter((kiosk) => isOnline(kiosk) && rank(kiosk) > ownRank).toSorted((a, b) => rank(b) - rank(a))[0];
}

/** Says what the vote of a new kiosk waits for, or returns null if it waits for nothing. */
export function describeVoteWait({ kiosks }: KioskView, kiosk: KioskSummary): string | null {
  const obstacle = findVoteObstacle(kiosks, kiosk);
  if (obstacle === null) return null;
  return obstacle === 'taken' ? messages.kiosks.awaitsFreeVote : messages.kiosks.awaitsVoters(kiosk.awaitedVoters.join(', '));
}

/** Returns the replacement for `old`: the newest kiosk that has joined later under the same name. */
export function findSuccessor({ kiosks }: KioskView, old: KioskSummary): KioskSummary | undefined {
  return kiosks.findLast((kiosk) => kiosk.id > old.id && kiosk.name === old.name && isKnown(kiosk));
}

/** Returns the kiosk most recently invited by the local kiosk, ignoring those in `earlier`. */
export function findInvitedKiosk({ kiosk: self, kiosks }: KioskView, earlier: readonly KioskSummary[]): KioskSummary | undefined {
  return kiosks.findLast((kiosk) => kiosk.enrolment?.by === self.id && isKnown(kiosk) && !earlier.some(({ id }) => id === kiosk.id));
}

/**
 * Returns the name that a kiosk's replacement inherits. A default name such as "Kiosk 2" is not inherited, because the replacement has a
 * different number.
 */
export function findInheritedName({ name }: KioskSummary): string | undefined {
  return /^Kiosk \d+$/.test(name) ? undefined : name;
}

/** Returns an invited kiosk's progress towards selling, or null once it sells. */
export function findJoinProgress({ applied, kiosks }: KioskView, id: KioskId): JoinProgress | null {
  const kiosk = kiosks.find((other) => other.id === id);
  if (kiosk === undefined || kiosk.commitIndex === null) return { progress: 'contacting', percent: 0 };
  if (kiosk.report?.isSelling) return null;
  return { progress: 'catching_up', percent: Math.min(100, Math.floor((100 * kiosk.commitIndex) / applied)) };
}

/**
 * Reports whether a reserve can be written off. Only a lost reserve can. It can be written off more than once, because its sales may be
 * handed in later.
 */
export function canWriteOff({ warnings }: KioskView, { id, state }: Pick<ReserveView, 'id' | 'state'>): boolean {
  return (
    state === 'lost' || state === 'written_off' || warnings.some(({ code, values }) => code === 'own_reserve_lost' && values[0] === id)
  );
}

/** Returns a warning about what would happen if one kiosk failed, or null if the site has enough members to survive that. */
export function describeFailureRisk(memberCount: number): string | null {
  if (memberCount === 1) return messages.flows.failureRisk.one;
  return memberCount === 2 ? messages.flows.failureRisk.two : null;
}

export function describeKiosk({ id, name }: Pick<KioskSummary, 'id' | 'name'>): string {
  return messages.flows.kioskName(id, name);
}

function isMajority(count: number, memberCount: number): boolean {
  return 2 * count > memberCount;
}
