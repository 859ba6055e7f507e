import { readFile } from 'node:fs/promises';
import { describe, expect, it } from 'vitest';
import { CATALOGUES } from '../../../../shared/i18n';
import { type LocalizedMessage, toEnglish } from '../../../../shared/i18n/messages';
import { checkSigner } from '../../../core/tickets';
import { bootstrap, event, PIN, recovery } from '../../../core/tickets/fixtures';
import { countNews, type HandIn, type HandInReport, summarizeHandIn, toHandIn } from '..';
import { NOTES_MAX } from '../differences';
import { NOTHING_UNLOGGED } from '../read';
import { TestLog, UID } from '../testing/log';
import { importCodes, LIST, openOffice } from '../testing/office';

const close = (log: TestLog) => log.execute({ op: 'shift', action: { kind: 'close', shift: 1, counted: 7_000 } });
const setFloat = (log: TestLog, float: number) => log.execute({ op: 'shift', action: { kind: 'float', shift: 1, float } });
const move = (log: TestLog, kind: 'in' | 'out', cents: number, shift = 1) =>
  log.execute({ op: 'shift', action: { kind, shift, cents, reason: 'Ice' } });
const edit = (log: TestLog, sale: string) => log.execute({ op: 'payment', sale, payment: { kind: 'card' } });
const manage = (log: TestLog, kind: 'cancel' | 'close' | 'revalidate', id = 'match') =>
  log.execute({ op: 'event', action: { kind, event: id } });
const setPrice = (log: TestLog, category: string, price: number) =>
  log.execute({ op: 'event', action: { kind: 'change', event: 'match', prices: [{ category, price }] } });
const changeAnn = (log: TestLog, fields: object) => log.execute({ op: 'clerk', action: { kind: 'change', target: 'ann', ...fields } });
const scanGuest = (log: TestLog, letter: string) =>
  log.execute({
    op: 'admit',
    action: 'in',
    list: LIST,
    event: 'match',
    gate: 'match',
    number: log.shop.lists.findNumber(LIST, letter.repeat(12))!,
  });

/** Both logs have the clerk Ann, and in shift 1 a cash sale of the tickets 1 to 3 and a pay-out of $10. The site has recovered. */
function fork() {
  const site = openOffice();
  site.execute({ op: 'clerk', action: { kind: 'add', target: 'ann', name: 'Ann', permissions: ['sell'], pin: PIN } });
  const sale = site.sell(3, { shift: 1 })!;
  move(site, 'out', 1_000);
  const other = site.fork();
  site.apply(recovery());
  return { site, other, sale };
}

const toLines = (notes: readonly LocalizedMessage[] = []) => notes.map((note) => (note.values.length === 0 ? note.code : toEnglish(note)));

/** Accepts a hand-in, and returns its question. The report must show what the question has shown. */
async function accept(site: TestLog, handIn: HandIn) {
  const { changes = [], shiftNotes } = await summarizeHandIn(handIn, site);
  const report = (await site.enter(handIn)) as HandInReport;
  expect(report.shiftNotes?.filter(({ code }) => code.startsWith('lost_'))).toEqual(shiftNotes);
  return { changes: toLines(changes.map(({ note }) => note)), shown: toLines(shiftNotes) };
}

it('asks about all that it will enter, names clerks and PINs, and lets the manager leave out what ends something', async () => {
  const { site, other } = fork();
  manage(other, 'cancel');
  manage(other, 'close', 'gala');
  changeAnn(other, { active: false, pin: { ...PIN, key: '1'.repeat(64) } });
  other.execute({ op: 'list', list: LIST, name: 'Presale', action: { kind: 'erase' } });
  const handIn = await other.handIn();
  const { changes = [] } = await summarizeHandIn(handIn, site);
  expect(changes.map(({ note, id }) => [toEnglish(note), id !== undefined])).toEqual([
    ['Event match is called off', true],
    ["Ann is disabled, and can't sign in", true],
    ['the guest list Presale is erased', true],
    ['Ann has a new PIN', false],
    ['Event gala: sales are closed', false],
  ]);
  expect(CATALOGUES.de.formatMessage(changes[3]!.note)).toBe('Ann hat eine neue PIN');
  const report = (await site.enter(handIn, undefined, { without: [changes[0]!.id!] })) as HandInReport;
  expect(toLines(report.shiftNotes)).toEqual(['lost_declined', 'Event match is called off']);
  expect([site.shop.events().map(({ open }) => open), site.shop.clerks.get('ann')!.active]).toEqual([[true, false], false]);
});

