import type { LoggedCommand } from '../../shared/api/log';
import type { CsvFile, ExportQuery, MembershipChange, ReportQuery, SalesReport, SearchPage, SearchQuery } from '../../shared/api/reports';
import type { Slot } from '../../shared/ballot';
import type { ShiftReport, ShiftView } from '../../shared/domain/shifts';
import { CATALOGUES } from '../../shared/i18n';
import type { Language } from '../../shared/i18n/languages';
import type { History } from '../history/history';
import { CashMovements } from './cashMovements';
import { buildExport } from './exports';
import { SalesTotals, type TotalsDeps } from './salesTotals';
import { type SearchDeps, searchSales } from './search';

/** The maximum number of membership changes to list. A site has only a handful per season. */
const CHANGES_MAX = 100;

export interface ReportsDeps extends SearchDeps, TotalsDeps {
  readonly history: Pick<History, 'range'>;
  readonly site: string;
}

/** Looks up sales, reports, shifts and membership changes. Permissions are not checked here but in `routes/routes.ts`. */
export class Reports {
  /** The commands that changed the membership, by slot. They are kept because reading the archive is slow. */
  private readonly changeCommands = new Map<Slot, LoggedCommand | undefined>();
  private readonly cashMovements: CashMovements;
  private readonly salesTotals: SalesTotals;

  constructor(private readonly deps: ReportsDeps) {
    this.cashMovements = new CashMovements(deps.history);
    this.salesTotals = new SalesTotals(deps);
  }

  async search(query: SearchQuery): Promise<SearchPage> {
    return searchSales(query, this.deps);
  }

  async report(query: ReportQuery): Promise<SalesReport> {
    return this.salesTotals.report(query);
  }

  /** Builds a CSV export with the column names and number format of a language. Times are in the site's time zone. */
  async exportCsv(query: ExportQuery, language: Language): Promise<CsvFile> {
    const table = await buildExport(query, CATALOGUES[language].csv, this.deps.venueSettings(), this);
    return { name: `${this.deps.site}-${query.what}.csv`, text: table.toText(), rows: table.rowCount };
  }

  /** Returns the shifts, open or closed, whose number is less than `before`, newest first. */
  shifts(before: number | null, limit: number): readonly ShiftView[] {
    return this.deps.tickets().shifts.list(before, limit);
  }

  /** Returns the X or Z report of a shift, with each pay-in and pay-out. */
  shiftReport(shift: ShiftView): Promise<ShiftReport> {
    return this.cashMovements.toReport(shift, this.deps.tickets().applied);
  }

  /** Returns the membership changes, newest first. If a change's entry is missing from the archive, its clerk, kiosk and time are null. */
  async membershipChanges(): Promise<readonly MembershipChange[]> {
    const entries = [...this.deps.tickets().memberships].reverse().slice(0, CHANGES_MAX);
    return Promise.all(
      entries.map(async ({ slot, kind, members, generation }): Promise<MembershipChange> => {
        const command = await this.findCommandAt(slot);
        const change = command?.op === 'change' ? command.change : null;
        const { clerk = null, kiosk = null, at = null } = command ?? {};
        return { slot, kind, change, members: members.map((member) => member.kiosk), generation, clerk, kiosk, at };
      }),
    );
  }

  private async findCommandAt(slot: Slot) {
    const [entry] = this.changeCommands.has(slot) ? [] : await this.deps.history.range(slot, slot);
    if (entry?.slot === slot) this.changeCommands.set(slot, entry.commands[0]);
    return this.changeCommands.get(slot);
  }
}
