// What the gate says about a refused scan: one short line for the verdict, and the whole reason for the scan's row.

import { findName } from '../../shared/api/orderText';
import type { Refusal } from '../../shared/api/responses';
import type { KioskView } from '../../shared/api/service';
import type { EventState } from '../../shared/domain/events/events';
import { isSeasonList } from '../../shared/domain/gate/listEvents';
import type { MessageCode } from '../../shared/i18n/messages';
import { getSiteTime } from '../api/clock';
import { messages } from '../messages';
import { refusalError } from '../ui/errors';
import { capitalize, describeEventDate, formatShortDateTime, joinFacts } from '../ui/format';

type Advice = keyof typeof messages.gate.advice;

/** A message's own advice comes before that of its reason. A refusal with neither needs a manager. */
const ADVICE_BY_CODE: Partial<Record<MessageCode, Advice>> = {
  code_unreadable: 'scanAgain',
  code_incomplete: 'scanAgain',
  card_misread: 'swipeAgain',
  code_typed: 'tooSlow',
  code_not_listed: 'notListed',
  code_of_other_site: 'otherSite',
  code_forged: 'forged',
  ticket_forged: 'forged',
  ticket_of_thief: 'forged',
  never_made: 'forged',
  signer_unknown: 'connectedGate',
  not_reported_by: 'connectedGate',
  ticket_of_retired: 'connectedGate',
  number_unknown: 'connectedGate',
  event_cancelled: 'calledOff',
};
const ADVICE_BY_REASON: Partial<Record<Refusal['reason'], Advice>> = {
  already_used: 'used',
  already_void: 'refunded',
  replaced: 'newTicket',
  cancelled: 'saleCancelled',
  postponed: 'newDate',
  wrong_event: 'otherEvent',
  unlisted: 'removed',
  not_inside: 'nobodyInside',
  not_enough: 'countAgain',
  cannot_check: 'otherGate',
  loading: 'scanAgain',
  clock_jumped: 'scanAgain',
};

/** Returns the one line below a refusal's title. `events` are those that the gate admits to. */
export function summarizeRefusal(refusal: Refusal, view: KioskView, events: readonly EventState[]): string {
  const { reason, said, ticket } = refusal;
  const { advice } = messages.gate;
  if (reason === 'wrong_event' && events.length === 0) return advice.noEvent;
  const usual = advice[(said && ADVICE_BY_CODE[said.code]) ?? ADVICE_BY_REASON[reason] ?? 'manager'];
  if (reason === 'replaced') return usual;
  // A list's code may admit to many events.
  const otherEvent = ticket?.list === undefined ? view.events.find(({ id }) => id === refusal.event) : undefined;
  if (otherEvent !== undefined) return joinFacts(otherEvent.name, otherEvent.starts && describeEventDate(otherEvent, view.site.timeZone));
  return describeListsAge(refusal, view) ?? describeStamp(refusal, view) ?? usual;
}

/** Returns all that is known about a refusal, with its remedy. */
export function explainRefusal(refusal: Refusal, view: KioskView, events: readonly EventState[]): string {
  const reason = findListRemedy(refusal, view, events) ?? describeStamp(refusal, view) ?? `${capitalize(refusalError(refusal).format())}.`;
  return [reason, describeListsAge(refusal, view)].filter(Boolean).join(' ');
}

/** Returns the remedy if a code was refused because its season's list lacks the gate's events, or null. */
export function findListRemedy({ reason, ticket }: Refusal, { lists }: KioskView, events: readonly EventState[]): string | null {
  const list = lists.find(({ id }) => id === ticket?.list);
  if (reason !== 'wrong_event' || list === undefined || !isSeasonList(list) || events.length === 0) return null;
  return messages.gate.lists.otherEvent(list.name, events.map(({ name }) => name).join(', '));
}

/** At a gate that is cut off, says how old its guest lists are. */
function describeListsAge({ listsAsOf }: Refusal, { site }: KioskView): string | null {
  return listsAsOf === undefined ? null : messages.gate.lists.asOf(formatShortDateTime(listsAsOf, site.timeZone, getSiteTime()));
}

/** Says when, where and by whom the ticket was checked in, refunded or replaced. */
function describeStamp({ first, undone, replaced }: Refusal, { session, site }: KioskView): string | null {
  const stamp = first ?? undone ?? replaced;
  if (stamp === undefined) return null;
  const describe: typeof messages.gate.checkedInText = messages.gate[first ? 'checkedInText' : undone ? 'refundedText' : 'replacedText'];
  const time = formatShortDateTime(stamp.at, site.timeZone, getSiteTime());
  return describe(time, stamp.kiosk, findName(session.clerks, stamp.clerk), first?.manual);
}
