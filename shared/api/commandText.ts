import type { ClerkActionView } from '../commands/clerks/clerk.format';
import type { EventAction } from '../commands/events/event.format';
import type { HoldAction } from '../commands/events/hold.format';
import type { PackageAction } from '../commands/events/package.format';
import type { ShiftAction } from '../commands/money/shift.format';
import type { OfflineSalesReport } from '../commands/reserves/settle.format';
import { groupByPackage } from '../domain/events/packages';
import { isReferencedKind } from '../domain/money/bankChecks';
import type { DrawerCount } from '../domain/money/shifts';
import { computeTakings, type Refund } from '../domain/money/takings';
import type { TicketNumbers } from '../domain/reserves/reserves';
import type { RestoredHold, SoldItem } from '../domain/sales/sales';
import type { CategorySpec } from '../domain/site/site';
import type { Catalogue } from '../i18n/catalogue';
import { formatDateTime, formatLongDate, formatMoney, type MoneyFormat, nameCode, type SiteFormat } from '../i18n/formatters';
import { describeReconciliationNote } from '../i18n/reserveText';
import { formatLineAmount } from '../i18n/shiftText';
import { formatId, formatPrintKinds, formatTicketRanges, formatZNumber } from '../i18n/ticketText';
import { describeDoubt, formatRanges } from '../i18n/withheldText';
import { type HandedInChange, listMergedChanges, listSaleChanges } from './handedIn';
import type { CommandView, LoggedCommand, ResultView } from './log';
import {
  type EventNames,
  findLineNames,
  findName,
  formatSoldItems,
  groupByEvent,
  listPackageCounts,
  spansSeveralEvents,
} from './orderText';

/** The site data and the texts that are needed to describe a command. */
export interface SiteContext extends SiteFormat {
  readonly messages: Catalogue;
  readonly clerks: readonly { readonly id: string; readonly name: string }[];
  readonly events: readonly EventNames[];
  /** A package that is not listed is called by its id. */
  readonly packages?: readonly { readonly id: string; readonly name: string }[];
  /** Set by the client, whose user types ids. It keeps those of clerks, packages and prices. */
  readonly showsIds?: true;
}

type Op = CommandView['op'];
type Texts = Catalogue['commands'];

/** Formats one kind of logged command for display. `formatResult` is used only if the command succeeded; the default is "recorded". */
interface CommandText<O extends Op> {
  readonly formatCommand: (command: CommandView<O>, texts: Texts, site: SiteContext) => string;
  readonly formatResult?: (result: ResultView<O>, texts: Texts, site: SiteContext, command: CommandView<O>) => string;
}

