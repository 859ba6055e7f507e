import { expect } from 'vitest';
import { awaitResult, openSite } from './harness';

/** Opens a site of three kiosks, and sells the first `n` tickets for pick-up at kiosk 3. */
function keepForPickUp(seed: number, n = 2) {
  const site = openSite(seed);
  const items = [{ event: 'demo', category: 'adult', n }];
  const sold = awaitResult(site, site.submit(3, { op: 'buy', items, pickUp: 'Elm School' }));
  if (!sold.ok || sold.op !== 'buy') throw new Error(JSON.stringify(sold));
  site.run(1_000);
  const claim = (kiosk: number, number: number, after?: number) =>
    site.submit(kiosk, { op: 'print', sale: sold.sale, tickets: [{ event: 'demo', number }], handOver: true, ...(after && { after }) });
  return { site, claim };
}

/** Kiosks 1 and 2 hand the sale over at the same moment, one ticket after the other, as on a roll. Each begins with another ticket. */
export function handOverTwice(seed = 1): void {
  const { site, claim } = keepForPickUp(seed);
  const pages = [1, 2].flatMap((round) =>
    [claim(1, round), claim(2, 3 - round)].flatMap((request) => {
      const result = awaitResult(site, request);
      return result.ok && result.op === 'print' ? { kiosk: request.command.kiosk, copy: result.copies[0] } : [];
    }),
  );
  const original = { kiosk: pages[0]?.kiosk, copy: 0 };
  expect(pages, 'the pages of the pick-up').toEqual([original, original]);
}

/** Kiosk 3 has handed over one ticket of three. Kiosks 1 and 2 have both seen that, and take the rest at the same moment. */
export function handOverRestTwice(seed = 1): void {
  const { site, claim } = keepForPickUp(seed, 3);
  awaitResult(site, claim(3, 1));
  const pages = [2, 3].flatMap((number) =>
    [claim(1, number, 1), claim(2, 5 - number, 1)].flatMap((request) => {
      const result = awaitResult(site, request);
      return result.ok && result.op === 'print' ? { kiosk: request.command.kiosk, copy: result.copies[0] } : [];
    }),
  );
  const original = { kiosk: pages[0]?.kiosk, copy: 0 };
  expect(pages, 'the pages of the rest').toEqual([original, original]);
}

/** The kiosk that has sold it is cut off, and is asked for the tickets while another kiosk hands them over. */
export function handOverWhileCutOff(seed = 1): void {
  const { site, claim } = keepForPickUp(seed);
  site.isolate(3);
  site.run(2_000);
  const alone = claim(3, 1);
  expect(awaitResult(site, claim(1, 1))).toMatchObject({ copies: [0] });
  site.heal();
  expect(awaitResult(site, alone), 'the second pick-up').toMatchObject({ ok: false, reason: 'printed' });
}
