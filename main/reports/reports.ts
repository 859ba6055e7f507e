import type { PeriodMovements } from '../../shared/api/drawers';
import type { LoggedCommand } from '../../shared/api/log';
import type { LossPlan, LossQuery } from '../../shared/api/loss';
import type { ExportQuery, MembershipChange, PdfSubject, ReportQuery, SearchPage, SearchQuery } from '../../shared/api/reports';
import type { KioskView } from '../../shared/api/service';
import type { KioskId, Slot } from '../../shared/ballot';
import { HOUR_MS, SYSTEM_CLERK } from '../../shared/constants';
import { toDateInput } from '../../shared/domain/day';
import type { Attendance } from '../../shared/domain/gate/attendance';
import { isPaper } from '../../shared/domain/money/paymentKinds';
import type { ShiftReport, ShiftView } from '../../shared/domain/money/shifts';
import { usesCard } from '../../shared/domain/money/takings';
import { CATALOGUES } from '../../shared/i18n';
import type { Language } from '../../shared/i18n/languages';
import { nameShiftReport } from '../../shared/i18n/ticketText';
import { listMissingGates } from '../../shared/readiness/missingGates';
import type { JournaledReport } from '../../shared/reports/journal';
import { createReportText } from '../../shared/reports/text';
import { createRefundShiftFinder, type FindRefundShift, formatSaleId, listChecks, listInvoices, spansRecovery } from '../core/tickets';
import { type LossFacts, planLoss } from '../core/tickets/reserves/loss';
import type { History } from '../io/history/history';
import { toClientKind } from '../io/history/logEntryView';
import { runTask } from '../lib/tasks';
import type { MembershipEntry } from '../paxos';
import type { CsvFile } from './exports/csv';
import { buildExport } from './exports/exports';
import { listPeriodDates } from './exports/reportRows';
import { listSheets } from './exports/workbook/sheets';
import type { SheetPart } from './exports/workbook/xlsx';
import { type AttendanceDeps, AttendanceTotals } from './gate/attendanceTotals';
import { CashMovements } from './money/cashMovements';
import { DepositReports } from './money/deposits';
import { Drawers, isInPeriod } from './money/drawers';
import { SalesTotals, type TotalsDeps } from './sales/salesTotals';
import { type SearchDeps, searchSales } from './sales/search';
import { Recoveries } from './site/recoveries';

/** The maximum number of membership changes to list. A site has only a handful per season. */
const CHANGES_MAX = 100;

export interface ReportsDeps extends SearchDeps, TotalsDeps, AttendanceDeps {
  readonly history: Pick<History, 'range'>;
  readonly site: string;
}

/** Looks up sales, reports, attendance, shifts and membership changes. Permissions are not checked here but in `app/routes/areas`. */
export class Reports {
  /** The commands that changed the membership, by slot. They are kept because reading the archive is slow. */
  private readonly changeCommands = new Map<Slot, readonly LoggedCommand[]>();
  private readonly cashMovements: CashMovements;
  private readonly salesTotals: SalesTotals;
  private readonly recoveries: Recoveries;
  private readonly drawers = new Drawers();
  readonly attendance: AttendanceTotals;
  readonly deposits = new DepositReports(() => this.deps.shop());

  constructor(private readonly deps: ReportsDeps) {
    this.cashMovements = new CashMovements(deps.history);
    this.recoveries = new Recoveries(deps.history);
    this.salesTotals = new SalesTotals(deps);
    this.attendance = new AttendanceTotals(deps);
  }

  async search(query: SearchQuery): Promise<SearchPage> {
    return searchSales(query, this.deps);
  }

  loss(facts: LossFacts, query: LossQuery): LossPlan {
    return planLoss(this.deps.shop(), facts, query);
  }

  async report(query: ReportQuery, hasJournal = false): Promise<JournaledReport> {
    for (;;) {
      const shop = this.deps.shop();
      const { closedRevision } = shop.shifts;
      const { money, ...sales } = await runTask('sales', (advance) => this.salesTotals.report(query, hasJournal, advance));
      if (shop !== this.deps.shop()) continue;
      const drawers = query.event === undefined ? await this.drawers.report(shop, query, sales.totals, money) : null;
      // The log goes on meanwhile. A drawer that has sales which the totals lack would leave them unexplained.
      if (drawers !== null && closedRevision !== shop.shifts.closedRevision) continue;
      const eventsWithSales = sales.events.map(({ event }) => event);
      const recoveries = await this.recoveries.listAffecting(shop, query);
      return { ...sales, drawers, recoveries, attendance: await this.attendance.ofPeriod(query, eventsWithSales) };
    }
  }

