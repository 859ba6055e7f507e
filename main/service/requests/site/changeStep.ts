import type { ProgressResponse } from '../../../../shared/api/responses';
import type { KioskId, Slot } from '../../../../shared/ballot';
import { type MembershipChangeSpec, takesVote } from '../../../../shared/commands/site/change.format';
import type { EngineView } from '../../../core/engine';
import { ALPHA, LAG_SLOTS_MAX } from '../../../paxos';

export type ChangeStep = Pick<ProgressResponse, 'progress' | 'percent' | 'awaited' | 'silent'>;

export interface ChangeFacts {
  readonly replica: Pick<EngineView, 'applied' | 'commitIndex'> & {
    readonly members: readonly { readonly node: KioskId }[];
    readonly peers: readonly Pick<EngineView['peers'][number], 'node' | 'isReachable' | 'applied' | 'commitIndex' | 'firstSlot'>[];
  };
  readonly self: KioskId;
  /** The first slot of this kiosk's history. */
  readonly firstSlot: Slot;
  /** The voters that have yet to save the key of the change's kiosk. */
  readonly awaitedVoters: readonly KioskId[];
  /** The slot of the change, once it is chosen. `replica.members` are then the new ones. */
  readonly chosenSlot: Slot | null;
}

/** Returns what a membership change is waiting for, as far as this kiosk can see. The leader's conditions are in `planChange`. */
export function findStep(
  { kind, kiosk }: MembershipChangeSpec,
  { replica, self, firstSlot, awaitedVoters, chosenSlot }: ChangeFacts,
): ChangeStep {
  const { peers, applied, commitIndex } = replica;
  const members = replica.members.map(({ node }) => node);
  const findPeer = (id: KioskId) => peers.find(({ node, isReachable }) => node === id && isReachable);
  const isSilent = (id: KioskId) => id !== self && findPeer(id) === undefined;
  const isLoading = chosenSlot === null && kind === 'add' && !members.includes(kiosk);
  if (isLoading) {
    if (isSilent(kiosk)) return { progress: 'contacting', percent: 0, awaited: [kiosk] };
    const newest = Math.max(commitIndex, ...peers.map((peer) => peer.commitIndex));
    const percent = toPercent(findPeer(kiosk)?.commitIndex ?? applied, newest);
    if (percent < 100) return { progress: 'catching_up', percent, awaited: [kiosk] };
    if (awaitedVoters.length > 0) return { progress: 'introducing', percent: 0, awaited: awaitedVoters };
  }
  const isRemoving = chosenSlot === null && takesVote({ kind }) && members.includes(kiosk) && members.length > 1;
  const needed = isRemoving ? members.filter((id) => id !== kiosk) : members;
  const silent = needed.filter(isSilent);
  if (silent.length > 0 && 2 * silent.length >= needed.length) return { progress: 'voting', percent: 0, awaited: silent, silent: true };
  if (isRemoving) {
    // A majority of those who stay must have the whole history.
    const histories = needed
      .filter((id) => !isSilent(id))
      .map((id) => ({ id, percent: measureHistory(findPeer(id) ?? { firstSlot, applied }, commitIndex) }))
      .sort((a, b) => b.percent - a.percent);
    const { percent } = histories[Math.floor(needed.length / 2)]!;
    const awaited = histories.flatMap((history) => (history.percent < 100 ? history.id : []));
    if (percent < 100) return { progress: 'catching_up', percent, awaited };
  }
  return { progress: 'voting', percent: chosenSlot === null ? 0 : toPercent(commitIndex - chosenSlot, ALPHA), awaited: members };
}

/** Returns the percentage of the log that a kiosk has in its history. A small lag does not count. */
function measureHistory({ firstSlot, applied }: { readonly firstSlot: Slot; readonly applied: Slot }, commitIndex: Slot): number {
  if (firstSlot === 1 && applied + LAG_SLOTS_MAX < commitIndex) return toPercent(applied, commitIndex);
  return firstSlot === 1 ? 100 : firstSlot === 0 ? 0 : toPercent(applied - firstSlot + 1, applied);
}

function toPercent(part: number, whole: number): number {
  return whole <= 0 ? 0 : Math.max(0, Math.min(100, Math.floor((100 * part) / whole)));
}
