import type { KioskSummary, KioskView } from '../../../shared/api/service';
import type { KioskId } from '../../../shared/ballot';
import type { StartedOver } from '../../../shared/commands/invite';
import type { Remedy } from '../../../shared/domain/remedy';
import type { ReserveView } from '../../../shared/domain/reserves';
import type { LocalizedMessage } from '../../../shared/i18n/messages';
import { isMember, isOnline } from '../../../shared/readiness/members';
import { REMEDIES } from '../../../shared/readiness/remedies';
import { messages } from '../../messages';
import type { JoinProgress } from '../useMembershipChange';

/**
 * A guided flow: a step-by-step dialog for a maintenance task, shown by `FlowHost`. The kind `menu` lists the flows for one kiosk. Where
 * possible, a flow derives its current step from the `KioskView`, so that it can be closed and resumed, even at another kiosk.
 */
export type Flow =
  | { readonly kind: 'add' | 'recover' | 'rejoin' | 'startOver' | 'venue' | 'restart' | 'finishUpdate' }
  | { readonly kind: 'menu' | 'replace' | 'stolen' | 'address'; readonly kiosk: KioskId }
  | { readonly kind: 'retire'; readonly kiosk: KioskId; readonly isStolen?: true }
  | { readonly kind: 'writeOff'; readonly reserve: string; readonly lastSold?: StartedOver['lastSold'] }
  | { readonly kind: 'backups' };

/** Returns the guided flow that fixes the problem described by a message, or null if there is none. */
export function findFlowForMessage({ code, values }: LocalizedMessage): Flow | null {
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
  return kind === 'add' || kind === 'menu' || kind === 'venue' ? messages.common.open : messages.flows[kind].open;
}

/** Reports whether the site is selling now, but would lose its majority without the kiosks in `ids`. */
export function isMajorityDependentOn({ connection, kiosks, memberCount }: KioskView, ids: readonly KioskId[]): boolean {
  const otherVoters = kiosks.filter((kiosk) => !ids.includes(kiosk.id) && kiosk.membership === 'member' && isOnline(kiosk));
  return connection === 'selling' && !isMajority(otherVoters.length, memberCount);
}

/** Returns the connected member with the longest log, if its log is longer than this kiosk's. A recovery must be run on that member. */
export function findMemberWithLongerLog({ kiosks }: KioskView): KioskSummary | undefined {
  const ownSlot = kiosks.find(({ isSelf }) => isSelf)?.commitIndex ?? 0;
  const ahead = kiosks.filter(({ membership, commitIndex }) => membership === 'member' && (commitIndex ?? 0) > ownSlot);
  return ahead.toSorted((a, b) => b.commitIndex! - a.commitIndex!)[0];
}

/**
 * Reports whether a member gives no votes. It should be retired before a kiosk is added: of three members with one dead, two are a
 * majority, but adding a fourth first raises that to three, so that the new machine must not fail.
 */
export function isDeadMember(kiosk: KioskSummary): boolean {
  return isMember(kiosk) && (!isOnline(kiosk) || kiosk.membership === 'lost');
}

/** Returns the replacement for `old`: the newest kiosk that has joined later under the same name. */
export function findSuccessor({ kiosks }: KioskView, old: KioskSummary): KioskSummary | undefined {
  return kiosks.findLast((kiosk) => kiosk.id > old.id && kiosk.name === old.name && !kiosk.stolen && (isMember(kiosk) || kiosk.isJoining));
}

/** Returns the kiosk most recently invited by the local kiosk, ignoring those in `earlier`. */
export function findInvitedKiosk({ kiosk: self, kiosks }: KioskView, earlier: readonly KioskSummary[]): KioskSummary | undefined {
  return kiosks.findLast((kiosk) => kiosk.enrolment?.by === self.id && !kiosk.stolen && !earlier.some(({ id }) => id === kiosk.id));
}

/**
 * Returns the name that a kiosk's replacement inherits. A default name such as "Kiosk 2" is not inherited, because the replacement has a
 * different number.
 */
export function findInheritedName({ name }: KioskSummary): string | undefined {
  return /^Kiosk \d+$/.test(name) ? undefined : name;
}

/** Returns an invited kiosk's progress towards becoming a voting member, or null once it is one. */
export function findJoinProgress({ applied, kiosks }: KioskView, id: KioskId): JoinProgress | null {
  const kiosk = kiosks.find((other) => other.id === id);
  if (kiosk?.membership === 'member') return null;
  if (kiosk?.membership === 'joining') return { progress: 'voting', percent: 0 };
  if (kiosk === undefined || kiosk.commitIndex === null) return { progress: 'contacting', percent: 0 };
  return { progress: 'catching_up', percent: Math.min(100, Math.floor((100 * kiosk.commitIndex) / applied)) };
}

/**
 * Reports whether a reserve can be written off. Only a lost reserve can. It can be written off more than once, because the manager may have
 * overestimated the number of the last ticket sold.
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
