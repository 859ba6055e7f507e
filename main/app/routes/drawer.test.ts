import { mkdir, readdir } from 'node:fs/promises';
import { describe, expect, it, vi } from 'vitest';
import type { Drive } from '../../../shared/api/backups';
import type { LogEntryView } from '../../../shared/api/log';
import type { Request } from '../../../shared/api/requests';
import type { Approval } from '../../../shared/api/session';
import type { ShiftCommand } from '../../../shared/commands/money/shift.format';
import type { Permission } from '../../../shared/constants';
import { shiftsWords } from '../../../shared/terminal/money/shifts';
import { tempPath } from '../../../shared/testing/folder';
import { VENUE_SETTINGS } from '../../../shared/testing/venue';
import type { AppliedEntry } from '../../core/formats/appliedEntry';
import { ShopState } from '../../core/tickets';
import { batch, bootstrapSite, event } from '../../core/tickets/fixtures';
import { toLogEntryView } from '../../io/history/logEntryView';
import { BACKUP_JOBS } from '../../maintenance/operator/backupJobs';
import { Reports, type ReportsDeps } from '../../reports/reports';
import { needsCashDrawer } from '../../service/requests/money/cashDrawer';
import { resultToResponse } from '../../service/requests/submitter';
import { createSession, hashTestPin } from '../../service/signIn/testing/session';
import { unwrap } from '../cli/command';
import type { RouteDeps } from './deps';
import { createRunningRoutes } from './routes';

const MIA: Approval = { clerk: 'mia', pin: '4711' };
const payOut = (cents: number, reason = 'safe') => ({ op: 'shift', action: { kind: 'out', shift: 1, cents, reason } }) as const;

/** A kiosk at which Ann, who may not see reports, has opened shift 1 with 100.00 and has sold for 36.00 in cash. Mia may see reports. */
async function createKiosk(drives: readonly Drive[] = []) {
  const state = { shop: bootstrapSite(event('match', 100)), firstSlot: 1 };
  const entries: LogEntryView[] = [];
  const apply = (fields: object) => {
    const slot = state.shop.applied + 1;
    const command = { requestId: `r${slot}`, kiosk: 1, clerk: 'ann', issued: 0, at: slot * 1_000, ...fields } as ShiftCommand;
    const value = batch(command);
    const results = state.shop.apply(slot, value);
    entries.push(toLogEntryView({ slot, ballot: { round: 1, node: 1 }, value, results } as unknown as AppliedEntry));
    return resultToResponse(command.op, command.requestId, results[0]!);
  };
  const pin = hashTestPin(MIA.pin);
  const staff: Record<string, Permission[]> = {
    mia: ['sell', 'void', 'reports', 'clerks'],
    ann: ['sell', 'void', 'kiosks'],
    bob: ['sell', 'void'],
  };
  for (const [target, permissions] of Object.entries(staff))
    apply({ op: 'clerk', action: { kind: 'add', target, name: target, permissions, pin } });
  apply({ op: 'shift', action: { kind: 'open', float: 10_000 } });
  apply({ op: 'buy', items: [{ event: 'match', category: 'adult', n: 3 }], payment: { kind: 'cash' }, shift: 1 });

  const range = vi.fn(async (from: number, to: number) =>
    entries.filter(({ slot }) => slot >= Math.max(from, state.firstSlot) && slot <= to),
  );
  const venueSettings = () => ({ currency: 'USD', timeZone: 'UTC', region: 'US' });
  const reports = new Reports({
    shop: () => state.shop,
    history: { range },
    site: 'ucsb',
    venueSettings,
    now: () => 0,
    kioskName: String,
  } as unknown as ReportsDeps);
  const handle = async (request: Request, { approval }: { approval: Approval | null }) => {
    const permit = await session.authorize(request, approval);
    if ('ok' in permit) return permit;
    return apply({
      ...permit.request,
      ...(request.op === 'shift' && { action: { shift: 1, ...request.action } }),
      approver: permit.approver,
    });
  };
  const session = createSession(state.shop);
  const actions = { view: () => ({ actions: [{ response: apply(payOut(100)) }] }) };
  const log = vi.fn();
  const backups = {
    listDrives: async () => drives,
    copyToDrive: async (file: string, drive: Drive, name: string) => unwrap(await BACKUP_JOBS.copy({ file, drive, name })),
  };
  const routes = createRunningRoutes({
    log,
    openDrawer: () => {},
    mode: 'counter',
    exportFolder: tempPath('exports'),
    getPrintDeps: () => ({ language: 'en', site: VENUE_SETTINGS, clerks: [] }),
    queue: { addReport: (_: unknown, slip: { label: string }) => slip.label },
    desktop: { printWindowToPdf: async () => new Uint8Array(1) },
    kiosk: {
      service: { handle, acknowledge() {}, format: VENUE_SETTINGS, view: () => ({ site: VENUE_SETTINGS, events: [], kiosks: [] }) },
      session,
      reports,
      actions,
      backups,
    },
  } as unknown as RouteDeps);
  await session.signIn('ann', MIA.pin);
  const execute = (request: object) => routes.execute.handle(request as never);
  return { log, state, apply, range, reports, session, routes, execute, report: () => reports.shiftReport(state.shop.shifts.view(1)!) };
}