/** The formatters for all commands. To add a command, add an entry here and add its texts to each language's `log.ts` in shared/i18n. */
export const COMMAND_TEXTS: { readonly [O in Op]: CommandText<O> } = {
  buy: {
    formatCommand: (command, texts, site) => texts.buy(describeOrder(command, site)),
    formatResult: (result, texts, site) =>
      `${texts.sale(result.sale)}, ${describePayment(result, site)}, ${formatItemNumbers(result.items, texts)}`,
  },
  cancel: {
    formatCommand: ({ target }, texts) => texts.cancel(target),
    formatResult: ({ sale, items, restored }, texts, site) =>
      sale === undefined
        ? texts.neverSold
        : joinParts(
            texts.undone(sale) + (items.length === 0 ? '' : `, ${texts.freed(formatItemNumbers(items, texts))}`),
            describeRestored(restored, site),
          ),
  },
  void: {
    formatCommand({ sale, n, reason, undo, unpaid }, texts, { messages: { voiding } }) {
      const why = reason ?? (unpaid && voiding.reasons.payment);
      return (undo ? voiding.log.undo(sale) : n === undefined ? texts.refund(sale) : texts.refundPart(n, sale)) + (why ? ` (${why})` : '');
    },
    formatResult({ items, total, refund, restored }, texts, site, { undo, unpaid, cashTaken }) {
      const { log } = site.messages.voiding;
      const isPaidBack = !unpaid || (cashTaken === true && refund.cash > 0);
      const failed = !unpaid ? 0 : total - (refund.cash - refund.rounding);
      const money = joinParts(
        (failed > 0 || !isPaidBack) && log.unpaid(formatMoney(failed, site)),
        isPaidBack && (undo ? log.undone : texts.refunded)(describeTakings(refund, site)),
      );
      const tickets = groupByEvent(items).map((group) => `${formatItemNumbers(group, texts)} (${eventName(group[0]!.event, site)})`);
      return joinParts(`${money}: ${tickets.join(', ')}`, describeRestored(restored, site));
    },
  },
  replace: {
    formatCommand: ({ sale }, texts) => texts.replace(sale),
    formatResult: ({ items }, texts) => texts.replaced(formatItemNumbers(items, texts)),
  },
  payment: {
    formatCommand: ({ sale }, texts) => texts.correctPayment(sale),
    formatResult: (result, texts, site) => texts.nowPaid(describePayment(result, site)),
  },
  paid: { formatCommand: ({ sale }, texts) => texts.paid(sale) },
  print: {
    formatCommand: ({ n, sale, receipt }, texts, { messages }) =>
      receipt ? texts.printReceipt(sale) : texts.printTickets(messages.common.tickets(n), sale),
    formatResult: (result, texts, site, command) => texts.cleared(describePrintResult(result, command, site)),
  },
  confirm: {
    formatCommand: ({ n, sale, receipt, missing }, texts, { messages }) =>
      (missing ? texts.notPrinted : texts.printed)(receipt ? messages.print.receipt : messages.common.tickets(n), sale),
  },
  admit: {
    formatCommand({ change, number, event, sale, list, manual, isGroup }, texts, site) {
      const kind = site.messages.gate.markManual(texts.scanKinds[change], manual);
      if (isGroup) return site.messages.gate.group.logged(kind, eventName(event, site), sale!);
      if (sale !== undefined) return texts.scan(kind, number, eventName(event, site), sale);
      return texts.listScan(kind, findName(site.events.find(({ id }) => id === event)?.lists ?? [], list!), eventName(event, site));
    },
    formatResult({ tickets = [] }, texts, { messages }, { change, isGroup }) {
      if (isGroup && change !== 'out') return messages.gate.group.done[change](tickets.length);
      return change === 'in' ? texts.admitted : texts.done;
    },
  },
  list: {
    formatCommand: ({ name, change }, texts) => texts.list[change](name),
    formatResult: ({ count, added, removed }, texts, _site, { change }) =>
      change === 'import' ? texts.listImported(count, added, removed) : texts.done,
  },
  event: { formatCommand: ({ action }, texts, site) => describeEventAction(action.action, texts, site) },
  package: { formatCommand: ({ action }, texts, site) => describePackageAction(action.action, texts, site) },
  clerk: {
    formatCommand: ({ action: { action }, byResetCode }, texts, site) =>
      byResetCode ? texts.pinReset(findName(site.clerks, action.target)) : describeClerkAction(action, texts, site),
  },
  'reset-code': { formatCommand: (_command, texts) => texts.resetCode },
  update: { formatCommand: (command, texts) => joinParts(texts.update[command.step], command.package ?? false) },
  site: {
    formatCommand: ({ place, timeZone, region, ticketLine }, texts, { messages }) =>
      texts.siteChanged(
        joinParts(
          place !== undefined && texts.name(place),
          timeZone ?? false,
          region !== undefined && nameCode('region', region, messages.languageCode),
          ticketLine !== undefined && texts.ticketLine(ticketLine),
        ),
      ),
  },
  shift: {
    formatCommand: ({ action }, texts, site) => describeShiftAction(action.action, texts, site),
    formatResult: ({ shift, closed }, _texts, site) =>
      closed === undefined ? site.messages.shift.numbered(shift) : describeCount(closed, site),
  },
  recount: {
    formatCommand: ({ shift, counted, reason }, texts, site) => texts.recounted(shift, formatMoney(counted, site), reason),
    formatResult: ({ count }, _texts, site) => describeCount(count, site),
  },
  bank: {
    formatCommand({ action: { action } }, _texts, site) {
      const { log, bagNumber } = site.messages.deposits;
      if (action.kind === 'earlier') return log.earlier;
      if (action.kind === 'take-back') return log.takeBack(action.deposit, action.reason);
      return joinParts(log.make(formatMoney(action.total, site)), action.bag !== undefined && bagNumber(action.bag));
    },
    formatResult: ({ deposit }, texts, site) =>
      deposit === null ? texts.done : `${site.messages.deposits.numbered(deposit.name)}, ${formatMoney(deposit.sums.total, site)}`,
  },
  hold: {
    formatCommand: ({ action }, texts, site) => describeHoldAction(action.action, texts, site),
    formatResult: ({ hold, event, n }, texts, site, { action }) =>
      action.action.kind === 'release' ? texts.freed(`${site.messages.common.tickets(n)} (${eventName(event, site)})`) : texts.held(hold),
  },
  change: { formatCommand: ({ change }, _texts, { messages }) => messages.log.change(change) },
  enrol: { formatCommand: ({ enrolled, name, address }, texts) => texts.enrol(enrolled, name, address) },
  stolen: {
    formatCommand: ({ kiosks }, texts) => texts.stolen(kiosks.join(', ')),
    formatResult: ({ reserves }, texts) => joinParts(texts.lockedOut, ...reserves.map(texts.writtenOff)),
  },
  lend: {
    formatCommand: (_command, texts) => texts.lend,
    formatResult: ({ reserve, lent }, texts, site) =>
      reserve === undefined ? texts.nothingLent : texts.lent(reserve, formatReserve(lent, site)),
  },
  settle: { formatCommand: ({ reserve }, texts) => texts.settle(reserve), formatResult: describeOfflineSalesReport },
  import: {
    formatCommand: (command, texts, site) =>
      command.handedIn === undefined ? texts.import : describeChanges(listHandedIn(command, site), site),
    formatResult(result, texts, site, { handedIn }) {
      const [sale] = result.sales;
      if (handedIn === undefined && result.sales.length + result.notes.length === 0) return texts.knownSale;
      if (handedIn === undefined) return describeOfflineSalesReport(result, texts, site);
      const sold =
        sale && `${texts.sale(sale.sale)}, ${describePayment({ ...sale, ...handedIn }, site)}, ${formatItemNumbers(sale.items, texts)}`;
      return joinParts(sold ?? false, describeNotes(result, site)) || texts.done;
    },
  },
  withhold: {
    formatCommand: ({ change, doubt }, _texts, { messages: { withheld } }) =>
      doubt ? withheld.log.take(describeDoubt(doubt, withheld)) : withheld.log[change === 'release' ? change : 'confirm'],
    formatResult({ withheld: id, changed, rest, numbers = [] }, _texts, site, { change }) {
      const { log } = site.messages.withheld;
      const listed = numbers.map(({ event, ranges }) => `${eventName(event, site)} ${formatRanges(ranges)}`).join(', ');
      const done = log[change === 'release' ? 'freed' : 'taken'](formatId(id), changed) + (listed === '' ? '' : ` (${listed})`);
      return joinParts(done, rest > 0 && log[change === 'release' ? 'notFreed' : 'waiting'](rest));
    },
  },
  merge: {
    formatCommand: (command, texts, site) =>
      command.changes === undefined ? texts.mergeComplete : describeChanges(listHandedIn(command, site), site),
    formatResult({ skippedPositions }, texts, site, command) {
      if (skippedPositions === undefined) return texts.done;
      const { changes = [] } = command;
      const skipped = changes.filter(({ position }) => skippedPositions.includes(position));
      return texts.notEntered(skipped.length === changes.length ? '' : joinChanges(listMergedChanges(command, site, skipped), site));
    },
  },
  'write-off': {
    formatCommand({ reserve, soldUpTo }, texts, site) {
      if (soldUpTo === undefined) return texts.writeOffStolen(reserve);
      const purpose = soldUpTo.some(({ upTo }) => upTo === 0) ? texts.writeOff : texts.writeOffSold;
      return `${purpose(reserve)} (${soldUpTo.map(({ event, upTo }) => texts.lastSold(eventName(event, site), upTo)).join(', ')})`;
    },
    formatResult: describeWriteOff,
  },
};

