/** Turns a hand-in into the commands that enter it. The question to the manager is made from these commands, and nothing else is entered. */

import type { KioskId } from '../../../shared/ballot';
import { toScans } from '../../../shared/commands/gate/admit.format';
import type { SaleHistory } from '../../../shared/domain/handIn/handIn';
import type { ReserveSale } from '../../../shared/domain/reserves/reserves';
import { supports } from '../../../shared/domain/site/features';
import { findKey, type KeyRecord } from '../../../shared/domain/site/keys';
import { type LocalizedMessage, localized } from '../../../shared/i18n/messages';
import {
  findNewHistory,
  findTicketIndex,
  findVisit,
  formatSaleId,
  type Sale,
  SaleMatcher,
  type ShopReader,
  toSoldItems,
} from '../../core/tickets';
import { visitAll } from '../../lib/visitAll';
import { type Difference, listConflicts, listValidPrices, nameTickets, type SaleWithHistory, type UncertainSale } from './differences';
import type { SiteHistory } from './facts/ancestry';
import type { HandedInLedger, HandedInLog, HandedInSale, HandIn } from './handIn';
import { awaitsEvent, type LedgerPlan, listLostEvents, type PlannedCommand, type PlannedImport, planLedgers } from './ledgers/ledgers';
import { isOfKnownLog, type LateRefund, type LateShift, listLateRefunds, listLateShifts } from './money/shifts';
import { toHandedInSale } from './read';

/** The site that a hand-in is compared with. */
interface Site {
  readonly engine: { readonly shop: ShopReader };
  readonly files: { readonly site: { readonly uid: string } };
}

/** The kiosk that takes a hand-in. The handlers' dependencies have this shape. */
export interface Receiver extends Site {
  readonly self: { readonly id: KioskId };
  readonly engine: Site['engine'] & { readonly config: { readonly dataFolder: string } };
  readonly history: SiteHistory;
}

export interface Plan extends LedgerPlan {
  /** The keys that are unknown here, which the `import` commands carry. */
  readonly keys: readonly KeyRecord[];
  /** What may never have been chosen, and is neither in the log nor among the commands. It is never entered. */
  readonly uncertain: readonly Extract<Difference, UncertainSale>[];
  /** The sales that the log has with other numbers than their tickets show. */
  readonly renumbered: readonly SaleWithHistory[];
  /** The price of each ticket that both logs have refunded, in cents. The books can take only one of the two refunds. */
  readonly refundedTwice: readonly number[];
  /** The refunds among the commands whose shift is already closed here. */
  readonly refundsAfterClosing: readonly LateRefund[];
}

/** How many of a plan's stages are about the handed-in log. The others are about its ledgers and thefts. */
export const LOG_STAGES = 3;

/**
 * Compares the sales and ledgers of a hand-in with this kiosk's log, and changes nothing.
 * @param waitingSales the ids of sales whose history is left for later, if the log has them
 */
export function planHandIn(handIn: HandIn, receiver: Site, waitingSales: ReadonlySet<string> = new Set()): Promise<Plan> {
  return new Planner(handIn, receiver, waitingSales).plan();
}

export function findOwnLog({ log }: HandIn, { files }: Site): HandIn['log'] {
  return log?.uid === files.site.uid ? log : null;
}

class Planner {
  private readonly log: HandedInLog | null;
  /** The numbers that stand for the same shift in both logs. */
  private readonly commonShifts: ReadonlySet<number>;
  private readonly handedInIds = new Set<string>();
  private readonly knownSales: PlannedImport[] = [];
  private readonly newSales: PlannedImport[] = [];
  private readonly lost: PlannedImport[] = [];
  private readonly renumbered: SaleWithHistory[] = [];
  private readonly refundedTwice: number[] = [];
  private readonly refundsAfterClosing: LateRefund[] = [];
  private readonly notEntered: Difference[] = [];
  private readonly warnings: LocalizedMessage[];

