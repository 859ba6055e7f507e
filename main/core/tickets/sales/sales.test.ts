import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { toTicketSaleId } from './sales';

it('finds the same id on the tickets as stored logs have, wherever an id has the digits of the secret', async () => {
  const number = fc.tuple(fc.constantFrom('', '1', '3001'), fc.boolean(), fc.constantFrom('', '0', '8'));
  await fc.assert(
    fc.property(fc.nat(0xffff_ffff), number, number, fc.constantFrom('', '.k3f'), (secret, slot, index, tag) => {
      const digits = String(secret).padStart(10, '0');
      const id = [slot, index].map(([before, hasSecret, after]) => before + (hasSecret ? digits : '2') + after).join('.') + tag;
      expect(toTicketSaleId(id, secret)).toBe(id.replace(new RegExp(`${digits}\\b`), ''));
    }),
    { numRuns: 1_000 },
  );
});