/** Lists the changes that a command has entered from a lost log, apart from a new sale. */
export function listHandedIn(command: CommandView, site: SiteContext): readonly HandedInChange[] {
  if (command.op === 'merge') return listMergedChanges(command, site);
  if (command.op !== 'import' || command.handedIn === undefined) return [];
  const { sale } = command.handedIn;
  const changes = listSaleChanges(command.handedIn, site);
  return changes.length > 0 ? changes : [{ op: 'print', sale, text: site.messages.commands.printedThere(sale) }];
}

function joinChanges(changes: readonly HandedInChange[], site: SiteContext): string {
  return joinParts(...new Set(changes.map((change) => ('text' in change ? change.text : describeCommand(change as CommandView, site)))));
}

function describeChanges(changes: readonly HandedInChange[], site: SiteContext): string {
  return site.messages.commands.handedIn(joinChanges(changes, site));
}

function describeRestored(restored: RestoredHold | undefined, { messages }: SiteContext): string | false {
  return restored !== undefined && messages.voiding.log.restored(restored.n, restored.hold);
}

export function describeCommand<O extends Op>(command: CommandView<O>, site: SiteContext): string {
  const text = COMMAND_TEXTS[command.op].formatCommand(command, site.messages.commands, site);
  if (command.offline === undefined) return text;
  // No cash moves offline. A hand-in only sends its movements in the same way.
  const view = command as CommandView;
  return view.op === 'shift' && 'cents' in view.action.action
    ? site.messages.commands.handedIn(text)
    : `${text} (${site.messages.reserve.offline})`;
}

