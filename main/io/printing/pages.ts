import type { TicketPreview } from '../../../shared/api/ipc';
import type { PrintJob } from '../../../shared/api/printing';
import type { SaleView } from '../../../shared/api/service';
import { isUsedUp } from '../../../shared/api/unprinted';
import {
  chooseSheetSize,
  DOTS_PER_MM,
  type PageSize,
  type Paper,
  ROLL_WIDTHS_MM,
  type RollPaper,
  SHEET_SIZES,
  type SheetFormat,
} from '../../../shared/domain/sales/paper';
import { CATALOGUES } from '../../../shared/i18n';
import type { Language } from '../../../shared/i18n/languages';
import { mapAll } from '../../lib/visitAll';
import type { PrintContext } from './format';
import { layOutReceipt } from './receipt';
import { drawSlip, measureSlip, paginateSlip, SLIP_WIDTH, type Slip } from './slip';
import type { Printout } from './spooler';
import { box, INK_COLOR } from './svg';
import { layOutTicket } from './ticket';

/**
 * Turns SVG pages into a printable document, such as a PDF. Each SVG has the width and height in `size`. On a roll, the paper is cut after
 * each page, and the width and height are whole millimetres. The implementations are in `main/app/window/print`.
 */
export type DocumentRenderer = (pages: readonly string[], size: PageSize) => Promise<Uint8Array>;

export interface PageDeps extends PrintContext {
  /** Returns the signed code of a ticket. */
  readonly encodeTicket: (ticket: { readonly event: string; readonly number: number; readonly sale: string }) => string;
}

export interface PageFormat {
  readonly paper: Paper;
  /** The size of a sheet. It is ignored if `paper` is a roll. */
  readonly sheet: SheetFormat;
  readonly language: Language;
}

const COLUMNS = 2;
/** The top and bottom margin of a sheet. Half an inch is enough even for inkjet printers, which need the widest margins. */
const SHEET_MARGIN_MM = 12.7;
/** The space between a slip and the cutting line around it on a sheet. */
const PADDING_MM = 4;

/**
 * Returns previews of a sale's unrefunded tickets. Each is as it would be if it were printed now, either an original or a copy.
 * @param hasOtherOwner true if only another kiosk may print the originals. This kiosk can then print only copies
 */
export function listTicketPreviews(sale: SaleView, deps: PageDeps, hasOtherOwner = false): Promise<readonly TicketPreview[]> {
  const tickets = sale.items
    .flatMap((item) => item.tickets.map((number, ticketIndex) => ({ item, number, ticketIndex })))
    .filter(({ item, ticketIndex }) => sale.status !== 'live' || item.states[ticketIndex] !== 'void');
  return mapAll(tickets, ({ item, number, ticketIndex }) => {
    const code = deps.encodeTicket({ event: item.event, number, sale: sale.sale });
    const claimCount = item.printed[ticketIndex] ?? 0;
    const isOriginalAtOtherKiosk = hasOtherOwner && claimCount === 0;
    const copy = isOriginalAtOtherKiosk ? 1 : claimCount;
    return {
      event: item.event,
      number,
      code,
      copy,
      isOriginalAtOtherKiosk,
      isPrinted: item.confirmed[ticketIndex] ?? false,
      ...(isUsedUp(item, ticketIndex) && { isUsedUp: true as const }),
    };
  });
}

/** Draws a preview as an SVG image of 80 x 127 mm. Returns null if the sale has no such ticket. */
export function drawTicketPreview(
  sale: SaleView,
  { event, number, code, copy }: Pick<TicketPreview, 'event' | 'number' | 'code' | 'copy'>,
  context: PrintContext,
): string | null {
  const item = sale.items.find((other) => other.event === event && other.tickets.includes(number));
  return item === undefined ? null : drawSlip(layOutTicket({ sale, item, number, code, copyNumber: copy }, context));
}

/**
 * Renders a job as a document. On failure, it rejects with a message for the clerk.
 * @param subject the sale to print or, for a shift report, the slip that is already laid out
 */
