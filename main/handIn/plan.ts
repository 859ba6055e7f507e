/** Turns a hand-in into the commands that enter it. The question to the manager is made from these commands, and nothing else is entered. */
import type { KioskId } from '../../shared/ballot';
import type { SaleHistory } from '../../shared/domain/handIn';
import { findKey, type KeyRecord } from '../../shared/domain/keys';
import type { ReserveSale } from '../../shared/domain/reserves';
import { type LocalizedMessage, localized } from '../../shared/i18n/messages';
import type { LedgerRecord, OfflineCommand } from '../log/ledger';
import { findNewHistory, findTicketIndex, formatSaleId, Ledger, type Sale, SaleMatcher, type Tickets } from '../tickets';
import {
  describeConflicts,
  describeLostSale,
  describeUnknownAdmission,
  listRefundedTwice,
  listValidPrices,
  nameTickets,
  UNCERTAIN_PREFIX,
} from './differences';
import { type HandedInLedger, type HandedInLog, type HandedInSale, type HandIn, visitAll } from './handIn';
import { isOfSite } from './ledgers';
import { toHandedInSale } from './read';

/** The site that a hand-in is compared with. */
interface Site {
  readonly engine: { readonly tickets: Tickets };
  readonly files: { readonly site: { readonly uid: string } };
}

/** The kiosk that takes a hand-in. The handlers' dependencies have this shape. */
export interface Receiver extends Site {
  readonly self: { readonly id: KioskId };
  readonly engine: Site['engine'] & { readonly config: { readonly dataFolder: string } };
}

export interface PlannedImport {
  readonly op: 'import';
  readonly sale: ReserveSale;
  readonly history?: SaleHistory;
  /** How many tickets of a known sale were printed there. The command makes their codes valid. */
  readonly printed?: number;
  /** The ledger that the sale comes from. It knows the sale's shift once the log has numbered that. */
  readonly ledger?: Ledger;
}

/** A command without the fields that it gets when it is sent. */
export type PlannedCommand = PlannedImport | OfflineCommand | { readonly op: 'stolen'; readonly kiosk: KioskId };

export interface Plan {
  /** The commands of a stage may be applied in any order, but only after those of the stages before it. */
  readonly stages: readonly (readonly PlannedCommand[])[];
  /** The keys that are unknown here, which the `import` commands carry. */
  readonly keys: readonly KeyRecord[];
  /** The sales whose events the log lacks. Each has a command that raises its alarm, unless it has that alarm already. */
  readonly lost: readonly PlannedImport[];
  /** What may never have been chosen, and is neither in the log nor among the commands. It is never entered. */
  readonly uncertain: readonly UncertainSale[];
  /** The price of each ticket that both logs have refunded, in cents. The books can take only one of the two refunds. */
  readonly refundedTwice: readonly number[];
  /** Lines for the file of differences. */
  readonly notEntered: readonly string[];
  /** What is damaged or belongs to another site, and so can't be entered. */
  readonly warnings: readonly LocalizedMessage[];
}

/** A sale with the refunds and admissions that may have happened. If `isNew` is set, the sale itself is uncertain too. */
export interface UncertainSale extends Pick<HandedInSale, 'sale' | 'history'> {
  readonly isNew: boolean;
}

/** Compares a hand-in with this kiosk's log, and changes nothing. */
export function planHandIn(handIn: HandIn, receiver: Site): Promise<Plan> {
  return new Planner(handIn, receiver).plan();
}

export function findOwnLog({ log }: HandIn, { files }: Site): HandIn['log'] {
  return log?.uid === files.site.uid ? log : null;
}

/** Returns the ids of a sale's events that the log lacks. */
export function listLostEvents({ inventory }: Tickets, { items }: ReserveSale): string[] {
  return items.map(({ event }) => event).filter((event) => inventory.get(event) === undefined);
}

/** Two sales may have one id, if a disk was restored from a copy. */
const identifySale = ({ sale, secret }: ReserveSale) => `${sale} ${secret}`;

class Planner {
  private readonly log: HandedInLog | null;
  /** The numbers that stand for the same shift in both logs. */
  private readonly commonShifts: ReadonlySet<number>;
  private readonly handedInIds: ReadonlySet<string>;
  private readonly knownSales: PlannedImport[] = [];
  private readonly newSales: PlannedImport[] = [];
  private readonly lost: PlannedImport[] = [];
  private readonly ledgerStages: (readonly PlannedCommand[])[] = [];
  /** The new sales and the offline commands so far. Two ledgers may be copies of each other. */
  private readonly seen = new Set<string>();
  private readonly refundedTwice: number[] = [];
  private readonly notEntered: string[] = [];
  private readonly warnings: LocalizedMessage[];

