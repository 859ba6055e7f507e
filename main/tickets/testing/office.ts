import { commandSchema } from '../../../shared/commands';
import type { BuyCommand } from '../../../shared/commands/buy';
import { COMMANDS_VERSION } from '../../../shared/constants';
import type { ReserveSale } from '../../../shared/domain/reserves';
import type { Value } from '../../log/values';
import { batch, bootstrap, buy, event } from '../fixtures';
import { Ledger } from '../ledger';
import { Tickets } from '../tickets';

export const RESERVE = '3.1';
const HOLDER = { incarnation: 'incarnation1' };

/** Kiosk 1 holds 1-10 of a hundred tickets. After each entry the state goes through a snapshot. */
export class Office {
  tickets = new Tickets();
  readonly ledger = new Ledger(() => this.tickets, []);
  /** What kiosk 1 knew when it was cut off. */
  private readonly reserve;

  constructor() {
    this.apply({ ...bootstrap(event('match', 100)), version: COMMANDS_VERSION });
    this.change({ keep: 10 });
    this.lend(null);
    this.reserve = structuredClone(this.tickets.reserves.get(RESERVE)!);
  }

  get match() {
    return this.tickets.events()[0]!;
  }

  apply(value: Value) {
    const [result] = this.tickets.apply(this.tickets.applied + 1, value);
    this.tickets = new Tickets(this.tickets.snapshot());
    return result;
  }

  give(fingerprint: object) {
    return this.apply(
      batch(commandSchema.parse({ requestId: `r${this.tickets.applied}`, kiosk: 1, clerk: 'operator', issued: 0, at: 0, ...fingerprint })),
    );
  }

  change(settings: object) {
    return this.give({ op: 'event', action: { kind: 'change', event: 'match', ...settings } });
  }

  lend(after: string | null) {
    return this.give({ op: 'lend', ...HOLDER, certificate: 'A', after });
  }

  plan(id: string, items: string, more: Partial<BuyCommand> = {}) {
    return this.ledger.planSale({ ...buy(id, items), secret: 7, ...more }, this.reserve, 5_000);
  }

  sellOffline(id: string, items: string, more: Partial<BuyCommand> = {}): ReserveSale {
    const record = this.plan(id, items, more);
    if ('ok' in record) throw new Error(record.message);
    this.ledger.add(record);
    return record.sale;
  }

  settle(sales = this.ledger.unreported()) {
    return this.give({ op: 'settle', ...HOLDER, reserve: RESERVE, sales, last: true });
  }

  writeOff(upTo: number) {
    return this.give({ op: 'write-off', reserve: RESERVE, soldUpTo: [{ event: 'match', upTo }] });
  }

  admit(sale: string, number: number, secret = 7) {
    return this.give({ op: 'admit', action: 'in', sale, event: 'match', number, secret, gate: 'match' });
  }
}
