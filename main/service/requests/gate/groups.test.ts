import { describe, expect, it } from 'vitest';
import { parseLine } from '../../../../shared/api/commandLine';
import type { AdmitCommand } from '../../../../shared/commands/gate/admit.format';
import { DAY_MS, HOUR_MS } from '../../../../shared/constants';
import { byDepth } from '../../../../shared/testing/depth';
import { VENUE_SETTINGS } from '../../../../shared/testing/venue';
import { checkAtDoor } from '../../../core/engine';
import { fakeLookUps } from '../../../core/engine/testing/lookUps';
import type { CommandRecord } from '../../../core/formats/ledger';
import { event } from '../../../core/tickets/fixtures';
import { TestBoxOffice } from '../../../core/tickets/testing/office';
import { formatResponse } from '../../../io/client/format';
import { planLedgers } from '../../../maintenance/handIn';
import { searchWillCall } from '../../../reports/sales/willCall';
import { Random } from '../../../simulator/random';
import type { HandlerDeps } from '../handler';
import { Gate, Site } from '../testing/gates';
import { buildAdmit, findGateGroups } from './admit';

const range = (first: number, last: number) => Array.from({ length: last - first + 1 }, (_, index) => first + index);
const took = (numbers: readonly number[], left?: number) => ({ ok: true, group: { numbers, ...(left !== undefined && { left }) } });
const tickets = (...numbers: number[]) => numbers.map((number) => ({ event: 'match', number }));

