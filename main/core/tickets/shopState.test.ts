import { createHash } from 'node:crypto';
import { describe, expect, it, onTestFinished } from 'vitest';
import { type Command, commandSchema } from '../../../shared/commands';
import { type EventCommand, event as eventDefinition } from '../../../shared/commands/events/event.format';
import type { CommandResult } from '../../../shared/commands/results.format';
import { COMMANDS_VERSION } from '../../../shared/constants';
import { InvariantError } from '../../../shared/invariant';
import { ALPHA, NO_OP } from '../../paxos';
import type { Value } from '../formats/values';
import { applyOne, batch, bootstrap, bootstrapSite, buy, change, event } from './fixtures';
import { EXPIRY_SLOTS, RESULTS_KEPT_SLOTS, SaleMatcher, ShopState } from './index';

function openOffice(...pools: [string, number][]): ShopState {
  return bootstrapSite(...pools.map(([id, capacity]) => event(id, capacity)));
}

function run(shop: ShopState, ...commands: Command[]): readonly CommandResult[] {
  return shop.apply(shop.applied + 1, batch(...commands));
}

function fillWithNoOps(shop: ShopState, slot: number): void {
  while (shop.applied < slot) shop.apply(shop.applied + 1, NO_OP);
}

describe('the log', () => {
  it('is applied slot by slot, starting with the bootstrap', () => {
    const shop = new ShopState();
    expect(shop.applied).toBe(0);
    expect(shop.events()).toEqual([]);
    expect(() => shop.apply(2, NO_OP)).toThrow(InvariantError);
    expect(() => new ShopState().apply(1, NO_OP)).toThrow(/no-op in slot 1/);
    const bootstrapped = openOffice(['match', 100]);
    expect(bootstrapped.applied).toBe(1);
    expect(() => bootstrapped.apply(1, NO_OP)).toThrow(/slot 1 is applied after slot 1/);
    expect(() => bootstrapped.apply(2, bootstrap(event('other', 5)))).toThrow(/bootstrap in slot 2/);
  });

  it('has the events of the bootstrap in the same order', () => {
    const shop = openOffice(['zebra', 10], ['alpha', 20]);
    expect(shop.events()).toEqual([
      { ...event('zebra', 10), sold: 0, remaining: 10, open: true },
      { ...event('alpha', 20), sold: 0, remaining: 20, open: true },
    ]);
  });
});

it('knows which commands are too new for the version in the log', () => {
  // Pretend that `keep` comes with the next version.
  Object.assign(eventDefinition, { getMinVersion: ({ action }: EventCommand) => COMMANDS_VERSION + Number('keep' in action) });
  onTestFinished(() => void Reflect.deleteProperty(eventDefinition, 'getMinVersion'));
  const shop = openOffice(['match', 100]);
  const origin = { requestId: 'a', kiosk: 1, clerk: 'ann', issued: 0, at: 0 };
  const changeEvent = (changes: object): Command => ({ op: 'event', ...origin, action: { kind: 'change', event: 'match', ...changes } });
  const [oldCommand, newCommand] = [changeEvent({ capacity: 9 }), changeEvent({ keep: 9 })];
  expect([buy('a', '1 match'), oldCommand, newCommand].map((command) => shop.requiresNewerVersion(command))).toEqual([false, false, true]);
  // The command is not refused permanently, because this kiosk may simply not have applied the version entry yet.
  expect(shop.findKnownResult(newCommand)).toBeNull();
  shop.apply(2, { kind: 'version', version: COMMANDS_VERSION + 1 });
  expect(shop.requiresNewerVersion(newCommand)).toBe(false);
});