it('enters a new manager before it disables the last one, whose permissions have changed too', async () => {
  const site = openOffice();
  const other = site.fork();
  const changeMia = (fields: object) => other.execute({ op: 'clerk', action: { kind: 'change', target: 'mia', ...fields } });
  other.execute({ op: 'clerk', action: { kind: 'add', target: 'zoe', name: 'Zoe', permissions: ['clerks'], pin: PIN } });
  changeMia({ permissions: ['clerks'] });
  changeMia({ active: false });
  site.apply(recovery([]));
  await site.enter(await other.handIn());
  expect([...site.shop.clerks.values()]).toEqual([...other.shop.clerks.values()]);
});

it('keeps what the site has changed, and still proposes to call off and to disable', async () => {
  const { site, other } = fork();
  for (const category of ['adult', 'child']) setPrice(other, category, 900);
  changeAnn(other, { active: false, name: 'Anne' });
  setPrice(site, 'adult', 1_500);
  changeAnn(site, { name: 'Annie' });
  site.execute({ op: 'event', action: { kind: 'change', event: 'gala', name: 'Ball' } });
  manage(other, 'cancel', 'gala');
  expect(await accept(site, await other.handIn())).toEqual({
    changes: ['Ball is called off', "Annie is disabled, and can't sign in", 'Event match: Child costs $9.00'],
    shown: ['lost_kept', 'Event match: Adult costs $9.00', 'the clerk Annie is renamed to Anne'],
  });
  expect(site.shop.events()[0]!.categories.map(({ price }) => price)).toEqual([1_500, 900]);
  // What a manager takes back afterwards is not proposed again.
  changeAnn(site, { active: true });
  expect((await accept(site, await other.handIn())).changes).toEqual([]);
});

it('takes a value from a second lost log, and does not go back when the first is repeated', async () => {
  const { site, other } = fork();
  const third = other.fork();
  setPrice(other, 'adult', 900);
  setPrice(third, 'adult', 700);
  for (const log of [other, third, other]) await site.enter(await log.handIn());
  expect(site.shop.events()[0]!.categories[0]!.price).toBe(700);
});

it('holds and places enter even if they overbook', async () => {
  const { site, other } = fork();
  other.execute({ op: 'hold', action: { kind: 'make', event: 'match', n: 100, for: 'Lee', until: '2027-02-01T12:00:00Z' } });
  importCodes(
    other,
    [...'abcdef'].map((letter) => letter.repeat(12)),
  );
  site.sell(100);
  await accept(site, await other.handIn());
  expect(site.shop.inventory.describeOverbooking()).toMatchObject([{ code: 'holds_short', values: ['Event match', 9] }]);
});

it('a used or replaced code counts whatever the site has done, and a new code keeps its old signer', async () => {
  const { site, other, sale } = fork();
  importCodes(
    other,
    [...'abce'].map((letter) => letter.repeat(12)),
  );
  importCodes(
    site,
    [...'abcdfe'].map((letter) => letter.repeat(12)),
  );
  scanGuest(other, 'e');
  const ticket = { sale, event: 'match', number: 1 };
  other.execute({ op: 'replace', kiosk: 3, sale, tickets: [{ event: 'match', number: 1 }], seed: '1'.repeat(32) });
  await accept(site, await other.handIn());
  expect(['e', 'd', 'f'].map((letter) => scanGuest(site, letter))).toMatchObject([
    { reason: 'already_used' },
    { reason: 'unlisted' },
    { ok: true },
  ]);
  const secrets = other.shop.ticketSecrets(ticket);
  expect(site.shop.ticketSecrets(ticket)).toEqual(secrets);
  expect(checkSigner(site.shop, { ...ticket, secret: secrets[1]! }, 3)).toBeNull();
  expect(checkSigner(site.shop, { ...ticket, secret: secrets[1]! }, 3, 'stolen')).not.toBeNull();
});

