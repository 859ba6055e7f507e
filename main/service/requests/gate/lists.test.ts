import { hash } from 'node:crypto';
import { describe, expect, it, vi } from 'vitest';
import { parseLine } from '../../../../shared/api/commandLine';
import type { Response } from '../../../../shared/api/responses';
import type { Command } from '../../../../shared/commands';
import type { AdmitRequest } from '../../../../shared/commands/gate/admit.format';
import { type ListCommand, type ListRequest, list as listDefinition } from '../../../../shared/commands/gate/list.format';
import { COMMANDS_VERSION, DAY_MS, HOUR_MS } from '../../../../shared/constants';
import { LIST_DIGEST_LENGTH, LIST_ID_LENGTH } from '../../../../shared/domain/gate/lists';
import { FEATURES } from '../../../../shared/domain/site/features';
import { VENUE_SETTINGS } from '../../../../shared/testing/venue';
import { fakeLookUps } from '../../../core/engine/testing/lookUps';
import { Ledger, listUsedNumbers, ShopState } from '../../../core/tickets';
import { applyOne, bootstrap, event } from '../../../core/tickets/fixtures';
import { EMPTY_KEYRING } from '../../../io/site/keyring';
import { Random } from '../../../simulator/random';
import type { HandlerDeps } from '../handler';
import { addRefusalDetails, buildAdmit, handleVerify } from './admit';
import { buildList, previewImport } from './lists';

const NOW = Date.parse('2027-10-09T20:00:00Z');
const GAMES = { past: -7, tonight: 0, next: 7, final: 14 };
const CODES = Array.from({ length: 20 }, (_, index) => String(912_340_000 + index));
const ANN = CODES[0]!;
const swipe = (number: string) => `;6397${number}012=2806?`;

/** Runs the real handlers on a log that applies each command at once. Each list has a key of its own. */
function openSite(version = COMMANDS_VERSION) {
  const game = (id: string, days: number) => ({ ...event(id, 100), starts: new Date(NOW + days * DAY_MS).toISOString(), reentry: true });
  const shop = new ShopState();
  shop.apply(1, { ...bootstrap(...Object.entries(GAMES).map(([id, days]) => game(id, days))), version });
  const keys: string[] = [];
  /** The keys that no kiosk has. */
  const lostKeys: string[] = [];
  const ledger = new Ledger(() => shop, []);
  const submit = (command: Command) => applyOne(shop, command) as Response;
  const findDigester = (id: string) =>
    keys.includes(id) ? (code: string) => hash('sha256', id + code).slice(0, LIST_DIGEST_LENGTH) : null;
  const create = async () => keys[keys.push(String(shop.applied).padStart(LIST_ID_LENGTH, '0')) - 1];
  const engine = { shop, ledger, siteTime: NOW, ...fakeLookUps(shop, ledger) };
  const deps = {
    engine,
    driver: { confirm: () => true },
    links: { listKeys: { findDigester, create, ids: keys, isLost: (id: string) => lostKeys.includes(id) } },
    submitter: { submit, checkReady: () => null, buildBaseFields: () => ({}) },
    files: { keyring: EMPTY_KEYRING },
  } as unknown as HandlerDeps;
  let count = 0;
  const base = () => ({ requestId: `request${count++}`, kiosk: 1, clerk: 'ann', issued: shop.applied, at: engine.siteTime });
  const change = async (action: ListRequest['action']) => {
    const command = await buildList({ op: 'list', action }, base(), deps);
    return 'ok' in command ? command : submit(command);
  };
  const type = (line: string) => {
    const parsed = parseLine(line, VENUE_SETTINGS)!;
    return parsed.ok ? change((parsed.request as ListRequest).action) : parsed;
  };
  const importList = (name: string, codes: string[], fields: object = {}) =>
    change({ kind: 'import', name, events: ['tonight'], codes, confirmed: true, ...fields });
  const build = (code: string, fields: Partial<AdmitRequest> = {}) => buildAdmit({ op: 'admit', code, ...fields }, base(), deps);
  const scan = async (code: string, fields: Partial<AdmitRequest> = {}, isCutOff = false): Promise<Response> => {
    const command = await build(code, fields);
    if ('ok' in command) return command;
    const outcome = isCutOff ? ledger.planCommand(command, NOW, []) : submit(command);
    if ('ok' in outcome) return outcome.ok ? outcome : addRefusalDetails(outcome, command, deps);
    ledger.add(outcome);
    return outcome.result as Response;
  };
  const changeEvent = (action: object) => applyOne(shop, { op: 'event', action } as Command);
  const loseKeys = () => lostKeys.push(...keys.splice(0));
  return { shop, keys, loseKeys, engine, deps, game, submit, change, type, importList, build, scan, changeEvent };
}

