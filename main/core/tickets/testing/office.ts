import { commandSchema } from '../../../../shared/commands';
import type { BuyCommand } from '../../../../shared/commands/sales/buy.format';
import type { MembershipChangeSpec } from '../../../../shared/commands/site/change.format';
import type { ReserveSale } from '../../../../shared/domain/reserves/reserves';
import { ALPHA, NO_OP } from '../../../paxos';
import { ballot, member } from '../../../paxos/fixtures';
import type { AppliedEntry } from '../../formats/appliedEntry';
import type { Value } from '../../formats/values';
import { batch, bootstrap, buy, event, fakeKey } from '../fixtures';
import { Ledger } from '../ledger';
import { ShopState } from '../shopState';

export const RESERVE_ID = '3.1';
const HOLDER = { incarnation: 'incarnation1' };

/** A test site with 100 tickets, of which 1-10 are in kiosk 1's reserve. The state is restored from a snapshot after every entry. */
export class TestBoxOffice {
  shop = new ShopState();
  readonly entries: AppliedEntry[] = [];
  readonly ledger = new Ledger(() => this.shop, []);
  /** A copy of the reserve as it was when kiosk 1 went offline. */
  private readonly reserve;

  /** @param enrolments the keys in the site file */
  constructor(enrolments = [1, 2, 3].map((kiosk) => fakeKey(kiosk).enrolment)) {
    this.apply({ ...bootstrap(event('match', 100)), enrolments });
    this.changeEvent({ keep: 10 });
    this.lend(null);
    this.reserve = structuredClone(this.shop.reserves.get(RESERVE_ID)!);
  }

  /** The current state of the only event, whose id is `match`. */
  get matchEvent() {
    return this.shop.events()[0]!;
  }

  apply(value: Value) {
    const slot = this.shop.applied + 1;
    const results = this.shop.apply(slot, value);
    this.entries.push({ slot, ballot: ballot(1), value, results, hash: this.shop.hash });
    this.shop = new ShopState(this.shop.snapshot());
    return results[0];
  }

  execute(fields: object) {
    return this.apply(batch(commandSchema.parse({ ...this.baseFields(), ...fields })));
  }

  /** Makes these kiosks the members, and fills the slots until that is in force. */
  setMembers(...kiosks: number[]) {
    this.configure({ kind: 'add', kiosk: kiosks.at(-1)! }, kiosks);
  }

  /** Retires a member, and fills the slots until that is in force. */
  retire(kiosk: number) {
    const others = this.shop.members.flatMap(({ node }) => (node === kiosk ? [] : node));
    this.configure({ kind: 'retire', kiosk }, others);
  }

  private configure(change: MembershipChangeSpec, kiosks: readonly number[]) {
    const command = { op: 'change', ...this.baseFields(), change } as const;
    this.apply({ kind: 'configuration', command, members: kiosks.map((kiosk) => member(kiosk)) });
    for (let slot = 0; slot < ALPHA; slot += 1) this.apply(NO_OP);
  }

  private baseFields() {
    return { requestId: `r${this.shop.applied}`, kiosk: 1, clerk: 'operator', issued: 0, at: 0 };
  }

  changeEvent(settings: object) {
    return this.execute({ op: 'event', action: { kind: 'change', event: 'match', ...settings } });
  }

  lend(after: string | null, n = 10) {
    return this.execute({ op: 'lend', ...HOLDER, after, wanted: [{ event: 'match', n }] });
  }

  planSale(id: string, items: string, overrides: Partial<BuyCommand> = {}) {
    return this.ledger.planSale({ ...buy(id, items), secret: 7, ...overrides }, this.reserve, 5_000);
  }

  sellOffline(id: string, items: string, overrides: Partial<BuyCommand> = {}): ReserveSale {
    const record = this.planSale(id, items, overrides);
    if ('ok' in record) throw new Error(record.message);
    this.ledger.add(record);
    return record.sale;
  }

  settle(sales = this.ledger.unreportedSales()) {
    return this.execute({ op: 'settle', ...HOLDER, reserve: RESERVE_ID, sales, last: true });
  }

  /** Reports kiosk 1 as stolen. */
  steal() {
    this.setMembers(1, 2);
    return this.execute({ op: 'stolen', kiosk: 2, kiosks: [1] });
  }

  writeOff(upTo: number) {
    return this.execute({ op: 'write-off', reserve: RESERVE_ID, soldUpTo: [{ event: 'match', upTo }] });
  }

  admit(sale: string, number: number, secret = 7) {
    return this.execute({ op: 'admit', action: 'in', sale, event: 'match', number, secret, gate: 'match' });
  }
}