describe.each([
  ['connected', false],
  ['cut-off', true],
])('a %s gate', (_, isCutOff) => {
  function open() {
    const site = new Site();
    return { site, gate: new Gate(site, 1, isCutOff), sale: site.sell('2 match + 28 match/child') };
  }

  it('admits a class in two parts, says how many and who needs an ID, and then nobody', async () => {
    const { site, gate, sale } = open();
    expect(formatResponse(await gate.admit(`--sale ${sale} --count 10`), VENUE_SETTINGS).replace(/\s+/g, ' ')).toBe(
      `let in 10 (manual), 8 x Child: check ID: tickets 1-10 for match, sale 3-1; 20 still to come; ${isCutOff ? 'decided offline' : '10 inside'}`,
    );
    expect(await gate.admit(`--sale ${sale} --count 21`)).toMatchObject({ reason: 'not_enough', remaining: 20 });
    expect(await gate.admit(`--sale ${sale}`)).toMatchObject({ ...took(range(11, 30), 0), check: 'Child' });
    expect(await gate.admit(`--sale ${sale}`)).toMatchObject({ reason: 'already_used', message: expect.stringContaining('no ticket of') });
    expect(await gate.admit('--ticket 17')).toMatchObject({ reason: 'already_used' });
    gate.reconnect();
    expect([site.inside, site.listUsed(sale), site.alarms]).toEqual([30, range(1, 30), []]);
  });

  it('leaves out what is refunded or used, and takes a replaced ticket last', async () => {
    const { site, gate, sale } = open();
    site.execute({ op: 'void', sale, tickets: tickets(1, 30) });
    site.execute({ op: 'replace', sale, tickets: tickets(3), seed: '0'.repeat(32) });
    await gate.admit('--ticket 2');
    expect(findGateGroups({ sale }, gate.deps)).toEqual([
      { sale, event: 'match', size: 28, valid: 27, idChecks: [{ category: 'Child', n: 27 }], replacements: [0, 1], refusal: null },
    ]);
    expect(await gate.admit(`--sale ${sale} --count 26`)).toMatchObject(took(range(4, 29), 1));
    // Only the lost original's finder has no such paper.
    expect(await gate.admit(`--sale ${sale}`)).toMatchObject({ reason: 'replaced' });
    expect(await gate.admit(`--sale ${sale} --replacement 1`)).toMatchObject(took([3], 0));
  });

  it.each([
    ['already_void', { op: 'void', sale: '3.1' }],
    ['cancelled', { op: 'event', action: { kind: 'cancel', event: 'match' } }],
  ])('refuses a whole sale as %s', async (reason, command) => {
    const { site, gate, sale } = open();
    site.execute(command);
    expect(await gate.admit(`--sale ${sale}`)).toMatchObject({ reason });
    expect(findGateGroups({ sale }, gate.deps)).toMatchObject([{ valid: 0, refusal: reason }]);
  });

  it('undoes the last check-in with one request, under the rules for a scan', async () => {
    const { site, gate, sale } = open();
    expect(await gate.admit(`--sale ${sale} --undo`)).toMatchObject({ reason: 'not_inside' });
    for (const count of [10, 5]) await gate.admit(`--sale ${sale} --count ${count}`);
    expect(await gate.admit(`--sale ${sale} --undo`, 'bob')).toMatchObject({ said: { code: 'undo_other' } });
    expect(await gate.admit(`--sale ${sale} --undo`)).toMatchObject(took(range(11, 15)));
    site.now += HOUR_MS;
    expect(await gate.admit(`--sale ${sale} --undo`)).toMatchObject({ said: { code: 'undo_late' } });
    expect(await gate.admit(`--sale ${sale} --undo --count 2 --manager`)).toMatchObject(took([9, 10]));
    gate.reconnect();
    expect([site.inside, site.listUsed(sale), site.alarms]).toEqual([8, range(1, 8), []]);
  });

  it('keeps the ticket of a guest who has stepped out for the last', async () => {
    const { site, gate, sale } = open();
    site.changeEvent({ reentry: true });
    for (const line of [`--sale ${sale} --count 10`, '--ticket 1 --out']) await gate.admit(line);
    expect(await gate.admit(`--sale ${sale} --count 20`)).toMatchObject(took(range(11, 30), 1));
    expect(await gate.admit(`--sale ${sale}`)).toMatchObject(took([1], 0));
    gate.reconnect();
    expect([site.inside, site.alarms]).toEqual([30, []]);
  });

  it('lets the holder of a counted ticket in, once, while the sale has an unused one', async () => {
    const { site, gate, sale } = open();
    await gate.admit(`--sale ${sale} --count 28`);
    expect(gate.ledger.checkScan((await gate.build('--ticket 3')) as AdmitCommand)).toMatchObject({ ok: true });
    expect(findGateGroups({ sale }, gate.deps)).toMatchObject([{ valid: 2 }]);
    const verdicts = [];
    for (const number of [3, 3, 30, 29, 4]) verdicts.push((await gate.admit(`--ticket ${number}`)).ok);
    expect(verdicts).toEqual([true, false, true, false, false]);
    expect(gate.ledger.unreportedCommands()).toHaveLength(isCutOff ? 30 : 0);
    gate.reconnect();
    expect([site.inside, site.listUsed(sale), site.alarms]).toEqual([30, range(1, 30), []]);
  });

  it('moves no entry to a refunded ticket, to another event or to another sale', async () => {
    const { site, gate } = open();
    site.execute({ op: 'event', action: { kind: 'create', event: event('gala', 5) } });
    const sale = site.sell('3 match + 2 gala');
    site.execute({ op: 'void', sale, tickets: tickets(33) });
    await gate.admit(`--sale ${sale} --event match --count 2`);
    expect(await gate.admit('--ticket match/31')).toMatchObject({ reason: 'already_used' });
  });

  it('undoes the holder’s entry, and then the whole count, wherever it has moved', async () => {
    const { site, gate, sale } = open();
    for (const line of [`--sale ${sale} --count 4`, '--ticket 3', '--ticket 30']) await gate.admit(line);
    for (const number of [30, 3]) expect(await gate.admit(`--sale ${sale} --undo`)).toMatchObject(took([number]));
    expect(await gate.admit(`--sale ${sale} --undo`)).toMatchObject(took([1, 2, 4, 29]));
    gate.reconnect();
    expect([site.inside, site.listUsed(sale), site.alarms]).toEqual([0, [], []]);
  });

  it('uses up no further ticket for a counted guest who steps out with any ticket of the sale', async () => {
    const { site, gate, sale } = open();
    site.changeEvent({ reentry: true });
    await gate.admit(`--sale ${sale} --count 10`);
    expect(await gate.admit('--ticket 25 --out')).not.toHaveProperty('unmatched');
    await gate.admit('--ticket 25');
    expect(await gate.admit(`--sale ${sale} --count 20`)).toMatchObject({ ok: true });
    gate.reconnect();
    expect([site.inside, site.alarms]).toEqual([30, []]);
  });

  it('moves no entry that was made before the update was finished', async () => {
    const site = new Site(4);
    const [gate, sale] = [new Gate(site, 1, isCutOff), site.sell('30 match')];
    await gate.admit(`--sale ${sale} --count 10`);
    expect(await gate.admit('--ticket 3')).toMatchObject({ reason: 'already_used' });
    gate.reconnect();
    site.shop.apply(site.shop.applied + 1, { kind: 'version', version: 5 });
    expect(await gate.admit('--ticket 3')).toMatchObject({ reason: 'already_used' });
  });

  it('tells namesakes apart by their hosts, and names the guest in the verdict', async () => {
    const site = new Site();
    const gate = new Gate(site, 1, isCutOff);
    site.changeEvent({ categories: [{ id: 'guest', name: 'Guest', price: 0, comp: true }] });
    const [sale] = ['Kim', 'Sam'].map((host) => site.sell('2 match/guest', { pickUp: 'Ann Lee', guest: 'Ann Lee', host }));
    expect(findGateGroups({ name: 'ann' }, gate.deps).map(({ host }) => host)).toEqual(['Kim', 'Sam']);
    expect(await gate.admit('--name Ann Lee')).toMatchObject({ message: expect.stringContaining('(Ann Lee, guest of Sam, 2/2)') });
    expect(formatResponse(await gate.admit(`--sale ${sale}`), VENUE_SETTINGS)).toContain('Ann Lee, guest of Kim');
    expect(await gate.admit('--ticket 1')).toMatchObject({ ok: false, ticket: { guest: { name: 'Ann Lee', host: 'Kim' } } });
  });

  it('admits a package only to the game that is on, and answers a repeat on another day as at first', async () => {
    const site = new Site();
    const gate = new Gate(site, 1, isCutOff);
    for (const [id, at] of Object.entries({ early: 20 * HOUR_MS, late: 21 * HOUR_MS, next: 20 * HOUR_MS + 7 * DAY_MS }))
      site.execute({ op: 'event', action: { kind: 'create', event: { ...event(id, 50), starts: new Date(at).toISOString() } } });
    const action = { kind: 'create', id: 'trio', name: 'Trio', price: 9_000, tickets: [{ category: 'adult', n: 3 }] };
    expect(site.execute({ op: 'package', action: { ...action, events: ['early', 'late', 'next'] } })).toMatchObject({ ok: true });
    const sale = site.sell('1 match', { items: [], packages: [{ package: 'trio', n: 1 }] });
    site.now = 20 * HOUR_MS;
    expect(findGateGroups({ sale }, gate.deps).map((group) => group.event)).toEqual(['early', 'late']);
    expect(await gate.admit(`--sale ${sale}`)).toMatchObject({ said: { code: 'group_which_event' } });
    expect(await gate.admit(`--sale ${sale} --event late`)).toMatchObject({ event: 'late', ...took([1, 2, 3]) });
    site.now += 3 * DAY_MS;
    expect(await gate.admit(`--sale ${sale}`)).toMatchObject({ reason: 'wrong_event', event: 'next' });
    site.now += 4 * DAY_MS;
    const first = await gate.admit(`--sale ${sale} --count 2 --id same`);
    site.now += DAY_MS;
    expect(first).toMatchObject({ event: 'next', ...took([1, 2], 1) });
    expect(await gate.admit(`--sale ${sale} --count 2 --id same`)).toMatchObject(first);
  });

  it('admits nobody more for a repeat, and refuses its id for another count', async () => {
    const { site, gate, sale } = open();
    for (const line of ['--count 10 --id a', '--count 5 --id b', '--undo --id c'].flatMap((text) => [text, text]))
      expect(await gate.admit(`--sale ${sale} ${line}`)).toMatchObject(took(line.endsWith('a') ? range(1, 10) : range(11, 15)));
    expect(await gate.admit(`--sale ${sale} --count 11 --id a`)).toMatchObject({ reason: 'id_reused' });
    gate.reconnect();
    expect(await new Gate(site, 2).admit(`--sale ${sale} --count 10 --id a`)).toMatchObject(took(range(1, 10)));
    expect(site.inside).toBe(10);
  });

  it('admits by name, which is the pick-up, and still finds the name for the rest', async () => {
    const site = new Site();
    const gate = new Gate(site, 2, isCutOff);
    const [elm] = ['Elm School', 'Elm School Band', 'Joann Leeds', 'Jo Müller'].map((pickUp) => site.sell('5 match', { pickUp }));
    site.sell('1 match', { pickUp: 'Kim' });
    const findPickUp = () => searchWillCall({ text: 'elm', limit: 9 }, gate.deps.engine).sales.find(({ sale }) => sale === elm)!.pickedUp;
    expect(await gate.admit('--name Smith')).toMatchObject({ said: { code: 'pick_up_unknown' } });
    for (const name of ['Elm', 'Ann Lee'])
      expect(await gate.admit(`--name ${name}`)).toMatchObject({ said: { code: 'pick_up_ambiguous' } });
    expect(await gate.admit('--name mueller')).toMatchObject(took(range(16, 20)));
    expect(await gate.admit('--name kim')).toMatchObject({ ok: true, number: 21, manual: true });
    await gate.admit('--name elm school --count 2');
    expect(findPickUp()).toMatchObject({ by: 'check-in', kiosk: 2 });
    await gate.admit('--name elm school --undo');
    expect(findPickUp()).toBeUndefined();
    await gate.admit('--name elm school --count 2');
    expect(
      findGateGroups({ name: 'elm' }, gate.deps)
        .map(({ name, valid }) => `${name}: ${valid}`)
        .sort(),
    ).toEqual(['Elm School Band: 5', 'Elm School: 3']);
    expect(await gate.admit('--name School Elm --id rest')).toMatchObject({ sale: elm, ...took([3, 4, 5]) });
    gate.reconnect();
    expect(site.execute({ op: 'print', sale: elm, tickets: tickets(1), handOver: true })).toMatchObject({ said: { code: 'picked_up' } });
    site.sell('5 match', { pickUp: 'Elm School' });
    expect(await gate.admit('--name School Elm --id rest')).toMatchObject({ sale: elm, ...took([3, 4, 5]) });
    expect(await gate.admit('--name Elm School')).toMatchObject({ message: expect.stringContaining('--sale 3-1 (Elm School, 0/5)') });
  });
});