  /** Lists a period's pay-ins and pay-outs. They are not in `report`, because they are read from the history, which is slow. */
  async movements(query: ReportQuery): Promise<PeriodMovements> {
    const shop = this.deps.shop();
    const { from = 0, to = Number.POSITIVE_INFINITY } = query;
    const movements: PeriodMovements['movements'][number][] = [];
    let hasAllMovements = true;
    for (const { shift, kiosk, openedAt, closedAt } of shop.shifts.listSpans()) {
      const isCounted = isInPeriod(closedAt, query);
      if (!isCounted && (openedAt >= to || (closedAt ?? from) < from)) continue;
      const found = await this.cashMovements.list(shop.shifts.view(shift)!, shop.applied);
      hasAllMovements &&= found.hasAllMovements;
      for (const movement of found.movements)
        if (isCounted || isInPeriod(movement.at, query)) movements.push({ ...movement, shift, kiosk, isCounted });
    }
    return { movements: movements.sort((a, b) => a.at - b.at), hasAllMovements };
  }

  /**
   * Builds a CSV export with the column names and number format of a language. Times are in the site's time zone.
   * @param view this kiosk's view, by which an attendance says that a gate is missing
   */
  async exportCsv(query: ExportQuery, language: Language, view?: KioskView): Promise<CsvFile> {
    const venueSettings = this.deps.venueSettings();
    const lacksGate = (day: Attendance) => view !== undefined && listMissingGates(view, [day], this.deps.now()).length > 0;
    const table = await buildExport(query, CATALOGUES[language], venueSettings, this, lacksGate);
    return { name: `${this.nameExport(query)}.csv`, bytes: table.toBytes(), rows: table.rowCount };
  }

  /** Lays out a report for its workbook, in a language. `view` says what its figures may lack. */
  async *listSheets(query: ReportQuery, language: Language, view: KioskView): AsyncIterable<SheetPart> {
    const report = await this.report(query, true);
    const paid = report.drawers === null ? undefined : await this.movements(query);
    const site = this.deps.venueSettings();
    yield* listSheets({ report, paid, query, view, now: this.deps.now() }, site, createReportText(CATALOGUES[language], site, query, this));
  }

  /** Returns the name of an exported file, without its extension: the site, what is in it, and its event and dates. */
  nameExport(subject: ExportQuery | PdfSubject): string {
    const { timeZone } = this.deps.venueSettings();
    if (subject.what === 'shift') {
      const at = this.deps.shop().shifts.view(subject.shift)?.closed?.at ?? this.deps.now();
      return `${this.deps.site}-${nameShiftReport(subject)}-${toDateInput(at, timeZone)}`;
    }
    if (subject.what === 'deposit') {
      const { name = subject.deposit, at = this.deps.now() } = this.deposits.find(subject.deposit) ?? {};
      return `${this.deps.site}-deposit-${name}-${toDateInput(at, timeZone)}`;
    }
    const filter: ReportQuery = 'query' in subject ? subject.query : {};
    const [from, to] = listPeriodDates(filter, timeZone);
    const scope = [filter.event, from, to || `until-${toDateInput(this.deps.now(), timeZone)}`];
    return [this.deps.site, subject.what, ...new Set(scope.filter(Boolean))].join('-');
  }

  kioskName(kiosk: KioskId): string {
    return this.deps.kioskName(kiosk);
  }

  clerkName(clerk: string): string {
    return this.deps.shop().clerks.get(clerk)?.name ?? clerk;
  }

  /** Returns the shifts, open or closed, whose number is less than `before`, newest first. */
  shifts(before: number | null, limit: number): readonly ShiftView[] {
    return this.deps.shop().shifts.list(before, limit);
  }

  /** Returns the X or Z report of a shift, with each correction, undo, refund, cancellation, pay-in and pay-out. */
  async shiftReport(view: ShiftView): Promise<ShiftReport> {
    const shop = this.deps.shop();
    const { shifts, applied } = shop;
    const corrections = shifts.corrections.filter(({ shift }) => shift === view.shift);
    const { refunds, cancellations } = await this.drawers.listReversals(shop, view);
    const byCard = cancellations.filter(({ payment: kind }) => usesCard({ kind }));
    return {
      ...view,
      ...(await this.cashMovements.list(view, applied)),
      corrections,
      refunds: [...refunds.values()],
      checks: listChecks(shop, view),
      invoices: listInvoices(shop, view),
      cancellations: cancellations.filter(({ cash, check }) => cash > 0 || check !== undefined),
      cancelledCardSales: { sales: byCard.length, cents: byCard.reduce((sum, { card }) => sum + card, 0) },
      spansRecovery: spansRecovery(shop, view),
    };
  }

