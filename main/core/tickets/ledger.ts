import type { SaleView } from '../../../shared/api/service';
import type { KioskId } from '../../../shared/ballot';
import type { Command } from '../../../shared/commands';
import { type AdmitCommand, isGroupCommand, toScans } from '../../../shared/commands/gate/admit.format';
import type { ShiftCommand } from '../../../shared/commands/money/shift.format';
import type { CommandResult } from '../../../shared/commands/results.format';
import type { BuyCommand, BuyResult } from '../../../shared/commands/sales/buy.format';
import { MAX_RESERVE_TOTAL } from '../../../shared/constants';
import { usesDrawer } from '../../../shared/domain/clerks/clerks';
import type { SignedTicket } from '../../../shared/domain/gate/codes';
import type { RequestId } from '../../../shared/domain/ids';
import { isReferencedKind } from '../../../shared/domain/money/bankChecks';
import type { Reserve, ReserveSale, SalePrintState } from '../../../shared/domain/reserves/reserves';
import { pickExtras } from '../../../shared/domain/sales/saleExtras';
import type { Admission } from '../../../shared/domain/sales/sales';
import { invariant } from '../../../shared/invariant';
import { sha256 } from '../../lib/hash';
import { type CommandRecord, type LedgerRecord, type OfflineCommand, readCopies } from '../formats/ledger';
import { deriveDigestKey, digestCode, toDigestKey } from './gate/codeDigests';
import { checkOfflineScan, findIdCheckCategory, identifySoldTicket, type OwnScan, type Scan, withOwnScans } from './gate/commands/admit';
import { checkOfflineGroup } from './gate/commands/admitGroup';
import { findMove, listMembers, toRemoval } from './gate/countedEntries';
import { findLastEntry, hasEntry, identifyTicket, NO_KNOWN_SLOT, type RecordedScan, toAdmission } from './gate/scans';
import { commandFingerprint } from './handlers';
import { type Refused, refuse, refuseCancelled, refuseReusedId, refuseUnknownSale } from './refusals';
import { deriveReserveId, formatOfflineSaleId, listEventNumbers, parseSaleSlot } from './reserves/reserves';
import { resolveBuyPayment, resolveOrder } from './sales/commands/buy';
import { confirm, type PrintState, print } from './sales/commands/print';
import {
  findTicketIndex,
  formatSaleId,
  listSecrets,
  type Sale,
  selectTickets,
  toBuyResult,
  toReserveItem,
  toSaleView,
  toSoldItems,
} from './sales/sales';
import type { ShopReader } from './shopReader';

type SaleRecord = Extract<LedgerRecord, { t: 'sale' }>;
type ScanVerdict = ReturnType<typeof checkOfflineScan>;
type PaperCommand = Extract<OfflineCommand, { op: 'print' | 'confirm' }>;

/**
 * One kiosk's record of what it has done offline: sales, print claims, scans and opened shifts. It is not part of the replicated state.
 *
 * While the kiosk is offline, the ledger computes the results of commands in place of the log. It applies the same rules as the log, to the
 * replicated state plus the records that it has not reported yet. The caller must make each record durable before revealing the result.
 */
export class Ledger {
  /** The number of records. */
  length = 0;
  /** Whether the ledger is in use, meaning that it has records and the last one is not of type `ended`. */
  inUse = false;
  /** The offline sales, by sale id. */
  private readonly sales = new Map<string, SaleRecord>();
  /** Maps the id of a request to the id of the offline sale that it made. */
  private readonly byRequest = new Map<RequestId, string>();
  /** The offline commands other than sales, by the id of the client's request. */
  private readonly commands = new Map<RequestId, CommandRecord>();
  /** The codes that this kiosk has claimed for printing offline, by the keys of their digests. */
  private readonly claimedCodes = new Map<string, { digest: string; signer: KioskId; sale: string; event: string; number: number }>();
  /** The most recent command that opened a shift offline. */
  private lastOpening: ShiftCommand | null = null;
  /** For each reserve, the number of sales made from it, and the highest ticket number sold for each event. */
  private readonly reserveUsage = new Map<string, { sales: number; readonly soldUpTo: Map<string, number> }>();
  private readonly closedReserves = new Set<string>();
  /** The slot from which the ledger is complete. Records about reserves and sales from earlier slots may have been lost. */
  private completeFrom = 0;
  /** The ids of the offline sales that have not been seen in the log yet, oldest first. */
  private readonly salesToReport = new Set<string>();
  /**
   * The offline commands that have not been seen in the log yet, oldest first, by `deriveSubject`. A group is under each of its tickets,
   * and a scan that has moved a counted entry has a note under both tickets; see `listMoveNotes`.
   */
  private readonly commandsToReport = new Map<string, OfflineCommand[]>();

