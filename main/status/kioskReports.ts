import { isDeepStrictEqual } from 'node:util';
import type { KioskReport } from '../../shared/api/kioskReport';
import type { PrinterState } from '../../shared/api/printing';
import type { KioskId } from '../../shared/ballot';
import type { Message } from '../log/messages';

/**
 * The printer states that earlier versions understand. Those versions ignore a report with any other state, so a newer state is sent as
 * `stopped`, and the real one goes into `exactState`.
 */
const LEGACY_PRINTER_STATES: readonly PrinterState[] = ['ready', 'untold', 'out_of_paper', 'stopped', 'unreachable', 'none'];

export interface KioskReportsDeps {
  readonly self: KioskId;
  readonly linkedKiosks: () => readonly KioskId[];
  readonly send: (to: KioskId, message: Message) => void;
  readonly onChange: () => void;
}

/** The latest report of each kiosk. A kiosk sends its report only when a link opens or the report changes, so an idle site sends none. */
export class KioskReports {
  private readonly reports = new Map<KioskId, KioskReport>();

  constructor(private readonly deps: KioskReportsDeps) {}

  /** Returns the latest report from `kiosk`, even if the link to it is down. Returns null if no report has arrived since startup. */
  get(kiosk: KioskId): KioskReport | null {
    return this.reports.get(kiosk) ?? null;
  }

  /** Records this kiosk's report, and sends it to all linked kiosks if it has changed. */
  announce(report: KioskReport): void {
    if (!this.update(this.deps.self, report)) return;
    for (const kiosk of this.deps.linkedKiosks()) this.send(kiosk, report);
  }

  onConnected(kiosk: KioskId): void {
    const report = this.get(this.deps.self);
    if (report !== null) this.send(kiosk, report);
  }

  /** Handles a `report` message. Returns false for any other message. */
  onMessage(from: KioskId, message: Message): boolean {
    if (message.t !== 'report') return false;
    const { printer } = message.report;
    this.update(from, { ...message.report, printer: printer && { label: printer.label, state: printer.exactState ?? printer.state } });
    return true;
  }

  private send(to: KioskId, { printer, ...report }: KioskReport): void {
    const isNewState = printer !== null && !LEGACY_PRINTER_STATES.includes(printer.state);
    this.deps.send(to, {
      t: 'report',
      report: { ...report, printer: isNewState ? { ...printer, state: 'stopped', exactState: printer.state } : printer },
    });
  }

  private update(kiosk: KioskId, report: KioskReport): boolean {
    if (isDeepStrictEqual(this.get(kiosk), report)) return false;
    this.reports.set(kiosk, report);
    this.deps.onChange();
    return true;
  }
}
