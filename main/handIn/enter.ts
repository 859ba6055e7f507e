import path from 'node:path';
import type { Refusal, Response } from '../../shared/api/responses';
import type { KioskId } from '../../shared/ballot';
import type { HandInOutcome, ImportCommand } from '../../shared/commands/import';
import type { HandInSummary as Counts } from '../../shared/commands/invite';
import type { OfflineSalesReport } from '../../shared/commands/settle';
import type { StolenCommand } from '../../shared/commands/stolen';
import { findKey } from '../../shared/domain/keys';
import type { ReserveSale } from '../../shared/domain/reserves';
import { formatMoney } from '../../shared/i18n/formatters';
import { type LocalizedMessage, localized, toEnglish } from '../../shared/i18n/messages';
import { formatId, formatTicketRanges } from '../../shared/i18n/ticketText';
import { sha256 } from '../hash';
import type { LedgerRecord, OfflineCommand } from '../log/ledger';
import { FOLDER_MODE, makeFolder, writeDurably } from '../storage/files';
import { escapeControls } from '../terminal';
import { findNewHistory, findTicketIndex, findVisit, formatSaleId, Ledger, SaleMatcher, type Tickets } from '../tickets';
import { describeState, formatTime } from './describe';
import { type HandedInSale, type HandIn, visitAll } from './handIn';
import { type BaseFields, importRecords, isOfSite, submitAll } from './ledgers';
import { toHandedInSale } from './read';

/** The kiosk that takes a hand-in. The handlers' dependencies have this shape. */
export interface Receiver {
  readonly self: { readonly id: KioskId };
  readonly engine: { readonly tickets: Tickets; readonly config: { readonly dataFolder: string } };
  readonly files: { readonly site: { readonly uid: string } };
}

/** What a hand-in has that the site's log lacks. */
export interface HandInSummary extends Readonly<Counts> {
  /** The tickets of the new sales that are not refunded. */
  readonly tickets: number;
  /** What is damaged or belongs to another site, and so can't be entered. */
  readonly warnings: readonly LocalizedMessage[];
}

export type HandInReport = { readonly ok: true } & OfflineSalesReport & HandInOutcome & Pick<HandInSummary, 'warnings' | 'lost'>;

/** Returns how many things a hand-in has that the log lacks. If it is 0, entering the hand-in takes nothing from its log. */
export function countNews({ sales, refunded, used, printed, stolen, lost }: Counts): number {
  return sales + refunded + used + printed + stolen.length + lost.sales;
}

/** Compares a hand-in with this kiosk's log, and changes nothing. */
export async function summarizeHandIn(handIn: HandIn, receiver: Receiver): Promise<HandInSummary> {
  return (await compare(handIn, receiver)).summary;
}

/**
 * Enters into the log what it lacks of a hand-in, and writes the other differences to a file. Repeating it enters only what is still missing.
 * @param buildBaseFields returns the common fields of a command, with a new request id each time
 * @returns the report, or the refusal of the command at which it stopped
 * @throws the system's error if the file can't be written
 */
export async function enterHandIn(
  handIn: HandIn,
  receiver: Receiver,
  buildBaseFields: () => BaseFields,
  submit: (command: OfflineCommand | ImportCommand | StolenCommand) => Promise<Response>,
): Promise<HandInReport | Refusal> {
  const { engine, self } = receiver;
  const { summary, knownSales, newSales, lostSales, ledgers, notEntered } = await compare(handIn, receiver);
  const send = (command: OfflineCommand | ImportCommand) => {
    if (command.op !== 'import') return submit({ ...command, importedBy: self.id });
    const newKeys = handIn.keys.filter(({ enrolment }) => engine.tickets.roster.findByKey(enrolment) === undefined);
    return submit(newKeys.length === 0 ? command : { ...command, keys: newKeys });
  };
  const toCommand = ({ sale, history }: HandedInSale): ImportCommand => ({ op: 'import', ...buildBaseFields(), sale, history });
  // The refunds of known sales go first, because the other log may have sold their numbers again.
  const steps = [
    ...[knownSales, newSales].map((sales) => () => submitAll(sales, (sale) => send(toCommand(sale)))),
    // The log can't record these, and raises an alarm for each.
    () => submitAll(lostSales, (sale) => send({ op: 'import', ...buildBaseFields(), sale })),
    ...ledgers.map((ledger) => () => importRecords(ledger, () => ledger.unreportedSales(), buildBaseFields, send, engine)),
    // Thefts go last, because the log takes no scans from a stolen kiosk.
    () => submitAll(summary.stolen, (kiosk) => submit({ op: 'stolen', ...buildBaseFields(), kiosks: [kiosk] })),
  ];
  let reports: readonly OfflineSalesReport[] = [];
  for (const step of steps) {
    const outcome = await step();
    if (outcome.refusal !== null) return outcome.refusal;
    reports = reports.concat(outcome.reports);
  }
  const { refunded, used, lost, warnings } = summary;
  const differences = await writeDifferences(
    [...warnings.map((warning) => toEnglish(warning)), ...notEntered, ...listDifferences(handIn, receiver)],
    receiver,
  );
  const [sales, notes] = [reports.flatMap((report) => report.sales), reports.flatMap((report) => report.notes)];
  return { ok: true, sales, notes, refunded, used, lost, warnings, differences };
}

