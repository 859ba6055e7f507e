/**
 * Follows the advice of every message that names a command. Each test makes some situations, takes the advice from what the client has
 * printed, and types it. The last test finds all such messages in the sources, and fails for one that no test has followed.
 */

import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { expect, it } from 'vitest';
import { cli } from '../../main/app/cli/testing/run';
import { runConsoleLine } from '../../main/app/routes/consoleLine';
import { formatImport, importEvents } from '../../main/io/client/eventImport';
import { tryAgain } from '../../main/service/outbox/attempt';
import { COMMAND_NAMES, COMMAND_OPTIONS, parseLine } from '../../shared/api/commandLine';
import type { Request } from '../../shared/api/requests';
import type { BuyResponse } from '../../shared/commands/sales/buy.format';
import { CATALOGUES } from '../../shared/i18n';
import { localized, type MessageCode, type MessageValues, toEnglish } from '../../shared/i18n/messages';
import { buildCalendar, buildGame } from '../../shared/testing/calendar';
import { VENUE_SETTINGS } from '../../shared/testing/venue';
import { buildWorkbook } from '../../shared/testing/workbook';
import { LiveSite } from '../harness/liveSite';
import { type Advice, findAdvice, findAdviceIn, flatten, isIn, listUsageExamples, VALUE } from './advice';

const ADVICE = findAdvice();
const followed = new Set<Advice>();

/**
 * Returns the words that `pattern` finds in an output, or its group, with `values` for their placeholders. The caller must type them,
 * because the messages in that line count as followed.
 */
function take(output: string, pattern: RegExp, values: Readonly<Record<string, string | number>> = {}): string {
  const line = output
    .split(/\n(?! )/)
    .map(flatten)
    .find((other) => pattern.test(other));
  expect.soft(line, `${pattern} in: ${output}`).toBeDefined();
  if (line === undefined) return '';
  for (const advice of ADVICE) if (isIn(advice, line)) followed.add(advice);
  const [whole, group = whole] = pattern.exec(line)!;
  return Object.entries(values).reduce((text, [name, value]) => text.replace(name, String(value)), group);
}

/** Words a message whose own situation takes long to make. Its advice is then followed in a simpler one. */
const say = <C extends MessageCode>(code: C, ...values: MessageValues<C>) => toEnglish(localized(code, ...values));

/** The same for a message outside the catalogue, which is found by a part of its text. */
function fill(part: string, ...values: readonly (string | number)[]): string {
  const { text } = ADVICE.find((advice) => advice.text.includes(part))!;
  return values.reduce<string>((filled, value) => filled.replace(VALUE, String(value)), text);
}

function openClient(site: LiveSite) {
  const run = async (line: string, kiosk: number) => {
    const { status, stdout } = await cli('client', ...site.kioskArgs(kiosk), line);
    return { status, text: stdout };
  };
  /** Types a line, and returns what is printed. */
  const type = async (line: string, kiosk = 1) => (await run(line, kiosk)).text;
  /** Types a line that must succeed. */
  const ok = async (line: string, kiosk = 1) => {
    const { status, text } = await run(line, kiosk);
    expect.soft(status, `${line}\n${text}`).toBe(0);
    return text;
  };
  /** Types a line until its output has `pattern`, for a kiosk that has yet to notice something. */
  const waitFor = async (line: string, pattern: RegExp, kiosk = 1) => {
    let text = '';
    const read = async () => {
      text = await type(line, kiosk);
      return flatten(text);
    };
    await expect.poll(read).toMatch(pattern);
    return text;
  };
  const save = async (name: string, content: string | Uint8Array) => {
    await writeFile(path.join(site.folder, name), content);
    return path.join(site.folder, name);
  };
  const sell = async (words: string, kiosk = 1) => /\(sale (\S+)\)/.exec(flatten(await ok(`buy ${words}`, kiosk)))![1]!;
  return { type, ok, waitFor, save, sell };
}