describe('the cash drawer', () => {
  it('is opened without a sale only with a line in the log file', async () => {
    const { routes, log } = await createKiosk();
    await routes.openDrawer.handle(undefined as never);
    expect(log.mock.calls).toEqual([['clerk ann opened the cash drawer without a sale']]);
  });

  it('asks for no bag on the slip of a safe drop that was taken back', async () => {
    const { routes, apply } = await createKiosk();
    const print = () => routes.printDropSlip.handle({ shift: 1, drop: 'drop' });
    apply({ op: 'shift', requestId: 'drop', action: { kind: 'drop', shift: 1, cents: 900 } });
    expect(await print()).toBe('Safe drop');
    apply({ op: 'shift', clerk: 'mia', action: { kind: 'take-back', shift: 1, cents: 900, drop: 'drop' } });
    expect(await print()).toBe('Safe drop taken back');
  });

  it('opens when the payment of a sale at this kiosk is changed to cash', async () => {
    const { apply } = await createKiosk();
    const opens = (kind: 'cash' | 'card', isOwnSale: boolean) => {
      const request = { op: 'payment', sale: '6.1', payment: { kind } } as const;
      return needsCashDrawer(
        request,
        apply(request),
        'USD',
        () => isOwnSale,
        () => true,
      );
    };
    expect([opens('card', true), opens('cash', true), opens('card', false), opens('cash', false)]).toEqual([false, true, false, false]);
  });
});

it('full screen is not turned off without a manager’s PIN', async () => {
  const { routes } = await createKiosk();
  const change = routes.setStartup.handle({ approval: null, kioskMode: false, startAtLogin: true });
  await expect(change).rejects.toMatchObject({ said: { code: 'needs_pin' } });
});

it('a locked kiosk exports only to a stick that is plugged in', async () => {
  const { routes } = await createKiosk([{ path: tempPath('stick'), name: 'OFFICE' }]);
  const save = (drive: string | null) => routes.exportCsv.handle({ query: { what: 'shifts' }, drive });
  for (const drive of [null, tempPath('other')]) await expect(save(drive)).rejects.toThrow('no USB stick was found');
  await expect(save(tempPath('stick'))).rejects.toThrow("the USB stick OFFICE can't be written to");
  await mkdir(tempPath('stick'));
  await save(tempPath('stick'));
  expect([await readdir(tempPath('stick')), await readdir(tempPath('exports'))]).toEqual([['ucsb-shifts-until-1970-01-01.csv'], []]);
});

it('names all files of reports alike', async () => {
  const drive = tempPath('stick');
  await mkdir(drive);
  const { routes } = await createKiosk([{ path: drive, name: 'OFFICE' }]);
  for (const query of [{}, { event: 'match', from: 0, to: 1e8 }]) {
    const subject = { what: 'report', query } as const;
    const { file } = await routes.exportCsv.handle({ query: subject, drive });
    expect(await routes.exportPdf.handle({ subject, heading: '', drive })).toBe(file.replace(/csv$/, 'pdf'));
  }
  expect(await routes.exportPdf.handle({ subject: { what: 'shift', shift: 2, z: '1' }, heading: '', drive })).toMatch(
    /ucsb-z-report-1-1970-01-01\.pdf$/,
  );
});

it('tells a seller whether a shift is closed', async () => {
  const { routes, apply } = await createKiosk();
  expect(routes.isShiftClosed.handle(1)).toBe(false);
  apply({ op: 'shift', action: { kind: 'close', shift: 1, counted: 0 } });
  expect([1, 2].map(routes.isShiftClosed.handle)).toEqual([true, false]);
});