  /** Replays the records. `shop` returns this kiosk's replicated state, which may be older than the ledger after a restart. */
  constructor(
    private readonly shop: () => ShopReader,
    records: readonly LedgerRecord[],
  ) {
    for (const record of records) this.add(record);
  }

  add(record: LedgerRecord): void {
    this.length += 1;
    this.inUse = record.t !== 'ended';
    if (record.t === 'closed') this.closedReserves.add(record.reserve);
    if (record.t === 'gap') this.completeFrom = Number.POSITIVE_INFINITY;
    if (record.t === 'resumed') this.completeFrom = parseSaleSlot(record.reserve);
    if (record.t === 'sale') this.addSale(record);
    if (record.t === 'command') this.addCommand(record);
  }

  /** Reports whether the ledger still has every record about the sale or reserve with this id. */
  isComplete(id: string): boolean {
    return parseSaleSlot(id) >= this.completeFrom;
  }

  /** Whether the ledger has lost records and is waiting for a `resumed` record, which marks the slot from which it is complete again. */
  get isAwaitingResume(): boolean {
    return this.completeFrom === Number.POSITIVE_INFINITY;
  }

  /** Reports whether this kiosk must stop selling from a reserve. */
  isClosed(reserve: string): boolean {
    return this.closedReserves.has(reserve) || !this.isComplete(reserve);
  }

  /** Reports whether this ledger may be missing sales that were made from a reserve. */
  mayBeMissingSales(reserve: string): boolean {
    return !this.isComplete(reserve) && !this.closedReserves.has(reserve);
  }

  /** Returns the offline sales that are not in the log yet, oldest first. */
  unreportedSales(): readonly ReserveSale[] {
    return [...this.salesToReport].flatMap((id) => this.findUnreportedSale(id) ?? []);
  }

  /** Returns an offline sale in the form in which it is reported. Returns null if it is already in the log, or is not in this ledger. */
  findUnreportedSale(id: string): ReserveSale | null {
    if (!this.salesToReport.has(id)) return null;
    const { sale, opening } = this.sales.get(id)!;
    if (this.shop().sales.findReported(sale) === null)
      return opening === undefined ? sale : { ...sale, shift: this.findOwnDrawer(opening, sale) };
    this.salesToReport.delete(id);
    return null;
  }

  /**
   * Returns a copy of an unreported sale that can be logged without its print commands, for example when a lost kiosk's ledger is imported.
   * It says which tickets were issued.
   */
  toImportedSale(sale: ReserveSale): ReserveSale {
    const tickets = sale.items.flatMap(({ event, tickets: numbers }) => numbers.map((number) => `${event} ${number}`));
    const commands = this.listUnreported(deriveSubject({ op: 'print', sale: sale.sale }));
    const printedTickets = commands.flatMap((command) =>
      command.op === 'confirm' && command.missing === undefined ? command.tickets : [],
    );
    const isPrinted = (ticket: string) => printedTickets.some(({ event, number }) => `${event} ${number}` === ticket);
    return { ...sale, confirmed: tickets.map((ticket, index) => sale.confirmed?.[index] || isPrinted(ticket)) };
  }

  /** Stops trying to report a sale that the log can't record, along with its print commands. They are tried again after a restart. */
  skipReporting(id: string): void {
    this.salesToReport.delete(id);
    this.commandsToReport.delete(deriveSubject({ op: 'print', sale: id }));
  }

  /** Returns the offline commands that are not yet in the log. Those of one subject are listed oldest first, and a group once a guest. */
  unreportedCommands(): readonly OfflineCommand[] {
    return [...this.commandsToReport.keys()].flatMap((subject) => this.listUnreported(subject)).filter((command) => !('moved' in command));
  }