describe('buy', () => {
  it.each([
    ['2 match', {}, 'only 1 of Event match left, but 2 requested; choose fewer'],
    ['1 gala', {}, expect.stringMatching(/^Event gala is sold out; /)],
    ['1 opera', {}, 'there is no event "opera"; events: match, gala'],
    ['1 match/vip', {}, 'event match has no category "vip"; categories: adult, child'],
    ['1 match', { shift: 7 }, 'there is no shift 7; open one'],
    ['1 match', { payment: { kind: 'cash', given: 1_199 } }, 'the total is $12.00, but only $11.99 was given: $0.01 is missing'],
    ['1 match', { payment: { kind: 'free' } }, 'the total is $12.00, so it is not free; choose cash or card'],
  ] as const)('explains why it refuses %s %j', (items, fields, message) => {
    const shop = openOffice(['match', 1], ['gala', 1]);
    expect(run(shop, buy('a', '1 gala'), { ...buy('b', items), ...fields })[1]).toMatchObject({ ok: false, op: 'buy', message });
  });

  it('gives the printer the sale, once it is committed', () => {
    const shop = bootstrapSite({ ...event('match', 9), starts: '2026-11-28T19:00:00-08:00' });
    run(shop, buy('x', '9 opera'), buy('a', '2 match/child + 1 match', { kiosk: 2, clerk: 'ann', at: 77 }));
    const cancel = { op: 'cancel', requestId: 'c', kiosk: 1, clerk: 'ann', issued: 0, at: 1, target: 'unsold' };
    run(shop, buy('b', '1 match'), commandSchema.parse(cancel), buy('d', '1 match'));
    const line = { event: 'match', eventName: 'Event match', starts: '2026-11-28T19:00:00-08:00' };
    expect(shop.sale('2.2')).toEqual({
      sale: '2.2',
      requestId: 'a',
      slot: 2,
      kiosk: 2,
      clerk: 'ann',
      at: 77,
      status: 'live',
      total: 2_200,
      payment: { kind: 'cash', given: 2_200, change: 0, rounding: 0 },
      shift: null,
      receipts: 0,
      reversals: [],
      items: [
        {
          ...line,
          category: 'child',
          categoryName: 'Child',
          price: 500,
          tickets: [1, 2],
          printed: [0, 0],
          confirmed: [false, false],
          states: ['good', 'good'],
        },
        {
          ...line,
          category: 'adult',
          categoryName: 'Adult',
          price: 1_200,
          tickets: [3],
          printed: [0],
          confirmed: [false],
          states: ['good'],
        },
      ],
    });
    expect(shop.sale('3.1')?.requestId).toBe('b');
    expect([shop.findSaleByRequest('b')?.sale, shop.findSaleByRequest('unsold')]).toEqual(['3.1', null]);
    const { sales, next } = shop.sales.search(new SaleMatcher({}), shop.sales.count, 9, 9);
    expect([sales.map(({ requestId }) => requestId), next]).toEqual([['d', 'b', 'a'], null]);
    for (const id of ['2.1', '2.3', '4.1', '3', '', '2.2.2', '02.2', '2.02', '-1.1', ' 2.2', '1e0.1']) expect(shop.sale(id)).toBeNull();
  });
});

