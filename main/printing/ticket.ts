import type { SaleView } from '../../shared/api/service';
import { CATALOGUES } from '../../shared/i18n';
import type { Language } from '../../shared/i18n/languages';
import { formatDate, formatPrice, formatTime, type PrintTexts } from './format';
import { box, drawQrCode, escapeXml, fitText, INK, line, measureText, PAPER, type TextStyle, text, wrapText } from './svg';

export const TICKET_WIDTH_MM = 80;
export const TICKET_HEIGHT_MM = 127;
export const WIDTH = TICKET_WIDTH_MM * 10;
export const HEIGHT = TICKET_HEIGHT_MM * 10;
export const MARGIN = 50;
export const CONTENT_WIDTH = WIDTH - 2 * MARGIN;
/** The vertical position of the tear line. The customer keeps the part above it. */
const TEAR_Y = 700;
const QR_SIZE = 400;
const STAMP_WIDTH = 740;
const STAMP_SPACING = 12;

export interface TicketSite {
  readonly uid: string;
  readonly id: string;
  readonly place: string;
  readonly currency: string;
  readonly timeZone: string;
}

export interface TicketRenderOptions {
  readonly sale: SaleView;
  readonly item: SaleView['items'][number];
  readonly number: number;
  readonly code: string;
  /** 0 for the original, n for COPY n. */
  readonly copy: number;
  readonly site: TicketSite;
  readonly language: Language;
}

/** Draws an 80 x 127 mm ticket: the event, date and price above the tear line, and the QR code and numbers for the gate below it. */
export function ticketSvg(drawing: TicketRenderOptions): string {
  const texts = CATALOGUES[drawing.language].paper;
  const { item, number } = drawing;
  const label = escapeXml(`${texts.ticket} ${number}, ${item.eventName}`);
  const parts = [drawHeader(drawing, texts), drawDetails(drawing, texts), drawTearLine(), drawStub(drawing, texts)];
  return drawPage(drawing.sale, texts, ` role="img" aria-label="${label}"`, parts);
}

/**
 * Draws the SVG fragments in `parts` on a ticket-sized page. The page is stamped VOID if the sale was voided or cancelled. `attributes` is
 * appended to the `svg` tag.
 */
export function drawPage({ status }: SaleView, texts: PrintTexts, attributes: string, parts: readonly string[]): string {
  const content = [box(0, 0, WIDTH, HEIGHT, `fill="${PAPER}"`), ...parts, status === 'live' ? '' : drawVoidStamp(texts)];
  return `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${WIDTH} ${HEIGHT}" width="${TICKET_WIDTH_MM}mm" height="${TICKET_HEIGHT_MM}mm"${attributes}>${content.join('')}</svg>`;
}

/** Draws the black header with the event's name, large enough to be read across a counter. */
function drawHeader({ sale, item, copy, site }: TicketRenderOptions, texts: PrintTexts): string {
  const place = (site.place || site.id).toUpperCase();
  const isLive = sale.status === 'live';
  const mark = (isLive ? (copy === 0 ? texts.admit : texts.copy(copy)) : texts.void).toUpperCase();
  const isHighlighted = !isLive || copy > 0;
  const markWidth = isHighlighted ? measureText(mark) * 30 + mark.length * 3 + 40 : measureText(mark) * 25 + mark.length * 3;
  const pill = isHighlighted
    ? box(WIDTH - MARGIN - markWidth, 46, markWidth, 56, `rx="28" fill="${PAPER}"`) +
      text(WIDTH - MARGIN - markWidth / 2, 85, 30, mark, { anchor: 'middle', weight: 800, spacing: 3 })
    : text(WIDTH - MARGIN, 85, 25, mark, { anchor: 'end', weight: 600, spacing: 3, fill: PAPER });
  const placeWidth = CONTENT_WIDTH - markWidth - 20;
  const title = wrapText(item.eventName, CONTENT_WIDTH, 270, 84, 36);
  // The title is centred vertically in the space below the first line.
  const firstBaseline = 130 + (250 - title.lines.length * title.leading) / 2 + title.size * 0.85;
  const lines = title.lines.map((content, index) =>
    text(MARGIN, firstBaseline + index * title.leading, title.size, content, { weight: 800, fill: PAPER }),
  );
  return [
    box(0, 0, WIDTH, 400, `fill="${INK}"`),
    drawFittedText(MARGIN, 85, place, placeWidth, 25, 18, { weight: 600, spacing: 3, fill: PAPER }),
    pill,
    ...lines,
  ].join('');
}