/** Sorts a hand-in into what must be entered, and what can't be. */
async function compare(handIn: HandIn, receiver: Receiver) {
  const { engine, files } = receiver;
  const log = findOwnLog(handIn, receiver);
  const warnings = handIn.unread.map((file) => localized('hand_in_unread', file));
  if (log !== handIn.log) warnings.push(localized('hand_in_of_other_site'));
  const lost: Counts['lost'] = { sales: 0, cents: 0, events: [] };
  const summary = { sales: 0, tickets: 0, cents: 0, refunded: 0, used: 0, printed: 0, stolen: [] as KioskId[], lost, warnings };
  const [knownSales, newSales, notEntered]: [HandedInSale[], HandedInSale[], string[]] = [[], [], []];
  const lostSales: ReserveSale[] = [];

  // The other log may still be selling, so only a manager can say whether it is right about a key that is known here.
  for (const { enrolment } of handIn.keys.filter(({ state }) => state === 'stolen')) {
    const own = findKey(engine.tickets.roster.keys, enrolment.kiosk);
    if (own?.enrolment.link !== enrolment.link) continue;
    if (own.state === 'known') notEntered.push(`kiosk ${enrolment.kiosk}: marked as stolen there, but in use here`);
    else if (own.state !== 'stolen') summary.stolen.push(enrolment.kiosk);
  }

  const commonShifts = new Set(
    log?.shifts.flatMap(({ shift, kiosk, openedAt }) => {
      const own = engine.tickets.shifts.view(shift);
      return own?.kiosk === kiosk && own.openedAt === openedAt ? shift : [];
    }),
  );
  const withOwnShift = <T extends { shift: number | null }>(item: T): T =>
    log === null || commonShifts.has(item.shift ?? 0) ? item : { ...item, shift: null };

  /** Counts a sale that the log lacks. Returns false if it can't be entered. */
  const countSale = (sale: ReserveSale, refundedIndexes: readonly number[]) => {
    const prices = sale.items
      .flatMap(({ price, tickets }) => tickets.map(() => price))
      .filter((_, index) => !refundedIndexes.includes(index));
    const cents = prices.reduce((sum, price) => sum + price, 0);
    const lostEvents = sale.items.map(({ event }) => event).filter((event) => engine.tickets.inventory.get(event) === undefined);
    if (lostEvents.length > 0) {
      lost.sales += 1;
      lost.cents += cents;
      lost.events = [...new Set([...lost.events, ...lostEvents])];
      const items = sale.items.map(({ event, tickets }) => `${event} ${formatTicketRanges(tickets)}`).join(' + ');
      const amount = formatMoney(cents, engine.tickets.venueSettings!);
      notEntered.push(`${nameSale(sale)}: ${items}, ${amount} ${sale.payment.kind}; create its event, and import these data again`);
      return false;
    }
    summary.sales += 1;
    summary.tickets += prices.length;
    summary.cents += cents;
    return true;
  };

  await visitAll(log?.sales ?? [], ({ sale, history, claims }) => {
    const { tickets } = engine;
    const own = tickets.sales.findReported(sale);
    const news = own === null ? history : findNewHistory(tickets, own, history);
    const refundedIndexes = news.reversals.flatMap(({ ticketIndexes }) => ticketIndexes);
    const isCancelled = history.reversals.some(({ status }) => status === 'cancelled');
    if (own === null && isCancelled) return;
    if (own === null && !countSale(sale, refundedIndexes)) {
      if (!tickets.reserves.alarms.some(({ note }) => note.sale === sale.sale)) lostSales.push(withOwnShift(sale));
      return;
    }
    if (own !== null) {
      if (isCancelled && own.status === 'live' && refundedIndexes.length === 0)
        notEntered.push(`${nameSale(sale)}: cancelled there, but printed, used or partly refunded here`);
      const names = sale.items.flatMap(({ event, tickets: numbers }) => numbers.map((number) => `${event} ${number}`));
      for (const { status, ticketIndexes, kiosk, clerk, at } of history.reversals) {
        const others = tickets.reversals.findBySale(own.row).filter((other) => other.at !== at || other.kiosk !== kiosk);
        const twice = ticketIndexes.filter((index) => status === 'void' && others.some((other) => other.ticketIndexes.includes(index)));
        for (const index of twice)
          notEntered.push(
            `${nameSale(sale)}: ticket ${names[index]} was refunded twice; the books lack the refund at kiosk ${kiosk}, ${clerk}, ${formatTime(at)}`,
          );
      }
      for (const { ticketIndex, at, leftAt } of history.admissions) {
        const last = findVisit(tickets, own, ticketIndex);
        if (leftAt === undefined || last === null || last.leftAt !== undefined || last.at > at) continue;
        notEntered.push(
          `${nameSale(sale)}: the holder of ticket ${names[ticketIndex]} left ${formatTime(leftAt)}, but counts as inside here`,
        );
      }
      const printed = own.isHandedIn ? 0 : claims.filter((count, ticketIndex) => count > own.claims[ticketIndex]!).length;
      if (refundedIndexes.length + news.admissions.length + printed === 0) return;
      summary.printed += printed;
    }
    summary.refunded += refundedIndexes.length;
    summary.used += news.admissions.length;
    const ownHistory = { ...news, reversals: news.reversals.map(withOwnShift) };
    (own === null ? newSales : knownSales).push({ sale: withOwnShift(sale), history: ownHistory, claims });
  });

  // The other log has admitted these by their numbers. Their tickets are of sales that only this log has.
  const handedInIds = new Set(log?.sales.map(({ sale }) => sale.sale));
  await visitAll(log?.admissions ?? [], ({ event, number, ...admission }) => {
    const { tickets } = engine;
    const { count } = tickets.sales;
    const matcher = new SaleMatcher({ event: tickets.eventIndex(event) ?? -1, ticket: number });
    const own = tickets.sales
      .search(matcher, count, count, count)
      .sales.findLast((sale) => !handedInIds.has(formatSaleId(sale)) && !sale.returned[findTicketIndex(sale, event, number)]);
    if (own === undefined) {
      notEntered.push(
        `ticket ${event} ${number}: admitted at kiosk ${admission.kiosk} ${formatTime(admission.at)}, but no valid sale is known`,
      );
      return;
    }
    const history = findNewHistory(tickets, own, {
      reversals: [],
      admissions: [{ ...admission, ticketIndex: findTicketIndex(own, event, number) }],
    });
    summary.used += history.admissions.length;
    if (history.admissions.length > 0) knownSales.push({ ...toHandedInSale(tickets, own, [], false), history });
  });

  const ledgers = handIn.ledgers.flatMap(({ file, records, missingRecords, missingSales }) => {
    // Another log may have given a code's number to another code, so the scans of guest lists are not entered.
    const isListScan = (record: LedgerRecord) => record.t === 'command' && 'list' in record.command;
    const listScanCount = new Ledger(() => engine.tickets, records.filter(isListScan)).unreportedCommands().length;
    if (listScanCount > 0) notEntered.push(`${file}: ${listScanCount} scans of codes on guest lists`);
    const ownRecords = records
      .filter((record) => !isListScan(record))
      .map((record): LedgerRecord => (record.t === 'sale' ? { ...record, sale: withOwnShift(record.sale) } : record));
    const ledger = new Ledger(() => engine.tickets, ownRecords);
    if (missingRecords.length > 0) warnings.push(localized('ledger_in_part', file, missingRecords.join(', '), missingSales.join(', ')));
    if (!isOfSite(records, ledger, { engine, files })) {
      if (ledger.unreportedSales().length > 0) warnings.push(localized('hand_in_unread', file));
      return [];
    }
    for (const sale of ledger.unreportedSales()) countSale(sale, []);
    summary.used += ledger.unreportedCommands().filter((command) => command.op === 'admit' && command.action === 'in').length;
    return ledger;
  });
  return { summary, knownSales, newSales, lostSales, ledgers, notEntered };
}

