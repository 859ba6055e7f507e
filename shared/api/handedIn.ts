/** Words what a hand-in has entered like the commands that made those changes in the lost log. */

import type { EventAction } from '../commands/events/event.format';
import type { PublicFact } from '../domain/handIn/publicFacts';
import { sumAmounts } from '../domain/money/deposit';
import type { Catalogue } from '../i18n/catalogue';
import { formatMoney, type MoneyFormat } from '../i18n/formatters';
import { formatTicketRanges } from '../i18n/ticketText';
import type { CommandView } from './log';
import { type EventNames, findName, groupByEvent } from './orderText';

export interface Names extends MoneyFormat {
  readonly messages: Catalogue;
  readonly events: readonly EventNames[];
}

type Op = CommandView['op'];
type Stamp = 'requestId' | 'kiosk' | 'clerk' | 'at';

/** The part of a command that its text is made of. */
export type CommandTerms = { [O in Op]: Omit<CommandView<O>, Stamp> }[Op];

/** One change, with the `op` of the command that makes it. It is either that command, or a text if the hand-in lacks some of its fields. */
export type HandedInChange = CommandTerms | { readonly op: Op; readonly text: string; readonly event?: string; readonly sale?: string };

type FactOf<Kind extends PublicFact['kind']> = Extract<PublicFact, { kind: Kind }>;

/** Lists the changes of a `merge`, or of some of its facts. They are all about one event, clerk, package or list, or about none. */
export function listMergedChanges(command: CommandView<'merge'>, site: Names, facts = command.changes ?? []): HandedInChange[] {
  return [...listEventChanges(facts), ...listClerkChanges(facts, command), ...facts.flatMap((fact) => toChange(fact, command, site))];
}

function select<Kind extends PublicFact['kind']>(facts: readonly PublicFact[], kind: Kind): FactOf<Kind>[] {
  return facts.filter((fact): fact is FactOf<Kind> => fact.kind === kind);
}

function toEventCommand(event: string, action: EventAction): CommandTerms {
  return { op: 'event', event, action: { op: 'event', action } };
}

/** A manager sets the terms of an event in one command, so these facts become one. */
function listEventChanges(facts: readonly PublicFact[]): CommandTerms[] {
  const [event] = facts.flatMap((fact) => ('event' in fact ? fact.event : []));
  if (event === undefined) return [];
  const [name, capacity] = [select(facts, 'name')[0]?.value, select(facts, 'capacity')[0]?.value];
  const [[times], [uid], [reentry], [keep]] = [
    select(facts, 'times'),
    select(facts, 'uid'),
    select(facts, 'reentry'),
    select(facts, 'keep'),
  ];
  const categories = select(facts, 'price').flatMap(({ category: id, value }) => (value === null ? [] : { id, ...value }));
  const isNew = select(facts, 'event').length > 0 && name !== undefined && capacity !== undefined;
  const { starts, allDay, ends, salesEnd, postponed } = times?.value ?? {};
  const terms = {
    ...(times && !postponed && (starts !== undefined || !isNew) && { starts: starts ?? null, allDay, ends, salesEnd }),
    ...(uid?.value && { uid: uid.value }),
    ...(reentry && { reentry: reentry.value !== null }),
    ...(!isNew && keep && { keep: keep.value ?? 0 }),
    ...(!isNew && name !== undefined && { name }),
    ...(!isNew && capacity !== undefined && { capacity }),
    ...(!isNew && categories.length > 0 && { categories }),
  };
  const actions: (EventAction | false | undefined)[] = [
    isNew && { kind: 'create', event: { id: event, name, capacity, categories, keep: keep?.value ?? undefined } },
    Object.keys(terms).length > 0 && { kind: 'change', event, ...terms },
    postponed && { kind: 'postpone', event },
  ];
  return actions.flatMap((action) => (action ? toEventCommand(event, action) : []));
}

function listClerkChanges(facts: readonly PublicFact[], { isNew }: CommandView<'merge'>): CommandTerms[] {
  const [target] = facts.flatMap((fact) => ('clerk' in fact ? fact.clerk : []));
  if (target === undefined) return [];
  const [disabled] = select(facts, 'disabled');
  const action = {
    kind: isNew ? 'add' : 'change',
    target,
    name: select(facts, 'clerk')[0]?.value,
    permissions: select(facts, 'permissions')[0]?.value,
    newPin: select(facts, 'pin').length > 0,
    active: disabled && disabled.value === null,
  } as const;
  return [{ op: 'clerk', change: action.kind, action: { op: 'clerk', action } }];
}