function drawDetails({ item, site }: TicketRenderOptions, texts: PrintTexts): string {
  const date = item.starts === null ? texts.open : formatDate(item.starts, site.timeZone, texts);
  const time = item.starts === null ? '' : formatTime(item.starts, site.timeZone, texts);
  const price = formatPrice(item.price, site.currency, texts);
  const rightColumnX = 530;
  const field = (x: number, y: number, name: string, value: string, width: number, weight: number) =>
    text(x, y, 22, name.toUpperCase(), { weight: 500, spacing: 3 }) + drawFittedText(x, y + 56, value, width, 46, 22, { weight });
  return [
    field(MARGIN, 456, texts.date, date, rightColumnX - MARGIN - 20, 700),
    time === '' ? '' : field(rightColumnX, 456, texts.time, time, WIDTH - MARGIN - rightColumnX, 700),
    line(MARGIN, 545, WIDTH - MARGIN, 545, `stroke="${INK}" stroke-width="2"`),
    field(MARGIN, 590, texts.category, item.categoryName, rightColumnX - MARGIN - 20, 700),
    field(rightColumnX, 590, texts.price, price, WIDTH - MARGIN - rightColumnX, 800),
  ].join('');
}

function drawTearLine(): string {
  const notch = (x: number) => `<circle cx="${x}" cy="${TEAR_Y}" r="26" fill="${PAPER}" stroke="${INK}" stroke-width="3"/>`;
  return (
    line(MARGIN, TEAR_Y, WIDTH - MARGIN, TEAR_Y, `stroke="${INK}" stroke-width="5" stroke-dasharray="1 17" stroke-linecap="round"`) +
    notch(0) +
    notch(WIDTH)
  );
}

function drawStub({ sale, item, number, code, copy }: TicketRenderOptions, texts: PrintTexts): string {
  const left = MARGIN + QR_SIZE + 34;
  const width = WIDTH - MARGIN - left;
  const top = 752;
  const numberSize = fitText(String(number), width, 150, 40).size;
  const smallField = (y: number, name: string, value: string) =>
    text(left, y, 20, name.toUpperCase(), { weight: 500, spacing: 2 }) +
    drawFittedText(left, y + 38, value, width, 34, 20, { weight: 700 });
  const mark = sale.status !== 'live' ? texts.void : copy > 0 ? texts.copy(copy) : null;
  const suffix = ` · ${number}${mark === null ? '' : ` · ${mark.toUpperCase()}`}`;
  const event = fitText(item.event, CONTENT_WIDTH - measureText(suffix) * 21, 21, 21).content;
  return [
    drawQrCode(code, MARGIN - 18, top - 18, QR_SIZE + 36),
    text(left, top + 22, 20, texts.ticket.toUpperCase(), { weight: 500, spacing: 2 }),
    text(left, top + 36 + numberSize * 0.78, numberSize, String(number), { weight: 800 }),
    smallField(top + 200, texts.sale, sale.sale),
    smallField(top + 280, texts.kiosk, String(sale.kiosk)),
    smallField(top + 360, texts.clerk, sale.clerk),
    line(MARGIN, 1182, WIDTH - MARGIN, 1182, `stroke="${INK}" stroke-width="2"`),
    text(MARGIN, 1222, 21, `${event}${suffix}`, { weight: 600 }),
    text(MARGIN, 1250, 18, texts.valid, { weight: 400 }),
  ].join('');
}

/** Draws VOID across the whole page, so that nobody mistakes it for a valid ticket. */
function drawVoidStamp(texts: PrintTexts): string {
  const { size, content } = fitText(texts.void.toUpperCase(), STAMP_WIDTH, 170, 80, STAMP_SPACING);
  return `<g transform="rotate(-32 ${WIDTH / 2} ${HEIGHT / 2})">${box(-40, HEIGHT / 2 - 130, WIDTH + 80, 200, `fill="${PAPER}" stroke="${INK}" stroke-width="10"`)}${text(WIDTH / 2, HEIGHT / 2 - 30 + size * 0.36, size, content, { anchor: 'middle', weight: 800, spacing: STAMP_SPACING })}</g>`;
}

/** Draws a text on one line, shrinking or truncating it to fit the width. */
export function drawFittedText(
  x: number,
  y: number,
  content: string,
  width: number,
  size: number,
  minSize: number,
  style: TextStyle,
): string {
  const fitted = fitText(content, width, size, minSize, style.spacing);
  return text(x, y, fitted.size, fitted.content, style);
}