/** Checks that a command has no other arguments than those with which the harness starts the kiosk. */
function expectToStart(site: LiveSite, kiosk: number, command: string): void {
  const [program, words = ''] = command.split(' -- ');
  expect(program).toBe('npm run kiosk');
  expect(words.split(' ')[0]).toBe(String(kiosk));
  expect(site.kioskArgs(kiosk)).toEqual(expect.arrayContaining(words.split(' ')));
}

const inDays = (days: number) => new Date(Date.now() + days * 86_400_000).toISOString().replace(/\.\d+/, '');

it('events, sales and shifts', async () => {
  const site = await LiveSite.open({ kiosks: 1 });
  const { type, ok, sell } = openClient(site);
  const expectMended = async (line: string, warning: string, values: Record<string, string | number> = {}) => {
    const advice = take(await ok(line), new RegExp(`${warning}.* type: (.*)`), values);
    expect(await ok(advice)).not.toContain(warning);
  };
  await expectMended('event create free --capacity 2', 'FREE', { MONEY: 5 });
  await expectMended('event create comps --capacity 5 --price adult=5,guest=5 --comp guest', 'COSTS MONEY');
  await expectMended(`event create past --capacity 5 --price adult=5 --starts ${inDays(-2)}`, 'OVER', { TIME: inDays(2) });
  await expectMended(`event create ended --capacity 5 --price adult=5 --ends ${inDays(-2)}`, 'OVER', { TIME: inDays(2) });
  await expectMended(`event create late --capacity 5 --price adult=5 --starts ${inDays(3)} --sales-end ${inDays(-1)}`, 'ENDED', {
    TIME: inDays(1),
  });
  for (const event of ['past', 'ended', 'late']) await sell(`1 ${event}`);
  await sell('2 free');
  await expectMended('event change free --quota adult=1', 'BELOW', { '=N': '=2' });
  await ok(take(await type('buy 1 free'), /type: (buy .*)/));
  await expectMended(`event create twin --capacity 5 --price adult=5 --starts ${inDays(9)} --name Comps`, 'SAME GAME');
  const second = 'event create second --capacity 5 --price adult=5 --name Comps';
  await ok(`${second} ${take(await type(second), /add (--\w+)/)}`);
  const used = await sell('1 second');
  await ok(`admit --sale ${used} --event second`);
  await expectMended(`event change second --starts ${inDays(0)}`, 'USED');
  await ok(`admit --sale ${used} --event second`);
  await sell('2 second');
  await ok('event cancel second');
  const refunds = await ok('refunds');
  await ok(take(refunds, /^(void .* --manager) /));
  await ok(take(refunds, /^(void \S+ --ticket \S+,\S+) /));
  expect(await ok('refunds')).toContain('nothing is left');
  expect(await ok(take(await type('show nothing'), /show --all/))).toContain('comps');

  const buy = async (words: string) =>
    JSON.parse((await cli('client', ...site.kioskArgs(1), '--json', `buy ${words}`)).stdout) as BuyResponse;
  const partly = await buy('2 match --id partly');
  await ok(`void ${partly.sale} --ticket ${partly.tickets[0]}`);
  await ok(take(await type('cancel partly'), /: (void \S+)/));
  const printed = await buy('1 match --id printed');
  await site.ask(1, { op: 'print', sale: printed.sale, tickets: [{ event: 'match', number: printed.tickets[0]! }] });
  await ok(take(await type('cancel printed'), /: (void \S+)/));
  await ok(take(say('may_be_printed', await sell('1 match'), 2), /: (void \S+)/));
  const shared = await buy('2 match');
  await ok(`void ${shared.sale} ${take(say('which_sale', shared.sale, '1-1'), /--ticket/)} ${shared.tickets.join(',')}`);

  const kept = await buy('2 match --pick-up Park');
  await site.ask(1, { op: 'print', sale: kept.sale, tickets: [{ event: 'match', number: kept.tickets[0]! }], handOver: true });
  expect(flatten(await type(`pick-up ${kept.sale} ${take(await type(`pick-up ${kept.sale}`), /--rest/)}`))).toContain(
    say('no_window', kept.sale),
  );
  for (const name of ['Ann Lee', 'Ann Kim']) await sell(`1 match --pick-up ${name}`);
  await ok(`admit ${take(await type('admit --name Ann --event match'), /--sale \S+/)} --event match`);
  for (const id of ['one', 'two']) await ok(`event create ${id} --capacity 5 --price adult=5 --starts ${inDays(0.01)}`);
  for (const id of ['one', 'two']) await sell(`1 ${id}`);
  await ok(`admit ${take(await type('admit --ticket 1'), /--sale \S+ --ticket (?:one|two)\/1/)}`);

  await ok(take(await type('shift close 5'), /with: (.*)/, { '<money>': 20 }));
  const paid = await sell('1 match');
  const repeatable = say('lost_repeatable');
  for (const kind of ['in', 'out'])
    await ok(take(repeatable, /shift in\|out .*? TEXT/, { 'in|out': kind, '<money>': 1, ' N': ' 1', TEXT: 'Ice' }));
  await ok(take(repeatable, /shift float\|close .*? N/, { '|close': '', '<money>': 30, ' N': ' 1' }));
  await ok(take(repeatable, /payment <sale> \S+/, { '<sale>': paid, 'cash|card|': '', MONEY: 1 }));
  const elsewhere = 'shift in 5 --reason Change --id c-0123456789ab:1';
  const advice = await type(elsewhere);
  await ok(`${elsewhere} ${take(advice, /--shift/)} ${/shift (\d+)/.exec(await ok(take(advice, /"(shifts)"/)))![1]}`);
  await sell('1 match --pay check --reference 1042');
  await ok(`shift close 30 ${take(await type('shift close 30'), /with (--checks)/)} 1042`);

  await ok(take(await ok('show'), /housekeeping \((.*?)\)/));
  const context = { format: VENUE_SETTINGS, nameEvent: String };
  const typeInConsole = (line: string) => runConsoleLine((request) => site.ask(1, request), line, context);
  for (const output of [fill('(more: show', 2), fill('for earlier ones', 10, 2)])
    expect(await typeInConsole(take(output, /: (show .*)\)/))).toMatchObject({ ok: true, text: expect.stringContaining('buy 1') });

  await ok('clerk add mia --pin 4711 --may all');
  await ok(take(await type('clerk disable ann'), /with: (.*)/, { PIN: 8203 }));
  await ok('clerk disable ann');
});

