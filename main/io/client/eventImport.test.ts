import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { type Request, requestSchema } from '../../../shared/api/requests';
import type { Response } from '../../../shared/api/responses';
import { canImport, orderForImport, planImport, toImportAction } from '../../../shared/calendar/plan';
import { readCalendar } from '../../../shared/calendar/read';
import type { EventAction } from '../../../shared/commands/events/event.format';
import { MAX_EVENTS, UID_LENGTH_MAX } from '../../../shared/constants';
import { parseDayRange } from '../../../shared/domain/day';
import { getEventPhase, isOnDay } from '../../../shared/domain/events/eventTimes';
import { buildCalendar, buildGame, IMPOSSIBLE_RULE } from '../../../shared/testing/calendar';
import { byDepth, DEPTH } from '../../../shared/testing/depth';
import { tempPath } from '../../../shared/testing/folder';
import type { ShopState } from '../../core/tickets';
import { applyOne, bootstrapSite, buy, event } from '../../core/tickets/fixtures';
import { formatImport as formatForSite, importEvents, readCalendarWithTimeout } from './eventImport';
import { STATUS, showResponse } from './testing/service';

const EXAMPLE = path.resolve(import.meta.dirname, '../../../docs/examples/ucsb-soccer/season.ics');
const TEMPLATE = '--capacity 50 --price adult=12,child=5';
const HOME = 'LOCATION:Harder Stadium';

let shop: ShopState;
beforeEach(() => {
  vi.setSystemTime('2027-01-01T12:00:00Z');
  shop = bootstrapSite(event('parking', 10));
});

const toCommand = (action: EventAction) => ({
  op: 'event' as const,
  action,
  requestId: `r${shop.applied}`,
  kiosk: 1,
  clerk: 'operator',
  issued: shop.applied,
  at: 0,
});
const apply = (action: EventAction) => applyOne(shop, toCommand(action));

/** Stands in for a kiosk, with the real schemas and the real state machine. */
async function execute(request: Request): Promise<Response> {
  requestSchema.parse(request);
  if (request.op === 'event') return apply(request.action) as unknown as Response;
  if (request.op !== 'show') return STATUS;
  const shown = showResponse(request, 1);
  return { ...shown, state: { ...shown.state, events: shop.events() } };
}

async function importGames(options: string, ...games: string[]) {
  const file = tempPath('the season.ics');
  await writeFile(file, buildCalendar(...games));
  return importEvents(`${file} ${TEMPLATE} ${options}`, execute);
}

const listIds = () =>
  shop
    .events()
    .slice(1)
    .map(({ id }) => id);
const findEvent = (uid: string) => shop.events().find((other) => other.uid === uid)!;

const formatImport = (response: Parameters<typeof formatForSite>[0]) => formatForSite(response, STATUS);

