import { expect, it } from 'vitest';
import { toEnglish } from '../../../shared/i18n/messages';
import { recovery } from '../../core/tickets/fixtures';
import { countNews, type HandIn, summarizeHandIn, toHandIn } from '.';
import { DRAWER_LINES_MAX } from './drawers';
import { NOTHING_UNLOGGED } from './read';
import { TestLog, UID } from './testing/log';

const open = (log: TestLog, kiosk = 1) => log.execute({ op: 'shift', kiosk, action: { kind: 'open', float: 10_000 } });
const close = (log: TestLog) => log.execute({ op: 'shift', action: { kind: 'close', shift: 1, counted: 7_000 } });
const setFloat = (log: TestLog, float: number) => log.execute({ op: 'shift', action: { kind: 'float', shift: 1, float } });
const move = (log: TestLog, kind: 'in' | 'out', cents: number, shift = 1) =>
  log.execute({ op: 'shift', action: { kind, shift, cents, reason: 'Ice' } });
const edit = (log: TestLog, sale: string, kind: 'cash' | 'card' = 'card') => log.execute({ op: 'payment', sale, payment: { kind } });

/** Both logs have shift 1, with the cash sale 3.1 for $36 and a pay-out of $10. */
function fork() {
  const site = new TestLog();
  open(site);
  site.sell(3, { shift: 1 });
  move(site, 'out', 1_000);
  const other = site.fork();
  site.apply(recovery());
  return { site, other };
}

/** Returns the question's notes, with the codes of their headings. The answer must end with the same ones. */
async function listNotes(site: TestLog, handIn: HandIn): Promise<string[]> {
  const question = await summarizeHandIn(handIn, site);
  const notes = question.shiftNotes ?? [];
  expect(countNews(question)).toBeGreaterThanOrEqual(notes.length);
  const report = await site.enter(handIn);
  expect((report.shiftNotes ?? []).filter(({ code }) => code.startsWith('lost_'))).toEqual(notes);
  return notes.map((note) => (note.values.length === 0 ? note.code : toEnglish(note)));
}

const PAID_OUT = 'shift 1, kiosk 1: paid out $25.00 there, and $10.00 here';
const EDITED = 'sale 3-1, $36.00: payment edited there by ann, to card';

it('names the lost entries until they are repeated, and the drawer is then as it was', async () => {
  const { site, other } = fork();
  const entries = (log: TestLog) => [setFloat(log, 12_000), move(log, 'in', 500), move(log, 'out', 1_500), edit(log, '3.1')];
  other.execute({ op: 'void', sale: other.sell(1, { shift: 1 })!, shift: 1 });
  entries(other);
  const handIn = await other.handIn();
  expect(await listNotes(site, handIn)).toEqual([
    'lost_repeatable',
    'shift 1, kiosk 1: starting cash of $120.00 there, and $100.00 here',
    'shift 1, kiosk 1: paid in $5.00 there, and $0.00 here',
    PAID_OUT,
    EDITED,
  ]);
  entries(site);
  expect(await listNotes(site, handIn)).toEqual([]);
  expect(site.shop.shifts.view(1)!.expected).toBe(other.shop.shifts.view(1)!.expected);
});

it('a larger sum of new pay-outs does not hide a lost one', async () => {
  const { site, other } = fork();
  for (const log of [other, site, site]) move(log, 'out', 1_500);
  expect(await listNotes(site, await other.handIn())).toEqual(['lost_repeatable', PAID_OUT.replace('$10', '$40')]);
});

it('says nothing about a log that is only behind, at any point', async () => {
  const { other: site } = fork();
  const handIns: HandIn[] = [];
  for (const step of [
    () => edit(site, '3.1'),
    () => setFloat(site, 12_000),
    () => move(site, 'out', 700),
    () => edit(site, '3.1', 'cash'),
    () => setFloat(site, 9_000),
    () => move(site, 'out', 200),
    () => close(site),
  ]) {
    handIns.push(await site.handIn());
    expect(step()).toMatchObject({ ok: true });
  }
  for (const handIn of handIns) expect(countNews(await summarizeHandIn(handIn, site))).toBe(0);
});

it.each<[string, (site: TestLog, other: TestLog) => unknown, unknown[]]>([
  [
    'a new sale, which comes with its payment',
    (_, other) => edit(other, other.sell(2, { shift: 1 })!),
    ['lost_edits', expect.stringContaining('by ann, to card')],
  ],
  [
    'a split payment',
    (_, other) => other.execute({ op: 'payment', sale: '3.1', payment: { kind: 'split', cash: 2_000 } }),
    ['lost_repeatable', expect.stringContaining('to $20.00 in cash')],
  ],
  ['a payment that is as it was', (_, other) => [edit(other, '3.1'), edit(other, '3.1', 'cash')], []],
  ['a closing', (_, other) => close(other), ['lost_repeatable', expect.stringContaining('closed there, with $70.00 counted')]],
  ['a closing that was repeated', (site, other) => [close(other), close(site)], []],
  [
    'a shift that is closed here',
    (site, other) => [move(other, 'out', 1_500), edit(other, '3.1'), close(site)],
    ['lost_final', PAID_OUT, EDITED],
  ],
  ['a sale with a refund', (_, other) => [edit(other, '3.1'), other.refund('3.1', 1, { shift: 1 })], ['lost_final', EDITED]],
  [
    'a shift whose number another one has here',
    (site, other) => [open(other, 2), move(other, 'out', 1_500, 2), open(site, 2)],
    ['lost_final', expect.stringMatching(/^the shift that kiosk 2 opened there .* paid out \$15.00$/)],
  ],
])('gives no advice that would book it twice, or in the wrong shift: %s', async (_what, prepare, notes) => {
  const { site, other } = fork();
  prepare(site, other);
  expect(await listNotes(site, await other.handIn())).toEqual(notes);
});

it('marks what only may have happened', async () => {
  const { site, other } = fork();
  move(other, 'out', 1_500);
  const sale = other.sell(1, { shift: 1 })!;
  const { shop } = other.fork();
  move(other, 'in', 500);
  edit(other, sale);
  const undecided = other.entries.slice(shop.applied).flatMap(({ slot, value }) => (value.kind === 'batch' ? { slot, value } : []));
  expect(await listNotes(site, await toHandIn(UID, shop, [], { ...NOTHING_UNLOGGED, undecided }))).toEqual([
    'lost_repeatable',
    PAID_OUT,
    expect.stringMatching(/^may have happened, .* paid in \$5.00 there/),
    expect.stringMatching(/^may have happened, .* \$12.00: payment edited there by ann, to card/),
  ]);
});

it('shows only so many lines, and no text of the other machine', async () => {
  const { site, other } = fork();
  const handIn = await other.handIn();
  const clerk = '\x1b[2J'.repeat(999);
  const describe = (day: string) => `opened at kiosk 2 by ${clerk} 2027-${day} 10:00:00 UTC, float 1.00, cash in 0.00, cash out 0.00, open`;
  for (let shift = 2; shift < 2 + DRAWER_LINES_MAX + 3; shift += 1) handIn.log!.descriptions.push([`shift ${shift}`, describe('01-01')]);
  handIn.log!.descriptions.push(['shift 99', describe('13-45')], [`payment of sale ${clerk}`, 'corrected to card']);
  const notes = await listNotes(site, handIn);
  expect(notes.slice(1 + DRAWER_LINES_MAX)).toEqual([expect.stringContaining('and 3 more')]);
  expect(notes.join()).not.toContain('\x1b');
});
