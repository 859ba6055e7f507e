import { escapeXml } from '../../lib/xml';
import { box, INK_COLOR, LINE_HEIGHT, line, measureText, PAPER_COLOR, type TextStyle, text, wrapText } from './svg';

/**
 * The layout of a ticket, receipt or report: a single column of blocks, with no fixed length. The same layout is used for all printers.
 * Lengths are measured in dots, 8 to the millimetre. A slip is scaled to two thirds for a 58 mm roll, and to five sixths for an 80 mm
 * receipt printer (see `toBitmapSize`).
 */
export interface Slip {
  /** A description of the slip for screen readers. */
  readonly label: string;
  /** The blocks at the top. They are repeated if a long slip is divided to fit a sheet. */
  readonly header: readonly Block[];
  readonly body: readonly Block[];
}

export interface Block {
  readonly height: number;
  /** Returns the block as SVG elements, with its upper edge at `top`. */
  readonly draw: (top: number) => string;
}

export const SLIP_WIDTH = 576;
/** Heights and line widths are multiples of this, so that they are still whole dots when scaled to two thirds for a 58 mm roll. */
const GRID_DOTS = 3;
/** A slip's length is rounded up to a multiple of this, which is 3 mm on an 80 mm roll and 2 mm on a 58 mm roll. */
const LENGTH_STEP = 24;
export const MARGIN = 12;
export const CONTENT_WIDTH = SLIP_WIDTH - 2 * MARGIN;
/** The smallest font size. On a 58 mm roll it is 18 dots, about the size of a receipt printer's own small font. */
export const MIN_FONT_SIZE = 27;
const FRAME_WIDTH = 9;
export const BOLD = { weight: 700 } as const;

interface ParagraphStyle extends TextStyle {
  readonly size?: number;
  /** The font shrinks, down to `MIN_FONT_SIZE`, until the text is no taller than this. Any excess is truncated. */
  readonly maxHeight?: number;
  /** The left edge of the text's column. */
  readonly left?: number;
  readonly width?: number;
}

/** Returns a block of text, wrapped into as many lines as it needs. */
export function paragraph(content: string, style: ParagraphStyle = {}): Block {
  const { size = MIN_FONT_SIZE, maxHeight = Number.POSITIVE_INFINITY, left = MARGIN, width = CONTENT_WIDTH, anchor } = style;
  const wrapped = wrapText(content, width, maxHeight, size, MIN_FONT_SIZE);
  const x = left + (anchor === 'end' ? width : anchor === 'middle' ? width / 2 : 0);
  const leading = roundUp(wrapped.size * LINE_HEIGHT, GRID_DOTS);
  const baseline = roundUp(wrapped.size * 0.85, GRID_DOTS);
  return {
    height: wrapped.lines.length * leading + 2 * GRID_DOTS,
    draw: (top) => wrapped.lines.map((words, index) => text(x, top + baseline + index * leading, wrapped.size, words, style)).join(''),
  };
}

/**
 * Returns a row with a label on the left and a right-aligned value. The label wraps in the space beside the value. If that space is too
 * narrow, the value goes on its own line.
 */
export function row(label: string, value: string, style: ParagraphStyle = {}): Block {
  const longestWord = Math.max(...label.split(' ').map(measureText));
  const fittingSize = Math.floor(CONTENT_WIDTH / (longestWord + measureText(value) + 1));
  if (fittingSize < MIN_FONT_SIZE) return stack([paragraph(label, style), paragraph(value, { ...style, anchor: 'end' })]);
  const size = Math.min(style.size ?? MIN_FONT_SIZE, fittingSize);
  return sideBySide(
    paragraph(label, { ...style, size, width: CONTENT_WIDTH - (measureText(value) + 0.5) * size }),
    paragraph(value, { ...style, size, anchor: 'end' }),
  );
}

export function gap(height: number): Block {
  return { height, draw: () => '' };
}

