import { expect, it } from 'vitest';
import { appError } from '../../../../shared/i18n/messages';
import type { HandlerDeps } from '../handler';
import { handleRecover } from './recover';

function createIsolatedKiosk(catchUpProgress: { readonly done: number; readonly total: number } | null) {
  const recoveries: unknown[] = [];
  const events = [
    { id: 'match', remaining: 9 },
    // All remaining tickets are on hold.
    { id: 'cup', remaining: 0, holds: [{ n: 9 }] },
    { id: 'over', remaining: 0 },
  ];
  const replica = { members: [{ node: 1 }, { node: 2 }], reachesMajority: false, canPropose: false, catchUpProgress, generation: 2 };
  const deps = {
    self: { id: 1 },
    files: { site: { site: 'test' } },
    engine: {
      shop: { events: () => events, reserves: { frozen: { view: () => [] } } },
      problem: null,
      otherLog: null,
      rehearseRecovery() {},
    },
    driver: {
      view: () => replica,
      dispatch: ({ unseen }: { unseen: unknown }) => recoveries.push(unseen),
      saveCommitIndex: async () => true,
    },
    feed: { view: { role: 'follower' } },
    links: { relink: () => {} },
    log: () => {},
  };
  return { deps: deps as unknown as HandlerDeps, recoveries };
}

it('a kiosk is not recovered while it installs a snapshot', async () => {
  for (const fetching of [
    { done: 3, total: 7 },
    { done: 1, total: 1 },
  ]) {
    const { deps, recoveries } = createIsolatedKiosk(fetching);
    expect(await handleRecover({ op: 'recover', site: 'test' }, deps)).toMatchObject({
      ok: false,
      reason: 'not_allowed',
      said: { code: 'recover_while_fetching' },
    });
    expect(recoveries).toEqual([]);
  }
  const { deps, recoveries } = createIsolatedKiosk(null);
  const runRecover = (overrides: object) => handleRecover({ op: 'recover', site: 'test', ...overrides }, deps);
  expect(await runRecover({ nothingSince: true })).toEqual({ ok: true, op: 'recover', generation: 2, away: [2] });
  expect(recoveries).toEqual([undefined]);
});

it('recover is refused if it would commit an entry that cannot be applied', async () => {
  const { deps, recoveries } = createIsolatedKiosk(null);
  deps.engine.rehearseRecovery = () => {
    throw appError('entry_failed', 7, 'a bug');
  };
  const response = await handleRecover({ op: 'recover', site: 'test', nothingSince: true }, deps);
  expect([response, recoveries]).toMatchObject([{ reason: 'not_allowed', message: expect.stringMatching(/slot 7.*update.*restore/) }, []]);
});

it('recover does not succeed unless its entry is on disk', async () => {
  const { deps, recoveries } = createIsolatedKiosk(null);
  deps.driver.saveCommitIndex = async () => recoveries.length === 0;
  expect(await handleRecover({ op: 'recover', site: 'test', nothingSince: true }, deps)).toMatchObject({ ok: false, reason: 'timeout' });
});

it('recover asks how many tickets may be sold of each event that has some left, and suggests a quarter', async () => {
  const { deps, recoveries } = createIsolatedKiosk(null);
  const runRecover = (...unseen: { event: string; n: number }[]) => handleRecover({ op: 'recover', site: 'test', unseen }, deps);
  expect(await runRecover()).toMatchObject({
    reason: 'bad_request',
    message: expect.stringMatching(/say how many .*recover test match=3 cup=3\. It would leave behind kiosk 2/),
  });
  expect(await runRecover({ event: 'match', n: 57 })).toMatchObject({
    reason: 'bad_request',
    message: expect.not.stringContaining('match'),
  });
  expect(await runRecover({ event: 'final', n: 5 })).toMatchObject({ ok: false, reason: 'unknown_event' });
  expect(recoveries).toEqual([]);
  expect(await runRecover({ event: 'match', n: 57 }, { event: 'cup', n: 0 })).toMatchObject({ ok: true });
  expect(recoveries).toEqual([
    [
      { event: 'match', n: 57 },
      { event: 'cup', n: 0 },
    ],
  ]);
});