it('a new round there does not make a ticket valid again that was used here since', async () => {
  const site = new TestLog();
  const sale = site.sell(2)!;
  site.admit(sale, 1);
  const other = site.fork();
  site.apply(recovery());
  manage(other, 'revalidate');
  site.admit(sale, 2);
  expect((await accept(site, await other.handIn())).changes).toEqual(['Event match: 1 code valid again']);
  expect([site.admit(sale, 1), site.admit(sale, 2)]).toMatchObject([{ ok: true }, { reason: 'already_used' }]);
});

it('unticks a hold that was made again, also once that is collected', async () => {
  const { site, other } = fork();
  const hold = (log: TestLog, name: string) =>
    log.execute({ op: 'hold', action: { kind: 'make', event: 'match', n: 4, for: name, until: '2040-01-01T00:00:00Z' } });
  for (const name of ['De La Roca', 'Lee']) hold(other, name);
  site.sell(4, { hold: (hold(site, 'delaroca') as { hold: string }).hold });
  const handIn = await other.handIn();
  expect((await summarizeHandIn(handIn, site)).changes).toMatchObject([{ unticked: { code: 'lost_hold_again' } }, {}]);
  await site.enter(handIn);
  expect(site.shop.events().find(({ id }) => id === 'match')!.holds).toMatchObject([{ for: 'Lee' }]);
});

it('names a sale that was made again for the same name or check, until one of the two is refunded', async () => {
  const { site, other } = fork();
  const terms = [{ pickUp: 'Ann Lee' }, { payment: { kind: 'check', reference: '1042' } }];
  for (const fields of [...terms, { pickUp: 'Bo' }, {}]) other.sell(1, fields);
  const [again] = [{ pickUp: 'Lee, Ann' }, terms[1], {}].map((fields) => site.sell(1, fields));
  site.sell(2, { pickUp: 'Bo' });
  const handIn = await other.handIn();
  const pair = (name: string) => expect.stringMatching(`^${name}: sale .* there, and sale .* here$`);
  expect((await accept(site, handIn)).shown).toEqual(['lost_sold_again', pair('Ann Lee'), pair('1042')]);
  site.execute({ op: 'void', sale: again!, manager: true, unpaid: true });
  expect((await accept(site, handIn)).shown).toEqual(['lost_sold_again', pair('1042')]);
});

it.each([
  [true, []],
  [false, ['lost_refused', 'Event gala: 1 code valid again']],
])('a new round needs no entry for a ticket whose holder has left, if re-entry is %s', async (reentry, shown) => {
  const site = openOffice();
  const sale = site.sell(1, { items: [{ event: 'gala', category: 'adult', n: 1 }] })!;
  const ticket = { sale, event: 'gala', number: 1 };
  for (const action of ['in', 'out'] as const)
    site.execute({ op: 'admit', action, ...ticket, secret: site.shop.ticketSecrets(ticket).at(-1), gate: 'gala' });
  site.execute({ op: 'event', action: { kind: 'change', event: 'gala', reentry } });
  const other = site.fork();
  site.apply(recovery());
  manage(other, 'revalidate', 'gala');
  expect(await accept(site, await other.handIn())).toEqual({ changes: [], shown });
});