  constructor(
    private readonly handIn: HandIn,
    private readonly receiver: Site,
    private readonly waitingSales: ReadonlySet<string>,
  ) {
    this.log = findOwnLog(handIn, receiver);
    this.warnings = handIn.unread.map((file) => localized('hand_in_unread', file));
    if (this.log !== handIn.log) this.warnings.push(localized('hand_in_of_other_site'));
    this.commonShifts = new Set(
      this.log?.shifts.flatMap(({ shift, kiosk, openedAt }) => {
        const own = this.shop.shifts.view(shift);
        return own?.kiosk === kiosk && own.openedAt === openedAt ? shift : [];
      }),
    );
  }

  async plan(): Promise<Plan> {
    const { handIn, log, knownSales, newSales, lost, refundedTwice, refundsAfterClosing, notEntered, warnings } = this;
    const thefts = this.planThefts();
    await visitAll(log?.sales ?? [], (sale) => this.addLoggedSale(sale));
    await visitAll(log?.admissions ?? [], (admission) => {
      const found = this.findAdmittedSale(admission);
      if (found === null) notEntered.push({ kind: 'unknown_admission', admission, isCertain: true });
      else if (found.history.admissions.length > 0) knownSales.push({ op: 'import', ...found });
    });
    const { shop } = this;
    const alarms = lost.flatMap(({ sale }) => (awaitsEvent(shop, sale) ? [] : { op: 'import' as const, sale }));
    const withOwnShift = (record: HandedInLedger['records'][number]) =>
      record.t === 'sale' ? { ...record, sale: this.withOwnShift(record.sale) } : record;
    const ledgers = handIn.ledgers.map((ledger) => ({ ...ledger, records: ledger.records.map(withOwnShift) }));
    const digests = new Map(log?.guests.map(({ list, number, digest }) => [`${list} ${number}`, digest]));
    const findGuest = (list: string, number: number) =>
      shop.lists.current.some(({ id }) => id === list) ? shop.lists.findNumber(list, digests.get(`${list} ${number}`) ?? '') : null;
    const offline = planLedgers(shop, { ledgers, kiosk: handIn.kiosk, uid: this.receiver.files.site.uid, isOwnLog: false, findGuest });
    for (const command of offline.lost) lost.push(command);
    for (const command of lost) notEntered.push({ kind: 'lost_sale', ...command });
    notEntered.push(...offline.notEntered);
    for (const scan of log?.uncertain?.scans ?? [])
      if (shop.findStoredResult(scan.requestId) === null) notEntered.push({ kind: 'uncertain_scan', scan });
    for (const orphan of log?.uncertain?.orphans ?? [])
      if (shop.findStoredResult(orphan.requestId) === null) notEntered.push({ kind: 'uncertain_orphan', orphan });
    warnings.push(...offline.warnings);
    // The refunds of known sales go first, because the other log may have sold their numbers again. Thefts go last, because the log takes
    // no scans from a stolen kiosk.
    const stages = [knownSales, newSales, alarms, ...offline.stages, thefts];
    const hasImports = stages.some((stage) => stage.some(({ op }) => op === 'import'));
    const keys = hasImports ? handIn.keys.filter(({ enrolment }) => shop.roster.findByKey(enrolment) === undefined) : [];
    const uncertain = this.listUncertain(stages);
    const shifts = [...offline.shifts, ...(await this.listLostShifts())];
    return { stages, keys, lost, renumbered: this.renumbered, shifts, uncertain, refundedTwice, refundsAfterClosing, notEntered, warnings };
  }

  /** A snapshot may replace the state while the plan is made. */
  private get shop(): ShopReader {
    return this.receiver.engine.shop;
  }

  /** The other log may still be selling, so only a manager can say whether it is right about a key that is known here. */
  private planThefts(): PlannedCommand[] {
    return this.handIn.keys.flatMap(({ enrolment: { kiosk, link }, state }) => {
      const own = findKey(this.shop.roster.keys, kiosk);
      if (state !== 'stolen' || own?.enrolment.link !== link || own.state === 'stolen') return [];
      if (own.state !== 'known') return { op: 'stolen' as const, kiosk };
      this.notEntered.push({ kind: 'stolen_in_use', kiosk });
      return [];
    });
  }

