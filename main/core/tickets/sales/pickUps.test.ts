import { describe, expect, it } from 'vitest';
import { applyOne, bootstrapSite, event, offlineSale, type PartialCommand } from '../fixtures';
import { ShopState } from '../shopState';
import { checkSigner } from '../site/signers';

const SALE = '2.1';
const TAKEN = { ok: false, reason: 'printed', said: { code: 'picked_up' } };

/** Returns a site at which kiosk 3 has sold tickets 1 to 3 for pick-up. */
function keepForPickUp() {
  const shop = bootstrapSite(event('match', 9));
  const run = (command: PartialCommand) => applyOne(shop, command);
  run({ op: 'buy', kiosk: 3, own: true, secret: 7, items: [{ event: 'match', category: 'adult', n: 3 }], pickUp: 'Elm School' });
  const target = (numbers: number[], sale = SALE) => ({ sale, tickets: numbers.map((number) => ({ event: 'match', number })) });
  return {
    shop,
    run,
    target,
    handOver: (kiosk: number, numbers: number[], at = 0) => run({ op: 'print', kiosk, at, handOver: true, ...target(numbers) }),
    scan: (action: 'in' | 'undo', number: number, at = 0) =>
      run({ op: 'admit', kiosk: 2, at, action, sale: SALE, event: 'match', number, secret: 7, gate: 'match' }),
    readPickedUp: (sale = SALE) => new ShopState(shop.snapshot()).sale(sale)!.pickedUp,
  };
}

