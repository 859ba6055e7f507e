import type { RecoverySheet } from '../../shared/api/backups';
import { isPrinterUsable } from '../../shared/api/printing';
import { isReceiptPrinter } from '../../shared/api/receiptPrinter';
import { CATALOGUES } from '../../shared/i18n';
import type { Language } from '../../shared/i18n/languages';
import { appError } from '../../shared/i18n/messages';
import { type DocumentRenderer, type PageFormat, renderSlips } from './pages';
import { BOLD, FRAMED, frame, gap, paragraph, rule, type Slip, WIDTH } from './slip';
import type { Spooler } from './spooler';
import { drawQrCode } from './svg';

export function layOutRecoverySheet({ site, fingerprint, backupCode, date }: RecoverySheet, language: Language): Slip {
  const texts = CATALOGUES[language].recoverySheet;
  const field = (label: string, ...lines: readonly string[]) => [
    paragraph(label),
    ...lines.map((line) => paragraph(line, { ...BOLD, size: 42 })),
    gap(12),
  ];
  return {
    label: texts.title,
    head: [paragraph(texts.title, { ...BOLD, size: 54 }), rule('thick')],
    body: [
      ...field(texts.site, site),
      ...field(texts.date, date),
      ...field(texts.fingerprint, ...splitCode(fingerprint)),
      ...field(texts.backupCode, ...splitCode(backupCode)),
      rule('thin'),
      ...[texts.purpose, texts.keep, texts.fades].flatMap((advice) => [paragraph(advice), gap(12)]),
    ],
  };
}

/**
 * Lays out a test page that can't be mistaken for a ticket. It has a frame that shows whether the printer cuts off the margins, and a QR
 * code for testing a scanner.
 */
export function layOutTestPage(language: Language): Slip {
  const { side, draw } = drawQrCode('quorum-kiosk test');
  const content = [
    gap(24),
    paragraph('TEST', { ...FRAMED, ...BOLD, size: 120 }),
    { height: side, draw: (top: number) => draw((WIDTH - side) / 2, top) },
    gap(24),
    paragraph(CATALOGUES[language].assistant.testPage, { ...FRAMED, size: 33 }),
    gap(36),
  ];
  return { label: 'TEST', head: [], body: [frame(content, 0)] };
}

export interface PageTarget extends PageFormat {
  readonly printer: string;
}

/**
 * Sends one page straight to a printer, without the print queue, which would keep the page on disk.
 * @param document renders the page in the spooler's format
 * @throws AppError if the printer does not take it
 */
export async function printPage(
  page: Slip,
  { printer, ...format }: PageTarget,
  { spooler, document }: { readonly spooler: Spooler; readonly document: DocumentRenderer },
): Promise<void> {
  // A receipt printer would hold the page until its fault is cleared, with no way to cancel it.
  const view = isReceiptPrinter(printer) ? (await spooler.printers())?.find(({ name }) => name === printer) : undefined;
  if (view !== undefined && !isPrinterUsable(view.state)) throw appError('printer_not_ready', view.label);
  const name = `quorum-kiosk-page-${process.pid}-${Date.now()}`;
  const result = await spooler.submit({ name, printer, ...(await renderSlips([page], format, document)) });
  if (result.kind !== 'accepted') throw appError('page_not_taken', printer, result.kind === 'refused' ? result.detail : '');
}

/** Breaks a code into two lines after its middle dash, so that it can be printed in large type. */
function splitCode(code: string): readonly string[] {
  const groups = code.split(/(?<=-)/);
  const middle = Math.ceil(groups.length / 2);
  return [groups.slice(0, middle).join(''), groups.slice(middle).join('')];
}