describe('printed tickets', () => {
  const toTickets = (...numbers: readonly number[]) => numbers.map((number) => ({ event: 'match', number }));
  const printCommand = (op: 'print' | 'confirm', requestId: string, sale: string, ...numbers: readonly number[]): Command =>
    commandSchema.parse({ op, requestId, kiosk: 1, clerk: 'ann', issued: 0, at: 1, sale, tickets: toTickets(...numbers) });
  const readMarks = (shop: ShopState) => shop.sale('2.1')!.items.map(({ printed, confirmed }) => ({ printed, confirmed }));

  it('are each noted as printed after their claim, and stay so after more claims and a snapshot', () => {
    const shop = openOffice(['match', 10]);
    run(shop, buy('a', '3 match'));
    expect(applyOne(shop, printCommand('confirm', 'early', '2.1', 1))).toMatchObject({ ok: false, reason: 'not_allowed' });
    expect(applyOne(shop, printCommand('print', 'p1', '2.1', 1, 2))).toMatchObject({ ok: true, copies: [0, 0] });
    expect(applyOne(shop, printCommand('confirm', 'c1', '2.1', 2))).toEqual({ ok: true, op: 'confirm', sale: '2.1', slot: 5 });
    expect(applyOne(shop, printCommand('confirm', 'c1', '2.1', 2))).toMatchObject({ ok: true, duplicate: true });
    expect(applyOne(shop, printCommand('confirm', 'c2', '2.1', 2, 3))).toMatchObject({ ok: false, reason: 'not_allowed' });
    expect(applyOne(shop, printCommand('print', 'p2', '2.1', 2))).toMatchObject({ ok: true, copies: [1] });
    const expected = [{ printed: [1, 2, 0], confirmed: [false, true, false] }];
    expect(readMarks(shop)).toEqual(expected);
    expect(readMarks(new ShopState(shop.snapshot()))).toEqual(expected);
    expect(applyOne(shop, printCommand('confirm', 'c3', '2.1', 7))).toMatchObject({ ok: false, reason: 'unknown_sale' });
  });

  it('have a receipt with claims of its own: one original, also for a voided sale', () => {
    const shop = openOffice(['match', 10]);
    run(shop, buy('a', '2 match'), buy('b', '1 match'));
    const receipt = (requestId: string, sale = '2.1') =>
      commandSchema.parse({ op: 'print', requestId, kiosk: 1, clerk: 'ann', issued: 0, at: 1, sale, tickets: [], receipt: true });
    expect(applyOne(shop, receipt('p1'))).toEqual({ ok: true, op: 'print', sale: '2.1', copies: [0], slot: 3 });
    expect(applyOne(shop, receipt('p1'))).toMatchObject({ ok: true, copies: [0], duplicate: true });
    expect(applyOne(shop, receipt('p2'))).toMatchObject({ ok: true, copies: [1] });
    expect(applyOne(shop, printCommand('print', 'p2', '2.1', 1))).toMatchObject({ ok: false, reason: 'id_reused' });
    // The receipt was printed, so the sale can't be cancelled and must be voided, even though none of its tickets was printed.
    expect(applyOne(shop, { op: 'cancel', target: 'a' })).toMatchObject({ ok: false, reason: 'printed' });
    expect(shop.sale('2.1')).toMatchObject({ status: 'live', receipts: 2, items: [{ printed: [0, 0] }] });
    expect(shop.sale('2.2')).toMatchObject({ receipts: 0 });
    expect(applyOne(shop, { op: 'void', sale: '2.1' })).toMatchObject({ ok: true });
    expect(applyOne(shop, receipt('p3'))).toMatchObject({ ok: true, copies: [2] });
    for (const state of [shop, new ShopState(shop.snapshot())]) {
      expect(state.sale('2.1')).toMatchObject({ status: 'void', receipts: 3 });
      const voidSales = state.sales.search(new SaleMatcher({ status: 'void' }), state.sales.count, 9, 100).sales;
      expect(voidSales.map((sale) => state.view(sale).sale)).toEqual(['2.1']);
    }
    for (let n = 3; n < 80; n += 1) run(shop, receipt(`more-${n}`));
    expect(shop.sale('2.1')).toMatchObject({ status: 'void', receipts: 63 });
    expect(applyOne(shop, receipt('p9', '9.9'))).toMatchObject({ ok: false, reason: 'unknown_sale' });
    const emptyPrint = { ...receipt('x'), receipt: undefined };
    for (const invalid of [emptyPrint, { ...receipt('x'), tickets: toTickets(1) }])
      expect(commandSchema.safeParse(invalid).success).toBe(false);
  });
});

