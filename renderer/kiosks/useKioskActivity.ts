import { createStore, useStore } from 'zustand';
import type { KioskSummary } from '../../shared/api/service';
import type { KioskId } from '../../shared/ballot';
import { isMember, isOnline } from '../../shared/readiness/members';
import { getSiteTime } from '../api/clock';
import { onResult } from '../api/queries';

/** The number of changes to keep, which is as many as fit next to the connection diagram. */
const ACTIVITY_ITEMS_MAX = 5;

/** A change in a kiosk's connection, membership or leadership, as seen by this kiosk. */
export interface KioskActivity {
  readonly kind: 'online' | 'offline' | 'joined' | 'removed' | 'leader';
  readonly kiosk: KioskId;
  /** When the change was noticed, in ms since 1970. */
  readonly at: number;
}

/**
 * Compares two lists of kiosks and returns the changes. Connection changes come first, because they cause the others. Those of kiosks
 * without a vote are left out, because these come and go all day.
 */
export function diffKiosks(before: readonly KioskSummary[], after: readonly KioskSummary[], at: number): readonly KioskActivity[] {
  const transitions = (kind: KioskActivity['kind'], predicate: (kiosk: KioskSummary) => boolean, from: typeof before, to: typeof after) =>
    to
      .filter((kiosk) => predicate(kiosk) && !from.some((old) => old.id === kiosk.id && predicate(old)))
      .map(({ id }) => ({ kind, kiosk: id, at }));
  const isOfVoter = ({ kiosk: id }: KioskActivity) => after.some((kiosk) => kiosk.id === id && isMember(kiosk));
  return [
    ...transitions('offline', isOnline, after, before).filter(isOfVoter),
    ...transitions('online', isOnline, before, after).filter(isOfVoter),
    // When a new kiosk first learns who the members are, do not report them all as having just joined.
    ...(before.some((kiosk) => isMember(kiosk) && (!kiosk.isSelf || kiosk.isLeader)) ? transitions('joined', isMember, before, after) : []),
    ...transitions('removed', isMember, after, before),
    ...transitions('leader', ({ isLeader }) => isLeader, before, after),
  ];
}

const activity = createStore<readonly KioskActivity[]>(() => []);

/** Records the changes, whichever screen is shown. The kiosks that are online at first, and the leader, count as changes. */
export function recordKioskActivity(): () => void {
  let previous: readonly KioskSummary[] = [];
  return onResult('view', ({ kiosks }) => {
    const changes = diffKiosks(previous, kiosks, getSiteTime()).toReversed();
    previous = kiosks;
    if (changes.length > 0) activity.setState((old) => [...changes, ...old].slice(0, ACTIVITY_ITEMS_MAX), true);
  });
}

/** Returns the latest changes, newest first. */
export function useKioskActivity(): readonly KioskActivity[] {
  return useStore(activity);
}
