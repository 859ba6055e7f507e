import type { LoggedCommand } from '../../shared/api/log';
import type { CsvFile, ExportQuery, MembershipChange, ReportQuery, SalesReport, SearchPage, SearchQuery } from '../../shared/api/reports';
import type { Slot } from '../../shared/ballot';
import type { ShiftReport, ShiftView } from '../../shared/domain/shifts';
import type { Locality } from '../../shared/domain/site';
import type { Language } from '../../shared/i18n/languages';
import type { History } from '../history/history';
import { CashMovements } from './cashMovements';
import { exportCsv } from './exports';
import type { SalesTotals } from './salesTotals';
import { type SearchDeps, searchSales } from './search';

/** The maximum number of membership changes to list. A site has only a handful per season. */
const CHANGES_MAX = 100;

export interface ReportsDeps extends SearchDeps {
  readonly history: Pick<History, 'range'>;
  readonly salesTotals: SalesTotals;
  readonly site: string;
  readonly locality: () => Locality;
}

/** Looks up sales, reports, shifts and membership changes. Permissions are not checked here but in `requests/routes.ts`. */
export class Reports {
  /** The commands that changed the membership, by slot. They are kept because reading the archive is slow. */
  private readonly changeCommands = new Map<Slot, LoggedCommand | undefined>();

  private readonly cashMovements: CashMovements;

  constructor(private readonly deps: ReportsDeps) {
    this.cashMovements = new CashMovements(deps.history);
  }

  async search(query: SearchQuery): Promise<SearchPage> {
    return searchSales(query, this.deps);
  }

  async report(query: ReportQuery): Promise<SalesReport> {
    return this.deps.salesTotals.report(query);
  }

  async exportCsv(query: ExportQuery, language: Language): Promise<CsvFile> {
    return exportCsv(query, language, {
      site: this.deps.site,
      locality: this.deps.locality(),
      search: (subquery) => this.search(subquery),
      report: (subquery) => this.deps.salesTotals.report(subquery),
      shifts: (before, limit) => this.deps.tickets().shifts.list(before, limit),
      shiftReport: (shift) => this.shiftReport(shift),
    });
  }

  /** Returns the shifts, open or closed, whose number is less than `before`, newest first. */
  shifts(before: number | null, limit: number): readonly ShiftView[] {
    return this.deps.tickets().shifts.list(before, limit);
  }

  /** Returns the X or Z report of a shift, with each pay-in and pay-out. */
  shiftReport(shift: ShiftView): Promise<ShiftReport> {
    return this.cashMovements.toReport(shift, this.deps.tickets().applied);
  }

  /** Returns the membership changes, newest first. The clerk, kiosk and time are null where the archive lacks the entry. */
  async membershipChanges(): Promise<readonly MembershipChange[]> {
    const entries = [...this.deps.tickets().memberships].reverse().slice(0, CHANGES_MAX);
    return Promise.all(
      entries.map(async ({ slot, kind, members, generation }): Promise<MembershipChange> => {
        const command = await this.findCommandAt(slot);
        return {
          slot,
          kind,
          change: command?.op === 'change' ? command.change : null,
          members: members.map(({ kiosk }) => kiosk),
          generation,
          clerk: command?.clerk ?? null,
          kiosk: command?.kiosk ?? null,
          at: command?.at ?? null,
        };
      }),
    );
  }

  private async findCommandAt(slot: Slot) {
    const [entry] = this.changeCommands.has(slot) ? [] : await this.deps.history.range(slot, slot);
    if (entry?.slot === slot) this.changeCommands.set(slot, entry.commands[0]);
    return this.changeCommands.get(slot);
  }
}
