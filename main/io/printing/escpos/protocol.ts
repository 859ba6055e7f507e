/** The ESC/POS commands other than images, and the printer's responses. Both follow Epson's command reference. */

import { BITMAP_WIDTH_MAX } from '../../../../shared/domain/sales/paper';

/** A page is sent in bands of at most this many rows, because many printers can't take a taller image. */
const BAND_ROWS = 200;
/** The first band of a page is short, so that it is encoded quickly and the printer starts at once. */
const FIRST_BAND_ROWS = 40;
/** The encoder pads a band to a multiple of this many rows. */
const ROW_STEP = 8;
/** A POS-5890K prints garbage after an image whose height is a multiple of this. */
const HARMFUL_ROWS = 48;

/** Divides a page of `height` rows into bands that every printer takes. `end` is the first row after a band. */
export function splitIntoBands(height: number): readonly { readonly start: number; readonly end: number }[] {
  const bands = [];
  for (let start = 0, end = 0; start < height; start = end) {
    const rows = Math.min(start === 0 ? FIRST_BAND_ROWS : BAND_ROWS, Math.ceil((height - start) / ROW_STEP) * ROW_STEP);
    end = Math.min(height, start + (rows % HARMFUL_ROWS === 0 ? rows - ROW_STEP : rows));
    bands.push({ start, end });
  }
  return bands;
}

const toBytes = (...bytes: number[]) => Uint8Array.from(bytes);

/** Zero bytes, which complete an image if an earlier connection left one unfinished. Otherwise the printer ignores them. */
export const PADDING = new Uint8Array((BAND_ROWS * BITMAP_WIDTH_MAX) / 8);
/** ESC @ resets the printer's settings. GS a then makes it report every change of its state, even while it is not reading its input. */
export const INITIALIZE = toBytes(0x1b, 0x40, 0x1d, 0x61, 0x0e);
/** ESC a centres the images that follow, whatever the printer's width. */
export const CENTRE = toBytes(0x1b, 0x61, 1);
export const LINE_FEED = toBytes(0x0a);
/** ESC d feeds the paper past the tear-off edge, for printers that have no cutter. */
export const FEED_TO_EDGE = toBytes(0x1b, 0x64, 3);
/** GS V feeds the paper about 2 mm past the cutter, so that the last line has a margin, and then cuts the paper. */
export const CUT = toBytes(0x1d, 0x56, 66, 20);
/** DLE EOT 2 asks for the printer's state. It is answered immediately, so the response does not show that earlier data has been printed. */
export const QUERY_STATE = toBytes(0x10, 0x04, 2);
/** GS r 1 asks for the paper status. It is answered only after all earlier data has been printed. */
export const QUERY_PAPER = toBytes(0x1d, 0x72, 1);
/** ESC p opens the drawer once the data before it has been printed. */
export const DRAWER_PULSE = toBytes(0x1b, 0x70, 0, 25, 250);
/** DLE DC4 1 opens the drawer immediately, even without paper. Some printers don't support it, and many ignore it after an error. */
export const REAL_TIME_DRAWER_PULSE = toBytes(0x10, 0x14, 1, 0, 1);

/**
 * Returns the command GS ( H, which makes the printer echo `id` after printing all earlier data. `id` is four printable ASCII characters.
 */
export function encodeIdQuery(id: string): Uint8Array {
  return toBytes(0x1d, 0x28, 0x48, 6, 0, 48, 48, ...Buffer.from(id, 'ascii'));
}

export type Fault = 'cover_open' | 'out_of_paper' | 'faulty';

/** `isPaperLow` is the near-end sensor. The response to a poll does not have it. */
export type PrinterResponse =
  | { readonly kind: 'state'; readonly fault: Fault | null; readonly isAutomatic: false }
  | { readonly kind: 'state'; readonly fault: Fault | null; readonly isAutomatic: true; readonly isPaperLow: boolean }
  | { readonly kind: 'paper'; readonly hasPaper: boolean; readonly isPaperLow: boolean }
  | { readonly kind: 'id'; readonly id: string };

const XON_XOFF = [0x11, 0x13];
const BLOCK_HEADER = 0x37;
const BLOCK_BYTES_MAX = 80;

/** Splits the bytes from a printer into responses. Fixed bits in a response's first byte identify its kind. */
export class ResponseReader {
  private bytes: number[] = [];

  /** Returns the responses that this chunk completes. Unrecognized bytes are skipped. */
  read(chunk: Uint8Array): readonly PrinterResponse[] {
    return [...chunk].flatMap((byte) => (XON_XOFF.includes(byte) ? [] : (this.readByte(byte) ?? [])));
  }

  private readByte(byte: number): PrinterResponse | null {
    const bytes = [...this.bytes, byte];
    const [first = 0, second = 0, third = 0] = bytes;
    const isAutomatic = (first & 0x93) === 0x10;
    const isUnfinished = first === BLOCK_HEADER ? byte !== 0 && bytes.length < BLOCK_BYTES_MAX : isAutomatic && bytes.length < 4;
    this.bytes = isUnfinished ? bytes : [];
    if (isUnfinished) return null;
    if (first === BLOCK_HEADER) return second === 0x22 ? { kind: 'id', id: String.fromCharCode(...bytes.slice(2, -1)) } : null;
    if (isAutomatic)
      return {
        kind: 'state',
        fault: classifyFault(first & 0x20, third & 0x0c, second & 0x6c),
        isAutomatic,
        isPaperLow: (third & 0x03) !== 0,
      };
    if ((first & 0x93) === 0x12) return { kind: 'state', fault: classifyFault(first & 0x04, first & 0x20, first & 0x40), isAutomatic };
    return (first & 0x90) === 0 ? { kind: 'paper', hasPaper: (first & 0x0c) === 0, isPaperLow: (first & 0x03) !== 0 } : null;
  }
}

/** Maps status bits to a fault. An open cover takes precedence, because on many printers it also sets the error and paper-out bits. */
function classifyFault(cover: number, paper: number, error: number): Fault | null {
  return cover ? 'cover_open' : paper ? 'out_of_paper' : error ? 'faulty' : null;
}