/** Reports whether a hand-in has a log or a ledger of this site. */
export function hasDataOfSite(handIn: HandIn, receiver: Receiver): boolean {
  const isOwn = ({ records }: HandIn['ledgers'][number]) => isOfSite(records, new Ledger(() => receiver.engine.tickets, records), receiver);
  return findOwnLog(handIn, receiver) !== null || handIn.ledgers.some(isOwn);
}

function findOwnLog({ log }: HandIn, { files }: Receiver): HandIn['log'] {
  return log?.uid === files.site.uid ? log : null;
}

function nameSale({ sale, kiosk, clerk, at }: ReserveSale): string {
  return `sale ${formatId(sale)} (kiosk ${kiosk}, ${clerk}, ${formatTime(at)})`;
}

function listDifferences(handIn: HandIn, receiver: Receiver): string[] {
  const descriptions = findOwnLog(handIn, receiver)?.descriptions ?? [];
  const own = describeState(receiver.engine.tickets);
  return descriptions.flatMap(([name, text]) =>
    own.get(name) === text ? [] : [name, `  there: ${text}`, `  here:  ${own.get(name) ?? 'none'}`],
  );
}

/** The file is named after its contents, so that a repeated hand-in makes no second one. */
async function writeDifferences(lines: readonly string[], { engine }: Receiver): Promise<string | null> {
  if (lines.length === 0) return null;
  const title = 'The handed-in data ("there") differ from the log of this site ("here"). None of this was entered.';
  const text = `${[title, '', ...lines].map(escapeControls).join('\n')}\n`;
  const folder = path.join(engine.config.dataFolder, 'exports');
  const file = path.join(folder, `hand-in-${sha256(text).slice(0, 8)}.txt`);
  await makeFolder(folder, FOLDER_MODE);
  await writeDurably(file, text);
  return file;
}
