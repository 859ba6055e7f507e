import type { PrintLanguage } from '../../shared/api/printing';
import type { SaleStatus } from '../../shared/api/service';
import type { PaymentKind } from '../../shared/domain/money';

export const SALE_COLUMNS = [
  ...(['sale', 'time', 'kiosk', 'clerk', 'shift', 'status', 'payment', 'event', 'eventName', 'category', 'tickets', 'numbers'] as const),
  ...(['price', 'amount', 'requestId', 'undoneAt', 'undoneBy', 'allowedBy', 'reason'] as const),
] as const;

export const REPORT_COLUMNS = [
  ...(['by', 'of', 'name', 'sales', 'tickets', 'amount'] as const),
  ...(['backSales', 'backTickets', 'backAmount'] as const),
] as const;

export const SHIFT_COLUMNS = [
  ...(['shift', 'z', 'kiosk', 'clerk', 'opened', 'closed', 'float', 'cashSales', 'cardSales', 'freeTickets'] as const),
  ...(['cashBack', 'cardBack', 'rounding', 'cashIn', 'cashOut', 'expected', 'counted', 'difference'] as const),
  ...(['cashGivenUp', 'cardGivenUp', 'cashReported', 'cardReported'] as const),
] as const;

export type CsvColumn = (typeof SALE_COLUMNS | typeof REPORT_COLUMNS | typeof SHIFT_COLUMNS)[number];
/** What a row of a report counts. */
export type ReportPart = 'total' | 'event' | 'category' | 'hour' | 'kiosk' | 'clerk' | 'payment';

/** The texts of a CSV file, and how its language writes numbers. */
export interface CsvTexts {
  readonly decimalComma: boolean;
  readonly columns: Readonly<Record<CsvColumn, string>>;
  readonly deps: Readonly<Record<ReportPart, string>>;
  readonly statuses: Readonly<Record<SaleStatus, string>>;
  readonly payments: Readonly<Record<PaymentKind, string>>;
}

export const CSV_TEXTS: Readonly<Record<PrintLanguage, CsvTexts>> = {
  en: {
    decimalComma: false,
    columns: {
      sale: 'sale',
      time: 'time',
      kiosk: 'kiosk',
      clerk: 'clerk',
      shift: 'shift',
      status: 'status',
      payment: 'payment',
      event: 'event',
      eventName: 'event name',
      category: 'category',
      tickets: 'tickets',
      numbers: 'numbers',
      price: 'price',
      amount: 'amount',
      requestId: 'request id',
      undoneAt: 'undone at',
      undoneBy: 'undone by',
      allowedBy: 'approved by',
      reason: 'reason',
      by: 'by',
      of: 'of',
      name: 'name',
      sales: 'sales',
      backSales: 'sales refunded',
      backTickets: 'tickets refunded',
      backAmount: 'amount refunded',
      z: 'z report',
      opened: 'opened',
      closed: 'closed',
      float: 'float',
      cashSales: 'cash sales',
      cardSales: 'card sales',
      freeTickets: 'free tickets',
      cashBack: 'cash refunded',
      cardBack: 'card refunded',
      rounding: 'rounding',
      cashIn: 'cash in',
      cashOut: 'cash out',
      expected: 'expected',
      counted: 'counted',
      difference: 'difference',
      cashGivenUp: 'cash cancelled since',
      cardGivenUp: 'card cancelled since',
      cashReported: 'cash reported since',
      cardReported: 'card reported since',
    },
    deps: {
      total: 'total',
      event: 'event',
      category: 'category',
      hour: 'hour',
      kiosk: 'kiosk',
      clerk: 'clerk',
      payment: 'payment',
    },
    statuses: { live: 'live', cancelled: 'cancelled', void: 'refunded' },
    payments: { cash: 'cash', card: 'card', free: 'free', split: 'cash and card' },
  },
  de: {
    decimalComma: true,
    columns: {
      sale: 'Verkauf',
      time: 'Zeit',
      kiosk: 'Kiosk',
      clerk: 'Mitarbeiter',
      shift: 'Schicht',
      status: 'Status',
      payment: 'Zahlungsart',
      event: 'Veranstaltung',
      eventName: 'Name der Veranstaltung',
      category: 'Kategorie',
      tickets: 'Tickets',
      numbers: 'Nummern',
      price: 'Preis',
      amount: 'Betrag',
      requestId: 'Anfragekennung',
      undoneAt: 'storniert am',
      undoneBy: 'storniert von',
      allowedBy: 'genehmigt von',
      reason: 'Grund',
      by: 'nach',
      of: 'Kennung',
      name: 'Name',
      sales: 'Verkäufe',
      backSales: 'Verkäufe erstattet',
      backTickets: 'Tickets erstattet',
      backAmount: 'Betrag erstattet',
      z: 'Z-Bericht',
      opened: 'geöffnet',
      closed: 'geschlossen',
      float: 'Anfangsbestand',
      cashSales: 'Barverkäufe',
      cardSales: 'mit Karte verkauft',
      freeTickets: 'Gratistickets',
      cashBack: 'bar erstattet',
      cardBack: 'auf Karte erstattet',
      rounding: 'Rundung',
      cashIn: 'Einlagen',
      cashOut: 'Entnahmen',
      expected: 'Sollbestand',
      counted: 'Istbestand',
      difference: 'Differenz',
      cashGivenUp: 'bar, seither abgebrochen',
      cardGivenUp: 'Karte, seither abgebrochen',
      cashReported: 'bar, seither gemeldet',
      cardReported: 'Karte, seither gemeldet',
    },
    deps: {
      total: 'Summe',
      event: 'Veranstaltung',
      category: 'Kategorie',
      hour: 'Stunde',
      kiosk: 'Kiosk',
      clerk: 'Mitarbeiter',
      payment: 'Zahlungsart',
    },
    statuses: { live: 'verkauft', cancelled: 'abgebrochen', void: 'erstattet' },
    payments: { cash: 'bar', card: 'Karte', free: 'gratis', split: 'bar und Karte' },
  },
};