  /**
   * Returns up to `limit` commands that are ready to be reported to the log. It picks only the oldest unreported command for the drawer and
   * for each ticket or sale, so the commands may be applied in any order. A command is skipped while the sale that it refers to is unreported.
   */
  listReportableCommands(limit: number): readonly OfflineCommand[] {
    const reports: OfflineCommand[] = [];
    // Groups come last, because they can move to other tickets, and single scans can't.
    const groups: AdmitCommand[] = [];
    const isNext = (scan: AdmitCommand) => this.listUnreported(deriveSubject(scan))[0]?.requestId === scan.requestId;
    for (const subject of this.commandsToReport.keys()) {
      const [oldest] = this.listUnreported(subject);
      if (oldest === undefined || (oldest.op !== 'shift' && this.findUnreportedSale(oldest.sale ?? '') !== null)) continue;
      if (oldest.op === 'admit' && isGroupCommand(oldest)) {
        if (oldest.number === oldest.group.tickets[0]!.number && toScans(oldest).every(isNext)) groups.push(oldest);
      } else if ('moved' in oldest) {
        const { command, move } = this.commands.get(oldest.offline!)!;
        if (deriveSubject(command) === subject && listMoveNotes(command as AdmitCommand, move!).every(isNext)) reports.push(command);
      } else if (reports.push(oldest) >= limit) break;
    }
    return [...reports, ...groups].slice(0, limit);
  }

  /**
   * Reports whether a command must be executed by the ledger rather than by the log. That is the case while the ledger has unreported
   * records about the same ticket, sale or cash drawer.
   */
  mustExecuteLocally(command: OfflineCommand): boolean {
    const isOwnPrint = (command.op === 'print' || command.op === 'confirm') && this.findUnreportedSale(command.sale) !== null;
    return isOwnPrint || listSubjects(command).some((subject) => this.listUnreported(subject).length > 0);
  }

  /** The command that opened a shift offline. It is null if there is none, or if it is already in the log. */
  get unreportedOpening(): ShiftCommand | null {
    return this.lastOpening === null || this.isReported(this.lastOpening) ? null : this.lastOpening;
  }

  /** Whether any offline sale or shift is still unreported. If so, the log does not know how much cash is in this kiosk's drawer. */
  get hasUnreportedCash(): boolean {
    return this.unreportedOpening !== null || this.unreportedSales().length > 0;
  }

  /** Returns the number of the shift that was opened offline, if it is in the log and still open, and this clerk uses its drawer. */
  findOpenShiftNumber(clerk: string): number | null {
    const opening = this.lastOpening;
    const shift = opening !== null && usesDrawer(clerk, opening) ? this.findOwnDrawer(opening.requestId, opening) : null;
    return shift !== null && this.shop().shifts.isOpen(shift) ? shift : null;
  }

  /** Reports whether the ledger has the result of a request. */
  has(id: RequestId): boolean {
    return this.byRequest.has(id) || this.commands.has(id);
  }

  /** Returns the offline sale that a request made, whether or not it is reported. */
  findByRequest(id: RequestId): ReserveSale | undefined {
    return this.sales.get(this.byRequest.get(id) ?? '')?.sale;
  }

  /**
   * Returns the ids of the sales that are missing from a damaged ledger. Sales are numbered consecutively within each reserve, so a gap
   * reveals a missing one.
   */
  missingSales(): readonly string[] {
    const missing = new Set<string>();
    for (const id of this.sales.keys()) {
      const reserve = deriveReserveId(id);
      for (let nth = 1; nth <= MAX_RESERVE_TOTAL && formatOfflineSaleId(reserve, nth) !== id; nth += 1)
        missing.add(formatOfflineSaleId(reserve, nth));
    }
    return [...missing].filter((id) => !this.sales.has(id));
  }

  hasSoldFrom(reserve: string): boolean {
    return this.reserveUsage.has(reserve);
  }

  /** Returns the ticket numbers for an event that this kiosk has not yet sold from a reserve, in ascending order. */
  unsoldNumbers(reserve: Reserve, event: string): readonly number[] {
    const soldUpTo = this.reserveUsage.get(reserve.id)?.soldUpTo.get(event) ?? 0;
    return listEventNumbers(reserve, event).filter((number) => number > soldUpTo);
  }