describe('a first import', () => {
  it('takes only the upcoming games at the site’s place, and nothing in a dry run', async () => {
    const dryRun = formatImport(await importEvents(`${EXAMPLE} --dry-run`, execute));
    expect(dryRun).toContain('11/07/2027 (time TBA)');
    expect(dryRun).toContain('nothing was changed: 5 new, 0 moved, 0 linked, 0 unchanged, 3 skipped, 1 past');
    expect(await importEvents(EXAMPLE, execute)).toMatchObject({ reason: 'bad_request' });
    expect(listIds()).toEqual([]);
    await importEvents(`${EXAMPLE} ${TEMPLATE} --match "men's soccer"`, execute);
    expect(listIds()).toEqual(['stanford-08-27', 'uc-san-diego-09-19-2', 'sacramento-s-11-07']);
    expect(findEvent('game-2@athletics.example')).toMatchObject({ capacity: 50, categories: [{ price: 1_200 }, { price: 500 }] });
    await importEvents(`${EXAMPLE} ${TEMPLATE} --place the thunderdome`, execute);
    expect(listIds()).toHaveLength(4);
    await importEvents(`${EXAMPLE} ${TEMPLATE} --all`, execute);
    expect(listIds()).toHaveLength(8);
  });

  it('adds each game once if two kiosks import at once', async () => {
    const otherKiosk = async (request: Request) => {
      // This kiosk gives its events different ids, so that only the uid can reveal the duplicates.
      if (request.op !== 'event' || request.action.kind !== 'create') return execute(request);
      return execute({ ...request, action: { kind: 'create', event: { ...request.action.event, id: `x${shop.applied}` } } });
    };
    const staleState = Promise.resolve(showResponse({ op: 'show' }, 1));
    const responses = await Promise.all(
      [execute, otherKiosk].map((kiosk) =>
        importEvents(`${EXAMPLE} ${TEMPLATE}`, (request) => (request.op === 'show' ? staleState : kiosk(request))),
      ),
    );
    expect(responses).toMatchObject([{ ok: true }, { ok: true }]);
    expect(listIds()).toHaveLength(5);
  });

  it('reports how far it got, and a second import adds the rest', async () => {
    const failing = async (request: Request): Promise<Response> =>
      listIds().length < 2 ? execute(request) : { ok: false, op: 'event', reason: 'no_majority', message: 'cut off' };
    expect(formatImport(await importEvents(`${EXAMPLE} ${TEMPLATE}`, failing))).toMatch(/2 new.*\ncut off$/);
    expect(formatImport(await importEvents(`${EXAMPLE} ${TEMPLATE}`, execute))).toContain('3 new, 0 moved, 0 linked, 2 unchanged');
  });

  it('links a game that was typed by hand, and freezes one that may have been', async () => {
    apply({ kind: 'create', event: { ...event('typed', 9), name: 'UCSB v UC San Diego', starts: '2027-09-19T19:00:00-07:00' } });
    apply({ kind: 'create', event: { ...event('opener', 9), name: 'Opening night', starts: '2027-08-27T19:00:00-07:00' } });
    expect(formatImport(await importEvents(`${EXAMPLE} ${TEMPLATE}`, execute))).toMatch(/may be opener.*3 new, 0 moved, 1 linked/s);
    expect(findEvent('game-8@athletics.example')).toMatchObject({ id: 'typed', name: 'UCSB v UC San Diego', capacity: 9 });
  });

  it('knows the opponent in a feed that names the visitor first', async () => {
    apply({ kind: 'create', event: { ...event('gala', 9), name: 'Wheaton alumni gala', starts: '2027-01-11T12:00:00-08:00' } });
    const games = ['Babson vs. Wheaton (Mass.)', 'MIT vs. Wheaton (Mass.)', 'Wheaton (Mass.) at WPI'];
    await importGames('', ...games.map((name, day) => buildGame(name, `(Men's Basketball) ${name}`, `:2027011${day}T190000`)));
    expect(listIds()).toEqual(['gala', 'babson-01-10', 'mit-01-11']);
  });

  it('lets the user’s filter win over the guess of the venue', async () => {
    const games = [
      'Volleyball vs Elk|Gym',
      'Volleyball vs Fox|Gym',
      'Volleyball vs Owl|Gym',
      'Soccer vs Ram|Field',
      'Soccer at Yak|Park',
    ].map((game, day) => buildGame(`g${day}`, game.split('|')[0]!, `:2027011${day}T190000`, `LOCATION:${game.split('|')[1]}`));
    expect(formatImport(await importGames('--match Soccer', ...games))).toContain('looks like an away game; --place or --all takes it');
    expect(listIds()).toEqual(['ram-01-13']);
    expect(formatImport(await importGames('--match Soccer --place Park', ...games))).toContain('taken as you asked');
    expect(listIds()).toEqual(['ram-01-13', 'yak-01-14']);
  });

  it('changes nothing if the site has no room for all, or the file is bad', async () => {
    const series = buildGame('a', 'Show', ':20270109T190000', HOME, `RRULE:FREQ=DAILY;COUNT=${MAX_EVENTS}`);
    expect(await importGames('', series)).toMatchObject({ said: { code: 'calendar_no_room' } });
    expect(await importEvents(import.meta.dirname, execute)).toMatchObject({ said: { code: 'file_not_read' } });
    expect(await importEvents(import.meta.filename, execute)).toMatchObject({ said: { code: 'not_a_calendar' } });
    expect(() => readCalendarWithTimeout(buildCalendar(buildGame('a', 'A', ':20270109T190000', IMPOSSIBLE_RULE)), 'UTC', 100)).toThrow(
      'too long',
    );
    expect(listIds()).toEqual([]);
  });
});

