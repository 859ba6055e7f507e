import { useRef, useState } from 'react';
import type { KioskSummary, KioskView } from '../../shared/api/service';
import type { KioskId } from '../../shared/ballot';
import { siteTime } from '../api/clock';
import { isMember, isOnline } from '../features/members';
import { useEffect } from '../ui/effects';

/** The number of items that fit beside the diagram of the links. */
const NEWS_MAX = 5;

/** A change in a kiosk's connection, membership or leadership, as seen by this kiosk. */
export interface News {
  readonly kind: 'online' | 'offline' | 'joined' | 'removed' | 'leader';
  readonly kiosk: KioskId;
  /** ms since 1970. */
  readonly at: number;
}

/** Lists the changes between two views. Connections come first, because they cause the other changes. */
export function diffKiosks(before: readonly KioskSummary[], after: readonly KioskSummary[], at: number): readonly News[] {
  const where = (kind: News['kind'], holds: (kiosk: KioskSummary) => boolean, from: typeof before, to: typeof after) =>
    to.filter((kiosk) => holds(kiosk) && !from.some((old) => old.id === kiosk.id && holds(old))).map(({ id }) => ({ kind, kiosk: id, at }));
  return [
    ...where('offline', isOnline, after, before),
    ...where('online', isOnline, before, after),
    // When a new kiosk first learns the members, do not report that they have joined.
    ...(before.some((kiosk) => isMember(kiosk) && (!kiosk.self || kiosk.leader)) ? where('joined', isMember, before, after) : []),
    ...where('removed', isMember, after, before),
    ...where('leader', ({ leader }) => leader, before, after),
  ];
}

/** The latest news since the page was loaded, newest first. It begins with who is online and who leads. */
export function useNews({ kiosks }: KioskView): readonly News[] {
  const [news, setNews] = useState<readonly News[]>([]);
  const before = useRef<readonly KioskSummary[]>([]);
  useEffect(() => {
    const fresh = diffKiosks(before.current, kiosks, siteTime()).toReversed();
    before.current = kiosks;
    if (fresh.length > 0) setNews((old) => [...fresh, ...old].slice(0, NEWS_MAX));
  }, [kiosks]);
  return news;
}