describe('a code on several lists', () => {
  it.each([false, true])('admits as one ticket would, whatever becomes of the lists (cut off: %s)', async (isCutOff) => {
    for (let seed = 1; seed <= 30; seed += 1) {
      const random = new Random(seed);
      const { importList, scan, change } = openSite();
      const importAny = (name: string) => importList(name, [ANN], { keepsBoth: true, takesPlaces: random.chance(0.5) });
      await importAny('A');
      await change({ kind: 'card', name: 'A', number: ANN, readings: [swipe(ANN)] });
      const visits: string[] = [];
      for (let step = 0; step < 15; step += 1) {
        if (random.chance(0.3)) await importAny(random.pick(['A', 'B', 'C']));
        const isInside = visits.at(-1) === 'in';
        const action = random.pick(isInside ? (['in', 'out', 'undo'] as const) : (['in', 'undo'] as const));
        const response = await scan(random.pick([ANN, swipe(ANN)]), { action }, isCutOff);
        expect(response.ok, `seed ${seed}, step ${step}: ${action}`).toBe((action === 'in') !== isInside);
        expect(response).not.toHaveProperty('unmatched');
        if (response.ok && action === 'undo') visits.pop();
        else if (response.ok) visits.push(action);
      }
    }
  });

  it.each([
    [5, 'Counted'],
    [4, 'Old'],
  ])('goes to the same list at every gate, so that the log decides between them (version %i: %s)', async (version, listName) => {
    const { importList, build, submit } = openSite(version);
    for (const name of ['Counted', 'Old', 'New']) await importList(name, [ANN], { keepsBoth: true, takesPlaces: name !== 'Counted' });
    const commands = [await build(ANN), await build(ANN)] as Command[];
    expect(commands.map(submit)).toMatchObject([{ ok: true, listName }, { reason: 'already_used' }]);
  });

  it.each([
    ['its code', { codes: [CODES[1]] }],
    ['the event', { events: ['next'] }],
  ])('stays used, and may leave and return, after the first list has lost %s', async (_, loss) => {
    const { importList, scan, build, submit, shop } = openSite();
    for (const name of ['A', 'B']) await importList(name, CODES.slice(0, 2), { keepsBoth: true });
    await scan(ANN);
    expect(await importList('A', CODES.slice(0, 2), loss)).toMatchObject({ ok: true });
    expect([await scan(ANN), await scan(ANN, { action: 'out' })]).toMatchObject([
      { reason: 'already_used', first: { kiosk: 1 } },
      { listName: 'A', inside: 0 },
    ]);
    const command = (await build(ANN)) as Command;
    expect(JSON.stringify(command)).not.toContain(shop.lists.all[1]!.id);
    expect(submit(command)).toMatchObject({ ok: true, listName: 'A', inside: 1 });
    await scan(ANN, { action: 'out' });
    await importList('B', [CODES[1]!]);
    expect(await scan(ANN)).toMatchObject({ ok: false });
  });

  it('is no longer on the list that it has left, until the update is finished', async () => {
    const { importList, scan } = openSite(4);
    for (const name of ['A', 'B']) await importList(name, CODES.slice(0, 2), { keepsBoth: true });
    await scan(ANN);
    await importList('A', [CODES[1]!]);
    expect(await scan(ANN)).toMatchObject({ reason: 'unlisted' });
  });

  it('keeps a used list from being erased during the event', async () => {
    const { importList, scan, type, engine } = openSite();
    for (const name of ['A', 'B']) await importList(name, [ANN], { keepsBoth: true });
    await scan(ANN);
    expect(await type('list erase A')).toMatchObject({ said: { code: 'list_in_use' } });
    engine.siteTime += 3 * HOUR_MS;
    expect(await type('list erase A')).toMatchObject({ ok: true });
  });

  it('is not decided by a gate that lacks the key of the list that comes first', async () => {
    const { importList, scan, keys } = openSite();
    for (const name of ['A', 'B']) await importList(name, [ANN], { keepsBoth: true });
    keys.shift();
    expect(await scan(ANN)).toMatchObject({ reason: 'cannot_check' });
  });

  it('admits once to each game of a doubleheader', async () => {
    const { importList, scan, changeEvent, game } = openSite();
    changeEvent({ kind: 'create', event: game('second', 0.05) });
    for (const name of ['A', 'B']) await importList(name, [ANN], { keepsBoth: true, events: ['tonight', 'second'] });
    expect([await scan(ANN), await scan(ANN), await scan(ANN)]).toMatchObject([{ event: 'tonight' }, { event: 'second' }, { ok: false }]);
  });
});

