import { expect, it } from 'vitest';
import type { Command } from '../../../../shared/commands';
import type { ShiftRequest } from '../../../../shared/commands/money/shift.format';
import { CATALOGUES } from '../../../../shared/i18n';
import { listCashFlow } from '../../../../shared/i18n/shiftText';
import { VENUE_SETTINGS } from '../../../../shared/testing/venue';
import { fakeLookUps } from '../../../core/engine/testing/lookUps';
import type { AppliedEntry } from '../../../core/formats/appliedEntry';
import { ShopState } from '../../../core/tickets';
import { applyOne, batch, bootstrap, event } from '../../../core/tickets/fixtures';
import { toLogEntryView } from '../../../io/history/logEntryView';
import { ballot } from '../../../paxos/fixtures';
import { Reports, type ReportsDeps } from '../../../reports/reports';
import type { HandlerDeps } from '../handler';
import { findEarlier } from '../repeats';
import { shift } from './shifts';

/** Shift 1 began with $100, and has had the drops `a` and `b` of $30, and `c` of $5. */
async function start() {
  const shop = new ShopState();
  const first = bootstrap(event('match', 9));
  const entries: AppliedEntry[] = [{ slot: 1, ballot: ballot(1), value: first, results: shop.apply(1, first), hash: shop.hash }];
  const history = { range: async (from: number, to: number) => entries.slice(from - 1, to).map(toLogEntryView) };
  const reports = new Reports({ shop: () => shop, history, venueSettings: () => VENUE_SETTINGS } as unknown as ReportsDeps);
  const deps = { engine: { shop, ...fakeLookUps(shop) }, self: { id: 1 }, cards: {}, reports } as unknown as HandlerDeps;
  const send = async (requestId: string, action: ShiftRequest['action']) => {
    const base = { requestId, kiosk: 1, clerk: 'ann', approver: 'mia', issued: shop.applied, at: 0 };
    const built = await shift.build({ op: 'shift', action }, base, deps, findEarlier('shift', deps.engine.lookUp(requestId)));
    if ('ok' in built) return built;
    const [slot, value] = [shop.applied + 1, batch(built as Command)];
    entries.push({ slot, ballot: ballot(1), value, results: shop.apply(slot, value), hash: shop.hash });
    return entries.at(-1)!.results[0];
  };
  await send('open', { kind: 'open', float: 10_000 });
  for (const [id, cents] of Object.entries({ a: 3_000, b: 3_000, c: 500 })) await send(id, { kind: 'drop', cents });
  return { shop, reports, send };
}

const NO_SUCH_DROP = { said: { code: 'no_such_drop' } };

it('takes back the latest drop of an amount, once also if it is repeated, and keeps that as a sum of its own', async () => {
  const { shop, reports, send } = await start();
  for (const _ of ['first', 'repeated']) expect(await send('x', { kind: 'take-back', cents: 3_000 })).toMatchObject({ expected: 6_500 });
  const report = await reports.shiftReport(shop.shifts.view(1)!);
  expect(report).toMatchObject({ totals: { drops: 3_500, dropsBack: 3_000, cashIn: 0 }, hasAllMovements: true });
  expect(report.movements.at(-1)).toMatchObject({ kind: 'take-back', drop: 'b', requestId: 'x', approver: 'mia' });
  expect(listCashFlow(report, CATALOGUES.en).slice(-2)).toEqual([
    { label: 'Safe drops', cents: -6_500 },
    { label: 'Safe drops taken back', cents: 3_000 },
  ]);
  // Another kiosk has not seen it yet.
  const again = { op: 'shift', action: { kind: 'take-back', shift: 1, cents: 3_000, drop: 'b' } } as const;
  expect(applyOne(new ShopState(shop.snapshot()), again)).toMatchObject(NO_SUCH_DROP);
});

it('takes back only a whole drop that was made, and only while its shift is open', async () => {
  const { send } = await start();
  for (const named of [{ cents: 1_000 }, { cents: 1_000, drop: 'a' }, { cents: 500, drop: 'open' }])
    expect(await send('x', { kind: 'take-back', ...named })).toMatchObject(NO_SUCH_DROP);
  await send('close', { kind: 'close', counted: 3_500 });
  expect(await send('x', { kind: 'take-back', shift: 1, cents: 500 })).toMatchObject({ said: { code: 'shift_closed' } });
});