  /** Returns the ids of the sales that kiosks other than `self` have refunded as unpaid in the last hour. */
  listUnpaidElsewhere(self: KioskId): string[] {
    const { reversals, sales } = this.deps.shop();
    const recent = reversals.unpaid.filter(({ kiosk, at }) => kiosk !== self && at > this.deps.now() - HOUR_MS);
    // A check is handed back to a customer who has returned the tickets.
    const unpaid = recent.map(({ sale }) => sales.read(sale)).filter(({ payment }) => !isPaper(payment));
    return [...new Set(unpaid.map(formatSaleId))];
  }

  createRefundShiftFinder(): FindRefundShift {
    return createRefundShiftFinder(this.deps.shop());
  }

  /** Returns the cash that was counted at the end of a kiosk's last shift, or null if it has not closed any. */
  lastCount(kiosk: KioskId): number | null {
    return this.deps.shop().shifts.findLastCount(kiosk);
  }

  /**
   * Returns the membership changes and retirements, newest first. If a change's entry is missing from the archive, its clerk, kiosk and time
   * are null.
   */
  async membershipChanges(): Promise<readonly MembershipChange[]> {
    const entries: (MembershipEntry & { command?: LoggedCommand })[] = [
      ...this.deps.shop().memberships,
      ...(await this.listNonVoterRetirements()),
    ];
    return Promise.all(
      entries
        .sort((a, b) => b.slot - a.slot)
        .slice(0, CHANGES_MAX)
        .map(async (entry): Promise<MembershipChange> => {
          const { slot, kind, members, generation } = entry;
          // The first entry has no command, and reading it would decode a whole file of the archive.
          const command = entry.command ?? (kind === 'bootstrap' ? undefined : (await this.listCommandsAt(slot))[0]);
          const change = command?.op === 'change' ? command.change : null;
          const { kiosk = null, at = null } = command ?? {};
          const cause = await this.findCause(slot, change, command?.clerk);
          const clerk = cause.clerk === SYSTEM_CLERK ? null : (cause.clerk ?? null);
          return {
            slot,
            kind: toClientKind(kind),
            change,
            members: members.map((member) => member.node),
            generation,
            isTheft: cause.isTheft,
            clerk,
            kiosk,
            at,
          };
        }),
    );
  }

  /** These leave the members as they are, so they are in ordinary batches. */
  private async listNonVoterRetirements() {
    const { roster, memberships } = this.deps.shop();
    const retirements = [];
    for (const { kiosk, reason, slot } of roster.state().revocations) {
      const commands = reason === 'retired' ? await this.listCommandsAt(slot) : [];
      const command = commands.find((other) => other.op === 'change' && other.change === `retire ${kiosk}`);
      const { members, generation } = memberships.findLast((membership) => membership.slot <= slot)!;
      if (command !== undefined) retirements.push({ slot, kind: 'configuration' as const, members, generation, command });
    }
    return retirements;
  }

  /** Returns who is behind a change. A stolen kiosk is removed, and an enrolled one is added, by a command that no clerk has issued. */
  private async findCause(slot: Slot, change: string | null, clerk: string | undefined) {
    const { roster } = this.deps.shop();
    const [kind, id] = change?.split(' ') ?? [];
    const kiosk = Number(id);
    if (kind === 'add' && clerk === SYSTEM_CLERK) return { isTheft: false, clerk: roster.get(kiosk)?.clerk };
    const theftSlot = roster.findRevocationSlot(kiosk, 'stolen');
    if (kind !== 'remove' || theftSlot === null || theftSlot > slot) return { isTheft: false, clerk };
    const commands = await this.listCommandsAt(theftSlot);
    return { isTheft: true, clerk: commands.find((command) => command.op === 'stolen' && command.kiosks.includes(kiosk))?.clerk };
  }

  private async listCommandsAt(slot: Slot): Promise<readonly LoggedCommand[]> {
    const [entry] = this.changeCommands.has(slot) ? [] : await this.deps.history.range(slot, slot);
    if (entry?.slot === slot) this.changeCommands.set(slot, entry.commands);
    return this.changeCommands.get(slot) ?? [];
  }
}