describe('an import', () => {
  it.each([
    [18, {}, false],
    [17, {}, true],
    [20, { keepsBoth: true }, true],
    [20, { events: ['next'] }, true],
  ])('of a new list with %i of the 20 codes of an old one, and %j, succeeds: %s', async (count, fields, ok) => {
    const { importList, shop } = openSite();
    await importList('Monday', CODES);
    const response = await importList('Friday', [...CODES.slice(0, count), '777000111'], fields);
    expect(response).toMatchObject(ok ? { ok } : { said: { code: 'list_newer_export', values: ['Monday'] } });
    expect(shop.lists.all).toHaveLength(ok ? 2 : 1);
  });

  it('is led to the largest list whose codes it has', async () => {
    const { importList } = openSite();
    await importList('Staff', [ANN]);
    await importList('Monday', CODES, { keepsBoth: true });
    expect(await importList('Friday', CODES)).toMatchObject({ said: { values: ['Monday'] } });
  });

  it('of a shop’s export takes places, unless it is told otherwise or the list exists', async () => {
    const { importList, shop } = openSite();
    await importList('Shop', ['A-1000001'], { isPresale: true });
    await importList('Roster', ['A-1000002']);
    await importList('Told', ['A-1000003'], { isPresale: true, takesPlaces: false });
    await importList('Told', ['A-1000003'], { isPresale: true });
    expect(shop.lists.all.map(({ takesPlaces }) => takesPlaces)).toEqual([true, false, false]);
  });
});

