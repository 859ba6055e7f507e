import type { EmergencySheet } from '../../../shared/api/backups';
import { CATALOGUES } from '../../../shared/i18n';
import type { Language } from '../../../shared/i18n/languages';
import { BOLD, FRAMED_TEXT, frame, gap, paragraph, rule, SLIP_WIDTH, type Slip } from './slip';
import { createQrCode } from './svg';

/** Lays out the sheet with the site's fingerprint, the code that decrypts its backups, and the code that sets a manager's PIN. */
export function layOutEmergencySheet({ site, fingerprint, backupCode, resetCode, date }: EmergencySheet, language: Language): Slip {
  const texts = CATALOGUES[language].emergencySheet;
  const field = (label: string, ...lines: readonly string[]) => [
    paragraph(label),
    ...lines.map((line) => paragraph(line, { ...BOLD, size: 42 })),
    gap(12),
  ];
  return {
    label: texts.title,
    header: [paragraph(texts.title, { ...BOLD, size: 54 }), rule('thick')],
    body: [
      ...field(texts.site, site),
      ...field(texts.date, date),
      ...field(texts.fingerprint, ...splitCode(fingerprint)),
      ...field(texts.backupCode, ...splitCode(backupCode)),
      ...(resetCode === null ? [] : field(texts.resetCode, ...splitCode(resetCode))),
      rule('thin'),
      ...[texts.purpose, resetCode === null ? texts.withoutResetCode : texts.resetPurpose, texts.keep, texts.thermalPaperWarning].flatMap(
        (advice) => [paragraph(advice), gap(12)],
      ),
    ],
  };
}

/** The text in the test page's QR code. It is about as long as a ticket's, so the code is as hard to print and to scan. */
export const TEST_CODE = 'TEST'.repeat(40);

/**
 * Lays out a test page that can't be mistaken for a ticket, but fails wherever a ticket would. Its frame shows whether the printer cuts off
 * a margin, and its QR code is at the right edge, like a ticket's.
 */
export function layOutTestPage(language: Language): Slip {
  const { sideLength, draw } = createQrCode(TEST_CODE);
  const content = [
    paragraph('TEST', { ...FRAMED_TEXT, ...BOLD, size: 120 }),
    paragraph(CATALOGUES[language].assistant.testPage, { ...FRAMED_TEXT, size: 33 }),
    gap(12),
  ];
  const code = { height: sideLength, draw: (top: number) => draw(SLIP_WIDTH - sideLength, top) };
  return { label: 'TEST', header: [], body: [frame(content, 0), code] };
}

/** Splits a code into two lines at its middle dash, so that it can be printed in large type. */
function splitCode(code: string): readonly string[] {
  const groups = code.split(/(?<=-)/);
  const middle = Math.ceil(groups.length / 2);
  return [groups.slice(0, middle).join(''), groups.slice(middle).join('')];
}