export function describeResult<O extends Op>(command: CommandView<O>, result: ResultView<O>, site: SiteContext): string {
  const texts = site.messages.commands;
  return COMMAND_TEXTS[command.op].formatResult?.(result, texts, site, command) ?? texts.done;
}

/** Returns the ids of the sales that a command has added to the log: its own, or the offline sales that it has reported. */
export function listNewSales({ op, result }: LoggedCommand): readonly string[] {
  if (op === 'buy' && result.ok) return [result.sale];
  return 'sales' in result ? result.sales.map(({ sale }) => sale) : [];
}

/** Returns the ids of the sales that a report has cancelled, because the kiosk had given up on them and sold offline instead. */
export function listSupersededSales({ result }: LoggedCommand): readonly string[] {
  return 'notes' in result ? result.notes.flatMap((note) => (note.kind === 'replaced' ? [note.other] : [])) : [];
}

/** Like `describeCommand`, but describes the sales that were made, also those in a report of offline sales. */
export function describeLoggedCommand(command: LoggedCommand, site: SiteContext): string {
  if (command.op === 'buy' && command.result.ok) return describePurchase(command.result, command, site);
  if (command.op === 'import' && command.handedIn !== undefined && command.result.ok && command.result.sales[0]) {
    const text = describePurchase({ ...command.handedIn, items: command.result.sales[0].items }, command.handedIn, site);
    return describeChanges([{ op: 'buy', text }, ...listSaleChanges(command.handedIn, site)], site);
  }
  const sales = listNewSales(command);
  if (sales.length === 0) return describeCommand(command, site);
  return joinParts(
    site.messages.commands.soldOffline(sales.map(formatId).join(', ')),
    ...listSupersededSales(command).map(site.messages.commands.superseded),
    'sales' in command.result &&
      describeItems(
        command.result.sales.flatMap(({ items }) => items),
        site,
      ),
  );
}

function describePurchase(sale: Parameters<typeof describeSale>[0], names: { guest?: string; pickUp?: string }, site: SiteContext): string {
  const kept = names.pickUp !== undefined && site.messages.pickUp.for(names.pickUp);
  return joinParts(site.messages.commands.buy(describeSale(sale, names.guest, site)), kept);
}

/** Describes the result of a logged command, or why it was refused. */
export function describeOutcome(command: LoggedCommand, site: SiteContext): string {
  const { op, result } = command;
  if (result.ok) return describeResult(command, result, site);
  const reason = site.messages.log.reasons[result.reason];
  if (result.reason === 'lent') return reason;
  // A refused offline admission is a conflict, because the gate had already let the guest in.
  const isConflict = op === 'admit' && command.change === 'in' && command.offline !== undefined;
  return isConflict ? site.messages.log.conflict(reason) : site.messages.log.refused(reason);
}

/** Describes a sale's total and its payment, for example "$45.00 by card". */
export function describePayment({ total, payment }: Pick<ResultView<'payment'>, 'total' | 'payment'>, site: SiteContext): string {
  if (total === 0) return site.messages.payment.kinds.free;
  if (isReferencedKind(payment.kind))
    return `${site.messages.checks.amount[payment.kind](formatMoney(total, site))} (${payment.reference})`;
  return describeTakings(computeTakings(payment, total, site.currency), site);
}

