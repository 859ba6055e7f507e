import type { RecoverySheet } from '../../shared/api/recoverySheet';
import type { Paper, Sheet } from '../../shared/domain/paper';
import { CATALOGUES } from '../../shared/i18n';
import type { Language } from '../../shared/i18n/languages';
import { appError } from '../../shared/i18n/messages';
import { type DocumentPrinter, printOnPaper } from './pages';
import type { Spooler } from './spooler';
import { box, drawQrCode, fitText, INK, line, text, wrapText } from './svg';
import { TICKET_HEIGHT_MM, TICKET_WIDTH_MM } from './ticket';

/**
 * This module draws the pages that are not tickets: the recovery sheet and the test page. They have the size of a ticket, so that any
 * printer takes them.
 */

const WIDTH = TICKET_WIDTH_MM * 10;
const HEIGHT = TICKET_HEIGHT_MM * 10;
const MARGIN = 50;
const TEXT_WIDTH = WIDTH - 2 * MARGIN;

export function drawRecoverySheet({ site, fingerprint, backupCode, date }: RecoverySheet, language: Language): string {
  const texts = CATALOGUES[language].recoverySheet;
  const field = (y: number, label: string, value: string) => text(MARGIN, y, 26, label) + drawLine(y + 55, 44, value);
  return drawPage([
    drawLine(115, 56, texts.title),
    line(MARGIN, 145, WIDTH - MARGIN, 145),
    field(200, texts.site, site),
    field(320, texts.date, date),
    field(440, texts.fingerprint, fingerprint),
    field(560, texts.backupCode, backupCode),
    line(MARGIN, 655, WIDTH - MARGIN, 655),
    drawParagraph(710, texts.purpose),
    drawParagraph(980, texts.keep),
  ]);
}

/**
 * Draws a test page that can't be mistaken for a ticket. It has a frame that shows whether the printer cuts off the margins, and a QR code
 * for testing a scanner.
 */
export function drawTestPage(language: Language): string {
  return drawPage([
    box(30, 30, WIDTH - 60, HEIGHT - 60, `fill="none" stroke="${INK}" stroke-width="6"`),
    text(WIDTH / 2, 220, 100, 'TEST', { anchor: 'middle', weight: 700 }),
    drawQrCode('quorum-kiosk test', 200, 350, 400),
    drawParagraph(900, CATALOGUES[language].assistant.testPage),
  ]);
}

export interface PageTarget {
  readonly printer: string;
  readonly paper: Paper;
  readonly sheet: Sheet;
}

/**
 * Sends one page straight to a printer, without the print queue, which would keep the page on disk.
 * @param document renders the page in the spooler's format
 * @throws AppError if the printer does not take it
 */
export async function printPage(
  page: string,
  { printer, paper, sheet }: PageTarget,
  { spooler, document }: { readonly spooler: Spooler; readonly document: DocumentPrinter },
): Promise<void> {
  const name = `quorum-kiosk-page-${process.pid}-${Date.now()}`;
  const result = await spooler.submit({ name, printer, ...(await printOnPaper([page], paper, sheet, document)) });
  if (result.kind !== 'taken') throw appError('page_not_taken', printer, result.kind === 'refused' ? result.detail : '');
}

function drawPage(parts: readonly string[]): string {
  return `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${WIDTH} ${HEIGHT}" width="${TICKET_WIDTH_MM}mm" height="${TICKET_HEIGHT_MM}mm">${parts.join('')}</svg>`;
}

function drawLine(y: number, maxSize: number, value: string): string {
  const { size, content } = fitText(value, TEXT_WIDTH, maxSize, 20);
  return text(MARGIN, y, size, content, { weight: 700 });
}

function drawParagraph(y: number, paragraph: string): string {
  const { size, leading, lines } = wrapText(paragraph, TEXT_WIDTH, 240, 30, 20);
  return lines.map((content, index) => text(MARGIN, y + index * leading, size, content)).join('');
}