  /** Returns the ledger record for selling from a reserve, or a refusal. It does not change the ledger. `at` is in ms since 1970. */
  planSale(command: BuyCommand, reserve: Reserve, at: number): SaleRecord | Refused {
    if (command.packages !== undefined) return refuse('buy', 'not_allowed', 'package_needs_network');
    if (isReferencedKind(command.payment?.kind)) return refuse('buy', 'not_allowed', 'check_needs_network');
    if (command.pickUp !== undefined) return refuse('buy', 'not_allowed', 'pick_up_needs_network');
    const shop = this.shop();
    const order = resolveOrder(shop, command);
    if ('ok' in order) return order;
    const hasQuota = order.lines.some(({ pool, categoryIndex }) => pool.remainingQuota(categoryIndex) !== null);
    if (hasQuota || command.hold !== undefined) return refuse('buy', 'not_allowed', 'needs_network');
    const unsoldByEvent = new Map<string, number[]>();
    for (const [{ spec, salesEndTime }, n] of order.quantities) {
      // The log's time stands still while the kiosk is offline, so the end of sales is checked against the local clock.
      if (salesEndTime !== null && at >= salesEndTime) return refuse('buy', 'closed', 'sales_ended', spec.name);
      const numbers = [...this.unsoldNumbers(reserve, spec.id)];
      const remaining = numbers.length;
      if (!reserve.items.some(({ event }) => event === spec.id)) return refuse('buy', 'not_allowed', 'no_reserve_here', spec.name);
      if (remaining === 0) return { ...refuse('buy', 'sold_out', 'none_left_here', spec.name), remaining };
      if (remaining < n) return { ...refuse('buy', 'not_enough', 'few_left_here', spec.name, remaining), remaining };
      unsoldByEvent.set(spec.id, numbers);
    }
    const payment = resolveBuyPayment(command, order.total, shop.venueSettings!);
    if ('ok' in payment) return payment;
    const items = order.lines.map(({ n, ...line }) =>
      toReserveItem({ ...line, tickets: unsoldByEvent.get(line.pool.spec.id)!.splice(0, n) }),
    );
    const { requestId, kiosk, clerk, shift = null, secret } = command;
    invariant(secret !== undefined, `buy ${requestId} has no secret for its tickets`);
    const id = formatOfflineSaleId(reserve.id, (this.reserveUsage.get(reserve.id)?.sales ?? 0) + 1);
    const remaining = unsoldByEvent.get(items[0]!.event)!.length;
    const sale = {
      sale: id,
      requestId,
      kiosk,
      clerk,
      at,
      shift,
      secret,
      payment,
      remaining,
      items,
      ...pickExtras(order.extras),
    };
    const opening = this.unreportedOpening;
    return { t: 'sale', sale, ...(opening !== null && usesDrawer(clerk, opening) && { opening: opening.requestId }) };
  }

  /**
   * Computes the result of an offline command without changing the ledger. Returns a ledger record that includes the result, or a refusal.
   * @param at the time in ms since 1970
   * @param inFlight this kiosk's commands that may already have taken effect in the log. Print claims and admissions among them are assumed
   * to have succeeded
   */
  planCommand(request: OfflineCommand, at: number, inFlight: readonly Command[]): CommandRecord | Refused {
    const requestId = `offline:${request.kiosk}:${at.toString(36)}:${this.length}`;
    const asked = { ...request, requestId, offline: request.requestId, at };
    const claims = inFlight.filter((other) => other.op === 'print' || (other.op === 'admit' && other.action === 'in')) as OfflineCommand[];
    const parts = claims.flatMap(splitBySubject);
    const listEarlier = (subject: string) => [
      ...parts.filter((other) => deriveSubject(other) === subject),
      ...this.listUnreported(subject),
    ];
    const { result, ...fields } =
      asked.op !== 'admit'
        ? { command: asked, result: this.execute(asked, listEarlier(deriveSubject(asked))) }
        : isGroupCommand(asked)
          ? checkOfflineGroup(this.shop(), asked, (scan) => this.checkTicket(scan, listEarlier(deriveSubject(scan))))
          : { command: asked, ...this.planScan(asked, listEarlier) };
    return result.ok ? { t: 'command', ...fields, result: { ...result, slot: this.shop().applied, offline: true } } : result;
  }

  /** Decides whether the gate accepts the scan of one guest, by the applied log and the unreported scans. It records nothing. */
  checkScan(scan: Scan): ScanVerdict {
    return this.planScan(scan, (subject) => this.listUnreported(subject)).result;
  }