  private addLoggedSale({ sale, history: wholeHistory, claims }: HandedInSale): void {
    const { shop } = this;
    this.handedInIds.add(sale.sale);
    const own = shop.sales.findReported(sale);
    if (own !== null && this.waitingSales.has(sale.sale)) return;
    const reversals = wholeHistory.reversals.filter(({ unpaid, cashTaken }) =>
      cashTaken ? supports(shop, 'cashTaken') : !unpaid || supports(shop, 'reversals'),
    );
    if (reversals.length < wholeHistory.reversals.length) this.notEntered.push({ kind: 'unpaid_awaits_update', sale });
    // Until the update is finished, a counted entry is entered like a scan.
    const admissions = wholeHistory.admissions.map(({ byCount, ...admission }) =>
      byCount && supports(shop, 'countedEntries') ? { ...admission, byCount } : admission,
    );
    // Until then, a pick-up in part is entered as a whole one.
    const { handOver } = wholeHistory;
    const whole = handOver && !supports(shop, 'partialPickUps') && { handOver: { kiosk: handOver.kiosk, at: handOver.at } };
    const history = { ...wholeHistory, reversals, admissions, ...whole };
    const news = own === null ? history : findNewHistory(shop, own, withLateCancellation(shop, own, history));
    const command: PlannedImport = {
      op: 'import',
      sale: this.withOwnShift(sale),
      history: { ...news, reversals: news.reversals.map((reversal) => this.withOwnShift(reversal)) },
    };
    for (const refund of listLateRefunds({ sale, history })) {
      const ticketIndexes = refund.ticketIndexes.filter((index) => !own?.returned[index]);
      // A closed shift still takes the refund of a sale that was never paid.
      if (history.reversals.some(({ unpaid, cashTaken, ticketIndexes: its }) => unpaid && !cashTaken && its.includes(ticketIndexes[0]!)))
        continue;
      if (ticketIndexes.length > 0 && this.commonShifts.has(refund.shift) && !shop.shifts.isOpen(refund.shift))
        this.refundsAfterClosing.push({ ...refund, ticketIndexes });
    }
    if (own === null) {
      const list = listLostEvents(shop, sale).length > 0 ? this.lost : this.newSales;
      if (!history.reversals.some(({ status }) => status === 'cancelled')) list.push(command);
      return;
    }
    // A stored log may be a mix of two, in which the same command has got other numbers.
    const [there, here] = [sale, { items: toSoldItems(own) }].map((its) => nameTickets(its).join(', ')) as [string, string];
    if (there !== here) {
      this.warnings.push(localized('sale_renumbered', sale.sale, there, here));
      this.renumbered.push({ sale });
    }
    for (const conflict of listConflicts(shop, own, sale, history, news)) {
      this.notEntered.push(conflict);
      if (conflict.kind === 'refunded_twice') this.refundedTwice.push(listValidPrices({ sale })[conflict.ticketIndex] ?? 0);
    }
    const printed = own.isHandedIn ? 0 : claims.filter((count, ticketIndex) => count > own.claims[ticketIndex]!).length;
    if (!isEmpty(news) || printed > 0) this.knownSales.push({ ...command, printed });
  }

  /** The other log has admitted a ticket by its number. Returns its sale, which only this log has, with what is new of that admission. */
  private findAdmittedSale({ event, number, ...admission }: HandedInLog['admissions'][number]) {
    const { shop } = this;
    const { count } = shop.sales;
    const matcher = new SaleMatcher({ event: shop.eventIndex(event) ?? -1, ticket: number });
    const isItsSale = (sale: Sale) => !this.handedInIds.has(formatSaleId(sale)) && !sale.returned[findTicketIndex(sale, event, number)];
    const own = shop.sales.search(matcher, count, count, count).sales.findLast(isItsSale);
    if (own === undefined) return null;
    const admissions = [{ ...admission, ticketIndex: findTicketIndex(own, event, number) }];
    return {
      sale: toHandedInSale(shop, own, () => null, false).sale,
      history: findNewHistory(shop, own, { reversals: [], admissions }),
    };
  }

