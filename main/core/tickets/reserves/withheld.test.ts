import { describe, expect, it } from 'vitest';
import { parseLine } from '../../../../shared/api/commandLine';
import { commandSchema } from '../../../../shared/commands';
import { MAX_CAPACITY, MAX_EVENTS, PAGE_BYTES } from '../../../../shared/constants';
import type { Doubt } from '../../../../shared/domain/reserves/withheld';
import { expandRange, type Range } from '../collections/ranges';
import { batch, bootstrap, bootstrapSite, buy, event, recovery } from '../fixtures';
import { planWithholding, ShopState } from '../index';
import { TestBoxOffice } from '../testing/office';

const UNCERTAIN: Doubt = { kind: 'uncertain', kiosk: 2 };
const outvoted = (digit = 0): Doubt => ({ kind: 'outvoted', kiosk: 2, log: digit.toString(16).padStart(16, '0') });
const EVERYTHING: Range = [1, MAX_CAPACITY];

/** A site with 100 tickets, of which 1-10 are lent. */
class Office extends TestBoxOffice {
  /** Returns the id under which the numbers are listed. */
  withhold(doubt: Doubt, ...ranges: Range[]): string {
    const result = this.execute({ op: 'withhold', action: { kind: 'take', doubt, items: [{ event: 'match', ranges }] } });
    if (!result?.ok || result.op !== 'withhold') throw new Error(JSON.stringify(result));
    return result.withheld;
  }

  type(line: string) {
    const parsed = parseLine(line, null);
    if (!parsed?.ok) throw new Error(parsed?.message);
    return this.execute(parsed.request);
  }

  sell(n: number) {
    return this.apply(batch(buy(`b${this.shop.applied}`, `${n} match`)));
  }

  /** Enters a sale of another log. */
  importSale(...tickets: number[]) {
    const payment = { kind: 'card', given: 0, change: 0, rounding: 0 };
    const items = [{ event: 'match', category: 'adult', categoryName: 'Adult', price: 0, tickets }];
    const sale = { sale: '900.1', requestId: 'lost', kiosk: 2, clerk: 'ann', at: 0, shift: null, secret: 9, payment, remaining: 0, items };
    return this.execute({ op: 'import', sale });
  }

  get free(): number[] {
    return this.shop.inventory.get('match')!.state().free.flatMap(expandRange);
  }
}

describe('a number in doubt never becomes free', () => {
  /** Each way names a number, prepares it, and returns what would free it. */
  const WAYS: Record<string, [number, (office: Office) => () => unknown]> = {
    'if it was free': [12, () => () => {}],
    'when its reserve is settled': [2, (office) => () => office.settle()],
    'when its reserve is written off': [2, (office) => () => office.writeOff(0)],
    'when a write-off is corrected': [2, (office) => office.writeOff(5)! && (() => office.writeOff(0))],
    'when its other sale is refunded': [11, (office) => office.sell(1)! && (() => office.type('void 4-1'))],
    'when its sale from a reserve is reported and refunded': [
      1,
      (office) => () => [office.settle([office.sellOffline('a', '1 match')]), office.type('void 3-1001')],
    ],
    'when the capacity grows to it': [101, (office) => () => office.changeEvent({ capacity: 110 })],
    'when a recovery that holds it back is written off': [
      12,
      (office) => {
        office.apply(recovery([{ event: 'match', n: 5 }]));
        return () => office.type('write-off 4-1-k3f match=0');
      },
    ],
    'when its reserve has passed it to a recovery, which is written off': [
      2,
      (office) => {
        office.apply(recovery([{ event: 'match', n: 5 }]));
        return () => [office.writeOff(0), office.type('write-off 4-1-k3f match=0')];
      },
    ],
  };

  it.each(Object.keys(WAYS))('%s, until a manager releases it', (way) => {
    const [number, prepare] = WAYS[way]!;
    const [office, control] = [new Office(), new Office()];
    const free = prepare(office);
    const id = office.withhold(UNCERTAIN, [number, 1]);
    free();
    prepare(control)();
    expect(control.free).toContain(number);
    expect(office.free).toEqual(control.free.filter((other) => other !== number));
    const { sold, capacity, heldBack = 0 } = control.matchEvent;
    expect(office.matchEvent).toMatchObject({ sold, capacity, heldBack: heldBack + 1 });
    const numbers = [{ event: 'match', ranges: [[number, 1]] }];
    expect(office.type(`withhold release ${id}`)).toMatchObject({ doubt: UNCERTAIN, numbers, rest: 0 });
    expect([office.free, office.matchEvent]).toEqual([control.free, control.matchEvent]);
  });
});

it('a write-off does not call withheld numbers freed', () => {
  const office = new Office();
  office.apply(recovery([{ event: 'match', n: 5 }]));
  office.withhold(UNCERTAIN, [12, 2]);
  expect(office.type('write-off 4-1-k3f match=0')).toMatchObject({ counts: { heldBack: 2 } });
  const other = new Office();
  other.withhold(UNCERTAIN, [2, 2]);
  expect(other.writeOff(0)).toMatchObject({ freed: [{ tickets: [1, 4, 5, 6, 7, 8, 9, 10] }], heldBack: [{ tickets: [2, 3] }] });
});