describe('exactly once', () => {
  it('refuses other contents under a used id, and keeps the first request', () => {
    const shop = openOffice(['match', 10]);
    const first = applyOne(shop, buy('a', '2 match'));
    for (const other of [
      buy('a', '3 match'),
      buy('a', '2 match/child'),
      buy('a', '1 match + 1 match'),
      buy('a', '2 gala'),
      change('a', 'add', 4),
    ]) {
      expect(shop.findKnownResult(other)).toMatchObject({ ok: false, op: other.op, reason: 'id_reused' });
      expect(applyOne(shop, other)).toMatchObject({ reason: 'id_reused', duplicate: true });
    }
    expect(shop.findKnownResult(buy('a', '2 match'))).toEqual(first);
    expect(shop.events()[0]).toMatchObject({ sold: 2 });
    run(shop, buy('r', '99 match'));
    expect(shop.findKnownResult(buy('r', '98 match'))).toMatchObject({ reason: 'id_reused' });
    run(shop, change('c', 'add', 4, { outcome: 'already' }));
    expect(shop.findKnownResult(buy('c', '1 match'))).toMatchObject({ reason: 'id_reused' });
    expect(shop.findKnownResult(change('c', 'remove', 4))).toMatchObject({ reason: 'id_reused' });
    expect(shop.findKnownResult(change('c', 'add', 5))).toMatchObject({ reason: 'id_reused' });
  });

  it('refuses a request that is too old, even before it enters the log', () => {
    const shop = openOffice(['match', 10]);
    fillWithNoOps(shop, EXPIRY_SLOTS + 1);
    const lateBuy = buy('a', '1 match', { issued: 1 });
    expect(shop.findKnownResult(lateBuy)).toBeNull();
    // Applied in slot EXPIRY_SLOTS + 2: a command issued in slot 1 is one slot too late, one issued in slot 2 is in time.
    const [expired, inTime] = run(shop, lateBuy, buy('b', '1 match', { issued: 2 }));
    expect(expired).toMatchObject({ ok: false, reason: 'expired' });
    expect(inTime).toMatchObject({ ok: true });
    expect(shop.findKnownResult(lateBuy)).toEqual(expired);
    expect(shop.findKnownResult(buy('c', '1 match', { issued: 1 }))).toMatchObject({ reason: 'expired' });
    expect(shop.findKnownResult(change('d', 'add', 4, { issued: 1 }))).toMatchObject({ op: 'change', reason: 'expired' });
  });

  it('remembers sales for ever and refusals for a while, and refuses old requests after that', () => {
    const shop = openOffice(['match', 3]);
    run(shop, buy('sold', '1 match'), buy('refused', '3 match'), change('done', 'add', 1, { outcome: 'already' }));
    fillWithNoOps(shop, 2 + RESULTS_KEPT_SLOTS);
    expect(shop.findKnownResult(buy('refused', '3 match'))).toMatchObject({ reason: 'not_enough', remaining: 2 });
    fillWithNoOps(shop, 3 + RESULTS_KEPT_SLOTS);
    expect(shop.findKnownResult(buy('refused', '3 match'))).toMatchObject({ reason: 'expired' });
    expect(applyOne(shop, buy('refused', '2 match'))).toMatchObject({ ok: false, reason: 'expired' });
    expect(shop.findKnownResult(buy('sold', '1 match'))).toMatchObject({ ok: true, sale: '2.1' });
    expect(applyOne(shop, buy('sold', '1 match'))).toMatchObject({ ok: true, sale: '2.1', duplicate: true });
    expect(shop.findKnownResult(change('done', 'add', 1))).toMatchObject({ ok: true, slot: 2 });
    // The late retry with other items was stored as a new refusal, so the original request now counts as a reuse of its id.
    expect(shop.findKnownResult(buy('refused', '3 match'))).toMatchObject({ reason: 'id_reused' });
  });
});