it('calendars, guest lists and pass lists', async () => {
  const site = await LiveSite.open({ kiosks: 1 });
  const { type, ok, save, sell } = openClient(site);
  const at = (days: number) => `:${inDays(days).replace(/[-:]/g, '')}`;
  const [home, away] = ['LOCATION:Home', 'LOCATION:Far Field'];
  const importGames = async (...games: string[]) =>
    `event import ${await save('season.ics', buildCalendar(...games))} --capacity 9 --price adult=5`;
  const [davis, irvine, poly, fresno] = [at(0.01), at(10), at(20), at(30)].map((start, index) =>
    buildGame(`g${index}`, `Us vs ${['Davis', 'Irvine', 'Poly', 'Fresno'][index]}`, start, home),
  ) as [string, string, string, string];
  let line = await importGames(davis, irvine, poly, fresno, buildGame('far', 'Us at Reno', at(40), away));
  // The response to the first game is lost.
  const lose = async (request: Request) => {
    const response = await site.ask(1, request);
    return request.op === 'event' ? tryAgain({ op: request.op, requestId: 'lost' }).response : response;
  };
  const lost = formatImport(await importEvents(line.replace('event import ', ''), lose), VENUE_SETTINGS);
  expect(flatten(lost)).toMatch(/import the file again/);
  expect(lost).not.toContain('--id');
  const first = await ok(line);
  expect(first).toContain('3 new');
  expect(await ok(`${line} --dry-run ${take(first, /--place/)} Far Field`)).toContain('1 new');
  expect(await ok(`${line} ${take(first, /(--all) takes it/)}`)).toContain('1 new');
  const findId = async (name: string) => (await site.show(1)).state.events.find(({ id }) => id.startsWith(name))!.id;

  await ok(`admit --sale ${await sell(`1 ${await findId('davis')}`)}`);
  await ok(`event postpone ${await findId('poly')}`);
  await ok(`event cancel ${await findId('fresno')}`);
  line = await importGames(
    buildGame('g0', 'Us vs Davis', at(5), home),
    irvine.replace(home, `${home}\r\nSTATUS:CANCELLED`),
    poly,
    fresno,
    buildGame('other', 'Us vs Reno', at(41), home),
  );
  const second = await ok(line);
  await ok(take(await ok(`${line} ${take(second, /--moves/)}`), /run: (event revalidate \S+)/));
  await ok(`${take(second, /event cancel/)} ${await findId('irvine')}`);
  await ok(`${take(second, /event open/)} ${await findId('poly')}`);
  await ok(`${take(second, /see (event create)/)} again --capacity 9 --price adult=5 --name Us vs Fresno --starts ${inDays(30)}`);
  await ok(`${take(second, /use (event change)/)} ${await findId('reno')} --starts ${inDays(41)}`);

  await ok(take(await ok('lists'), /see (.*)/));
  const codes = (from: number, count: number) => Array.from({ length: count }, (_, index) => String(40718260 + from + index));
  let listCount = 0;
  /** Imports a new list, which raises a question, and answers that with the options that it names. */
  const answer = async (content: string | Uint8Array, pattern: RegExp, values: Record<string, string> = {}) => {
    listCount += 1;
    const file = await save(`list${listCount}.${typeof content === 'string' ? 'csv' : 'xlsx'}`, content);
    const asked = `list import ${file} --name List ${listCount} --events match --dry-run`;
    await ok(`${asked} ${take(await type(asked), pattern, values)}`);
  };
  const column = (...cells: string[]) => cells.map((cell) => [cell]);
  await answer(buildWorkbook(column('Barcode', ...codes(0, 3)), column('Barcode', ...codes(3, 3))), /--sheets ".*?"/);
  await answer(['Barcode', ...codes(0, 9), 'TOTALS'].join('\n'), /--as-codes all/);
  await answer(['Barcode', ...codes(0, 9), 'no'].join('\n'), /add: (--\S+)$/);
  await answer(['Barcode', ...codes(0, 3), ...codes(0, 1)].join('\n'), /add: (--\S+)$/);
  const withStatus = ['Number,Status', ...codes(0, 4).map((code, index) => `${code},${['Active', 'Maybe'][index % 2]}`)].join('\n');
  let asked = `list import ${await save('status.csv', withStatus)} --name Status --events match --dry-run`;
  const columns = await type(asked);
  take(columns, /add the option of the column/);
  asked += ` ${take(columns, /--column "Number"/)}`;
  const values = await type(asked);
  await ok(`${asked} ${take(values, /--admit ".*?"/, { VALUE: 'Active' })}`);
  await ok(`${asked} ${take(values, /--ignore ".*?"/, { COLUMN: 'Status' })}`);
  const headless = `list import ${await save('plain.csv', codes(0, 3).join('\n'))} --name Plain --events match --dry-run --header`;
  const rows = await type(`${headless} 99`);
  for (const pattern of [/--header (1)/, /--header (none)/]) await ok(`${headless} ${take(rows, pattern)}`);

  const [soon, later] = [await findId('davis'), await findId('poly')];
  const students = (count: number) => save('students.csv', ['Barcode', ...codes(100, count)].join('\n'));
  await ok(`list import ${await students(40)} --name Our students --events ${soon},${later}`);
  const smaller = `list import ${await students(10)} --name Our students`;
  await ok(`${smaller} ${take(await type(smaller), /--yes/)}`);
  const create = (id: string, days: number) => ok(`event create ${id} --capacity 9 --price adult=5 --starts ${inDays(days)}`);
  await ok(take(await create('cup', 50), /(list admit .*?),? or /));
  await ok(take(await create('gala', 51), /list decline .*/));
  await create('tonight', 0.01);
  const scan = `admit ${codes(100, 1)} --event tonight`;
  await ok(take(await type(scan), /with: (list admit.*)/, { '<name>': 'Our students', EVENT: 'tonight' }));
  await ok(scan);
  await create('ball', 52);
  await ok(`${take(CATALOGUES.en.ready.lists.refusesRemedy, /list admit/)} Our students --all-coming`);
  const presale = (name: string, count: number) =>
    save(
      name,
      ['Secret,Product,Variation,Paid', ...codes(200, count).map((code) => `abcdefghijklmnopqrstuvwx${code},Adult,,Yes`)].join('\n'),
    );
  await ok(`list import ${await presale('early.csv', 5)} --name Early birds --events match`);
  const newer = `list import ${await presale('friday.csv', 6)} --events match`;
  await ok(`${newer} ${take(await type(`${newer} --name Friday`), /(--name .*) imports it again/)}`);

  const prices = ['guest', 'press'].map((id) => ({ id, name: id, price: 0, comp: true as const }));
  await site.ask(1, { op: 'event', action: { kind: 'create', event: { id: 'final', name: 'Final', capacity: 50, categories: prices } } });
  const importPasses = async (content: string | Uint8Array) =>
    `pass-list import ${await save(typeof content === 'string' ? 'passes.csv' : 'passes.xlsx', content)} --event final`;
  const extend = async (asked: string, pattern: RegExp, values: Record<string, string> = {}) =>
    ok(`${asked} ${take(await type(asked), pattern, values)}`);
  await extend(await importPasses('Guest,Tickets\nNora Quill,2\nOmar Venn,1'), /--price CATEGORY/, { CATEGORY: 'guest' });
  await extend(`${await importPasses('Guest,Tickets\nNora Quill,1')} --price guest`, /--refund all/);
  const sheet = [
    ['Guest', 'Tickets'],
    ['Pia Stroud', '1'],
  ];
  await extend(`${await importPasses(buildWorkbook(sheet, sheet))} --price guest --dry-run`, /--sheet NAME/, { NAME: 'S2' });
  await extend(`${await importPasses('Foo,Bar\nPia Stroud,1')} --price guest --dry-run --header 1`, /--guest COLUMN --count COLUMN/, {
    'guest COLUMN': 'guest Foo',
    'count COLUMN': 'count Bar',
  });
  const companions = `${await importPasses('Name,Companions\nPia Stroud,2')} --price guest --dry-run`;
  await ok(`${companions} ${take(await extend(companions, /--plus-guest \w+/), /--plus-guest \w+/)}`);
});

