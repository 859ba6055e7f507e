import type { CommandView, LoggedCommand, ResultView } from '../../shared/api/log';
import type { ClerkActionView } from '../../shared/commands/clerk';
import type { EventAction } from '../../shared/commands/event';
import type { HoldAction } from '../../shared/commands/hold';
import type { OfflineSalesReport } from '../../shared/commands/settle';
import type { ShiftAction } from '../../shared/commands/shift';
import type { EventState } from '../../shared/domain/events';
import type { TicketNumbers } from '../../shared/domain/reserves';
import type { DrawerCount } from '../../shared/domain/shifts';
import type { CategorySpec } from '../../shared/domain/site';
import { computeTakings, type Takings } from '../../shared/domain/takings';
import { describeReconciliationNote } from '../../shared/i18n/reserveText';
import { formatLineAmount } from '../../shared/i18n/shiftText';
import { formatId, formatPrintKinds, formatTicketRanges, formatZNumber } from '../../shared/i18n/ticketText';
import { messages } from '../messages';
import { formatFullDate, formatMoney, formatTimeRange } from '../ui/format';
import { findLineNames, findName, formatSoldItems, groupByEvent, spansSeveralEvents } from './orderText';

/** The site data needed to describe a command. */
export interface SiteContext {
  readonly currency: string;
  readonly timeZone: string;
  readonly clerks: readonly { readonly id: string; readonly name: string }[];
  readonly events: readonly EventState[];
}

type Op = CommandView['op'];

/** Formats one kind of logged command for display. `formatResult` is used only if the command succeeded. */
interface CommandText<O extends Op> {
  readonly formatCommand: (command: CommandView<O>, site: SiteContext) => string;
  readonly formatResult: (result: ResultView<O>, site: SiteContext, command: CommandView<O>) => string;
}

const doneText = () => messages.commands.done;

