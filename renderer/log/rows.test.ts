import { describe, expect, it } from 'vitest';
import type { LoggedCommand } from '../../shared/api/log';
import {
  addBallotRuns,
  addFolds,
  addLeaderRows,
  createFilteredRows,
  createFoldedRows,
  type Folds,
  findAnchor,
  findLeadingBallot,
  findLogSection,
  HOUSEKEEPING,
  listNeededSlots,
  listRows,
  NO_OPS,
  planJump,
  SECTION_ROWS_MAX,
} from './rows';

const ballot = '1.0.1';
const noOps = (...slots: number[]) => slots.map((slot) => ({ slot, ballot, kind: 'no-op', commands: [] }) as const);

it('joins no-ops from pages that come in any order, also twice', () => {
  const pages = [
    noOps(7, 8),
    [...noOps(2), { slot: 3, ballot, kind: 'batch', commands: [] } as const, ...noOps(4)],
    noOps(5, 6),
    noOps(7, 8),
  ];
  expect(pages.reduce<Folds>((folds, page) => addFolds(folds, page), [])).toEqual([
    { from: 4, to: 8, ballot, group: NO_OPS },
    { from: 2, to: 2, ballot, group: NO_OPS },
  ]);
});

it('folds the first print of a sale, but nothing that went wrong and no other sale', () => {
  const print = { op: 'print', sale: '1.1', kiosk: 1, clerk: 'ann', result: { ok: true, copies: [0] } };
  const confirm = { ...print, op: 'confirm' };
  const listRows = (...batches: object[][]) => {
    const entries = batches.map((commands, index) => ({
      slot: index + 1,
      ballot,
      kind: 'batch' as const,
      commands: commands as LoggedCommand[],
    }));
    const rows = createFoldedRows({ newest: entries.length, oldest: 1 }, addFolds([], entries));
    return Array.from({ length: rows.count }, (_, row) => listNeededSlots(rows.getRowSlots(row)));
  };
  expect(listRows([print], [print, print], [confirm])).toEqual([[1, 2, 3]]);
  for (const batch of [
    [{ ...print, sale: '2.1' }],
    [{ ...print, kiosk: 2 }],
    [{ ...print, receipt: true }],
    [{ ...print, result: { ok: true, copies: [1] } }],
    [{ ...print, result: { ok: false } }],
    [{ ...confirm, missing: true }],
    [print, { op: 'buy' }],
    [],
  ])
    expect(listRows([print], batch, [confirm])).toEqual([[3], [2], [1]]);
});

it('puts every slot of a section into exactly one row', () => {
  const rows = createFoldedRows({ newest: 11, oldest: 2 }, addFolds([], noOps(1, 2, 3, 5, 6, 7, 10, 11, 12, 14, 15)));
  const ranges = Array.from({ length: rows.count }, (_, row) => rows.getRowSlots(row));
  expect(ranges.map(({ from, to }) => `${from}-${to}`)).toEqual(['10-11', '9-9', '8-8', '5-7', '4-4', '2-3']);
  expect([11, 10, 9, 8, 7, 6, 5, 4, 3, 2].map(rows.findRowOfSlot)).toEqual([0, 0, 1, 2, 3, 3, 3, 4, 5, 5]);
  expect(createFoldedRows({ newest: 0, oldest: 1 }, []).count).toBe(0);
});

it('folds what the kiosks do by themselves, even a single slot, and nothing that a person did', () => {
  const findGroups = (command: object) => {
    const commands = [{ requestId: 'w1-a', result: { ok: true, sales: [], notes: [] }, ...command }] as unknown as LoggedCommand[];
    const folds = addFolds([], [{ slot: 1, ballot, kind: 'batch', commands }]);
    return createFoldedRows({ newest: 1, oldest: 1 }, folds).getRowSlots(0).group;
  };
  for (const command of [
    { op: 'lend' },
    { op: 'settle' },
    { op: 'clerk', requestId: 'demo-clerk' },
    { op: 'shift', requestId: 'demo-shift-1-0' },
  ])
    expect(findGroups(command)).toBe(HOUSEKEEPING);
  for (const command of [
    { op: 'shift' },
    { op: 'settle', result: { ok: true, sales: [{}], notes: [] } },
    { op: 'buy', requestId: 'demo-1' },
  ])
    expect(findGroups(command)).toBeUndefined();
});