function describeTakings({ cash, card, check, owed }: Omit<Refund, 'invoice'>, site: SiteContext): string {
  const { commands, payment, checks } = site.messages;
  if (check) return `${formatMoney(check, site)} (${checks.handedBack})`;
  if (owed) return `${formatMoney(owed, site)} (${checks.owed})`;
  const parts = [cash > 0 && commands.inCash(formatMoney(cash, site)), card > 0 && payment.charge(formatMoney(card, site))];
  return parts.filter(Boolean).join(' + ') || formatMoney(0, site);
}

/** Summarizes the first printing of a sale's tickets (its `print` and `confirm` commands) as one log row. `commands` must not be empty. */
export function describePrintRun(commands: readonly LoggedCommand[], site: SiteContext): { text: string; outcome: string } {
  const texts = site.messages.commands;
  const claims = commands.filter((command) => command.op === 'print');
  const confirmations = commands.filter((command) => command.op === 'confirm');
  const countTickets = (list: readonly { readonly n: number }[]) => list.reduce((sum, { n }) => sum + n, 0);
  const [claim] = claims;
  if (claim === undefined)
    return { text: describeCommand({ ...confirmations[0]!, n: countTickets(confirmations) }, site), outcome: texts.done };
  const n = countTickets(claims);
  const originals = texts.prints.original[n === 1 ? 0 : 1];
  return {
    text: texts.printTickets(site.messages.common.tickets(n), claim.sale),
    outcome: countTickets(confirmations) >= n ? texts.issued(originals) : texts.cleared(originals),
  };
}

/** Describes the outcome of counting a drawer, for example "Z report 3 · Difference $5.00 short". */
export function describeCount(count: DrawerCount, site: MoneyFormat & Pick<SiteContext, 'messages'>): string {
  const { messages } = site;
  const amount = formatLineAmount({ cents: count.difference, isDifference: true }, messages, (cents) => formatMoney(cents, site));
  return `${messages.shift.z(formatZNumber(count))} · ${messages.shift.difference} ${amount}`;
}

export function eventName(id: string, { events }: SiteContext): string {
  return findName(events, id);
}

/** Describes a `buy` that has succeeded, by the names that it was sold with. */
export function describeSale(sale: Pick<ResultView<'buy'>, 'items' | 'packages'>, guest: string | undefined, site: SiteContext): string {
  return describeBuy(listPackageCounts(sale), groupByPackage(sale).singles, guest, site);
}

/** Describes an order that is not sold. It has only ids, so it gets today's names. */
export function describeOrder({ items, packages = [], guest }: CommandView<'buy'>, site: SiteContext): string {
  const packageLines = packages.map((order) => site.messages.sell.order(order.n, findName(site.packages ?? [], order.package)));
  const lines = items.map((item) => ({ ...item, ...findLineNames(item, site.events) }));
  return describeBuy(packageLines, lines, guest, site);
}

type NamedLine = Pick<SoldItem, 'event' | 'categoryName' | 'n'>;

function describeBuy(packages: readonly string[], items: readonly NamedLine[], guest: string | undefined, site: SiteContext): string {
  const { comps, openSales } = site.messages;
  const lines = items.length === 0 ? packages : [...packages, describeItems(items, site)];
  return joinParts(openSales.what(lines), guest !== undefined && comps.including(guest));
}

/** Describes the items of an order or a sale, in the same format that the Sales screen uses for a sale. */
function describeItems(items: readonly NamedLine[], { events, messages }: SiteContext): string {
  // The tickets have no numbers yet. Placeholders will do, because `formatSoldItems` only counts them.
  const named = items.map((item) => ({ ...item, eventName: findName(events, item.event), tickets: Array<number>(item.n).fill(0) }));
  if (!spansSeveralEvents(items)) return formatSoldItems(named, messages);
  // A row may have room for only the first event, so it begins with the whole.
  const count = items.reduce((sum, { n }) => sum + n, 0);
  return `${messages.commands.forEvents(count, groupByEvent(items).length)}: ${formatSoldItems(named, messages)}`;
}

/** Formats the ticket numbers of each event in turn, for example "tickets 4-5 + 1-3". */
function formatItemNumbers(items: readonly TicketNumbers[], texts: Texts): string {
  const numbers = groupByEvent(items).map((group) => group.flatMap(({ tickets }) => tickets));
  return texts.numbers(numbers.map((tickets) => formatTicketRanges(tickets)).join(' + '), numbers.flat().length);
}

