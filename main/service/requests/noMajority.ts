import type { Refusal } from '../../../shared/api/responses';
import type { KioskView, NotSelling } from '../../../shared/api/service';
import type { KioskId } from '../../../shared/ballot';
import type { Unplugged } from '../../../shared/commands/site/cable';
import { isMember, isOnline } from '../../../shared/readiness/members';

/** For each reason not to sell: whether it can help to start the members that don't answer. If not, their silence is only an effect. */
const IS_HELPED_BY_STARTING: Readonly<Record<NotSelling['kind'], boolean>> = {
  connecting: true,
  no_sales: true,
  founding: true,
  no_majority: true,
  electing: true,
  stalled: true,
  disagreement: false,
  fetching: false,
  linkError: false,
  problem: false,
  removed: false,
  stolen: false,
};

/** Adds `silentKiosks` and `cause` to a refusal for lack of a majority. */
export function addCause(
  refusal: Refusal,
  { kiosks, notSellingCause, reason }: Pick<KioskView, 'kiosks' | 'notSellingCause' | 'reason'>,
  unplugged: Unplugged,
): Refusal {
  const members = notSellingCause?.kind === 'founding' ? notSellingCause.awaited : kiosks.filter(isMember).map(({ id }) => id);
  const cause = notSellingCause === null || IS_HELPED_BY_STARTING[notSellingCause.kind] ? null : reason;
  // A cut link explains only the silence of the kiosk at its other end. Any other cause explains that of all.
  const isPartlyUnplugged = notSellingCause?.kind === 'linkError' && notSellingCause.said.code === 'unplugged_from';
  const isExplained = (member: KioskId) => (isPartlyUnplugged && unplugged !== 'all' ? unplugged.includes(member) : cause !== null);
  const silentKiosks = members.filter((member) => !isExplained(member) && !kiosks.some((kiosk) => kiosk.id === member && isOnline(kiosk)));
  const isSaid = notSellingCause?.kind === 'linkError' && notSellingCause.said.code === refusal.said?.code;
  return { ...refusal, ...(silentKiosks.length === 0 ? {} : { silentKiosks }), ...(cause === null || isSaid ? {} : { cause }) };
}