describe('a second import', () => {
  it.each(['a', ''])('moves a game with the uid %j only when asked, and keeps what was changed by hand', async (uid) => {
    await importGames('', buildGame(uid, 'Us vs A', ':20270109T190000', HOME));
    const [id = ''] = listIds();
    apply({ kind: 'change', event: id, name: 'Derby', capacity: 70, salesEnd: '2027-01-09T20:00:00-08:00' });
    applyOne(shop, buy('sale', `2 ${id}`));
    const moved = buildGame(uid, '[W] Us vs A', ':20270110T140000', HOME);
    expect(await importGames('--all', moved)).toMatchObject({
      games: [{ status: 'moved', outcome: 'skipped', sold: 2, from: { starts: '2027-01-09T19:00:00-08:00' } }],
    });
    await importGames('--moves', moved);
    expect(shop.events().slice(1)).toMatchObject([
      { name: 'Derby', capacity: 70, starts: '2027-01-10T14:00:00-08:00', salesEnd: '2027-01-10T15:00:00-08:00' },
    ]);
    expect(await importGames('', moved)).toMatchObject({ games: [{ status: 'unchanged' }] });
  });

  it.each([
    ['Us vs A', 'LOCATION:Reno'],
    ['Us at A', ''],
  ])('tells that an imported game is now %j with %j', async (name, place) => {
    const other = buildGame('b', 'Us vs B', ':20270116T190000', HOME);
    await importGames('', buildGame('a', 'Us vs A', ':20270109T190000', HOME), other);
    const lines = formatImport(await importGames('', buildGame('a', name, ':20270109T190000', place), other)).split('\n');
    expect(lines.map((line) => line.includes('check its place'))).toEqual([true, false, false]);
  });

  it.each([
    ['has left the file', 'Us vs Riverton', []],
    ['was renamed here', 'Derby', []],
    ['is cancelled in the file', 'Us vs Riverton', [buildGame('0308-R', 'Us vs Riverton', ':20270308T190000', HOME, 'STATUS:CANCELLED')]],
  ])('never creates a game that may be an event which %s', async (_how, name, others) => {
    await importGames('', buildGame('0308-R', 'Us vs Riverton', ':20270308T190000', HOME));
    apply({ kind: 'change', event: 'riverton-03-08', name });
    const response = await importGames('--all --moves', buildGame('0311-R', 'Us vs Riverton', ':20270311T190000', HOME), ...others);
    expect(formatImport(response)).toContain('may be riverton-03-08');
    expect(listIds()).toEqual(['riverton-03-08']);
  });

  it('cancels nothing, and recognises a game whose uid has changed', async () => {
    const game = (uid: string, day: number, line = '') => buildGame(uid, `Us vs ${day}`, `:202701${day}T190000`, HOME, line);
    await importGames('', game('a', 11), game('b', 12), game('c', 13));
    expect(await importGames('--all --moves', game('a', 11, 'STATUS:CANCELLED'), game('new', 12))).toMatchObject({
      games: [{ status: 'cancelled' }, { status: 'typed' }],
      missing: ['13-01-13'],
    });
    expect(shop.events().map(({ open }) => open)).toEqual([true, true, true, true]);
  });
});