describe('a list whose key is lost', () => {
  /** Presale has 20 places at two games. Two of its guests have come in tonight, and one of them has left the list since. */
  async function restore(version?: number) {
    const site = openSite(version);
    const { importList, scan, change, loseKeys, shop } = site;
    await importList('Presale', [...CODES, '777000111'], { events: ['tonight', 'next'], takesPlaces: true });
    await change({ kind: 'card', name: 'Presale', number: ANN, readings: [swipe(ANN)] });
    await change({ kind: 'decline', name: 'Presale', events: ['final'] });
    for (const code of [ANN, '777000111']) await scan(code);
    await importList('Presale', CODES, { events: undefined });
    loseKeys();
    const again = (fields: object = {}) => importList('presale', CODES, { events: undefined, ...fields });
    return { ...site, again, listPlaces: () => ['tonight', 'next'].map((id) => shop.inventory.get(id)!.listPlaces) };
  }

  it('is replaced with all its settings once that is confirmed, and takes no place twice, also at a full event', async () => {
    const { again, deps, shop, scan, listPlaces, changeEvent } = await restore();
    expect(changeEvent({ kind: 'change', event: 'tonight', capacity: 21 })).toMatchObject({ ok: true });
    expect(await previewImport({ name: 'Presale', codes: CODES }, deps)).toMatchObject({ replaces: { count: 20, used: 2 } });
    expect(await again({ confirmed: false })).toMatchObject({ said: { code: 'list_admits_again', values: ['Presale', 2] } });
    expect(await again({ codes: [...CODES, '777000222'] })).toMatchObject({ reason: 'not_enough' });
    expect(shop.lists.all).toHaveLength(1);
    expect(await again()).toMatchObject({ ok: true, name: 'Presale', count: 20 });
    expect(listPlaces()).toEqual([21, 20]);
    expect(shop.lists.current).toMatchObject([
      { events: [{ event: 'tonight' }, { event: 'next' }], declined: ['final'], takesPlaces: true },
    ]);
    expect([await scan(swipe(ANN)), await scan(ANN)]).toMatchObject([{ ok: true }, { reason: 'already_used' }]);
    expect(new ShopState(shop.snapshot()).events()).toEqual(shop.events());
  });

  it('keeps its places while the import is broken off, and for the late report of an old gate', async () => {
    const { again, deps, submit, listPlaces, shop, change } = await restore();
    const timeout = { ok: false, reason: 'timeout' };
    Object.assign(deps.submitter, { submit: (command: ListCommand) => (command.action.kind === 'stage' ? timeout : submit(command)) });
    expect([await again(), listPlaces()]).toMatchObject([{ reason: 'no_majority' }, [21, 20]]);
    Object.assign(deps.submitter, { submit });
    for (const kind of ['change', 'admit'] as const)
      expect(await change({ kind, name: 'Presale', events: ['next'] })).toMatchObject({ said: { code: 'list_awaits_codes' } });
    expect(await again()).toMatchObject({ ok: true });
    const list = shop.lists.all[0]!.id;
    const unused = shop.lists.listNumbers(list).find((number) => listUsedNumbers(shop, list, 'tonight', [number]).length === 0);
    const report = { op: 'admit', action: 'in', list, event: 'tonight', gate: 'tonight', number: unused, offline: 'late' };
    expect([submit(report as Command), listPlaces()]).toMatchObject([{ ok: true }, [21, 20]]);
  });

  it('leaves a past game as it was', async () => {
    const { again, shop, engine } = await restore();
    engine.siteTime += DAY_MS;
    shop.apply(shop.applied + 1, { kind: 'batch', at: engine.siteTime, commands: [] });
    const findTonight = () => shop.events().find(({ id }) => id === 'tonight');
    const before = findTonight();
    expect(await again({ events: ['tonight', 'next'], confirmed: false })).toMatchObject({ ok: true });
    expect(findTonight()).toEqual(before);
  });

  it('keeps no guest of a newer list out', async () => {
    const { importList, scan } = await restore();
    await importList('Students', ['555000111']);
    expect(await scan('555000111')).toMatchObject({ ok: true });
  });

  it('is not replaced before the update is finished, or while another kiosk may have the key', async () => {
    expect(await (await restore(4)).again()).toMatchObject({ said: { code: 'list_awaits_update' } });
    const { importList, keys } = openSite();
    await importList('Presale', CODES);
    keys.pop();
    expect(await importList('Presale', CODES)).toMatchObject({ said: { code: 'list_key_missing' } });
  });
});

it('a list keeps its past events, but gets none', async () => {
  const { importList, type, changeEvent } = openSite();
  const refusal = { said: { code: 'list_event_past' } };
  expect(await importList('Students', CODES, { events: ['past'] })).toMatchObject(refusal);
  await importList('Students', CODES);
  for (const id of ['tonight', 'final']) changeEvent({ kind: 'cancel', event: id });
  for (const line of ['change Students --events past', 'admit Students --events final'])
    expect(await type(`list ${line}`)).toMatchObject(refusal);
  expect(await type('list change Students --events tonight,next')).toMatchObject({ ok: true });
});

