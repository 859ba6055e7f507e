import { describe, expect, it, vi } from 'vitest';
import { eventWords } from '../../../../shared/terminal/events/event';
import { applyOne, bootstrapSite, event } from '../../../core/tickets/fixtures';
import { createTypedKiosk } from '../testing/typedKiosk';

const STARTS = '2090-02-06T19:00:00-08:00';
const GAME = { ...event('first', 10), name: 'Harbor v Ridge', starts: STARTS };
const OK = { ok: true };
const refusedAs = (code: string) => ({ ok: false, said: { code } });
const TWICE = { ok: false, said: { code: 'game_exists', values: ['Harbor v Ridge', 'first'] } };
const UNTIMED = { ok: false, said: { code: 'game_may_exist', values: ['Harbor v Ridge', 'first'] } };

function open(first: object = {}, second?: object) {
  const shop = bootstrapSite({ ...GAME, ...first }, ...(second ? [{ ...GAME, id: 'second', ...second }] : []));
  const { send, type } = createTypedKiosk(shop);
  return {
    shop,
    type,
    create: (fields: object, id?: string) =>
      send({ op: 'event', id, action: { kind: 'create', event: { ...GAME, id: 'second', ...fields } } }),
    change: (fields: object) => send({ op: 'event', action: { kind: 'change', event: 'second', ...fields } }),
  };
}

describe('one game is one event', () => {
  it.each([
    [{}, {}, TWICE],
    [{}, { name: ' HARBOR  v. ridge' }, TWICE],
    [{}, { starts: '2090-02-07T03:00:00Z' }, TWICE],
    [{ uid: 'a' }, {}, TWICE],
    [{}, { uid: 'b' }, TWICE],
    [{ uid: 'a' }, { uid: 'a' }, refusedAs('event_imported')],
    [{ uid: 'a' }, { uid: 'b' }, OK],
    [{}, { starts: '2090-02-06T21:00:00-08:00' }, OK],
    [{}, { name: 'Harbor v Ridge II' }, OK],
    [{ starts: undefined }, { starts: undefined }, UNTIMED],
    [{ allDay: true }, { allDay: true, name: 'harbor v. ridge' }, UNTIMED],
    [{ allDay: true }, {}, UNTIMED],
    [{ uid: 'a' }, { allDay: true }, UNTIMED],
    [{ allDay: true }, { allDay: true, uid: 'b' }, OK],
    [{ allDay: true }, { allDay: true, starts: '2090-02-13T19:00:00-08:00' }, OK],
    [{ starts: undefined }, {}, { ...OK, details: { similar: [{ event: 'first' }] } }],
    [{}, { name: 'Harbor Men’s Soccer vs Ridge' }, { ...OK, details: { similar: [{ event: 'first' }] } }],
  ])('beside %j, a new one with %j', async (first, second, outcome) => {
    expect(await open(first).create(second)).toMatchObject(outcome);
  });

  it.each([
    ['postpone', TWICE],
    ['close', TWICE],
    ['cancel', OK],
  ])('after event %s', async (kind, outcome) => {
    const { type, create } = open();
    await type(`event ${kind} first`);
    expect(await create({})).toMatchObject(outcome);
  });

  it.each([
    [{ name: 'Other' }, { name: 'harbor v ridge' }, TWICE],
    [{ starts: undefined }, { starts: STARTS }, TWICE],
    [{ allDay: true }, { starts: STARTS }, TWICE],
    [{ starts: undefined }, { starts: STARTS, allDay: true }, UNTIMED],
    [{ allDay: true }, { name: 'Harbor V Ridge' }, OK],
    [{}, { capacity: 5, name: 'Harbor V Ridge', starts: STARTS }, OK],
  ])('an event with %j is changed by %j', async (second, change, outcome) => {
    expect(await open({}, second).change(change)).toMatchObject(outcome);
  });

  it('a doubleheader without times is entered with its option, which stays out of the log', async () => {
    const { type } = open({ starts: undefined });
    const line = 'event create second --capacity 5 --price adult=1 --name Harbor v Ridge';
    expect(await type(line)).toMatchObject(UNTIMED);
    expect(await type(`${line} --doubleheader`)).toMatchObject(OK);
    expect(await type('event change second --capacity 6')).toMatchObject(OK);
  });

  it('a repeated request still gets its result', async () => {
    const { create } = open({ name: 'Other' });
    expect([await create({}, 'a'), await create({}, 'a'), await create({ id: 'third' }, 'b')]).toMatchObject([
      OK,
      OK,
      refusedAs('game_exists'),
    ]);
  });
});