describe('change', () => {
  it('takes effect once, and a repeat with another address gets the same answer', () => {
    const shop = openOffice(['match', 3]);
    const { members } = bootstrap();
    const add = change('c', 'add', 4);
    const configuration: Value = { kind: 'configuration', command: add, members };
    expect(shop.findKnownResult(add)).toBeNull();
    expect(shop.apply(2, configuration)).toEqual([{ ok: true, op: 'change', slot: 2 }]);
    expect(shop.apply(3, configuration)).toEqual([{ ok: true, op: 'change', slot: 2, duplicate: true }]);
    const withAddress = change('c', 'add', 4, { change: { kind: 'add', kiosk: 4, host: '127.0.0.1', port: 7404 } });
    expect(shop.findKnownResult(withAddress)).toMatchObject({ ok: true });
  });

  it('is refused while another change is not yet in force', () => {
    const shop = openOffice(['match', 3]);
    const { members } = bootstrap();
    const configuration = (id: string): Value => ({ kind: 'configuration', command: change(id, 'add', 4), members });
    shop.apply(2, configuration('c'));
    expect(shop.apply(3, configuration('d'))).toMatchObject([{ ok: false, op: 'change', reason: 'change_pending' }]);
    expect(shop.memberships.map(({ slot }) => slot)).toEqual([1, 2]);
    for (let slot = 4; slot < 2 + ALPHA; slot += 1) shop.apply(slot, NO_OP);
    expect(shop.apply(2 + ALPHA, configuration('e'))).toMatchObject([{ ok: true }]);
    expect(shop.memberships.map(({ slot }) => slot)).toEqual([1, 2, 2 + ALPHA]);
  });

  it('never expires, however long it waited for the new kiosk', () => {
    const shop = openOffice(['match', 3]);
    fillWithNoOps(shop, EXPIRY_SLOTS + 5);
    const slot = shop.applied + 1;
    const command = change('c', 'add', 4);
    expect(shop.apply(slot, { kind: 'configuration', command, members: bootstrap().members })).toEqual([{ ok: true, op: 'change', slot }]);
    expect(shop.findKnownResult(command)).toEqual({ ok: true, op: 'change', slot });
  });

  it("gets the leader's answer from the batch if it changes nothing", () => {
    const shop = openOffice(['match', 3]);
    const outcomes = ['already', 'change_pending', 'unknown_kiosk', 'not_allowed'] as const;
    const results = run(shop, ...outcomes.map((outcome) => change(outcome, 'remove', 7, { outcome })));
    expect(results).toMatchObject([
      { ok: true, op: 'change', slot: 2 },
      { ok: false, op: 'change', reason: 'change_pending', message: 'another membership change is still pending; try again later' },
      { ok: false, op: 'change', reason: 'unknown_kiosk', message: 'this site has no kiosk 7, so nothing was changed; its kiosks are 1' },
      { ok: false, op: 'change', reason: 'not_allowed', message: "kiosk 7 is the last member and can't be removed; add another one first" },
    ]);
    expect(applyOne(shop, change('plain', 'add', 4))).toMatchObject({ ok: false, reason: 'not_allowed' });
    // A change with a different `outcome` is still the same request, because the leader sets that field and not the client.
    expect(shop.findKnownResult(change('unknown_kiosk', 'remove', 7))).toEqual(results[2]);
  });
});

describe('resolve', () => {
  it('fills in the first event and its first category', () => {
    const shop = openOffice(['match', 3], ['gala', 3]);
    expect(shop.resolveItems([{ n: 2 }], 0)).toEqual({ ok: true, items: [{ event: 'match', category: 'adult', n: 2 }] });
    const requested = [
      { n: 1, event: 'gala' },
      { n: 3, category: 'child' },
    ];
    expect(shop.resolveItems(requested, 0)).toEqual({
      ok: true,
      items: [
        { event: 'gala', category: 'adult', n: 1 },
        { event: 'match', category: 'child', n: 3 },
      ],
    });
  });

  it('lists the known ones if something is unknown', () => {
    const shop = openOffice(['match', 3], ['gala', 3]);
    const refusal = (message: string) => ({ ok: false, refusal: { message } });
    expect(shop.resolveItems([{ n: 1, event: 'opera' }], 0)).toMatchObject(refusal('there is no event "opera"; events: match, gala'));
    const withVip = [{ n: 1 }, { n: 1, event: 'gala', category: 'vip' }];
    expect(shop.resolveItems(withVip, 0)).toMatchObject(refusal('event gala has no category "vip"; categories: adult, child'));
    expect(new ShopState().resolveItems([{ n: 1 }], 0)).toMatchObject(refusal('this site has no events yet; ask a manager to add one'));
    const withManyEvents = openOffice(...Array.from({ length: 30 }, (_, index): [string, number] => [`e${index}`, 1]));
    expect(withManyEvents.resolveItems([{ n: 1, event: 'x' }], 0)).toMatchObject({
      refusal: { message: expect.stringMatching(/e10, e11 and 18 more$/) },
    });
  });
});

