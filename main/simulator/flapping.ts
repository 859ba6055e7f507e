import type { KioskId } from '../../shared/ballot';
import type { Random } from './random';
import { createEvent } from './reserveRun';
import type { ClientRequest, Site } from './site';
import { assertRule } from './violation';

const EVENT_ID = 'flapping';
const RESERVE_SIZE = 10;
const CUSTOMER_INTERVAL_MS = 2_000;
const PRINT_DELAY_MS = 1_000;
/** At least this share of the customers at each kiosk must get a printed ticket within this time. */
const SERVICE_TARGET = { share: 0.95, withinMs: 3_000 };
const DOWN_MS = 5_000;
/** How long a flapping link is usable. This models a link that is up for two to three seconds, minus half a second for reconnecting. */
const UP_MS = { min: 1_500, max: 2_500 };

/** Which links flap: a follower's (in both directions, inbound only, or outbound only), the leader's, or all of them. */
export const FLAP_PATTERNS = ['follower', 'inbound', 'outbound', 'leader', 'all'] as const;
export type FlapPattern = (typeof FLAP_PATTERNS)[number];

/**
 * For `ms`, repeatedly cuts links without notice and restores them, while a customer comes to each member every two seconds.
 * @returns the share of customers who were served in time at the kiosk that did worst
 * @throws Violation if that share is below 95 %, or if a kiosk is without a reserve at any time
 */
export function checkFlapping(site: Site, random: Random, pattern: FlapPattern, ms: number): number {
  site.heal();
  const { members } = site.checker;
  const ids = members.flatMap(({ node: kiosk, incarnation }) =>
    site.kiosk(kiosk).engine?.config.self.incarnation === incarnation ? [kiosk] : [],
  );
  const reserveLeft = (id: KioskId) =>
    site
      .kiosk(id)
      .engine!.viewReserve()
      ?.left.find(({ event }) => event === EVENT_ID)?.n ?? 0;
  createEvent(site, ids[0]!, EVENT_ID, 10_000, RESERVE_SIZE);
  const isReady = site.runUntil(() => ids.every((id) => reserveLeft(id) === RESERVE_SIZE), 90_000);
  assertRule(isReady, 'liveness', 'the kiosks have not borrowed a reserve');

  const end = site.now + ms;
  const follower = random.pick(ids.filter((id) => id !== site.leader())) ?? ids[0]!;
  const flap = () => {
    if (site.now >= end) return;
    cut(site, pattern, pattern === 'leader' ? (site.leader() ?? follower) : follower);
    site.runLater(DOWN_MS, () => site.heal());
    site.runLater(DOWN_MS + random.int(UP_MS.min, UP_MS.max), flap);
  };
  site.runLater(random.int(0, CUSTOMER_INTERVAL_MS), flap);

  const waitingCustomers = new Set<Customer>();
  const servedCounts = new Map(ids.map((id) => [id, 0]));
  const customerCount = Math.floor(ms / CUSTOMER_INTERVAL_MS);
  for (const id of ids) {
    const firstArrivalMs = random.int(0, CUSTOMER_INTERVAL_MS);
    for (let index = 0; index < customerCount; index += 1)
      site.runLater(firstArrivalMs + index * CUSTOMER_INTERVAL_MS, () => waitingCustomers.add(new Customer(site, id)));
  }
  site.runUntil(
    () => {
      for (const id of ids) assertRule(reserveLeft(id) > 0, 'never without a reserve', `kiosk ${id} has nothing to sell offline`);
      for (const customer of waitingCustomers) {
        if (!customer.hasTicket()) continue;
        waitingCustomers.delete(customer);
        if (site.now - customer.cameAt <= SERVICE_TARGET.withinMs) servedCounts.set(customer.kiosk, servedCounts.get(customer.kiosk)! + 1);
      }
      return false;
    },
    ms + DOWN_MS + SERVICE_TARGET.withinMs,
  );
  const share = Math.min(...servedCounts.values()) / customerCount;
  assertRule(
    share >= SERVICE_TARGET.share,
    'served in time',
    `only ${Math.round(100 * share)} % at one kiosk, with the pattern "${pattern}"`,
  );
  return share;
}

function cut(site: Site, pattern: FlapPattern, id: KioskId): void {
  for (const other of site.kiosks.keys()) {
    if (pattern === 'all') site.isolate(other);
    if (other === id || pattern === 'all') continue;
    if (pattern !== 'outbound') site.cutOneWay(other, id);
    if (pattern !== 'inbound') site.cutOneWay(id, other);
  }
}

class Customer {
  readonly cameAt: number;
  private request: ClientRequest;
  private isPrinting = false;

  constructor(
    private readonly site: Site,
    readonly kiosk: KioskId,
  ) {
    this.cameAt = site.now;
    this.request = site.submit(kiosk, { op: 'buy', items: [{ event: EVENT_ID, category: 'adult', n: 1 }] });
  }

  /** Schedules the print request once the buy has succeeded, and reports whether the original ticket has been printed. */
  hasTicket(): boolean {
    const { result } = this.request;
    if (result?.ok && result.op === 'buy' && !this.isPrinting) {
      this.isPrinting = true;
      const tickets = [{ event: EVENT_ID, number: result.items[0]!.tickets[0]! }];
      this.site.runLater(PRINT_DELAY_MS, () => (this.request = this.site.submit(this.kiosk, { op: 'print', sale: result.sale, tickets })));
    }
    return result?.ok === true && result.op === 'print' && result.copies[0] === 0;
  }
}
