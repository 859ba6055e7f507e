import type { LedgerRecord, OfflineCommand } from '../../../core/formats/ledger';
import { Ledger } from '../../../core/tickets';
import { bootstrap, buy, event, type PartialCommand } from '../../../core/tickets/fixtures';
import { fakeDigests, fakeList } from '../../../core/tickets/testing/lists';
import { Random } from '../../../simulator/random';
import { TestLog, UID } from '../../handIn/testing/log';

export const GUEST_LIST = fakeList('a');
const OWNER = { incarnation: 'incarnation1' };
const RESERVE_ID = '2.1';

/** Kiosk 1 sells three tickets, is cut off, and works from its ledger. */
export class OfflineEvening {
  /** The log as the kiosk has it. */
  readonly log = new TestLog([bootstrap({ ...event('match', 500), keep: 60, reentry: true })]);
  readonly records: LedgerRecord[] = [{ t: 'begun', uid: UID }];
  /** The first is the one that was made online. */
  readonly sales: { readonly sale: string; readonly secret: number; readonly numbers: readonly number[] }[];
  private readonly ledger = new Ledger(() => this.log.shop, this.records);

  constructor() {
    const { log } = this;
    log.execute({ op: 'lend', ...OWNER, after: null, wanted: [{ event: 'match', n: 60 }] });
    this.sales = [{ sale: log.sell(3, { own: true, secret: 7 })!, secret: 7, numbers: [61, 62, 63] }];
    const settings = { events: ['match'], takesPlaces: false };
    log.execute({ ...GUEST_LIST, action: { kind: 'create', ...settings } });
    log.execute({ ...GUEST_LIST, action: { kind: 'stage', draft: 'one', isFirst: true, digests: fakeDigests([1, 2, 3]) } });
    log.execute({ ...GUEST_LIST, action: { kind: 'change', ...settings, draft: { id: 'one', count: 3 } } });
  }

  static generate(seed: number, evening = new OfflineEvening()): OfflineEvening {
    const random = new Random(seed);
    if (random.chance(0.25)) evening.log.execute({ op: 'shift', action: { kind: 'open', float: 2_000 } });
    for (let steps = random.int(5, 20); steps > 0; steps -= 1) {
      const { sale, secret, numbers } = random.pick(evening.sales);
      const scan = { op: 'admit', event: 'match', gate: 'match' } as const;
      const action = random.pick(['in', 'in', 'out', 'undo'] as const);
      random.pick<() => unknown>([
        () => evening.execute({ op: 'shift', action: { kind: 'open', float: 5_000 } }),
        () => evening.sell(random.int(1, 3), random.pick(['cash', 'card'])),
        () => evening.print(sale, numbers, random.pick(['printed', 'printed', 'failed', 'unknown'])),
        () => evening.print(sale, random.pick([[], [random.pick(numbers)]]), random.pick(['printed', 'failed'])),
        () => evening.execute({ ...scan, action, sale, secret, signer: 1, number: random.pick(numbers) }),
        () => evening.execute({ ...scan, action: 'in', list: GUEST_LIST.list, number: random.int(1, 3) }),
      ])();
    }
    return evening;
  }

  sell(n: number, kind: 'cash' | 'card'): void {
    const { reserves, shifts } = this.log.shop;
    const base = this.log.buildBaseFields();
    const command = { ...buy('', `${n} match`), ...base, secret: base.at, payment: { kind }, shift: shifts.findOpen(1)?.shift };
    const record = this.ledger.planSale(command, reserves.get(RESERVE_ID)!, base.at);
    if ('ok' in record) throw new Error(record.message);
    this.add(record);
    this.sales.push({ ...record.sale, numbers: record.sale.items[0]!.tickets });
  }

  /** Prints a page with these tickets, or the receipt if there are none. */
  print(sale: string, numbers: readonly number[], outcome: 'printed' | 'failed' | 'unknown'): void {
    const page = {
      sale,
      tickets: numbers.map((number) => ({ event: 'match', number })),
      ...(numbers.length === 0 && { receipt: true as const }),
    };
    const claim = this.execute({ op: 'print', ...page, ...OWNER });
    if (!claim.ok || claim.op !== 'print') throw new Error(`sale ${sale} can't be printed`);
    if (outcome !== 'unknown') this.execute({ op: 'confirm', ...page, ...(outcome === 'failed' && { missing: [...claim.copies] }) });
  }

  execute(body: PartialCommand<OfflineCommand>) {
    const base = this.log.buildBaseFields();
    const record = this.ledger.planCommand({ ...base, ...body }, base.at, []);
    if ('ok' in record) return record;
    this.add(record);
    return record.result;
  }

  /** Reports the ledger to a log as the engine's `Borrower` does, in at most so many rounds. */
  reconnect(site: TestLog, rounds = 1_000): void {
    const ledger = new Ledger(() => site.shop, this.records);
    for (let round = 0; round < rounds; round += 1) {
      const sales = ledger.unreportedOpening === null ? ledger.unreportedSales().slice(0, 2) : [];
      for (const command of ledger.listReportableCommands(10)) site.execute(command);
      if (sales.length > 0) site.execute({ op: 'settle', ...OWNER, reserve: RESERVE_ID, sales, last: false });
    }
  }

  private add(record: LedgerRecord): void {
    this.records.push(record);
    this.ledger.add(record);
  }
}
