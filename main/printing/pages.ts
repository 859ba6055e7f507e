import type { TicketDocument } from '../../shared/api/ipc';
import type { SaleView } from '../../shared/api/service';
import { chooseSheet, type PageSize, type Paper, ROLL_WIDTHS_MM, SHEET_SIZES, type Sheet } from '../../shared/domain/paper';
import type { Language } from '../../shared/i18n/languages';
import { receiptSvgs } from './receipt';
import type { PrintJob } from './records';
import type { Printout } from './spooler';
import { line } from './svg';
import { TICKET_HEIGHT_MM, TICKET_WIDTH_MM, type TicketSite, ticketSvg } from './ticket';

/**
 * Turns SVG pages into a printable document, such as a PDF. Each SVG has the width and height in `size`. On a roll, each page is one piece
 * of paper, and both lengths are whole millimetres. The implementations are in `main/window/print`.
 */
export type DocumentPrinter = (pages: readonly string[], size: PageSize) => Promise<Uint8Array>;

/** Returns the signed code of a ticket. */
export type TicketEncoder = (ticket: { readonly event: string; readonly number: number; readonly sale: string }) => string;

export interface PageDeps {
  readonly site: TicketSite;
  readonly encodeTicket: TicketEncoder;
  readonly language: Language;
}

const TICKETS_PER_ROW = 2;
const TICKETS_PER_SHEET = 4;
const CUT_MARK_MM = 6;

/**
 * Returns previews of a sale's remaining tickets, each marked as an original or a copy as its next print would be.
 * @param hasOtherOwner whether only another kiosk may print the originals, so that this kiosk prints copies
 */
export function renderTicketPreviews(sale: SaleView, deps: PageDeps, hasOtherOwner = false): readonly TicketDocument[] {
  return sale.items.flatMap((item) =>
    item.tickets.flatMap((number, ticketIndex) => {
      if (sale.status === 'live' && item.states[ticketIndex] === 'void') return [];
      const code = deps.encodeTicket({ event: item.event, number, sale: sale.sale });
      const claimCount = item.printed[ticketIndex] ?? 0;
      const lacksOriginal = hasOtherOwner && claimCount === 0;
      const copy = lacksOriginal ? 1 : claimCount;
      return {
        event: item.event,
        number,
        code,
        copy,
        lacksOriginal,
        onPaper: item.confirmed[ticketIndex] ?? false,
        svg: ticketSvg({ ...deps, sale, item, number, code, copy }),
      };
    }),
  );
}

/** Renders a job as a document. Its errors have a message for the clerk. */
export function renderJob(job: PrintJob, sale: SaleView, deps: PageDeps, printDocument: DocumentPrinter): Promise<Printout> {
  const svgs =
    job.kind === 'receipt'
      ? receiptSvgs(sale, deps.site, deps.language, requireCopyNumber(job))
      : job.tickets.map((ticket) => drawTicket(ticket, sale, deps));
  return printOnPaper(svgs, job.paper, chooseSheet(deps.site), printDocument);
}

/** Makes a printable document from ticket-sized SVGs. A roll holds one of them per page, and a sheet holds four. */
export async function printOnPaper(svgs: readonly string[], paper: Paper, sheet: Sheet, printDocument: DocumentPrinter): Promise<Printout> {
  if (paper === 'sheet') return { document: await printDocument(layOutSheets(svgs, sheet), SHEET_SIZES[sheet]), size: SHEET_SIZES[sheet] };
  const widthMm = ROLL_WIDTHS_MM[paper];
  const size = { widthMm, heightMm: Math.ceil((widthMm * TICKET_HEIGHT_MM) / TICKET_WIDTH_MM) };
  const pages = svgs.map((svg) => svg.replace(/ width="\d+mm" height="\d+mm"/, ` width="${widthMm}mm" height="${size.heightMm}mm"`));
  return { document: await printDocument(pages, size), size };
}

function requireCopyNumber({ sale, copy }: PrintJob): number {
  if (copy === null) throw new Error(`the receipt of sale ${sale} was not claimed`);
  return copy;
}

function drawTicket({ event, number, copy }: PrintJob['tickets'][number], sale: SaleView, deps: PageDeps): string {
  const item = sale.items.find((candidate) => candidate.event === event && candidate.tickets.includes(number));
  if (item === undefined || copy === null) throw new Error(`ticket ${number} of ${event} was not claimed from sale ${sale.sale}`);
  return ticketSvg({ ...deps, sale, item, number, copy, code: deps.encodeTicket({ event, number, sale: sale.sale }) });
}

export function layOutSheets(svgs: readonly string[], sheet: Sheet): readonly string[] {
  const { widthMm, heightMm } = SHEET_SIZES[sheet];
  const left = (widthMm - TICKETS_PER_ROW * TICKET_WIDTH_MM) / 2;
  const top = (heightMm - (TICKETS_PER_SHEET / TICKETS_PER_ROW) * TICKET_HEIGHT_MM) / 2;
  const cutMarks: string[] = [];
  for (let column = 0; column <= TICKETS_PER_ROW; column += 1) {
    const x = left + column * TICKET_WIDTH_MM;
    for (const y of [top - CUT_MARK_MM, heightMm - top]) cutMarks.push(line(x, y, x, y + CUT_MARK_MM, 'stroke="#000" stroke-width="0.2"'));
  }
  for (let row = 0; row <= TICKETS_PER_SHEET / TICKETS_PER_ROW; row += 1) {
    const y = top + row * TICKET_HEIGHT_MM;
    for (const x of [left - CUT_MARK_MM, widthMm - left]) cutMarks.push(line(x, y, x + CUT_MARK_MM, y, 'stroke="#000" stroke-width="0.2"'));
  }
  const pages: string[] = [];
  for (let start = 0; start < svgs.length; start += TICKETS_PER_SHEET) {
    const positionedSvgs = svgs.slice(start, start + TICKETS_PER_SHEET).map((svg, index) => {
      const x = left + (index % TICKETS_PER_ROW) * TICKET_WIDTH_MM;
      const y = top + Math.floor(index / TICKETS_PER_ROW) * TICKET_HEIGHT_MM;
      return `<svg x="${x}" y="${y}" width="${TICKET_WIDTH_MM}" height="${TICKET_HEIGHT_MM}">${svg.replace(/ width="\d+mm" height="\d+mm"/, '')}</svg>`;
    });
    pages.push(
      `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${widthMm} ${heightMm}" width="${widthMm}mm" height="${heightMm}mm">${cutMarks.join('')}${positionedSvgs.join('')}</svg>`,
    );
  }
  return pages;
}