it('a hand-over, requests and links that are interrupted', async () => {
  const site = await LiveSite.create({ kiosks: 4 });
  // Only a demo can be unplugged.
  await site.editSite((file) => ({ ...file, demo: true }));
  await site.startSelling();
  const { type, ok, waitFor } = openClient(site);
  const [leader, first, second] = await site.orderByRole('leader');

  // The leader hands over to a kiosk that has just frozen, and then dies.
  await expect.poll(async () => (await site.status(leader)).connected).toHaveLength(2);
  site.signal(first, 'SIGSTOP');
  const handOver = `change leader ${first}`;
  const timedOut = await type(`${handOver} --timeout 1000`, leader);
  await site.kill(first);
  const startCommand = take(await type('status', first), /start it with: (.*)/);
  expectToStart(site, first, take(fill("can't be reached (", 'its folder', 'EIO', startCommand), /start it with: (.*)/));
  await site.start(first);
  await site.sellWithRetry(first);
  const repeat = `${handOver} ${take(timedOut, /--id \S+/)}`;
  expect(await ok(repeat, second)).toContain('is the leader');
  await site.expectStatus(leader, { leader: first });
  await ok(`change leader ${second}`, second);
  const movedOn = await ok(repeat, second);
  await site.expectStatus(second, { leader: second });
  await ok(take(movedOn, /type: (.*)/), second);
  await site.expectStatus(first, { leader: first });

  for (const kiosk of [leader, second]) site.signal(kiosk, 'SIGSTOP');
  const unknown = await type('buy 1 --timeout 500', first);
  const dying = site.ask(first, { op: 'buy', items: [{ n: 1 }], id: 'dying', timeoutMs: 30_000 });
  await site.status(first);
  await site.kill(first);
  const died = (await dying) as { message: string };
  for (const kiosk of [leader, second]) site.signal(kiosk, 'SIGCONT');
  await site.start(first);
  for (const kiosk of [leader, second]) await site.sellWithRetry(kiosk);
  for (const output of [unknown, died.message, say('sold_and_unsure', 'dying')]) await ok(`buy 1 ${take(output, /--id \S+/)}`, second);

  await ok('unplug');
  await ok(take(await waitFor('status', /type: plug/), /type: (plug)/));
  await ok('unplug 2 3');
  const earlier = await waitFor('event close match --id mine', /to find out/);
  await ok(`event close match ${take(earlier, /--id mine/)}`, 2);
  await ok(take(await waitFor('status', /from kiosk 2 3; to plug/), /type: (plug)/));
  await ok('event open match', 2);
  await site.sellWithRetry(1);
  await ok('unplug', 2);
  await ok('unplug', 3);
  expect(await ok(take(await waitFor('buy 1', /see status there/), /see (status) there/), 2)).toContain('unplugged');
  for (const kiosk of [2, 3]) await ok('plug', kiosk);
  await site.sellWithRetry(1);

  await ok(take(await type('add_kiosk 4 --timeout 500'), /withdraw this: (.*)/));
  await site.start(4);
  await ok(`${take(await type('start 4'), /add_kiosk/)} 4`);
  const { port } = (await site.readSite()).kiosks[3]!;
  const address = { 'host:port': `localhost:${port}` };
  await ok(
    take(((await site.ask(1, { op: 'change', change: 'address', kiosk: 4 })) as { message: string }).message, /: (change .*)/, address),
  );
  for (const part of ['if the address is wrong', 'or correct its address'])
    await ok(take(fill(part, 4, 4), /: (change .*)/, { 'HOST:PORT': `127.0.0.1:${port}` }));
  const removed = await ok(`${take(await type('recover test'), /use (change remove)/)} 4`);
  expect(await ok(take(await type('change leader 4'), /(status) lists/))).toMatch(/members 1 2 3\b/);
  await ok(take(removed, /good: (.*)/));
});

