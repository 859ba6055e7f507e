import { isDeepStrictEqual } from 'node:util';
import type { KioskReport } from '../../../shared/api/kioskReport';
import type { KioskId } from '../../../shared/ballot';
import type { IncidentReport } from '../../../shared/domain/site/incidents';
import type { Message } from '../../core/formats/messages';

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

  /**
   * Returns the latest report from `kiosk` without its incidents, even if the link to it is down. Returns null if no report has arrived
   * since startup.
   */
  get(kiosk: KioskId): KioskReport | null {
    const report = this.reports.get(kiosk);
    if (report === undefined) return null;
    const { incidents: _, ...rest } = report;
    return rest;
  }

  /** Returns the incidents that these kiosks last reported, except this kiosk's own. */
  listIncidents(kiosks: readonly KioskId[]): ReadonlyMap<KioskId, IncidentReport> {
    return new Map(
      kiosks.flatMap((kiosk) => {
        const incidents = this.reports.get(kiosk)?.incidents;
        return kiosk === this.deps.self || incidents === undefined ? [] : [[kiosk, incidents] as const];
      }),
    );
  }

  /** Records this kiosk's report, and sends it to all linked kiosks if it has changed. */
  announce(report: KioskReport): void {
    if (!this.update(this.deps.self, report)) return;
    for (const kiosk of this.deps.linkedKiosks()) this.deps.send(kiosk, { t: 'report', report });
  }

  onConnected(kiosk: KioskId): void {
    const report = this.reports.get(this.deps.self);
    if (report !== undefined) this.deps.send(kiosk, { t: 'report', report });
  }

  /** Handles a `report` message. Returns false for any other message. */
  onMessage(from: KioskId, message: Message): boolean {
    if (message.t !== 'report') return false;
    this.update(from, message.report);
    return true;
  }

  private update(kiosk: KioskId, report: KioskReport): boolean {
    if (isDeepStrictEqual(this.reports.get(kiosk), report)) return false;
    this.reports.set(kiosk, report);
    this.deps.onChange();
    return true;
  }
}