  /** Returns the verdict on the scan of one guest, and the counted entry that it moves. */
  private planScan(
    scan: Scan,
    listEarlier: (subject: string) => readonly OfflineCommand[],
  ): { result: ScanVerdict } & Pick<CommandRecord, 'move'> {
    const listOwn = (number: number) => listEarlier(deriveSubject({ op: 'admit', ...scan, number })) as OwnScan[];
    const earlierScans = listOwn(scan.number);
    const result = this.checkTicket(scan, earlierScans);
    const isCandidate =
      scan.sale !== undefined && (result.ok ? result.unmatched : result.reason === 'already_used' && result.first?.manual);
    const sale = isCandidate ? this.findSale(scan.sale!) : null;
    if (sale === null) return { result };
    const shop = this.shop();
    const pool = shop.inventory.get(scan.event)!;
    const members = listMembers(shop, sale, pool).map((member) => {
      const own = listOwn(member.id.number).filter((other) => other.sale === scan.sale);
      return { ...member, scans: withOwnScans(member.scans, own) };
    });
    // The scan comes after all that this gate knows, so its kiosk does not matter.
    const stamp = { slot: shop.applied, at: scan.at, kiosk: 0, clerk: scan.clerk };
    const found = findMove(members, scan.number, { ...stamp, action: scan.action, knownSlot: null, isValid: true }, pool);
    if (found === null) return { result };
    const move = { from: found.from.id.number, to: found.to.id.number, entry: toAdmission(found.entry) };
    const notes = listMoveNotes({ ...scan, ...stamp, op: 'admit', requestId: '', issued: shop.applied }, move);
    return { result: this.checkTicket(scan, [...earlierScans, ...notes.filter(({ number }) => number === scan.number)]), move };
  }

  /**
   * Decides a scan by its own ticket alone, as for a member of a group. The decision is based on the applied log and on `earlierScans`,
   * which defaults to the unreported scans of the same ticket.
   */
  checkTicket(scan: Scan, earlierScans = this.listUnreported(deriveSubject({ op: 'admit', ...scan }))): ScanVerdict {
    const result = checkOfflineScan(this.shop(), scan, earlierScans as AdmitCommand[]);
    if (!result.ok || !result.unreported) return result;
    // The log does not know the category of an unreported ticket, but the kiosk that sold it does.
    const item = this.findSale(scan.sale!)?.items.find(({ pool, tickets }) => pool.spec.id === scan.event && tickets.includes(scan.number));
    return item === undefined ? result : { ...result, check: findIdCheckCategory(item) };
  }

  /** Reports whether somebody has entered an event with a code of a guest list, by the log and the unreported scans. */
  isListCodeUsed(code: { readonly list: string; readonly event: string; readonly number: number }): boolean {
    const { scans, inventory } = this.shop();
    const own = this.listUnreported(deriveSubject({ op: 'admit', ...code })) as AdmitCommand[];
    return hasEntry(withOwnScans(scans.list(identifyTicket(inventory.get(code.event)!, code)), own));
  }

  /** Returns what the code with this head says, or null if neither the applied log nor this ledger has a claim to print such a code. */
  findCode(head: string): SignedTicket | null {
    const { codeDigests, sales } = this.shop();
    const key = deriveDigestKey(head);
    const claims = codeDigests.list(key).map((claim) => ({ ...claim, sale: sales.read(claim.sale) }));
    const offlineClaim = this.claimedCodes.get(key);
    const offlineSale = offlineClaim && this.findSale(offlineClaim.sale);
    if (offlineSale)
      claims.push({
        ...offlineClaim,
        sale: offlineSale,
        ticketIndex: findTicketIndex(offlineSale, offlineClaim.event, offlineClaim.number),
      });
    for (const { digest, signer, sale, ticketIndex } of claims)
      for (const { event, tickets } of toSoldItems(selectTickets(sale, [ticketIndex])))
        for (const secret of listSecrets(sale, ticketIndex)) {
          const code = { ticket: { sale: formatSaleId(sale), event, number: tickets[0]!, secret }, signer };
          if (digestCode(head, code) === digest) return code;
        }
    return null;
  }

  /** Returns the result of a request that the ledger has already executed, or null if the request id is unknown. */
  findKnownResult(command: Command): CommandResult | null {
    const record = this.commands.get(command.requestId);
    if (record !== undefined)
      return commandFingerprint(record.command) === commandFingerprint(command) ? record.result : refuseReusedId(command);
    const offlineSale = this.findByRequest(command.requestId);
    if (offlineSale === undefined) return null;
    const result = toUnreportedResult(offlineSale);
    if (command.op !== 'buy' || command.packages !== undefined || formatItems(command) !== formatItems(result))
      return refuseReusedId(command);
    const sale = this.shop().sales.findReported(offlineSale);
    if (sale === null) return result;
    return sale.status === 'cancelled' ? refuseCancelled(command) : toBuyResult(sale);
  }

