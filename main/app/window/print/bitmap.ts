import type { WebContents } from 'electron';
import { BITMAP_WIDTH_MAX, toBitmapSize } from '../../../../shared/domain/sales/paper';
import type { DocumentRenderer } from '../../../io/printing';
import { attachDevTools } from './devTools';
import type { HiddenPage } from './hiddenPage';

const TIMEOUT_MS = 5_000;

/**
 * The source of a function that runs in the hidden page, and converts an SVG to a base64 bitmap with one bit per dot. It draws on a canvas,
 * so that the result does not depend on the display's scale factor. It applies a brightness threshold, because dithering would blur the
 * edges of the QR code. The canvas is reused, and is cleared while the image loads.
 */
const RASTERIZE_SCRIPT = `async (svg, width, height) => {
  const image = new Image();
  image.src = 'data:image/svg+xml,' + encodeURIComponent(svg);
  const context = (globalThis.context ??= new OffscreenCanvas(1, 1).getContext('2d', { willReadFrequently: true }));
  if (context.canvas.width < width || context.canvas.height < height) Object.assign(context.canvas, { width, height });
  context.fillStyle = '#fff';
  context.fillRect(0, 0, width, height);
  await image.decode();
  context.drawImage(image, 0, 0, width, height);
  const { data } = context.getImageData(0, 0, width, height);
  const dots = new Uint8Array(data.length / 32);
  for (let dot = 0; dot < dots.length * 8; dot += 1) if (data[dot * 4 + 1] < 128) dots[dot >> 3] |= 0x80 >> (dot & 7);
  let text = '';
  for (let at = 0; at < dots.length; at += 4096) text += String.fromCharCode.apply(null, dots.subarray(at, at + 4096));
  return btoa(text);
}`;

interface EvaluateResponse {
  readonly result: { readonly value?: string; readonly description?: string };
}

/**
 * Returns a function that renders pages for a receipt printer as a single bitmap, with one bit per dot and the pages stacked vertically.
 * That function rejects if a page fails or times out twice.
 */
export function createBitmapRenderer(page: Pick<HiddenPage, 'runWithRetry'>): DocumentRenderer {
  return async (svgs, size) => {
    const { width, height } = toBitmapSize(size);
    const bitmaps: Buffer[] = [];
    for (const svg of svgs) {
      const args = JSON.stringify([svg, width, height]);
      // Cache the function in the page, so that V8 does not have to optimise it again for each ticket.
      const expression = `(globalThis.rasterize ??= ${RASTERIZE_SCRIPT})(...${args})`;
      const draw = async (contents: WebContents) => {
        // The page's own scripts are disabled, but DevTools can still evaluate an expression in it.
        const devTools = await attachDevTools(contents);
        const { result }: EvaluateResponse = await devTools.sendCommand('Runtime.evaluate', { expression, awaitPromise: true });
        if (result.value === undefined) throw new Error(result.description);
        return Buffer.from(result.value, 'base64');
      };
      bitmaps.push(await page.runWithRetry(draw, TIMEOUT_MS));
    }
    // Return a plain Uint8Array rather than a Buffer, whose `slice` method does not copy.
    return new Uint8Array(Buffer.concat(bitmaps));
  };
}

/** Encodes a band (a horizontal strip of a page) as an ESC/POS image command. The encoder is loaded on first use. */
export async function encodeBand(dots: Uint8Array, width: number): Promise<Uint8Array> {
  return (await import('../../../io/printing/escpos/band')).encodeBand(dots, width);
}

/**
 * Starts the hidden page and loads the fonts and the encoder, to speed up the first print job. Errors are ignored, because that job repeats
 * these steps if necessary.
 */
export function warmUpBitmapRenderer(page: HiddenPage): void {
  createBitmapRenderer(page)(['<svg xmlns="http://www.w3.org/2000/svg"><text y="20">0</text></svg>'], { widthMm: 72, heightMm: 30 })
    .then((dots) => encodeBand(dots, BITMAP_WIDTH_MAX))
    .catch(() => undefined);
}
