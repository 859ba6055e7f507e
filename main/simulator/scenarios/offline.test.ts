import { describe, expect, it } from 'vitest';
import { COMMANDS_VERSION } from '../../../shared/constants';
import { checkFlapping, FLAP_PATTERNS } from '../flapping';
import { Random } from '../random';
import type { Site, SiteOptions } from '../site';
import { awaitResult, openSite, SEEDS } from './harness';

/** Opens a site of three up-to-date kiosks, and sells tickets 1 to 3 at kiosk 3. There are no reserves unless `options` sets `keep`. */
function sellThree(seed: number, options: Partial<SiteOptions> = {}) {
  const site = openSite(seed, { supports: new Map([1, 2, 3].map((id) => [id, COMMANDS_VERSION])), ...options });
  site.run(1_000);
  const result = awaitResult(site, site.buy(3, 3, 'sold'));
  if (!result.ok || result.op !== 'buy') throw new Error(JSON.stringify(result));
  const { sale } = result;
  site.run(200);
  awaitResult(site, site.buy(1));
  site.run(1_000);
  const print = (id: number, number = 1) => awaitResult(site, site.print(id, sale, [number]), 1_000);
  const scan = (id: number, number = 1, action: 'in' | 'undo' = 'in', saleId = sale) =>
    awaitResult(site, site.submit(id, { op: 'admit', action, sale: saleId, event: 'demo', number, gate: 'demo' }), 1_000);
  return { site, sale, print, scan };
}

function restart(site: Site, id: number): void {
  site.crash(id);
  site.isolate(id, true);
  site.start(id);
}

function reconnect(site: Site): void {
  site.heal();
  site.run(2_000);
}

it.each(FLAP_PATTERNS)('every customer gets a printed ticket in time while links come and go: %s', (pattern) => {
  expect(checkFlapping(openSite(1, { keep: 10 }), new Random(1), pattern, 60_000)).toBe(1);
});

describe.each([1, 2])('an offline kiosk, seed %i', (seed) => {
  it('prints the originals of its sales once, and other kiosks print copies', () => {
    const { site, print } = sellThree(seed);
    expect(print(3)).toMatchObject({ copies: [0] });
    site.isolate(3);
    site.run(1_000);
    expect([print(3), print(3, 2), print(1, 2)]).toMatchObject([{ copies: [1] }, { copies: [0], offline: true }, { copies: [1] }]);
    restart(site, 3);
    expect(print(3, 2)).toMatchObject({ copies: [1] });
    reconnect(site);
    expect([print(3, 2), print(3, 3)]).toMatchObject([{ copies: [4] }, { copies: [0] }]);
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
    restart(site, 3);
    expect(scan(3)).toMatchObject({ reason: 'already_used', first: { kiosk: 3 } });
    const laterSale = awaitResult(site, site.buy(1));
    expect(scan(3, 5, 'in', 'sale' in laterSale ? laterSale.sale! : '')).toMatchObject({ ok: true, unreported: true });
    expect(scan(1, 2)).toMatchObject({ ok: true });
    awaitResult(site, site.void(1, sale, { tickets: [{ event: 'demo', number: 3 }] }));
    reconnect(site);
    expect(scan(2)).toMatchObject({ reason: 'already_used', first: { kiosk: 3 } });
    expect(site.kiosk(2).tickets.reserves.alarms.map(({ note }) => note)).toMatchObject([
      { kind: 'admitted_twice', number: 2, scan: { kiosk: 3 }, otherScan: { kiosk: 1 } },
      { kind: 'admitted_invalid', number: 3 },
    ]);
  });

  it('undoes its own scan, and leaves the admission at another gate alone', () => {
    const { site, scan } = sellThree(seed);
    site.isolate(3);
    expect([scan(3), scan(3, 1, 'undo'), scan(1)]).toMatchObject([{ ok: true }, { ok: true }, { ok: true }]);
    reconnect(site);
    expect([scan(3), site.kiosk(1).tickets.reserves.alarms]).toMatchObject([{ first: { kiosk: 1 } }, []]);
  });

  it('opens a shift, and all its sales count in that drawer', () => {
    const { site } = sellThree(seed, { keep: 10 });
    restart(site, 3);
    const openShift = () => awaitResult(site, site.submit(3, { op: 'shift', action: { kind: 'open', float: 1_000 } }));
    expect([openShift(), openShift()]).toMatchObject([{ ok: true, shift: 0 }, { reason: 'not_allowed' }]);
    awaitResult(site, site.buy(3));
    restart(site, 3);
    expect(site.kiosk(3).engine!.findOpenShift('ann')).toMatchObject({ float: 1_000 });
    site.heal();
    expect(awaitResult(site, site.buy(3))).toMatchObject({ shift: 1 });
    site.run(1_000);
    expect(site.kiosk(1).tickets.shifts.view(1)).toMatchObject({ expected: 1_000 + 2 * 1_205 });
  });
});

it('a claim that was answered just before a power cut still counts, because it was journaled first', () => {
  const printTwice = (options: Partial<SiteOptions>) => {
    for (const seed of SEEDS) {
      const { site, print } = sellThree(seed, options);
      site.slowDisk(3, 300);
      print(3);
      site.slowDisk(3, 0);
      restart(site, 3);
      print(3);
    }
  };
  printTwice({});
  expect(() => printTwice({ rules: { journalsFirst: () => false } }), 'a red variant').toThrow(/two originals/);
  expect(() => printTwice({ rules: { countsInFlight: () => [] } }), 'a red variant').toThrow(/two originals/);
});

it('the red variant that cancels a sale which it has printed offline is caught', () => {
  const { site, print } = sellThree(1, { rules: { mayCancel: () => true } });
  site.isolate(3);
  print(3);
  site.cancel(3, 'sold');
  site.run(100);
  expect(() => reconnect(site)).toThrow(/printed stays sold/);
});