describe('the hash chain', () => {
  it('does not depend on the order of keys, but on values, results and their order', () => {
    const hashAfter = (...commands: Command[]) => {
      const shop = openOffice(['match', 9]);
      run(shop, ...commands);
      return shop.hash;
    };
    const command = buy('a', '1 match');
    const reversedKeys = Object.fromEntries(Object.entries(command).reverse()) as unknown as Command;
    expect(hashAfter(reversedKeys)).toBe(hashAfter(command));
    const hashes = [
      openOffice(['match', 9]).hash,
      openOffice(['match', 8]).hash,
      hashAfter(command),
      hashAfter(buy('b', '1 match')),
      hashAfter(buy('a', '2 match')),
      hashAfter(command, buy('b', '1 match')),
      hashAfter(buy('b', '1 match'), command),
    ];
    expect(new Set(hashes).size).toBe(hashes.length);
  });

  it('is the same whenever it is computed', () => {
    const [eager, lazy] = [openOffice(['match', 9]), openOffice(['match', 9])];
    const hashes: string[] = [];
    const lazyHashes: (() => string)[] = [];
    for (const id of ['a', 'b', 'c', 'd', 'e']) {
      run(eager, buy(id, '1 match'));
      hashes.push(eager.hash);
      run(lazy, buy(id, '1 match'));
      lazyHashes.push(lazy.lazyHash());
    }
    for (const index of [1, 0, 3, 4, 2]) expect(lazyHashes[index]!()).toBe(hashes[index]);
    expect(lazy.hash).toBe(eager.hash);
  });

  it('is the same in every version, because kiosks are updated one after another', () => {
    const sha256 = (text: string) => createHash('sha256').update(text).digest('hex');
    const eventSpec = { id: 'match', name: 'Match', capacity: 3, categories: [{ id: 'adult', name: 'Adult', price: 1_200 }] };
    const shop = bootstrapSite(eventSpec);
    run(shop, buy('a', '2 match'), buy('b', '2 match'));
    shop.apply(3, NO_OP);
    // The expected hash input is written out by hand. It has sorted keys, and contains no ballots or message texts.
    const bootstrapJson =
      `{"enrolments":[{"by":null,"kiosk":1,"link":"${'site1'.padEnd(43, 'l')}","signature":"${'0'.repeat(86)}","signing":"${'site1'.padEnd(43, 's')}"}],` +
      '"events":[{"capacity":3,"categories":[{"id":"adult","name":"Adult","price":1200}],"id":"match","name":"Match"}],"kind":"bootstrap",' +
      '"locality":{"currency":"USD","place":"Harder Stadium","region":"US","timeZone":"America/Los_Angeles"},' +
      '"members":[{"host":"127.0.0.1","incarnation":"incarnation1","name":"One","node":1,"port":7401,"priority":0}],"uid":"uid00000",' +
      `"version":${COMMANDS_VERSION}}`;
    const buyJson = (id: string) =>
      `{"at":0,"clerk":"operator","issued":0,"items":[{"category":"adult","event":"match","n":2}],"kiosk":1,"op":"buy","requestId":"${id}"}`;
    const results =
      '[{"items":[{"category":"adult","categoryName":"Adult","event":"match","n":2,"tickets":[1,2]}],"ok":true,"op":"buy","payment":{"change":0,"given":2400,"kind":"cash","rounding":0},"remaining":1,"sale":"2.1","shift":null,"slot":2,"total":2400},' +
      '{"message":"","ok":false,"op":"buy","reason":"not_enough","remaining":1}]';
    const hash1 = sha256(`${sha256('quorum-kiosk')} 1 ${bootstrapJson} []`);
    const hash2 = sha256(`${hash1} 2 {"at":0,"commands":[${buyJson('a')},${buyJson('b')}],"kind":"batch"} ${results}`);
    expect(shop.hash).toBe(sha256(`${hash2} 3 {"kind":"no-op"} []`));
  });
});
