import type { Response } from '../../shared/api/responses';
import type { ImportCommand } from '../../shared/commands/import';
import { SYSTEM_CLERK } from '../../shared/constants';
import type { LocalReserveView, ReserveSale } from '../../shared/domain/reserves';
import { type LocalizedMessage, localized, toEnglish } from '../../shared/i18n/messages';
import { describeReconciliationNote } from '../../shared/i18n/reserveText';
import { AUTO_ID_PREFIX } from '../engine';
import type { OfflineCommand } from '../log/ledger';
import { isNewerData } from '../storage/errors';
import { listQuarantinedLedgers } from '../storage/ledgerFile';
import { deriveReserveId, findSignerStanding, Ledger } from '../tickets';
import { type BaseFields, importRecords, isOfSite, readLedgerIfRegularFile } from './ledgers';
import type { Receiver } from './plan';

interface Deps extends Receiver {
  readonly engine: Receiver['engine'] & { readonly isOnline: boolean };
  log(line: string): void;
}

interface Submitter {
  newRequestId(): string;
  buildBaseFields(request: { readonly id: string; readonly clerk: string }, approver: undefined): BaseFields;
  submit(command: OfflineCommand | ImportCommand): Promise<Response>;
}

interface OldLedger {
  readonly file: string;
  readonly contents: NonNullable<Awaited<ReturnType<typeof readLedgerIfRegularFile>>>;
  readonly ledger: Ledger;
}

const EMPTY_VIEW: LocalReserveView = { alone: false, left: [], unreported: [], scans: 0, inside: [], reported: null };

/**
 * Reports the offline work in the ledgers that this kiosk has set aside with its data. Nothing on disk marks a ledger as done: every start
 * compares the ledgers with the log. So the work resumes after a crash, and is repeated if it went to a log that was given up since.
 */
export class OldLedgers {
  /** Warnings about ledgers whose sales can't all be reported. */
  readonly warnings: LocalizedMessage[] = [];
  /** The ledgers that may hold something that the log lacks, oldest first. */
  private ledgers: readonly OldLedger[] = [];
  /** The ledgers that have been compared with an up-to-date log. */
  private readonly checked = new WeakSet<OldLedger>();
  private lastReport: LocalReserveView['reported'] = null;
  private isReporting = false;

  constructor(
    private readonly deps: Deps,
    private readonly submitter: Submitter,
  ) {}

  /** Reads the ledgers. It never rejects, but it hangs if the disk does, so the start must not wait for it. */
  async load(): Promise<void> {
    const { engine } = this.deps;
    const { dataFolder } = engine.config;
    const logError = (file: string) => (error: Error) => {
      this.deps.log(`${file} can't be read: ${error.message}`);
      return null;
    };
    for (const file of (await listQuarantinedLedgers(dataFolder).catch(logError(dataFolder))) ?? []) {
      const contents = await readLedgerIfRegularFile(file).catch((error: Error) => (isNewerData(error) ? error : logError(file)(error)));
      if (contents instanceof Error) this.warn(contents.said);
      else if (contents === null) this.warn(localized('old_ledger_unread', file));
      else this.ledgers = [...this.ledgers, { file, contents, ledger: new Ledger(() => engine.tickets, contents.records) }];
    }
  }

  /** Adds the old ledgers' unreported work, and the latest report from them, to the view of the current ledger. */
  addToView(view: LocalReserveView | null): LocalReserveView | null {
    const sales = this.ledgers.flatMap(({ ledger }) => this.listSalesToReport(ledger).map(({ sale }) => sale));
    if (sales.length === 0 && this.lastReport === null) return view;
    const { unreported, reported, ...rest } = view ?? EMPTY_VIEW;
    return { ...rest, unreported: [...sales, ...unreported], reported: reported ?? this.lastReport };
  }

  /** How many sales are still to be reported. Until the kiosk has caught up, this includes some that the log already has. */
  get unreportedCount(): number {
    return this.ledgers.reduce((sum, { ledger }) => sum + this.listSalesToReport(ledger).length, 0);
  }

  /** Reports what the log lacks, if the kiosk is online and is not doing so already. Call it regularly. */
  async tick(): Promise<void> {
    const { engine, self } = this.deps;
    if (this.isReporting || this.ledgers.length === 0 || !engine.isOnline) return;
    // A retired kiosk's sales wait until it starts over, or a manager imports its ledger.
    if (findSignerStanding(engine.tickets, self.id) !== 'trusted') return;
    this.isReporting = true;
    for (const old of this.ledgers) if (!(await this.report(old))) break;
    this.isReporting = false;
  }

  /** Returns false if the log did not respond. */
  private async report(old: OldLedger): Promise<boolean> {
    const { submitter, deps } = this;
    const { file, ledger } = old;
    if (!this.checked.has(old) && !this.check(old)) return this.drop(old);
    const { reports, refusal } = await importRecords(
      ledger,
      () => this.listSalesToReport(ledger),
      () => submitter.buildBaseFields({ id: `${AUTO_ID_PREFIX}${submitter.newRequestId()}`, clerk: SYSTEM_CLERK }, undefined),
      (command) => submitter.submit(command),
      deps.engine,
    );
    const [sales, notes] = [reports.flatMap((report) => report.sales), reports.flatMap((report) => report.notes)];
    const first = sales[0] ?? notes[0];
    if (first !== undefined) {
      const earlier = this.lastReport ?? { reserve: deriveReserveId(first.sale!), sales: 0, notes: [] };
      this.lastReport = { reserve: earlier.reserve, sales: earlier.sales + sales.length, notes: [...earlier.notes, ...notes] };
      deps.log(`offline sales reported from ${file}: ${sales.length}`);
    }
    if (refusal !== null) return false;
    return ledger.unreportedSales().length > 0 || this.drop(old);
  }

  /** Warns of what can't be reported from a ledger. Returns false if the ledger must not be used at all. */
  private check(old: OldLedger): boolean {
    const { file, contents, ledger } = old;
    this.checked.add(old);
    if (contents.missing.length > 0) this.warn(localized('old_ledger_in_part', file, ledger.missingSales().join(', ')));
    const sales = ledger.unreportedSales();
    if (!isOfSite(contents.records, ledger, this.deps)) {
      if (sales.length > 0) this.warn(localized('old_ledger_unread', file));
      return false;
    }
    for (const sale of sales) {
      const event = this.findLostEvent(sale);
      if (event !== null) this.deps.log(toEnglish(describeReconciliationNote({ kind: 'event_lost', sale: sale.sale, event })));
    }
    return true;
  }

  /** Returns the sales that the log lacks. A sale for an unknown event is sent once, which raises an alarm, and then waits for its event. */
  private listSalesToReport(ledger: Ledger): readonly ReserveSale[] {
    const { alarms } = this.deps.engine.tickets.reserves;
    return ledger
      .unreportedSales()
      .filter((sale) => this.findLostEvent(sale) === null || !alarms.some(({ note }) => note.sale === sale.sale));
  }

  private findLostEvent({ items }: ReserveSale): string | null {
    return items.find(({ event }) => this.deps.engine.tickets.inventory.get(event) === undefined)?.event ?? null;
  }

  private drop(old: OldLedger): true {
    this.ledgers = this.ledgers.filter((other) => other !== old);
    return true;
  }

  private warn(warning: LocalizedMessage): void {
    this.warnings.push(warning);
    this.deps.log(toEnglish(warning));
  }
}