describe('a game that is rained out', () => {
  const game = (name: string, day: string, uid = 'a') => buildGame(uid, name, `:202701${day}T190000`, HOME);
  const [original, postponed, replay] = [game('Us vs A', '09'), game('POSTPONED: Us vs A', '09'), game('Us vs A', '16')];
  const id = 'a-01-09';
  beforeEach(async () => void (await importGames('', original)));

  it.each(['2027-01-09', '2027-01-11'])('is postponed by its feed on %s, and moved by its new date', async (today) => {
    apply({ kind: 'change', event: id, salesEnd: '2027-01-09T20:00:00-08:00' });
    vi.setSystemTime(`${today}T12:00:00Z`);
    expect(formatImport(await importGames('', postponed))).toContain('0 moved, 1 postponed');
    expect(findEvent('a')).toMatchObject({ postponed: true, open: false });
    vi.setSystemTime('2027-01-13T12:00:00Z');
    expect(await importGames('--all --moves', postponed)).toMatchObject({ games: [{ status: 'postponed', outcome: 'skipped' }] });
    expect(await importGames('', replay)).toMatchObject({ games: [{ status: 'moved', outcome: 'imported' }] });
    expect(findEvent('a')).toMatchObject({ open: true, starts: '2027-01-16T19:00:00-08:00', salesEnd: '2027-01-16T20:00:00-08:00' });
  });

  it.each([
    ['postpone', original, 'postponed_here'],
    ['cancel', replay, 'cancelled_here'],
    ['cancel', postponed, 'cancelled_here'],
  ] as const)('is not called imported after a manager’s %s', async (kind, entry, status) => {
    apply({ kind, event: id });
    expect(await importGames('--all --moves', entry)).toMatchObject({ games: [{ status, outcome: 'skipped' }] });
    expect(findEvent('a').open).toBe(false);
  });

  it('keeps a new date that a manager entered before the feed did', async () => {
    apply({ kind: 'change', event: id, starts: '2027-01-16T19:00:00-08:00' });
    await importGames('--all --moves', postponed);
    expect(findEvent('a').open).toBe(true);
  });

  it('is not added twice if its new date has an entry of its own', async () => {
    const games = [postponed, game('Us vs A', '16', 'b')];
    expect(await importGames('', ...games)).toMatchObject({ games: [{ outcome: 'imported' }, { similar: id, outcome: 'skipped' }] });
  });

  it('follows its feed even if it was typed by hand', async () => {
    apply({ kind: 'create', event: { ...event('typed', 9), name: 'Derby with B', starts: '2027-01-10T19:00:00-08:00' } });
    await importGames('', game('Us vs B (postponed)', '10', 'b'));
    await importGames('', game('Us vs B', '17', 'b'));
    expect(findEvent('b')).toMatchObject({ id: 'typed', starts: '2027-01-17T19:00:00-08:00', open: true });
  });
});

/** A game at a time such as `0109T12`, in 2027. */
const gameAt = (uid: string, time: string, name = 'Us vs A') => buildGame(uid, name, `:2027${time}0000`, HOME);
const listTimes = () => shop.events().flatMap(({ starts }) => starts?.slice(5, 13).replace('-', '') ?? []);

/** Returns every rotation of a list, forwards and backwards. For three items, these are all orders. */
const listOrders = <T>(items: readonly T[]) =>
  items.map((_, index) => [...items.slice(index), ...items.slice(0, index)]).flatMap((order) => [order, order.toReversed()]);

/** Imports at most `limit` games as the window does, for a manager who takes the first answer to each question. Returns their number. */
function importWithAnswers(games: readonly string[], limit = games.length): number {
  const { entries } = readCalendar(buildCalendar(...games), STATUS.timeZone, Date.now());
  const moves = new Map<string, string>();
  const plan = (events = shop.events()) => planImport(entries, events, STATUS, Date.now(), moves).games;
  // The window lists events in the order of their creation, and `show` by date.
  const [parking, ...imported] = shop.events();
  const [asCreated, ...others] = listOrders(imported).map((events) => plan([parking!, ...events]));
  for (const other of others) expect(other, 'the plan for another order of the events').toEqual(asCreated);
  for (const [index, { uid }] of entries.entries()) {
    const [first] = plan()[index]!.similar;
    if (first !== undefined) moves.set(uid, first.id);
  }
  const chosen = orderForImport(plan().filter(canImport)).slice(0, limit);
  for (const game of chosen) {
    const action = toImportAction(game, event('template', 9));
    requestSchema.parse({ op: 'event', action });
    expect(apply(action)).toMatchObject({ ok: true });
  }
  return chosen.length;
}

