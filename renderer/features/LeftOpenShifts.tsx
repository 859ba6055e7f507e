import { hasAccess } from '../../shared/api/access';
import type { KioskView } from '../../shared/api/service';
import { isKnown } from '../../shared/readiness/members';
import { routeQuery, useQuery } from '../api/queries';
import { messages } from '../messages';

/** How many recent shifts to check. */
const SHIFTS_MAX = 50;

/** Warns the manager about shifts that were left open at a kiosk that no longer belongs to the site. */
export function LeftOpenShifts({ view }: { view: KioskView }) {
  const formerKioskIds = view.kiosks.filter((kiosk) => !isKnown(kiosk)).map(({ id }) => id);
  const enabled = formerKioskIds.length > 0 && hasAccess(view.session, ['reports']);
  const { data: shifts = [] } = useQuery({ ...routeQuery('shifts', { before: null, limit: SHIFTS_MAX }), enabled });
  return shifts
    .filter(({ kiosk, closed }) => closed === null && formerKioskIds.includes(kiosk))
    .map(({ shift, kiosk }) => (
      <p key={shift} className="dialog-warning">
        {messages.ready.leftOpenShift(shift, kiosk)}
      </p>
    ));
}