describe('two gates', () => {
  function open() {
    const site = new Site();
    return { site, sale: site.sell('30 match'), gate: new Gate(site, 1), other: new Gate(site, 2) };
  }

  it('that choose the same tickets at once each admit their count, or nobody', async () => {
    const { site, sale, gate, other } = open();
    const lines = [' --count 12', ' --count 10', ' --count 9', ''];
    const commands = await Promise.all(lines.map((line, index) => (index % 2 ? other : gate).build(`--sale ${sale}${line}`)));
    expect(commands.map((command) => site.execute(command))).toMatchObject([
      took(range(1, 12), 18),
      took(range(13, 22), 8),
      { reason: 'not_enough', remaining: 8 },
      took(range(23, 30), 0),
    ]);
  });

  it('raise an alarm only for the guests that the sale has no ticket for', async () => {
    const { site, sale, gate, other } = open();
    gate.cutOff();
    await gate.admit(`--sale ${sale} --count 12`);
    await other.admit(`--sale ${sale} --count 20`);
    gate.reconnect();
    expect([site.inside, site.listUsed(sale), site.alarms]).toEqual([32, range(1, 30), ['admitted_twice', 'admitted_twice']]);
  });

  it('do not give a part the ticket of a guest whom the cut-off gate has scanned later', async () => {
    const { site, sale, gate, other } = open();
    gate.cutOff();
    for (const line of [`--sale ${sale} --count 10`, '--ticket 30']) await gate.admit(line);
    await other.admit(`--sale ${sale} --count 19`);
    gate.reconnect();
    expect([site.inside, site.alarms]).toEqual([30, []]);
  });

  it.each([
    [29, []],
    [30, ['admitted_twice']],
  ])('that admit %i by count and, cut off, the holder of ticket 3 raise the alarms %j', async (count, alarms) => {
    const { site, sale, gate, other } = open();
    gate.cutOff();
    await other.admit(`--sale ${sale} --count ${count}`);
    expect(await gate.admit('--ticket 3')).toMatchObject({ ok: true });
    gate.reconnect();
    expect([site.inside, site.listUsed(sale), site.alarms]).toEqual([count + 1, range(1, 30), alarms]);
  });

  it('raise no alarm if a guest of the cut-off one’s count has left and returned at the other', async () => {
    const { site, sale, gate, other } = open();
    site.changeEvent({ reentry: true });
    gate.cutOff();
    await gate.admit(`--sale ${sale} --count 30`);
    for (const line of ['--ticket 9 --out', '--ticket 9']) await other.admit(line);
    gate.reconnect();
    expect([site.inside, site.alarms]).toEqual([30, []]);
  });

  it('merge if the cut-off one is lost, and its ledger is handed in', async () => {
    const { site, sale, gate, other } = open();
    gate.cutOff();
    for (const line of ['--count 10', '--count 3', '--undo']) await gate.admit(`--sale ${sale} ${line}`);
    await other.admit(`--sale ${sale} --count 20`);
    const ledger = {
      file: 'ledger.db',
      records: [{ t: 'begun' as const, uid: 'site' }, ...gate.records],
      missingRecords: [],
      missingSales: [],
    };
    const plan = () => planLedgers(site.shop, { ledgers: [ledger], kiosk: 1, uid: 'site', isOwnLog: true }).stages.flat();
    for (const command of plan()) site.execute(command);
    expect([site.inside, site.listUsed(sale), site.alarms, plan()]).toEqual([30, range(1, 30), [], []]);
  });

  it.each([true, false])('count a part once if its gate is killed while it is in flight (it has reached the log: %s)', async (isLogged) => {
    const { site, sale, gate } = open();
    const sent = (await gate.build(`--sale ${sale} --count 10 --id first`)) as AdmitCommand;
    gate.cutOff();
    if (isLogged) site.execute(sent);
    // After the restart, the journal has the command, and nothing tells what became of it.
    expect(gate.send((await gate.build(`--sale ${sale}`)) as AdmitCommand, [sent])).toMatchObject(took(range(11, 30)));
    expect(await gate.admit(`--sale ${sale} --count 10 --id first`)).toMatchObject(took(range(1, 10)));
    gate.reconnect();
    expect([site.inside, site.listUsed(sale), site.alarms]).toEqual([30, range(1, 30), []]);
  });
});