it.each([
  [['Adult', 'ADULT '], 'price_name_twice'],
  [['Adult', ' '], 'name_blank'],
])('no event gets the prices %j', async (names, code) => {
  const categories = names.map((name, index) => ({ id: `p${index}`, name, price: 100 }));
  expect(await open().create({ name: 'Other', categories })).toMatchObject(refusedAs(code));
  expect(await open({}, {}).change({ categories })).toMatchObject(refusedAs(code));
});

it('a game that is called off gets no new time, but its name can be corrected', async () => {
  const { shop, change } = open({}, { name: 'Other' });
  applyOne(shop, { op: 'event', action: { kind: 'cancel', event: 'second' } });
  for (const time of ['starts', 'ends', 'salesEnd'])
    for (const value of [null, '2091-01-01T10:00:00Z'])
      expect(await change({ [time]: value })).toMatchObject(refusedAs('cancelled_for_good'));
  expect(await change({ name: GAME.name })).toMatchObject(OK);
});

it.each([
  ['event create gala --capacity 1', 'event create GALA --capacity 1', 'event_exists'],
  ['package create duo --price 1 --tickets adult=2', 'package create Duo --price 1 --tickets adult=2', 'package_exists'],
  ['clerk add mia --pin 4711 --may all', 'clerk add Mia --pin 4711 --name Other', 'clerk_exists'],
  ['event cancel first', 'package create all --price 1 --tickets adult=1 --events first,second', 'package_event_past'],
])('after "%s", "%s" is refused', async (first, second, code) => {
  const { type } = open({}, {});
  expect([await type(first), await type(second)]).toMatchObject([OK, refusedAs(code)]);
});

it('a package keeps an event that was called off since, and a changed hold keeps its event', async () => {
  const { type } = open({}, { starts: '2091-01-01T19:00:00Z' });
  await type('package create all --price 1 --tickets adult=1 --events first,second');
  const { hold } = (await type('hold 2 second --until 2090-01-01T10:00 --for Band')) as { hold: string };
  expect(await type(`hold 3 --replaces ${hold} --until 2090-01-01T10:00 --for Band`)).toMatchObject({ event: 'second', n: 3 });
  await type('event cancel first');
  expect(await type('package change all --events second,first')).toMatchObject(OK);
});

it('a new start says that used tickets stay used', async () => {
  const { shop, type } = open({ starts: undefined });
  applyOne(shop, { op: 'buy', items: [{ event: 'first', category: 'adult', n: 1 }] });
  expect(applyOne(shop, { op: 'admit', action: 'in', sale: '2.1', event: 'first', number: 1, gate: 'first', secret: 0 })).toMatchObject(OK);
  expect(await type(`event change first --starts ${STARTS}`)).toMatchObject({ details: { hasUsedTickets: true } });
  expect(await type('event change first --price adult=1')).not.toHaveProperty('details.hasUsedTickets');
});

it('the response names a quota below what is sold, a comp that costs money, and an event with only comps', async () => {
  const { shop, type } = open();
  const say = async (line: string) => eventWords.formatResponse((await type(line)) as never, shop.venueSettings!);
  await type('buy 3 first/adult');
  expect(await say('event change first --quota adult=3')).not.toContain('BELOW');
  expect(await say('event change first --quota adult=2')).toMatch(/quota of 2 for \w+ is BELOW the 3 sold/);
  expect(await say('event create gala --capacity 5 --price guest=10 --comp guest')).toMatch(/ONLY COMPS.*\nthe comp Guest COSTS MONEY/);
  expect(await say('event create ball --capacity 5 --price adult=5,guest=0 --comp guest')).not.toMatch(/COMPS|COSTS/);
});

it.each([3, 4])('asks for the holds and lists to be realigned only in a log of version 4: %i', async (version) => {
  const shop = bootstrapSite(GAME);
  vi.spyOn(shop, 'commandsVersion', 'get').mockReturnValue(version);
  const { type, commands } = createTypedKiosk(shop);
  expect(await type('event revalidate first')).toMatchObject(OK);
  expect('realigns' in commands[0]!).toBe(version === 4);
});