export function rule(kind: 'thick' | 'thin' | 'dashed'): Block {
  const thickness = kind === 'thick' ? 2 * GRID_DOTS : GRID_DOTS;
  const attributes = `stroke="${INK_COLOR}" stroke-width="${thickness}"${kind === 'dashed' ? ' stroke-dasharray="12 6"' : ''}`;
  return {
    height: 15 + thickness,
    draw: (top) => line(MARGIN, top + 3 + thickness / 2, SLIP_WIDTH - MARGIN, top + 3 + thickness / 2, attributes),
  };
}

/** Draws a frame around blocks, `inset` dots from the edges of the printable area. */
export function frame(blocks: readonly Block[], inset: number): Block {
  const content = stack([gap(2 * FRAME_WIDTH), ...blocks, gap(FRAME_WIDTH)]);
  const left = inset + FRAME_WIDTH / 2;
  const attributes = `fill="none" stroke="${INK_COLOR}" stroke-width="${FRAME_WIDTH}"`;
  return {
    height: content.height + 12,
    draw: (top) => box(left, top + FRAME_WIDTH / 2, SLIP_WIDTH - 2 * left, content.height - FRAME_WIDTH, attributes) + content.draw(top),
  };
}

/** The style of text inside a frame. */
export const FRAMED_TEXT = { anchor: 'middle', left: 36, width: SLIP_WIDTH - 72 } as const;

/** Returns a framed word, such as COPY or VOID, in type large enough to read from across a counter. */
export function stamp(word: string): Block {
  return frame([paragraph(word.toUpperCase(), { ...FRAMED_TEXT, ...BOLD, size: 66, maxHeight: 72 })], MARGIN);
}

/** Stacks blocks vertically. `paginateSlip` never splits a stack. */
export function stack(blocks: readonly Block[]): Block {
  return {
    height: blocks.reduce((sum, { height }) => sum + height, 0),
    draw: (top) => {
      let bottom = top;
      return blocks
        .map(({ height, draw }) => {
          bottom += height;
          return draw(bottom - height);
        })
        .join('');
    },
  };
}

/** Places blocks side by side, with their tops aligned. The caller must make sure that they don't overlap. */
export function sideBySide(...blocks: readonly Block[]): Block {
  return { height: Math.max(...blocks.map(({ height }) => height)), draw: (top) => blocks.map(({ draw }) => draw(top)).join('') };
}

/** Returns the length of paper that a slip needs. This is never less than the width, because some drivers rotate landscape pages. */
export function measureSlip({ header, body }: Slip): number {
  return Math.max(SLIP_WIDTH, roundUp(MARGIN + stack([...header, ...body]).height, LENGTH_STEP));
}

/**
 * Divides a slip into pieces that are no longer than `maxLength`.
 * @param formatPage formats the page number at the bottom of each piece. It is called only if the slip is divided
 */
export function paginateSlip(slip: Slip, maxLength: number, formatPage: (page: number, count: number) => string): readonly Slip[] {
  if (measureSlip(slip) <= maxLength) return [slip];
  const numberPage = (page: number, count: number) => paragraph(formatPage(page, count), { anchor: 'end' });
  const bodies: Block[][] = [[]];
  for (const block of slip.body) {
    const body = bodies.at(-1)!;
    if (body.length > 0 && measureSlip({ ...slip, body: [...body, block, numberPage(1, 1)] }) > maxLength) bodies.push([block]);
    else body.push(block);
  }
  return bodies.map((body, index) => ({ ...slip, body: [...body, numberPage(index + 1, bodies.length)] }));
}

/**
 * Draws a slip as an `svg` element.
 * @param placement the attributes that give the element its size and position
 */
export function drawSlip(slip: Slip, placement = '', length = measureSlip(slip)): string {
  const content = box(0, 0, SLIP_WIDTH, length, `fill="${PAPER_COLOR}"`) + stack([...slip.header, ...slip.body]).draw(MARGIN);
  return `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${SLIP_WIDTH} ${length}" ${placement} role="img" aria-label="${escapeXml(slip.label)}">${content}</svg>`;
}

function roundUp(length: number, step: number): number {
  return Math.ceil(length / step) * step;
}