it('a lost reserve, and a lost majority', async () => {
  const site = await LiveSite.create({ kiosks: 3 });
  await site.editSite((file) => ({ ...file, events: file.events.map((event) => ({ ...event, keep: 10 })) }));
  await site.startSelling();
  const { type, ok, waitFor } = openClient(site);
  await expect.poll(async () => (await site.status(1)).reserves?.length).toBe(3);
  const reserves = (await site.status(1)).reserves!;
  const { id } = reserves.find(({ kiosk }) => kiosk === 3)!;
  expect(await ok(take(await type('write-off 1-9 match=0'), /(status) lists/))).toContain(id.replace('.', '-'));
  await site.kill(3);
  await site.expectStatus(1, { connected: [2] });
  for (const code of ['reserve_lost', 'reserve_without_vote', 'reserve_left', 'reserve_handed_in'] as const)
    await ok(take(say(code, id, 3), /: (write-off .*)/, { 'EVENT=N': 'match=0' }));
  await ok(take(say('own_reserve_lost', id), /: (write-off .*)/, { 'EVENT=N': 'match=0' }));

  // Kiosk 1 is off while the others sell and change an event, and then they are lost.
  await site.start(3);
  await ok('event create spare --capacity 5 --price adult=5');
  await ok('shift open 50');
  await site.kill(1);
  await site.sellWithRetry(2);
  await ok('event create gala --capacity 5 --price adult=5', 2);
  await ok('event cancel spare', 2);
  const payOut = 'shift out 15 --reason Ice --shift 1';
  await ok(payOut, 2);
  await site.killKiosks([2, 3]);
  await site.start(1);
  const silent = await waitFor('change remove 3', /use: recover/);
  expectToStart(site, 2, take(silent, /start it: (.*)/));
  expectToStart(site, 2, take(fill('start it: … … --site', 'npm run kiosk --', 2, site.siteFile), /start it: (.*)/));
  await ok(take(await type(take(silent, /use: (recover \S+)/)), /left: (recover .*?)\. /));
  await site.sellWithRetry(1);
  for (const output of [await type('withhold release 1-9'), say('withheld_lacks', '1-9', 'match')])
    await ok(take(output, /(status) lists/));
  const handIn = take(fill('Or enter there', site.dataFolder(2)), /there: (.*)/);
  await ok(payOut);
  const question = await ok(handIn);
  await ok(`${handIn} ${take(question, /--accept/)} ${take(question, /--without \w+/)} ${take(question, /--with \w+/)}`);
  expect(await ok('shifts')).toContain('$30.00');
  const { events } = (await site.show(1)).state;
  expect(events.flatMap((event) => (event.cancelled ? [] : event.id))).toEqual(['match', 'spare', 'gala']);
  await ok(take(fill('tickets sold twice', 1), /see (status)/));
});

