import type { SaleView } from '../../../shared/api/service';
import { findPackageName } from '../../../shared/domain/events/packages';
import { findReplacements, isReplacementPrint } from '../../../shared/domain/sales/sales';
import { CATALOGUES } from '../../../shared/i18n';
import { formatId } from '../../../shared/i18n/ticketText';
import { formatDate, formatKiosk, formatPrice, formatTime, type PrintContext } from './format';
import { BOLD, gap, MARGIN, paragraph, row, rule, SLIP_WIDTH, type Slip, sideBySide, stack, stamp } from './slip';
import { createQrCode, measureText } from './svg';

const MIN_NUMBER_SIZE = 39;

export interface TicketContent {
  readonly sale: SaleView;
  readonly item: SaleView['items'][number];
  readonly number: number;
  readonly code: string;
  /** The copy number: 0 is the original, and n is marked "COPY n". */
  readonly copyNumber: number;
}

/** Lays out a ticket: the event, date, price and a comp's name for the guest, and below them the QR code and the numbers for the gate. */
export function layOutTicket({ sale, item, number, code, copyNumber }: TicketContent, context: PrintContext): Slip {
  const { site } = context;
  const texts = CATALOGUES[context.language].paper;
  const invalidMark = item.cancelled ? texts.cancelled : sale.status === 'live' ? null : texts.void;
  const ticket = { event: item.event, number, copy: copyNumber };
  const replacementCount = findReplacements(sale, ticket).length;
  const marks = [
    ...(replacementCount > 0 ? [texts.replacement(replacementCount)] : []),
    ...(copyNumber > 0 && !isReplacementPrint(sale, ticket) ? [texts.copy(copyNumber)] : []),
  ];
  const mark = invalidMark ?? (marks.join(' · ') || null);
  const details = { ...BOLD, size: 33, maxHeight: 72 };
  const packageName = findPackageName(sale, item);
  const qrCode = createQrCode(code);
  const width = SLIP_WIDTH - MARGIN - qrCode.sideLength;
  // The clerk at the gate types these numbers if the QR code can't be scanned.
  const field = (label: string, value: string, size: number) => [
    paragraph(label.toUpperCase(), { width }),
    paragraph(value, { ...BOLD, width, size }),
  ];
  // A long event id makes the QR code larger, which may leave no room for the sale id beside it.
  const isSaleBeside = measureText(formatId(sale.sale)) * MIN_NUMBER_SIZE <= width;
  return {
    label: `${texts.ticket} ${number}, ${item.eventName}`,
    header: [
      row(site.place || site.id, invalidMark === null ? texts.admit.toUpperCase() : '', { ...BOLD, maxHeight: 90 }),
      rule('thick'),
      ...(mark === null ? [] : [stamp(mark)]),
    ],
    body: [
      paragraph(item.eventName, { ...BOLD, size: 54, maxHeight: 150 }),
      gap(6),
      item.starts === null || item.postponed
        ? paragraph(item.postponed ? texts.postponed : texts.open, details)
        : row(formatDate(item.starts, context), item.allDay ? texts.timeTba : formatTime(item.starts, context), details),
      row(item.categoryName, formatPrice(item.price, context), details),
      ...(item.isComp && sale.comp ? [paragraph(sale.comp.guest, details)] : []),
      ...(packageName === undefined ? [] : [paragraph(packageName, { maxHeight: 60 })]),
      ...(item.checkId ? [paragraph(texts.showId)] : []),
      gap(6),
      rule('dashed'),
      sideBySide(
        stack([
          gap(21),
          ...field(texts.ticket, String(number), 96),
          gap(12),
          ...(isSaleBeside ? field(texts.sale, formatId(sale.sale), 60) : []),
        ]),
        {
          height: qrCode.sideLength,
          draw: (top) => qrCode.draw(SLIP_WIDTH - qrCode.sideLength, top),
        },
      ),
      ...(isSaleBeside ? [] : [row(texts.sale.toUpperCase(), formatId(sale.sale), { ...BOLD, size: 48 })]),
      // A ticket is passed on and dropped, so it does not name the clerk. The sale's id tells the office who that was.
      paragraph(formatKiosk(sale.kiosk, context), { maxHeight: 60 }),
      // The line may state terms, so it is never cut short.
      ...(site.ticketLine ? [rule('thin'), paragraph(site.ticketLine)] : []),
    ],
  };
}
