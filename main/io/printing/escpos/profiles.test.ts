// @slow: it runs for seconds.

import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { initWasm, Resvg } from '@resvg/resvg-wasm';
import { beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { toBitmapSize } from '../../../../shared/domain/sales/paper';
import { skipAllBecause } from '../../../../shared/testing/skip';
import { type DocumentRenderer, renderOnRoll } from '../pages';
import { layOutTestPage, TEST_CODE } from '../singlePages';
import { makeSale } from '../testing/job';
import { findRoll, type Piece, PROFILES, type PrinterModel, ReceiptPrinter, readCodes } from '../testing/receiptPrinter';
import { advanceUntil, installFakeClock, NAME, PrintStation } from '../testing/station';
import { layOutTicket } from '../ticket';

// Prints real layouts on each model, and reads the paper. The emulator fails a test if an image is too wide or harms the model.

const SALE = makeSale([1]);
const CONTEXT = {
  site: { id: 'arena', place: 'Arena', currency: 'USD', timeZone: 'UTC', region: 'US' },
  clerks: [],
  language: 'en',
} as const;
/** From a short code to one with the longest event id. */
const CODES = [135, 165, 270].map((length) => 'QK'.padEnd(length, 'A7ZQ3M'));
const TICKETS = CODES.map((code, copyNumber) => layOutTicket({ sale: SALE, item: SALE.items[0]!, number: 1, code, copyNumber }, CONTEXT));

/** Stands in for the window's renderer, but draws no text. */
const renderBitmap: DocumentRenderer = async ([svg], size) => {
  const { width, height } = toBitmapSize(size);
  const { pixels } = new Resvg(svg!.replace(/width="[\d.]+mm" height="[\d.]+mm"/, `width="${width}" height="${height}"`)).render();
  const dots = new Uint8Array((width * height) / 8);
  for (let dot = 0; dot < width * height; dot += 1) if (pixels[dot * 4 + 1]! < 128) dots[dot >> 3]! |= 0x80 >> (dot & 7);
  return dots;
};

describe('the paper', () => {
  skipAllBecause(existsSync('/usr/bin/zbarimg') ? null : 'needs zbarimg');
  beforeAll(() => initWasm(readFileSync(createRequire(import.meta.url).resolve('@resvg/resvg-wasm/index_bg.wasm'))));
  beforeEach(installFakeClock);

  const models = Object.entries<PrinterModel>(PROFILES).filter(([, model]) => !model.isStarRasterOnly);
  it.each(models)('of a %s has the codes of the test page and of each ticket', async (_, model) => {
    const [station, printer] = [await PrintStation.start(1), await ReceiptPrinter.start(model)];
    onTestFinished(() => printer.close());
    await station.moveTo(printer);
    const proof = await station.printTestPage((roll) => renderOnRoll([layOutTestPage('en')], roll, renderBitmap));
    if (proof === 'none') await station.spooler.judgeTestPage(NAME, true);
    for (const ticket of TICKETS)
      await station.spooler.submit({ name: 'job', printer: NAME, ...(await renderOnRoll([ticket], findRoll(model), renderBitmap)) });
    await advanceUntil(() => printer.pieces.length === 1 + TICKETS.length);
    expect(printer.pieces.flatMap(readCodes)).toEqual([TEST_CODE, ...CODES]);
  });

  it.each(['roll80', 'roll58'] as const)(
    'of a printer too narrow for %s loses the test page’s code no later than a ticket’s',
    async (roll) => {
      const pages = await Promise.all([layOutTestPage('en'), ...TICKETS].map((slip) => renderOnRoll([slip], roll, renderBitmap)));
      /** Cuts bytes off the right edge of each page, and returns which codes can still be read. */
      const findReadable = (lostBytes: number) =>
        pages.map(({ document, size }) => {
          const { width, height } = toBitmapSize(size);
          const rows = Array.from({ length: height }, (_, y) =>
            Buffer.from(document.subarray((y * width) / 8, ((y + 1) * width) / 8 - lostBytes)),
          );
          return readCodes({ rows } as Piece).length === 1;
        });
      const results = [0, 2, 3, 4, 12].map(findReadable);
      expect([results[0], results.at(-1)]).toEqual([pages.map(() => true), pages.map(() => false)]);
      expect(results.filter(([testPage, ...tickets]) => testPage && tickets.includes(false))).toEqual([]);
    },
  );
});