describe('the rows of leaders', () => {
  /** Lists the rows of a log of no-ops with these ballots. A ballot is null if its page is not loaded. */
  function listRows(ballots: readonly (string | null)[], currentBallot: string | null): string[] {
    const entries = ballots.flatMap((ballot, index) => (ballot === null ? [] : [{ ...noOps(index + 1)[0]!, ballot }]));
    const section = { newest: ballots.length, oldest: 1 };
    const rows = addLeaderRows(createFoldedRows(section, addFolds([], entries)), section, addBallotRuns([], entries), currentBallot);
    const list = Array.from({ length: rows.count }, (_, row) => rows.getRowSlots(row));
    for (let slot = 1; slot <= ballots.length; slot += 1)
      expect(rows.findRowOfSlot(slot)).toBe(list.findIndex(({ from, to, newBallot }) => !newBallot && from <= slot && slot <= to));
    return list.map(({ from, to, newBallot }) => newBallot ?? `${from}-${to}`);
  }

  it('stand before the first slot of each ballot, and split a fold', () => {
    expect(listRows(['0.0.1', '1.0.3', '1.0.3', '2.0.2', '2.0.2'], '2.0.2')).toEqual(['4-5', '2.0.2', '2-3', '1.0.3', '1-1']);
  });

  it('include a leader that has committed nothing yet', () => {
    expect(listRows(['1.0.3'], '2.0.2')).toEqual(['2.0.2', '1-1']);
    expect(listRows(['1.0.3'], null)).toEqual(['1-1']);
  });

  it('are left out where the place of the change is not known', () => {
    expect(listRows(['1.0.3', null, '2.0.2', null], '3.0.1')).toEqual(['4-4', '3-3', '2-2', '1-1']);
  });
});

it('finds the next older match of a filter', () => {
  expect([10, 9, 8, 4].map(createFilteredRows([9, 6, 4], []).findRowOfSlot)).toEqual([0, 0, 1, 2]);
});

it('a search shows the print entries of a sale in one row', () => {
  const prints = { from: 5, to: 8, group: '4.1 1 ann' };
  const rows = createFilteredRows([9, 8, 7, 6, 5, 4], [{ ...prints, ballot: '1.0.1' }]);
  expect([rows.count, rows.getRowSlots(1), rows.findRowOfSlot(6), rows.findRowOfSlot(4)]).toEqual([3, prints, 1, 2]);
});

const ROW_PX = 72;
const BROWSER_MAX_PX = 2 ** 25;

describe('the listed section of the log', () => {
  it('is the whole log if a browser can scroll that far', () => {
    expect(findLogSection(1, 100_000, null)).toEqual({ newest: 100_000, oldest: 1 });
    expect(findLogSection(500, 1_000, null)).toEqual({ newest: 1_000, oldest: 500 });
    expect(findLogSection(1, 0, null)).toEqual({ newest: 0, oldest: 1 });
    expect(SECTION_ROWS_MAX * ROW_PX).toBeLessThan(BROWSER_MAX_PX);
  });

  it('leaves out the oldest of a million entries', () => {
    const { newest, oldest } = findLogSection(1, 1_000_000, null);
    expect(newest).toBe(1_000_000);
    expect(newest - oldest + 1).toBe(SECTION_ROWS_MAX);
  });

  it('moves for a slot outside of it, and stays for one inside', () => {
    expect(findAnchor(999_000, 1, 1_000_000, null)).toBeNull();
    for (const slot of [1, 2, 300_000, 500_000]) {
      const anchor = findAnchor(slot, 1, 1_000_000, null);
      const { newest, oldest } = findLogSection(1, 1_000_000, anchor);
      expect(slot >= oldest && slot <= newest).toBe(true);
    }
    const oldestAnchor = findAnchor(1, 1, 1_000_000, null);
    expect(findAnchor(1_000_000, 1, 1_000_000, oldestAnchor)).toBeNull();
  });
});

describe('the Log screen', () => {
  const layout = { firstSlot: 3, folds: [], ballots: [{ from: 3, to: 5, ballot }] };
  it.each([
    ['all slots that are kept', null, null, ballot, [5, 4, 3]],
    ['a leader that has committed nothing yet', null, null, '1.1.2', ['1.1.2', 5, 4, 3]],
    ['no such leader above an older section', 5, null, '1.1.2', [5, 4, 3]],
    ['only the matches of a filter', null, [5, 3], '1.1.2', [5, 3]],
  ])('lists %s', (_, anchor, matches, leading, expected) => {
    const { count, getRowSlots } = listRows(layout, 5, anchor, matches, leading);
    expect(Array.from({ length: count }, (_, row) => getRowSlots(row).newBallot ?? getRowSlots(row).to)).toEqual(expected);
  });

  it.each([
    ['selling', 1, ballot],
    ['selling', 2, null],
    ['waiting', 1, null],
  ] as const)("while %s under kiosk %i, takes %s for the leader's ballot", (connection, leader, expected) => {
    expect(findLeadingBallot({ connection, leader, ballot })).toBe(expected);
  });

  it.each([
    [7, 9, { anchor: null, target: 7, missing: null }],
    [1, 9, { anchor: null, target: 3, missing: 1 }],
    [12, 9, { anchor: null, target: 9, missing: 12 }],
    [7, 1_000_000, { anchor: 7 + SECTION_ROWS_MAX / 2, target: 7, missing: null }],
  ])('jumps to slot %i of 3 to %i', (slot, applied, expected) => {
    expect(planJump(slot, 3, applied, null)).toEqual(expected);
  });
});