  /** Leaves out what the log or the commands have for certain. */
  private listUncertain(stages: Plan['stages']): Plan['uncertain'] {
    const { shop, log } = this;
    if (log?.uncertain === undefined) return [];
    const commands = stages.flat();
    // A request that was sent, and then served from the reserve, is one sale.
    const requests = new Set([...commands, ...this.lost].flatMap((command) => (command.op === 'import' ? command.sale.requestId : [])));
    const scans = new Set(
      commands
        .flatMap((command) => (command.op === 'admit' && command.action === 'in' ? toScans(command) : []))
        .map(({ event, number }) => `${event} ${number}`),
    );
    const sales = log.uncertain.sales.map(({ sale, history }) => {
      // A new leader may have put the request into another slot, which gives the sale another id.
      const sameRequest = shop.sales.findByRequest(sale.requestId);
      const own =
        shop.sales.findReported(sale) ?? (sameRequest?.status !== 'never' && sameRequest?.kiosk === sale.kiosk ? sameRequest : null);
      const isNew = own === null && !requests.has(sale.requestId) && !this.handedInIds.has(sale.sale);
      return { sale, history: own === null ? history : findNewHistory(shop, own, history), isNew };
    });
    for (const admission of log.uncertain.admissions) {
      const found = this.findAdmittedSale(admission);
      if (found === null) this.notEntered.push({ kind: 'unknown_admission', admission, isCertain: false });
      else sales.push({ ...found, isNew: false });
    }
    return sales.flatMap(({ sale, history, isNew }) => {
      const names = nameTickets(sale);
      const rest = { ...history, admissions: history.admissions.filter(({ ticketIndex }) => !scans.has(names[ticketIndex]!)) };
      return isNew || !isEmpty(rest) ? { kind: 'uncertain_sale' as const, sale, history: rest, isNew } : [];
    });
  }

  /** Lists the sales and refunds whose shifts only the other log has. */
  private async listLostShifts(): Promise<LateShift[]> {
    const sales: ReserveSale[] = [];
    const refunds: LateRefund[] = [];
    const addSale = (sale: ReserveSale) => this.withOwnShift(sale).shift !== sale.shift && sales.push(sale);
    await visitAll(this.log?.sales ?? [], (item) => {
      if (item.history.reversals.some(({ status }) => status !== 'void')) return;
      addSale(item.sale);
      refunds.push(...listLateRefunds(item).filter(({ shift }) => !this.commonShifts.has(shift)));
    });
    for (const { records } of this.handIn.ledgers) for (const record of records) if (record.t === 'sale') addSale(record.sale);
    return listLateShifts(
      sales.map((sale) => ({ t: 'sale', sale })),
      refunds,
    );
  }

  private withOwnShift<T extends { shift: number | null; sale?: string }>(item: T): T {
    const isOwn = this.log === null ? isOfKnownLog(this.shop, item.sale ?? '') : this.commonShifts.has(item.shift ?? 0);
    return isOwn ? item : { ...item, shift: null };
  }
}

/**
 * A sale that a shorter hand-in has brought counts as printed, so the log can't cancel it. If nobody here has done anything with it, it is
 * refunded as unpaid instead, which takes it out of its shift in the same way.
 */
function withLateCancellation(shop: ShopReader, own: Sale, history: SaleHistory): SaleHistory {
  const [reversal] = history.reversals;
  if (reversal?.status !== 'cancelled' || !supports(shop, 'reversals') || !own.isHandedIn) return history;
  const isUntouched = (claims: number, index: number) =>
    claims === 1 && !own.confirmed[index] && !own.returned[index] && findVisit(shop, own, index) === null;
  const isUnissued = own.offlineId !== undefined && own.receipts === 0 && own.claims.every(isUntouched);
  return isUnissued ? { ...history, reversals: [{ ...reversal, status: 'void', unpaid: true }] } : history;
}

function isEmpty({ reversals, admissions, handOver }: SaleHistory): boolean {
  return reversals.length + admissions.length === 0 && handOver === undefined;
}