describe('an event that only the lost log has', () => {
  const CUP = { ...event('cup', 10), starts: '2027-02-01T12:00:00Z' };
  async function sellCup() {
    const { site, other } = fork();
    other.execute({ op: 'event', action: { kind: 'create', event: CUP } });
    other.sell(1, { items: [{ event: 'cup', category: 'adult', n: 3 }] });
    return { site, handIn: await other.handIn() };
  }

  it('sells only once its sales are entered, and then from the other end', async () => {
    const { site, handIn } = await sellCup();
    expect(await summarizeHandIn(handIn, site)).toMatchObject({ sales: 1, lost: { sales: 0 } });
    const buy = () => site.execute({ op: 'buy', items: [{ event: 'cup', category: 'adult', n: 1 }] });
    await site.enter(handIn, 1);
    expect(buy()).toMatchObject({ reason: 'closed' });
    await site.enter(handIn);
    expect(buy()).toMatchObject({ items: [{ tickets: [10] }], remaining: 6 });
  });

  it.each([
    ['as it was', {}],
    ['without a time', { allDay: true }],
    ['without a date', { starts: undefined }],
    ['under another name', { name: 'The final' }],
  ] as const)('stays closed if the site has created the same game again, %s', async (_, fields) => {
    const { site, handIn } = await sellCup();
    site.execute({ op: 'event', action: { kind: 'create', event: { ...CUP, ...fields, id: 'cup2' } } });
    expect((await accept(site, handIn)).shown).toEqual(['lost_twin', 'Event cup: sales are open']);
    expect(site.shop.events().at(-1)).toMatchObject({ id: 'cup', sold: 3, open: false });
  });
});

