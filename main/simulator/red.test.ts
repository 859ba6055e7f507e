import { describe, expect, it } from 'vitest';
import { ZERO_BALLOT } from '../../shared/ballot';
import type { EngineRules } from '../engine';
import type { JournalRecord } from '../log/journal';
import { BOOTSTRAP_RECORD, FIRST_LOG_ID, sendInvalidVotes, TestReplica, WHOLE_SNAPSHOT_PAGE } from '../paxos/cluster.fixtures';
import { ballot, batch } from '../paxos/fixtures';
import type { Tickets } from '../tickets';
import { type RunOptions, runRandomSimulation } from './run';
import { sellDuringDispute } from './scenarios/dispute';
import { loseCounter } from './scenarios/lostCounter';
import { jumpAndReturn, YEAR_MS } from './scenarios/wrongClocks';

/** The maximum number of seeds that are tried for each red variant. A red variant is a deliberate bug that the simulator must catch. */
const MAX_SEEDS = 400;
const SITE_SIZES = [3, 5, 5, 4];

interface RedVariant extends Pick<RunOptions, 'rules' | 'variant' | 'faults' | 'reserves'> {
  readonly name: string;
  readonly caughtBy: RegExp;
  /** The seed that last caught this variant, as printed by the test. The search starts there, purely to save time. */
  readonly firstSeed?: number;
}

const DISAGREEMENT =
  /one value per slot|would change its value|two values in ballot|another value than the chosen one|equal state|quorum:|no ticket twice|should be a duplicate|one answer|nothing is held there/;