describe('a shift’s report', () => {
  it('lists each pay-in and pay-out once, in the client and the export too, also after a snapshot', async () => {
    const { state, apply, reports, report } = await createKiosk();
    apply({ ...payOut(5_000), requestId: 'once', approver: 'mia' });
    await report();
    apply({ ...payOut(5_000), requestId: 'once' });
    apply(payOut(900_000));
    apply({ op: 'shift', clerk: 'bob', kiosk: 2, action: { kind: 'open', float: 0 } });
    apply({ op: 'shift', clerk: 'bob', action: { kind: 'in', shift: 2, cents: 700, reason: 'coins' } });
    apply({ op: 'shift', clerk: 'mia', action: { kind: 'in', shift: 1, cents: 2_000, reason: 'bank' } });
    apply({ op: 'shift', action: { kind: 'close', shift: 1, counted: 10_600 } });
    state.shop = new ShopState(state.shop.snapshot());
    expect(shiftsWords.formatResponse({ ok: true, op: 'shifts', shifts: [await report()] }, VENUE_SETTINGS).split('\n')).toEqual([
      'shift 1, ann at kiosk 1, Z report 1: $106.00 expected, $106.00 counted, difference $0.00',
      '  $100.00 at the start, $36.00 sold in cash, $0.00 refunded in cash, $20.00 paid in, $50.00 paid out',
      '  12/31/1969, 4:00 PM paid out $50.00 by ann, approved by mia: "safe"',
      '  12/31/1969, 4:00 PM paid in $20.00 by mia: "bank"',
    ]);
    expect((await reports.exportCsv({ what: 'pay-ins-and-outs' }, 'en')).bytes.toString().split('\r\n').slice(1, -1)).toEqual([
      '2,,2,1970-01-01 00:00:11,7.00,coins,bob,,pay-in',
      '1,1,1,1970-01-01 00:00:07,-50.00,safe,ann,mia,pay-out',
      '1,1,1,1970-01-01 00:00:12,20.00,bank,mia,,pay-in',
    ]);
  });

  it('keeps a safe drop apart from the pay-outs, in the client and the exports too, also after a snapshot', async () => {
    const { state, apply, reports, report } = await createKiosk();
    const drop = (cents: number) => ({ op: 'shift', action: { kind: 'drop', shift: 1, cents }, approver: 'mia' });
    expect([apply(drop(13_601)).ok, apply(drop(10_000)).ok]).toEqual([false, true]);
    state.shop = new ShopState(state.shop.snapshot());
    expect(shiftsWords.formatResponse({ ok: true, op: 'shifts', shifts: [await report()] }, VENUE_SETTINGS).split('\n')).toEqual([
      'shift 1, ann at kiosk 1, open: $36.00 expected',
      '  $100.00 at the start, $36.00 sold in cash, $0.00 refunded in cash, $0.00 paid in, $0.00 paid out, $100.00 dropped in the safe',
      '  12/31/1969, 4:00 PM safe drop of $100.00 by ann, approved by mia',
    ]);
    expect((await reports.exportCsv({ what: 'pay-ins-and-outs' }, 'en')).bytes.toString()).toContain(',-100.00,,ann,mia,safe drop\r\n');
    expect((await reports.exportCsv({ what: 'report', query: {} }, 'en')).bytes.toString()).toMatch(/\n,,safe drop,.*,-100\.00,/);
  });

  it('lists undos, refunds and recounts in the client', async () => {
    const { apply, report } = await createKiosk();
    apply({ op: 'void', sale: '6.1', shift: 1, tickets: [{ event: 'match', number: 1 }], reason: 'ill', approver: 'mia' });
    apply({ op: 'void', sale: '6.1', shift: 1, undo: true });
    apply({ op: 'shift', action: { kind: 'close', shift: 1, counted: 99_000 } });
    apply({ op: 'recount', shift: 1, counted: 9_900, reason: 'mistyped', clerk: 'mia' });
    expect(
      shiftsWords
        .formatResponse({ ok: true, op: 'shifts', shifts: [await report()] }, VENUE_SETTINGS)
        .split('\n')
        .slice(2),
    ).toEqual([
      '  12/31/1969, 4:00 PM undo of sale 6-1, $24.00 by ann',
      '  12/31/1969, 4:00 PM refund of sale 6-1, $12.00 by ann, approved by mia: "ill"',
      '  12/31/1969, 4:00 PM recounted $99.00, difference -$1.00, by mia: "mistyped"',
    ]);
  });

  it('explains a recount’s difference in the client by the cash that was reported after closing', async () => {
    const { apply, report } = await createKiosk();
    apply({ op: 'shift', action: { kind: 'close', shift: 1, counted: 13_600 } });
    apply({ op: 'recount', shift: 1, counted: 18_600, reason: 'second bag', clerk: 'mia' });
    const shift = await report();
    const reportedSince = { ...shift.totals.back, cash: { ...shift.totals.back.cash, cents: 5_000 } };
    const late = { ...shift, closed: { ...shift.closed!, reportedSince } };
    expect(
      shiftsWords
        .formatResponse({ ok: true, op: 'shifts', shifts: [late] }, VENUE_SETTINGS)
        .split('\n')
        .slice(2),
    ).toEqual([
      '  $50.00 in cash sales reported or cancelled since closing: $186.00 expected, difference -$50.00',
      '  12/31/1969, 4:00 PM recounted $186.00, difference $0.00, by mia: "second bag"',
    ]);
  });

  it('lists the corrections of the float and of payments, and knows the last count, also after a snapshot', async () => {
    const { state, apply, report, reports } = await createKiosk();
    apply({ op: 'shift', action: { kind: 'float', shift: 1, float: 15_000 } });
    for (const _ of [1, 2]) apply({ op: 'payment', sale: '6.1', payment: { kind: 'card' }, clerk: 'bob', approver: 'mia' });
    apply({ op: 'shift', action: { kind: 'close', shift: 1, counted: 14_900 } });
    state.shop = new ShopState(state.shop.snapshot());
    expect(shiftsWords.formatResponse({ ok: true, op: 'shifts', shifts: [await report()] }, VENUE_SETTINGS).split('\n')).toEqual([
      'shift 1, ann at kiosk 1, Z report 1: $150.00 expected, $149.00 counted, difference -$1.00',
      '  $150.00 at the start, $0.00 sold in cash, $0.00 refunded in cash, $0.00 paid in, $0.00 paid out',
      '  12/31/1969, 4:00 PM corrected the float from $100.00 to $150.00 by ann',
      '  12/31/1969, 4:00 PM corrected sale 6-1 from cash to card by bob, approved by mia',
    ]);
    expect(state.shop.sale('6.1')?.corrections).toMatchObject([{ from: 'cash', to: 'card', cents: -3_600 }]);
    expect((await reports.exportCsv({ what: 'shifts' }, 'en')).bytes.toString()).toContain(',150.00,149.00,-1.00,100.00,ann,\t6-1,-36.00,');
    for (const kiosk of [1, 2]) apply({ op: 'shift', kiosk, action: { kind: 'open', float: 0 } });
    expect(state.shop.shifts.list(null, 9).map(({ lastCount }) => lastCount)).toEqual([null, 14_900, null]);
  });

  it.each([
    [4_000, ['  started with $60.00 less than the last count']],
    [10_000, []],
    [10_500, ['  started with $5.00 more than the last count']],
  ])('compares a float of %i cents with the last count in the client', async (float, lines) => {
    const { report } = await createKiosk();
    const text = shiftsWords.formatResponse(
      { ok: true, op: 'shifts', shifts: [{ ...(await report()), float, lastCount: 10_000 }] },
      VENUE_SETTINGS,
    );
    expect(text.split('\n').slice(2)).toEqual(lines);
  });

  it('says when the history lacks some of them, and is complete once it has arrived', async () => {
    const { state, apply, reports, report } = await createKiosk();
    apply(payOut(100, 'first'));
    apply(payOut(200, 'second'));
    state.firstSlot = state.shop.applied;
    expect(await report()).toMatchObject({ movements: [{ reason: 'second' }], hasAllMovements: false });
    expect((await reports.exportCsv({ what: 'pay-ins-and-outs' }, 'en')).bytes.toString()).toContain(',-1.00,not yet known at this kiosk,');
    state.firstSlot = 1;
    expect(await report()).toMatchObject({ movements: [{ reason: 'first' }, { reason: 'second' }], hasAllMovements: true });
  });

  it('reads the history only after a pay-in or pay-out, and no slot twice', async () => {
    const { apply, range, report } = await createKiosk();
    for (const command of [payOut(90_000), payOut(100), payOut(90_000), payOut(100)]) {
      apply(command);
      await report();
    }
    expect(range.mock.calls.join(' ')).toBe('5,8 9,10');
  });
});