describe.each([
  ['UIDs that name the time', (time: string) => time],
  ['new UIDs in each file', (time: string) => `${time}-${Date.now()}`],
  ['no UIDs', () => ''],
])('a past game that nobody postponed, with %s', (_kind, toUid) => {
  const game = (time: string, name?: string) => gameAt(toUid(time), time, name);
  const id = 'a-01-09';
  const earlier = () => game('0102T19', 'Us vs B');
  const scan = (action: 'in' | 'out') =>
    expect(
      applyOne(shop, { ...toCommand({ kind: 'open', event: id }), op: 'admit', action, sale, event: id, number: 1, gate: id }).ok,
    ).toBe(true);
  let sale: string;
  beforeEach(async () => {
    await importGames('--reentry yes', earlier(), game('0109T19'));
    applyOne(shop, buy('sale', `6 ${id}`));
    sale = `${shop.applied}.1`;
    vi.setSystemTime('2027-02-20T12:00:00Z');
  });

  it.each([
    ['an earlier game', earlier],
    ['the next week’s game', () => game('0116T19', 'Us at C')],
    ['it as postponed', () => game('0109T19', 'POSTPONED: Us vs A')],
    ['it as cancelled', () => game('0109T19', 'CANCELLED: Us vs A')],
  ])('is asked about if the file lists %s', async (_name, other) => {
    const games = [other(), game('0501T19')];
    const response = await importGames('--all --moves --dry-run', ...games);
    expect(formatImport(response)).toContain(`may be ${id}, with 6 sold that the move makes valid again`);
    expect(response.missing).toEqual([]);
    expect([importWithAnswers(games), importWithAnswers(games)]).toEqual([1, 0]);
    expect(listTimes()).toEqual(['0102T19', '0501T19']);
  });

  const rename = () => apply({ kind: 'change', event: id, name: 'Derby' });
  it.each<[string, () => string[], (() => unknown)?]>([
    ['it is still listed', () => [earlier(), game('0109T19')]],
    ['it is listed with another time and name', () => [earlier(), game('0109T20', 'Us vs A - Senior Night')], rename],
    ['the file has no past games', () => [game('0301T19', 'Us vs C')]],
    ['the file has only the last weeks', () => [game('0206T19', 'Us vs C')]],
    ['its guest came and left', () => [earlier()], () => [scan('in'), scan('out')]],
    ['it was called off', () => [earlier()], () => apply({ kind: 'cancel', event: id })],
    ['it was 91 days ago', () => [earlier()], () => vi.setSystemTime('2027-04-11T03:00:00Z')],
  ])('leaves a return match new if %s', async (_name, others, prepare = () => {}) => {
    prepare();
    expect((await importGames('', ...others(), game('0501T19'))).games?.at(-1)).toMatchObject({ status: 'new', outcome: 'imported' });
  });

  it('is asked about only once the next game is over, if the file lists no earlier one and none that the site has', async () => {
    const findSimilar = async (now: string) => {
      vi.setSystemTime(now);
      return (await importGames('--dry-run', game('0112T19', 'Us vs C'), game('0501T19'))).games!.at(-1)!.similar;
    };
    // A feed that drops played games gives the same file, with a return match.
    expect(await findSimilar('2027-01-11T12:00:00Z')).toBeUndefined();
    expect(await findSimilar('2027-01-14T12:00:00Z')).toBe(id);
  });

  it('is asked about at once if the rest of the season is imported, also if the file lists no past game', async () => {
    vi.setSystemTime('2027-01-10T12:00:00Z');
    const rest = [game('0116T19', 'Us vs C'), game('0601T19')];
    importWithAnswers([game('0109T19'), ...rest]);
    expect(await importGames('', ...rest)).toMatchObject({ games: [{ status: 'unchanged' }, { status: 'unchanged' }] });
    const { games } = await importGames('', ...rest, game('0501T19'));
    expect(games).toMatchObject([{ status: 'unchanged' }, { similar: id, outcome: 'skipped' }, { status: 'unchanged' }]);
  });

  it('is not asked about without tickets', async () => {
    await importGames('', game('0109T19'), game('0501T19', 'Us vs B'));
    expect(listIds()).toContain('b-05-01');
  });

  it.each([[['0301T12', '0501T19']], [['0501T19', '0301T15']], [['0501T12', '0501T15']]])(
    'is told from the other game of its doubleheader: %j',
    async (times) => {
      await importGames('', game('0301T12', 'Us vs D'), game('0301T15', 'Us vs D'));
      for (const other of listIds()) applyOne(shop, buy(other, `1 ${other}`));
      vi.setSystemTime('2027-03-05T12:00:00Z');
      importWithAnswers([earlier(), ...times.map((time) => game(time, 'Us vs D'))]);
      expect(listTimes().slice(2)).toEqual(times);
    },
  );
});