it('the arrival of their sale ends the doubt, without an alarm', () => {
  const office = new Office();
  office.withhold(UNCERTAIN, [11, 3]);
  expect(office.importSale(11, 12)).toMatchObject({ sales: [{}], notes: [{ kind: 'price_changed' }] });
  expect(office.matchEvent).toMatchObject({ sold: 2, heldBack: 1, withheld: [{ numbers: [[13, 1]] }] });
  office.type('void 900-1');
  expect(office.free.slice(0, 3)).toEqual([11, 12, 14]);
});

it('a release frees only what no other reason keeps, and a mistyped one frees nothing', () => {
  const office = new Office();
  const id = office.withhold(UNCERTAIN, [10, 5]);
  office.withhold({ kind: 'reserve', kiosk: 3, reserve: '50.1' }, [12, 1]);
  for (const numbers of ['match=14-15', 'gala=11', 'match=11 gala=11'])
    expect(office.type(`withhold release ${id} ${numbers}`)).toMatchObject({ said: { code: 'withheld_lacks' } });
  expect(office.type(`withhold release ${id} match=10-12, 14`)).toMatchObject({ rest: 2 });
  expect(office.free.slice(0, 3)).toEqual([11, 14, 15]);
  expect(office.type('withhold release 1-1')).toMatchObject({ said: { code: 'withheld_unknown' } });
});

describe('forged data', () => {
  it('admit nobody, and change no capacity', () => {
    for (const doubt of [UNCERTAIN, outvoted()]) {
      const office = new Office();
      office.apply(recovery());
      const listVerdicts = () => ['2.1', '900.1', '900.1001'].flatMap((sale) => [11, 100, 101].map((number) => office.admit(sale, number)));
      const before = listVerdicts();
      office.withhold(doubt, EVERYTHING, [MAX_CAPACITY, MAX_CAPACITY]);
      expect(listVerdicts()).toEqual(before);
      expect(before.filter((verdict) => verdict?.ok)).toEqual([]);
      expect(office.matchEvent).toMatchObject({ capacity: 100, sold: 0 });
    }
  });

  it('take a tenth of the free seats, those that are sold next, however many logs name them', () => {
    const office = new Office();
    const ids = Array.from({ length: 30 }, (_, index) => office.withhold(outvoted(index), [1 + 3 * index, 90]));
    expect(office.matchEvent.remaining).toBe(90);
    expect(office.free[0]).toBe(21);
    office.settle();
    office.changeEvent({ capacity: 200 });
    expect(office.matchEvent.remaining).toBe(190);
    expect(office.type(`withhold confirm ${ids[0]}`)).toMatchObject({ ok: true });
    expect(office.free[0]).toBe(91);
  });

  it('take no seats that are held for customers', () => {
    const office = new Office();
    office.settle();
    office.execute({ op: 'hold', action: { kind: 'make', event: 'match', n: 80, for: 'Smith', until: '2090-01-01T00:00:00Z' } });
    office.withhold(outvoted(), EVERYTHING);
    expect(office.matchEvent).toMatchObject({ remaining: 18, heldBack: 2 });
  });

  it('withhold nothing from a kiosk that is marked as stolen', () => {
    const office = new Office();
    office.steal();
    expect(() => office.withhold(UNCERTAIN, EVERYTHING)).toThrow('kiosk_stolen');
  });
});

describe('the plan', () => {
  const numbers = [{ event: 'match', tickets: [13, 12, 12, 20] }];

  it('is empty the second time, and for an outvoted kiosk also after a release', () => {
    for (const doubt of [UNCERTAIN, outvoted()]) {
      const office = new Office();
      const [action] = planWithholding(office.shop, doubt, [...numbers, { event: 'unknown', tickets: [1] }]);
      office.execute({ op: 'withhold', action });
      expect(planWithholding(office.shop, doubt, numbers)).toEqual([]);
      office.type('withhold release 4-1');
      expect(planWithholding(office.shop, doubt, numbers)).toEqual(doubt === UNCERTAIN ? [action] : []);
      expect(office.matchEvent.withheld).toBeUndefined();
    }
  });

  it('is empty until the log has the command', () => {
    const shop = new ShopState();
    shop.apply(1, { ...bootstrap(event('match', 100)), version: 3 });
    expect(planWithholding(shop, UNCERTAIN, numbers)).toEqual([]);
  });

  it('has commands that fit into a page', () => {
    const ids = Array.from({ length: MAX_EVENTS }, (_, index) => String(index).padStart(64, 'e'));
    const shop = bootstrapSite(...ids.map((id) => event(id, MAX_CAPACITY)));
    const tickets = [0, 2, 4, 6, 8, 10].map((n) => MAX_CAPACITY - n);
    const actions = planWithholding(
      shop,
      UNCERTAIN,
      ids.map((id) => ({ event: id, tickets })),
    );
    for (const [index, action] of actions.entries()) {
      const command = commandSchema.parse({ op: 'withhold', action, requestId: `r${index}`, kiosk: 1, clerk: 'ann', issued: 0, at: 0 });
      expect(JSON.stringify(command).length).toBeLessThan(PAGE_BYTES);
      shop.apply(shop.applied + 1, batch(command));
    }
    expect(shop.events().filter(({ heldBack }) => heldBack !== tickets.length)).toEqual([]);
  });
});