it('counts every guest of a class once, however three gates share it and lose the network', async () => {
  for (const seed of range(1, byDepth({ quick: 2, all: 12, nightly: 1_000 }))) {
    const random = new Random(seed);
    const site = new Site();
    const size = random.int(2, 40);
    const sale = site.sell(`${size} match`);
    const gates = [1, 2, 3].map((kiosk) => new Gate(site, kiosk));
    const refundable = range(1, size);
    let [inside, outside] = [0, size];
    for (let step = 0; step < 20 && outside > 0; step += 1) {
      const gate = random.pick(gates);
      if (random.chance(0.4)) gate.cutOff();
      else if (random.chance(0.3)) gate.reconnect();
      const [unused] = refundable.filter((number) => !site.listUsed(sale).includes(number));
      if (random.chance(0.1) && site.execute({ op: 'void', sale, tickets: tickets(unused!) }).ok) {
        refundable.splice(refundable.indexOf(unused!), 1);
        outside -= 1;
        continue;
      }
      const count = random.int(1, Math.min(outside, 8));
      const line = `--sale ${sale} --count ${count} --id ${site.newId()}`;
      for (let attempt = random.int(1, 2); attempt > 0; attempt -= 1)
        expect(await gate.admit(line), `seed ${seed}`).toMatchObject({ ok: true, group: { numbers: { length: count } } });
      if (random.chance(0.25)) expect(await gate.admit(`--sale ${sale} --undo`), `seed ${seed}`).toMatchObject({ ok: true });
      else [inside, outside] = [inside + count, outside - count];
    }
    for (const gate of gates) gate.reconnect();
    expect([site.inside, site.listUsed(sale).length, site.alarms], `seed ${seed}`).toEqual([inside, inside, []]);
  }
});

