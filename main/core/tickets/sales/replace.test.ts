import { describe, expect, it } from 'vitest';
import { toLoggedCommand } from '../../../../shared/api/log';
import type { AdmitCommand } from '../../../../shared/commands/gate/admit.format';
import { type PrintResult, print } from '../../../../shared/commands/sales/print.format';
import { formatPrintKinds } from '../../../../shared/i18n/ticketText';
import { UnprintedSales } from '../../../reports/sales/unprintedSales';
import { buy } from '../fixtures';
import { Ledger } from '../ledger';
import { ShopState } from '../shopState';
import { TestBoxOffice } from '../testing/office';
import { deriveSecret } from './commands/replace';

const SALE = '4.1';
const FIRST_SECRET = 7;
const ticket = (number: number) => ({ event: 'match', number });

/** Returns a site in which kiosk 1 has sold tickets 11 to 13. */
function openOffice() {
  const office = new TestBoxOffice();
  office.execute({ ...buy('sale', '3 match'), secret: FIRST_SECRET, own: true });
  const nextSeed = () => String(office.shop.applied).padStart(32, '0');
  const replace = (numbers: number[], fields = {}) =>
    office.execute({ op: 'replace', sale: SALE, tickets: numbers.map(ticket), seed: nextSeed(), kiosk: 2, at: 9_000, ...fields });
  const secret = (number: number) => office.shop.ticketSecrets({ sale: SALE, ...ticket(number) }).at(-1)!;
  const paper = (op: 'print' | 'confirm', fields = {}) =>
    office.execute({ op, sale: SALE, tickets: [ticket(11)], issued: office.shop.applied, ...fields });
  return { office, replace, secret, paper };
}

describe('a replacement', () => {
  it('admits only the newest code, says when each old one was replaced, and leaves the other tickets alone', () => {
    const { office, replace, secret } = openOffice();
    expect(replace([11, 12])).toMatchObject({ ok: true, items: [{ tickets: [11, 12] }] });
    const second = secret(11);
    replace([11], { at: 20_000, kiosk: 3 });
    expect(office.admit(SALE, 11, FIRST_SECRET)).toMatchObject({ reason: 'replaced', replaced: { at: 9_000, kiosk: 2 } });
    expect(office.admit(SALE, 11, second)).toMatchObject({ reason: 'replaced', replaced: { at: 20_000, kiosk: 3 } });
    // A ticket's secret is of no use for another one, even if they were replaced together.
    expect(office.admit(SALE, 12, second)).toMatchObject({ reason: 'bad_code' });
    expect([11, 12].map((number) => office.admit(SALE, number, secret(number))?.ok)).toEqual([true, true]);
    expect(office.admit(SALE, 13, FIRST_SECRET)).toMatchObject({ ok: true });
  });

  it('takes effect once, although a retry has another seed', () => {
    const { replace, secret } = openOffice();
    replace([11], { requestId: 'lost' });
    const newSecret = secret(11);
    expect(replace([11], { requestId: 'lost' })).toMatchObject({ ok: true, duplicate: true });
    expect(secret(11)).toBe(newSecret);
  });

  it('is refused as a whole for a used, refunded or unreported ticket, but not for a guest who may come back', () => {
    const { office, replace, secret } = openOffice();
    const scan = (action: string, code: number) =>
      office.execute({ op: 'admit', action, sale: SALE, ...ticket(11), secret: code, gate: 'match' });
    office.changeEvent({ reentry: true });
    scan('in', FIRST_SECRET);
    office.execute({ op: 'void', sale: SALE, tickets: [ticket(12)] });
    expect([replace([13, 11]), replace([13, 12])]).toMatchObject([{ reason: 'already_used' }, { reason: 'already_void' }]);
    expect(replace([1], { sale: '3.1001' })).toMatchObject({ said: { code: 'sale_unreported' } });
    expect(secret(13)).toBe(FIRST_SECRET);
    scan('out', FIRST_SECRET);
    replace([11]);
    expect(scan('in', secret(11))).toMatchObject({ ok: true });
    expect([scan('out', FIRST_SECRET), scan('undo', FIRST_SECRET)]).toMatchObject([{ reason: 'replaced' }, { reason: 'replaced' }]);
  });

  it('shows no secret in the sale or in the log', () => {
    const { office, replace, secret } = openOffice();
    const command = { op: 'replace', sale: SALE, seed: 'ab'.repeat(16), requestId: 'r', kiosk: 1, clerk: 'ann', issued: 0, at: 0 } as const;
    const result = replace([11], command)!;
    const shown = JSON.stringify([office.shop.sale(SALE), toLoggedCommand(command, result)]);
    for (const hidden of [command.seed, String(secret(11))]) expect(shown).not.toContain(hidden);
  });

  it('is never printed as an original, not even by the owner of the sale', () => {
    const { office, replace, paper } = openOffice();
    replace([11]);
    expect(office.shop.sale(SALE)!.replacements).toMatchObject([{ number: 11, copy: 1 }]);
    paper('confirm', { missing: [0] });
    expect(paper('print', { incarnation: 'incarnation1' })).toMatchObject({ copies: [1] });
  });

  it('is not called a copy in the log when it is first printed', () => {
    const { replace, paper } = openOffice();
    const describePrint = (numbers: number[], fields = {}) =>
      formatPrintKinds(print.logView.result(paper('print', { tickets: numbers.map(ticket), ...fields }) as PrintResult));
    replace([11]);
    expect(describePrint([11, 12, 13], { incarnation: 'incarnation1' })).toBe('2 originals, 1 replacement');
    replace([12, 13]);
    expect([describePrint([11]), describePrint([12])]).toEqual(['copies', 'replacements']);
    // The owner has printed the old code offline.
    expect(describePrint([13], { offline: 'print', issued: 4 })).toBe('copies');
  });

  it('is offered for printing at the kiosk that made it, until a page with the new code is confirmed', () => {
    const { office, replace, paper } = openOffice();
    const list = () => new UnprintedSales({ shop: office.shop, ledger: office.ledger, siteTime: 0 }).list();
    for (const op of ['print', 'confirm'] as const) paper(op, { tickets: [11, 12, 13].map(ticket) });
    expect(list()).toEqual([]);
    const issued = office.shop.applied;
    replace([11]);
    paper('confirm', { issued });
    expect(list()).toMatchObject([{ sale: SALE, kiosk: 2 }]);
    paper('print');
    paper('confirm');
    expect(list()).toEqual([]);
  });
});

