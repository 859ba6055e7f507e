import { expect, it } from 'vitest';
import { logTagSchema } from '../../../../shared/domain/ids';
import { formatId, parseId } from '../../../../shared/i18n/ticketText';
import { generateLogTag } from '../../../io/site/logTag';
import { buy, recovery } from '../fixtures';
import { deriveReserveId, formatOfflineSaleId } from '../reserves/reserves';
import { RESERVE_ID, TestBoxOffice } from '../testing/office';

/** Returns a site in which slot 5 has a sale, slot 6 a hold, slot 7 a reserve and slot 9 a Z report, and what they are called. */
function runSite(tag: string | null) {
  const office = new TestBoxOffice();
  office.apply(tag === null ? { kind: 'no-op' } : { ...recovery(), tag });
  const sale = office.execute(buy('sale', '1 match'));
  const hold = office.execute({ op: 'hold', action: { kind: 'make', event: 'match', n: 1, for: 'Eve', until: '2030-01-01T00:00:00Z' } });
  const reserve = office.lend(RESERVE_ID);
  office.execute({ op: 'shift', action: { kind: 'open', float: 0 } });
  const shift = office.execute({ op: 'shift', action: { kind: 'close', shift: 1, counted: 0 } });
  return { office, results: [sale, hold, reserve, shift] };
}

it('names sales, holds, reserves and Z reports after the log, so that a lost id finds nothing', () => {
  const { results } = runSite(null);
  expect(results).toMatchObject([{ sale: '5.1' }, { hold: '6.1' }, { reserve: '7.1' }, { closed: { z: 1 } }]);
  expect(results[3]).not.toHaveProperty('closed.tag');
  const { office, results: tagged } = runSite('k3f');
  expect(tagged).toMatchObject([{ sale: '5.1.k3f' }, { hold: '6.1.k3f' }, { reserve: '7.1.k3f' }, { closed: { z: 1, tag: 'k3f' } }]);
  expect(office.execute({ ...buy('late', '1 match'), shift: 1 })).toMatchObject({ message: expect.stringContaining('Z report 1-k3f') });
  for (const sale of ['5.1', '5.1.x7b']) expect(office.execute({ op: 'void', sale })).toMatchObject({ reason: 'unknown_sale' });
  expect(office.execute({ op: 'void', sale: '5.1.k3f' })).toMatchObject({ ok: true, sale: '5.1.k3f' });
});

it('keeps the ids from before a recovery', () => {
  const { office } = runSite('k3f');
  office.apply({ ...recovery(), generation: 3, tag: 'x7b' });
  expect(office.execute(buy('next', '1 match'))).toMatchObject({ sale: '11.1.x7b' });
  expect(['5.1.k3f', '5.1.x7b', '11.1.k3f'].map((id) => office.shop.sale(id)?.requestId)).toEqual(['sale', undefined, undefined]);
  office.sellOffline('offline', '1 match');
  expect(office.settle()).toMatchObject({ sales: [{ sale: '3.1001' }] });
});

it('carries the tag of a reserve into its sales, also into a second sale with the same id', () => {
  const { office } = runSite('k3f');
  const id = formatOfflineSaleId('7.1.k3f', 1);
  expect([id, deriveReserveId(id)]).toEqual(['7.1001.k3f', '7.1.k3f']);
  const sale = { ...office.sellOffline('a', '1 match'), sale: id };
  office.execute({ op: 'import', sale });
  expect(office.execute({ op: 'import', sale: { ...sale, requestId: 'b', secret: 8 } })).toMatchObject({
    sales: [{ sale: '7.10010000000008.k3f' }],
  });
});

it('makes tags that can be printed and typed again', () => {
  const tag = logTagSchema.parse(generateLogTag());
  expect(formatId(`12.1.${tag}`)).toBe(`12-1-${tag}`);
  expect(parseId(`12-1-${tag.toUpperCase()}`)).toBe(`12.1.${tag}`);
});
