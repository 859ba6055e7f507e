import ReceiptPrinterEncoder from '@point-of-sale/receipt-printer-encoder';

const DLE = 0x10;
/** After DLE, these bytes begin a real-time command: EOT, ENQ and DC4. */
const REAL_TIME_CODES = [0x04, 0x05, 0x14];
const WHITE = 0xffff_ffff;

/**
 * Encodes a band (a horizontal strip of a page) as an ESC/POS image command. This takes about 10 ms, so it must not run in the kiosk's
 * worker thread, where it would delay heartbeats.
 * @param dots one bit per dot, row by row. The highest bit is on the left, and 1 is black
 * @param width the width of the band in dots, a multiple of 8
 */
export function encodeBand(dots: Uint8Array, width: number): Uint8Array {
  const pixels = new Uint32Array(dots.length * 8).fill(WHITE);
  const data = new Uint8ClampedArray(pixels.buffer);
  for (let index = 0; index < dots.length; index += 1) {
    // A printer executes real-time commands even inside image data, so a chance pattern of dots could open the drawer. Break up any such
    // byte sequence by turning one more dot black.
    const byte = dots[index] === DLE && REAL_TIME_CODES.includes(dots[index + 1] ?? 0x04) ? DLE | 0x08 : dots[index]!;
    for (let bit = 0, at = index * 32; byte !== 0 && bit < 8; bit += 1, at += 4)
      if (byte & (0x80 >> bit)) data[at] = data[at + 1] = data[at + 2] = 0;
  }
  const height = pixels.length / width;
  return new ReceiptPrinterEncoder({ language: 'esc-pos', columns: 48, imageMode: 'raster', feedAfterBlock: false })
    .image({ width, height, data }, { width, height, algorithm: 'threshold' })
    .encode();
}