const USED_TWICE = /should be refused as already_used|got .*"reason":"not_inside"|cancel should be refused as printed|"used":\[\{/;
/** Matches the errors raised when the product and the model disagree about which tickets are on hold, and so about how many are left. */
const HOLD_IGNORED = /(hold|buy) should (succeed|be refused as (sold_out|not_enough|unknown_hold))/;

const RED_VARIANTS: readonly RedVariant[] = [
  { name: 'votes before the disk has synced', rules: { maySend: () => true }, caughtBy: /durable first/ },
  {
    name: 'sends a vote once the record before it is durable',
    rules: { maySend: (after, durable) => after <= durable + 1 },
    caughtBy: /durable first/,
  },
  {
    name: 'continues from an older copy of its disk',
    firstSeed: 100,
    variant: { trustsCopies: true },
    caughtBy: new RegExp(`${DISAGREEMENT.source}|promise never falls|ballot reuse|amnesia|durable first|would fall|is called chosen`),
  },
  {
    name: 'treats the first page of a promise as the whole',
    firstSeed: 16,
    rules: { mayCountPromise: (promise, commitIndex) => promise.commitIndex <= commitIndex },
    caughtBy: DISAGREEMENT,
  },
  {
    name: 'forgets its promises on restart',
    firstSeed: 2,
    variant: { restored: (records) => records.filter(({ t }) => t !== 'promise') },
    caughtBy: /promise never falls|ballot reuse/,
  },
  {
    name: 'forgets what it accepted on restart',
    firstSeed: 2,
    variant: {
      restored: (records) =>
        records.map((record): JournalRecord => (record.t === 'accept' ? { t: 'promise', ballot: record.ballot } : record)),
    },
    // The peers remember this kiosk's votes, so they often detect the loss (as `amnesia`) before any harm is done.
    caughtBy: new RegExp(`${DISAGREEMENT.source}|amnesia`),
  },
  {
    name: 'does not re-propose what it finds (S2)',
    firstSeed: 2,
    rules: { valueToRepropose: (_adopted, noOp) => noOp },
    caughtBy: DISAGREEMENT,
  },
  {
    name: 'lets the old members decide after an addition (S3)',
    firstSeed: 7,
    rules: { electorate: (configurations, slot) => configurations.findForSlot(Math.max(1, slot - 16))?.members ?? null },
    caughtBy: /quorum:|one value per slot|would change its value|another value/,
  },
  {
    name: 'treats any two members as a majority (S7)',
    rules: {
      isQuorum: (members, voters) =>
        members.filter((member) => voters.has(`${member.kiosk}:${member.incarnation}`)).length >= Math.min(2, members.length),
    },
    caughtBy: DISAGREEMENT,
  },
  {
    name: 'counts promises that leave out chosen slots (S1)',
    firstSeed: 2,
    rules: { mayCountPromise: (promise) => promise.isComplete },
    caughtBy: DISAGREEMENT,
  },
  { name: 'applies a stale value below the commit index (S6)', firstSeed: 6, rules: { mayCommit: () => true }, caughtBy: DISAGREEMENT },
  {
    name: 'proposes beyond the window (S4)',
    firstSeed: 14,
    rules: { isWithinWindow: () => true },
    caughtBy: /window:|is proposed before|not yet in force/,
  },
  {
    name: 'reuses a ballot after a restart (S8)',
    firstSeed: 2,
    rules: { nextRound: (highest) => Math.max(1, highest) },
    caughtBy: /ballot reuse|two values in ballot|after it promised|would change its value|one value per slot|promise never falls/,
  },
  {
    name: 'votes below its promise',
    firstSeed: 41,
    rules: { mayVote: () => true },
    caughtBy: new RegExp(`${DISAGREEMENT.source}|durable first|promise never falls|would fall`),
  },
  {
    name: "counts a leader's own vote before it is durable",
    firstSeed: 3,
    rules: { mayCountOwnVote: () => true },
    caughtBy: /quorum:|founding:|durable first|one value/,
  },
  {
    name: 'opens the site with a majority of the initial members',
    firstSeed: 4,
    rules: { isBootstrapped: (signatures, initialMembers) => 2 * signatures > initialMembers },
    caughtBy: /founding:|would change|one value/,
  },
  {
    name: 'lets two changes of the members overlap',
    firstSeed: 36,
    rules: { mayChangeConfiguration: () => true },
    caughtBy: /one change at a time/,
  },
  {
    name: 'lets new members decide at once',
    firstSeed: 13,
    rules: { electorate: (configurations) => configurations.newest?.members ?? null },
    caughtBy: /quorum:|one value per slot|would change its value|another value/,
  },
  {
    name: 'ignores the incarnation of votes (S14)',
    firstSeed: 14,
    rules: {
      isQuorum: (members, voters) => {
        const kiosks = new Set([...voters].map((voter) => voter.split(':')[0]));
        return 2 * members.filter(({ kiosk }) => kiosks.has(String(kiosk))).length > members.length;
      },
    },
    caughtBy: new RegExp(`${DISAGREEMENT.source}|is proposed`),
  },
  {
    name: 'counts the votes of learners (S7)',
    firstSeed: 17,
    rules: { isQuorum: (members, voters) => 2 * voters.size > members.length },
    caughtBy: new RegExp(`${DISAGREEMENT.source}|is proposed`),
  },
  {
    name: 'proposes in the new configuration before its members hold all earlier slots',
    firstSeed: 5,
    rules: { mayStartConfiguration: () => true },
    caughtBy: /held first:/,
  },
  {
    name: 'drops journal records above the snapshot',
    firstSeed: 6,
    variant: { dropsTooMuch: true },
    caughtBy: new RegExp(`${DISAGREEMENT.source}|promise never falls|amnesia`),
  },
  {
    name: 'forgets the promise in a dropped part of the journal',
    firstSeed: 6,
    variant: { restoredPromise: () => ZERO_BALLOT },
    caughtBy: /promise never falls|ballot reuse|amnesia|has lost data/,
  },
  {
    name: 'continues from a snapshot that is not durable (S16)',
    firstSeed: 170,
    rules: { mayInstallSnapshot: () => true },
    caughtBy: new RegExp(`${DISAGREEMENT.source}|durable first|is not held|promise never falls|called chosen`),
  },
  { name: 'says "nothing was sold" for a request in flight', firstSeed: 2, rules: { mayRefuse: () => true }, caughtBy: /nothing was done/ },
  {
    name: 'treats a failed write as durable (S12)',
    firstSeed: 7,
    variant: { ignoresDiskErrors: true },
    caughtBy: /durable first|quorum:/,
  },
  {
    name: 'forgets a cancel that came before its buy (S22)',
    firstSeed: 27,
    variant: { corrupt: (tickets) => Object.assign(tickets.sales, { addCancelled: () => {} }) },
    caughtBy: /should be a duplicate.*expected \{"ok":false,"reason":"cancelled"/,
  },
  {
    name: 'does not count print claims (S23)',
    firstSeed: 21,
    variant: { corrupt: (tickets) => Object.assign(tickets.sales, { claim: () => 0 }) },
    faults: { otherRequestChance: 1 },
    caughtBy: /print should succeed.*got .*"copies":\[0|cancel should be refused as printed|confirm should succeed/,
  },
  {
    name: 'cancels a sale after a print claim',
    firstSeed: 15,
    variant: {
      corrupt: ({ sales }) => {
        const { findByRequest } = sales;
        Object.assign(sales, {
          findByRequest: (id: string) => {
            const sale = findByRequest.call(sales, id);
            return sale === null ? null : { ...sale, claims: [] };
          },
        });
      },
    },
    faults: { otherRequestChance: 1 },
    caughtBy: /printed stays sold|cancel should be refused as printed/,
  },
  {
    name: 'admits two people with one ticket',
    firstSeed: 66,
    variant: { corrupt: (tickets) => Object.assign(tickets.admissions, { find: () => null }) },
    faults: { otherRequestChance: 1 },
    caughtBy: USED_TWICE,
  },
  {
    name: 'sells in a closed shift',
    firstSeed: 28,
    variant: { corrupt: (tickets) => Object.assign(tickets.shifts, { isOpen: () => true }) },
    caughtBy: /should be refused as no_shift/,
  },
  {
    name: 'sells held tickets to others',
    firstSeed: 23,
    variant: {
      corrupt: ({ inventory }) => {
        const { add, pools } = inventory;
        const corrupt = ({ holds }: (typeof pools)[number]) => Object.assign(holds, { add: () => {} });
        pools.forEach(corrupt);
        inventory.add = (pool) => {
          corrupt(pool);
          add.call(inventory, pool);
        };
      },
    },
    faults: { otherRequestChance: 1 },
    caughtBy: HOLD_IGNORED,
  },
  {
    name: 'sells after the end, and never ends a hold',
    variant: { corrupt: ({ inventory }) => Object.assign(inventory, { setTime: () => {} }) },
    faults: { otherRequestChance: 1 },
    caughtBy: new RegExp(`should be refused as closed|${HOLD_IGNORED.source}`),
  },
  {
    name: 'lets a request that cancels itself take effect twice',
    variant: {
      corrupt: (tickets) => {
        const internals = tickets as unknown as { applyCommand(command: { op: string }, slot: number, index: number): unknown };
        const { applyCommand } = internals;
        // Give each cancel a different request id, so that the check for a request that cancels itself no longer fires.
        internals.applyCommand = (command, slot, index) =>
          applyCommand.call(internals, command.op === 'cancel' ? { ...command, requestId: 'another' } : command, slot, index);
      },
    },
    caughtBy: /takes effect a second time/,
  },
  {
    name: 'forgets refusals',
    variant: { corrupt: (tickets) => Object.assign(tickets.recentResults, { find: () => null }) },
    caughtBy: /should be a duplicate|one answer/,
  },
  {
    name: 'returns tickets twice',
    firstSeed: 6,
    variant: { corrupt: (tickets) => Object.assign(tickets.sales, { markReturned: () => {} }) },
    caughtBy:
      /refused as (already_void|cancelled)|expected [^:]*:true,"target":"\w+","sale":null|is returned but|more tickets .* came back|one answer|but it is not a live sale/,
  },
];

const RESERVE_RED_VARIANTS: readonly RedVariant[] = [
  { name: 'settles before the closing record is durable', rules: { maySettle: () => true }, caughtBy: /closed first/ },
  { name: 'answers before the sale is durable', rules: { mayRespond: () => true }, caughtBy: /ledger first/ },
  {
    name: 'deletes its ledger once the settle is answered',
    firstSeed: 57,
    variant: {
      restoredLedger: (records, { reserves }) => {
        const lastSettledIndex = records.findLastIndex((record) => record.t === 'closed' && reserves.get(record.reserve) === undefined);
        return records.filter((_, index) => index === 0 || index > lastSettledIndex);
      },
    },
    faults: { crashRate: 0.6 },
    caughtBy: /no ticket twice/,
  },
  {
    name: 'ignores the counter of its ledger',
    firstSeed: 7,
    variant: { trustsLedger: ({ isOriginal }) => isOriginal },
    faults: { wipeRate: 0.01 },
    caughtBy: /no ticket twice|two originals/,
  },
  {
    name: 'sells from a copied folder',
    firstSeed: 73,
    variant: { trustsLedger: ({ isOriginal }) => !isOriginal },
    faults: { wipeRate: 0.01 },
    caughtBy: /no ticket twice|two originals/,
  },
  {
    name: 'takes a reported sale for a repeated request',
    firstSeed: 20,
    variant: {
      corrupt: ({ sales }) => Object.assign(sales, { findReported: ({ requestId = '' }) => sales.findByRequest(requestId) }),
    },
    caughtBy: /no ticket twice/,
  },
  {
    name: 'loses the numbers that come back',
    variant: {
      corrupt: ({ reserves, inventory }) => {
        const { end } = reserves;
        reserves.end = (...args) => {
          for (const pool of inventory.pools) pool.release = () => {};
          return end.apply(reserves, args);
        };
      },
    },
    caughtBy: /pool:/,
  },
  {
    name: 'enters a reported sale again',
    variant: { corrupt: ({ sales }) => Object.assign(sales, { findReported: () => null }) },
    caughtBy: /reported once/,
  },
  {
    name: 'accepts a late lend',
    variant: { corrupt: ({ reserves }) => Object.assign(reserves, { isLendUpToDate: () => true }) },
    caughtBy: /late lend/,
  },
  {
    name: 'lends recalled numbers again at once',
    firstSeed: 4,
    variant: {
      corrupt: ({ reserves, inventory }) => {
        const { end } = reserves;
        reserves.end = (...args) => {
          for (const pool of inventory.pools) Object.assign(pool, { activeRecall: null });
          return end.apply(reserves, args);
        };
      },
    },
    caughtBy: /recall:/,
  },
  {
    name: 'computes its share from what the other kiosks have left',
    variant: {
      corrupt: ({ reserves, inventory }) => {
        const { computeFairShares } = reserves;
        const isOdd = (event: string) => inventory.get(event)!.available % 2 === 1;
        reserves.computeFairShares = (...args) => new Map([...computeFairShares.apply(reserves, args)].filter(([event]) => isOdd(event)));
      },
    },
    caughtBy: /idle:/,
  },
  {
    name: 'forgets its print claims on restart',
    firstSeed: 47,
    variant: { restoredLedger: (records) => records.filter(({ t }) => t !== 'command') },
    faults: { otherRequestChance: 1, crashRate: 1 },
    caughtBy: /two originals/,
  },
  {
    name: 'prints the sales of other kiosks offline',
    firstSeed: 8,
    rules: { mayPrintOffline: () => true },
    caughtBy: /two originals|printed stays sold/,
  },
  {
    name: 'lets any kiosk print originals and cancel',
    variant: { corrupt: (tickets) => Object.assign(tickets, { findOwner: () => null }) },
    caughtBy: /model: (print|cancel)/,
  },
  {
    name: 'forgets its scans on restart',
    firstSeed: 7,
    variant: { restoredLedger: (records) => records.filter((record) => record.t !== 'command' || record.command.op !== 'admit') },
    faults: { crashRate: 1 },
    caughtBy: /once per gate/,
  },
  {
    name: 'lists no conflicts between gates',
    variant: { corrupt: ({ reserves }) => Object.assign(reserves.alarms, { push: () => 0 }) },
    caughtBy: /conflicts listed/,
  },
  {
    name: 'forgets who was admitted before the report',
    firstSeed: 85,
    variant: { corrupt: ({ admissions }) => Object.assign(admissions, { move: () => {} }) },
    faults: { otherRequestChance: 1 },
    caughtBy: USED_TWICE,
  },
  {
    name: 'gives one number to two machines',
    firstSeed: 19,
    variant: { corrupt: ({ roster }) => Object.assign(roster, { get: () => undefined }) },
    caughtBy: /enrol should be refused/,
  },
  {
    name: 'leaves the reserve of a stolen kiosk open',
    firstSeed: 7,
    variant: {
      corrupt: ({ reserves }) => {
        const { end } = reserves;
        reserves.end = (reserve, state, isUnsold) => (state === 'stolen' ? [] : end.call(reserves, reserve, state, isUnsold));
      },
    },
    caughtBy: /stolen: reserve .* is open/,
  },
  {
    name: 'forgets a theft',
    firstSeed: 297,
    variant: { corrupt: ({ roster }) => Object.assign(roster, { isStolen: () => false }) },
    caughtBy: /stolen: |should be refused as not_allowed/,
  },
];

function runSeed(seed: number, options: Pick<RunOptions, 'rules' | 'variant' | 'faults' | 'reserves'>): void {
  runRandomSimulation({ seed, kiosks: SITE_SIZES[seed % SITE_SIZES.length]!, ...options });
}

/** The control runs that have passed. Many variants are caught by the same seed, and share its control run. */
const passedControls = new Set<string>();

/** Runs a seed without an injected bug, and throws if it fails. A violation proves nothing unless this control run passes. */
function runControl(seed: number, { faults = {}, reserves = false }: Pick<RunOptions, 'faults' | 'reserves'>): void {
  const key = JSON.stringify([seed, faults, reserves]);
  if (!passedControls.has(key)) runSeed(seed, { faults, reserves });
  passedControls.add(key);
}

function findViolation(
  { firstSeed = 1, ...red }: Omit<RedVariant, 'name' | 'caughtBy'>,
  caughtBy: RegExp,
): { seed: number; message: string } | null {
  for (let attempt = 0; attempt < MAX_SEEDS; attempt += 1) {
    const seed = 1 + ((firstSeed - 1 + attempt) % MAX_SEEDS);
    try {
      runSeed(seed, red);
    } catch (error) {
      const { message } = error as Error;
      // Count only a violation that matches `caughtBy`. The injected bug may also break other rules, or keep the site from converging.
      if (!message.startsWith('liveness:') && caughtBy.test(message)) return { seed, message };
    }
  }
  return null;
}

describe('red variants', () => {
  it.each([...RED_VARIANTS, ...RESERVE_RED_VARIANTS.map((red) => ({ ...red, reserves: true }))])(
    '$name: caught',
    { timeout: 600_000 },
    ({ name: _, caughtBy, ...red }) => {
      const violation = findViolation(red, caughtBy);
      expect(violation, `not caught in ${MAX_SEEDS} seeds`).not.toBeNull();
      console.log(`caught with seed ${violation!.seed}: ${violation!.message.slice(0, 140)}`);
      runControl(violation!.seed, red);
    },
  );

  it('counts accepts across ballots (S7): caught by the scenario', () => {
    const red = new TestReplica(1, [BOOTSTRAP_RECORD], { mayCountAcceptance: () => true });
    sendInvalidVotes(red);
    expect(red.applied.length, 'an accept of another ballot chose slot 2').toBe(2);
  });

  it('frees the numbers of a lost reserve: caught by the scenario', () => {
    loseCounter(1, 'old');
    expect(() => loseCounter(1, 'old', { rules: { mayReturnLostReserve: () => true } })).toThrow(/is freed, but was sold/);
  });

  it('prints originals from a ledger that may lack claims: caught by the scenario', () => {
    expect(() => loseCounter(1, 'old', { rules: { mayActAsOwner: () => true } })).toThrow(/two originals/);
  });

  /** Returns a variant that lets `change` alter the pools before the log's time is set back. */
  const onSetBack = (change: (pool: Tickets['inventory']['pools'][number]) => void) => ({
    corrupt: (tickets: Tickets) => {
      const setTime = tickets.inventory.setTime.bind(tickets.inventory);
      tickets.inventory.setTime = (now) => {
        if (now < tickets.now) tickets.inventory.pools.forEach(change);
        setTime(now);
      };
    },
  });

  it.each<[string, Parameters<typeof onSetBack>[0]]>([
    ['keeps sales ended after the time is set back', (pool) => pool.haveSalesEnded && pool.close()],
    ['lets the time undo a manual close', (pool) => Object.assign(pool, { isOpen: true })],
    ['forgets the holds that lapsed', ({ holds }) => Object.assign(holds, { lapsed: [] })],
    ['returns a hold whose tickets are sold', (pool) => pool.holds.restore(0, Number.POSITIVE_INFINITY)],
  ])('%s: caught by the scenario', (_name, change) => {
    expect(jumpAndReturn(1, { variant: onSetBack(() => {}) }, 3, YEAR_MS)).toBe(true);
    expect(() => jumpAndReturn(1, { variant: onSetBack(change) }, 3, YEAR_MS)).toThrow(/after the clocks were corrected/);
  });

  it('has a split-brain guard that ignores a dispute: caught by the scenario', () => {
    expect(sellDuringDispute(1).sale).toMatchObject({ result: null, failure: 'no_majority' });
    expect(() => sellDuringDispute(1, { isDisputed: () => false })).toThrow(/dispute:/);
  });

  it('sells from a ledger without a counter: caught by the scenario', () => {
    expect(() => loseCounter(1, 'old', { variant: { trustsLedger: () => true } })).toThrow(/no ticket twice/);
  });

  it('re-proposes the value of the lowest ballot (S2): caught by the scenario', () => {
    const proposeWith = (rules: Partial<EngineRules>) => {
      const node = new TestReplica(
        1,
        [BOOTSTRAP_RECORD, { t: 'accept', slot: 2, ballot: ballot(1, 2), value: batch('older'), chosen: 1 }],
        rules,
      );
      const ownBallot = node.campaign(ballot(5, 3));
      node.receive(3, {
        t: 'promise',
        ballot: ownBallot,
        from: 2,
        chosen: 1,
        entries: [{ slot: 2, ballot: ballot(5, 3), value: batch('newer') }],
      });
      return node.sentMessages('accept')[0]?.entries[0]?.value;
    };
    expect(proposeWith({})).toEqual(batch('newer'));
    expect(proposeWith({ shouldReplace: (a, b) => a.ballot.round > b.ballot.round }), 'the old value is proposed again').toEqual(
      batch('older'),
    );
  });

  it('confirms a read by old answers (S29): caught by the scenario', () => {
    const readWith = (rules: Partial<EngineRules>) => {
      const node = new TestReplica(1, [BOOTSTRAP_RECORD], rules);
      const ownBallot = node.becomeLeader();
      node.tick(100);
      node.answerPings(ownBallot);
      // No peer responds from here on, so the read must not be confirmed: the peers may already have another leader.
      node.step({ type: 'read', id: 'stale' });
      return node.reads;
    };
    expect(readWith({})).toEqual([]);
    expect(readWith({ confirmsRead: () => true }), 'a read without a fresh round').toEqual(['stale']);
  });

  it('chooses slots while a snapshot is being installed (S16): caught by the scenario', () => {
    const chooseWith = (rules: Partial<EngineRules>) => {
      const node = new TestReplica(1, [BOOTSTRAP_RECORD], rules);
      node.receive(3, { t: 'log-page', ...FIRST_LOG_ID, chosen: 40, entries: [], base: 30 });
      node.receive(3, WHOLE_SNAPSHOT_PAGE);
      expect(node.installs).toHaveLength(1);
      const ownBallot = node.campaign();
      node.receive(2, {
        t: 'promise',
        ballot: ownBallot,
        from: 2,
        chosen: 1,
        entries: [{ slot: 2, ballot: ballot(0, 2), value: batch('found') }],
      });
      node.receive(2, { t: 'accepted', ballot: ownBallot, slots: [2] });
      return node.applied.slice(1).map(({ slot }) => slot);
    };
    expect(chooseWith({})).toEqual([]);
    expect(chooseWith({ mayChoose: () => true }), 'the log has moved past the snapshot').toEqual([2]);
  });
});
