import type { GuideStep } from '../../shared/api/guide';
import type { KioskView } from '../../shared/api/service';
import { isMember } from '../../shared/readiness/members';
import { messages } from '../messages';

/**
 * Says what to do for a step of the guide, naming kiosks that leave this window free for watching if that is possible.
 * @param canRestart whether the Restart button is enabled, because a member is not running
 */
export function describeStep(step: GuideStep | undefined, view: KioskView, canRestart: boolean): string {
  const { how } = messages.guide;
  if (step === undefined) return how.end;
  if (view.isUnplugged) return how.plugInHere;
  const self = view.kiosk.id;
  const members = view.kiosks.filter(isMember);
  const others = members.filter(({ isSelf, isConnected }) => !isSelf && isConnected).map(({ id }) => id);
  const missing = members.find(({ isSelf, isConnected }) => !isSelf && !isConnected)?.id;
  const leader = members.find(({ isLeader }) => isLeader)?.id;
  const seller = others.find((id) => id !== leader) ?? others[0] ?? self;
  const bringBack = canRestart ? how.restart : missing === undefined ? how.catchUp : how.plugIn(missing);
  if (step !== 'rescue' && missing !== undefined && 2 * (others.length + 1) <= members.length) return bringBack;
  switch (step) {
    case 'buy':
      return how.buy(seller);
    case 'rescue':
      if (missing !== undefined) return canRestart ? how.again : bringBack;
      if (leader === undefined) return how.election;
      if (leader === self) return how.watchElsewhere(others.at(-1) ?? self);
      return view.isSlowMotion ? how.rescue(leader, seller) : how.slowMotion;
    case 'majority': {
      const toCrash = others.slice(Math.floor(members.length / 2) - 1);
      return how.majority(toCrash.join(', '), toCrash.length, missing !== undefined);
    }
    case 'restart':
      return bringBack;
    case 'grow': {
      // The window of kiosk 3 keeps its height until the fifth opens.
      const grow = how.grow(self === 3 ? 2 : 3, view.kiosks.find((kiosk) => !isMember(kiosk))?.id ?? members.length);
      // This window may not have seen the outcome of the step before: a kiosk can fetch its slots from any other.
      const isCaughtUp = members.length === 3 && members.every(({ lag }) => lag === 0);
      return [isCaughtUp && how.caughtUp(view.applied), view.isSlowMotion && how.fullSpeed, grow].filter(Boolean).join(' ');
    }
  }
}