/** Formats a reserve's ticket numbers by event, for example "Match 11-20, Final 1-5". */
function formatReserve(items: readonly TicketNumbers[], site: SiteContext): string {
  return items.map(({ event, tickets }) => `${eventName(event, site)} ${formatTicketRanges(tickets)}`).join(', ');
}

/**
 * The result lists all numbers that this entry has not freed. Those above the last one sold are no longer kept for this reserve: the
 * write-off of a recovery or a release frees them, unless a gate has admitted one.
 */
function describeWriteOff(
  { freed, heldBack, counts }: ResultView<'write-off'>,
  texts: Texts,
  site: SiteContext,
  { soldUpTo }: CommandView<'write-off'>,
): string {
  const count = (n: number) => n > 0 && site.messages.common.tickets(n);
  const list = (items: readonly TicketNumbers[]) =>
    formatReserve(
      items.filter(({ tickets }) => tickets.length > 0),
      site,
    );
  const pick = (isSold: boolean) =>
    heldBack.map(({ event, tickets }) => {
      const last = soldUpTo?.find((item) => item.event === event)?.upTo ?? Number.POSITIVE_INFINITY;
      return { event, tickets: tickets.filter((number) => number <= last === isSold) };
    });
  const [back, waiting, kept] = counts
    ? [count(counts.freed), '', count(counts.heldBack)]
    : [list(freed), list(pick(false)), list(pick(true))];
  return joinParts(back && texts.backOnSale(back), waiting && texts.backOnceFree(waiting), kept && texts.offSale(kept)) || texts.done;
}

function describeNotes({ notes }: OfflineSalesReport, site: SiteContext): string {
  return joinParts(...notes.map((note) => site.messages.formatMessage(describeReconciliationNote(note, site))));
}

function describeOfflineSalesReport(
  { sales, notes, freed = [] }: OfflineSalesReport & { readonly freed?: readonly TicketNumbers[] },
  texts: Texts,
  site: SiteContext,
): string {
  const reported = sales.length === 1 ? texts.saleReported(sales[0]!.sale) : texts.salesReported(sales.length);
  const total = sales.reduce((sum, sale) => sum + sale.total, 0);
  const events = groupByEvent(sales.flatMap(({ items }) => items));
  const sold = events.map((items) => ({ event: items[0]!.event, tickets: items.flatMap(({ tickets }) => tickets) }));
  const numbers = sold.length === 1 ? formatItemNumbers(sold, texts) : formatReserve(sold, site);
  return joinParts(
    sales.length === 0 ? reported : `${reported}, ${numbers}, ${formatMoney(total, site)}`,
    describeNotes({ sales, notes }, site),
    freed.length > 0 && texts.freed(formatReserve(freed, site)),
  );
}

function describePrintResult(result: ResultView<'print'>, { receipt }: CommandView<'print'>, { messages }: SiteContext): string {
  if (!receipt && (result.copies.length > 1 || result.replacements)) return formatPrintKinds(result, messages.commands.prints);
  const [copy = 0] = result.copies;
  return copy === 0 ? messages.commands.original : messages.print.copy(copy);
}