it('every line that a usage message gives can be typed, and its options exist', () => {
  const options = new Set(Object.values(COMMAND_OPTIONS).flat());
  for (const advice of ADVICE.filter(({ isUsage }) => isUsage)) {
    expect.soft([...options], advice.text).toEqual(expect.arrayContaining(advice.text.match(/--[a-z][a-z-]*/g) ?? []));
    for (const lines of listUsageExamples(advice))
      expect
        .soft(
          lines.some((line) => parseLine(line, VENUE_SETTINGS)?.ok),
          `${advice.text}: ${lines}`,
        )
        .toBe(true);
  }
});

it('a new message is found, whichever command it names', () => {
  const isFound = (text: string) => findAdviceIn(`export const errors = { fresh: () => 'that failed; ${text}' };`).length === 1;
  const texts = [...COMMAND_NAMES.flatMap((name) => [`type: ${name} 3`, `use ${name}`]), 'end it with event cancel', 'add --force'];
  expect(texts.filter((text) => !isFound(text))).toEqual([]);
});

/** The messages that no test above follows, by a part of their text, and why. */
const EXCEPTIONS: Readonly<Record<string, string>> = {
  '--watch only works': 'it names the option that was typed, and advises a screen',
  'withhold confirm': 'it needs a forged log; main/core/tickets/reserves/withheld.test.ts confirms such numbers',
  'with: clock machine': 'it needs a clock that jumps; e2e/gate.spec.ts makes that choice in the window',
  // These are options of a program's start, and no commands of the client.
  'name the right one with --data': 'starting over',
  'name that folder with --data': 'starting over',
  'Start it as before, but add --join': 'starting over; main/maintenance/pairing/startOver.live.test.ts does so',
  'start it as before, adding --join': 'starting over; main/maintenance/pairing/startOver.live.test.ts does so',
  'run the program restore': 'a restore; main/maintenance/operator/backup.test.ts restores a backup and a folder',
  'a folder of its own, with --data': 'doctor',
  'with --metrics': 'a line of the log file',
};

it('no message names a command that no test has followed', () => {
  const rest = ADVICE.filter((advice) => !advice.isUsage && !followed.has(advice));
  const parts = Object.keys(EXCEPTIONS);
  expect(rest.filter(({ text }) => !parts.some((part) => text.includes(part))).map(({ file, text }) => `${file}: ${text}`)).toEqual([]);
  expect(parts.filter((part) => rest.filter(({ text }) => text.includes(part)).length !== 1)).toEqual([]);
});
