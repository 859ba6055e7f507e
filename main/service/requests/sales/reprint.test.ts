import { expect, it, vi } from 'vitest';
import type { ReplaceResponse } from '../../../../shared/commands/sales/replace.format';
import type { ReprintResponse } from '../../../../shared/commands/sales/reprint';
import { replaceWords } from '../../../../shared/terminal/sales/replace';
import { reprintWords } from '../../../../shared/terminal/sales/reprint';
import { buy } from '../../../core/tickets/fixtures';
import { TestBoxOffice } from '../../../core/tickets/testing/office';
import type { QueueDeps } from '../../../io/printing/deps';
import { PrintQueue } from '../../../io/printing/queue';
import { Reprinter } from './reprint';

const SALE = '4.1';

/** Sells tickets 11 and 12 and replaces both. The print queue is stopped, so its jobs stay queued. */
async function replaceBoth() {
  const office = new TestBoxOffice();
  office.execute({ ...buy('sale', '2 match'), secret: 7 });
  const result = office.execute({ op: 'replace', sale: SALE, seed: '0'.repeat(32) });
  const response = { ...result, requestId: 'lost', tickets: [11, 12] } as ReplaceResponse;
  const sale = (id: string) => office.shop.sale(id);
  const queuedNumbers: number[] = [];
  const add = async (jobs: QueueDeps['savedQueue']['jobs']) =>
    queuedNumbers.push(...jobs.flatMap(({ tickets }) => tickets.map(({ number }) => number)));
  const spooler = { printers: async () => [] };
  const savedQueue = { store: { add }, jobs: [], choice: null };
  const queue = new PrintQueue({ savedQueue, spooler, receiptSpooler: spooler, findSale: sale } as unknown as QueueDeps);
  await queue.stop();
  const reprinter = new Reprinter({
    engine: { findSale: sale, problem: null },
    window: { print: (order) => queue.add({ ...order, clerk: 'ann', printer: null, paper: 'sheet' }) },
    log: vi.fn(),
  });
  const reprintFirst = () => reprinter.reprint({ op: 'reprint', sale: SALE, tickets: [{ event: 'match', number: 11 }] }, 'again');
  return { reprinter, response, queuedNumbers, reprintFirst };
}

it('queues each replaced ticket once, although one is queued already and the request is repeated', async () => {
  const { reprinter, response, queuedNumbers, reprintFirst } = await replaceBoth();
  await reprintFirst();
  for (let attempt = 0; attempt < 2; attempt += 1)
    expect(replaceWords.formatResponse(await reprinter.printReplacements(response))).toContain('passed to the print queue');
  expect(queuedNumbers).toEqual([11, 12]);
});

it('does not call the first print of a new code a copy', async () => {
  const { reprintFirst } = await replaceBoth();
  expect(reprintWords.formatResponse((await reprintFirst()) as ReprintResponse)).toContain('to the printer, replacements');
});

it('refuses a repeat that asks for other tickets', async () => {
  const { reprinter, reprintFirst } = await replaceBoth();
  expect([await reprintFirst(), await reprintFirst()]).toMatchObject([{ ok: true }, { ok: true }]);
  expect(await reprinter.reprint({ op: 'reprint', sale: SALE }, 'again')).toMatchObject({ reason: 'id_reused' });
});
