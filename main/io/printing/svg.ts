import { encode } from 'uqr';
import { escapeXml } from '../../lib/xml';

/** Pages use only black and white, because thermal printers have no grey. Lengths are in printer dots; see `Slip`. */
export const INK_COLOR = '#000000';
export const PAPER_COLOR = '#ffffff';
/**
 * The widths of the characters from space to ~, in hundredths of the font size. Text is laid out without a browser to measure it, so the
 * table assumes DejaVu Sans Bold, the widest font that may be used.
 */
const GLYPH_WIDTHS = [
  35, 46, 53, 84, 70, 101, 88, 31, 46, 46, 53, 84, 38, 42, 38, 37, 70, 70, 70, 70, 70, 70, 70, 70, 70, 70, 40, 40, 84, 84, 84, 58, 100, 78,
  77, 74, 84, 69, 69, 83, 84, 38, 38, 78, 64, 100, 84, 86, 74, 86, 78, 73, 69, 82, 78, 111, 78, 73, 73, 46, 37, 46, 84, 50, 50, 68, 72, 60,
  72, 68, 44, 72, 72, 35, 35, 67, 35, 105, 72, 69, 72, 72, 50, 60, 48, 72, 66, 93, 65, 66, 59, 72, 37, 72, 84,
];
const FIRST_CODE_POINT = ' '.codePointAt(0)!;
const FALLBACK_WIDTH = 1.05;
/** The height of a line, as a multiple of the font size. */
export const LINE_HEIGHT = 1.08;
/** The size of a QR code's module. A receipt printer gets exactly 5 dots on an 80 mm roll and 4 on a 58 mm roll, so all are equal. */
const QR_MODULE_DOTS = 6;
/** The white border that scanners need around a QR code, in modules (ISO 18004). */
const QUIET_ZONE = 4;
/**
 * The font list is kept short, because Chromium repeats the system lookup of a missing font for every font size. Where Arial is missing,
 * the system substitutes Liberation Sans.
 */
const FONT = "Arial,'DejaVu Sans',sans-serif";

export interface TextStyle {
  readonly anchor?: 'start' | 'middle' | 'end';
  readonly weight?: number;
}

export function text(x: number, y: number, size: number, content: string, { anchor = 'start', weight = 400 }: TextStyle = {}): string {
  return `<text x="${x}" y="${y}" font-family="${FONT}" font-size="${size}" font-weight="${weight}" text-anchor="${anchor}" fill="${INK_COLOR}">${escapeXml(content)}</text>`;
}

export function box(x: number, y: number, width: number, height: number, attributes: string): string {
  return `<rect x="${x}" y="${y}" width="${width}" height="${height}" ${attributes}/>`;
}

export function line(x1: number, y1: number, x2: number, y2: number, attributes: string): string {
  return `<line x1="${x1}" y1="${y1}" x2="${x2}" y2="${y2}" ${attributes}/>`;
}

/** Encodes a QR code. Returns its width, which includes the quiet zone, and a function that draws it as a single path. */
export function createQrCode(code: string): { readonly sideLength: number; readonly draw: (x: number, y: number) => string } {
  const { data, size } = encode(code, { ecc: 'M', border: QUIET_ZONE });
  // Each run of dark modules in a row is one rectangle.
  const runs = data.flatMap((modules, row) =>
    [...modules.map(Number).join('').matchAll(/1+/g)].map(({ 0: run, index }) => `M${index} ${row}h${run.length}v1H${index}z`),
  );
  // The code is moved onto the grid of its modules, so that their edges fall between dots at every scale.
  const snap = (position: number) => position - (position % QR_MODULE_DOTS);
  return {
    sideLength: size * QR_MODULE_DOTS,
    draw: (x, y) =>
      `<path transform="translate(${snap(x)} ${snap(y)}) scale(${QR_MODULE_DOTS})" d="${runs.join('')}" fill="${INK_COLOR}" shape-rendering="crispEdges"/>`,
  };
}

/** Returns an upper bound on the width of a string, in ems (multiples of the font size). */
export function measureText(content: string): number {
  return [...content].reduce((sum, letter) => sum + measureLetter(letter), 0);
}

function measureLetter(letter: string): number {
  // Measure an accented letter by its base letter, because the accent adds no width.
  const hundredths = GLYPH_WIDTHS[letter.normalize('NFKD').codePointAt(0)! - FIRST_CODE_POINT];
  return hundredths === undefined ? FALLBACK_WIDTH : hundredths / 100;
}

/**
 * Breaks text into lines that fit `width` by `height` dots. The font shrinks down to `minSize` if necessary, and any text that still does
 * not fit is truncated.
 */
export function wrapText(
  content: string,
  width: number,
  height: number,
  size: number,
  minSize: number,
): { readonly size: number; readonly lines: readonly string[] } {
  const words = content.split(/[ \t\n]+/).filter((word) => word !== '');
  for (let fontSize = size; fontSize > minSize; fontSize -= 2) {
    const lines = breakLines(words, width / fontSize);
    if (words.every((word) => measureText(word) * fontSize <= width) && lines.length * fontSize * LINE_HEIGHT <= height)
      return { size: fontSize, lines };
  }
  const lines = breakLines(words, width / minSize);
  const maxLines = Math.floor(height / (minSize * LINE_HEIGHT));
  const visibleLines = lines.slice(0, maxLines);
  if (lines.length > maxLines) visibleLines[maxLines - 1] = truncate(lines.slice(maxLines - 1).join(' '), width, minSize);
  return { size: minSize, lines: visibleLines };
}

function truncate(content: string, width: number, size: number): string {
  const measure = (candidate: string) => measureText(candidate) * size;
  if (measure(content) <= width) return content;
  const letters = [...content];
  while (letters.length > 0 && measure(`${letters.join('')}…`) > width) letters.pop();
  return `${letters.join('').trimEnd()}…`;
}

/** Breaks words into lines no wider than `width`, which is given in ems. A word that is wider than a line is split. */
function breakLines(words: readonly string[], width: number): string[] {
  const lines: string[] = [''];
  for (const word of words) {
    const lastLine = lines.at(-1)!;
    if (lastLine === '' || measureText(`${lastLine} ${word}`) > width) {
      if (lastLine !== '') lines.push('');
      for (const letter of word) {
        const currentLine = lines.at(-1)!;
        if (measureText(currentLine + letter) > width) lines.push(letter);
        else lines[lines.length - 1] = currentLine + letter;
      }
    } else lines[lines.length - 1] = `${lastLine} ${word}`;
  }
  return lines;
}
