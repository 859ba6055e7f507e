import type { KioskId, Slot } from '../../shared/ballot';
import type { ChosenEvent, MessageEvent, MessageType, TraceEvent } from '../../shared/commands/site/trace';
import { messages } from '../messages';
import { isLateHeartbeat } from './folds';
import { isAbout } from './rows';

/** Events that are no further apart than this belong to one story, even in slow motion. */
const STORY_MS = 15_000;
const PHASE_2: readonly MessageType[] = ['accept', 'commit'];
const ROLES: readonly string[] = ['follower', 'candidate', 'leader'];

/**
 * Says in one or two sentences what the newest of the events mean. It passes over those that add nothing, such as a vote that came too
 * late. The sentence about a key event stays above those that follow within STORY_MS, so that there is time to read it.
 * @param hidden events that are not drawn, and so are not described
 */
export function describeNewest(allEvents: readonly TraceEvent[], self: KioskId, hidden?: ReadonlySet<TraceEvent>): string[] {
  const events = allEvents.filter(
    (event) => !hidden?.has(event) && !isLateHeartbeat(event, allEvents) && !isLateRival(event, allEvents, self),
  );
  const since = (events.at(-1)?.at ?? 0) - STORY_MS;
  const keyEvents = events.filter((event) => event.at > since && isKey(event, events));
  const key = keyEvents.at(-1);
  const describeEvent = (event: TraceEvent) => describe(event, allEvents.slice(0, allEvents.indexOf(event)), self);
  // The outcome of a story is followed by its housekeeping, which is not worth a word.
  const isNews = (event: TraceEvent) =>
    key?.kind !== 'chosen' || event.seq <= key.seq || (event.kind === 'chosen' ? event.hasSale : isLoss(event));
  const newest = events.findLast((event) => isNews(event) && describeEvent(event) !== null);
  if (newest === undefined) return [messages.protocol.say.nothing];
  // A sale with a stable leader has nothing to do with the election before it.
  const isOver = key?.kind !== 'chosen' && events.some((event) => event.kind === 'chosen' && event.hasSale && event.seq > (key?.seq ?? 0));
  if (isOver) return [describeEvent(newest)!];
  // Kiosks that come back catch up during their election, whose messages soon push that out of sight.
  const catchUp = key?.kind === 'chosen' ? undefined : findCatchUp(events, self);
  if (catchUp !== undefined && catchUp.at > since && catchUp.seq < newest.seq) return [describeEvent(catchUp)!, describeEvent(newest)!];
  const context =
    newest !== key ? key : key.kind === 'chosen' && key.finished ? keyEvents.findLast(({ kind }) => kind !== 'chosen') : undefined;
  return [context, newest].flatMap((event) => (event && describeEvent(event)) ?? []);
}

/** Reports whether an event begins an election that this kiosk supports, finishes an old leader's slot, or changes the members. */
function isKey(event: TraceEvent, events: readonly TraceEvent[]): boolean {
  if (event.kind === 'chosen') return event.finished !== undefined || event.change !== undefined;
  if (event.kind !== 'message' || event.type !== 'prepare') return event.kind === 'candidate';
  const ofBallot = events.filter((other) => 'ballot' in other && other.ballot === event.ballot);
  return ofBallot[0] === event && !ofBallot.some((other) => other.kind === 'message' && other.type === 'reject');
}

/** Returns the last message in which this kiosk sent missed slots to another, unless a kiosk has been lost since. */
function findCatchUp(events: readonly TraceEvent[], self: KioskId): TraceEvent | undefined {
  const last = events.findLast(
    (event) => isLoss(event) || (event.kind === 'message' && event.type === 'log-page' && event.from === self && event.slots !== undefined),
  );
  return last === undefined || isLoss(last) ? undefined : last;
}

/** Reports whether an event is a rival's Prepare that came when this kiosk had already won, or the refusal of it. */
function isLateRival(event: TraceEvent, events: readonly TraceEvent[], self: KioskId): boolean {
  if (event.kind !== 'message' || !['prepare', 'reject'].includes(event.type)) return false;
  return (
    events.findLast(({ kind, seq }) => seq < event.seq && ROLES.includes(kind))?.kind === 'leader' &&
    events.some((other) => other.kind === 'message' && other.type === 'reject' && other.from === self && other.ballot === event.ballot)
  );
}