/** Returns nothing for the facts that `listEventChanges` and `listClerkChanges` have. */
function toChange(fact: PublicFact, { listName, shift, isNew }: CommandView<'merge'>, site: Names): HandedInChange | [] {
  const { commands: texts, payment } = site.messages;
  const event = 'event' in fact ? findName(site.events, fact.event) : '';
  const list =
    'list' in fact
      ? (listName ??
        findName(
          site.events.flatMap(({ lists = [] }) => lists),
          fact.list,
        ))
      : '';
  const money = (cents: number) => formatMoney(cents, site);
  switch (fact.kind) {
    case 'event':
    case 'name':
    case 'times':
    case 'reentry':
    case 'keep':
    case 'capacity':
    case 'clerk':
    case 'permissions':
    case 'pin':
    case 'disabled':
    // No merge enters the sums of a shift.
    case 'shift':
      return [];
    case 'venue':
      return { op: 'site', ...fact.value };
    case 'ticketLine':
      return { op: 'site', ticketLine: fact.value ?? '' };
    case 'uid':
      return fact.value === null ? { op: 'event', event: fact.event, text: texts.eventChanged(event, texts.unlinked) } : [];
    case 'price':
      return fact.value === null ? { op: 'event', event: fact.event, text: texts.eventChanged(event, texts.noPrice(fact.category)) } : [];
    case 'sales':
      return toEventCommand(fact.event, { kind: fact.value === 'closed' ? 'close' : 'open', event: fact.event });
    case 'cancelled':
      return toEventCommand(fact.event, { kind: 'cancel', event: fact.event });
    case 'hold':
      if (fact.value === null) return { op: 'hold', event: fact.event, text: texts.holdEnded(fact.hold, event) };
      return { op: 'hold', action: { op: 'hold', action: { kind: 'make', event: fact.event, ...fact.value } } };
    case 'package': {
      const { package: id, value } = fact;
      if (value === null) return { op: 'package', action: { op: 'package', action: { kind: 'withdraw', id } } };
      return { op: 'package', action: { op: 'package', action: { kind: isNew ? 'create' : 'change', id, ...value } } };
    }
    case 'list':
      return { op: 'list', text: `${texts.list.change(list)}: ${fact.value.events.map((id) => findName(site.events, id)).join(', ')}` };
    case 'cards':
      return { op: 'list', text: texts.list.cards(list) };
    case 'declined':
      return { op: 'list', text: `${texts.list[fact.value === null ? 'change' : 'decline'](list)}: ${event}` };
    case 'erased':
      return { op: 'list', text: texts.list.erase(list) };
    case 'codes':
      return { op: 'list', text: `${texts.list.import(list)}: ${texts.codesChanged(fact.added, fact.removed)}` };
    case 'visit':
      return { op: 'admit', event: fact.event, sale: fact.sale, number: fact.number, ...toScan(fact.value) };
    case 'guest':
      return { op: 'admit', event: fact.event, text: texts.listScan(texts.scanKinds[toScan(fact.value).change], list, event) };
    case 'replacement':
      return { op: 'replace', sale: fact.sale };
    case 'payment': {
      const paid = fact.value.payment;
      const now = texts.nowPaid(`${payment.kinds[paid.kind]}${'reference' in paid ? ` (${paid.reference})` : ''}`);
      return { op: 'payment', sale: fact.sale, text: `${texts.correctPayment(fact.sale)}: ${now}` };
    }
    case 'float':
      return { op: 'shift', text: `${texts.floatCorrected(money(fact.value.float))} (${texts.shift(shift ?? texts.ofKiosk(fact.kiosk))})` };
    case 'closing':
      return { op: 'shift', text: texts.shiftClosed(shift ?? texts.ofKiosk(fact.kiosk), money(fact.value.counted)) };
    case 'deposit': {
      const { until, shifts, added, takenBack } = fact.value;
      const { log } = site.messages.deposits;
      const what = until === undefined ? log.make(money(sumAmounts(shifts, added?.cents).total)) : log.earlier;
      return { op: 'bank', text: takenBack ? `${what} (${site.messages.deposits.takenBack})` : what };
    }
    case 'recount':
      return { op: 'recount', text: texts.recounted(shift ?? texts.ofKiosk(fact.kiosk), money(fact.value.counted), fact.value.reason) };
  }
}

function toScan(visit: { readonly leftAt?: number | undefined; readonly manual?: true | undefined } | null) {
  const change = visit === null ? 'undo' : visit.leftAt === undefined ? 'in' : 'out';
  return { change, ...(visit?.manual && { manual: visit.manual }) } as const;
}

/** Lists what the lost log has done with a sale: its pick-up, its scans and its refunds. */
export function listSaleChanges({ sale, items, history }: NonNullable<CommandView<'import'>['handedIn']>, site: Names): HandedInChange[] {
  const { commands: texts, voiding } = site.messages;
  const tickets = items.flatMap(({ event, price, tickets: numbers }) => numbers.map((number) => ({ event, number, price })));
  const scans = history.admissions.flatMap(({ ticketIndex, manual, leftAt }) =>
    tickets.slice(ticketIndex, ticketIndex + 1).flatMap(({ event, number }): HandedInChange[] => {
      const scan = { op: 'admit', sale, event, number } as const;
      return [{ ...scan, ...toScan({ manual }) }, ...(leftAt === undefined ? [] : [{ ...scan, ...toScan({ leftAt }) }])];
    }),
  );
  const refunds = history.reversals.map(({ status, ticketIndexes, reason, unpaid, cashTaken }): HandedInChange => {
    const its = tickets.filter((_, index) => ticketIndexes.includes(index));
    const numbers = groupByEvent(its).map((group) => {
      const ranges = formatTicketRanges(group.map(({ number }) => number));
      return `${texts.numbers(ranges, group.length)} (${findName(site.events, group[0]!.event)})`;
    });
    if (status === 'cancelled') return { op: 'cancel', sale, text: `${texts.cancelSale(sale)}: ${numbers.join(', ')}` };
    const what = its.length === tickets.length ? texts.refund(sale) : texts.refundPart(its.length, sale);
    const amount = formatMoney(
      its.reduce((sum, { price }) => sum + price, 0),
      site,
    );
    const money = unpaid ? voiding.log[cashTaken ? 'unpaidButCash' : 'unpaid'](amount) : texts.refunded(amount);
    return { op: 'void', sale, text: `${what}${reason ? ` (${reason})` : ''}: ${money}, ${numbers.join(', ')}` };
  });
  return [...(history.handOver ? [{ op: 'print' as const, sale, text: texts.pickedUp(sale) }] : []), ...scans, ...refunds];
}