describe.each(['new', 'no', 'timed'] as const)('a doubleheader with %s UIDs', (kind) => {
  const toGames = (times: readonly string[]) =>
    times.map((time) => gameAt({ new: `${time} of ${times.join(' ')}`, no: '', timed: time }[kind], time));
  const TIMES = ['0108T15', '0109T09', '0109T12', '0109T15', '0109T18', '0109T21', '0110T12', '0110T15'];
  const choose = (n: number, times: readonly string[]): string[][] =>
    n === 0 ? [[]] : times.flatMap((time, index) => choose(n - 1, times.slice(index + 1)).map((rest) => [time, ...rest]));
  const [before, later] = [TIMES.slice(2, 4), TIMES.slice(3, 5)];

  /** Creates the games all at once, and then anew with the last one first. Yields a function that lists their times in their first order. */
  function* createGames(times: readonly string[]) {
    for (const files of [[times], [times.slice(-1), times]]) {
      shop = bootstrapSite(event('parking', 10));
      for (const file of files) importWithAnswers(toGames(file));
      expect(listTimes().toSorted()).toEqual(times);
      const places = times.map((time) => listTimes().indexOf(time));
      yield () => places.map((place) => listTimes()[place]!);
    }
  }
  const listQuestions = async (times: readonly string[]) =>
    (await importGames('--dry-run', ...toGames(times))).games!.map(({ similar }) => similar !== undefined);

  const counts = byDepth({ quick: kind === 'new' ? [2] : [], all: kind === 'new' ? [2, 3] : [2], nightly: [2, 3] });
  it.each(counts)('keeps the order of %i games wherever they move, also if the import is interrupted', (n) => {
    const slots = DEPTH === 'nightly' ? TIMES : [TIMES[0]!, ...TIMES.slice(2, 5), TIMES[6]!];
    for (const times of choose(n, slots))
      for (let limit = 0; limit < n; limit += 1)
        for (const listGames of createGames(TIMES.slice(2, 2 + n))) {
          const story = `${listTimes()} to ${times}, stopped after ${limit}`;
          importWithAnswers(toGames(times), limit);
          importWithAnswers(toGames(times));
          expect.soft([listGames(), listTimes().length, importWithAnswers(toGames(times))], story).toEqual([times, n, 0]);
        }
  });

  it.each<readonly [string, string]>([
    // Without UIDs, games that stay on their day are counted, and so are known to have moved.
    ...(kind === 'no' ? [] : [['0109T12 0109T15', '0109T15 0109T18'] as const]),
    ['0109T12 0109T15', '0109T15 0110T12'],
    ['0109T12 0109T15', '0108T15 0109T12'],
    ['0109T18 0109T21', '0109T21 0110T00'],
    ['0109T21 0110T00', '0109T18 0109T21'],
    ['0109T21 0110T00', '0110T00 0110T03'],
  ])('is asked about if it moves from %s to %s', async (from, to) => {
    for (const listGames of createGames(from.split(' '))) {
      expect(await listQuestions(to.split(' '))).toEqual([true, true]);
      importWithAnswers(toGames(to.split(' ')));
      expect(listGames().join(' ')).toBe(to);
    }
  });

  it.each([
    ['as imported', () => {}],
    ['with a renamed game', () => apply({ kind: 'change', event: 'a-01-09', name: 'Opener' })],
    ['after the old end of game 1', () => vi.setSystemTime('2027-01-09T15:30:00-08:00')],
  ])('is neither linked nor moved unasked, %s', async (_name, prepare) => {
    await importGames('', ...toGames(before));
    prepare();
    const { games = [] } = await importGames('--all', ...toGames(later));
    expect(games.map((game) => [game.similar ?? game.event, game.outcome])).toEqual(listIds().map((id) => [id, 'skipped']));
  });

  it.each(['0109T09', '0109T13', '0109T18'])('gains a game at %s without a question', async (time) => {
    await importGames('', ...toGames(before));
    await importGames('--moves', ...toGames([...before, time]));
    expect(listTimes()).toEqual([...before, time]);
    expect(importWithAnswers(toGames([...before, time]))).toBe(0);
  });
});

