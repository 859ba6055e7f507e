import { writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import type { Page } from '@playwright/test';
import { PNG, type PNGWithMetadata } from 'pngjs';

type Palette = number[][];
/** The part of gifenc that is used here. The package has no types. */
const { GIFEncoder, quantize, nearestColorIndex } = createRequire(import.meta.url)('gifenc') as {
  GIFEncoder(): {
    writeFrame(pixels: Uint8Array, width: number, height: number, options: object): void;
    finish(): void;
    bytes(): Uint8Array;
  };
  quantize(rgba: Uint8Array, colourCount: number): Palette;
  nearestColorIndex(palette: Palette, rgb: number[]): number;
};

/** The palette index of a pixel that is the same as in the previous frame. */
const UNCHANGED = 255;

/** Records the README's animation, a captioned frame at a time. It does nothing unless `npm run pictures` runs the test. */
export class Animation {
  private readonly frames: { caption: string; seconds: number; windows: CapturedWindow[] }[] = [];
  private readonly isRecording = process.env.QK_PICTURES !== undefined;

  /** Adds a picture of the windows at their places on the desktop. The first window is outlined. */
  async addFrame(caption: string, seconds: number, pages: readonly Page[]): Promise<void> {
    if (!this.isRecording) return;
    // A kiosk's view reaches its page up to a second late, and the picture should show all windows in the same state.
    await pages[0]!.waitForTimeout(1_200);
    this.frames.push({ caption, seconds, windows: await Promise.all(pages.map((page) => captureWindow(page))) });
  }

  /** Adds the middle window's diagram and sentence at twice their size, to be read at the README's width, beside the left window. */
  async addCloseUp(caption: string, seconds: number, middle: Page, left: Page): Promise<void> {
    if (!this.isRecording) return;
    const clip = await middle.evaluate(() => {
      const bottom = (document.querySelector('.protocol-sentence')!.getBoundingClientRect().bottom + 6) * devicePixelRatio;
      // The diagram gives up its oldest rows, so that the kiosks' names are in the picture.
      const diagram = document.querySelector<HTMLElement>('.diagram')!;
      diagram.style.marginTop = `${(bottom - outerHeight / 2) / devicePixelRatio + 4 - diagram.getBoundingClientRect().top}px`;
      return { x: 0, y: bottom - outerHeight / 2, width: outerWidth, height: outerHeight / 2, scale: 2 };
    });
    this.frames.push({ caption, seconds, windows: await Promise.all([captureWindow(middle, { clip }), captureWindow(left)]) });
    await middle.locator('.diagram').evaluate((diagram) => diagram.style.removeProperty('margin-top'));
  }

  /** Draws the frames in the given page, and writes them as a GIF that loops. */
  async save(file: string, page: Page): Promise<void> {
    if (!this.isRecording) return;
    const frames: { image: PNGWithMetadata; seconds: number }[] = [];
    for (const { seconds, ...frame } of this.frames)
      frames.push({ image: PNG.sync.read(Buffer.from(await page.evaluate(drawDesktop, frame), 'base64')), seconds });
    const palette = quantize(new Uint8Array(Buffer.concat(frames.map(({ image }) => image.data))), UNCHANGED);
    // gifenc's own mapping rounds each colour, and would give a white card the grey of its buttons.
    const indexes = new Map<number, number>();
    const findIndex = (rgb: number) =>
      indexes.get(rgb) ?? indexes.set(rgb, nearestColorIndex(palette, [rgb >> 16, (rgb >> 8) & 255, rgb & 255])).get(rgb)!;
    const gif = GIFEncoder();
    let previous: Uint8Array | undefined;
    for (const { image, seconds } of frames) {
      const pixels = Uint8Array.from({ length: image.width * image.height }, (_, pixel) => findIndex(image.data.readUIntBE(4 * pixel, 3)));
      const changes = pixels.map((colour, index) => (colour === previous?.[index] ? UNCHANGED : colour));
      // Disposal method 1 leaves a frame in place under the next one.
      const options = { palette, delay: seconds * 1_000, transparent: true, transparentIndex: UNCHANGED, dispose: 1 };
      gif.writeFrame(changes, image.width, image.height, options);
      previous = pixels;
    }
    gif.finish();
    await writeFile(file, gif.bytes());
  }
}

/** A window's picture, as a PNG in base64, and its place on the desktop. */
interface CapturedWindow {
  readonly data: string;
  readonly x: number;
  readonly y: number;
}

async function captureWindow(page: Page, options = {}): Promise<CapturedWindow> {
  // Playwright's own screenshots ignore the zoom.
  const { data } = await (await page.context().newCDPSession(page)).send('Page.captureScreenshot', options);
  return { data, ...(await page.evaluate(() => ({ x: screenX, y: screenY }))) };
}

/** Runs in a page, so that it can use the app's font. Returns a PNG in base64. */
async function drawDesktop({ caption, windows }: { caption: string; windows: CapturedWindow[] }): Promise<string> {
  // The caption also covers the space left for the top row's title bars.
  const captionPx = 44;
  const canvas = Object.assign(document.createElement('canvas'), { width: screen.width, height: screen.height + captionPx });
  const context = canvas.getContext('2d')!;
  context.fillStyle = '#14181c';
  context.fillRect(0, 0, canvas.width, canvas.height);
  Object.assign(context, { fillStyle: '#ffffff', font: '700 38px "Inter Variable"', textAlign: 'center' });
  context.fillText(caption, canvas.width / 2, 54);
  for (const [index, { data, x, y }] of [...windows.entries()].reverse()) {
    const image = Object.assign(new Image(), { src: `data:image/png;base64,${data}` });
    await image.decode();
    context.drawImage(image, x, y + captionPx);
    Object.assign(context, { strokeStyle: '#ffb000', lineWidth: 6 });
    if (index === 0) context.strokeRect(x + 1, y + captionPx - 1, image.width - 2, image.height);
  }
  return canvas.toDataURL().split(',')[1]!;
}
