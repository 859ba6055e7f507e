import { writeFile } from 'node:fs/promises';
import { expect, type Page } from '@playwright/test';
import { TEST_CODE } from '../../main/io/printing/singlePages';
import { drawPiece, findRoll, type Piece, type ReceiptPrinter, readCodes } from '../../main/io/printing/testing/receiptPrinter';
import { Keyring } from '../../main/io/site/keyring';
import { verifyCode } from '../../main/io/site/ticketCode';
import { BITMAP_WIDTH_MAX } from '../../shared/domain/sales/paper';
import { listPinnedEnrolments, type SiteFile } from '../../shared/domain/site/site';
import { goToScreen } from './clerk';
import { tap, tapButtons, typeByTouch } from './touch';

export interface PaperTicket {
  readonly code: string;
  readonly sale: string;
  readonly event: string;
  readonly number: number;
  readonly isCopy: boolean;
}

/** Adds and tests a receipt printer using only touch input. It is then the selected printer. */
export async function addReceiptPrinter(page: Page, printer: ReceiptPrinter): Promise<void> {
  await goToScreen(page, 'Printing', tap);
  await tapButtons(page, 'Add a receipt printer');
  const dialog = page.getByRole('dialog');
  await typeByTouch(dialog.getByLabel('IP address or host name'), `127.0.0.1:${printer.port}`);
  if (findRoll(printer.model) === 'roll58') await tap(dialog.getByText('58 mm'));
  await tapButtons(dialog, 'Save and test');
  await expect(dialog).toContainText('This printer confirms every ticket');
  expect(printer.pieces.map(readCodes)).toEqual([[TEST_CODE]]);
  await tapButtons(dialog, 'Done');
  await expect(page.getByTestId('printer').filter({ hasText: 'Receipt printer' })).toHaveAttribute('data-selected', 'true');
}

/** Returns the tickets among some pieces of paper: those with a QR code that the site has signed. */
export function readTickets(pieces: readonly Piece[], site: SiteFile): PaperTicket[] {
  const keyring = new Keyring(site.uid, listPinnedEnrolments(site));
  return pieces.flatMap((piece) =>
    readCodes(piece).flatMap((code) => {
      const result = verifyCode(code, keyring);
      return result.ok ? [{ ...result.ticket, code, isCopy: hasStamp(piece) }] : [];
    }),
  );
}

/** Looks for the frame around "COPY". Nothing else on a ticket has lines that run down both margins for a tenth of its width. */
function hasStamp({ rows }: Piece): boolean {
  const paperWidth = rows[0]!.length * 8;
  const width = Math.min(paperWidth, BITMAP_WIDTH_MAX);
  const margin = (paperWidth - width) / 2 + Math.round(width * 0.028);
  const isBlack = (row: Buffer, x: number) => (row[x >> 3]! & (0x80 >> (x & 7))) !== 0;
  const marks = rows.map((row) => (isBlack(row, margin) && isBlack(row, paperWidth - 1 - margin) ? '|' : ' '));
  return marks.join('').includes('|'.repeat(width / 10));
}

/** Saves each piece of paper as a picture. `pathFor` is passed its file name. */
export async function savePaper({ pieces }: ReceiptPrinter, pathFor: (name: string) => string): Promise<void> {
  for (const [index, piece] of pieces.entries()) await writeFile(pathFor(`${String(index + 1).padStart(3, '0')}.png`), drawPiece(piece));
}