function describeEventAction(action: EventAction, texts: Texts, site: SiteContext): string {
  const event = eventName(action.kind === 'create' ? action.event.id : action.event, site);
  const dateText = (time: string | null, allDay?: true) => (time === null ? null : formatLongDate(time, site, site.messages, allDay));
  const priceText = (name: string, price: number) => `${name} ${price === 0 ? site.messages.sell.free : formatMoney(price, site)}`;
  const knownPrices = site.showsIds ? [] : (site.events.find(({ id }) => id === action.event)?.categories ?? []);
  const priceName = (id: string) => findName(knownPrices, id);
  const categoriesText = (categories: readonly CategorySpec[] = []) =>
    categories
      .map(({ name, price, quota, checkId, comp }) => {
        const rules = joinParts(
          quota !== undefined && texts.quota(quota),
          checkId === true && texts.checkId,
          comp === true && site.messages.reports.comps,
        );
        return priceText(name, price) + (rules === '' ? '' : ` (${rules})`);
      })
      .join(', ');
  switch (action.kind) {
    case 'open':
      return texts.eventOpened(event);
    case 'close':
      return texts.eventClosed(event);
    case 'postpone':
      return texts.eventPostponed(event);
    case 'revalidate':
      return texts.eventRevalidated(event);
    case 'cancel':
      return texts.eventCancelled(event);
    case 'create': {
      const { capacity, categories, keep = 0 } = action.event;
      return texts.eventCreated(
        event,
        joinParts(site.messages.common.tickets(capacity), categoriesText(categories), keep > 0 && texts.keep(keep)),
      );
    }
    case 'change': {
      const { name, starts, ends, salesEnd, capacity, reentry, keep, categories, prices = [], quotas = [], idChecks } = action;
      const details = joinParts(
        name !== undefined && texts.name(name),
        starts !== undefined && texts.starts(dateText(starts, action.allDay)),
        action.uid !== undefined && texts.linked,
        ends !== undefined && texts.ends(dateText(ends)),
        salesEnd !== undefined && texts.salesEnd(dateText(salesEnd)),
        capacity !== undefined && site.messages.common.tickets(capacity),
        reentry !== undefined && texts.reentry(reentry),
        keep !== undefined && texts.keep(keep),
        categoriesText(categories),
        prices.map(({ category, price }) => priceText(priceName(category), price)).join(', '),
        quotas.map(({ category, quota }) => `${priceName(category)} ${texts.quota(quota)}`).join(', '),
        idChecks !== undefined && texts.idChecks(idChecks.map(priceName).join(', ')),
      );
      return texts.eventChanged(event, details);
    }
  }
}

function describePackageAction(action: PackageAction, texts: Texts, site: SiteContext): string {
  if (action.kind === 'withdraw') return texts.packageWithdrawn(findName(site.packages ?? [], action.id));
  const { kind, id, name, price, tickets = [], events } = action;
  const { packages, sell, openSales } = site.messages;
  const title = kind === 'create' && !site.showsIds ? name : undefined;
  const details = joinParts(
    name !== undefined && title === undefined && texts.name(name),
    price !== undefined && formatMoney(price, site),
    tickets.length > 0 && openSales.what(tickets.map(({ category, n, name }) => sell.order(n, name ?? category))),
    events ? events.map((event) => eventName(event, site)).join(', ') : (kind === 'create' || events === null) && packages.forAnyEvent,
  );
  return (kind === 'create' ? texts.packageCreated : texts.packageChanged)(title ?? findName(site.packages ?? [], id), details);
}

function describeClerkAction(
  { kind, target, name, permissions, active, newPin }: ClerkActionView,
  texts: Texts,
  site: SiteContext,
): string {
  const title = kind === 'add' && !site.showsIds ? name : undefined;
  const details = joinParts(
    name !== undefined && title === undefined && texts.name(name),
    permissions !== undefined &&
      texts.permissions(permissions.map((permission) => site.messages.clerks.permissions[permission]).join(', ')),
    newPin && texts.newPin,
    active !== undefined && texts.active(active),
  );
  return (kind === 'add' ? texts.clerkAdded : texts.clerkChanged)(title ?? findName(site.clerks, target), details);
}

function describeShiftAction(action: ShiftAction, texts: Texts, site: SiteContext): string {
  switch (action.kind) {
    case 'open':
      return texts.shiftOpened(formatMoney(action.float, site));
    case 'float':
      return texts.floatCorrected(formatMoney(action.float, site));
    case 'close':
      return texts.shiftClosed(action.shift, formatMoney(action.counted, site));
    case 'in':
      return texts.paidIn(formatMoney(action.cents, site), action.reason);
    case 'out':
      return texts.paidOut(formatMoney(action.cents, site), action.reason);
    case 'drop':
      return site.messages.safeDrop.logged(formatMoney(action.cents, site));
    case 'take-back':
      return site.messages.safeDrop.takeBack.logged(formatMoney(action.cents, site));
  }
}

function describeHoldAction(action: HoldAction, texts: Texts, site: SiteContext): string {
  if (action.kind === 'release') return texts.release(action.hold);
  const subject = `${site.messages.common.tickets(action.n)}, ${eventName(action.event, site)}`;
  const describe = action.replaces === undefined ? texts.hold : texts.holdChanged;
  return describe(subject, action.for, formatDateTime(action.until, 'dayAndTime', site, site.messages.languageCode));
}

function joinParts(...parts: readonly (string | false)[]): string {
  return parts.filter(Boolean).join('; ');
}
