import { describe, expect, it } from 'vitest';
import { ROUND_TRIP_MAX_MS } from '../../../paxos';
import { CLOCK_JUMP_WAIT_MS, ClusterTime } from './clusterTime';

const START = Date.UTC(2027, 5, 1);
const MINUTE = 60_000;
const DAY = 24 * 60 * MINUTE;
const YEAR = 365 * DAY;
const IMPOSSIBLE_ERRORS = [-10 * YEAR, -70 * YEAR, 100 * YEAR];
const POSSIBLE_ERRORS = [-YEAR, -DAY, -5 * MINUTE, 5 * MINUTE, DAY, YEAR, 10 * YEAR];
const ERRORS = [...IMPOSSIBLE_ERRORS, ...POSSIBLE_ERRORS];

/** Members that exchange their clocks once a second. Each has a monotonic clock of its own. */
class Clocks {
  readonly errors: number[];
  readonly nodes: ClusterTime[];
  /** The indexes of the nodes that hear each other. */
  linked: number[];
  logTime = START;
  private elapsedMs = 0;

  constructor(errors: readonly number[]) {
    this.errors = [...errors];
    this.linked = errors.map((_, index) => index);
    this.nodes = this.linked.map((index) => this.createNode(index));
  }

  restart(index: number): void {
    this.nodes[index] = this.createNode(index);
  }

  disconnect(index: number): void {
    this.linked = this.linked.filter((other) => other !== index);
    for (const other of this.linked) {
      this.nodes[other]!.onDisconnected(index + 1);
      this.nodes[index]!.onDisconnected(other + 1);
    }
  }

  run(ms = 2_000): void {
    for (let left = ms; left > 0; left -= 1_000) {
      this.elapsedMs += 1_000;
      for (const to of this.linked)
        for (const from of this.linked.filter((other) => other !== to))
          this.nodes[to]!.onStatus(identify(from), { clock: this.read(from), confirmedTime: this.nodes[from]!.confirmedTime });
      for (const node of this.nodes) node.update();
    }
  }

  /** Returns how far the cluster time is from the true time, at each of these nodes. */
  timeErrors(indexes = this.linked): number[] {
    return [...new Set(indexes.map((index) => this.nodes[index]!.now - START - this.elapsedMs))];
  }

  /** Returns the nodes whose correct clock any node calls wrong. */
  listWronglyBlamed(): number[] {
    return this.nodes.flatMap(({ dispute }) => dispute?.wrong ?? []).filter((id) => this.errors[id - 1] === 0);
  }

  private read(index: number): number {
    return START + this.elapsedMs + this.errors[index]!;
  }

  private createNode(index: number): ClusterTime {
    const config = { self: identify(index), clock: () => this.read(index) };
    const replica = { voters: this.errors.map((_, other) => identify(other)) };
    return new ClusterTime({ config, replica, shop: () => ({ now: this.logTime }), now: () => this.elapsedMs + index * DAY } as never);
  }
}

function identify(index: number) {
  return { node: index + 1, incarnation: `incarnation${index}` };
}

function startCorrect(size: number): Clocks {
  const clocks = new Clocks(Array(size).fill(0));
  clocks.run();
  return clocks;
}

describe.each(ERRORS)('a clock that is off by %i ms', (error) => {
  // The number of members, and how many of them have the wrong clock and are dead.
  const MINORITIES = [
    [3, 1, 0],
    [3, 1, 1],
    [5, 2, 0],
    [5, 2, 1],
    [5, 2, 2],
  ] as const;

  it.each(MINORITIES)('does not count at %i members, if %i jump or restart with it and %i are dead', (size, wrongCount, deadCount) => {
    for (const restarts of [false, true]) {
      const clocks = startCorrect(size);
      for (let dead = 1; dead <= deadCount; dead += 1) clocks.disconnect(size - dead);
      for (let index = 0; index < wrongCount; index += 1) {
        clocks.errors[index] = error;
        if (restarts) clocks.restart(index);
        else expect(clocks.timeErrors()).toEqual([0]);
      }
      clocks.run(3 * CLOCK_JUMP_WAIT_MS);
      expect([clocks.timeErrors(), clocks.listWronglyBlamed()]).toEqual([[0], []]);
      expect(clocks.linked.filter((index) => clocks.nodes[index]!.isLocalClockWrong)).toHaveLength(wrongCount);
      expect(clocks.nodes[wrongCount]!.dispute?.clocks).toHaveLength(size - deadCount);
    }
  });

  it.each([0, 1])('does not count after a power cut that leaves two of three, if it is at index %i', (index) => {
    const clocks = new Clocks([0, 0, 0].with(index, error));
    clocks.disconnect(2);
    clocks.run();
    expect(clocks.timeErrors()).toEqual([0]);
    expect(clocks.nodes[1 - index]!.dispute?.wrong).toEqual(IMPOSSIBLE_ERRORS.includes(error) ? [index + 1] : []);
  });

  it.each([
    [1, 1],
    [3, 2],
    [3, 3],
    [5, 3],
  ])('counts at %i members only if it is possible and %i show it for long, and only until it is corrected', (size, wrongCount) => {
    const clocks = startCorrect(size);
    clocks.errors.fill(error, 0, wrongCount);
    clocks.run(CLOCK_JUMP_WAIT_MS);
    expect(clocks.timeErrors()).toEqual([0]);
    clocks.run();
    expect([clocks.timeErrors(), clocks.listWronglyBlamed()]).toEqual([[IMPOSSIBLE_ERRORS.includes(error) ? 0 : error], []]);
    clocks.logTime = clocks.nodes[0]!.now;
    clocks.errors.fill(0);
    clocks.run(CLOCK_JUMP_WAIT_MS + 2_000);
    expect([clocks.timeErrors(), clocks.nodes[0]!.dispute]).toEqual([[0], null]);
  });

  it('does not count at a node that is cut off, before or after the jump', () => {
    const clocks = startCorrect(5);
    clocks.errors[0] = error;
    clocks.run();
    for (const index of [0, 1]) clocks.disconnect(index);
    clocks.errors[1] = error;
    clocks.run(3 * CLOCK_JUMP_WAIT_MS);
    expect(clocks.timeErrors([0, 1])).toEqual([0]);
  });

  it.each(['closes', 'falls silent'])('leaves with its peers if their link %s', (how) => {
    const clocks = startCorrect(3);
    clocks.errors.fill(error, 1);
    clocks.run(2 * CLOCK_JUMP_WAIT_MS);
    if (how === 'closes') clocks.disconnect(0);
    else {
      clocks.linked = [];
      clocks.run(ROUND_TRIP_MAX_MS + 1_000);
    }
    expect([clocks.timeErrors([0]), clocks.nodes[0]!.dispute]).toEqual([[0], null]);
  });
});

