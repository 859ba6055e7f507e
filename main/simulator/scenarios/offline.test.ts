// @slow: it runs for seconds.

import { describe, expect, it } from 'vitest';
import { DEPTH, sample } from '../../../shared/testing/depth';
import { CUT_OFF_MS } from '../../core/engine';
import { checkFlapping, FLAP_PATTERNS } from '../flapping';
import { Random } from '../random';
import { awaitResult, openSite, restartOffline, SEEDS, sell } from './harness';
import { printAroundPowerCut, printAroundRefund, reconnect, scanTwiceAtOnce, sellThree, sellWithoutVote } from './offline';

it.each(sample(FLAP_PATTERNS, { all: 2 }))('every customer gets a printed ticket in time while links come and go: %s', (pattern) => {
  expect(checkFlapping(openSite(1, { keep: 10 }), new Random(1), pattern, DEPTH === 'nightly' ? 60_000 : 24_000)).toBe(1);
});

describe.each(SEEDS)('an offline kiosk, seed %i', (seed) => {
  it('prints the originals of its sales once, and other kiosks print copies', () => {
    const { site, print } = sellThree(seed);
    expect(print(3)).toMatchObject({ copies: [0] });
    site.isolate(3);
    site.run(1_000);
    expect([print(3), print(3, 2), print(1, 2)]).toMatchObject([{ copies: [1] }, { copies: [0], offline: true }, { copies: [1] }]);
    restartOffline(site, 3);
    expect(print(3, 2)).toMatchObject({ copies: [1] });
    reconnect(site);
    expect([print(3, 2), print(3, 3)]).toMatchObject([{ copies: [4] }, { copies: [0] }]);
  });

  it('reports the rest of a page if one of its tickets was refunded elsewhere', () => printAroundRefund(seed));

  it('prints its sales as copies if it has no vote, and its claims reach the log', () => {
    const { site, laptop, print } = sellWithoutVote(seed);
    expect([print(laptop), print(laptop, 2), print(1)]).toMatchObject([{ copies: [1], offline: true }, { copies: [1] }, { copies: [0] }]);
    expect(awaitResult(site, site.cancel(laptop, 'sold'))).toMatchObject({ reason: 'printed' });
    reconnect(site);
    expect([print(1, 2), print(laptop, 3)]).toMatchObject([{ copies: [1] }, { copies: [0] }]);
  });

  it('prints copies of its imported sale, and reports their claims', () => {
    const { site } = sellThree(seed, { keep: 10 });
    site.isolate(3);
    site.run(CUT_OFF_MS + 1_000);
    sell(site, 3, 1, 'offline');
    const sale = site.kiosk(3).engine!.ledger.unreportedSales()[0]!;
    expect(awaitResult(site, site.submit(1, { op: 'import', sale }))).toMatchObject({ ok: true });
    reconnect(site);
    site.isolate(3);
    site.run(CUT_OFF_MS + 1_000);
    const print = (kiosk: number) => awaitResult(site, site.print(kiosk, sale.sale, [...sale.items[0]!.tickets]));
    expect(print(3)).toMatchObject({ copies: [1], offline: true });
    reconnect(site);
    expect(print(2)).toMatchObject({ copies: [2] });
  });

  it('can’t keep another kiosk from cancelling what it has printed without a vote', () => {
    const { site, laptop, print } = sellWithoutVote(seed);
    print(laptop);
    expect(awaitResult(site, site.cancel(1, 'sold'))).toMatchObject({ ok: true });
    reconnect(site);
    expect(print(laptop)).toMatchObject({ reason: 'cancelled' });
  });

  it('prints and admits the old code of a ticket that was replaced elsewhere, and its reports leave the new code valid', () => {
    const { site, sale, print, scan } = sellThree(seed);
    const ticket = { event: 'demo', number: 1 };
    site.isolate(3);
    site.run(1_000);
    expect(awaitResult(site, site.submit(1, { op: 'replace', sale, tickets: [ticket], seed: '0'.repeat(32) }))).toMatchObject({ ok: true });
    expect([print(1), print(3), scan(3)]).toMatchObject([{ replacements: 1 }, { copies: [0], offline: true }, { ok: true }]);
    reconnect(site);
    const { shop } = site.kiosk(3);
    expect(shop.reserves.alarms).toMatchObject([{ note: { kind: 'admitted_invalid', number: 1 } }]);
    const secret = shop.ticketSecrets({ sale, ...ticket }).at(-1);
    const newScan = awaitResult(site, site.submit(3, { op: 'admit', action: 'in', sale, ...ticket, secret, gate: 'demo' }));
    expect([newScan, scan(3)]).toMatchObject([{ ok: true }, { reason: 'replaced' }]);
  });

  it('is the only one that can cancel its sale, until it has printed it', () => {
    const { site, print } = sellThree(seed);
    expect(awaitResult(site, site.cancel(1, 'sold'))).toMatchObject({ said: { code: 'may_be_printed' } });
    site.isolate(3);
    print(3);
    expect(awaitResult(site, site.cancel(3, 'sold'))).toMatchObject({ reason: 'printed' });

    const other = sellThree(seed);
    other.site.isolate(3);
    const cancelRequest = other.site.cancel(3, 'sold');
    expect(other.print(3)).toMatchObject({ reason: 'cancelled' });
    reconnect(other.site);
    expect(cancelRequest.result).toMatchObject({ ok: true, sale: other.sale });
  });

  it('admits a ticket once, also one that was sold after the cut, and lists the conflicts with other gates', () => {
    const { site, sale, scan } = sellThree(seed);
    site.isolate(3);
    expect([scan(3), scan(3, 2), scan(3, 3)]).toMatchObject([{ offline: true }, { ok: true }, { ok: true }]);
    restartOffline(site, 3);
    expect(scan(3)).toMatchObject({ reason: 'already_used', first: { kiosk: 3 } });
    expect(scan(3, 5, 'in', sell(site, 1).sale)).toMatchObject({ ok: true, unreported: true });
    expect(scan(1, 2)).toMatchObject({ ok: true });
    awaitResult(site, site.void(1, sale, { tickets: [{ event: 'demo', number: 3 }] }));
    reconnect(site);
    expect(scan(2)).toMatchObject({ reason: 'already_used', first: { kiosk: 3 } });
    expect(site.kiosk(2).shop.reserves.alarms.map(({ note }) => note)).toMatchObject([
      { kind: 'admitted_twice', number: 2, scan: { kiosk: 3 }, otherScan: { kiosk: 1 } },
      { kind: 'admitted_invalid', number: 3 },
    ]);
  });

  it.each(['undo', 'out'] as const)('ends its own admission with %s, and leaves a later one at another gate alone', (action) => {
    const { site, scan } = sellThree(seed);
    awaitResult(site, site.submit(3, { op: 'event', action: { kind: 'change', event: 'demo', reentry: true } }));
    scan(1, 2);
    site.run(200);
    site.isolate(3);
    expect([scan(3), scan(3, 1, action), scan(3, 2, 'out'), scan(1)]).toMatchObject(Array(4).fill({ ok: true }));
    reconnect(site);
    expect([scan(3), scan(1, 2), site.kiosk(1).shop.reserves.alarms]).toMatchObject([{ first: { kiosk: 1 } }, { ok: true }, []]);
  });

  it('lists a conflict although the other gate has checked its visitor out since, but not a real re-entry', () => {
    const { site, scan } = sellThree(seed);
    awaitResult(site, site.submit(3, { op: 'event', action: { kind: 'change', event: 'demo', reentry: true } }));
    site.isolate(3);
    expect([scan(1), scan(3), scan(1, 2), scan(1, 1, 'out'), scan(1, 2, 'out')]).toMatchObject(Array(5).fill({ ok: true }));
    site.run(60_000);
    expect(scan(3, 2)).toMatchObject({ ok: true });
    reconnect(site);
    expect(site.kiosk(1).shop.reserves.alarms).toMatchObject([{ note: { kind: 'admitted_twice', number: 1 } }]);
    expect(scan(1, 2)).toMatchObject({ reason: 'already_used', first: { kiosk: 3 } });
  });

  it('remembers the sale or refund that it made just before a power cut', () => {
    const { site, sale, scan } = sellThree(seed);
    const lastSale = sell(site, 3);
    site.run(150);
    restartOffline(site, 3);
    expect(awaitResult(site, site.print(3, lastSale.sale, [5]), 1_000)).toMatchObject({ copies: [0], offline: true });

    reconnect(site);
    awaitResult(site, site.void(3, sale));
    site.run(150);
    restartOffline(site, 3);
    expect(scan(3)).toMatchObject({ ok: false, reason: 'already_void' });
  });

  it('opens a shift, and all its sales count in that drawer', () => {
    const { site } = sellThree(seed, { keep: 10 });
    restartOffline(site, 3);
    const openShift = () => awaitResult(site, site.submit(3, { op: 'shift', action: { kind: 'open', float: 1_000 } }));
    expect([openShift(), openShift()]).toMatchObject([{ ok: true, shift: 0 }, { reason: 'not_allowed' }]);
    awaitResult(site, site.buy(3));
    restartOffline(site, 3);
    expect(site.kiosk(3).engine!.findOpenShift()).toMatchObject({ float: 1_000 });
    site.heal();
    expect(awaitResult(site, site.buy(3))).toMatchObject({ shift: 1 });
    site.run(1_000);
    expect(site.kiosk(1).shop.shifts.view(1)).toMatchObject({ expected: 1_000 + 2 * 1_205 });
  });
});

it('a claim that was answered just before a power cut still counts, because it was journaled first', printAroundPowerCut);

it('two simultaneous scans of one ticket at one gate are no conflict, even if the first is lost on its way to the leader', scanTwiceAtOnce);
