import { expect, it } from 'vitest';
import { commandSchema } from '../../../shared/commands';
import { CODE_DIGEST_LENGTH } from '../../../shared/commands/sales/print.format';
import type { LedgerRecord, OfflineCommand } from '../formats/ledger';
import { buy } from './fixtures';
import { Ledger } from './ledger';
import { TestBoxOffice } from './testing/office';

const sale = '4.1';
const tickets = [11, 12, 13].map((number) => ({ event: 'match', number }));
const STEPS = [0, 1, 2, 3, 4, 5];

it.each(STEPS.flatMap((first) => STEPS.slice(first).map((second) => [first, second] as const)))(
  'a ticket that was printed offline counts as printed once, if its neighbours are refunded before reports %i and %i',
  (...refundSteps) => {
    const office = new TestBoxOffice();
    office.execute({ ...buy('sale', '3 match'), secret: 7 });
    const records: LedgerRecord[] = [];
    const ledger = new Ledger(() => office.shop, []);
    const digests = ['a', 'b', 'c'].map((letter) => letter.repeat(CODE_DIGEST_LENGTH));
    for (const fields of [{ op: 'print', digests }, { op: 'confirm' }]) {
      const command = { ...fields, sale, tickets, requestId: fields.op, kiosk: 1, clerk: 'ann', issued: office.shop.applied, at: 0 };
      records.push(ledger.planCommand(command as OfflineCommand, 10_000, []) as LedgerRecord);
      ledger.add(records.at(-1)!);
    }
    for (const step of STEPS) {
      for (const [index, at] of refundSteps.entries())
        if (at === step) expect(office.execute({ op: 'void', sale, tickets: [tickets[index]!] })).toMatchObject({ ok: true });
      const restarted = new Ledger(() => office.shop, records);
      for (const reader of [ledger, restarted])
        expect((reader.findPrintState(sale) ?? office.shop.sales.find(sale)!).confirmed[2], `at step ${step}`).toBe(true);
      for (const report of ledger.listReportableCommands(1)) office.execute(commandSchema.parse(report));
    }
    expect(new Ledger(() => office.shop, records).unreportedCommands()).toEqual([]);
    expect(office.shop.sales.find(sale)!.claims[2]).toBe(1);
  },
);
