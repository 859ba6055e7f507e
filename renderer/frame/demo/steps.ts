import { GROWN_MEMBER_COUNT, type GuideStep, SPLIT_OFF_KIOSKS } from '../../../shared/api/guide';
import { findName } from '../../../shared/api/orderText';
import type { KioskView } from '../../../shared/api/service';
import type { KioskId } from '../../../shared/ballot';
import { isMember, isNonVoter } from '../../../shared/readiness/members';
import { isOnSale } from '../../features/stock/stock';
import { messages } from '../../messages';

/** The buttons that the guide has itself. */
export type GuideAction = 'slowMotion' | 'retire' | 'season' | 'afresh';

export interface Instruction {
  /** Two lines: what is the matter, and what to do. */
  readonly text: string;
  readonly actions?: readonly GuideAction[];
  /** Whether the guide's window should show the protocol. */
  readonly watches?: boolean;
}

export interface GuideState {
  readonly view: KioskView;
  readonly isSplit: boolean;
  /** Whether the Restart button is enabled, because a member is not running. */
  readonly canRestart: boolean;
  /** The site's time, in ms since 1970. */
  readonly now: number;
}

/** The steps that need all five kiosks. */
const STEPS_OF_FIVE: readonly GuideStep[] = ['grow', 'split', 'outvote'];

/** Says what to do for a step, or after the last. Each instruction names the window in which to press, unless that is the guide's own. */
export function describeStep(step: GuideStep | undefined, state: GuideState): Instruction {
  const { how } = messages.guide;
  const { view, isSplit, canRestart, now } = state;
  const { members, others, missing, hasMajority } = readKiosks(view);
  const onSale = view.events.filter((event) => isOnSale(event, now));
  if (view.events.length > 0 && !onSale.some(({ remaining }) => remaining > 0))
    return { text: onSale.length > 0 ? how.soldOut : how.gamesOver, actions: ['afresh'] };
  if (step === undefined)
    return onSale.length > 1 ? { text: how.endOfSeason, actions: ['afresh'] } : { text: how.end, actions: ['season', 'afresh'] };
  if (STEPS_OF_FIVE.includes(step) && members.length + view.kiosks.filter(isNonVoter).length < GROWN_MEMBER_COUNT)
    return { text: how.tooFew, actions: ['afresh'] };
  if (isSplit && !canRestart) return describeSplit(step, view);
  if (view.isUnplugged && !isSplit) return { text: how.plugInHere };
  const bringBack = { text: canRestart ? how.restart : missing[0] === undefined ? how.catchUp : how.plugIn(missing[0]) };
  // The guide's own window stays free for watching, unless it is the last one.
  const [seller = view.kiosk.id] = others;
  const reader = others.find((id) => id === 3) ?? others.at(-1) ?? view.kiosk.id;
  switch (step) {
    case 'buy':
      return hasMajority ? { text: how.buy(seller) } : bringBack;
    case 'show':
      return hasMajority ? { text: how.show(reader) } : bringBack;
    case 'rescue':
      if (missing.length > 0) return canRestart && hasMajority && view.isSlowMotion ? { text: how.again, watches: true } : bringBack;
      return describeRescue(view);
    case 'majority': {
      if (hasMajority) return { text: how.majority(others.at(-1) ?? view.kiosk.id), watches: true };
      const reserve = view.reserve?.left.find(({ n }) => n > 0);
      return { text: reserve ? how.refuseWithReserve(seller, findName(view.events, reserve.event)) : how.refuse(seller) };
    }
    case 'restart':
      return canRestart ? { text: how.restartAll } : bringBack;
    case 'grow':
      return hasMajority ? { text: (members.length < 4 ? how.grow : how.growMore)(reader), watches: true } : bringBack;
    case 'split':
    case 'outvote':
      return missing.length > 0 ? bringBack : { text: how.split, watches: true };
    case 'mend':
      return bringBack;
    case 'retire':
      return missing.length > 0 ? bringBack : { text: how.retire(findRetiree(view)), actions: ['retire'] };
  }
}

/** Returns the kiosk that the story retires. */
export function findRetiree(view: KioskView): KioskId {
  return readKiosks(view).others.at(-1) ?? view.kiosk.id;
}

function readKiosks({ kiosks }: KioskView) {
  const members = kiosks.filter(isMember);
  const listOthers = (isLinked: boolean) =>
    members.flatMap(({ id, isSelf, isConnected }) => (!isSelf && isConnected === isLinked ? id : []));
  const [others, missing] = [listOthers(true), listOthers(false)];
  return { members, others, missing, hasMajority: 2 * missing.length < members.length };
}

function describeRescue(view: KioskView): Instruction {
  const { how } = messages.guide;
  const { members, others } = readKiosks(view);
  const leader = members.find(({ isLeader }) => isLeader)?.id;
  if (leader === undefined) return { text: how.election, watches: true };
  if (!view.isSlowMotion) return { text: how.slowMotion, actions: ['slowMotion'], watches: true };
  return { text: how.rescue(leader, others.find((id) => id !== leader) ?? view.kiosk.id), watches: true };
}

/** While the network is split, only the steps about that can be done. */
function describeSplit(step: GuideStep, view: KioskView): Instruction {
  const { how } = messages.guide;
  const { others, missing, hasMajority } = readKiosks(view);
  const [cutOff, seller] = [missing.find((id) => SPLIT_OFF_KIOSKS.includes(id)), others.find((id) => !SPLIT_OFF_KIOSKS.includes(id))];
  if (step === 'mend') return { text: how.mend };
  if (step === 'split' && hasMajority && cutOff !== undefined) return { text: how.minority(cutOff), watches: true };
  if (step === 'outvote' && hasMajority && seller !== undefined) return { text: how.outvote(seller), watches: true };
  return { text: how.mendFirst };
}