it.each([
  ['the other game of its day leaves the file', ['0109T12', '0109T15'], ['0109T15']],
  ['the other game of its day moves without passing it', ['0109T12', '0109T15'], ['0108T12', '0109T15']],
  ['the game of the evening before moves past it', ['0108T19', '0109T15'], ['0109T15', '0111T19']],
])('believes the UID of a game if %s', async (_name, before, after) => {
  await importGames('', ...before.map((time) => gameAt(time, time)));
  const { games } = await importGames('', ...after.map((time) => gameAt(time, time)));
  expect(games![after.indexOf('0109T15')]).toMatchObject({ status: 'unchanged' });
});

it('passes a UID of the greatest length from one game of a doubleheader to the other', () => {
  const toGames = (...times: string[]) => times.map((time) => gameAt(time.padEnd(UID_LENGTH_MAX, 'x'), time));
  importWithAnswers(toGames('0109T12', '0109T15'));
  const later = toGames('0109T15', '0109T18');
  // The second import only mends the UID that was cut.
  expect([1, 2, 3].map(() => importWithAnswers(later))).toEqual([2, 1, 0]);
  expect(listTimes()).toEqual(['0109T15', '0109T18']);
  expect(findEvent('0109T15'.padEnd(UID_LENGTH_MAX, 'x')).id).toBe('a-01-09');
});

describe('a game without a time', () => {
  // The clocks go back on this day, so it has 25 hours.
  const day = parseDayRange('2027-11-07', STATUS.timeZone)!;
  const withoutTime = buildGame('a', 'Us vs A', ';VALUE=DATE:20271107', HOME);
  beforeEach(async () => void (await importGames('', withoutTime)));

  it('is sold and admitted all that day, and not admitted the evening before', () => {
    const game = findEvent('a');
    expect([day.from, day.to - 1, day.to].map((now) => getEventPhase(game, now))).toEqual(['on_sale', 'on_sale', 'over']);
    expect([isOnDay(game, parseDayRange('2027-11-06', STATUS.timeZone)!, day.from - 1), isOnDay(game, day, day.to - 1)]).toEqual([
      false,
      true,
    ]);
    expect(applyOne(shop, buy('late', `1 ${game.id}`, { at: day.to - 1 })).ok).toBe(true);
    expect(shop.sale(`${shop.applied}.1`)).toMatchObject({ items: [{ allDay: true }] });
  });

  it('keeps a time that a manager has entered', async () => {
    apply({ kind: 'change', event: findEvent('a').id, starts: '2027-11-07T15:00:00-08:00' });
    expect(await importGames('--moves', withoutTime)).toMatchObject({ games: [{ status: 'unchanged' }] });
    expect(findEvent('a')).not.toHaveProperty('allDay');
  });
});
