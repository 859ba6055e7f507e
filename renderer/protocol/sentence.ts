import type { KioskId } from '../../shared/ballot';
import type { ChosenEvent, MessageEvent, TraceEvent } from '../../shared/commands/trace';
import { messages } from '../messages';

/** Events that are no further apart than this belong to one story, even in slow motion. */
const STORY_MS = 15_000;
/** A slot that a new leader has finished is not displaced by those that are chosen this soon after it. */
const FINISHED_MS = 1_000;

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

function describeMessage(event: MessageEvent, earlier: readonly TraceEvent[], self: KioskId): string | null {
  const { say } = messages.protocol;
  const { from, to, ballot = '', slots } = event;
  const what = slots === undefined ? '' : messages.protocol.slots(...slots);
  const isChosen = slots !== undefined && earlier.some((other) => other.kind === 'chosen' && other.slots[1] >= slots[1]);
  const isLeading = earlier.some((other) => other.kind === 'leader' && other.ballot === ballot);
  switch (event.type) {
    case 'forward':
      return say.forward(from, to);
    case 'accept':
      return isChosen ? null : say.accept(from, what);
    case 'accepted':
      return isChosen ? null : say.accepted(from, what);
    case 'prepare':
      // This kiosk's own campaign is described by the event that began it.
      return from !== self ? say.prepare(from, ballot) : isLeading ? say.prepareAgain(from, to) : null;
    case 'promise':
      if (isLeading) return null;
      return slots === undefined ? say.promise(from, to, ballot) : say.promiseWithSlots(from, to, what);
    case 'reject':
      return say.reject(from, ballot);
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
  const sinceLastChosen = earlier.slice(earlier.findLastIndex(({ kind }) => kind === 'chosen') + 1);
  const followsPrepare = sinceLastChosen.some(
    (other) => other.kind === 'message' && other.type === 'prepare' && event.at - other.at < STORY_MS,
  );
  return followsPrepare ? sentence : `${sentence} ${say.stable}`;
}

/** Returns the owner of the previous ballot, if this kiosk has just lost its link or missed its heartbeat. */
function findLostLeader(campaign: TraceEvent, earlier: readonly TraceEvent[]): KioskId | null {
  const leading = earlier.findLast((event) => event.kind === 'message' && ['prepare', 'accept', 'commit'].includes(event.type));
  if (leading?.kind !== 'message') return null;
  const isLoss = (event: TraceEvent) =>
    event.kind === 'message' ? event.isMissed && event.to === leading.from : event.kind === 'disconnected' && event.peer === leading.from;
  return earlier.some((event) => event.seq > leading.seq && campaign.at - event.at < STORY_MS && isLoss(event)) ? leading.from : null;
}