describe('an offline gate', () => {
  function goOffline(office: TestBoxOffice) {
    const known = { shop: new ShopState(office.shop.snapshot()) };
    const ledger = new Ledger(() => known.shop, []);
    const scan = (secret: number, action: AdmitCommand['action'] = 'in', sale = SALE) => {
      const fields = { requestId: `scan${ledger.length}`, kiosk: 3, clerk: 'ann', issued: known.shop.applied, at: 0 };
      const record = ledger.planCommand({ op: 'admit', ...fields, action, sale, ...ticket(11), secret, gate: 'match' }, 10_000, []);
      if ('ok' in record) return record.reason;
      ledger.add(record);
      return 'ok';
    };
    const report = () => ledger.unreportedCommands().map((command) => office.execute(command)?.ok);
    return { known, scan, report };
  }

  it('refuses the old code if it has heard of the replacement', () => {
    const { office, replace, secret } = openOffice();
    replace([11]);
    const { scan } = goOffline(office);
    expect([FIRST_SECRET, secret(11), secret(11)].map((code) => scan(code))).toEqual(['replaced', 'ok', 'already_used']);
  });

  it('admits the new code once if it has not heard of it, and then refuses the old one as used', () => {
    const { office, replace, secret } = openOffice();
    const { scan, report } = goOffline(office);
    replace([11]);
    expect([secret(11), secret(11), FIRST_SECRET].map((code) => scan(code))).toEqual(['ok', 'already_used', 'already_used']);
    expect(report()).toEqual([true]);
    expect(office.shop.reserves.alarms).toEqual([]);
  });

  it.each([false, true])('admits the holder after the finder, and the report lists the finder (heard in between: %s)', (hasHeard) => {
    const { office, replace, secret } = openOffice();
    const { known, scan, report } = goOffline(office);
    replace([11]);
    expect(scan(FIRST_SECRET)).toBe('ok');
    if (hasHeard) known.shop = office.shop;
    expect(scan(secret(11))).toBe('ok');
    expect(report()).toEqual([false, true]);
    expect(office.shop.reserves.alarms).toMatchObject([{ note: { kind: 'admitted_invalid', number: 11, scan: { kiosk: 3 } } }]);
  });

  it('admits each unknown code once, and the reports list all but the valid one', () => {
    const { office, replace, secret } = openOffice();
    const { scan, report } = goOffline(office);
    const codes = [1, 2].map(() => replace([11]) && secret(11)) as number[];
    const forged = 8;
    expect([...codes, forged, ...codes, forged].map((code) => scan(code))).toEqual([
      ...Array(3).fill('ok'),
      ...Array(3).fill('already_used'),
    ]);
    expect(report()).toEqual([false, true, false]);
    expect(office.shop.reserves.alarms).toHaveLength(2);
  });

  it('does not admit an unknown code for a ticket that it knows to be used or refunded', () => {
    const [used, refunded] = [openOffice().office, openOffice().office];
    used.admit(SALE, 11);
    refunded.execute({ op: 'void', sale: SALE, tickets: [ticket(11)] });
    expect([used, refunded].map((office) => goOffline(office).scan(8))).toEqual(['already_used', 'already_void']);
  });

  it('admits the holder after the finder if it has not heard of the sale either', () => {
    const { scan } = goOffline(openOffice().office);
    expect([7, 8, 8].map((code) => scan(code, 'in', '900.1'))).toEqual(['ok', 'ok', 'already_used']);
  });

  it('withdraws the conflict if it has undone the scan of the old code', () => {
    const { office, replace } = openOffice();
    const { scan, report } = goOffline(office);
    replace([11]);
    expect([scan(FIRST_SECRET), scan(FIRST_SECRET, 'undo')]).toEqual(['ok', 'ok']);
    report();
    expect(office.shop.reserves.alarms).toEqual([]);
  });
});

it('derives the same secrets in every release, because tickets and snapshots depend on them', () => {
  expect(deriveSecret('0'.repeat(32), 'match', 11)).toBe(55273910);
});
