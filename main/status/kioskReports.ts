import { isDeepStrictEqual } from 'node:util';
import type { KioskReport } from '../../shared/api/kioskReport';
import type { KioskId } from '../../shared/ballot';
import type { Message } from '../log/messages';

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
    for (const kiosk of this.deps.linkedKiosks()) this.deps.send(kiosk, { t: 'report', report });
  }

  onConnected(kiosk: KioskId): void {
    const report = this.get(this.deps.self);
    if (report !== null) this.deps.send(kiosk, { t: 'report', report });
  }

  /** Handles a `report` message. Returns false for any other message. */
  onMessage(from: KioskId, message: Message): boolean {
    if (message.t !== 'report') return false;
    this.update(from, message.report);
    return true;
  }

  private update(kiosk: KioskId, report: KioskReport): boolean {
    if (isDeepStrictEqual(this.get(kiosk), report)) return false;
    this.reports.set(kiosk, report);
    this.deps.onChange();
    return true;
  }
}