/** The formatters for all commands. To add a command, add an entry here and add its texts to each language's `log.ts` in shared/i18n. */
export const COMMAND_TEXTS: { readonly [O in Op]: CommandText<O> } = {
  buy: {
    formatCommand: ({ items, guest }, { events }) =>
      joinParts(guest !== undefined && messages.comps.for(guest), messages.commands.buy(describeItems(items, events))),
    formatResult: (result, site) =>
      `${messages.commands.sale(result.sale)}, ${describePayment(result, site)}, ${formatItemNumbers(result.items)}`,
  },
  cancel: {
    formatCommand: ({ target }) => messages.commands.cancel(target),
    formatResult: ({ sale, items }) => {
      if (sale === undefined) return messages.commands.neverSold;
      return messages.commands.undone(sale) + (items.length === 0 ? '' : `, ${messages.commands.freed(formatItemNumbers(items))}`);
    },
  },
  void: {
    formatCommand: ({ sale, n, reason }) =>
      (n === undefined ? messages.commands.refund(sale) : messages.commands.refundPart(n, sale)) +
      (reason === undefined ? '' : ` (${reason})`),
    formatResult: ({ items, refund }, site) =>
      `${messages.commands.refunded(describeTakings(refund, site))}: ${groupByEvent(items)
        .map((group) => `${formatItemNumbers(group)} (${eventName(group[0]!.event, site)})`)
        .join(', ')}`,
  },
  replace: {
    formatCommand: ({ sale }) => messages.commands.replace(sale),
    formatResult: ({ items }) => messages.commands.replaced(formatItemNumbers(items)),
  },
  payment: {
    formatCommand: ({ sale }) => messages.commands.correctPayment(sale),
    formatResult: (result, site) => messages.commands.nowPaid(describePayment(result, site)),
  },
  print: {
    formatCommand: ({ n, sale, receipt }) => {
      const texts = messages.commands;
      return receipt ? texts.printReceipt(sale) : texts.printTickets(messages.common.tickets(n), sale);
    },
    formatResult: (result, _site, command) => messages.commands.cleared(describePrintResult(result, command)),
  },
  confirm: {
    formatCommand: ({ n, sale, receipt, missing }) => {
      const subject = receipt ? messages.print.receipt : messages.common.tickets(n);
      return missing ? messages.commands.notPrinted(subject, sale) : messages.commands.printed(subject, sale);
    },
    formatResult: doneText,
  },
  admit: {
    formatCommand: ({ change, number, event, sale, manual }, site) =>
      messages.commands.scan(messages.gate.markManual(messages.commands.scanKinds[change], manual), number, eventName(event, site), sale),
    formatResult: (_result, _site, { change }) => (change === 'in' ? messages.commands.admitted : doneText()),
  },
  event: { formatCommand: ({ action }, site) => describeEventAction(action.action, site), formatResult: doneText },
  clerk: {
    formatCommand: ({ action: { action }, byResetCode }) =>
      byResetCode ? messages.commands.pinReset(action.target) : describeClerkAction(action),
    formatResult: doneText,
  },
  'reset-code': { formatCommand: () => messages.commands.resetCode, formatResult: doneText },
  update: {
    formatCommand: (command) => joinParts(messages.commands.update[command.step], command.package ?? false),
    formatResult: doneText,
  },
  site: {
    formatCommand: ({ place, timeZone }) =>
      messages.commands.siteChanged(joinParts(place !== undefined && messages.commands.name(place), timeZone ?? false)),
    formatResult: doneText,
  },
  shift: {
    formatCommand: ({ action }, site) => describeShiftAction(action.action, site),
    formatResult: ({ shift, closed }, { currency }) =>
      closed === undefined ? messages.shift.numbered(shift) : describeCount(closed, currency),
  },
  hold: {
    formatCommand: ({ action }, site) => describeHoldAction(action.action, site),
    formatResult: ({ hold }) => messages.commands.held(hold),
  },
  change: { formatCommand: ({ change }) => messages.log.change(change), formatResult: doneText },
  enrol: { formatCommand: ({ enrolled, name, address }) => messages.commands.enrol(enrolled, name, address), formatResult: doneText },
  stolen: {
    formatCommand: ({ kiosks }) => messages.commands.stolen(kiosks.join(', ')),
    formatResult: ({ reserves }) => joinParts(messages.commands.lockedOut, ...reserves.map(messages.commands.writtenOff)),
  },
  lend: {
    formatCommand: () => messages.commands.lend,
    formatResult: ({ reserve, lent }, site) =>
      reserve === undefined ? messages.commands.nothingLent : messages.commands.lent(reserve, formatReserve(lent, site)),
  },
  settle: { formatCommand: ({ reserve }) => messages.commands.settle(reserve), formatResult: describeOfflineSalesReport },
  import: { formatCommand: () => messages.commands.import, formatResult: describeOfflineSalesReport },
  'write-off': {
    formatCommand: ({ reserve, change }) =>
      change === 'stolen' ? messages.commands.writeOffStolen(reserve) : messages.commands.writeOff(reserve),
    formatResult: ({ freed, heldBack, counts }, site) =>
      counts ? messages.commands.writeOffCounts(counts.freed, counts.heldBack) : describeUnsoldNumbers(freed, heldBack, site) || doneText(),
  },
};

export function describeCommand<O extends Op>(command: CommandView<O>, site: SiteContext): string {
  const text = COMMAND_TEXTS[command.op].formatCommand(command, site);
  return command.offline === undefined ? text : `${text} (${messages.reserve.offline})`;
}

