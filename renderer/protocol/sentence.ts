import type { KioskId, Slot } from '../../shared/ballot';
import type { ChosenEvent, MessageEvent, TraceEvent } from '../../shared/commands/trace';
import { messages } from '../messages';
import { isAbout } from './rows';

/** Events that are no further apart than this belong to one story, even in slow motion. */
const STORY_MS = 15_000;
/** A slot that a new leader has finished is not displaced by those that are chosen this soon after it. */
const FINISHED_MS = 1_000;
const ROLES: readonly string[] = ['follower', 'candidate', 'leader'];

/** Says in plain words what the newest of the events mean. It passes over those that add nothing, such as a vote that came too late. */
export function describeNewest(events: readonly TraceEvent[], self: KioskId): string {
  for (let index = events.length - 1; index >= 0; index -= 1) {
    const sentence = describe(events[index]!, events.slice(0, index), self);
    if (sentence !== null) return sentence;
  }
  return messages.protocol.say.nothing;
}

function describe(event: TraceEvent, earlier: readonly TraceEvent[], self: KioskId): string | null {
  const { say } = messages.protocol;
  switch (event.kind) {
    case 'message':
      return describeMessage(event, earlier, self);
    case 'chosen':
      return describeChosen(event, earlier, self);
    case 'candidate': {
      const lost = findLostLeader(event, earlier);
      return lost === null ? say.prepare(self, event.ballot) : say.prepareAfterLoss(self, lost, event.ballot);
    }
    case 'leader':
      return say.leader(self, event.ballot);
    case 'follower':
      return say.follower(self);
    default:
      return say[event.kind](event.peer);
  }
}

function describeMessage(event: MessageEvent & TraceEvent, earlier: readonly TraceEvent[], self: KioskId): string | null {
  const { say } = messages.protocol;
  const { from, to, ballot = '', slots } = event;
  const what = slots === undefined ? '' : messages.protocol.slots(...slots);
  const isChosen = slots !== undefined && earlier.some((other) => other.kind === 'chosen' && other.slots[1] >= slots[1]);
  const isLeading = earlier.some((other) => other.kind === 'leader' && other.ballot === ballot);
  // A response that comes after this kiosk's campaign has ended adds nothing.
  const isLate = to === self && earlier.findLast(({ kind }) => ROLES.includes(kind))?.kind !== 'candidate';
  switch (event.type) {
    case 'forward':
      // A request that is sent again during an election must not displace its story.
      return followsPrepare(event, earlier) ? null : say.forward(from, to);
    case 'accept': {
      if (isChosen) return null;
      const promise = earlier.findLast((other) => isPromiseOf(other, ballot, slots![0]));
      return promise?.slots === undefined ? say.accept(from, what) : say.acceptAgain(from, messages.protocol.slots(...promise.slots));
    }
    case 'accepted':
      return isChosen ? null : say.accepted(from, what);
    case 'prepare':
      // This kiosk's own campaign is described by the event that began it.
      return from !== self ? say.prepare(from, ballot) : isLeading ? say.prepareAgain(from, to) : null;
    case 'promise':
      if (isLate) return null;
      return slots === undefined ? say.promise(from, to, ballot) : say.promiseWithSlots(from, to, what);
    case 'reject':
      return isLate ? null : say.reject(from, ballot);
    case 'hand-over':
      return say.handOver(from, to);
    case 'barrier':
      return say.barrier;
    case 'log-request':
    case 'snapshot-request':
      return say.fetching(from, to);
    case 'ping':
      return say.missed(to);
    case 'pong':
      return say.answers(from);
    default:
      return null;
  }
}

/** Reports whether an event is a promise in the given ballot that reports the given slot. */
function isPromiseOf(event: TraceEvent, ballot: string, slot: Slot): event is MessageEvent & TraceEvent {
  return event.kind === 'message' && event.type === 'promise' && event.ballot === ballot && isAbout(event, [slot, slot]);
}

/** Reports whether there has been a Prepare in the STORY_MS before an event, and nothing has been chosen since. */
function followsPrepare(event: TraceEvent, earlier: readonly TraceEvent[]): boolean {
  const last = earlier.findLast((other) => other.kind === 'chosen' || (other.kind === 'message' && other.type === 'prepare'));
  return last?.kind === 'message' && event.at - last.at < STORY_MS;
}

function describeChosen(event: ChosenEvent & TraceEvent, earlier: readonly TraceEvent[], self: KioskId): string {
  const { say } = messages.protocol;
  const rescue = [...earlier, event].findLast((other) => other.kind === 'chosen' && other.finished && event.at - other.at < FINISHED_MS);
  if (rescue?.kind === 'chosen' && rescue.finished && rescue.leader !== null)
    return (rescue.finished.isSale ? say.finishedSale : say.finished)(rescue.finished.slot, rescue.leader);
  const previous = earlier.at(-1);
  if (event.leader === null || (previous?.kind === 'message' && previous.type === 'log-page' && previous.to === self))
    return event.slots[1] === 1 ? say.founded : say.fetched(self, messages.protocol.slots(...event.slots));
  const [, slot] = event.slots;
  const sentence = event.leader === self ? say.chosenByVotes(slot, event.voters.length, event.memberCount) : say.chosen(slot);
  return `${sentence} ${followsPrepare(event, earlier) ? say.covered : say.stable}`;
}

/** Returns the owner of the previous ballot, if this kiosk has just lost its link or missed its heartbeat. */
function findLostLeader(campaign: TraceEvent, earlier: readonly TraceEvent[]): KioskId | null {
  const leading = earlier.findLast((event) => event.kind === 'message' && ['prepare', 'accept', 'commit'].includes(event.type));
  if (leading?.kind !== 'message') return null;
  const isLoss = (event: TraceEvent) =>
    event.kind === 'message' ? event.isMissed && event.to === leading.from : event.kind === 'disconnected' && event.peer === leading.from;
  return earlier.some((event) => event.seq > leading.seq && campaign.at - event.at < STORY_MS && isLoss(event)) ? leading.from : null;
}
