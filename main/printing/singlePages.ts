import type { RecoverySheet } from '../../shared/api/backups';
import { CATALOGUES } from '../../shared/i18n';
import type { Language } from '../../shared/i18n/languages';
import { BOLD, FRAMED, frame, gap, paragraph, rule, type Slip, WIDTH } from './slip';
import { drawQrCode } from './svg';

/** Lays out the sheet with the site's fingerprint and the code that decrypts its backups. */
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
      ...[texts.purpose, texts.keep, texts.thermalPaperWarning].flatMap((advice) => [paragraph(advice), gap(12)]),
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

/** Breaks a code into two lines after its middle dash, so that it can be printed in large type. */
function splitCode(code: string): readonly string[] {
  const groups = code.split(/(?<=-)/);
  const middle = Math.ceil(groups.length / 2);
  return [groups.slice(0, middle).join(''), groups.slice(middle).join('')];
}