it('admits a group that the gate itself has sold offline, and reports it after the sale', async () => {
  const office = new TestBoxOffice();
  office.changeEvent({ idChecks: ['child'] });
  office.apply({ kind: 'version', version: 4 });
  const { sale } = office.sellOffline('offline', '1 match + 3 match/child');
  const engine = { shop: office.shop, ledger: office.ledger, siteTime: 0, ...fakeLookUps(office.shop, office.ledger) };
  const base = { requestId: 'group', kiosk: 1, clerk: 'ann', issued: office.shop.applied, at: 0 };
  const command = await buildAdmit({ op: 'admit', ticket: { sale }, gate: 'match' }, base, { engine } as unknown as HandlerDeps);
  const record = office.ledger.planCommand(command as AdmitCommand, 0, []) as CommandRecord;
  expect(record.result).toMatchObject({ group: { numbers: [1, 2, 3, 4], idChecks: [{ category: 'Child', n: 3 }] } });
  office.ledger.add(record);
  expect([office.ledger.unreportedCommands().length, office.ledger.listReportableCommands(9)]).toEqual([4, []]);
  office.settle();
  expect(office.ledger.listReportableCommands(9).map((report) => office.execute(report))).toMatchObject([{ ok: true, inside: 4 }]);
});

it.each(['', ' --count 2'])('the door refuses a group while the log is too old for it: admit --sale%s', async (option) => {
  const site = new Site(3);
  const command = (await new Gate(site, 1).build(`--sale ${site.sell('3 match')}${option}`)) as AdmitCommand;
  expect(checkAtDoor(command, site.shop)).toMatchObject({ why: { code: 'not_yet' } });
});

it.each([
  '--sale 3-1 --count 0',
  '--sale 3-1 --count 101',
  '--sale 3-1 --count 2 --out',
  '--sale 3-1 --ticket 2 --count 2',
  'QK3ABC --count 2',
  '--name Elm --sale 3-1',
  '--name Elm --out',
  '--name',
])('does not understand admit %s', (line) => {
  expect(parseLine(`admit ${line}`, VENUE_SETTINGS)).toMatchObject({ ok: false });
});