it('takes the earlier of two times if nothing else tells them apart', () => {
  for (const errors of [
    [DAY, 0],
    [0, DAY],
    [DAY, 0, DAY, 0],
  ]) {
    const clocks = new Clocks(errors);
    clocks.run();
    expect(clocks.timeErrors()).toEqual([0]);
  }
});

it('names a clock that a majority outvotes', () => {
  const clocks = new Clocks([0, DAY, 0]);
  clocks.run();
  expect(clocks.nodes.map(({ dispute }) => dispute?.wrong)).toEqual([[2], [2], [2]]);
});

it('is in doubt while no majority has confirmed it, or two clocks differ, but not if a majority outvotes one', () => {
  const clocks = new Clocks([0, -7 * DAY, 0]);
  const listDoubts = () => clocks.nodes.map(({ isInDoubt }) => isInDoubt);
  expect(listDoubts()).toEqual([true, true, true]);
  clocks.run();
  expect(listDoubts()).toEqual([false, false, false]);
  clocks.disconnect(2);
  clocks.run();
  expect(listDoubts()).toEqual([true, true, false]);
  clocks.errors[2] = -7 * DAY;
  clocks.nodes[2]!.onChosen('machine');
  expect(listDoubts()[2]).toBe(true);
});

it('follows four months of break at once, after a restart and after sleep', () => {
  const clocks = startCorrect(1);
  clocks.errors[0] = 120 * DAY;
  clocks.restart(0);
  clocks.run();
  expect([clocks.timeErrors(), clocks.nodes[0]!.dispute]).toEqual([[120 * DAY], null]);
  clocks.errors[0] = 240 * DAY;
  clocks.nodes[0]!.onSlept();
  expect([clocks.timeErrors(), clocks.nodes[0]!.dispute]).toEqual([[240 * DAY], null]);
});

it("keeps to the log's time while no clock is possible", () => {
  const clocks = new Clocks(IMPOSSIBLE_ERRORS);
  clocks.run();
  for (const { isKnown, now, dispute } of clocks.nodes) expect([isKnown, now, dispute?.wrong]).toEqual([false, START, [1, 2, 3]]);
});

it('carries the time on after the only possible clock has left', () => {
  const clocks = new Clocks(IMPOSSIBLE_ERRORS.with(0, 0));
  clocks.run();
  clocks.disconnect(0);
  clocks.run();
  expect(clocks.timeErrors()).toEqual([0]);
});

describe.each([7 * DAY, -7 * DAY])('a clock that jumps by %i ms', (error) => {
  const listJumps = ({ nodes }: Clocks) => nodes.map(({ jumpMs }) => jumpMs);

  it.each(['machine', 'site'] as const)(
    'is questioned at a cut-off node, which goes by the %s until a majority tells the time',
    (right) => {
      const clocks = startCorrect(3);
      const node = clocks.nodes[0]!;
      // The node has not noticed yet that its links are gone.
      clocks.linked = [1, 2];
      clocks.errors[0] = error;
      clocks.run(ROUND_TRIP_MAX_MS + 2_000);
      expect(listJumps(clocks)).toEqual([error, null, null]);
      const { confirmedTime } = node;
      node.onChosen(right);
      expect(node.confirmedTime).toBe(confirmedTime);
      clocks.run(3 * CLOCK_JUMP_WAIT_MS);
      const chosenError = right === 'machine' ? error : 0;
      expect([node.jumpMs, clocks.timeErrors([0])]).toEqual([null, [chosenError]]);
      clocks.errors[0] = 2 * error;
      expect(node.jumpMs).toBe(2 * error - chosenError);
      clocks.linked = [0, 1, 2];
      clocks.run(1_000);
      expect([node.jumpMs, node.isChosenByClerk, clocks.timeErrors()]).toEqual([null, false, [0]]);
    },
  );

  it('is not questioned while another clock tells the time, nor once a majority has seen it', () => {
    const clocks = startCorrect(5);
    clocks.errors[0] = error;
    clocks.run();
    for (const index of [0, 1, 2]) clocks.disconnect(index);
    clocks.errors[3] = error;
    clocks.errors[1] = 5 * MINUTE;
    clocks.run();
    expect(listJumps(clocks)).toEqual(Array(5).fill(null));
  });
});
