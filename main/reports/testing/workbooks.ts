import readXlsxFile from 'read-excel-file/node';
import type { ReportQuery } from '../../../shared/api/reports';
import type { KioskView } from '../../../shared/api/service';
import type { SiteFormat } from '../../../shared/i18n/formatters';
import type { Language } from '../../../shared/i18n/languages';
import type { AppliedEntry } from '../../core/formats/appliedEntry';
import { batch, bootstrapSite, buy, event } from '../../core/tickets/fixtures';
import { toLogEntryView } from '../../io/history/logEntryView';
import { type SheetPart, writeXlsx } from '../exports/workbook/xlsx';
import { Reports, type ReportsDeps } from '../reports';

/** Texts that a spreadsheet, the file format or the library would take for something else. */
export const TYPED_TEXTS = [
  ...['007', 'Mar 4', '4. März', '=1+1', '+1', '-5', '@SUM(A1)', '1e5', '50%', '$5', '5 €', '(5)', '1:30', '7 pm', '6-12', '1,5', '.5'],
  ...['TRUE', 'wahr', '2027-03-04', 'constructor', '__proto__', '_x0041_', '<b>&amp;"', 'Gate 1', 'Çelik 🎟'],
];

export const CONNECTED_VIEW = {
  site: { id: 'ucsb', place: 'Harder Stadium' },
  kiosk: { id: 1 },
  connection: 'selling',
  kiosks: [],
  events: [],
  leftovers: [],
} as unknown as KioskView;

export const OFFICE_TIME = Date.UTC(2027, 2, 5, 2, 30);

/** A shift at `OFFICE_TIME` with 12.00 in cash, 24.00 by card, a check of 36.00, an invoice of 48.00, and a pay-in for each typed text. */
export function createOfficeReports(site: SiteFormat): Reports {
  const shop = bootstrapSite(event('match', 100), event('gala', 100));
  const entries: AppliedEntry[] = [];
  const payments = [{ kind: 'cash' }, { kind: 'card' }, { kind: 'check', reference: '0042' }, { kind: 'invoice', reference: 'Music' }];
  for (const fields of [
    { op: 'shift', action: { kind: 'open', float: 10_000 } },
    ...payments.map((payment, index) => ({ ...buy(`sale${index}`, `${index + 1} ${index < 2 ? 'match' : 'gala'}`), payment, shift: 1 })),
    ...TYPED_TEXTS.map((reason) => ({ op: 'shift', action: { kind: 'in', shift: 1, cents: 123_450, reason } })),
  ]) {
    const slot = shop.applied + 1;
    const value = {
      ...batch({ requestId: `r${slot}`, kiosk: 1, clerk: 'ann', issued: 0, ...fields, at: OFFICE_TIME } as never),
      at: OFFICE_TIME,
    };
    const results = shop.apply(slot, value);
    if (!results[0]!.ok) throw new Error(JSON.stringify(results));
    entries.push({ slot, ballot: { round: 1, node: 1 }, value, results } as AppliedEntry);
  }
  return new Reports({
    site: 'ucsb',
    shop: () => shop,
    now: () => OFFICE_TIME,
    history: { range: async (from: number, to: number) => entries.filter(({ slot }) => slot >= from && slot <= to).map(toLogEntryView) },
    venueSettings: () => site,
    kioskName: (kiosk: number) => `Gate ${kiosk}`,
  } as unknown as ReportsDeps);
}

export async function writeWorkbook(reports: Reports, query: ReportQuery, language: Language, view = CONNECTED_VIEW): Promise<Buffer> {
  const parts: SheetPart[] = [];
  for await (const part of reports.listSheets(query, language, view)) parts.push(part);
  return Buffer.from(await writeXlsx(parts));
}

/** Returns the rows of each sheet, by its name and in the file's order. */
export async function readWorkbook(bytes: Buffer): Promise<Record<string, unknown[][]>> {
  return Object.fromEntries((await readXlsxFile(bytes)).map(({ sheet, data }) => [sheet, data]));
}
