// @slow: it runs for seconds.

import { describe, expect, it } from 'vitest';
import { DEPTH, sample } from '../../../shared/testing/depth';
import { exposeParts } from '../../core/engine/testing/parts';
import { type Fork, importLongerFork, LENGTHS, meetFork, meetForkFromBehind, settleForkFromBehind, settleForkWithLiar } from './fork';
import { awaitResult, SEEDS, sell } from './harness';

describe.each(SEEDS)('a forked log, seed %i', (seed) => {
  describe.each(Object.keys(LENGTHS) as Fork['length'][])('that is %s', (length) => {
    /** By day each length gets every other site, so that each site meets two lengths. */
    const inTurn = <T>(forks: readonly T[]) =>
      sample(forks.slice(DEPTH === 'nightly' ? 0 : Object.keys(LENGTHS).indexOf(length) % 2), { all: 2 });

    it.each(
      inTurn([
        { voters: 3, forked: [1], off: [] },
        { voters: 3, forked: [4], off: [3] },
        { voters: 5, forked: [1, 2], off: [] },
        { voters: 5, forked: [1], off: [2] },
      ]),
    )('is outvoted, and the others sell on: %j', (fork) => {
      const { site, running, sales } = meetFork(seed, { ...fork, length });
      for (const id of fork.forked) expect(site.kiosk(id).stopped).toContain('sold twice');
      for (const sale of sales) expect(awaitResult(site, sale)).toMatchObject({ ok: true });
      for (const id of running) expect(exposeParts(site.kiosk(id).engine!).fences.isFenced).toBe(false);
    });

    it.each(
      inTurn([
        { voters: 3, forked: [1], off: [2] },
        { voters: 5, forked: [1, 2], off: [3] },
        { voters: 5, forked: [1], off: [2, 3] },
      ]),
    )('stops both sides while neither has a majority, until one has: %j', (fork) => {
      const { site, running, sales } = meetFork(seed, { ...fork, length });
      const voters = [...fork.forked, ...running].filter((id) => id <= fork.voters);
      for (const id of voters) expect(site.kiosk(id).engine!.problem?.code, `the problem of kiosk ${id}`).toBe('states_differ');
      expect(sales.map(({ result }) => result)).toEqual(sales.map(() => null));
      for (const id of fork.off) site.start(id);
      sell(site, fork.off[0]!);
      site.run(1_000);
      for (const id of fork.forked) expect(site.kiosk(id).stopped).toContain('sold twice');
      for (const id of running) sell(site, id);
    });

    it.each(
      inTurn([
        { voters: 3, forked: [1], off: [], liar: 2 },
        { voters: 3, forked: [1], off: [3], liar: 2 },
        { voters: 3, forked: [1], off: [], liar: 2, isRemoved: true },
        { voters: 5, forked: [1, 2], off: [], liar: 3 },
        { voters: 5, forked: [1, 2], off: [], liar: 3, isRemoved: true },
      ]),
    )('is outvoted with the vote of the kiosk whose disk has caused it: %j', (fork) => settleForkWithLiar(seed, { ...fork, length }));

    it('stops nobody else if it lacks an epoch', () => {
      const { site, sales } = meetFork(seed, { voters: 3, forked: [1], off: [], length, hasEpoch: true });
      expect(site.kiosk(1).stopped).toMatch(/sold twice|deceived/);
      for (const sale of sales) expect(awaitResult(site, sale)).toMatchObject({ ok: true });
    });
  });

  it('is outvoted by a voter that must first catch up', () => settleForkFromBehind(seed));

  it('only warns if it is behind', () => meetForkFromBehind(seed));
});

it.each([1, 4])('no sale gets the id of one that is imported from a longer fork, with %i slots in flight', importLongerFork);
