import type { Response } from '../../../../shared/api/responses';
import type { CommandBase } from '../../../../shared/commands';
import { SYSTEM_CLERK } from '../../../../shared/constants';
import type { LocalReserveView, ReserveSale } from '../../../../shared/domain/reserves/reserves';
import { type LocalizedMessage, localized, toEnglish } from '../../../../shared/i18n/messages';
import { describeReconciliationNote } from '../../../../shared/i18n/reserveText';
import { AUTO_ID_PREFIX } from '../../../core/engine';
import { deriveReserveId, findSignerStanding } from '../../../core/tickets';
import { isNewerData } from '../../../io/storage/errors';
import { listSetAsideLedgers } from '../../../io/storage/ledgerFile';
import { describeDifferences } from '../describe';
import type { HandedInLedger } from '../handIn';
import { describeMoneyWithoutShift } from '../money/shifts';
import type { Receiver } from '../plan';
import { readHandedInLedger } from '../read';
import { type EnteredCommand, submitStages } from '../stages';
import { awaitsEvent, type LedgerPlan, listImportedSales, listLostEvents, planLedgers } from './ledgers';

interface Deps extends Omit<Receiver, 'history'> {
  readonly engine: Receiver['engine'] & { readonly isOnline: boolean };
  log(line: string): void;
}

interface Submitter {
  newRequestId(): string;
  buildBaseFields(request: { readonly id: string; readonly clerk: string }, approver: undefined): CommandBase;
  submit(command: EnteredCommand): Promise<Response>;
}

const EMPTY_VIEW: LocalReserveView = { alone: false, left: [], unreported: [], scans: 0, inside: [], reported: null };

/**
 * Reports the offline work in the ledgers that this kiosk has set aside with its data. Nothing on disk marks a ledger as done: every start
 * compares the ledgers with the log. So the work resumes after a crash, and is repeated if it went to a log that was given up since.
 */
export class OldLedgers {
  /** Warnings about ledgers whose sales can't all be reported, or have lost their shift. */
  readonly warnings: LocalizedMessage[] = [];
  /** Oldest first. */
  private readonly ledgers: HandedInLedger[] = [];
  /** The sales that the last plan has found to report. */
  private sales: readonly ReserveSale[] = [];
  /** The sales that wait for their events, or null while there may be anything else to report. */
  private lost: LedgerPlan['lost'] | null = [];
  private readonly loggedLines = new Set<string>();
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
    for (const file of (await listSetAsideLedgers(dataFolder).catch(logError(dataFolder))) ?? []) {
      const ledger = await readHandedInLedger(file, engine.shop).catch((error: Error) =>
        isNewerData(error) ? error : logError(file)(error),
      );
      if (ledger instanceof Error) this.warn(ledger.said);
      else if (ledger === null) this.warn(localized('old_ledger_unread', file));
      else this.ledgers.push(ledger);
    }
    if (this.ledgers.length > 0) this.plan();
  }

  /** Adds the old ledgers' unreported work, and the latest report from them, to the view of the current ledger. */
  addToView(view: LocalReserveView | null): LocalReserveView | null {
    const sales = this.listUnreportedSales().map(({ sale }) => sale);
    if (sales.length === 0 && this.lastReport === null) return view;
    const { unreported, reported, ...rest } = view ?? EMPTY_VIEW;
    return { ...rest, unreported: [...sales, ...unreported], reported: reported ?? this.lastReport };
  }

  /** How many sales are still to be reported. Until the kiosk has caught up, this includes some that the log already has. */
  get unreportedCount(): number {
    return this.listUnreportedSales().length;
  }

  /** Reports what the log lacks, if the kiosk is online and is not doing so already. Call it regularly. */
  async tick(): Promise<void> {
    const { engine, self } = this.deps;
    if (this.isReporting || !engine.isOnline || this.lost?.every(({ sale }) => listLostEvents(engine.shop, sale).length > 0)) return;
    // A retired kiosk's sales wait until it starts over, or a manager imports its ledger.
    if (findSignerStanding(engine.shop, self.id) !== 'trusted') return;
    this.isReporting = true;
    await this.report(this.plan());
    this.isReporting = false;
  }

  private plan(): LedgerPlan {
    const { engine, self, files } = this.deps;
    const plan = planLedgers(engine.shop, { ledgers: this.ledgers, kiosk: self.id, uid: files.site.uid, isOwnLog: true });
    this.sales = listImportedSales(plan.stages);
    this.lost = null;
    return plan;
  }

  private async report({ stages, lost, shifts, warnings, notEntered }: LedgerPlan): Promise<void> {
    const { submitter, deps } = this;
    const { engine } = deps;
    for (const warning of warnings) this.warn(warning);
    for (const line of describeDifferences(engine.shop, notEntered)) this.logOnce(line);
    for (const { sale } of lost)
      for (const event of listLostEvents(engine.shop, sale))
        this.logOnce(toEnglish(describeReconciliationNote({ kind: 'event_lost', sale: sale.sale, event })));
    const buildBaseFields = () =>
      submitter.buildBaseFields({ id: `${AUTO_ID_PREFIX}${submitter.newRequestId()}`, clerk: SYSTEM_CLERK }, undefined);
    const { sales, notes, refusal } = await submitStages(stages, { engine, buildBaseFields }, (command) => submitter.submit(command));
    if (refusal === undefined) {
      this.lost = lost;
      for (const warning of describeMoneyWithoutShift(engine.shop, shifts)) this.warn(warning);
    }
    const first = sales[0] ?? notes[0];
    if (first === undefined) return;
    const earlier = this.lastReport ?? { reserve: deriveReserveId(first.sale!), sales: 0, notes: [] };
    this.lastReport = { reserve: earlier.reserve, sales: earlier.sales + sales.length, notes: [...earlier.notes, ...notes] };
    deps.log(`offline sales reported from the data that were set aside: ${sales.length}`);
  }

  private listUnreportedSales(): readonly ReserveSale[] {
    const { shop } = this.deps.engine;
    this.sales = this.sales.filter((sale) => shop.sales.findReported(sale) === null && !awaitsEvent(shop, sale));
    return this.sales;
  }

  private warn(warning: LocalizedMessage): void {
    if (!this.loggedLines.has(toEnglish(warning))) this.warnings.push(warning);
    this.logOnce(toEnglish(warning));
  }

  private logOnce(line: string): void {
    if (!this.loggedLines.has(line)) this.deps.log(line);
    this.loggedLines.add(line);
  }
}