  /** Returns the view of a sale, with all that this kiosk has not reported yet: the sale itself, its prints and its scans. */
  view(id: string): SaleView | null {
    const found = this.findSale(id);
    if (found === null) return null;
    const sale = { ...found, ...this.findPrintState(id) };
    const findEntry = (ticketIndex: number) => this.findEntry(sale, ticketIndex);
    if (sale.row !== UNSTORED_SALE_FIELDS.row) return this.shop().view(sale, findEntry);
    return { ...toSaleView(sale, [], (ticketIndex) => findEntry(ticketIndex) ?? undefined), unreported: true };
  }

  /** Returns the last entry of a sold ticket, by the log and the unreported scans, or null if it is unused. */
  findEntry(sale: Sale, ticketIndex: number): Admission | null {
    const { admissions, scans } = this.shop();
    const logged = sale.row === UNSTORED_SALE_FIELDS.row ? null : admissions.find({ sale: sale.row, ticketIndex });
    if (this.commandsToReport.size === 0) return logged;
    const { id } = identifySoldTicket(sale, ticketIndex);
    const own = (this.listUnreported(deriveSubject({ op: 'admit', ...id })) as AdmitCommand[]).filter((scan) => scan.sale === id.sale);
    return own.length === 0 ? logged : findLastEntry(withOwnScans(scans.list(id), own));
  }

  /** Returns the print state of a sale that is unreported or has unreported print commands. For any other sale it returns null. */
  findPrintState(id: string): SalePrintState | null {
    const commands = this.listUnreported(deriveSubject({ op: 'print', sale: id }));
    const sale = commands.length > 0 || this.findUnreportedSale(id) !== null ? this.findSale(id) : null;
    return sale === null ? null : replayPrints(sale, commands).marks;
  }

  /** Computes the result of a command. `earlierCommands` lists the unreported commands for the same drawer, ticket or sale. */
  private execute(command: Exclude<OfflineCommand, AdmitCommand>, earlierCommands: readonly OfflineCommand[]): CommandResult {
    const shop = this.shop();
    switch (command.op) {
      case 'shift': {
        const { action, kiosk } = command;
        invariant(action.kind === 'open', `a drawer's ${action.kind} is executed offline`);
        if (earlierCommands.length > 0 || shop.shifts.findOpen(kiosk) !== null) return refuse('shift', 'not_allowed', 'shift_open_already');
        return { ok: true, op: 'shift', shift: 0, expected: action.float, slot: shop.applied };
      }
      default: {
        const sale = this.findSale(command.sale);
        return sale === null ? refuseUnknownSale(command.op, command.sale) : replayPrints(sale, earlierCommands).apply(command);
      }
    }
  }

  private addSale(record: SaleRecord): void {
    const { sale, requestId, items } = record.sale;
    this.sales.set(sale, record);
    this.byRequest.set(requestId, sale);
    this.salesToReport.add(sale);
    const reserve = deriveReserveId(sale);
    const usage = this.reserveUsage.get(reserve) ?? { sales: 0, soldUpTo: new Map() };
    usage.sales += 1;
    for (const { event, tickets } of items) usage.soldUpTo.set(event, tickets.at(-1)!);
    this.reserveUsage.set(reserve, usage);
  }

  private addCommand(record: CommandRecord): void {
    const { command, move } = record;
    this.commands.set(command.offline!, record);
    const notes = command.op === 'admit' && move !== undefined ? listMoveNotes(command, move) : [];
    for (const part of [...notes, ...splitBySubject(command)]) {
      const subject = deriveSubject(part);
      this.commandsToReport.set(subject, [...(this.commandsToReport.get(subject) ?? []), part]);
    }
    if (command.op === 'shift') this.lastOpening = command;
    if (command.op === 'print')
      for (const [index, digest] of (command.digests ?? []).entries())
        this.claimedCodes.set(toDigestKey(digest), { digest, signer: command.kiosk, sale: command.sale, ...command.tickets[index]! });
  }

  private listUnreported(subject: string): readonly OfflineCommand[] {
    const commands = this.commandsToReport.get(subject) ?? [];
    const [first] = commands;
    // A manager may have imported one of this ledger's sales from a backup.
    const sale =
      (first?.op === 'print' || first?.op === 'confirm') && this.sales.has(first.sale) ? this.shop().sales.find(first.sale) : null;
    if (sale?.own === false)
      for (const command of commands.splice(0)) {
        const record = this.commands.get(command.offline!);
        commands.push(...(record?.command === command && !this.isReported(command) ? withoutFirstPrints(record, sale) : [command]));
      }
    while (commands.length > 0 && this.isReported(commands[0]!)) commands.splice(0, 1, ...listFollowUps(this.shop(), commands[0]!));
    if (commands.length === 0) this.commandsToReport.delete(subject);
    return commands;
  }