describe('a drawer', () => {
  const PAID_OUT = 'shift 1, kiosk 1: paid out $15.00 (Ice)';

  it('adds up the pay-outs of both logs, each once', async () => {
    const { site, other } = fork();
    move(other, 'out', 1_500);
    move(site, 'out', 1_400);
    // The recovery has committed this one, so it repeats no other.
    move(other, 'out', 1_500);
    site.apply(other.entries.at(-1)!.value);
    expect((await accept(site, await other.handIn())).changes).toEqual([PAID_OUT]);
    move(other, 'in', 100);
    await accept(site, await other.handIn());
    expect(site.shop.shifts.view(1)!.totals).toMatchObject({ cashIn: 100, cashOut: 5_400 });
  });

  it('enters a drop that was taken back, and the cash that was refunded of a failed card sale, once each', async () => {
    const { site, other } = fork();
    const run = (command: object) => expect(other.execute(command as never)).toMatchObject({ ok: true });
    run({ op: 'buy', items: [{ event: 'match', category: 'adult', n: 2 }], payment: { kind: 'split', cash: 1_000 }, shift: 1, secret: 7 });
    run({ op: 'void', sale: `${other.shop.applied}.1`, unpaid: true, cashTaken: true, kiosk: 2, shift: 2 });
    const cents = other.shop.shifts.view(1)!.float;
    run({ op: 'shift', requestId: 'bag', action: { kind: 'drop', shift: 1, cents } });
    run({ op: 'shift', action: { kind: 'take-back', shift: 1, cents, drop: 'bag' } });
    run({ op: 'shift', action: { kind: 'drop', shift: 1, cents: cents - 100 } });
    const read = ({ shop }: TestLog) => [1, 2].map((shift) => shop.shifts.view(shift)!.totals);
    for (const _ of ['first', 'repeated']) {
      await site.enter(await other.handIn());
      expect(read(site)).toEqual(read(other));
    }
  });

  it.each(['in', 'out', 'drop'] as const)('unticks a movement (%s) that was entered again, once for each, and says why', async (kind) => {
    const { site, other } = fork();
    const enter = (log: TestLog, reason: string, shift = 1) =>
      log.execute({ op: 'shift', kiosk: shift, action: { kind, shift, cents: 1_500, ...(kind !== 'drop' && { reason }) } } as never);
    for (const reason of ['Tape', 'Ice']) enter(other, reason);
    enter(site, 'ice');
    enter(site, 'Tape', 2);
    move(site, kind === 'in' ? 'out' : 'in', 1_500);
    const read = () => site.shop.shifts.view(1)!.expected;
    const [handIn, before, step] = [await other.handIn(), read(), kind === 'in' ? 1_500 : -1_500];
    const { changes = [] } = await summarizeHandIn(handIn, site);
    expect(changes.map(({ unticked }) => unticked?.code)).toEqual(['lost_cash_again', undefined]);
    if (kind !== 'drop') expect(toEnglish(changes[0]!.note)).toContain('(Ice)');
    for (const _ of ['first', 'repeated']) {
      expect(await site.enter(handIn)).toMatchObject({ shiftNotes: [{ code: 'lost_repeated' }, changes[0]!.note] });
      expect(read()).toBe(before + step);
    }
    await site.enter(handIn, undefined, { with: [changes[0]!.id!] });
    expect(read()).toBe(before + 2 * step);
  });

  it('does not send the treasurer a pay-out that was entered again before the closing', async () => {
    const { site, other } = fork();
    for (const log of [other, site]) move(log, 'out', 1_500);
    close(site);
    expect(await accept(site, await other.handIn())).toEqual({ changes: [], shown: ['lost_repeated', PAID_OUT] });
  });

  it.each([
    ['missing', false],
    ['there', true],
  ])('counts a check that was %s at the closing, although its sale was cancelled later', async (_, isFound) => {
    const { site, other } = fork();
    const sale = other.sell(1, { shift: 1, requestId: 'check', payment: { kind: 'check', reference: '77' } })!;
    other.execute({ op: 'shift', action: { kind: 'close', shift: 1, counted: 7_000, checks: isFound ? [sale] : [] } });
    other.execute({ op: 'recount', shift: 1, counted: 7_100, reason: 'Miscounted', checks: isFound ? [] : [sale] });
    other.execute({ op: 'cancel', target: 'check', at: other.shop.now + 1 });
    await accept(site, await other.handIn());
    const read = ({ shop }: TestLog) => {
      const { difference, checks, recounts } = shop.shifts.view(1)!.closed!;
      return { difference, checks, recounted: recounts![0]!.checks };
    };
    expect(read(site)).toEqual(read(other));
  });

  it.each<[string, (site: TestLog, other: TestLog, sale: string) => unknown, unknown[]]>([
    [
      'is closed here',
      (site, other, sale) => [move(other, 'out', 1_500), edit(other, sale), close(site)],
      ['lost_final', expect.stringContaining('to card'), PAID_OUT],
    ],
    [
      'is closed there, and in use here',
      (site, other) => [close(other), site.sell(1, { shift: 1 })],
      ['lost_kept', expect.stringContaining('closed, with $70.00')],
    ],
    [
      'has refunded a sale here that was edited there',
      (site, other, sale) => [edit(other, sale), site.refund(sale, 1)],
      ['lost_final', expect.stringContaining('to card')],
    ],
    [
      'only the lost log has',
      (site, other) =>
        [other, site].map((log) => [
          log.execute({ op: 'shift', kiosk: 4, at: 18e11 + log.shop.applied, action: { kind: 'open', float: 2_000 } }),
          move(log, 'out', 1_500, 4),
        ]),
      ['lost_final', expect.stringMatching(/^the shift that kiosk 4 opened there .* paid out \$15.00$/)],
    ],
  ])('that %s is only shown', async (_what, prepare, shown) => {
    const { site, other, sale } = fork();
    prepare(site, other, sale);
    const before = site.shop.shifts.list(null, 9);
    expect(await accept(site, await other.handIn())).toEqual({ changes: [], shown });
    expect(site.shop.shifts.list(null, 9)).toEqual(before);
  });

  it('that lacks the cash for a pay-out stays open, and says so', async () => {
    const { site, other } = fork();
    move(other, 'out', 40_000);
    close(other);
    const third = site.fork();
    move(third, 'out', 40_000);
    await site.enter(await third.handIn());
    const { shiftNotes } = (await site.enter(await other.handIn())) as HandInReport;
    expect([toLines(shiftNotes)[0], shiftNotes!.length, site.shop.shifts.isOpen(1)]).toEqual(['lost_refused', 3, true]);
  });
});