it('the log keeps both answers, and one for all coming games leaves out what is answered or has no date', async () => {
  const { importList, type, changeEvent, game, shop } = openSite();
  changeEvent({ kind: 'create', event: event('permit', 9) });
  await importList('Students', CODES);
  expect(await type('list decline Students --events tonight')).toMatchObject({ said: { code: 'list_has_event' } });
  expect(await type('list decline Students --events nowhere')).toMatchObject({ said: { code: 'unknown_event' } });
  expect(await type('list decline Students')).toMatchObject({ ok: false, message: expect.stringContaining('--all-coming') });
  await type('list decline Students --events next');
  await type('list admit Students --all-coming');
  changeEvent({ kind: 'create', event: game('volleyball', 3) });
  await type('list decline Students --all-coming');
  expect(shop.lists.all).toMatchObject([{ events: [{ event: 'tonight' }, { event: 'final' }], declined: ['next', 'volleyball'] }]);
  expect(listDefinition.getMinVersion({ action: { kind: 'decline' } } as never)).toBe(4);
});

it.each([
  ['cancel', 'cancelled'],
  ['postpone', 'postponed'],
])('after `%s`, a card is told that its list lacks the game that replaces it', async (kind, reason) => {
  const { importList, scan, changeEvent, game, deps } = openSite();
  await importList('Students', CODES, { events: ['tonight', 'next'] });
  changeEvent({ kind: 'create', event: event('permit', 9) });
  changeEvent({ kind, event: 'tonight' });
  expect(await scan(ANN)).toMatchObject({ reason });
  changeEvent({ kind: 'create', event: game('friendly', 0) });
  const refusal = { reason: 'wrong_event', said: { code: 'list_lacks_event', values: ['Students', 'Event friendly'] } };
  expect([await scan(ANN), await handleVerify({ op: 'verify', code: ANN }, deps)]).toMatchObject([refusal, refusal]);
});

describe('a code that a list has had without its number format', () => {
  const PLAIN = ['41234', '41235', '41236', '41237', '41238'];
  const SHOWN = PLAIN.map((code) => `S00${code}`);
  const OPTIONS = { unformatted: PLAIN, confirmed: false };

  it.each([false, true])('stays used, in either spelling and through later files (cut off: %s)', async (isCutOff) => {
    const { importList, scan } = openSite();
    await importList('Students', PLAIN);
    await scan('41234', {}, isCutOff);
    for (const [codes, fields] of [[SHOWN, OPTIONS], [SHOWN, OPTIONS], [SHOWN], [PLAIN]] as const) {
      expect(await importList('Students', codes, fields)).toMatchObject({ ok: true, added: 0, removed: 0 });
      expect(await scan('S0041234', {}, isCutOff)).toMatchObject({ reason: 'already_used' });
    }
    expect([await scan('S0041235', {}, isCutOff), await scan('41235', {}, isCutOff)]).toMatchObject([{ ok: true }, { ok: false }]);
  });

  it('is only one of two codes that have its number, and may not be in a file twice', async () => {
    const { importList, scan } = openSite();
    await importList('Students', PLAIN);
    await scan('41234');
    expect(await importList('Students', [...SHOWN, 'T0041234'], { unformatted: [...PLAIN, '41234'] })).toMatchObject({ added: 1 });
    expect(await scan('T0041234')).toMatchObject({ ok: true });
    expect(await importList('Students', [...SHOWN, '41234'])).toMatchObject({ said: { code: 'list_duplicates' } });
  });

  it('tells that a new list is a newer file', async () => {
    const { importList } = openSite();
    await importList('Students', PLAIN);
    expect(await importList('Again', SHOWN, OPTIONS)).toMatchObject({ said: { code: 'list_newer_export' } });
  });

  it('stays as it is until the update is finished', async () => {
    const { shop, deps, importList, scan } = openSite();
    vi.spyOn(shop, 'commandsVersion', 'get').mockReturnValue(FEATURES.codeAliases - 1);
    await importList('Students', PLAIN);
    expect(await importList('Students', SHOWN, OPTIONS)).toMatchObject({ ok: true, added: 0, removed: 0 });
    expect(await previewImport({ name: 'Students', codes: SHOWN, ...OPTIONS }, deps)).toMatchObject({ keepsUnformatted: true });
    expect([await scan('S0041234'), await scan('41234')]).toMatchObject([{ ok: false }, { ok: true }]);
  });
});