export function describeResult<O extends Op>(command: CommandView<O>, result: ResultView<O>, site: SiteContext): string {
  return COMMAND_TEXTS[command.op].formatResult(result, site, command);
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

/** Like `describeCommand`, but names a report of offline sales by those sales. */
export function describeLoggedCommand(command: LoggedCommand, site: SiteContext): string {
  const sales = listNewSales(command);
  if (command.op === 'buy' || sales.length === 0) return describeCommand(command, site);
  return joinParts(
    messages.commands.soldOffline(sales.map(formatId).join(', ')),
    ...listSupersededSales(command).map(messages.commands.superseded),
    'sales' in command.result &&
      describeItems(
        command.result.sales.flatMap(({ items }) => items),
        site.events,
      ),
  );
}

/** Describes the result of a logged command, or why it was refused. */
export function describeOutcome(command: LoggedCommand, site: SiteContext): string {
  const { op, result } = command;
  if (result.ok) return describeResult(command, result, site);
  const reason = messages.log.reasons[result.reason];
  if (result.reason === 'lent') return reason;
  // A refused offline admission is a conflict, because the gate had already let the guest in.
  const isConflict = op === 'admit' && command.change === 'in' && command.offline !== undefined;
  return isConflict ? messages.log.conflict(reason) : messages.log.refused(reason);
}

/** Describes a sale's total and its payment, for example "$45.00 by card". */
export function describePayment({ total, payment }: Pick<ResultView<'payment'>, 'total' | 'payment'>, site: SiteContext): string {
  return total === 0 ? messages.payment.kinds.free : describeTakings(computeTakings(payment, total, site.currency), site);
}

function describeTakings({ cash, card }: Takings, { currency }: SiteContext): string {
  const money = (cents: number) => formatMoney(cents, currency);
  const parts = [cash > 0 && messages.commands.inCash(money(cash)), card > 0 && messages.payment.charge(money(card))];
  return parts.filter(Boolean).join(' + ') || money(0);
}

/** Summarizes the first printing of a sale's tickets (its `print` and `confirm` commands) as one log row. `commands` must not be empty. */
export function describePrintRun(commands: readonly LoggedCommand[], site: SiteContext): { text: string; outcome: string } {
  const texts = messages.commands;
  const claims = commands.filter((command) => command.op === 'print');
  const confirmations = commands.filter((command) => command.op === 'confirm');
  const countTickets = (list: readonly { readonly n: number }[]) => list.reduce((sum, { n }) => sum + n, 0);
  const [claim] = claims;
  if (claim === undefined)
    return { text: describeCommand({ ...confirmations[0]!, n: countTickets(confirmations) }, site), outcome: doneText() };
  const n = countTickets(claims);
  const originals = texts.prints.original[n === 1 ? 0 : 1];
  return {
    text: texts.printTickets(messages.common.tickets(n), claim.sale),
    outcome: countTickets(confirmations) >= n ? texts.issued(originals) : texts.cleared(originals),
  };
}

/** Describes the outcome of counting a drawer, for example "Z report 3 · Difference $5.00 short". */
export function describeCount(count: DrawerCount, currency: string): string {
  const { difference } = count;
  const amount = formatLineAmount({ cents: difference, isDifference: true }, messages, (cents) => formatMoney(cents, currency));
  return `${messages.shift.z(formatZNumber(count))} · ${messages.shift.difference} ${amount}`;
}

export function eventName(id: string, { events }: SiteContext): string {
  return findName(events, id);
}

/** Describes the items of a `buy` command, in the same format that the Sales screen uses for a sale. */
function describeItems(items: CommandView<'buy'>['items'], events: SiteContext['events']): string {
  // The tickets have no numbers yet. Placeholders will do, because `formatSoldItems` only counts them.
  const named = items.map((item) => ({ ...item, ...findLineNames(item, events), tickets: Array<number>(item.n).fill(0) }));
  if (!spansSeveralEvents(items)) return formatSoldItems(named);
  // A row may have room for only the first event, so it begins with the whole.
  const count = items.reduce((sum, { n }) => sum + n, 0);
  return `${messages.commands.forEvents(count, groupByEvent(items).length)}: ${formatSoldItems(named)}`;
}

/** Formats the ticket numbers of each event in turn, for example "tickets 4-5 + 1-3". */
function formatItemNumbers(items: readonly TicketNumbers[]): string {
  const numbers = groupByEvent(items).map((group) => group.flatMap(({ tickets }) => tickets));
  return messages.commands.numbers(numbers.map((tickets) => formatTicketRanges(tickets)).join(' + '), numbers.flat().length);
}

/** Formats a reserve's ticket numbers by event, for example "Match 11-20, Final 1-5". */
function formatReserve(items: readonly TicketNumbers[], site: SiteContext): string {
  return items.map(({ event, tickets }) => `${eventName(event, site)} ${formatTicketRanges(tickets)}`).join(', ');
}

/** Describes a reserve's unsold ticket numbers: which were freed and which were held back. */
function describeUnsoldNumbers(freed: readonly TicketNumbers[], heldBack: readonly TicketNumbers[], site: SiteContext): string {
  return joinParts(
    freed.length > 0 && messages.commands.freed(formatReserve(freed, site)),
    heldBack.length > 0 && messages.commands.heldBack(formatReserve(heldBack, site)),
  );
}

function describeOfflineSalesReport(
  { sales, notes, freed = [] }: OfflineSalesReport & { readonly freed?: readonly TicketNumbers[] },
  site: SiteContext,
): string {
  const reported = sales.length === 1 ? messages.commands.saleReported(sales[0]!.sale) : messages.commands.salesReported(sales.length);
  const total = sales.reduce((sum, sale) => sum + sale.total, 0);
  const events = groupByEvent(sales.flatMap(({ items }) => items));
  const sold = events.map((items) => ({ event: items[0]!.event, tickets: items.flatMap(({ tickets }) => tickets) }));
  const numbers = sold.length === 1 ? formatItemNumbers(sold) : formatReserve(sold, site);
  return joinParts(
    sales.length === 0 ? reported : `${reported}, ${numbers}, ${formatMoney(total, site.currency)}`,
    ...notes.map((note) => messages.formatMessage(describeReconciliationNote(note, site.timeZone))),
    describeUnsoldNumbers(freed, [], site),
  );
}

function describePrintResult(result: ResultView<'print'>, { receipt }: CommandView<'print'>): string {
  if (!receipt && (result.copies.length > 1 || result.replacements)) return formatPrintKinds(result, messages.commands.prints);
  const [copy = 0] = result.copies;
  return copy === 0 ? messages.commands.original : messages.print.copy(copy);
}

function describeEventAction(action: EventAction, site: SiteContext): string {
  const texts = messages.commands;
  const event = eventName(action.kind === 'create' ? action.event.id : action.event, site);
  const dateText = (time: string | null, allDay?: true) => (time === null ? null : formatFullDate(time, site.timeZone, allDay));
  const priceText = (name: string, price: number) => `${name} ${price === 0 ? messages.sell.free : formatMoney(price, site.currency)}`;
  const categoriesText = (categories: readonly CategorySpec[] = []) =>
    categories
      .map(({ name, price, quota, checkId, comp }) => {
        const rules = joinParts(
          quota !== undefined && texts.quota(quota),
          checkId === true && texts.checkId,
          comp === true && messages.reports.comps,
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
        joinParts(messages.common.tickets(capacity), categoriesText(categories), keep > 0 && texts.keep(keep)),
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
        capacity !== undefined && messages.common.tickets(capacity),
        reentry !== undefined && texts.reentry(reentry),
        keep !== undefined && texts.keep(keep),
        categoriesText(categories),
        prices.map(({ category, price }) => priceText(category, price)).join(', '),
        quotas.map(({ category, quota }) => `${category} ${texts.quota(quota)}`).join(', '),
        idChecks !== undefined && texts.idChecks(idChecks.join(', ')),
      );
      return texts.eventChanged(event, details);
    }
  }
}

function describeClerkAction({ kind, target, name, permissions, active, newPin }: ClerkActionView): string {
  const texts = messages.commands;
  const details = joinParts(
    name !== undefined && texts.name(name),
    permissions !== undefined && texts.permissions(permissions.map((permission) => messages.clerks.permissions[permission]).join(', ')),
    newPin && texts.newPin,
    active !== undefined && texts.active(active),
  );
  return kind === 'add' ? texts.clerkAdded(target, details) : texts.clerkChanged(target, details);
}

function describeShiftAction(action: ShiftAction, { currency }: SiteContext): string {
  switch (action.kind) {
    case 'open':
      return messages.commands.shiftOpened(formatMoney(action.float, currency));
    case 'float':
      return messages.commands.floatCorrected(formatMoney(action.float, currency));
    case 'close':
      return messages.commands.shiftClosed(action.shift, formatMoney(action.counted, currency));
    case 'in':
      return messages.commands.paidIn(formatMoney(action.cents, currency), action.reason);
    case 'out':
      return messages.commands.paidOut(formatMoney(action.cents, currency), action.reason);
  }
}

function describeHoldAction(action: HoldAction, site: SiteContext): string {
  if (action.kind === 'release') return messages.commands.release(action.hold);
  const subject = `${messages.common.tickets(action.n)}, ${eventName(action.event, site)}`;
  const describe = action.replaces === undefined ? messages.commands.hold : messages.commands.holdChanged;
  return describe(subject, action.for, formatTimeRange(Date.parse(action.until), null, site.timeZone));
}

function joinParts(...parts: readonly (string | false)[]): string {
  return parts.filter(Boolean).join('; ');
}
