import type { GuideStep } from '../../shared/api/guide';
import { findName } from '../../shared/api/orderText';
import type { KioskView } from '../../shared/api/service';
import type { KioskId } from '../../shared/ballot';
import { isMember, isNonVoter } from '../../shared/readiness/members';
import { getFirstDemoScreen } from '../features/cluster/demoScreens';
import { messages } from '../messages';

/**
 * Says what to do for a step of the guide. A visitor may have changed the screen of any window, so each instruction names both a running
 * kiosk and the button to press there.
 * @param canRestart whether the Restart button is enabled, because a member is not running
 */
export function describeStep(step: GuideStep | undefined, view: KioskView, canRestart: boolean): string {
  const { how } = messages.guide;
  if (view.isUnplugged) return how.plugInHere;
  if (step === undefined) return how.end;
  const self = view.kiosk.id;
  const members = view.kiosks.filter(isMember);
  const others = members.filter(({ isSelf, isConnected }) => !isSelf && isConnected).map(({ id }) => id);
  const missing = members.find(({ isSelf, isConnected }) => !isSelf && !isConnected)?.id;
  const leader = members.find(({ isLeader }) => isLeader)?.id;
  /** Prefers a window that opens on the screen, and then one that leaves this window free for watching. */
  const findWindow = (screen: 'sell' | 'protocol', except?: KioskId) => {
    const candidates = others.filter((id) => id !== except);
    return candidates.find((id) => getFirstDemoScreen(id) === screen) ?? candidates[0] ?? self;
  };
  const bringBack = canRestart ? how.restart : missing === undefined ? how.catchUp : how.plugIn(missing);
  if (step !== 'rescue' && missing !== undefined && 2 * (others.length + 1) <= members.length) {
    if (step !== 'majority') return bringBack;
    const seller = findWindow('sell');
    const reserve = view.reserve?.left.find(({ n }) => n > 0);
    const refuse = seller === self ? how.refuseHere : how.refuse(seller);
    return reserve ? `${refuse} ${how.reserve(findName(view.events, reserve.event))}` : refuse;
  }
  // The window of kiosk 3 keeps its height until the fifth opens, and the guide stays in sight at kiosk 2.
  const at = self === 3 || others.includes(3) ? 3 : findWindow('protocol');
  switch (step) {
    case 'buy':
      return how.buy(findWindow('sell'));
    case 'show':
      return how.show(at);
    case 'rescue':
      if (missing !== undefined) return canRestart ? how.again : bringBack;
      if (leader === undefined) return how.election;
      if (leader === self) return how.watchElsewhere(findWindow('protocol'));
      return view.isSlowMotion ? how.rescue(leader, findWindow('sell', leader)) : how.slowMotion;
    case 'majority':
      return how.majority(others.at(-1) ?? self);
    case 'restart':
      return bringBack;
    case 'grow': {
      const grow = how.grow(at, view.kiosks.find(isNonVoter)?.id ?? members.length);
      // This window may not have seen the outcome of the step before: a kiosk can fetch its slots from any other.
      const isCaughtUp = members.length === 3 && members.every(({ lag }) => lag === 0);
      return [isCaughtUp && how.caughtUp(view.applied), view.isSlowMotion && how.fullSpeed, grow].filter(Boolean).join(' ');
    }
  }
}