  constructor(
    private readonly handIn: HandIn,
    private readonly receiver: Site,
  ) {
    this.log = findOwnLog(handIn, receiver);
    this.handedInIds = new Set(this.log?.sales.map(({ sale }) => sale.sale));
    this.warnings = handIn.unread.map((file) => localized('hand_in_unread', file));
    if (this.log !== handIn.log) this.warnings.push(localized('hand_in_of_other_site'));
    this.commonShifts = new Set(
      this.log?.shifts.flatMap(({ shift, kiosk, openedAt }) => {
        const own = this.tickets.shifts.view(shift);
        return own?.kiosk === kiosk && own.openedAt === openedAt ? shift : [];
      }),
    );
  }

  async plan(): Promise<Plan> {
    const { handIn, log, knownSales, newSales, lost, refundedTwice, notEntered, warnings } = this;
    const thefts = this.planThefts();
    await visitAll(log?.sales ?? [], (sale) => this.addLoggedSale(sale));
    await visitAll(log?.admissions ?? [], (admission) => {
      const found = this.findAdmittedSale(admission);
      if (found === null) notEntered.push(describeUnknownAdmission(admission));
      else if (found.history.admissions.length > 0) knownSales.push({ op: 'import', ...found });
    });
    for (const ledger of handIn.ledgers) this.addLedger(ledger);
    const { reserves, roster } = this.tickets;
    const alarms = lost.flatMap(({ sale }) =>
      reserves.alarms.some(({ note }) => note.sale === sale.sale) ? [] : { op: 'import' as const, sale },
    );
    // The refunds of known sales go first, because the other log may have sold their numbers again. Thefts go last, because the log takes
    // no scans from a stolen kiosk.
    const stages = [knownSales, newSales, alarms, ...this.ledgerStages, thefts];
    const hasImports = stages.some((stage) => stage.some(({ op }) => op === 'import'));
    const keys = hasImports ? handIn.keys.filter(({ enrolment }) => roster.findByKey(enrolment) === undefined) : [];
    return { stages, keys, lost, uncertain: this.listUncertain(stages.flat()), refundedTwice, notEntered, warnings };
  }

  /** A snapshot may replace the state while the plan is made. */
  private get tickets(): Tickets {
    return this.receiver.engine.tickets;
  }

  /** The other log may still be selling, so only a manager can say whether it is right about a key that is known here. */
  private planThefts(): PlannedCommand[] {
    return this.handIn.keys.flatMap(({ enrolment: { kiosk, link }, state }) => {
      const own = findKey(this.tickets.roster.keys, kiosk);
      if (state !== 'stolen' || own?.enrolment.link !== link || own.state === 'stolen') return [];
      if (own.state !== 'known') return { op: 'stolen' as const, kiosk };
      this.notEntered.push(`kiosk ${kiosk}: marked as stolen there, but in use here`);
      return [];
    });
  }

  private addLoggedSale({ sale, history, claims }: HandedInSale): void {
    const { tickets } = this;
    const own = tickets.sales.findReported(sale);
    const news = own === null ? history : findNewHistory(tickets, own, history);
    const command: PlannedImport = {
      op: 'import',
      sale: this.withOwnShift(sale),
      history: { ...news, reversals: news.reversals.map((reversal) => this.withOwnShift(reversal)) },
    };
    if (own === null) {
      if (!history.reversals.some(({ status }) => status === 'cancelled')) this.addNewSale(command, this.newSales);
      return;
    }
    this.notEntered.push(...describeConflicts(tickets, own, sale, history, news));
    for (const { ticketIndex } of listRefundedTwice(tickets, own, history))
      this.refundedTwice.push(listValidPrices({ sale })[ticketIndex] ?? 0);
    const printed = own.isHandedIn ? 0 : claims.filter((count, ticketIndex) => count > own.claims[ticketIndex]!).length;
    if (!isEmpty(news) || printed > 0) this.knownSales.push({ ...command, printed });
  }

  /** Adds a sale to `stage`, unless it is planned already or can't be entered. */
  private addNewSale(command: PlannedImport, stage: PlannedImport[]): void {
    if (!this.isFirstSight(identifySale(command.sale))) return;
    const isLost = listLostEvents(this.tickets, command.sale).length > 0;
    if (isLost) this.notEntered.push(describeLostSale(this.tickets, command));
    (isLost ? this.lost : stage).push(command);
  }

  /** The other log has admitted a ticket by its number. Returns its sale, which only this log has, with what is new of that admission. */
  private findAdmittedSale({ event, number, ...admission }: HandedInLog['admissions'][number]) {
    const { tickets } = this;
    const { count } = tickets.sales;
    const matcher = new SaleMatcher({ event: tickets.eventIndex(event) ?? -1, ticket: number });
    const isItsSale = (sale: Sale) => !this.handedInIds.has(formatSaleId(sale)) && !sale.returned[findTicketIndex(sale, event, number)];
    const own = tickets.sales.search(matcher, count, count, count).sales.findLast(isItsSale);
    if (own === undefined) return null;
    const admissions = [{ ...admission, ticketIndex: findTicketIndex(own, event, number) }];
    return { sale: toHandedInSale(tickets, own, [], false).sale, history: findNewHistory(tickets, own, { reversals: [], admissions }) };
  }