  /**
   * Returns the number of a shift that was opened offline, for a kiosk that reconnects. The log refuses the opening only if the kiosk already
   * has a shift open. The kiosk has had the same drawer all along, so it uses that shift. Work that is handed in must not.
   */
  private findOwnDrawer(opening: RequestId, { kiosk }: Pick<Command, 'kiosk'>): number | null {
    const shop = this.shop();
    if (shop.findStoredResult(opening) === null) return null;
    return findOpenedShift(shop, opening) ?? shop.shifts.findOpen(kiosk)?.shift ?? null;
  }

  private isReported(command: OfflineCommand): boolean {
    return this.shop().findKnownResult(command) !== null;
  }

  /** Returns a sale of the applied log, or an unreported one of this kiosk. */
  findSale(id: string): Sale | null {
    const offlineSale = this.findUnreportedSale(id);
    return offlineSale === null ? this.shop().sales.find(id) : this.toSale(offlineSale);
  }

  /** Converts an offline sale to a `Sale`. Returns null if one of its events or categories is not in the applied log yet. */
  private toSale(offlineSale: ReserveSale): Sale | null {
    const items = offlineSale.items.flatMap(({ event, category, ...item }) => {
      const pool = this.shop().inventory.get(event);
      const categoryIndex = pool?.spec.categories.findIndex(({ id }) => id === category) ?? -1;
      return pool === undefined || categoryIndex === -1 ? [] : [{ ...item, pool, categoryIndex }];
    });
    if (items.length < offlineSale.items.length) return null;
    const tickets = items.flatMap((item) => item.tickets);
    const { sale: offlineId } = offlineSale;
    return {
      ...offlineSale,
      ...UNSTORED_SALE_FIELDS,
      offlineId,
      slot: parseSaleSlot(offlineId),
      status: 'live',
      items,
      claims: tickets.map(() => 0),
      confirmed: tickets.map(() => false),
      returned: tickets.map(() => false),
      receipts: 0,
      own: true,
    };
  }
}

/** Placeholders for the fields that a sale gets only when it is stored in the sales table. */
const UNSTORED_SALE_FIELDS = { row: -1, index: 0, claimsOffset: 0, replacements: [], isHandedIn: false };

/**
 * Returns a command's subject: a key that identifies the cash drawer, ticket number or printout that it affects, such as "paper 12.1". A
 * command's result depends only on earlier commands with the same subject.
 */
export function deriveSubject(
  command: { op: 'print' | 'confirm'; sale: string } | Pick<AdmitCommand, 'op' | 'list' | 'event' | 'number'> | Pick<ShiftCommand, 'op'>,
): string {
  if (command.op === 'shift') return 'drawer';
  return command.op === 'admit' ? `${command.list ?? 'ticket'} ${command.event} ${command.number}` : `paper ${command.sale}`;
}

/** Returns all the subjects that a command may affect. Only a group has several. */
export function listSubjects(command: OfflineCommand): string[] {
  const isGroup = command.op === 'admit' && isGroupCommand(command);
  return (isGroup ? toScans(command, [...command.group.tickets, ...command.group.spares]) : [command]).map(deriveSubject);
}

function splitBySubject(command: OfflineCommand): OfflineCommand[] {
  return command.op === 'admit' ? toScans(command) : [command];
}

/** Returns what a move means for each of its two tickets. The notes have the scan's id, so they go when the scan is reported. */
function listMoveNotes({ secret: _, ...scan }: AdmitCommand, { from, to, entry }: NonNullable<CommandRecord['move']>): OwnScan[] {
  const { manual, ...stamp } = entry;
  const moved: RecordedScan = { ...stamp, ...(manual && { manual }), action: 'in', byCount: true, knownSlot: NO_KNOWN_SLOT, isValid: true };
  return [
    { ...scan, number: from, moved: toRemoval({ ...scan, slot: scan.issued }) },
    { ...scan, number: to, moved },
  ];
}

/** Returns what has to be reported in place of a command that the log has refused. */
export function listFollowUps(shop: ShopReader, command: OfflineCommand): OfflineCommand[] {
  if (command.op !== 'print' && command.op !== 'confirm') return [];
  const sale = shop.findStoredResult(command.requestId)?.result.ok === false ? shop.sales.find(command.sale) : null;
  return (sale?.status === 'live' && splitAfterRefund(command, sale)) || [];
}