function isLoss(event: TraceEvent): boolean {
  return event.kind === 'disconnected' || (event.kind === 'message' && event.isMissed === true);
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
      return to === findStableLeader(earlier) ? say.forward(from, to) : null;
    case 'accept': {
      if (isChosen) return null;
      const promise = earlier.findLast((other) => isPromiseOf(other, ballot, slots![0]));
      return promise?.slots === undefined ? say.accept(from, what) : say.acceptAgain(from, messages.protocol.slots(...promise.slots));
    }
    case 'accepted':
      if (isChosen) return null;
      // A ballot ends with the number of its leader.
      return ballot.endsWith(`.${to}`) ? say.accepted(from, what) : say.acceptedToBuyer(from, to, what);
    case 'prepare':
      // This kiosk's own campaign is described by the event that began it.
      if (from === self) return isLeading ? say.prepareAgain(from, to) : null;
      return earlier.some((other) => 'ballot' in other && other.ballot === ballot) ? null : say.prepare(from, ballot);
    case 'promise':
      if (isLate) return null;
      return slots === undefined ? say.promise(from, to, ballot) : say.promiseWithSlots(from, to, what);
    case 'reject':
      return isLate ? null : say.reject(from, ballot);
    case 'commit': {
      // If the new leader has nothing to propose, its first Commit is all that a follower hears of the outcome.
      const isFirst = !earlier.some((other) => other.kind === 'message' && other.ballot === ballot && PHASE_2.includes(other.type));
      return isFirst && to === self ? say.leader(from, ballot) : null;
    }
    case 'hand-over':
      return say.handOver(from, to);
    case 'barrier':
      return say.barrier;
    case 'log-request':
    case 'snapshot-request':
      return say.fetching(from, to);
    case 'log-page':
      return from === self && slots !== undefined ? say.served(from, to, what) : null;
    case 'ping':
      return say.missed(to);
    default:
      return null;
  }
}

/** Reports whether an event is a promise in the given ballot that reports the given slot. */
function isPromiseOf(event: TraceEvent, ballot: string, slot: Slot): event is MessageEvent & TraceEvent {
  return event.kind === 'message' && event.type === 'promise' && event.ballot === ballot && isAbout(event, [slot, slot]);
}

/** Returns the kiosk that proposed the last chosen slot, unless an election has begun since. */
function findStableLeader(earlier: readonly TraceEvent[]): KioskId | null {
  const last = earlier.findLast((event) =>
    event.kind === 'message' ? event.type === 'prepare' : event.kind === 'chosen' || event.kind === 'follower',
  );
  return last?.kind === 'chosen' ? last.leader : null;
}

function describeChosen(event: ChosenEvent & TraceEvent, earlier: readonly TraceEvent[], self: KioskId): string {
  const { say } = messages.protocol;
  const { finished, change } = event;
  if (finished && event.leader !== null) return (finished.isSale ? say.finishedSale : say.finished)(finished.slot, event.leader);
  if (change) return say.members(change.members.join(', '), Math.floor(change.members.length / 2) + 1);
  const previous = earlier.at(-1);
  const isFromPage = previous?.kind === 'message' && previous.type === 'log-page' && previous.to === self && isAbout(previous, event.slots);
  if (event.leader === null || isFromPage)
    return event.slots[1] === 1 ? say.founded : say.fetched(self, messages.protocol.slots(...event.slots));
  const [, slot] = event.slots;
  if (event.isCounted) return `${say.counted(slot, self, event.voters.length, event.memberCount)} ${say.noCommit}`;
  const sentence = event.leader === self ? say.chosenByVotes(slot, event.voters.length, event.memberCount) : say.chosen(slot);
  return `${sentence} ${say.stable}`;
}

/** Returns the owner of the previous ballot, if this kiosk has just lost its link or missed its heartbeat. */
function findLostLeader(campaign: TraceEvent, earlier: readonly TraceEvent[]): KioskId | null {
  const leading = earlier.findLast((event) => event.kind === 'message' && ['prepare', ...PHASE_2].includes(event.type));
  if (leading?.kind !== 'message') return null;
  const isLeaderLost = (event: TraceEvent) => isLoss(event) && ('peer' in event ? event.peer : 'to' in event && event.to) === leading.from;
  return earlier.some((event) => event.seq > leading.seq && campaign.at - event.at < STORY_MS && isLeaderLost(event)) ? leading.from : null;
}