describe('a sale that is kept for pick-up', () => {
  it('gives all its originals to the kiosk that claims first, and others only a copy that they ask for', () => {
    const { run, target, handOver, scan, readPickedUp } = keepForPickUp();
    expect(handOver(1, [1], 5_000)).toMatchObject({ copies: [0] });
    for (const kiosk of [2, 3]) expect(handOver(kiosk, [2])).toMatchObject(TAKEN);
    // The first guest is inside before the last ticket is printed.
    scan('in', 1, 6_000);
    expect(handOver(1, [2, 3], 7_000)).toMatchObject({ copies: [0, 0] });
    expect(handOver(1, [1])).toMatchObject(TAKEN);
    expect(run({ op: 'print', kiosk: 2, ...target([1]) })).toMatchObject({ copies: [1] });
    expect(readPickedUp()).toEqual({ by: 'print', kiosk: 1, at: 5_000 });
  });

  it('gives the rest to the first kiosk that has seen how many are picked up, and no ticket twice', () => {
    const { shop, run, target, handOver, readPickedUp } = keepForPickUp();
    const takeRest = (kiosk: number, number: number, after: number) =>
      run({ op: 'print', kiosk, handOver: true, after, ...target([number]) });
    handOver(1, [1], 5_000);
    expect(shop.sale(SALE)!.rest).toEqual({ tickets: target([2, 3]).tickets, after: 1 });
    expect(takeRest(2, 1, 1)).toMatchObject(TAKEN);
    expect(takeRest(2, 2, 1)).toMatchObject({ copies: [0] });
    for (const refusal of [takeRest(3, 3, 1), handOver(1, [3])]) expect(refusal).toMatchObject({ ...TAKEN, said: { values: [SALE, 2] } });
    // The power fails at kiosk 2.
    const restored = new ShopState(shop.snapshot());
    expect(applyOne(restored, { op: 'print', kiosk: 2, handOver: true, after: 1, ...target([3]) })).toMatchObject({ copies: [0] });
    expect(takeRest(3, 3, 2)).toMatchObject({ copies: [0] });
    expect(takeRest(2, 3, 1)).toMatchObject(TAKEN);
    expect([shop.sale(SALE)!.rest, readPickedUp()]).toEqual([undefined, { by: 'print', kiosk: 1, at: 5_000 }]);
  });

  it('has a rest after a check-in, without the refunded tickets', () => {
    const { shop, run, target, scan } = keepForPickUp();
    scan('in', 1);
    run({ op: 'void', ...target([3]) });
    expect(shop.sale(SALE)!.rest).toEqual({ tickets: [{ event: 'match', number: 2 }], after: 1 });
    expect(run({ op: 'print', kiosk: 1, handOver: true, after: 1, ...target([1, 2]) })).toMatchObject(TAKEN);
    expect(run({ op: 'print', kiosk: 1, handOver: true, after: 1, ...target([2]) })).toMatchObject({ copies: [0] });
  });

  it('may be unpaid from its question until its approval is in the log, and never if the client has sold it', () => {
    const { shop, run } = keepForPickUp();
    const order = { op: 'buy', items: [{ event: 'match', category: 'adult', n: 1 }], payment: { kind: 'card' } } as const;
    for (const fields of [{ pickUp: 'Kim', unapproved: true }, { unapproved: true }, { pickUp: 'Lee' }, {}])
      run({ ...order, ...fields } as never);
    const read = () => ['3.1', '4.1', '5.1', '6.1'].map((id) => new ShopState(shop.snapshot()).sale(id)!.mayBeUnpaid === true);
    expect(read()).toEqual([true, true, false, false]);
    for (const number of [4, 5]) run({ op: 'print', sale: `${number - 1}.1`, tickets: [{ event: 'match', number }] });
    expect(read()).toEqual([true, false, false, false]);
    run({ op: 'paid', sale: '3.1' });
    expect([read(), shop.sale('3.1')!.pickUp]).toEqual([[false, false, false, false], 'Kim']);
  });

  it('is picked up by a check-in, and waits again if that is undone', () => {
    const { handOver, scan, readPickedUp } = keepForPickUp();
    scan('in', 2, 5_000);
    expect(readPickedUp()).toEqual({ by: 'check-in', kiosk: 2, at: 5_000 });
    expect(handOver(2, [1])).toMatchObject(TAKEN);
    scan('undo', 2);
    expect(handOver(1, [1, 2, 3])).toMatchObject({ copies: [0, 0, 0] });
  });

  it('waits again once no claim is left, and is not picked up by its receipt', () => {
    const { run, target, handOver, readPickedUp } = keepForPickUp();
    handOver(1, [1, 2]);
    run({ op: 'confirm', ...target([1]), missing: [0] });
    expect(readPickedUp()).toBeDefined();
    run({ op: 'confirm', ...target([2]), missing: [0] });
    run({ op: 'print', ...target([]), receipt: true });
    expect(readPickedUp()).toBeUndefined();
    expect(handOver(2, [1])).toMatchObject({ copies: [0] });
  });

  it('can be cancelled at any kiosk, or refunded in part, but is replaced only after its pick-up', () => {
    expect(keepForPickUp().run({ op: 'cancel', kiosk: 2, target: 'r2' })).toMatchObject({ ok: true, sale: SALE });
    const { run, target, handOver } = keepForPickUp();
    const replace = () => run({ op: 'replace', ...target([1]), seed: '0'.repeat(32) });
    expect(replace()).toMatchObject({ said: { code: 'not_picked_up' } });
    run({ op: 'void', ...target([3]) });
    expect(handOver(1, [1, 3])).toMatchObject({ reason: 'already_void' });
    expect(handOver(2, [1, 2])).toMatchObject({ copies: [0, 0] });
    expect(replace()).toMatchObject({ ok: true });
  });

  it('is not handed over for a cancelled event', () => {
    const { run, handOver } = keepForPickUp();
    run({ op: 'event', action: { kind: 'cancel', event: 'match' } });
    expect(handOver(1, [1])).toMatchObject({ said: { code: 'event_cancelled' } });
  });

  it('has no valid code from a stolen seller while it waits, and keeps those of a kiosk that has retired since its hand-over', () => {
    const { shop, handOver } = keepForPickUp();
    const code = { sale: SALE, event: 'match', number: 1, secret: 7 };
    expect(checkSigner(shop, code, 3, 'stolen')).toMatchObject({ reason: 'bad_code' });
    handOver(1, [1]);
    expect(checkSigner(shop, code, 1, 'retired')).toBeNull();
  });

  it('keeps its name beside a hold, also as the last of a full batch', () => {
    const { shop, run } = keepForPickUp();
    run({ op: 'hold', action: { kind: 'make', event: 'match', n: 2, for: 'Kim', until: '2090-01-01T00:00:00Z' } });
    const base = { kiosk: 1, clerk: 'ann', issued: 0, at: 0 };
    const others = Array.from({ length: 998 }, (_, index) => ({ ...base, op: 'site', requestId: `s${index}`, place: 'Hall' }) as const);
    const items = [{ event: 'match', category: 'adult', n: 1 }];
    shop.apply(4, {
      kind: 'batch',
      at: 0,
      commands: [...others, { ...base, op: 'buy', requestId: 'last', items, hold: '3.1', pickUp: 'Lee' }],
    });
    expect(shop.sales.find('4.999')).toMatchObject({
      pickUp: 'Lee',
      heldFor: 'Kim',
      fromHold: { id: '3.1', n: 1 },
      handOver: { first: null },
    });
  });
});

describe('a pick-up from another log', () => {
  const sale = { ...offlineSale('50.1', [7]), pickUp: 'Oak School' };
  const history = { reversals: [], admissions: [] };

  it('still waits, and is handed over once, as a copy, because that log may have printed it since', () => {
    const { run, target, readPickedUp } = keepForPickUp();
    run({ op: 'import', sale, history });
    expect(readPickedUp(sale.sale)).toBeUndefined();
    const handOver = () => run({ op: 'print', handOver: true, ...target([7], sale.sale) });
    expect([handOver(), handOver()]).toMatchObject([{ copies: [1] }, TAKEN]);
  });

  it('is not handed over again, even by the kiosk that did it there', () => {
    const { run, target, readPickedUp } = keepForPickUp();
    run({ op: 'import', at: 9_000, sale, history: { ...history, handOver: { kiosk: 1, at: 5_000 } } });
    expect(readPickedUp(sale.sale)).toEqual({ by: 'print', kiosk: 1, at: 5_000 });
    expect(run({ op: 'print', handOver: true, ...target([7], sale.sale) })).toMatchObject(TAKEN);
  });
});