/** Returns the number that the log has given to a shift that was opened offline, or null if it lacks the opening or has refused it. */
export function findOpenedShift(shop: ShopReader, opening: RequestId): number | null {
  const result = shop.findStoredResult(opening)?.result;
  return result?.ok && result.op === 'shift' ? result.shift : null;
}

function formatItems({ items }: BuyCommand | BuyResult): string {
  return items.map(({ n, event, category }) => `${n} ${event}/${category}`).join();
}

function toUnreportedResult({ sale, items, payment, shift, remaining }: ReserveSale): BuyResult {
  const total = items.reduce((sum, { price, tickets }) => sum + price * tickets.length, 0);
  const soldItems = items.map(({ event, category, categoryName, tickets }) => ({
    event,
    category,
    categoryName,
    n: tickets.length,
    tickets,
  }));
  return { ok: true, op: 'buy', sale, items: soldItems, total, payment, shift, remaining, slot: parseSaleSlot(sale), unreported: true };
}

/**
 * The log refuses a whole page if one of its tickets was refunded meanwhile, but the others are on paper all the same. Returns a command for
 * each of those, or null if none is refunded.
 */
function splitAfterRefund(command: PaperCommand, sale: Sale): PaperCommand[] | null {
  const isRefunded = command.tickets.map(({ event, number }) => sale.returned[findTicketIndex(sale, event, number)]);
  return isRefunded.includes(true) ? splitPage(command).filter((_, index) => !isRefunded[index]) : null;
}

/**
 * An imported sale comes with the first claim of each ticket, and with its confirmations. Returns what a record adds to those.
 * @param sale as the log has it, or null if it is about to be imported from the same ledger
 */
export function withoutFirstPrints({ command, result }: CommandRecord, sale: Sale | null): OfflineCommand[] {
  if ((command.op !== 'print' && command.op !== 'confirm') || command.receipt) return [command];
  const copies = command.op === 'print' ? readCopies(result) : command.missing;
  const isConfirmed = command.tickets.map(({ event, number }) => sale === null || sale.confirmed[findTicketIndex(sale, event, number)]);
  return splitPage(command).filter((_, index) => (copies === undefined ? !isConfirmed[index] : (copies[index] ?? 0) > 0));
}

/** Returns a command for each ticket of a page. The ids are derived from the page's, so that nothing is reported again after a restart. */
function splitPage(command: PaperCommand): PaperCommand[] {
  return command.tickets.map((ticket, index) => {
    const single = { tickets: [ticket], requestId: `offline:${sha256(command.requestId, 'base64url')}:${index}` };
    return command.op === 'print'
      ? { ...command, ...single, ...(command.digests && { digests: command.digests.slice(index, index + 1) }) }
      : { ...command, ...single, ...(command.missing && { missing: command.missing.slice(index, index + 1) }) };
  });
}

/** Applies earlier `print` and `confirm` commands to a copy of a sale's print state. Returns that, and a function that applies a new one. */
function replayPrints(sale: Sale, commands: readonly OfflineCommand[]) {
  const marks = { claims: [...sale.claims], confirmed: [...sale.confirmed], receipts: sale.receipts };
  const sales: PrintState['sales'] = {
    find: () => ({ ...sale, ...marks }),
    claim: (_, ticketIndex) => marks.claims[ticketIndex]!++,
    unclaim: (_, ticketIndex) => marks.claims[ticketIndex]!--,
    claimReceipt: () => marks.receipts++,
    unclaimReceipt: () => marks.receipts--,
    // A sale that is kept for pick-up is printed only through the log.
    setHandOver() {},
    takeOver() {},
    confirm(_, ticketIndex) {
      marks.confirmed[ticketIndex] = true;
    },
  };
  // Treat the command's incarnation as the owner. It has none if the sale has no owner, or if the ledger may have lost print claims. It
  // then fails the owner check, and gets copies instead of originals.
  const apply = (command: PaperCommand): CommandResult =>
    command.op === 'confirm'
      ? confirm.apply({ sales }, command, sale.slot)
      : print.apply({ sales, findOwner: () => command.incarnation ?? '' }, command, sale.slot);
  for (const command of commands) {
    invariant(command.op === 'print' || command.op === 'confirm', `a ${command.op} is applied to the paper of sale ${formatSaleId(sale)}`);
    if (!apply(command).ok) for (const single of splitAfterRefund(command, sale) ?? []) apply(single);
  }
  return { marks, apply };
}
