import type { SaleView } from '../../shared/api/service';
import { CATALOGUES } from '../../shared/i18n';
import type { Language } from '../../shared/i18n/languages';
import { formatTicketRanges } from '../../shared/i18n/ticketText';
import { formatAmount, formatDate, formatTime, type PrintTexts } from './format';
import { box, fitText, INK, line, measureText, PAPER, text } from './svg';
import { CONTENT_WIDTH, drawFittedText, drawPage, HEIGHT, MARGIN, type TicketSite, WIDTH } from './ticket';

const GAP = 20;
const ITEM_HEIGHT = 122;
const ITEMS_PER_PAGE = 5;

/** Draws the receipt of a sale on ticket-sized pages. `copy` is 0 for the original, and n for COPY n. */
export function receiptSvgs(sale: SaleView, site: TicketSite, language: Language, copy: number): readonly string[] {
  const texts = CATALOGUES[language].paper;
  const pageCount = Math.max(1, Math.ceil(sale.items.length / ITEMS_PER_PAGE));
  return Array.from({ length: pageCount }, (_, page) => {
    const items = sale.items.slice(page * ITEMS_PER_PAGE, (page + 1) * ITEMS_PER_PAGE);
    return drawPage(sale, texts, '', [
      drawHeader(sale, site, texts, copy),
      ...items.map((item, index) => drawItem(item, 400 + index * ITEM_HEIGHT, site, texts)),
      page === pageCount - 1 ? drawTotals(sale, 400 + items.length * ITEM_HEIGHT, site, texts) : '',
      text(MARGIN, HEIGHT - 44, 20, texts.noTaxInvoice, { weight: 400 }),
      pageCount === 1 ? '' : text(WIDTH - MARGIN, HEIGHT - 44, 20, texts.page(page + 1, pageCount), { anchor: 'end', weight: 500 }),
    ]);
  });
}

function drawHeader(sale: SaleView, site: TicketSite, texts: PrintTexts, copy: number): string {
  const place = site.place || site.id;
  const mark = texts.copy(copy).toUpperCase();
  const markWidth = measureText(mark) * 30 + mark.length * 2 + 40;
  const right = WIDTH - MARGIN;
  return [
    drawFittedText(MARGIN, 110, place, CONTENT_WIDTH, 52, 26, { weight: 800 }),
    text(MARGIN, 176, 34, texts.receipt.toUpperCase(), { weight: 600, spacing: 5 }),
    text(WIDTH - MARGIN, 176, 34, `${texts.sale} ${sale.sale}`, { anchor: 'end', weight: 700 }),
    line(MARGIN, 205, WIDTH - MARGIN, 205, `stroke="${INK}" stroke-width="5"`),
    text(MARGIN, 256, 27, `${formatDate(sale.at, site.timeZone, texts)}, ${formatTime(sale.at, site.timeZone, texts)}`),
    // The COPY mark is white on black, so that it can be seen across the counter.
    copy === 0
      ? ''
      : box(right - markWidth, 217, markWidth, 50, `rx="25" fill="${INK}"`) +
        text(right - markWidth / 2, 253, 30, mark, { anchor: 'middle', weight: 800, spacing: 2, fill: PAPER }),
    drawFittedText(MARGIN, 298, `${texts.kiosk} ${sale.kiosk} · ${texts.clerk}: ${sale.clerk}`, CONTENT_WIDTH, 27, 20, {}),
    line(MARGIN, 328, WIDTH - MARGIN, 328, `stroke="${INK}" stroke-width="2"`),
  ].join('');
}

function drawItem(item: SaleView['items'][number], y: number, site: TicketSite, texts: PrintTexts): string {
  const ticketCount = item.tickets.length;
  const lineTotal = formatAmount(ticketCount * item.price, site.currency, texts);
  const price = ` · ${formatAmount(item.price, site.currency, texts)}`;
  const category = fitText(item.categoryName, CONTENT_WIDTH - measureText(price) * 23, 23, 23).content;
  return [
    drawFittedText(MARGIN, y, `${ticketCount} × ${item.eventName}`, CONTENT_WIDTH - measureText(lineTotal) * 30 - GAP, 30, 20, {
      weight: 700,
    }),
    text(WIDTH - MARGIN, y, 30, lineTotal, { anchor: 'end', weight: 700 }),
    text(MARGIN, y + 35, 23, `${category}${price}`, { weight: 400 }),
    drawFittedText(MARGIN, y + 66, texts.tickets(formatTicketRanges(item.tickets), ticketCount), CONTENT_WIDTH, 23, 16, { weight: 400 }),
  ].join('');
}

function drawTotals(sale: SaleView, top: number, site: TicketSite, texts: PrintTexts): string {
  const parts = [
    line(MARGIN, top - 28, WIDTH - MARGIN, top - 28, `stroke="${INK}" stroke-width="5"`),
    text(MARGIN, top + 36, 46, texts.total, { weight: 800 }),
    text(WIDTH - MARGIN, top + 36, 46, formatAmount(sale.total, site.currency, texts), { anchor: 'end', weight: 800 }),
  ];
  const { kind, given, change, rounding } = sale.payment;
  const row = (y: number, name: string, cents: number) =>
    text(MARGIN, y, 30, name) + text(WIDTH - MARGIN, y, 30, formatAmount(cents, site.currency, texts), { anchor: 'end' });
  const rows: [string, number][] = [
    ...(rounding === 0 ? [] : [[texts.rounding, rounding] satisfies [string, number]]),
    [texts.paid[kind === 'split' ? 'cash' : kind], given],
    ...(kind === 'split' ? [[texts.paid.card, sale.total - given] satisfies [string, number]] : []),
    ...(kind === 'cash' ? [[texts.change, change] satisfies [string, number]] : []),
  ];
  parts.push(
    ...(kind === 'free'
      ? [text(MARGIN, top + 92, 30, texts.paid.free)]
      : rows.map(([name, cents], index) => row(top + 92 + index * 42, name, cents))),
  );
  return parts.join('');
}