it('says nothing about a log that is only behind, at any point', async () => {
  const { other: site, sale } = fork();
  const handIns: HandIn[] = [];
  for (const step of [
    () => edit(site, sale),
    () => setFloat(site, 12_000),
    () => move(site, 'out', 700),
    () => manage(site, 'close'),
    () => close(site),
  ]) {
    handIns.push(await site.handIn());
    expect(step()).toMatchObject({ ok: true });
  }
  for (const handIn of handIns) expect(countNews(await summarizeHandIn(handIn, site))).toBe(0);
});

it.each<[string, string, (site: TestLog, handIn: HandIn) => unknown]>([
  ['its history is missing', 'lost_unrelated', (_, { log }) => log!.hashes.splice(0)],
  ['the site’s history is missing', 'lost_unrelated', (site) => Object.assign(site.history, { readEntries: async () => [] })],
  [
    'its kiosk is stolen',
    'lost_distrusted',
    (site, handIn) => [site.execute({ op: 'stolen', kiosks: [3] }), Object.assign(handIn, { kiosk: 3 })],
  ],
])('a change is only shown if %s', async (_why, heading, prepare) => {
  const { site, other } = fork();
  changeAnn(other, { pin: { ...PIN, key: '1'.repeat(64) } });
  other.sell(1);
  const handIn = await other.handIn();
  prepare(site, handIn);
  expect(await accept(site, handIn)).toEqual({ changes: [], shown: [heading, 'Ann has a new PIN'] });
  expect([site.shop.clerks.get('ann')!.pin, site.shop.sales.count]).toEqual([PIN, 2]);
});

it('before the update is finished, it enters the rest, and names what is left', async () => {
  const site = new TestLog([{ ...bootstrap(event('match', 100)), version: 3 }]);
  site.execute({ op: 'shift', action: { kind: 'open', float: 5_000 } });
  const other = site.fork();
  site.apply(recovery());
  other.apply({ kind: 'version', version: 4 });
  other.refund(other.sell(2)!, 1, { unpaid: true });
  move(other, 'out', 1_500);
  manage(other, 'close');
  const handIn = await other.handIn();
  const report = (await site.enter(handIn)) as HandInReport;
  expect(report).toMatchObject({ sales: { length: 1 }, changes: 1, awaitsUpdate: true });
  expect(await readFile(report.differences!, 'utf8')).toMatch(/its payment failed; finish the update.*sales are closed/s);
  const commands = site.entries.flatMap(({ value }) => (value.kind === 'batch' ? value.commands : []));
  expect(commands.filter((command) => site.shop.requiresNewerVersion(command))).toEqual([]);
  site.apply({ kind: 'version', version: 4 });
  expect(await site.enter(handIn)).toMatchObject({ refunded: 1, changes: 1 });
  expect(site.shop.events()[0]).toMatchObject({ open: false, sold: 1 });
});

it('marks what only may have happened', async () => {
  const { site, other, sale } = fork();
  const { shop } = other.fork();
  move(other, 'in', 500);
  edit(other, sale);
  const undecided = other.entries.slice(shop.applied).flatMap(({ slot, value }) => (value.kind === 'batch' ? { slot, value } : []));
  expect(await accept(site, await toHandIn(UID, shop, [], { ...NOTHING_UNLOGGED, undecided }))).toEqual({
    changes: [],
    shown: ['lost_uncertain', expect.stringContaining('by ann, to card'), 'shift 1, kiosk 1: paid in $5.00 (Ice)'],
  });
});

it('shows only so many lines, and names a list that the site lacks', async () => {
  const { site, other } = fork();
  for (let index = 0; index < NOTES_MAX + 3; index += 1)
    other.execute({
      op: 'list',
      list: String(index).padStart(16, 'f'),
      name: `List ${index}`,
      action: { kind: 'create', events: ['gala'], takesPlaces: false },
    });
  const { shown } = await accept(site, await other.handIn());
  expect([shown[0], ...shown.slice(1 + NOTES_MAX)]).toEqual(['lost_no_list', expect.stringContaining('and 3 more')]);
});