export async function renderJob(
  job: PrintJob,
  subject: SaleView | Slip,
  deps: PageDeps,
  render: DocumentRenderer,
  sheet = chooseSheetSize(deps.site),
): Promise<Printout> {
  const slips =
    'body' in subject
      ? [subject]
      : job.kind === 'receipt'
        ? [layOutReceipt(subject, requireCopyNumber(job), deps)]
        : await mapAll(job.tickets, (ticket) => layOutClaimedTicket(ticket, subject, deps));
  return renderSlips(slips, { paper: job.paper, sheet, language: deps.language }, render);
}

/** Makes a printable document. On a roll, each slip is one page. A sheet holds four tickets, or a long slip in two columns. */
export async function renderSlips(slips: readonly Slip[], format: PageFormat, render: DocumentRenderer): Promise<Printout> {
  if (format.paper !== 'sheet') return renderOnRoll(slips, format.paper, render);
  const size = SHEET_SIZES[format.sheet];
  return { document: await render(drawSheets(slips, size, format.language), size), size };
}

/** Makes a document with one page per slip. All pages are as long as the longest slip. */
export async function renderOnRoll(slips: readonly Slip[], roll: RollPaper, render: DocumentRenderer): Promise<Printout> {
  const length = Math.max(...slips.map(measureSlip));
  const size = { widthMm: ROLL_WIDTHS_MM[roll], heightMm: (length * ROLL_WIDTHS_MM[roll]) / SLIP_WIDTH };
  const pages = slips.map((slip) => drawSlip(slip, `width="${size.widthMm}mm" height="${size.heightMm}mm"`, length));
  return { document: await render(pages, size), size };
}

function requireCopyNumber({ sale, copy }: PrintJob): number {
  if (copy === null) throw new Error(`the receipt of sale ${sale} was not claimed`);
  return copy;
}

function layOutClaimedTicket({ event, number, copy }: PrintJob['tickets'][number], sale: SaleView, deps: PageDeps): Slip {
  const item = sale.items.find((candidate) => candidate.event === event && candidate.tickets.includes(number));
  if (item === undefined || copy === null) throw new Error(`ticket ${number} of ${event} was not claimed from sale ${sale.sale}`);
  return layOutTicket({ sale, item, number, copyNumber: copy, code: deps.encodeTicket({ event, number, sale: sale.sale }) }, deps);
}

/** Draws slips in cells that can be cut out. A ticket that is too long for its cell is scaled down. Lengths are in millimetres. */
function drawSheets(slips: readonly Slip[], size: PageSize, language: Language): readonly string[] {
  const rows = slips.length > 1 ? 2 : 1;
  const maxHeight = (size.heightMm - 2 * SHEET_MARGIN_MM) / rows - 2 * PADDING_MM;
  const pieces = rows > 1 ? slips : paginateSlip(slips[0]!, maxHeight * DOTS_PER_MM, CATALOGUES[language].paper.page);
  const length = Math.max(...pieces.map(measureSlip));
  const [width, height] = [SLIP_WIDTH / DOTS_PER_MM, Math.min(maxHeight, length / DOTS_PER_MM)];
  const [cellWidth, cellHeight] = [width + 2 * PADDING_MM, height + 2 * PADDING_MM];
  const drawCell = (piece: Slip, index: number) => {
    const x = (size.widthMm - COLUMNS * cellWidth) / 2 + (index % COLUMNS) * cellWidth;
    const y = SHEET_MARGIN_MM + Math.floor(index / COLUMNS) * cellHeight;
    const outline = box(x, y, cellWidth, cellHeight, `fill="none" stroke="${INK_COLOR}" stroke-width="0.2"`);
    return outline + drawSlip(piece, `x="${x + PADDING_MM}" y="${y + PADDING_MM}" width="${width}" height="${height}"`, length);
  };
  const pages: string[] = [];
  for (let start = 0; start < pieces.length; start += rows * COLUMNS) {
    const cells = pieces.slice(start, start + rows * COLUMNS).map(drawCell);
    pages.push(
      `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${size.widthMm} ${size.heightMm}" width="${size.widthMm}mm" height="${size.heightMm}mm">${cells.join('')}</svg>`,
    );
  }
  return pages;
}