describe('a clerk without the permission for reports', () => {
  it('gets neither the expected cash nor the sales from any route, until the count is in the log', async () => {
    const { session, routes, execute } = await createKiosk();
    const replies = [
      session.view(),
      await execute(payOut(100)),
      await routes.approve.handle({ request: payOut(100) as never, approval: MIA }),
      await routes.console.handle({ line: 'shift out 1 --reason safe', approval: null }),
      await routes.console.handle({ line: 'shifts', approval: null }),
      routes.actions.handle(),
      await routes.acknowledge.handle('r1'),
      await routes.shiftReport.handle(0),
      await routes.shiftReport.handle(1),
    ];
    for (const reply of replies) expect(JSON.stringify(reply)).not.toMatch(/13\d\.?00|3600|"sold"/);
    expect(replies.at(-1)).toMatchObject({ float: 10_000, expected: null, movements: { length: 5 } });
    expect(await execute({ op: 'shift', action: { kind: 'close', counted: 0 } })).toMatchObject({ closed: { expected: 13_100 } });
    expect(await routes.shiftReport.handle(1)).toMatchObject({ expected: 13_100 });
  });

  it('continues a colleague’s shift, and sees the Z reports of the shifts that they have counted', async () => {
    const { apply, session, routes, execute } = await createKiosk();
    const listShifts = () => routes.shifts.handle({ before: null, limit: 9 }).map(({ shift }) => shift);
    apply({ op: 'shift', clerk: 'bob', kiosk: 2, action: { kind: 'open', float: 0 } });
    await session.signIn('bob', MIA.pin);
    expect(session.view().shift).toMatchObject({ shift: 1, clerk: 'ann' });
    expect(await execute(payOut(100))).toMatchObject({ ok: true });
    expect(await routes.shiftReport.handle(1)).toMatchObject({ expected: null });
    expect([await routes.shiftReport.handle(2), listShifts()]).toEqual([null, []]);
    expect(await execute({ op: 'shift', action: { kind: 'close', shift: 2, counted: 0 } })).toMatchObject({ needs: 'clerks' });
    await execute({ op: 'shift', action: { kind: 'close', counted: 13_500 } });
    apply({ op: 'shift', clerk: 'mia', action: { kind: 'close', shift: 2, counted: 0 } });
    expect(listShifts()).toEqual([2, 1]);
    await session.signIn('ann', MIA.pin);
    expect([await routes.shiftReport.handle(1), await routes.shiftReport.handle(2)]).toMatchObject([{ expected: 13_500 }, null]);
    expect(listShifts()).toEqual([1]);
    await session.signIn('mia', MIA.pin);
    expect(listShifts()).toEqual([2, 1]);
  });

  it('needs a manager to change a colleague’s starting cash, and the report names everybody who took money', async () => {
    const { apply, execute, report } = await createKiosk();
    apply({ op: 'shift', action: { kind: 'close', shift: 1, counted: 0 } });
    apply({ op: 'shift', action: { kind: 'open', float: 10_000 }, clerk: 'bob' });
    expect(await execute({ op: 'shift', action: { kind: 'float', float: 15_000 } })).toMatchObject({ needs: 'clerks' });
    expect(await report()).toMatchObject({ clerks: ['ann'] });
  });

  it('may raise their own starting cash, but needs a manager to lower it', async () => {
    const { execute } = await createKiosk();
    const setFloat = (float: number) => execute({ op: 'shift', action: { kind: 'float', float } });
    expect(await setFloat(15_000)).toMatchObject({ ok: true });
    await execute(payOut(10_000));
    // The refusal is the same whatever the drawer holds.
    for (const float of [0, 14_999]) expect(await setFloat(float)).toMatchObject({ reason: 'not_permitted', needs: 'clerks' });
  });

  it('can’t find the expected cash by trying pay-outs', async () => {
    const { routes, execute, report } = await createKiosk();
    for (const cents of [50_000, 20_000]) expect(await execute(payOut(cents))).toMatchObject({ said: { code: 'drawer_short' } });
    for (const cents of [13_601, 13_600]) expect(await execute(payOut(cents))).toMatchObject({ reason: 'not_permitted', needs: 'reports' });
    await routes.approve.handle({ request: payOut(2_000) as never, approval: MIA });
    expect((await report()).movements).toMatchObject([{ cents: 2_000, clerk: 'ann', approver: 'mia' }]);
  });
});