  /** Plans a ledger's shifts, then its sales, and then its prints and scans. */
  private addLedger(handedIn: HandedInLedger): void {
    const { file, records, missingRecords, missingSales } = handedIn;
    const ledger = new Ledger(() => this.tickets, this.selectRecords(handedIn));
    if (missingRecords.length > 0)
      this.warnings.push(localized('ledger_in_part', file, missingRecords.join(', '), missingSales.join(', ')));
    if (!isOfSite(records, ledger, this.receiver)) {
      if (ledger.unreportedSales().length > 0) this.warnings.push(localized('hand_in_unread', file));
      return;
    }
    const sales: PlannedImport[] = [];
    for (const sale of ledger.unreportedSales()) this.addNewSale({ op: 'import', sale: ledger.toImportedSale(sale), ledger }, sales);
    const commands = ledger.unreportedCommands().filter((command) => {
      const sale = command.op === 'shift' ? null : ledger.findUnreportedSale(command.sale ?? '');
      // An imported sale brings its prints along, and the scans of a lost one wait for it.
      const isDue = sale === null || (command.op === 'admit' && listLostEvents(this.tickets, sale).length === 0);
      return isDue && this.isFirstSight(command.requestId);
    });
    for (const command of commands) if (command.op === 'shift') this.ledgerStages.push([command]);
    this.ledgerStages.push(sales);
    for (const command of commands) if (command.op !== 'shift') this.ledgerStages.push([command]);
  }

  /** Returns the records that may be entered, and notes the others. A ledger speaks only for its own kiosk, and only of offline work. */
  private selectRecords({ file, records }: HandedInLedger): LedgerRecord[] {
    const findKiosk = (record: LedgerRecord) => (record.t === 'sale' ? record.sale : record.t === 'command' ? record.command : null)?.kiosk;
    const owner = this.handIn.kiosk ?? records.map(findKiosk).find((kiosk) => kiosk !== undefined);
    const findObjection = (record: LedgerRecord) => {
      if ((findKiosk(record) ?? owner) !== owner) return `records that are not of its own kiosk ${owner}`;
      if (record.t !== 'command') return null;
      if (record.command.op === 'shift' && record.command.action.kind !== 'open')
        return 'changes to a drawer, which no kiosk makes offline';
      // Another log may have given a code's number to another code.
      return 'list' in record.command ? 'scans of codes on guest lists' : null;
    };
    for (const objection of new Set(records.map(findObjection))) {
      if (objection === null) continue;
      const rejected = new Ledger(
        () => this.tickets,
        records.filter((record) => findObjection(record) === objection),
      );
      const count = rejected.unreportedSales().length + rejected.unreportedCommands().length;
      if (count > 0) this.notEntered.push(`${file}: ${count} ${objection}`);
    }
    return records
      .filter((record) => findObjection(record) === null)
      .map((record) => (record.t === 'sale' ? { ...record, sale: this.withOwnShift(record.sale) } : record));
  }

  /** Leaves out what the log or the commands have for certain. */
  private listUncertain(commands: readonly PlannedCommand[]): UncertainSale[] {
    const { tickets, log } = this;
    if (log?.uncertain === undefined) return [];
    // A request that was sent, and then served from the reserve, is one sale.
    const requests = new Set([...commands, ...this.lost].flatMap((command) => (command.op === 'import' ? command.sale.requestId : [])));
    const scans = new Set(
      commands.flatMap((command) => (command.op === 'admit' && command.action === 'in' ? `${command.event} ${command.number}` : [])),
    );
    const sales = log.uncertain.sales.map(({ sale, history }) => {
      // A new leader may have put the request into another slot, which gives the sale another id.
      const sameRequest = tickets.sales.findByRequest(sale.requestId);
      const own =
        tickets.sales.findReported(sale) ?? (sameRequest?.status !== 'never' && sameRequest?.kiosk === sale.kiosk ? sameRequest : null);
      const isNew = own === null && !requests.has(sale.requestId) && !this.handedInIds.has(sale.sale);
      return { sale, history: own === null ? history : findNewHistory(tickets, own, history), isNew };
    });
    for (const admission of log.uncertain.admissions) {
      const found = this.findAdmittedSale(admission);
      if (found === null) this.notEntered.push(UNCERTAIN_PREFIX + describeUnknownAdmission(admission));
      else sales.push({ ...found, isNew: false });
    }
    return sales.flatMap(({ sale, history, isNew }) => {
      const names = nameTickets(sale);
      const rest = { ...history, admissions: history.admissions.filter(({ ticketIndex }) => !scans.has(names[ticketIndex]!)) };
      return isNew || !isEmpty(rest) ? { sale, history: rest, isNew } : [];
    });
  }

  private isFirstSight(key: string): boolean {
    return this.seen.size < this.seen.add(key).size;
  }

  private withOwnShift<T extends { shift: number | null }>(item: T): T {
    return this.log === null || this.commonShifts.has(item.shift ?? 0) ? item : { ...item, shift: null };
  }
}

function isEmpty({ reversals, admissions }: SaleHistory): boolean {
  return reversals.length + admissions.length === 0;
}
